//! Everything that is read from one page.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use serde_json::Value;
use url::Url;

use crate::choice::{self, Place};
use crate::colours::Palette;
use crate::contacts::{self, Contact};
use crate::css::{self, Sheet};
use crate::dom::Dom;
use crate::fonts::Fonts;
use crate::images::{self, Image};
use crate::links::{self, Link, resolve};
use crate::looks::Typeface;
use crate::page_state::{CartButtons, Signs};
use crate::text::{self, Section};
use crate::{clutter, colours, logo, name, social, topics, words};

const FRAMEWORKS: &str = include_str!("css/frameworks.css");
/// A page with fewer words says nothing about a business.
const WORDS_MIN: usize = 12;
const STYLE_SHEETS_MAX: usize = 60;

#[derive(Debug, Clone)]
pub struct Page {
    pub url: Url,
    pub title: String,
    /// Its content, as the text of a fact.
    pub text: String,
    /// What it declares, which is often its template's language.
    pub language: String,
    pub theme_colour: String,
    pub fonts: Fonts,
    /// Its own `<style>` elements and `style` attributes.
    pub css: String,
    /// Without those of well-known libraries.
    pub style_sheets: Vec<Url>,
    pub manifest: Option<Url>,
    pub feeds: Vec<Url>,
    /// Where a `<meta>` refresh leads.
    pub refresh: Option<Url>,
    /// It runs scripts or asks for them.
    pub has_scripts: bool,
    pub json_ld: Vec<Value>,
    /// It is read again once its style sheets are there.
    pub(crate) html: Arc<str>,
    /// With those of libraries.
    pub(crate) all_style_sheets: Vec<Url>,
    has_text: bool,
    pub(crate) sections: Vec<Section>,
    pub(crate) palette: Palette,
    pub(crate) typeface: Option<Typeface>,
    pub(crate) names: name::Clues,
    pub(crate) site_name: String,
    pub(crate) description: String,
    pub(crate) first_heading: String,
    pub(crate) headings: Vec<topics::Heading>,
    pub(crate) links: Vec<Link>,
    pub(crate) outside_links: Vec<Url>,
    pub(crate) contacts: Vec<Contact>,
    places: HashMap<Url, Place>,
    pub(crate) signs: Signs,
    pub(crate) photos: Vec<Image>,
    /// What it offers for the previews of links, which is often a banner with text.
    pub(crate) preview: Option<Image>,
    pub(crate) logos: Vec<logo::Candidate>,
    /// The largest first.
    pub(crate) icons: Vec<Url>,
}

impl Page {
    /// Knows only the page's own styles. [`refine`](crate::site::refine) adds those of its style sheets.
    pub fn read(html: &str, url: &Url) -> Self {
        Self::styled(html.into(), url, &HashMap::new())
    }

    pub(crate) fn styled(html: Arc<str>, url: &Url, sheets: &HashMap<&Url, Sheet>) -> Self {
        let mut dom = Dom::parse(&html);
        let base =
            dom.named("base").find_map(|(_, node)| resolve(node.get("href"), Some(url))).unwrap_or_else(|| url.clone());
        let all_style_sheets = apply_styles(&mut dom, &base, sheets);
        let links = links::read(&dom, &base);
        let outside_links = social::read(&dom, &base);
        let contacts = contacts::read(&dom);
        let places = choice::places(&dom, &base);
        let linked = |relation: &'static str| {
            let has_relation =
                move |rel: &str| rel.split_whitespace().any(|one| one.to_ascii_lowercase().starts_with(relation));
            let tags = dom.named("link").filter(move |(_, node)| has_relation(node.get("rel")));
            tags.filter_map(|(_, node)| Some((node, resolve(node.get("href"), Some(&base))?)))
        };
        let mut icons: Vec<_> = linked("apple-touch-icon").chain(linked("icon")).collect();
        icons.sort_by_key(|(node, _)| std::cmp::Reverse(side(node.get("sizes")).unwrap_or(180)));
        let icons = icons.into_iter().map(|(_, url)| url).collect();
        let feeds =
            linked("alternate").filter(|(node, url)| is_feed(node.get("type"), url)).map(|(_, url)| url).collect();
        let style_sheets = all_style_sheets.iter().filter(|url| colours::is_own_style_sheet(url)).cloned().collect();
        let manifest = linked("manifest").map(|(_, url)| url).next();
        let scripts = || dom.named("script").map(|(at, node)| (at, node.get("type").contains("ld+json")));
        // line breaks in strings are a common mistake
        let parsed = |at| serde_json::from_str(&dom.source(at).replace(['\n', '\r', '\t'], " ")).ok();
        let json_ld: Vec<Value> = scripts().filter(|(_, is_data)| *is_data).filter_map(|(at, _)| parsed(at)).collect();
        let has_scripts = scripts().any(|(_, is_data)| !is_data);
        let inline = dom.all().map(|(_, node)| node.get("style").to_owned()).filter(|style| !style.is_empty());
        let css = dom.named("style").map(|(at, _)| dom.source(at)).chain(inline).collect::<Vec<_>>().join(";");
        clutter::hide_invisible(&mut dom);
        let (logos, names, palette) = (logo::read(&dom, &base), name::Clues::read(&dom, &base), Palette::read(&dom));
        let fonts = Fonts::read(&dom);
        let typeface = Typeface::read(&dom);
        let cart_buttons = CartButtons::read(&dom);
        let price_lists = text::price_lists(&dom);
        clutter::hide_furniture(&mut dom);
        let (lines, margins) = (text::read(&dom), clutter::margins(&dom));
        let sections = [text::sections(&dom, &lines), price_lists].concat();
        let text = text::joined(&sections);
        let photos = images::read(&dom, &lines, &margins, &base, url);
        let shared = resolve(&meta(&dom, &["og:image"]), Some(&base)).filter(|url| !images::is_decoration(url, ""));
        let preview = shared.map(|image| Image { alt: meta(&dom, &["og:image:alt"]), ..Image::bare(image, url) });
        let refresh = meta(&dom, &["refresh"]);
        let title = dom.named("title").next().map(|(at, _)| dom.source(at)).unwrap_or_default();
        Self {
            url: url.clone(),
            title: feeds::one_line(&title, 200),
            has_text: is_text(&text),
            text,
            language: dom
                .named("html")
                .next()
                .map(|(_, node)| feeds::one_line(node.get("lang"), 20))
                .unwrap_or_default(),
            theme_colour: meta(&dom, &["theme-color"]),
            refresh: refresh
                .split_once('=')
                .and_then(|(_, link)| resolve(link.trim_matches(['\'', '"', ' ']), Some(&base))),
            site_name: meta(&dom, &["og:site_name", "application-name"]),
            description: meta(&dom, &["description", "og:description"]),
            first_heading: dom.named("h1").next().map(|(at, _)| dom.text(dom.span(at), 100)).unwrap_or_default(),
            headings: topics::headings(&dom, &margins),
            signs: Signs::read(&dom, &lines, &cart_buttons, &json_ld, &base, url),
            html,
            all_style_sheets,
            sections,
            palette,
            fonts,
            typeface,
            names,
            css,
            style_sheets,
            manifest,
            feeds,
            has_scripts,
            json_ld,
            links,
            outside_links,
            contacts,
            places,
            photos,
            preview,
            logos,
            icons,
        }
    }

    /// Whether its URL says that it lists products, services or prices.
    pub fn is_offer(&self) -> bool {
        links::subject(&words::spaced(&links::file_name(&self.url))) == Some(links::Subject::Offer)
    }

    /// Where it has one of its links.
    pub(crate) fn place_of(&self, link: &Link) -> Place {
        self.places.get(&link.url).copied().unwrap_or(Place::Content)
    }

    /// Whether a script may draw what it lacks. A page of pictures, such as a photographed menu, is complete without text.
    pub fn may_need_scripts(&self) -> bool {
        self.has_scripts && self.photos.is_empty()
    }

    /// Before what other pages have too was dropped.
    pub fn has_text(&self) -> bool {
        self.has_text || is_text(&self.text)
    }
}

fn is_text(text: &str) -> bool {
    // not every script has spaces between its words
    text.split_whitespace().count() >= WORDS_MIN
        || text.chars().filter(|c| !c.is_ascii()).count() >= 3 * WORDS_MIN
        // a product's page may have only its name and its price
        || text.split(['\n', '|']).skip(1).any(facts::read::is_price)
}

/// Returns the style sheets that the page links to or imports.
fn apply_styles(dom: &mut Dom, base: &Url, loaded: &HashMap<&Url, Sheet>) -> Vec<Url> {
    let mut own = vec![Sheet::parse(FRAMEWORKS, base)];
    for (at, node) in dom.elements().filter(|(_, node)| node.is(&["style", "link"])) {
        // to load a sheet late, pages preload it, or declare it for print until it is there
        let applies = Sheet::is_for_screen(node.get("media")) || node.has("onload");
        let rel = node.get("rel").to_ascii_lowercase();
        if applies && node.name == "style" {
            own.push(Sheet::parse(&dom.source(at), base));
        } else if applies && !rel.contains("alternate") && (rel.contains("stylesheet") || node.get("as") == "style") {
            own.extend(resolve(node.get("href"), Some(base)).map(Sheet::importing));
        }
    }
    let (mut sheets, mut linked, mut used) = (Vec::new(), Vec::new(), HashSet::new());
    for sheet in &own {
        for url in &sheet.imports {
            if linked.len() < STYLE_SHEETS_MAX && !linked.contains(url) {
                linked.push(url.clone());
                let imports = loaded.get(url).into_iter().flat_map(|sheet| &sheet.imports).take(STYLE_SHEETS_MAX);
                sheets.extend(imports.chain([url]).filter(|url| used.insert(*url)).filter_map(|url| loaded.get(url)));
            }
        }
        sheets.push(sheet);
    }
    css::apply(dom, &sheets, base);
    linked
}

/// The content of the first of these `<meta>` elements that has any.
pub(crate) fn meta(dom: &Dom, names: &[&str]) -> String {
    let content = |name: &&str| {
        let tags = dom.named("meta").map(|(_, node)| node);
        let mut named = tags.filter(|node| {
            ["name", "property", "http-equiv"].iter().any(|key| node.get(key).eq_ignore_ascii_case(name))
        });
        named.find_map(|node| Some(feeds::one_line(node.get("content"), 600)).filter(|content| !content.is_empty()))
    };
    names.iter().find_map(content).unwrap_or_default()
}

fn side(sizes: &str) -> Option<u32> {
    sizes.split(['x', 'X']).next()?.parse().ok()
}

/// WordPress also announces the feeds of comments, and Shopify those of products.
fn is_feed(media_type: &str, url: &Url) -> bool {
    ["rss+xml", "atom+xml", "feed+json"].iter().any(|ending| media_type.ends_with(ending))
        && !["comments", "/collections/"].iter().any(|part| url.as_str().contains(part))
}

/// A web app manifest.
#[derive(Debug, Clone, Default)]
pub struct Manifest {
    pub theme_colour: String,
    /// The largest first.
    pub(crate) icons: Vec<Url>,
}

impl Manifest {
    /// Empty if it isn't JSON.
    pub fn read(file: &[u8], url: &Url) -> Self {
        let json: Value =
            serde_json::from_slice(file.strip_prefix(b"\xef\xbb\xbf").unwrap_or(file)).unwrap_or_default();
        let text = |value: &Value, name: &str| value.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
        let mut icons: Vec<&Value> = json.get("icons").and_then(Value::as_array).into_iter().flatten().collect();
        icons.sort_by_key(|icon| std::cmp::Reverse(side(&text(icon, "sizes"))));
        let icons = icons.into_iter().filter_map(|icon| resolve(&text(icon, "src"), Some(url))).collect();
        Self { theme_colour: text(&json, "theme_color"), icons }
    }
}

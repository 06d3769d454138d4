//! The images of a page that may be photos or its logo.

use std::collections::HashSet;
use std::ops::Range;

use url::Url;

use crate::dom::{Dom, Node};
use crate::links::{self, resolve};
use crate::words::{self, DECORATION, NO_DESCRIPTION};
use crate::{Page, clutter, topics};

const IMAGES_MAX: usize = 60;
/// The width that is asked for where a page offers several.
const WIDTH: u32 = 1_200;
const CONTEXT_MAX: usize = 300;
const ALT_MAX: usize = 300;
/// How many nodes before and after an image are searched for its heading.
const NEAR: usize = 120;
/// Scripts that load images late keep the real URL in one of these, and a placeholder in `src`.
const SOURCES: &[&str] = &["data-lazy-src", "data-src", "data-original", "data-image", "src"];
const SOURCE_SETS: &[&str] = &["data-lazy-srcset", "data-srcset", "srcset"];
const BACKGROUNDS: &[&str] = &["data-bg", "data-background", "data-bg-image", "data-image-src"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Image {
    pub url: Url,
    /// Its alt text or caption. May be empty.
    pub alt: String,
    /// The heading right next to it, if that names something.
    pub heading: String,
    /// The nearest heading and the text below it.
    pub context: String,
    pub page: Url,
}

impl Image {
    pub(crate) fn bare(url: Url, page: &Url) -> Self {
        Self { url, alt: String::new(), heading: String::new(), context: String::new(), page: page.clone() }
    }
}

/// The photos of all pages without repeats. The pages take turns, and described photos come first.
pub fn photos(pages: &[Page], style_sheets: &[(Url, String)]) -> Vec<Image> {
    let mut all: Vec<(usize, Image)> = pages.iter().flat_map(|page| page.photos.iter().cloned().enumerate()).collect();
    if let Some(home) = pages.first() {
        let backgrounds =
            style_sheets.iter().flat_map(|(base, css)| css_urls(css).filter_map(|url| resolve(url, Some(base))));
        let photos = backgrounds.filter(|url| ["jpg", "jpeg", "webp"].contains(&links::extension(url).as_str()));
        let photos = photos.filter(|url| !is_decoration(url, "")).take(4);
        all.extend(photos.map(|url| (IMAGES_MAX, Image::bare(url, &home.url))));
    }
    all.sort_by_key(|(place, image)| (image.alt.is_empty(), image.context.is_empty(), *place));
    let mut seen: HashSet<Url> = pages.iter().flat_map(|page| &page.logos).cloned().collect();
    all.into_iter().map(|(_, image)| image).filter(|image| seen.insert(image.url.clone())).collect()
}

pub(crate) fn read_photos(dom: &Dom, base: &Url, page: &Url) -> Vec<Image> {
    let images = dom.all().filter(|(_, node)| !node.unseen && !node.name.is_empty()).filter_map(|(at, node)| {
        let url = if node.name == "img" {
            enlarged(dom, at, base).or_else(|| source(node, base))
        } else {
            background(node, base)
        }?;
        let is_tiny =
            ["width", "height"].iter().any(|side| node.get(side).parse().is_ok_and(|pixels: u32| pixels < 50));
        if is_tiny
            || is_decoration(&url, if node.name == "img" { node.get("class") } else { "" })
            || clutter::is_in_margin(dom, at)
        {
            return None;
        }
        let (heading, context) = surroundings(dom, at);
        Some(Image { alt: alt(dom, at, node), url, heading, context, page: page.clone() })
    });
    images.take(IMAGES_MAX).collect()
}

/// The images near the top that are called a logo or lead to the home page.
pub(crate) fn read_logos(dom: &Dom, base: &Url) -> Vec<Url> {
    let mut logos: Vec<(bool, Url)> = Vec::new();
    for (place, (at, node)) in dom.named("img").filter(|(_, node)| !node.unseen).take(8).enumerate() {
        let Some(url) = source(node, base) else { continue };
        let around = || dom.ancestors(at).take(3).map(|(_, node)| node).filter(|node| node.name != "body");
        let labels: String = around().chain([node]).map(Node::labels).collect();
        let is_named = says_logo(&format!("{labels} {} {}", node.get("alt"), links::file_name(&url)));
        let link = around().find(|node| node.name == "a").and_then(|link| base.join(link.get("href")).ok());
        let is_home = |link: &Url| base.join(".").is_ok_and(|home| links::identity(&home) == links::identity(link));
        let in_header = dom.ancestors(at).any(|(_, node)| ["header", "nav"].contains(&node.name.as_str()));
        let is_brand =
            place == 0 && (link.as_ref().is_some_and(is_home) || (in_header && links::extension(&url) == "png"));
        // partners' logos lead to their sites, or come later
        if is_brand
            || (is_named && (place < 3 || in_header) && link.is_none_or(|link| links::is_same_site(&link, base)))
        {
            // a white logo is made for a dark header, and vanishes elsewhere
            let is_white = words::has(&words::spaced(&links::file_name(&url)), "white weiss light negative inverse");
            logos.push((is_white, url));
        }
    }
    logos.sort_by_key(|(is_white, _)| *is_white);
    logos.into_iter().map(|(_, url)| url).collect()
}

pub(crate) fn is_decoration(url: &Url, classes: &str) -> bool {
    let name = words::spaced(&format!("{} {classes}", links::file_name(url)));
    ["svg", "gif", "ico"].contains(&links::extension(url).as_str()) || words::has(&name, DECORATION) || says_logo(&name)
}

/// In several languages, the word for speech therapy starts like that too.
fn says_logo(text: &str) -> bool {
    text.to_lowercase().replace("logop", "").contains("logo")
}

fn source(node: &Node, base: &Url) -> Option<Url> {
    let from_set = SOURCE_SETS.iter().filter_map(|name| best_of_set(node.get(name)));
    let mut candidates = from_set.chain(SOURCES.iter().map(|name| node.get(name)));
    candidates.find_map(|link| resolve(&link.replace("{width}", &WIDTH.to_string()), Some(base))).map(full_size)
}

/// A thumbnail in a gallery links to its photo.
fn enlarged(dom: &Dom, at: usize, base: &Url) -> Option<Url> {
    let (_, link) = dom.ancestors(at).take(2).find(|(_, node)| node.name == "a")?;
    resolve(link.get("href"), Some(base))
        .filter(|url| ["jpg", "jpeg", "png", "webp"].contains(&links::extension(url).as_str()))
}

fn background(node: &Node, base: &Url) -> Option<Url> {
    let lazy = BACKGROUNDS.iter().map(|name| node.get(name)).find(|value| !value.is_empty() && !value.starts_with('#'));
    let link =
        lazy.map(|value| css_urls(value).next().unwrap_or(value)).or_else(|| css_urls(node.get("style")).next())?;
    resolve(link, Some(base)).map(full_size)
}

fn css_urls(css: &str) -> impl Iterator<Item = &str> {
    css.split("url(").skip(1).filter_map(|rest| Some(rest.split_once(')')?.0.trim().trim_matches(['"', '\''])))
}

/// The smallest candidate of a `srcset` that is wide enough, or else the largest. A URL may contain commas.
pub fn best_of_set(set: &str) -> Option<&str> {
    let (mut candidates, mut rest) = (Vec::new(), set);
    loop {
        rest = rest.trim_start_matches(|c: char| c == ',' || c.is_whitespace());
        if rest.is_empty() {
            break;
        }
        let (url, after) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
        let (size, after) = if url.ends_with(',') { ("", after) } else { after.split_once(',').unwrap_or((after, "")) };
        let digits = size.trim().split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default();
        candidates.push((digits.parse::<u32>().unwrap_or(1), url.trim_end_matches(',')));
        rest = after;
    }
    let wide_enough = candidates.iter().filter(|(width, _)| *width >= WIDTH).min();
    wide_enough.or_else(|| candidates.iter().max()).map(|(_, url)| *url)
}

/// Site builders put a small or blurred copy into the page, and say in its URL where the photo is.
fn full_size(mut url: Url) -> Url {
    let path = url.path().to_owned();
    if url.host_str() == Some("static.wixstatic.com")
        && let Some((file, _)) = path.strip_prefix("/media/").and_then(|rest| rest.split_once("/v1/"))
    {
        url.set_path(&format!("/media/{file}/v1/fit/w_1600,h_1600/{file}"));
    } else if path.contains("/wp-content/uploads/")
        && let Some((stem, extension)) = path.rsplit_once('.')
        && let Some((original, size)) = stem.rsplit_once('-')
        && let Some((Ok(width), Ok(_))) =
            size.split_once('x').map(|(width, height)| (width.parse::<u32>(), height.parse::<u32>()))
        && width < WIDTH / 2
    {
        url.set_path(&format!("{original}.{extension}"));
    }
    url
}

fn alt(dom: &Dom, at: usize, node: &Node) -> String {
    let figure = dom.ancestors(at).take(3).find(|(_, node)| node.name == "figure");
    let caption =
        figure.and_then(|(at, _)| dom.within(dom.span(at)).take(NEAR).find(|(_, node)| node.name == "figcaption"));
    let caption = caption.map(|(at, _)| dom.text(dom.span(at), ALT_MAX)).unwrap_or_default();
    let texts = [node.get("alt"), &caption, node.get("title"), node.get("aria-label")];
    // what follows a bar is keywords for search engines
    texts
        .into_iter()
        .map(|text| feeds::one_line(text.split('|').next().unwrap_or_default(), ALT_MAX))
        .find(|text| describes(text))
        .unwrap_or_default()
}

/// Not a file's name, and not just "Image 3".
fn describes(text: &str) -> bool {
    let lower = text.to_lowercase();
    let is_file = [".jpg", ".jpeg", ".png", ".webp", ".heic"].iter().any(|extension| lower.ends_with(extension))
        || (!text.contains(' ') && text.contains(|c: char| c == '_' || c.is_ascii_digit()));
    !is_file && !words::has_only(&words::spaced(text), &[NO_DESCRIPTION])
}

/// The heading that an image belongs to, and the text from there on.
fn surroundings(dom: &Dom, at: usize) -> (String, String) {
    let is_heading = |(_, node): &(usize, &Node)| !node.unseen && node.heading_level().is_some() && node.letters > 0;
    let has_text = |range: Range<usize>| {
        dom.within(range).any(|(_, node)| node.name.is_empty() && !node.unseen && node.letters > 0)
    };
    let mut around = dom.ancestors(at).take_while(|(_, node)| node.letters <= CONTEXT_MAX);
    let card = around
        .find(|(at, node)| node.letters >= 60 || dom.within(dom.span(*at)).take(NEAR).any(|node| is_heading(&node)));
    let card = card.map(|(at, _)| dom.span(at)).filter(|card| dom.within(card.clone()).filter(is_heading).count() <= 1);
    let before = dom.within(at.saturating_sub(NEAR)..at).rfind(is_heading);
    let after = dom.within(at..at + NEAR).find(is_heading);
    let in_card = card.clone().and_then(|card| dom.within(card).find(is_heading));
    let directly_before = before.filter(|(_, node)| !has_text(node.end..at));
    let directly_after = after.filter(|(start, _)| !has_text(at..*start));
    let own = in_card.or(directly_before).or(directly_after);
    let title = own.and_then(|(start, _)| topics::topic(&dom.text(dom.span(start), 100), "")).unwrap_or_default();
    let heading = own.or(before);
    let start = heading.map_or(at, |(start, _)| start);
    // up to the next heading that follows some text
    let body = heading.map_or(at, |(_, node)| node.end).max(at);
    let end = dom.within(body..body + NEAR).filter(is_heading).find(|(next, _)| has_text(body..*next));
    let range = card.unwrap_or(start..end.map_or(body + NEAR, |(end, _)| end));
    (title, dom.text(range, CONTEXT_MAX))
}

//! The images of a page that may be photos, and the text that belongs to each.

use std::collections::{HashMap, HashSet};
use std::ops::Range;

use url::Url;

use crate::clutter::ICON_WORDS_MAX;
use crate::css::Sheet;
use crate::dom::{BODY, Dom, Node};
use crate::links::{self, resolve};
use crate::text::{self, Line};
use crate::words::{self, DECORATION, NO_DESCRIPTION};
use crate::{Page, credits, css, looks, topics};

const IMAGES_MAX: usize = 60;
/// The width that is asked for where a page offers several. A wide photo of this size still fills an upright card.
pub(crate) const WIDTH: u32 = 2_048;
/// The turns that a likely drawing waits.
const DRAWING_TURNS: usize = 4;
const CONTEXT_MAX: usize = 300;
const ALT_MAX: usize = 300;
/// In letters. A box without a heading that has more is a page's text, and not about one photo.
const BOX_MAX: usize = 1_000;
const PARTNERS: &str = "sponsor* partner partners logos";
/// Scripts that load images late keep the real URL in one of these, and a placeholder in `src`.
const SOURCES: &[&str] = &["data-lazy-src", "data-src", "data-lazy", "data-original", "data-image", "src"];
const SOURCE_SETS: &[&str] = &["data-lazy-srcset", "data-srcset", "srcset"];
/// In the names of the attributes in which galleries keep a photo's full size.
const FULL_SIZES: [&str; 4] = ["full", "large", "zoom", "orig-file"];
/// These may have a URL without an extension.
const BACKGROUNDS: &[&str] = &[
    "data-bg",
    "data-background",
    "data-bg-image",
    "data-background-image",
    "data-image-src",
    "data-setbg",
    "data-thumbnail",
    "poster",
];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Image {
    pub url: Url,
    /// Its alt text or caption. May be empty.
    pub alt: String,
    /// The heading of its own box, if that names something.
    pub heading: String,
    /// The text of its own box, with the heading or caption on the first line. Empty if it shares its box.
    pub context: String,
    pub page: Url,
    /// Whom its page credits for it.
    pub(crate) credits: Vec<String>,
}

impl Image {
    pub(crate) fn bare(url: Url, page: &Url) -> Self {
        Self {
            url,
            alt: String::new(),
            heading: String::new(),
            context: String::new(),
            page: page.clone(),
            credits: Vec::new(),
        }
    }
}

/// The photos of all pages, without repeats and those that are credited to others. The pages take turns, each with a described
/// photo and one that isn't.
///
/// The backgrounds of `style_sheets` come last. Pages that were [refined](crate::site::refine) already have those that they use.
pub fn photos(pages: &[Page], style_sheets: &[(Url, String)]) -> Vec<Image> {
    let mut all: Vec<Image> = pages.iter().flat_map(|page| &page.photos).cloned().collect();
    // a banner that stands beside several texts belongs to none
    let disagree = |titles: &HashSet<String>| {
        let shortest = titles.iter().min_by_key(|title| title.len()).map_or("", |title| title);
        titles.iter().any(|title| !title.contains(shortest))
    };
    // a site may show one photo in several sizes
    let key = |url: &Url| looks::original(url).unwrap_or_else(|| url.clone());
    let mut titles: HashMap<Url, HashSet<String>> = HashMap::new();
    for image in all.iter().filter(|image| !image.context.is_empty()) {
        titles.entry(key(&image.url)).or_default().extend(image.context.lines().next().map(str::to_lowercase));
    }
    for image in all.iter_mut().filter(|image| titles.get(&key(&image.url)).is_some_and(disagree)) {
        (image.heading, image.context) = Default::default();
    }
    // of a photo's places, the one that says most about it is kept
    all.sort_by_key(|image| (image.context.is_empty(), image.alt.is_empty()));
    let mut seen: HashSet<Url> = pages.iter().flat_map(|page| &page.logos).map(|logo| key(&logo.url)).collect();
    seen.extend(credits::of_others(pages).into_iter().map(|url| key(&url)));
    all.retain(|image| seen.insert(key(&image.url)));
    let mut spare: Vec<Image> = pages.iter().filter_map(|page| page.preview.clone()).collect();
    if let Some(home) = pages.first() {
        let backgrounds =
            style_sheets.iter().flat_map(|(base, css)| css::urls(css).filter_map(|url| resolve(url, Some(base))));
        let photos = backgrounds.filter(|url| is_jpeg_or_webp(url) && !is_decoration(url, "")).take(4);
        spare.extend(photos.map(|url| Image::bare(url, &home.url)));
    }
    spare.retain(|image| seen.insert(key(&image.url)));
    [in_turns(all), spare].concat()
}

fn in_turns(images: Vec<Image>) -> Vec<Image> {
    let mut taken: HashMap<(Url, bool, bool), usize> = HashMap::new();
    let mut turns = Vec::new();
    for image in images {
        let is_described = !image.context.is_empty() || !image.alt.is_empty();
        // a PNG is more often a drawing
        let is_drawing = links::extension(&image.url) == "png";
        let count = taken.entry((image.page.clone(), is_described, is_drawing)).or_default();
        *count += 1;
        turns.push((if is_drawing { *count + DRAWING_TURNS } else { *count }, image));
    }
    turns.sort_by_key(|(turn, _)| *turn);
    turns.into_iter().map(|(_, image)| image).collect()
}

/// The URLs of photos in the `data-` attributes whose names are `wanted`.
fn in_attributes<'a>(node: &'a Node, base: &'a Url, wanted: fn(&str) -> bool) -> impl Iterator<Item = Url> {
    let attributes = node.attributes.iter().filter(move |(name, _)| name.starts_with("data-") && wanted(name));
    let links = attributes.map(|(_, value)| css::urls(value).next().unwrap_or(value));
    links
        .filter(|link| !link.contains([',', '"']))
        .filter_map(move |link| resolve(link, Some(base)))
        .filter(is_photo_file)
}

fn is_photo_file(url: &Url) -> bool {
    is_jpeg_or_webp(url) || links::extension(url) == "png"
}

fn is_jpeg_or_webp(url: &Url) -> bool {
    ["jpg", "jpeg", "webp"].contains(&links::extension(url).as_str())
}

pub(crate) fn read(dom: &Dom, lines: &[Line], margins: &[bool], base: &Url, page: &Url) -> Vec<Image> {
    let is_shown =
        |node: &Node| !node.unseen || (node.name == "video" && !node.parent.is_some_and(|at| dom.node(at).unseen));
    let found = dom.elements().filter(|(_, node)| is_shown(node)).filter_map(|(at, node)| {
        let is_image = node.name == "img";
        let url = if is_image {
            enlarged(dom, at, base).or_else(|| source(dom, at, base))?
        } else {
            let shown = background(node, base).or_else(|| backdrop(dom, at, base))?;
            enlarged(dom, at, base).unwrap_or(shown)
        };
        let is_tiny =
            ["width", "height"].iter().any(|side| node.get(side).parse().is_ok_and(|pixels: u32| pixels < 50));
        let alt = Some(node.get("alt")).filter(|alt| alt.split(' ').count() <= ICON_WORDS_MAX).unwrap_or_default();
        let labels = if is_image { format!("{} {alt}", node.labels) } else { String::new() };
        let is_partner =
            dom.ancestors(at).take(6).any(|(at, node)| at > BODY && node.letters < 200 && node.is_called(PARTNERS));
        (!is_tiny && !is_partner && !is_decoration(&url, &labels)).then_some((at, url))
    });
    let mut found: Vec<(usize, Url)> = found.collect();
    found.dedup_by(|next, first| next.1 == first.1 && next.0 - first.0 < 10);
    let places: Vec<usize> = found.iter().map(|(at, _)| *at).collect();
    let own = found.into_iter().filter(|(at, _)| margins.get(*at) == Some(&false)).take(IMAGES_MAX);
    let image = |(at, url): (usize, Url)| {
        let own = own_lines(dom, lines, &places, at);
        let title = own.iter().find(|line| line.is_heading());
        let heading = title.and_then(|title| topics::topic(&title.text, "")).unwrap_or_default();
        let credits = credits::read(dom, margins, at);
        Image { alt: alt(dom, at, &url), heading, context: context(own), url, page: page.clone(), credits }
    };
    own.map(image).collect()
}

/// The lines of the smallest box around a photo that has any, if they are about this photo alone. `photos` are all photos' nodes.
fn own_lines<'a>(dom: &Dom, lines: &'a [Line], photos: &[usize], at: usize) -> &'a [Line] {
    let count = |nodes: Range<usize>| {
        let within = photos.partition_point(|at| *at < nodes.start)..photos.partition_point(|at| *at < nodes.end);
        match *photos.get(within).unwrap_or_default() {
            // a product's second photo, which is shown under the pointer
            [one, other] if link(dom, one).is_some() && link(dom, one) == link(dom, other) => 1,
            ref all => all.len(),
        }
    };
    let mut boxes = dom.upwards(at).map(|(at, node)| (at, node, text::within(lines, dom.span(at))));
    let Some((outer, node, range)) = boxes.find(|(.., range)| !range.is_empty()) else { return &[] };
    let own = lines.get(range).unwrap_or_default();
    let headings = own.iter().filter(|line| line.is_heading()).count();
    let is_titled = own.first().is_some_and(Line::is_heading);
    // a card may have a second heading for a role or a subtitle
    let has_subtitle = matches!(own, [one, other, ..] if other.is_heading() && one.kind != other.kind && headings == 2);
    if outer > BODY && count(dom.span(outer)) == 1 && (headings <= 1 || (has_subtitle && own.len() <= 4)) {
        let is_backdrop = outer == at && node.letters > CONTEXT_MAX;
        return if !is_backdrop && (is_titled || (headings == 0 && node.letters <= BOX_MAX)) { own } else { &[] };
    }
    // without boxes, a photo between a heading and its text is theirs
    let next = own.partition_point(|line| line.at < at);
    let Some([heading, below @ ..]) = next.checked_sub(1).and_then(|heading| own.get(heading..)) else { return &[] };
    let length = below.iter().take_while(|line| !line.is_heading()).count();
    let end = below.get(length).map_or(node.end, |line| line.at);
    let is_between = heading.is_heading() && length > 0 && headings > 1 && count(heading.at..end) == 1;
    own.get(next - 1..next + length).filter(|_| is_between).unwrap_or_default()
}

fn link(dom: &Dom, at: usize) -> Option<usize> {
    dom.ancestors(at).take(4).find(|(_, node)| node.name == "a").map(|(at, _)| at)
}

fn context(lines: &[Line]) -> String {
    let (mut kept, mut room) = (Vec::new(), CONTEXT_MAX);
    for line in lines {
        if room < 30 {
            break;
        }
        let text = feeds::one_line(&line.text, room);
        // a row's name stands for the heading
        let text = if kept.is_empty() { text.replacen(" | ", "\n", 1) } else { text };
        room = room.saturating_sub(text.chars().count() + 1);
        kept.push(text);
    }
    kept.join("\n")
}

pub(crate) fn is_decoration(url: &Url, classes: &str) -> bool {
    let name = words::spaced(&format!("{} {classes}", links::file_name(url)));
    ["svg", "gif", "ico", "avif"].contains(&links::extension(url).as_str())
        || words::has(&name, DECORATION)
        || says_logo(&name)
}

/// In several languages, the word for speech therapy starts like that too.
pub(crate) fn says_logo(text: &str) -> bool {
    text.to_lowercase().replace("logop", "").contains("logo")
}

/// The file of an `img` element.
pub(crate) fn source(dom: &Dom, at: usize, base: &Url) -> Option<Url> {
    let file = |node: &Node| {
        let from_set = SOURCE_SETS.iter().filter_map(|name| best_of_set(node.get(name)));
        let candidates = from_set.chain(SOURCES.iter().map(|name| node.get(name)));
        let mut urls = candidates.filter_map(|link| resolve(&link.replace("{width}", &WIDTH.to_string()), Some(base)));
        let usable = urls.find(|url| links::extension(url) != "avif");
        // each script for loading images late has attributes of its own
        let late = || {
            let named = node.attributes.iter().filter(|(name, _)| name.starts_with("data-") && name.contains("src"));
            let links = named.filter_map(|(_, value)| best_of_set(value)).filter(|link| link.contains('/'));
            let mut urls = links.filter_map(|link| resolve(link, Some(base)));
            in_attributes(node, base, |_| true).next().or_else(|| urls.find(|url| links::extension(url) != "avif"))
        };
        match usable {
            Some(url) if is_decoration(&url, "") => late().or(Some(url)),
            Some(url) => Some(url),
            None => late(),
        }
    };
    let picture = dom.ancestors(at).take(2).find(|(_, node)| node.name == "picture");
    let sources = picture.into_iter().flat_map(|(at, _)| dom.inside(at).take(20));
    let mut sources = sources.filter(|node| {
        node.name == "source" && !node.get("type").contains("avif") && Sheet::is_for_screen(node.get("media"))
    });
    sources.find_map(file).or_else(|| file(dom.node(at)))
}

/// A thumbnail in a gallery links to its photo, or names it in an attribute.
fn enlarged(dom: &Dom, at: usize, base: &Url) -> Option<Url> {
    let link = dom.upwards(at).take(4).find(|(_, node)| node.name == "a");
    let linked = link.and_then(|(_, link)| resolve(link.get("href"), Some(base))).filter(is_photo_file);
    let is_full_size = |name: &str| FULL_SIZES.iter().any(|part| name.contains(part));
    linked.or_else(|| in_attributes(dom.node(at), base, is_full_size).next())
}

/// A background that a pseudo-element, a variable or a script adds. A box around an `img` names that image instead.
fn backdrop(dom: &Dom, at: usize, base: &Url) -> Option<Url> {
    let node = dom.node(at);
    let styled = [node.style.get(css::BACKDROP)].into_iter().chain(css::urls(node.get("style")));
    let mut styled = styled.filter_map(|link| resolve(link, Some(base))).filter(is_photo_file);
    let is_box = || node.is(&["a", "button", "source"]) || dom.inside(at).take(20).any(|node| node.name == "img");
    styled.next().or_else(|| in_attributes(node, base, |_| true).next().filter(|_| !is_box()))
}

pub(crate) fn background(node: &Node, base: &Url) -> Option<Url> {
    let lazy = BACKGROUNDS.iter().map(|name| node.get(name)).find(|value| value.contains(['.', '/']));
    let styled = Some(node.style.get("background-image")).filter(|link| *link != "none");
    let link = lazy.map(|value| css::urls(value).next().unwrap_or(value)).or(styled)?;
    resolve(link, Some(base))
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
    // some builders offer only the widest as AVIF, which can't be decoded
    candidates.retain(|(_, url)| !url.ends_with(".avif"));
    let wide_enough = candidates.iter().filter(|(width, _)| *width >= WIDTH).min();
    wide_enough.or_else(|| candidates.iter().max()).map(|(_, url)| *url)
}

fn alt(dom: &Dom, at: usize, url: &Url) -> String {
    let node = dom.node(at);
    let figure = dom.ancestors(at).take(4).find(|(_, node)| node.name == "figure");
    let caption = figure.and_then(|(at, _)| dom.children(at).take(20).find(|(_, node)| node.name == "figcaption"));
    let caption = caption.map(|(at, _)| dom.text(dom.span(at), ALT_MAX)).unwrap_or_default();
    // a section's label doesn't describe its background
    let label = |name| if node.letters == 0 { node.get(name) } else { "" };
    let file = links::file_name(url).to_lowercase();
    // what follows a bar is keywords for search engines
    [node.get("alt"), &caption, label("title"), label("aria-label")]
        .into_iter()
        .map(|text| feeds::one_line(text.split('|').next().unwrap_or_default(), ALT_MAX))
        .find(|text| describes(text, &file))
        .unwrap_or_default()
}

/// Not a file's name, and not just "Image 3".
fn describes(text: &str, file: &str) -> bool {
    let lower = text.to_lowercase();
    let is_code = |word: &str| word.matches(|c: char| c.is_ascii_digit()).count() >= 5 || word.contains('_');
    let is_file = [".jpg", ".jpeg", ".png", ".webp", ".heic"].iter().any(|extension| lower.contains(extension))
        || text.split(' ').any(is_code)
        || ["whatsapp image", "screenshot", "screen shot"].iter().any(|start| lower.starts_with(start))
        || (!text.contains(' ') && text.contains(|c: char| c.is_ascii_digit()))
        || (!text.contains(' ') && text.contains('-') && (file.starts_with(&lower) || lower == text));
    !is_file && !words::has_only(&words::spaced(text), &[NO_DESCRIPTION])
}

//! A site's brand colours: those that its pages really show, weighed with its logo's and its theme colour.

use std::collections::BTreeMap;

use url::Url;

use crate::dom::{BODY, Dom, Node};
use crate::picture::Picture;
use crate::{Manifest, Page, clutter, css};

pub type Rgb = [u8; 3];

const COLOURS_MAX: usize = 3;
/// The most used colours that are compared with each other.
const CANDIDATES_MAX: usize = 40;
/// The score of a logo's only colour if the page doesn't use it: more than that of links alone.
const LOGO: f32 = 8.0;
/// The share of a logo's colours from which it confirms one, and the part of the top score that this one needs to come first.
const CONFIRMING_SHARE: f32 = 0.25;
const CONFIRMED_SCORE: f32 = 0.25;
/// The most that links and a few details score. Such a colour is only the accent of a site with black buttons or bars.
const ACCENT_MAX: f32 = 4.5;
/// The most that one or two details score.
const STRAY_MAX: f32 = 1.5;
/// The darkest channel of a pale colour.
const PALE_MIN: u8 = 140;
/// Two colours whose channels differ by less, in sum, look the same.
const SAME_DISTANCE: u32 = 50;
/// The brightest channel of a black.
const BLACK_MAX: u8 = 56;
/// Style sheets of frameworks and widgets.
const LIBRARIES: &str = "bootstrap awesome font icon animate aos swiper slick owl lightbox fancybox magnific normalize \
    reset jquery leaflet cookie print wp-includes /plugins/ /vendor/";
/// The defaults of Bootstrap, WordPress, site builders and browsers, and the colours of social networks.
const BORROWED: &str = "0d6efd 007bff 337ab7 428bca 198754 28a745 5cb85c dc3545 d9534f ffc107 f0ad4e 0dcaf0 17a2b8 5bc0de \
    007cba 0073aa 2271b1 0000ee 0000ff ff0000 116dff 3899ec 3898ec 6ec1e4 61ce70 2ea3f2 1877f2 3b5998 4267b2 1da1f2 \
    55acee 25d366 128c7e e4405f f58529 f09433 e1306c c13584 0077b5 bd081c 155724 721c24 856404";
/// Parts that have another company's colours, or those of a state.
const FOREIGN: &str =
    "cookie* consent* whatsapp* social* facebook instagram twitter youtube star stars rating error alert";

/// What a colour is used for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Use {
    Button,
    /// The background of the header, the menu or the footer.
    Bar,
    Area,
    Heading,
    Link,
    Detail,
    /// A variable calls it the primary colour.
    Primary,
    Accent,
}

impl Use {
    fn weight(self) -> f32 {
        match self {
            Self::Bar => 6.0,
            Self::Button => 5.0,
            Self::Area | Self::Heading => 3.0,
            Self::Link => 1.5,
            Self::Detail | Self::Primary => 1.0,
            Self::Accent => 0.5,
        }
    }
}

/// How often a page uses each colour for each purpose.
#[derive(Debug, Clone, Default)]
pub(crate) struct Palette(BTreeMap<(Rgb, Use), f32>);

impl Palette {
    pub fn read(dom: &Dom) -> Self {
        let (mut palette, mut skipped_to) = (Self::default(), 0);
        for (at, node) in dom.elements() {
            if at > BODY && node.letters < 1_500 && node.is_called(FOREIGN) {
                skipped_to = node.end.max(skipped_to);
            }
            if at < skipped_to || node.unseen {
                continue;
            }
            let uses = [("background-color", background_use(dom, at, node)), ("border-color", Use::Detail)];
            for (property, purpose) in uses.into_iter().chain(text_use(dom, at, node).map(|purpose| ("color", purpose)))
            {
                palette.add(css::value(dom, at, property), purpose);
            }
            for name in node.style.variables().filter(|_| at <= BODY) {
                let has = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
                if has(&["primary", "brand", "accent", "button"]) && !has(&["--bs-", "admin", "hover", "light", "dark"])
                {
                    let purpose = if has(&["primary", "brand"]) { Use::Primary } else { Use::Accent };
                    palette.add(css::value(dom, at, name), purpose);
                }
            }
        }
        palette
    }

    fn add(&mut self, value: Option<String>, purpose: Use) {
        if let Some(colour) = value
            .as_deref()
            .and_then(parse)
            .filter(|colour| is_colourful(*colour) || is_black(*colour) || is_muted(*colour))
        {
            let count = self.0.entry((colour, purpose)).or_default();
            *count = if purpose >= Use::Primary { 1.0 } else { *count + 1.0 };
        }
    }
}

fn background_use(dom: &Dom, at: usize, node: &Node) -> Use {
    let is_bar = |(at, node): (usize, &Node)| {
        at > BODY
            && (node.is(&["header", "nav", "footer"]) || node.is_called("navbar masthead topbar site_header footer"))
    };
    match node.letters {
        _ if clutter::is_button(node) || (node.name == "a" && node.letters > 0) => Use::Button,
        15.. if dom.upwards(at).take(3).any(is_bar) => Use::Bar,
        40.. => Use::Area,
        _ => Use::Detail,
    }
}

/// `None` if its children set their own colours.
fn text_use(dom: &Dom, at: usize, node: &Node) -> Option<Use> {
    let inherits = dom.children(at).any(|(_, child)| child.letters > 0 && child.style.get("color").is_empty());
    let is_icon = node.letters == 0 && node.name == "i";
    let is_heading = dom.upwards(at).take(3).any(|(_, node)| node.heading_level().is_some_and(|level| level <= 3));
    (inherits || is_icon).then_some(match node.name.as_str() {
        _ if is_heading => Use::Heading,
        "a" => Use::Link,
        _ => Use::Detail,
    })
}

pub(crate) fn is_own_style_sheet(url: &Url) -> bool {
    let link =
        format!("{}{}", url.host_str().filter(|host| host.starts_with("fonts.")).unwrap_or_default(), url.path());
    !LIBRARIES.split_whitespace().any(|name| link.to_ascii_lowercase().contains(name))
}

/// Up to three as `#rrggbb`, the main one first, which is black for a site in black and white. The first page is the home page.
pub fn of_site(pages: &[Page], manifest: &Manifest, logo: Option<&Picture>) -> Vec<String> {
    let theme = pages.first().map_or("", |home| home.theme_colour.as_str());
    choose(pages, &[theme, &manifest.theme_colour], &logo.map(Picture::colours).unwrap_or_default())
}

pub(crate) fn choose(pages: &[Page], declared: &[&str], logo: &[(Rgb, f32)]) -> Vec<String> {
    let mut scores = scores(pages);
    let in_logo =
        |colour: Rgb| logo.iter().filter(|(own, _)| is_shade(*own, colour)).map(|(_, share)| share).sum::<f32>();
    let is_logos = |colour: Rgb| logo.iter().any(|(own, _)| distance(*own, colour) < SAME_DISTANCE);
    let is_borrowed = |colour: Rgb| BORROWED.contains(&hex(colour)) && !is_logos(colour);
    scores.retain(|(colour, _)| !is_borrowed(*colour));
    // a remark in red isn't the brand's, and neither is a theme's colour for links beside the owner's own for buttons or bars
    let has_own = scores.iter().any(|(colour, _)| uses(pages, *colour).any(|purpose| purpose <= Use::Bar));
    scores.retain(|(colour, score)| {
        let is_only = |only: Use| uses(pages, *colour).all(|purpose| purpose == only);
        let is_stray = (is_only(Use::Detail) && *score <= STRAY_MAX) || (is_only(Use::Link) && has_own);
        !is_stray || in_logo(*colour) > 0.0
    });
    let shown: Vec<Rgb> = scores.iter().map(|(colour, _)| *colour).collect();
    let top = scores.iter().map(|(_, score)| *score).fold(1.0, f32::max);
    let declared =
        declared.iter().filter_map(|value| parse(value)).find(|colour| is_colourful(*colour) && !is_borrowed(*colour));
    // a colour counts for more if the logo or the browser's bar has it too, and for something if only they have it
    for (colour, share) in logo.iter().copied().chain(declared.map(|colour| (colour, 0.3))) {
        match scores.iter_mut().find(|(known, _)| is_shade(*known, colour)) {
            Some((_, score)) => *score += share * (*score + top * 0.5),
            None => scores.push((colour, share * strength(colour) * (top * 0.6).max(LOGO))),
        }
    }
    scores.sort_by(|one, other| other.1.total_cmp(&one.1));
    let best = scores.first().map_or(0.0, |(_, score)| *score);
    scores.retain(|(_, score)| score * 12.0 >= best);
    // a pale or muted part of the logo doesn't displace a strong colour
    let is_strong = |colour: Rgb| strength(colour) >= 1.0 && colour.iter().any(|channel| *channel < PALE_MIN);
    let is_confirmed =
        |colour: Rgb| shown.contains(&colour) && in_logo(colour) >= CONFIRMING_SHARE && is_strong(colour);
    let is_top_in_logo = scores.first().is_some_and(|(colour, _)| in_logo(*colour) > 0.0);
    let rivals = scores.iter().filter(|(_, score)| !is_top_in_logo && *score >= best * CONFIRMED_SCORE);
    let confirmed = rivals.map(|(colour, _)| *colour).find(|colour| is_confirmed(*colour));
    let plain = match scores.first() {
        None => most_used(pages, Use::Bar, is_muted).or_else(|| most_used(pages, Use::Heading, is_black)),
        Some(_) if best <= ACCENT_MAX && !is_top_in_logo => most_used(pages, Use::Bar, is_black),
        Some(_) => None,
    };
    let main = confirmed.or(plain);
    let others = scores
        .into_iter()
        .map(|(colour, _)| colour)
        .filter(|colour| main.is_none_or(|main| distance(main, *colour) >= SAME_DISTANCE));
    main.into_iter().chain(others).take(COLOURS_MAX).map(|colour| format!("#{}", hex(colour))).collect()
}

/// What the pages use a colour and its shades for.
fn uses(pages: &[Page], colour: Rgb) -> impl Iterator<Item = Use> {
    let all = pages.iter().flat_map(|page| page.palette.0.keys());
    all.filter(move |(own, _)| is_colourful(*own) && is_shade(*own, colour)).map(|(_, purpose)| *purpose)
}

/// The colour of a kind that the pages use most, for purposes that show at least as much as `least`.
fn most_used(pages: &[Page], least: Use, is_of_kind: fn(Rgb) -> bool) -> Option<Rgb> {
    let mut scores: BTreeMap<Rgb, f32> = BTreeMap::new();
    for ((colour, purpose), count) in pages.iter().flat_map(|page| &page.palette.0) {
        if is_of_kind(*colour) && *purpose <= least {
            *scores.entry(*colour).or_default() += purpose.weight() * count.sqrt();
        }
    }
    scores.into_iter().max_by(|one, other| one.1.total_cmp(&other.1)).map(|(colour, _)| colour)
}

fn is_black(colour: Rgb) -> bool {
    !is_colourful(colour) && colour.iter().all(|channel| *channel <= BLACK_MAX)
}

/// A dusty rose, a sage or a beige: hardly a colour, but no grey and no paper white either.
fn is_muted(colour @ [red, green, blue]: Rgb) -> bool {
    let low = red.min(green).min(blue);
    !is_colourful(colour) && !is_black(colour) && red.max(green).max(blue) - low >= 20 && low < 215
}

/// The most used shade stands for the others, and comes first.
fn scores(pages: &[Page]) -> Vec<(Rgb, f32)> {
    let mut counts: BTreeMap<(Rgb, Use), f32> = BTreeMap::new();
    for (place, page) in pages.iter().enumerate() {
        // the home page counts as much as the rest
        let weight = if place == 0 { 1.0 } else { 1.0 / (pages.len() - 1) as f32 };
        let colourful = page.palette.0.iter().filter(|((colour, _), _)| is_colourful(*colour));
        colourful.for_each(|(key, count)| *counts.entry(*key).or_default() += count * weight);
    }
    let mut scores: BTreeMap<Rgb, f32> = BTreeMap::new();
    for ((colour, purpose), count) in counts {
        let score = scores.entry(colour).or_default();
        // the other uses came first
        *score *= if purpose == Use::Primary { 1.5 } else { 1.0 };
        // a long list of links doesn't colour a page
        let count = if purpose >= Use::Link { count.min(9.0) } else { count };
        *score += purpose.weight() * count.sqrt() * strength(colour);
    }
    let mut ranked: Vec<(Rgb, f32)> = scores.into_iter().collect();
    ranked.sort_by(|one, other| other.1.total_cmp(&one.1));
    let mut merged: Vec<(Rgb, f32)> = Vec::new();
    for (colour, score) in ranked.into_iter().take(CANDIDATES_MAX) {
        match merged.iter_mut().find(|(known, _)| is_shade(*known, colour)) {
            Some((_, known)) => *known += score / 2.0,
            None => merged.push((colour, score)),
        }
    }
    merged
}

/// A slate grey or a pastel is more often a text's or a background's colour than the brand's.
fn strength([red, green, blue]: Rgb) -> f32 {
    (f32::from(red.max(green).max(blue) - red.min(green).min(blue)) / 70.0).min(1.0)
}

fn hex([red, green, blue]: Rgb) -> String {
    format!("{red:02x}{green:02x}{blue:02x}")
}

/// The first colour in a CSS value: a name, `#rrggbb`, a function such as `rgb()` or `oklch()`, or the bare three numbers that
/// site builders keep in variables. `None` if it is mostly transparent.
pub fn parse(value: &str) -> Option<Rgb> {
    let value = value.split("!important").next()?.trim().to_ascii_lowercase();
    if value.contains("url(") {
        return None;
    }
    let value =
        value.split_once("gradient(").and_then(|(_, rest)| css::in_brackets(rest)).map_or(&*value, |(stops, _)| stops);
    // the parser would take a word such as `fade` for hex digits
    let parts = css::pieces(value, b" ,")
        .map(|(part, _)| part)
        .filter(|part| !part.bytes().all(|byte| byte.is_ascii_hexdigit()));
    let bare = format!("{}({value})", if value.matches('%').count() == 2 { "hsl" } else { "rgb" });
    let colour = parts.chain([bare.as_str()]).find_map(|part| csscolorparser::parse(part).ok())?;
    let [red, green, blue, alpha] = colour.clamp().to_rgba8();
    (alpha >= 190).then_some([red, green, blue])
}

/// Not black, white, grey or a pale background.
pub(crate) fn is_colourful([red, green, blue]: Rgb) -> bool {
    let (low, high) = (red.min(green).min(blue), red.max(green).max(blue));
    high - low >= 30 && low < 200
}

/// Whether people would call two colours the same, one a little lighter perhaps.
pub(crate) fn is_shade(one: Rgb, other: Rgb) -> bool {
    let hue = |[red, green, blue]: Rgb| csscolorparser::Color::from_rgba8(red, green, blue, 255).to_hsla()[0];
    let turn = (hue(one) - hue(other)).abs();
    distance(one, other) < SAME_DISTANCE || (turn.min(360.0 - turn) < 16.0 && distance(one, other) < 160)
}

fn distance(one: Rgb, other: Rgb) -> u32 {
    one.into_iter().zip(other).map(|(one, other)| u32::from(one.abs_diff(other))).sum()
}

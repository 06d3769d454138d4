//! The images that may be a site's logo.

use url::Url;

use crate::dom::{BODY, Dom, Node};
use crate::images::{self, says_logo};
use crate::links::{self, resolve};
use crate::picture::Picture;
use crate::structured::Business;
use crate::{Manifest, Page, clutter, svg, words};

const CANDIDATES_MAX: usize = 6;
/// Those of one page.
const LOGOS_MAX: usize = 3;
/// The images at the top of a page that are looked at. Further down, only the footer's are.
const TOP: usize = 12;
/// After so many letters, a logo in the content is that of a review site, an association or a supplier.
const OPENING_LETTERS: usize = 500;
/// The score of an image of which nothing is known but that it comes first in the header.
const GUESS: u8 = 1;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Candidate {
    /// A logo that is drawn in the page has a `data:` URL, which [`svg::embedded`] reads.
    pub url: Url,
    /// The site calls it its logo or its icon. Otherwise, only its place suggests it.
    is_declared: bool,
}

impl Candidate {
    /// Whether its file will do as the logo.
    pub fn accepts(&self, picture: &Picture) -> bool {
        picture.is_logo() && (self.is_declared || picture.has_plain_background())
    }
}

/// The most likely first.
pub fn candidates(home: &Page, business: &Business, manifest: &Manifest) -> Vec<Candidate> {
    let declare = |url: Url| Candidate { url, is_declared: true };
    let declared = resolve(&business.logo, Some(&home.url)).map(declare);
    let (first, others) = home.logos.split_at_checked(1).unwrap_or_default();
    let icons = manifest.icons.first().into_iter().chain(&home.icons).cloned().map(declare);
    let mut logos: Vec<Candidate> = Vec::new();
    for logo in first.iter().chain(&declared).chain(others).cloned().chain(icons) {
        if let Some(known) = logos.iter_mut().find(|known| known.url == logo.url) {
            known.is_declared |= logo.is_declared;
        } else if logos.len() < CANDIDATES_MAX && links::extension(&logo.url) != "ico" {
            logos.push(logo);
        }
    }
    logos
}

/// The images that are called a logo or lead to the home page, the most likely first.
pub(crate) fn read(dom: &Dom, base: &Url) -> Vec<Candidate> {
    let is_image = |node: &Node| match node.name.as_str() {
        "svg" => !node.parent.is_some_and(|at| dom.node(at).unseen) && node.style.get("display") != "none",
        "img" => true,
        _ => !node.unseen && says_logo(&node.labels) && images::background(node, base).is_some(),
    };
    let (mut found, mut place) = (Vec::new(), 0);
    for (at, node) in dom.elements().filter(|(_, node)| is_image(node)).take(500) {
        let url = match node.name.as_str() {
            "svg" => None,
            "img" => images::source(dom, at, base),
            _ => images::background(node, base),
        };
        found.extend(
            score(dom, at, url.as_ref(), base, place).map(|(score, is_declared)| (score, at, url, is_declared)),
        );
        place += usize::from(node.name != "svg");
    }
    found.sort_by_key(|(score, ..)| std::cmp::Reverse(*score));
    // the header's first image is only a guess
    let best = found.first().map_or(0, |(score, ..)| *score);
    found.retain(|(score, ..)| *score == best || *score != GUESS);
    found
        .into_iter()
        .take(LOGOS_MAX)
        .filter_map(|(_, at, url, is_declared)| {
            Some(Candidate { url: url.or_else(|| svg::data_url(dom, at))?, is_declared })
        })
        .collect()
}

/// Also whether the page calls it a logo. `place` counts the image files before it.
fn score(dom: &Dom, at: usize, url: Option<&Url>, base: &Url, place: usize) -> Option<(u8, bool)> {
    let node = dom.node(at);
    let around =
        || dom.ancestors(at).take(5).filter(|(at, node)| *at > BODY && node.letters < 100).map(|(_, node)| node);
    let file = url.map(links::file_name).unwrap_or_default();
    let is_named = says_logo(&format!("{} {} {} {file}", node.labels, node.get("alt"), node.get("aria-label")));
    let in_header = dom.ancestors(at).any(|(at, node)| is_header(at, node));
    let is_in_named = around().any(|node| says_logo(&node.labels) || (in_header && node.is_called("brand branding")));
    let link = around().chain([node]).find(|node| node.name == "a");
    // in the content, a link without a target is a template's placeholder
    let is_placeholder = |link: &Node| !in_header && !is_named && ["", "#"].contains(&link.get("href"));
    let leads_home = link.is_some_and(|link| leads_home(link, base) && !is_placeholder(link));
    let any_link = dom.upwards(at).map(|(_, node)| node).find(|node| node.name == "a");
    let leads_away =
        any_link.and_then(|link| base.join(link.get("href")).ok()).is_some_and(|url| !links::is_same_site(&url, base));
    let in_footer = dom.ancestors(at).any(|(at, node)| clutter::is_footer(dom, at, node));
    // partners' logos lead to their sites, or come in rows
    let is_partner = around().any(|node| node.is_called("partner* sponsor* client clients logos press"));
    let is_icon = url.is_none()
        && !is_named
        && (node.is_called("icon lucide feather fa bi") || around().any(|node| node.name == "button"));
    // with a label, it is a button for a chat or a booking service
    let may_lead_away = in_header && is_named && place == 0 && link.is_some_and(|link| link.letters == 0);
    let letters_before = dom.node(BODY).letters.saturating_sub(node.letters + node.letters_after);
    let is_in_content = !in_header && !in_footer && !leads_home && letters_before > OPENING_LETTERS;
    if is_partner || is_icon || is_in_content || (leads_away && !may_lead_away) || (place >= TOP && !in_footer) {
        return None;
    }
    let is_likely = match url {
        _ if in_footer && place > 0 => is_named && (leads_home || is_in_named),
        None => is_named || is_in_named || (leads_home && in_header && link.is_some_and(|link| link.letters == 0)),
        Some(_) => ((is_named || is_in_named) && (place < 3 || in_header)) || (leads_home && (place == 0 || in_header)),
    };
    // a white logo is made for a dark header, and vanishes elsewhere
    let is_white = words::has(&words::spaced(&file), "white weiss light negative inverse branco branca blanco blanc");
    let is_hidden = url.is_some() && node.unseen;
    let points = [
        (is_named, 3),
        (leads_home, 3),
        (is_in_named, 2),
        (in_header, 2),
        (!in_footer, 4),
        (!is_white, 5),
        (!is_hidden, 3),
    ];
    let is_drawing = url.is_some_and(|url| ["png", "svg"].contains(&links::extension(url).as_str()));
    let guess = (place == 0 && in_header && is_drawing && link.is_none()).then_some(GUESS);
    let score = is_likely.then(|| points.into_iter().filter(|(holds, _)| *holds).map(|(_, points)| points).sum());
    Some((score.or(guess)?, is_named || is_in_named))
}

pub(crate) fn is_header(at: usize, node: &Node) -> bool {
    at > BODY && (node.is(&["header", "nav"]) || (node.letters < 1_500 && node.is_called("header navbar nav masthead")))
}

pub(crate) fn leads_home(link: &Node, base: &Url) -> bool {
    let is_home = |url: Url| {
        ["/", "."]
            .iter()
            .filter_map(|home| base.join(home).ok())
            .any(|home| links::identity(&home) == links::identity(&url))
    };
    match link.attribute("href") {
        Some("#") => !clutter::is_button(link) && !link.has("aria-haspopup"),
        Some("#top" | "#home" | "#hero") => true,
        Some(target) if !target.contains('#') => base.join(target).is_ok_and(is_home),
        _ => false,
    }
}

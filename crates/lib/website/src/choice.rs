//! Chooses among a site's pages by where its links are and by what the pages say, which needs no word of their language.

use std::collections::{HashMap, HashSet};

use url::Url;

use crate::dom::{BODY, Dom, Node};
use crate::links::{self, LINKS_MAX, Link, Subject};
use crate::{Page, clutter};

/// Where a link is, the most prominent first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Place {
    Menu,
    Content,
    Footer,
}

/// The most prominent place of each of a page's links.
pub(crate) fn places(dom: &Dom, base: &Url) -> HashMap<Url, Place> {
    let is_menu = |node: &Node| node.name == "nav" || node.get("role") == "navigation" || node.is_called("menu nav*");
    let mut places: HashMap<Url, Place> = HashMap::new();
    for (at, link) in dom.named("a").take(LINKS_MAX) {
        let Some(url) = links::resolve(link.get("href"), Some(base)) else { continue };
        let around = || dom.upwards(at).filter(|(at, _)| *at > BODY);
        let place = if around().any(|(at, node)| clutter::is_footer(dom, at, node)) {
            Place::Footer
        } else if around().take(6).any(|(_, node)| is_menu(node)) {
            Place::Menu
        } else {
            Place::Content
        };
        places.entry(url).and_modify(|known| *known = place.min(*known)).or_insert(place);
    }
    places
}

/// The best subject and the best place of the links to a page. `None` if it was reached through a redirect.
pub(crate) fn reached(page: &Page, pages: &[Page]) -> Option<(Subject, Place)> {
    let path = page.url.path().trim_end_matches('/');
    let all = pages.iter().flat_map(|from| from.links.iter().map(move |link| (link, from.place_of(link))));
    let own = all.filter(|(link, _)| link.url.path().trim_end_matches('/') == path);
    own.map(|(link, place)| (link.subject, place)).reduce(|one, other| (one.0.min(other.0), one.1.min(other.1)))
}

/// The pages' link to a URL, which has a file's title. Without one, only the URL tells what it is.
pub fn link_to(url: &Url, pages: &[Page]) -> Link {
    let known = pages.iter().flat_map(|page| &page.links).find(|link| link.url == *url);
    known.cloned().unwrap_or_else(|| {
        let is_pdf = url.path().to_ascii_lowercase().ends_with(".pdf");
        Link { url: url.clone(), text: String::new(), subject: Subject::Other, is_pdf }
    })
}

/// Whether a page was read although no link said what it is about. A better one may take its place.
pub fn has_guess(pages: &[Page]) -> bool {
    pages.iter().skip(1).any(|page| is_guess(page, pages))
}

fn is_guess(page: &Page, pages: &[Page]) -> bool {
    reached(page, pages).is_some_and(|(subject, _)| subject == Subject::Other)
}

/// Keeps `most` pages, and returns the URLs of the others. The guesses go first, from the end, unless they have something to tell.
///
/// The first page is the home page. `is_telling` says whether a line has a price or the like.
pub fn keep_best(pages: &mut Vec<Page>, most: usize, is_telling: &dyn Fn(&str) -> bool) -> Vec<Url> {
    let Some(home) = pages.first().filter(|_| pages.len() > most) else { return Vec::new() };
    // a header's or footer's line says nothing about one page
    let shared: HashSet<&str> = home.text.lines().collect();
    let tells = |page: &Page| page.text.lines().filter(|line| !shared.contains(line)).any(is_telling);
    let mut ranked: Vec<(usize, &Page)> = pages.iter().enumerate().skip(1).collect();
    ranked.sort_by_cached_key(|(_, page)| (is_guess(page, pages), is_guess(page, pages) && !tells(page)));
    let dropped: Vec<Url> = ranked.iter().skip(most.saturating_sub(1)).map(|(_, page)| page.url.clone()).collect();
    pages.retain(|page| !dropped.contains(&page.url));
    dropped
}

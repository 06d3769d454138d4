//! Which of a site's pages and files are worth reading.

use std::collections::HashSet;

use percent_encoding::percent_decode_str;
use url::{Host, Url};

use crate::Page;
use crate::choice::Place;
use crate::dom::Dom;
use crate::words::{self, ABOUT, CONTACT, EVENTS, GALLERY, NEVER, NEVER_ALONE, NEWS, OFFER, PRICES};

pub(crate) const LINKS_MAX: usize = 500;
const LANGUAGES: &str =
    "ar bg ca cs da de el en es et eu fi fr gl he hr hu it ja ko lt lv nb nl no pl pt ro ru sk sl sr sv th tr uk vi zh";
const PAGE_EXTENSIONS: &[&str] = &["", "html", "htm", "php", "asp", "aspx", "shtml", "jsp"];

/// What a link leads to, the most useful first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Offer,
    About,
    Events,
    Contact,
    News,
    Other,
    Gallery,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    pub url: Url,
    pub text: String,
    pub subject: Subject,
    pub is_pdf: bool,
}

impl Link {
    /// What a linked file is called: the link's text if that names it, or else the file's name.
    pub fn title(&self) -> String {
        let names_it = self.text.split_whitespace().count() <= 5 && subject(&words::spaced(&self.text)).is_some();
        if names_it { self.text.clone() } else { file_title(&self.url) }
    }
}

/// `/price-list.pdf` becomes `Price list`.
pub(crate) fn file_title(url: &Url) -> String {
    let name = file_name(url);
    let words = name.rsplit_once('.').map_or(name.as_str(), |(stem, _)| stem).replace(['-', '_'], " ");
    words.chars().take(1).flat_map(char::to_uppercase).chain(words.chars().skip(1)).collect()
}

/// A website as people type it: `example.com`, `www.example.com/shop`, `<https://example.com>`.
pub fn typed(text: &str) -> Option<Url> {
    let text = text.trim().trim_matches(['<', '>', '"', '\'']).trim_end_matches(['.', ',']);
    let (has_scheme, text) = (text.contains("://"), text.trim_start_matches('/'));
    let mut url = resolve(&if has_scheme { text.to_owned() } else { format!("https://{text}") }, None)?;
    let is_local = match url.host()? {
        Host::Domain(name) if name != "localhost" => name.trim_matches('.').contains('.').then_some(false)?,
        // the parser takes any number for an IP address
        Host::Ipv4(address) => text.contains(&address.to_string()).then_some(true)?,
        _ => true,
    };
    if is_local && !has_scheme {
        url.set_scheme("http").ok()?;
    }
    Some(url)
}

/// A web URL without login, fragment and tracking parameters.
pub fn resolve(link: &str, base: Option<&Url>) -> Option<Url> {
    let link = Some(link.trim()).filter(|link| !link.is_empty())?;
    let mut url = Url::options().base_url(base).parse(link).ok()?;
    url.set_fragment(None);
    Url::parse(&feeds::clean_link(url.as_str())?).ok()
}

/// The same for all spellings of a page's URL.
pub fn identity(url: &Url) -> String {
    let link = feeds::normalise_link(url.as_str()).unwrap_or_default();
    ["/index.html", "/index.htm", "/index.php"]
        .iter()
        .find_map(|end| link.strip_suffix(end))
        .unwrap_or(&link)
        .to_owned()
}

pub fn is_same_site(one: &Url, other: &Url) -> bool {
    let site = |url: &Url| (url.host_str().map(|host| host.trim_start_matches("www.").to_owned()), url.port());
    site(one) == site(other)
}

/// An image server may take the size and the crop after the file's name, as in `/rye.jpg/:/rs=w:640`.
pub(crate) const AFTER_FILE: &str = "/:/";

fn file_path(url: &Url) -> &str {
    url.path().split_once(AFTER_FILE).map_or(url.path(), |(file, _)| file)
}

/// The last part of the path, decoded.
pub fn file_name(url: &Url) -> String {
    let last = file_path(url).rsplit('/').find(|part| !part.is_empty()).unwrap_or_default();
    feeds::one_line(&percent_decode_str(last).decode_utf8_lossy(), 100)
}

pub(crate) fn extension(url: &Url) -> String {
    let last = file_path(url).rsplit('/').next().unwrap_or_default();
    last.rsplit_once('.').map(|(_, extension)| extension.to_ascii_lowercase()).unwrap_or_default()
}

pub(crate) fn read(dom: &Dom, base: &Url) -> Vec<Link> {
    let language = primary(dom.node(0).get("lang"));
    let is_other = |tag: &str| !language.is_empty() && !["", "x", &language].contains(&primary(tag).as_str());
    let declared = dom.elements().filter(|(_, node)| is_other(node.get("hreflang")));
    let translations: HashSet<String> =
        declared.filter_map(|(_, node)| Some(identity(&resolve(node.get("href"), Some(base))?))).collect();
    let links = dom.all().filter_map(|(at, node)| {
        let target = match node.name.as_str() {
            "a" | "area" => node.get("href"),
            "frame" | "iframe" | "embed" => node.get("src"),
            "object" => node.get("data"),
            _ => return None,
        };
        let url = resolve(target, Some(base)).filter(|url| !translations.contains(&identity(url)))?;
        let text = dom.text(dom.span(at), 80);
        let is_pdf = extension(&url) == "pdf";
        let path = percent_decode_str(url.path()).decode_utf8_lossy().into_owned();
        let (label, file) = (words::spaced(&text), words::spaced(&file_name(&url)));
        let is_page = PAGE_EXTENSIONS.contains(&extension(&url).as_str());
        let acts =
            url.query().is_some_and(|query| ["cart", "action=", "replytocom"].iter().any(|part| query.contains(part)));
        let is_never =
            |part: &str| words::has(part, NEVER) || (part.len() > 1 && words::has_only(part, &[NEVER_ALONE]));
        let mut parts = path.split(['/', '.']).map(words::spaced);
        if !(is_pdf || is_page) || acts || is_never(&label) || parts.any(|part| is_never(&part)) {
            return None;
        }
        let subject = subject(&label).or_else(|| subject(&file));
        // a shop's categories and a folder of menus have names of their own
        let subject = subject
            .unwrap_or_else(|| if words::has(&words::spaced(&path), OFFER) { Subject::Offer } else { Subject::Other });
        Some(Link { url, text, subject, is_pdf })
    });
    links.take(LINKS_MAX).collect()
}

pub(crate) fn subject(spaced: &str) -> Option<Subject> {
    let lists = [
        (OFFER, Subject::Offer),
        (EVENTS, Subject::Events),
        (CONTACT, Subject::Contact),
        (ABOUT, Subject::About),
        (NEWS, Subject::News),
        (GALLERY, Subject::Gallery),
    ];
    lists.into_iter().find(|(list, _)| words::has(spaced, list)).map(|(_, subject)| subject)
}

/// The links of `pages` that weren't `tried`, the best first: one for each subject, then the second of each, and so on.
/// Within a subject, the menu's links come first and the footer's last.
///
/// The first page is the home page. Pages must be on its site, while a PDF may be on a file host.
pub fn worth_reading(pages: &[Page], tried: &[Url]) -> Vec<Link> {
    let Some(home) = pages.first() else { return Vec::new() };
    let (folder, language) = (folder(home), primary(&home.language));
    let mut seen: HashSet<String> = tried.iter().chain(pages.iter().map(|page| &page.url)).map(identity).collect();
    let mut links: Vec<(&Link, Place)> =
        pages.iter().flat_map(|page| page.links.iter().map(|link| (link, page.place_of(link)))).collect();
    links.retain(|(link, _)| match (link.is_pdf, is_same_site(&link.url, &home.url)) {
        (true, is_own) => {
            matches!(link.subject, Subject::Offer | Subject::Events) || (is_own && link.subject == Subject::Other)
        }
        (false, is_own) => {
            is_own && link.url.path().starts_with(&folder) && !is_translation(&link.url, &folder, &language)
        }
    });
    // a page that two links lead to has the better one's subject
    links.sort_by_cached_key(|(link, place)| {
        let has_prices = words::has(&words::spaced(&format!("{} {}", link.text, file_name(&link.url))), PRICES);
        (link.subject, !has_prices, *place, link.url.path().trim_end_matches('/').matches('/').count())
    });
    let links: Vec<&Link> =
        links.into_iter().map(|(link, _)| link).filter(|link| seen.insert(identity(&link.url))).collect();
    let (continuations, links): (Vec<&Link>, Vec<&Link>) = links.into_iter().partition(|link| continues_list(link));
    let mut ranked: Vec<(usize, &Link)> = Vec::new();
    for group in links.chunk_by(|one, other| one.subject == other.subject) {
        // prices are often spread over several pages
        let turn = |place: usize, link: &Link| match link.subject {
            Subject::Offer => place / 3,
            Subject::Other => place / 2 + 1,
            Subject::News => place * 4,
            Subject::Gallery => place * 4 + 1,
            _ => place * 2,
        };
        ranked.extend(group.iter().enumerate().map(|(place, link)| (turn(place, link), *link)));
    }
    ranked.sort_by_key(|(turn, _)| *turn);
    ranked.into_iter().map(|(_, link)| link).chain(continuations).cloned().collect()
}

/// Whether it leads to a later page of a list, which has only more of the same.
fn continues_list(link: &Link) -> bool {
    link.text.parse::<u8>().is_ok()
        || link.url.query_pairs().any(|(name, number)| name == "page" && number.parse::<u8>().is_ok())
        || link
            .url
            .path()
            .rsplit_once("/page/")
            .is_some_and(|(_, number)| number.trim_end_matches('/').parse::<u8>().is_ok())
}

/// Where the site is on its host. Some hosts give each customer a folder, and some sites each language.
fn folder(home: &Page) -> String {
    let path = home.url.path();
    let folder =
        if extension(&home.url).is_empty() { path } else { path.rsplit_once('/').map_or("", |(folder, _)| folder) };
    let folder = format!("{}/", folder.trim_end_matches('/'));
    let is_below = |link: &Link| is_same_site(&link.url, &home.url) && link.url.path().len() > folder.len();
    let has_pages =
        home.links.iter().any(|link| !link.is_pdf && is_below(link) && link.url.path().starts_with(&folder));
    if has_pages { folder } else { "/".to_owned() }
}

/// `de` for `de-AT`.
pub(crate) fn primary(language: &str) -> String {
    language.split(['-', '_']).next().unwrap_or_default().to_ascii_lowercase()
}

/// Whether a URL names another language than the site's own: `/de/`, `/pl.html`, `/menu-fr.html` or `?lang=es`.
fn is_translation(url: &Url, folder: &str, own: &str) -> bool {
    let rest = url.path().strip_prefix(folder).unwrap_or_default();
    let first = rest.split(['/', '.']).next().unwrap_or_default();
    let first = first.split_once('-').filter(|(_, region)| region.len() == 2).map_or(first, |(language, _)| language);
    let stem = rest.rsplit_once('.').map_or(rest, |(stem, _)| stem);
    // "it" and "no" also end English titles
    let last = stem.rsplit_once(['-', '_', '.']).map(|(_, last)| last).filter(|last| !["it", "no"].contains(last));
    let asked = url.query_pairs().find(|(name, _)| name.starts_with("lang")).map(|(_, value)| primary(&value));
    [Some(first), last, asked.as_deref()]
        .into_iter()
        .flatten()
        .any(|code| code != own && LANGUAGES.split(' ').any(|known| known == code))
}

//! A business's name. No single place of a site has it reliably, so the places vote.

use url::Url;

use crate::dom::{Dom, Node};
use crate::structured::Business;
use crate::topics::without_shouting;
use crate::words::{self, FILLER, HOME};
use crate::{Page, images, logo, text};

const GREETINGS: &[&str] = &[
    "welcome to ",
    "willkommen bei ",
    "willkommen im ",
    "willkommen in der ",
    "bienvenue chez ",
    "bienvenidos a ",
    "bem-vindo à ",
];
const LEGAL_FORMS: &str = "llc ltd limited inc gmbh ltda pvt llp pty bv sl srl sarl ug kg";
/// What a template is called until its owner changes it.
const PLACEHOLDERS: &str = "my_site mysite my_website my_blog my_wordpress site_title website template theme wordpress";

/// What a page's visible parts call the business. Each may be empty.
#[derive(Debug, Clone, Default)]
pub(crate) struct Clues {
    /// The text of the header's link to the home page.
    brand: String,
    logo_alt: String,
    copyright: String,
    /// An email address, which often has the name before or after the `@`.
    email: String,
}

impl Clues {
    pub fn read(dom: &Dom, base: &Url) -> Self {
        let top = || dom.elements().filter(|(_, node)| !node.unseen).take(400);
        let title = dom.named("title").next().map(|(at, _)| letters(&dom.source(at))).unwrap_or_default();
        // a menu's item may lead to the home page too, often for lack of a page of its own
        let is_menu_item = |at: usize, link: &Node| {
            link.letters > 0
                && dom.ancestors(at).take(2).any(|(_, node)| node.name == "li" || node.is_called("dropdown"))
                && !title.contains(&letters(&dom.text(dom.span(at), 80)))
        };
        let is_brand = |at: usize| {
            dom.upwards(at).take(4).filter(|(_, node)| node.letters < 80).any(|(at, node)| {
                images::says_logo(&node.labels)
                    || node.is_called("brand site_title site_name")
                    || (node.name == "a" && logo::leads_home(node, base) && !is_menu_item(at, node))
            })
        };
        let texts = top().filter(|(at, node)| (3..60).contains(&node.letters) && is_brand(*at));
        let brand = texts.map(|(at, _)| dom.text(dom.span(at), 80)).find(|text| is_name(text)).unwrap_or_default();
        let logo = top().find(|(at, node)| {
            node.name == "img" && !node.get("alt").is_empty() && (is_brand(*at) || images::says_logo(node.get("alt")))
        });
        let alt = logo.map(|(_, node)| feeds::one_line(node.get("alt"), 100)).unwrap_or_default();
        let alt: Vec<&str> = alt.split(' ').filter(|word| !images::says_logo(word)).collect();
        let notice = dom.all().rev().find(|(_, node)| node.letters > 0 && text::is_notice(node.text.trim()));
        let block = notice
            .and_then(|(at, _)| dom.ancestors(at).find(|(_, node)| !node.is_inline()).map(|(_, node)| at..node.end));
        let email = dom.named("a").find_map(|(_, node)| node.get("href").strip_prefix("mailto:"));
        let email = email.or_else(|| {
            dom.all()
                .filter(|(_, node)| node.letters > 0)
                .find_map(|(_, node)| node.text.split_whitespace().find(|word| word.contains('@')))
        });
        Self {
            brand,
            logo_alt: alt.join(" "),
            copyright: block.map(|block| holder(&dom.text(block, 200))).unwrap_or_default(),
            email: feeds::one_line(email.unwrap_or_default(), 100),
        }
    }
}

/// The name in `© 2020–2027 Stone Wheel. All rights reserved.`
fn holder(notice: &str) -> String {
    let is_filler = |word: &&str| {
        !word.contains(char::is_alphabetic)
            || ["copyright", "by", "(c)"].contains(&word.to_lowercase().trim_matches('©'))
    };
    let words: Vec<&str> = notice.split(' ').skip_while(is_filler).collect();
    let rest = words.join(" ");
    let name = rest.split([',', '©']).next().and_then(|rest| rest.split(". ").next()?.split(" All ").next());
    name.unwrap_or_default().trim_end_matches(|c: char| c.is_ascii_digit() || " .".contains(c)).to_owned()
}

/// The parts of a title such as `Menu | Harbour Bakery`.
pub(crate) fn parts(title: &str) -> Vec<&str> {
    let parts = title.split(['|', '–', '—', '·', '•', '»', '›', '｜']);
    let parts =
        parts.flat_map(|part| part.split(" - ")).flat_map(|part| part.split(": ")).flat_map(|part| part.split(" / "));
    parts.map(|part| part.trim_matches([' ', ':', '-'])).filter(|part| !part.is_empty()).collect()
}

/// For comparing: in lower case, without accents, spaces and marks.
fn letters(text: &str) -> String {
    const ACCENTS: [(&str, char); 7] =
        [("àáâãäå", 'a'), ("ç", 'c'), ("èéêë", 'e'), ("ìíîï", 'i'), ("ñ", 'n'), ("òóôõöø", 'o'), ("ùúûü", 'u')];
    let plain = |c: char| {
        ACCENTS.iter().find(|(accented, _)| !c.is_ascii() && accented.contains(c)).map_or(c, |(_, plain)| *plain)
    };
    text.replace('&', "and").to_lowercase().chars().filter(|c| c.is_alphanumeric()).map(plain).collect()
}

fn is_name(text: &str) -> bool {
    let spaced = words::spaced(text);
    !words::has_only(&spaced, &[HOME, FILLER, "page seite página pagina to back skip content"])
        && !words::has(&spaced, PLACEHOLDERS)
}

/// Without a greeting before it and a legal form after it.
fn bare(text: &str) -> &str {
    const QUOTES: [char; 6] = ['"', '“', '”', '„', '«', '»'];
    let after =
        |greeting: &&str| text.split_at_checked(greeting.len()).filter(|(start, _)| start.to_lowercase() == *greeting);
    let text = GREETINGS.iter().find_map(after).map_or(text, |(_, rest)| rest);
    let inner = text.trim_matches(|c: char| !c.is_alphanumeric());
    // a quotation mark stays if its partner is inside the name
    let is_paired = inner.matches(QUOTES).count() % 2 == 1;
    let is_kept = |c: char| c.is_alphanumeric() || "()'’&+#".contains(c) || (is_paired && QUOTES.contains(&c));
    let text = text.trim_matches(|c: char| !is_kept(c));
    let form =
        text.rsplit_once(' ').filter(|(_, last)| words::has(&words::spaced(&last.replace('.', "")), LEGAL_FORMS));
    form.map_or(text, |(name, _)| name.trim_end_matches(','))
}

/// `Stone Wheel in Saltmouth` becomes `Stone Wheel`, if that is what the site's texts mostly say.
fn without_place<'a>(name: &'a str, prose: &str) -> &'a str {
    let Some((short, place)) = name.rsplit_once(" in ") else { return name };
    let is_usual = prose.matches(short).count() > 2 * prose.matches(name).count() + 1;
    if is_usual && short.contains(' ') && place.starts_with(char::is_uppercase) { short } else { name }
}

pub(crate) fn choose(pages: &[Page], business: &Business) -> String {
    let Some((home, others)) = pages.split_first() else { return String::new() };
    let host = home.url.host_str().unwrap_or_default().trim_start_matches("www.");
    let Clues { brand, logo_alt, copyright, email } = &home.names;
    // the part of a title that the other pages have too
    let titles: Vec<Vec<&str>> = others.iter().map(|page| parts(&page.title)).filter(|parts| parts.len() > 1).collect();
    let count = |part: &&str| titles.iter().filter(|parts| parts.contains(part)).count();
    let shared = titles
        .iter()
        .flatten()
        .copied()
        .max_by_key(|part| (count(part), home.title.contains(part)))
        .filter(|part| count(part) * 2 > titles.len());
    let sources = [
        (business.name.as_str(), 5.0),
        (&home.site_name, 4.0),
        (&home.title, 3.0),
        (shared.unwrap_or_default(), 3.0),
        (brand, 3.0),
        (logo_alt, 2.5),
        (copyright, 2.5),
        (&home.first_heading, 1.0),
    ];
    let named = sources
        .iter()
        .flat_map(|(text, _)| parts(text))
        .flat_map(|part| [part, part.split(", ").next().unwrap_or(part)]);
    let candidates: Vec<&str> = named.map(bare).filter(|part| is_name(part)).collect();
    let start = |page: &Page| {
        feeds::one_line(page.text.get(..page.text.floor_char_boundary(10_000)).unwrap_or_default(), usize::MAX)
    };
    let prose: String = pages.iter().map(start).chain([home.description.clone()]).collect();
    let score = |name: &str| {
        let own = letters(name);
        let vote = |(text, weight): &(&str, f32)| match () {
            () if parts(text).into_iter().any(|part| letters(bare(part)) == own) => *weight,
            () if letters(text).contains(&own) => weight / if name.contains(' ') { 2.0 } else { 4.0 },
            () => 0.0,
        };
        // a trade's name is only a part of an address
        let is_in = |address: &str| {
            let mut parts = address.split(['@', '.']).map(letters);
            own.len() > 3 && parts.any(|part| part.contains(&own) && own.len() * 3 >= part.len() * 2)
        };
        let is_domain = !name.contains(' ') && name.contains('.');
        let words = name.split(' ').filter(|word| word.len() > 3).count();
        sources.iter().map(vote).sum::<f32>()
            + if is_in(host) || is_in(email) { 3.0 } else { 0.0 }
            + prose.matches(name).take(4).count() as f32 * if name.contains(' ') { 1.0 } else { 0.4 }
            - words.saturating_sub(4) as f32 * 2.5
            - if is_domain { 8.0 } else { 0.0 }
    };
    // the first of equals
    let best =
        candidates.iter().rev().max_by(|one, other| score(one).total_cmp(&score(other))).copied().unwrap_or(host);
    // as people write it, not as a logo or a URL does
    let spellings = candidates.iter().copied().filter(|name| letters(name) == letters(best));
    let looks = |name: &&str| {
        (
            name.contains(char::is_lowercase) && name.contains(char::is_uppercase),
            name.contains(' '),
            prose.contains(name),
        )
    };
    without_shouting(without_place(spellings.rev().max_by_key(looks).unwrap_or(best), &prose))
}

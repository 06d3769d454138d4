//! A business's name. No single place of a site has it reliably, so the places vote.

mod clues;
mod spelling;

use std::collections::{BTreeSet, HashSet};

pub(crate) use self::clues::Clues;
pub(crate) use self::spelling::parts;
pub use self::spelling::without_legal_form;
use self::spelling::{QUOTES, bare, domain_label, has_joined_words, is_name, letters, quoted, runs, without_place};
use crate::Page;
use crate::structured::Business;
use crate::topics::without_shouting;

/// The vote of a domain, an email address, a profile or a logo's file that spells the name.
const ADDRESS: f32 = 2.5;
/// What a short title loses if nothing else on the site repeats it. It is then more likely the page's name.
const LONE_TITLE: f32 = 1.0;
/// The most words of a usual name, and what each further one costs.
const WORDS_MAX: usize = 4;
const LONG_NAME: f32 = 2.5;
/// What each word in lower case costs. Slogans and descriptions have them.
const LOWER_CASE: f32 = 0.5;
/// What a domain, the town or a page's name loses.
const NOT_A_NAME: f32 = 8.0;
/// In bytes: the shortest line that is a sentence, and how much of a page is read.
const SENTENCE_MIN: usize = 30;
const PROSE_MAX: usize = 10_000;
/// In bytes, of the home page's text, in which a name that an address spells is looked for.
const INTRODUCTION_MAX: usize = 1_500;
/// Fewer titles may start alike by chance.
const TITLES_MIN: usize = 3;
const MENTIONS_MAX: usize = 4;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Place {
    StructuredData,
    SiteName,
    Title,
    /// The parts of titles that stay the same from page to page.
    AllTitles,
    Brand,
    LogoAlt,
    Copyright,
    Opening,
}

impl Place {
    fn weight(self) -> f32 {
        match self {
            Self::StructuredData => 5.0,
            Self::SiteName => 4.0,
            Self::Title | Self::AllTitles | Self::Brand => 3.0,
            Self::LogoAlt | Self::Copyright => 2.5,
            Self::Opening => 1.0,
        }
    }

    /// The others may also have the name of one page.
    fn names_the_site(self) -> bool {
        matches!(self, Self::StructuredData | Self::SiteName | Self::AllTitles | Self::Copyright)
    }
}

#[derive(Debug)]
struct Source {
    place: Place,
    /// What it offers as the name.
    names: Vec<String>,
    /// All that it says, as [`letters`].
    text: String,
}

impl Source {
    fn new<'a>(place: Place, texts: impl IntoIterator<Item = &'a String>) -> Self {
        let mut source = Self { place, names: Vec::new(), text: String::new() };
        for text in texts {
            // the copyright's holder is cut out already
            let pieces = if place == Place::Copyright { vec![text.as_str()] } else { parts(text) };
            let after_trade = pieces.iter().filter(|part| part.ends_with(QUOTES)).flat_map(|part| quoted(part));
            let pieces = pieces.iter().copied().flat_map(|part| [part, part.split(", ").next().unwrap_or(part)]);
            source.names.extend(pieces.chain(after_trade).map(|name| bare(name).replace('_', " ")));
            source.text.push_str(&letters(text));
        }
        source
    }

    /// A site that signs with its domain means the name that the domain spells.
    fn domain_labels(&self) -> impl Iterator<Item = &str> {
        self.names.iter().filter_map(|name| domain_label(name))
    }

    fn offers(&self, name: &str) -> bool {
        let own = letters(name);
        let mut offered = self.names.iter().map(String::as_str).chain(self.domain_labels());
        self.text == own || offered.any(|offered| letters(offered) == own)
    }

    fn vote(&self, name: &str) -> f32 {
        if self.offers(name) {
            self.place.weight()
        } else if self.text.contains(&letters(name)) || self.names.iter().any(|long| adds_word(long, name)) {
            self.place.weight() / if name.contains(' ') { 2.0 } else { 4.0 }
        } else {
            0.0
        }
    }
}

/// Everything that speaks for or against a name.
#[derive(Debug)]
struct Evidence {
    sources: Vec<Source>,
    /// As [`letters`], like `menu` and `town`.
    addresses: Vec<String>,
    menu: HashSet<String>,
    town: String,
    /// Other pages have the home page's title too, so it isn't the name of one page.
    is_title_shared: bool,
    /// The site's sentences.
    prose: String,
}

impl Evidence {
    fn of(home: &Page, pages: &[Page], business: &Business) -> Self {
        let clues = &home.names;
        let sources = vec![
            Source::new(Place::StructuredData, [&business.name]),
            Source::new(Place::SiteName, [&home.site_name]),
            Source::new(Place::Title, [&home.title]),
            Source::new(Place::AllTitles, &constant_parts(pages)),
            Source::new(Place::Brand, [&clues.brand]),
            Source::new(Place::LogoAlt, [&clues.logo_alt]),
            Source::new(Place::Copyright, pages.iter().flat_map(|page| &page.names.holders).take(2)),
            Source::new(Place::Opening, [&home.first_heading].into_iter().chain(&clues.opening)),
        ];
        let domain = home.url.domain().unwrap_or_default().split('.').map(letters);
        let linked: BTreeSet<&String> = pages.iter().flat_map(|page| &page.names.addresses).collect();
        let lines = pages.iter().flat_map(|page| start(&page.text, PROSE_MAX).lines());
        let sentences: Vec<&str> = lines.filter(|line| line.len() >= SENTENCE_MIN && !line.starts_with('#')).collect();
        Self {
            sources,
            addresses: domain.chain(linked.into_iter().cloned()).collect(),
            menu: pages.iter().flat_map(|page| &page.names.menu).cloned().collect(),
            town: letters(&business.town),
            is_title_shared: pages.iter().skip(1).any(|page| page.title == home.title),
            prose: format!("{}\n{}", sentences.join("\n"), home.description),
        }
    }

    /// What the sources offer, and the words of a long title or of the text that an address spells.
    fn candidates(&self, home: &Page) -> Vec<String> {
        let offered = self.sources.iter().flat_map(|source| &source.names).cloned();
        let long_parts = parts(&home.title).into_iter().filter(|part| part.split(' ').count() >= WORDS_MAX);
        let in_title = long_parts.flat_map(runs).chain([home.title.clone()]).filter(|run| self.is_in_address(run));
        let in_text = runs(start(&home.text, INTRODUCTION_MAX));
        let in_text = in_text.into_iter().filter(|run| run.contains(' ') && self.addresses.contains(&letters(run)));
        let cut_out = in_title.chain(in_text).map(|run| bare(&run).to_owned());
        let in_domain = self.sources.iter().flat_map(Source::domain_labels).filter(|label| has_joined_words(label));
        offered.chain(cut_out).chain(in_domain.map(str::to_owned)).filter(|name| is_name(name)).collect()
    }

    /// A trade's name is only a part of an address.
    fn is_in_address(&self, name: &str) -> bool {
        let own = letters(name);
        own.len() > 3 && self.addresses.iter().any(|part| part.contains(&own) && own.len() * 3 >= part.len() * 2)
    }

    /// No place offers it, and it is a part of an offered name that an address spells in full. A photo that serves as the logo
    /// may be named after the trade alone.
    fn is_cut_from_address(&self, name: &str) -> bool {
        let own = letters(name);
        let mut offered = self.sources.iter().flat_map(|source| &source.names).map(|whole| letters(whole));
        !self.sources.iter().any(|source| source.offers(name))
            && offered.any(|whole| whole.contains(&own) && self.addresses.contains(&whole))
    }

    /// What starts in lower case is in sentences as ordinary words.
    fn mentions(&self, name: &str) -> usize {
        if name.starts_with(char::is_lowercase) {
            return 0;
        }
        let ends_word = |rest: &&str| !rest.starts_with(char::is_lowercase);
        self.prose.split(name).skip(1).filter(ends_word).take(MENTIONS_MAX).count()
    }

    /// As people write it, not as a logo or a URL does.
    fn spelled<'a>(&'a self, name: &'a str, candidates: &'a [String]) -> &'a str {
        let own = letters(name);
        let written = candidates.iter().map(String::as_str).chain(self.prose.lines().flat_map(quoted));
        let spellings: Vec<&str> = written.filter(|other| letters(other) == own).collect();
        let looks = |name: &&str| {
            let is_mixed = name.contains(char::is_lowercase) && name.contains(char::is_uppercase);
            (is_mixed, name.contains(' '), self.prose.contains(name))
        };
        spellings.into_iter().rev().max_by_key(looks).unwrap_or(name)
    }

    /// How many of the places that name the site have exactly this name.
    fn statements(&self, name: &str) -> usize {
        self.sources.iter().filter(|source| source.place.names_the_site() && source.offers(name)).count()
    }

    /// Two places state it in full, so it is no slogan however long it is.
    fn is_stated(&self, name: &str) -> bool {
        self.statements(name) > 1
    }

    /// It is only a part of a stated name, such as the valley that a farm is named after.
    fn is_fragment(&self, name: &str) -> bool {
        let own = letters(name);
        let mut offered = self.sources.iter().flat_map(|source| &source.names);
        self.statements(name) == 0 && offered.any(|whole| letters(whole).contains(&own) && self.is_stated(whole))
    }

    /// It only follows the name in what the site calls itself, as a town or a slogan does, and no place puts it first.
    fn is_addition(&self, name: &str) -> bool {
        let own = letters(name);
        // a part comes with what precedes its comma
        let leads = |source: &Source| source.names.iter().take(2).any(|first| letters(first) == own);
        let follows = |source: &Source| {
            matches!(source.place, Place::StructuredData | Place::SiteName)
                && source.names.first().is_some_and(|first| is_name(first) && !letters(first).contains(&own))
                && source.names.iter().any(|part| letters(part) == own)
        };
        self.sources.iter().any(follows)
            && !self.sources.iter().any(|source| source.place != Place::AllTitles && leads(source))
    }

    fn score(&self, name: &str) -> f32 {
        let own = letters(name);
        let voters: Vec<Place> =
            self.sources.iter().filter(|source| source.vote(name) > 0.0).map(|source| source.place).collect();
        let votes: f32 = self.sources.iter().map(|source| source.vote(name)).sum();
        let offers: f32 =
            self.sources.iter().filter(|source| source.offers(name)).map(|source| source.place.weight()).sum();
        let is_in_address = self.is_in_address(name) && !self.is_cut_from_address(name);
        let mentions = self.mentions(name);
        // sentences confirm a name, but repeating a phrase doesn't make it one
        let backing = if offers > 0.0 && is_in_address { offers + ADDRESS } else { offers };
        let in_prose = (mentions as f32 * if name.contains(' ') { 1.0 } else { 0.4 }).min(backing);
        let in_prose = if self.is_fragment(name) { 0.0 } else { in_prose };

        let is_confirmed = is_in_address || mentions > 1 || voters.iter().any(|place| place.names_the_site());
        let is_page_name = self.menu.contains(&own) && !is_confirmed;
        let is_domain = domain_label(name).is_some();
        let is_addition = self.is_addition(name) && !is_in_address;
        let is_only_a_title = voters.iter().all(|place| matches!(place, Place::Title | Place::Opening))
            && self.sources.iter().any(|source| source.place == Place::Title && source.text == own);
        let is_repeated = is_confirmed || mentions > 0 || self.is_title_shared;
        let is_lone_title = is_only_a_title && !is_repeated && name.split(' ').count() <= 2;

        let long_words = || name.split(' ').filter(|word| word.chars().count() > 3);
        // in a script without spaces, about four characters make a word
        let words = if name.contains(' ') || name.is_ascii() { long_words().count() } else { name.chars().count() / 4 };
        let lower_case = long_words().filter(|word| word.starts_with(char::is_lowercase)).count();
        let adjustments = [
            (is_in_address, ADDRESS),
            (is_lone_title, -LONE_TITLE),
            (is_page_name || is_domain || is_addition || own == self.town, -NOT_A_NAME),
        ];
        let adjustment: f32 = adjustments.into_iter().filter(|(holds, _)| *holds).map(|(_, points)| points).sum();
        let excess = if self.is_stated(name) { 0 } else { words.saturating_sub(WORDS_MAX) };
        votes + in_prose + adjustment - excess as f32 * LONG_NAME - lower_case as f32 * LOWER_CASE
    }
}

/// Whether `long` is the name with one more word inside it, as a title has for search engines.
fn adds_word(long: &str, name: &str) -> bool {
    let words: Vec<&str> = long.split(' ').collect();
    let without = |at: usize| words.iter().take(at).chain(words.iter().skip(at + 1)).copied().collect::<String>();
    let own = letters(name);
    words.len() == name.split(' ').count() + 1 && (1..words.len() - 1).any(|at| letters(&without(at)) == own)
}

fn start(text: &str, bytes: usize) -> &str {
    text.get(..text.floor_char_boundary(bytes)).unwrap_or_default()
}

/// The parts that most of the different titles have. A title that every page has counts once.
fn constant_parts(pages: &[Page]) -> Vec<String> {
    let titles: BTreeSet<Vec<&str>> = pages.iter().map(|page| parts(&page.title)).collect();
    let compound = titles.iter().filter(|parts| parts.len() > 1).count();
    let is_constant = |part: &&str| {
        let count = titles.iter().filter(|parts| parts.contains(part)).count();
        count > 1 && count * 2 > compound
    };
    let all: BTreeSet<&str> = titles.iter().flatten().copied().collect();
    let constant: Vec<String> = all.into_iter().filter(is_constant).map(str::to_owned).collect();
    if constant.is_empty() { vec![common_start(pages)] } else { constant }
}

/// The words that all of several titles start with, for a site whose separator is an unusual one.
fn common_start(pages: &[Page]) -> String {
    let titles: BTreeSet<Vec<&str>> = pages.iter().map(|page| page.title.split(' ').collect()).collect();
    match (titles.first(), titles.last()) {
        (Some(first), Some(last)) if titles.len() >= TITLES_MIN => {
            let common = first.iter().zip(last).take_while(|(one, other)| one == other);
            common.map(|(word, _)| *word).collect::<Vec<_>>().join(" ")
        }
        _ => String::new(),
    }
}

pub(crate) fn choose(pages: &[Page], business: &Business) -> String {
    let Some(home) = pages.first() else { return String::new() };
    let evidence = Evidence::of(home, pages, business);
    let candidates = evidence.candidates(home);
    let spelled = candidates.iter().map(|name| evidence.spelled(name, &candidates));
    let scored = spelled.map(|name| (name, evidence.score(name)));
    // the first of equals
    match scored.rev().max_by(|one, other| one.1.total_cmp(&other.1)) {
        Some((name, _)) => without_shouting(without_place(name, &evidence.prose)),
        None => home.url.host_str().unwrap_or_default().trim_start_matches("www.").to_owned(),
    }
}

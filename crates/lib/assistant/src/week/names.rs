//! The names of a post that its quotations don't have. A name from another part of the site is as wrong as an invented one.

use std::ops::Range;

use domain::assist::Problem;
use meaning::Name;

use super::support::{Evidence, Index, spaced, tokens};

/// Any business may mention these.
const HOLIDAYS: &str = "new year eve christmas easter valentine halloween thanksgiving mother father day black friday \
    neujahr silvester weihnachten ostern año nuevo reyes magos navidad san valentín pascua ano novo natal páscoa carnaval \
    nouvel an année noël pâques saint valentin épiphanie capodanno natale pasqua befana nieuwjaar kerst";

pub(super) struct Names<'a> {
    index: &'a Index,
    language: Option<&'a str>,
    /// The [`spaced`] words of the quoted lines, and of the persona's name.
    quoted: String,
    /// Those that any post may use, such as the business's town.
    usual: String,
    /// Those of the quotations alone, and of the persona's name.
    exact: String,
    /// The people whom the quotations name.
    people: Vec<String>,
}

/// Whether `has` each of the name's words, maybe with the "s" of a genitive or a plural.
fn is_in(name: &str, has: impl Fn(&str) -> bool) -> bool {
    let is_known = |word: &str| {
        word.len() < 2 || has(word) || word.strip_suffix('s').is_some_and(&has) || has(&format!("{word}s"))
    };
    tokens(name).all(|(_, word)| is_known(&word))
}

impl<'a> Names<'a> {
    /// `general` has the names that any post may use, unless they are a person's.
    pub(super) fn new(
        index: &'a Index,
        evidence: &Evidence,
        own: &str,
        general: &str,
        language: Option<&'a str>,
    ) -> Self {
        let quoted = spaced(&format!("{}\n{own}", evidence.near));
        let quotations = evidence.quotations.join("\n");
        let people = meaning::names(&quotations, language).into_iter().filter(|name| name.is_person);
        let people = people.filter_map(|name| quotations.get(name.span)).map(spaced).collect();
        let exact = spaced(&format!("{quotations}\n{own}"));
        Self { index, language, quoted, exact, people, usual: spaced(&format!("{general}\n{HOLIDAYS}")) }
    }

    pub(super) fn is_quoted(&self, name: &str) -> bool {
        is_in(name, |word| self.quoted.contains(&format!(" {word} ")))
    }

    pub(super) fn is_known(&self, name: &str) -> bool {
        is_in(name, |word| self.index.has_word(word))
    }

    pub(super) fn problems(&self, text: &str) -> Vec<Problem> {
        // "d’Orléans" has a name. Each byte keeps its place
        let elides = matches!(self.language, Some("fr" | "it" | "ca"));
        let split = if elides { text.replace('\'', " ").replace('’', "   ") } else { text.to_owned() };
        let names = meaning::names(&split, self.language);
        let written = spaced(text);
        let names_others = !self.people.is_empty() && !self.people.iter().any(|name| written.contains(name));
        let word = |span: &Range<usize>| text.get(span.clone()).unwrap_or_default();
        let is_adjacent = |one: &Name, next: &Name| word(&(one.span.end..next.span.start)) == " ";
        let mut problems = Vec::new();
        for run in names.chunk_by(is_adjacent) {
            let (Some(first), Some(last)) = (run.first(), run.last()) else { continue };
            let whole = word(&(first.span.start..last.span.end));
            let is_wrong = |name: &Name| {
                let word = word(&name.span);
                let is_usual = is_in(word, |word| self.usual.contains(&format!(" {word} ")));
                let is_sites = self.is_known(word) && !self.index.has_in_lowercase(word);
                let before = split.get(..name.span.start).unwrap_or_default().trim_end_matches(' ');
                let is_inside = self.language != Some("de") && before.ends_with(char::is_lowercase);
                match name {
                    // one line may list the whole team
                    Name { is_person: true, .. } if names_others && !self.exact.contains(&spaced(word)) => true,
                    _ if self.is_quoted(word) => false,
                    Name { is_person: true, .. } => true,
                    _ if is_usual => false,
                    _ if is_sites && word.len() > 3 && !word.contains(char::is_lowercase) => true,
                    _ if self.language != Some("en") => {
                        (name.is_likely || is_inside) && (is_sites || !self.is_known(word))
                    }
                    Name { is_unusual: true, .. } if self.is_known(word) => is_sites,
                    Name { is_unusual: true, .. } => name.is_likely || run.len() > 1,
                    // ordinary words can be another product's name, or a first name
                    _ => {
                        run.iter().any(|one| one.is_likely)
                            && run.len() > 1
                            && (is_sites || self.index.count(whole) > 0)
                    }
                }
            };
            problems.extend(run.iter().any(is_wrong).then(|| Problem::Invented { text: whole.to_owned() }));
        }
        problems
    }
}

//! Whether a post is about an item of a price list. An item's name has no grammar, so its words are looked for in the post.

use std::collections::HashSet;
use std::ops::Range;

use crate::claims::Claim;
use crate::passages::Passage;
use crate::prices;
use crate::subject::{Fit, Name};
use crate::table::SEPARATOR;
use crate::words::{Class, Word, has_digit, slice, words};

/// A cell with more words describes the item and doesn't name a size.
const OPTION_WORDS: usize = 4;

#[derive(Debug)]
pub(crate) struct Item {
    /// The whole name, and the part before "with".
    names: Vec<Name>,
    /// Other lines that may be its name.
    aliases: Vec<Name>,
    /// The stems of its name, description and heading.
    known: HashSet<String>,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Match {
    pub fit: Fit,
    /// How many words of the post are in the item's name, and how many are anywhere in its text.
    pub named: usize,
    pub known: usize,
}

impl Match {
    pub const fn of(fit: Fit) -> Self {
        Self { fit, named: 0, known: 0 }
    }

    /// An exact name comes first, then the longest.
    pub fn rank(self) -> (Fit, usize) {
        (self.fit, self.named)
    }
}

/// The name without its number and the description in the same cell.
pub(crate) fn short_name(cell: &str) -> &str {
    let unnumbered = cell.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix(['.', ')']);
    let name = unnumbered.filter(|rest| !rest.starts_with(|c: char| c.is_ascii_digit())).unwrap_or(cell);
    // "VEGAN: Lentil soup"
    let is_tag = |tag: &str| words(tag).iter().all(|word| word.is(Class::Variant));
    let name =
        name.split_once(':').filter(|(tag, rest)| is_tag(tag) && !rest.is_empty()).map_or(name, |(_, rest)| rest);
    let ends = [": ", " /", "/ ", " (", " – ", " - ", " — "].into_iter().filter_map(|mark| name.find(mark));
    slice(name, 0..ends.min().unwrap_or(name.len())).trim_matches([' ', '*', ':', '.', '…'])
}

fn name_of(text: &str) -> Name {
    // allergens are listed as "a1-b-16" or "2)5)"
    let is_mark = |word: &Word| {
        let is_number = word.stem.bytes().all(|byte| byte.is_ascii_digit());
        let stands_alone = slice(text, 0..word.span.start).ends_with([' ', '#'])
            && !slice(text, word.span.end..text.len()).starts_with([')', ',', '-', '.']);
        if is_number { !stands_alone } else { word.span.len() == 1 || (word.span.len() == 2 && has_digit(&word.stem)) }
    };
    let mut head = words(text);
    let tail = head.split_off(head.iter().position(|word| word.is(Class::Link)).unwrap_or(head.len()));
    let kept = |words: Vec<Word>| words.into_iter().filter(|word| word.is_name() && !is_mark(word)).collect();
    Name { span: 0..0, head: kept(head), tail: kept(tail) }
}

impl Item {
    pub fn new(passage: &Passage, above: &str) -> Self {
        let mut cells = passage.text.split(SEPARATOR).filter(|cell| prices::of_cell(cell).is_none());
        let first = cells.next().unwrap_or_default();
        let name = short_name(first);
        let is_end = |word: &Word| word.span.start > 0 && word.is_any(&[Class::Preposition, Class::With]);
        let core = slice(name, 0..words(name).into_iter().find(is_end).map_or(name.len(), |word| word.span.start));
        let rest =
            first.split_once(name).map_or("", |(_, rest)| rest.trim_start_matches([' ', ':', '/', '(', '–', '-', '—']));
        let aliases =
            cells.clone().take(2).chain([rest, above, &passage.heading]).map(|text| name_of(short_name(text)));
        let known = cells.chain([first, above, &passage.heading]).flat_map(words).filter(Word::is_name);
        Self {
            names: [name, core].map(name_of).into(),
            aliases: aliases.filter(Name::is_specific).collect(),
            known: known.map(|word| word.stem).collect(),
        }
    }

    /// How well a price in a post matches the one at `price` in the item's `row`.
    pub fn matches(&self, row: &str, price: &Range<usize>, post: &Post<'_>, claim: &Claim) -> Match {
        let own = slice(row, 0..price.start).matches(SEPARATOR).count();
        let cells = row.split(SEPARATOR).enumerate().filter(|(at, cell)| *at == own || prices::of_cell(cell).is_none());
        let options = cells.map(|(_, cell)| words(cell)).filter(|words| words.len() <= OPTION_WORDS);
        let sizes: Vec<Word> = options.flatten().filter(|word| word.is(Class::Variant)).collect();
        let mut best = Match::of(Fit::None);
        for (anchor, cap) in claim.subject.ranked() {
            let (mention, span) = self.mention(post, anchor);
            let is_known = |word: &&Word| self.known.contains(&word.stem);
            let known =
                best.known.max(if mention.words().all(|word| is_known(&word)) { mention.words().count() } else { 0 });
            // "a croissant with coffee" may be an offer
            let adds =
                || post.between(span.end..claim.span.start).any(|word| word.is_any(&[Class::With, Class::Portion]));
            let is_whole = claim.subject.likely.iter().all(|name| span.contains(&name.span.start)) && !adds();
            let cap = match claim.subject.is_combined {
                true if !is_whole => Fit::Weak,
                _ if adds() => cap.min(Fit::Partial),
                _ => cap,
            };
            let aliases = self.aliases.iter().map(|alias| (alias, true));
            for (name, is_alias) in self.names.iter().map(|name| (name, false)).chain(aliases) {
                let name = name.clone().extended(sizes.iter());
                let (fit, named) = self.fit(post, &mention, &name);
                let fit = match fit {
                    Fit::Same if is_alias => Fit::Partial,
                    Fit::Partial if is_alias && named < 2 => Fit::Weak,
                    fit => fit,
                };
                let found = Match { fit: fit.min(cap), named, known };
                best = if fit > Fit::None && found.rank() > best.rank() { found } else { Match { known, ..best } };
            }
        }
        best
    }

    /// The fit, and the number of shared words.
    fn fit(&self, post: &Post<'_>, mention: &Name, name: &Name) -> (Fit, usize) {
        let is_upper = |word: &Word| slice(post.text, word.span.clone()).starts_with(char::is_uppercase);
        let first = mention.words().find(|word| name.contains(word));
        // "our hearty Goulash"
        let is_praise = |word: &Word| {
            word.is_specific()
                && !is_upper(word)
                && first.is_some_and(|first| is_upper(first) && word.span.end < first.span.start)
        };
        let kept = |words: &[Word]| {
            let counts = |word: &&Word| name.contains(word) || !(self.known.contains(&word.stem) || is_praise(word));
            words.iter().filter(counts).cloned().collect()
        };
        let said = Name { span: 0..0, head: kept(&mention.head), tail: kept(&mention.tail) };
        let shared = name.words().filter(|word| said.contains(word)).count();
        // "steak pie" is the "Legendary Steak Pie"
        let is_short_form =
            shared > 1 && shared == said.words().count() && name.words().last().is_some_and(|last| said.contains(last));
        let cap = if mention.words().any(is_praise) { Fit::Partial } else { Fit::Same };
        (if is_short_form { cap } else { said.fit(name).min(cap) }, shared)
    }

    /// A name in the post with the item's words around it, and where they are: "gyros" becomes "gyros with pita".
    fn mention(&self, post: &Post<'_>, anchor: &Name) -> (Name, Range<usize>) {
        let (mut mention, mut span) = (anchor.clone(), anchor.span.clone());
        let is_apart = |gap| slice(post.text, gap).contains(['.', '!', '?', ':', ';', '\n', '€', '$', '£']);
        let is_known = |word: &&Word| self.known.contains(&word.stem);
        let names =
            |range| post.between(range).filter(|word| word.is_name() && (word.span.len() > 1 || has_digit(&word.stem)));
        for word in names(anchor.span.end..usize::MAX).take_while(is_known) {
            let rest = slice(post.text, word.span.end..post.text.len());
            if is_apart(span.end..word.span.start) || (has_digit(&word.stem) && rest.starts_with(['.', ','])) {
                break;
            }
            (mention, span.end) = (mention.extended(std::iter::once(word)), word.span.end);
        }
        for word in names(0..anchor.span.start).rev().take_while(is_known) {
            if is_apart(word.span.start.saturating_sub(usize::from(has_digit(&word.stem)))..span.start) {
                break;
            }
            (mention, span.start) = (mention.extended(std::iter::once(word)), word.span.start);
        }
        (mention, span)
    }
}

/// A text that is checked, with all its words.
pub(crate) struct Post<'a> {
    pub text: &'a str,
    pub words: &'a [Word],
}

impl Post<'_> {
    fn position(&self, at: usize) -> usize {
        self.words.partition_point(|word| word.span.start < at)
    }

    pub fn between(&self, span: Range<usize>) -> std::slice::Iter<'_, Word> {
        self.words.get(self.position(span.start)..self.position(span.end)).unwrap_or_default().iter()
    }

    /// The words of a name and the few on each side.
    pub fn around(&self, name: &Name) -> impl Iterator<Item = &Word> {
        self.between(0..name.span.start).rev().take(4).chain(self.between(name.span.end..usize::MAX).take(4))
    }
}

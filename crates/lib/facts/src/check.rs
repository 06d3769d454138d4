//! Compares what a text states with the facts.

use std::collections::BTreeSet;
use std::ops::Range;

use meaning::Kind;

use crate::avoid;
use crate::claims::{Claim, Statements};
use crate::hours::Hours;
use crate::index::{Index, Replaced};
use crate::item::{Match, Post};
use crate::passages::Passage;
use crate::subject::{Fit, Name};
use crate::values::{is_inside, read};
use crate::words::{Class, HOURS_TERM, Word, has_digit, slice, words};

/// Passages that are compared with one value, with opening hours, and with one sentence.
pub(crate) const CANDIDATES: usize = 32;
const HOURS_CANDIDATES: usize = 100;
const SENTENCE_CANDIDATES: usize = 3;
/// With only a similar name, an amount that is further off is taken to belong to something else.
const SIMILAR_AMOUNT: f64 = 0.6;
/// A longer run of unknown words is a clause, not a name.
const CLAUSE_WORDS_MIN: usize = 4;
/// A word that more items have in their names, such as "pizza", names none of them.
const SIMILAR_ITEMS_MAX: usize = 3;
/// With fewer words in common, a sentence may be about something else.
const QUOTED_NAMES_MIN: usize = 3;
/// An item's name is at most this many lines above its price in a post.
const LINES_ABOVE: usize = 4;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConflictKind {
    Value,
    Opposite,
    Avoid,
}

#[derive(Debug)]
pub struct Conflict<'a> {
    pub kind: ConflictKind,
    /// The wrong words in the text, and their sentence.
    pub span: Range<usize>,
    pub sentence: Range<usize>,
    pub passage: &'a Passage,
    /// What the passage says instead.
    pub expected: &'a str,
    /// Set if the words are certainly what an edit replaced, for the same thing.
    pub replaced: Option<&'a Replaced>,
}

impl<'a> Conflict<'a> {
    pub(crate) fn new(kind: ConflictKind, span: &Range<usize>, passage: &'a Passage, expected: &Range<usize>) -> Self {
        Self {
            kind,
            span: span.clone(),
            sentence: span.clone(),
            passage,
            expected: slice(&passage.text, expected.clone()),
            replaced: None,
        }
    }
}

impl Index {
    /// In the order of the text.
    pub fn check(&self, text: &str) -> Vec<Conflict<'_>> {
        self.check_with(text, &|_| Vec::new())
    }

    /// As [`Index::check`]. A claim to avoid also counts in the bytes of `text` in which `find` finds its phrase.
    pub fn check_with(&self, text: &str, find: &dyn Fn(&str) -> Vec<Range<usize>>) -> Vec<Conflict<'_>> {
        let (plain, places) = meaning::unstyled(text);
        let in_plain = |at: usize| places.partition_point(|place| *place < at);
        let find =
            |phrase: &str| Vec::from_iter(find(phrase).iter().map(|span| in_plain(span.start)..in_plain(span.end)));
        let place = |at: usize| places.get(at).copied().unwrap_or(text.len());
        let mut conflicts = self.check_plain(&plain, &find);
        for span in conflicts.iter_mut().flat_map(|conflict| [&mut conflict.span, &mut conflict.sentence]) {
            *span = place(span.start)..place(span.end);
        }
        conflicts
    }

    fn check_plain(&self, text: &str, find: &dyn Fn(&str) -> Vec<Range<usize>>) -> Vec<Conflict<'_>> {
        let (stated, sentences, words) = (Statements::of_post(text), meaning::sentences(text), words(text));
        let post = Post { text, words: &words };
        let wrong =
            |claim| self.wrong_value(&post, &sentences, claim).filter(|_| !self.is_quoted(text, &sentences, claim));
        // "zwischen der 2. und 3." counts nothing, and its dot ends no statement
        let is_ordinal = |claim: &Claim| {
            let rest = text.get(claim.span.end..).and_then(|rest| rest.strip_prefix(". "));
            claim.is_bare_number() && rest.is_some_and(|rest| rest.starts_with(char::is_lowercase))
        };
        let mut conflicts: Vec<_> = stated.claims.iter().filter(|claim| !is_ordinal(claim)).filter_map(wrong).collect();
        if !stated.hours.is_empty() {
            let known = self.hours();
            conflicts.extend(stated.hours.iter().filter_map(|hours| {
                let conflict = hours.conflict(&known)?;
                let time = hours.time_at(&conflict.span).filter(|_| conflict.kind == ConflictKind::Value);
                let replaced =
                    time.and_then(|time| self.find_replaced(conflict.passage, HOURS_TERM, |old| time.agrees(old)));
                Some(Conflict { replaced, ..conflict })
            }));
        }
        let content: Vec<&Word> = words.iter().filter(|word| !word.is_function_word()).collect();
        for (passage, phrases) in &self.avoided {
            let found = phrases.iter().filter_map(|phrase| avoid::find(text, &content, phrase, find(&phrase.text)));
            conflicts.extend(found.map(|span| Conflict::new(ConflictKind::Avoid, &span, passage, &(0..0))));
        }
        conflicts.extend(sentences.iter().filter_map(|sentence| self.opposite(text, sentence)));
        conflicts.extend(sentences.iter().filter_map(|sentence| self.answered_no(text, sentence)));
        conflicts.retain(|one| one.kind == ConflictKind::Avoid || !self.is_copied(text, &sentences, &one.span));
        conflicts.sort_by_key(|conflict| conflict.span.start);
        conflicts.dedup_by(|later, earlier| later.span.start < earlier.span.end);
        for conflict in &mut conflicts {
            if let Some(sentence) = sentences.iter().find(|sentence| sentence.contains(&conflict.span.start)) {
                conflict.sentence = sentence.start..sentence.end.max(conflict.span.end);
            }
        }
        conflicts
    }

    /// Whether two texts, each with a price as it spells it, exactly name different items of these facts.
    pub fn tells_apart(&self, one: (&str, &str), other: (&str, &str)) -> bool {
        let [one, other] = [one, other].map(|(text, price)| self.named_exactly(text, price));
        !one.is_empty()
            && !other.is_empty()
            && !one.iter().any(|one| other.iter().any(|other| std::ptr::eq(*one, *other)))
    }

    /// The known prices of the items to which `text` gives this `price`.
    fn named_exactly(&self, text: &str, price: &str) -> Vec<&Claim> {
        let stated = Statements::of_post(text);
        let words = words(text);
        let post = Post { text, words: &words };
        let is_meant = |claim: &&Claim| claim.kind == Kind::Money && slice(text, claim.span.clone()) == price;
        let facts = stated.claims.iter().filter(is_meant).flat_map(|claim| self.comparable(&post, claim, &[]));
        facts.filter(|(found, ..)| found.fit == Fit::Same).map(|(.., fact)| fact).collect()
    }

    pub(crate) fn hours(&self) -> Vec<(&Passage, &Hours)> {
        let passages = self.candidates(std::iter::once(HOURS_TERM), HOURS_CANDIDATES, |_| true).into_iter();
        passages.flat_map(|passage| self.statements(passage).hours.iter().map(move |hours| (passage, hours))).collect()
    }

    /// Whether a passage has the sentence at `span` word for word. A short one, such as a price, must also follow its item's name.
    fn is_copied(&self, text: &str, sentences: &[Range<usize>], span: &Range<usize>) -> bool {
        let own = sentences.iter().find(|sentence| sentence.contains(&span.start)).unwrap_or(span);
        let (sentence, before) = (slice(text, own.start..own.end.max(span.end)), slice(text, 0..own.start));
        let plain = |text: &str| {
            let parts = text.split(|c: char| !c.is_alphanumeric()).filter(|part| !part.is_empty());
            parts.fold(" ".to_owned(), |all, part| all + part + " ").to_lowercase()
        };
        let above: Vec<&str> = before.lines().rev().filter(|line| !line.is_empty()).take(LINES_ABOVE).collect();
        let own = words(sentence);
        let is_long = own.iter().filter(|word| word.is_name() && !has_digit(&word.stem)).count() >= QUOTED_NAMES_MIN;
        let all: Vec<Word> = above.iter().filter(|_| !is_long).flat_map(|line| words(line)).chain(own).collect();
        let (copied, above) = (plain(sentence), Vec::from_iter(above.into_iter().map(plain)));
        let passages = self.candidates(all.iter().filter_map(Word::term), CANDIDATES, |_| true);
        passages.into_iter().any(|passage| {
            let is_named = || above.contains(&plain(passage.name().unwrap_or(passage.heading())));
            plain(&passage.text).contains(&copied) && (is_long || is_named())
        })
    }

    /// Whether the claim's sentence repeats a paragraph that has this value and no other of its kind. Its subject may be only "it".
    fn is_quoted(&self, text: &str, sentences: &[Range<usize>], claim: &Claim) -> bool {
        let Some(sentence) = sentences.iter().find(|sentence| sentence.contains(&claim.span.start)) else {
            return false;
        };
        let names = |text: &str| -> BTreeSet<String> {
            words(text)
                .iter()
                .filter(|word| word.is_name() && !has_digit(&word.stem))
                .map(|word| word.stem.clone())
                .collect()
        };
        let named = names(slice(text, sentence.clone()));
        let passages =
            self.candidates(named.iter().map(String::as_str), SENTENCE_CANDIDATES, |passage| !passage.is_row);
        named.len() >= QUOTED_NAMES_MIN
            && passages.into_iter().any(|passage| {
                let mut facts =
                    self.statements(passage).claims.iter().filter(|fact| fact.kind == claim.kind).peekable();
                let is_copy = facts.peek().is_some()
                    && facts.all(|fact| claim.agrees(&fact.value))
                    && named.is_subset(&names(&passage.text));
                // such a number's subject is a guess, so it is enough that a passage on the same things has it
                is_copy
                    || (claim.is_bare_number()
                        && read(&passage.text, None).iter().any(|found| claim.agrees(&found.value))
                        && named.intersection(&names(&passage.quote())).count() >= QUOTED_NAMES_MIN)
            })
    }

    fn wrong_value(&self, post: &Post<'_>, sentences: &[Range<usize>], claim: &Claim) -> Option<Conflict<'_>> {
        // the subjects that used to have this value
        let former: Vec<&str> =
            self.replaced.iter().filter(|old| claim.agrees(&old.value)).map(|old| old.subject.as_str()).collect();
        let mut facts = self.comparable(post, claim, &former);
        let best = facts
            .iter()
            .map(|(found, ..)| *found)
            .filter(|found| found.fit > Fit::None)
            .max_by_key(|found| found.rank())?;
        // a sentence has no count of shared words
        let is_close = |found: &Match| found.fit >= best.fit && (found.named == 0 || found.named >= best.named);
        // "from €6 to €7" states the right price too
        let is_stated = |fact: &Claim| {
            claim.agrees(&fact.value)
                || (claim.kind == Kind::Money && claim.beside.iter().any(|other| fact.value.agrees(other)))
                || (fact.is_minimum && !claim.is_minimum && claim.value.amount() > fact.value.amount())
        };
        // a post may shorten a name, or call an item by its description
        let may_be_meant = |found: &Match| found.fit >= best.fit || found.known >= best.named.max(1);
        if facts.iter().any(|(found, _, fact)| may_be_meant(found) && is_stated(fact)) {
            return None;
        }
        facts.retain(|(found, ..)| is_close(found));
        let name = |passage: &Passage, fact: &Claim| passage.name().map_or_else(|| fact.subject.key(), str::to_owned);
        let subjects = facts.iter().map(|(_, passage, fact)| name(passage, fact)).collect::<BTreeSet<_>>().len();
        // "mains from €13" is about many items
        let is_clear = !claim.is_minimum
            && (subjects == 1 || best.named > 1 || (best.named == 1 && subjects <= SIMILAR_ITEMS_MAX));
        let is_anothers = || {
            let written = slice(post.text, claim.span.clone());
            let mut rows = self.passages().iter().filter(|row| row.is_row && row.text.contains(written));
            let has_it = |row| self.statements(row).claims.iter().any(|fact| claim.agrees(&fact.value));
            claim.kind == Kind::Money && rows.any(has_it)
        };
        let is_certain = |found: &Match, fact: &Claim| match (found.fit, claim.value.amount().zip(fact.value.amount()))
        {
            // the size that a price is for isn't the only size
            _ if claim.kind == Kind::Measure
                && fact.beside.iter().any(|value| matches!(value.kind(), Kind::Money | Kind::Number)) =>
            {
                false
            }
            (Fit::Same, _) => true,
            (Fit::Partial, amounts) => is_clear && amounts.is_none_or(is_similar),
            (Fit::Weak, Some(amounts)) if subjects == 1 && is_similar(amounts) && describes(post, claim, fact) => true,
            // the item's name among unknown words may be a variety's, but not with the price of another row
            (Fit::Weak, _) => is_clear && found.named > 0 && !claim.subject.is_combined && is_anothers(),
            _ => false,
        };
        let alike = || facts.iter().filter(|(.., fact)| fact.role == claim.role);
        let outdated = alike().find(|(.., fact)| former.contains(&fact.subject.key().as_str()));
        let (found, passage, fact) = outdated.or_else(|| {
            alike().filter(|(found, _, fact)| is_certain(found, fact)).min_by_key(|(.., fact)| fact.subject.key().len())
        })?;
        let sentence = sentences.iter().find(|one| one.contains(&claim.span.start)).unwrap_or(&claim.span);
        let is_true = outdated.is_none() && self.states_too(slice(post.text, sentence.clone()), claim, passage, fact);
        let is_same_thing = is_certain(found, fact) || (found.fit == Fit::Partial && is_clear);
        let replaced = self.find_replaced(passage, &fact.subject.key(), |old| claim.agrees(old));
        let successor = replaced.and_then(|old| self.successor(old, fact));
        let (passage, fact) = successor.unwrap_or((passage, fact));
        // an edit has put the old value back
        let is_true = is_true || (successor.is_some() && claim.agrees(&fact.value));
        let replaced = replaced
            .filter(|_| is_same_thing && successor.is_some() && !self.may_be_anothers(post, sentence, claim, passage));
        (!is_true)
            .then(|| Conflict { replaced, ..Conflict::new(ConflictKind::Value, &claim.span, passage, &fact.span) })
    }

    /// Whether the facts state the claim's date or number too: in the `passage` of the `fact` that differs, or in another that
    /// shares a word with the claim's `sentence`, if that has only borrowed the fact's subject from the rest of the post.
    fn states_too(&self, sentence: &str, claim: &Claim, passage: &Passage, fact: &Claim) -> bool {
        if !matches!(claim.kind, Kind::Date | Kind::Number) {
            return false;
        }
        let has_value = |passage: &Passage| {
            let mut claims = self.statements(passage).claims.iter();
            !passage.is_row && claims.any(|known| known.kind == claim.kind && claim.agrees(&known.value))
        };
        let said = telling_stems(sentence);
        let subject = fact.subject.likely.iter().chain(&fact.subject.probable).flat_map(Name::words);
        let names_subject = subject.filter(|word| word.is_name()).any(|word| said.contains(&word.stem));
        if names_subject {
            // "brewing since 1977" is wrong if that is the year in which the hops were planted
            return claim.kind == Kind::Date && has_value(passage);
        }
        let own = &said - &telling_stems(&passage.text);
        let others = || self.candidates(own.iter().map(String::as_str), SENTENCE_CANDIDATES, |other| !other.is_row);
        has_value(passage) || others().into_iter().any(has_value)
    }

    /// The facts that give the same property, and how well their subjects match.
    fn comparable(&self, post: &Post<'_>, claim: &Claim, former: &[&str]) -> Vec<(Match, &Passage, &Claim)> {
        let (subject, value) = (&claim.subject, words(slice(post.text, claim.span.clone())));
        let is_price = claim.kind == Kind::Money;
        let is_bare_price = is_price && subject.likely.is_empty() && subject.probable.is_empty();
        let near = subject.likely.iter().flat_map(|name| post.around(name)).filter(|word| is_price && word.is_name());
        let named =
            subject.ranked().flat_map(|(name, _)| name.words()).chain(near).chain(&value).filter_map(Word::term);
        let terms = named.chain(former.iter().filter(|_| is_bare_price).flat_map(|key| key.split(' ')));
        let mut facts = Vec::new();
        for passage in self.candidates(terms, CANDIDATES, |passage| !is_price || has_digit(&passage.text)) {
            let statements = self.statements(passage);
            for fact in statements.claims.iter().filter(|fact| claim.is_comparable(fact)) {
                let found = match &statements.item {
                    _ if is_bare_price => Match::of(Fit::Weak),
                    Some(item) if is_price => item.matches(&passage.text, &fact.span, post, claim),
                    _ if claim.kind == Kind::Date && !subject.shares_name(&fact.subject) => Match::of(Fit::None),
                    _ => Match::of(subject.fit(&fact.subject)),
                };
                facts.push((found, passage, fact));
            }
        }
        facts
    }

    /// "We ship to Austria" against "We don't ship to Austria": the sentence names all that the fact names, and reverses it.
    fn opposite(&self, text: &str, span: &Range<usize>) -> Option<Conflict<'_>> {
        let sentence = slice(text, span.clone());
        let own = words(sentence);
        if sentence.trim_end().ends_with('?') || own.iter().any(|word| word.is_any(&[Class::Open, Class::Close])) {
            return None;
        }
        let names = |words: &[Word]| {
            words.iter().filter(|word| word.is_name()).map(|word| word.stem.clone()).collect::<BTreeSet<_>>()
        };
        let (named, denies) = (names(&own), own.iter().any(|word| word.is(Class::Negation)));
        let passages =
            self.candidates(named.iter().map(String::as_str), SENTENCE_CANDIDATES, |passage| !passage.is_row);
        passages.into_iter().find_map(|passage| {
            let expected = meaning::sentences(&passage.text).into_iter().find(|known| {
                let known = slice(&passage.text, known.clone());
                let about = names(&words(known));
                let is_same = if denies { about == named } else { about.is_subset(&named) };
                is_same && !about.is_empty() && !known.ends_with('?') && reverses(known, sentence, denies)
            })?;
            Some(Conflict::new(ConflictKind::Opposite, span, passage, &expected))
        })
    }
}

/// Without those of its values.
fn telling_stems(sentence: &str) -> BTreeSet<String> {
    let values = read(sentence, None);
    let is_telling = |word: &Word| word.term().is_some() && !is_inside(&values, word.span.start);
    words(sentence).into_iter().filter(is_telling).map(|word| word.stem).collect()
}

fn is_similar((one, other): (f64, f64)) -> bool {
    one.min(other) >= SIMILAR_AMOUNT * one.max(other)
}

/// A denial holds only under its conditions: "we don't deliver on Sundays" agrees with "we deliver".
fn reverses(known: &str, sentence: &str, sentence_denies: bool) -> bool {
    let (denial, assertion) = if sentence_denies { (sentence, known) } else { (known, sentence) };
    let stated = meaning::values(assertion, None);
    meaning::values(denial, None)
        .iter()
        .all(|condition| stated.iter().any(|found| found.value.agrees(&condition.value)))
        && !meaning::reversals(known, sentence, None).is_empty()
}

/// Whether a text draws on a passage: it has one of its values and a word of it, or much of its wording.
pub fn uses(text: &str, passage: &str) -> bool {
    let terms = |text: &str| -> BTreeSet<String> {
        let telling = |word: &&Word| !word.is_any(&[Class::Filler, Class::Price]) && !has_digit(&word.stem);
        words(text).iter().filter(telling).filter_map(Word::term).map(str::to_owned).collect()
    };
    let (known, values, stated) = (terms(passage), meaning::values(passage, None), meaning::values(text, None));
    let shared = terms(text).intersection(&known).count();
    let repeats_value = values.iter().any(|known| {
        stated.iter().any(|found| {
            found.value.agrees(&known.value)
                || known.value.amount().is_some_and(|amount| found.value.amount() == Some(amount))
        })
    });
    (repeats_value && shared > 0) || (shared >= if values.is_empty() { 2 } else { 3 } && shared * 3 >= known.len())
}

/// Whether a price is that of the fact's item, with unknown words that describe it: "our relaxing massage".
///
/// No list can tell those from a variety's name. But a variety usually costs more, and is listed without an article: "Almond
/// croissant €3.10".
fn describes(post: &Post<'_>, claim: &Claim, fact: &Claim) -> bool {
    let Some(item) = fact.subject.likely.first() else { return false };
    let is_described = |name: &Name| {
        let has_item = item.is_specific() && item.words().all(|word| name.contains(word) || !word.is_specific());
        let is_plain = name.tail.is_empty() && !name.words().any(|word| word.is(Class::Variant));
        // in a language without lists, the whole clause is one run of words
        let is_clause = name.head.len() >= CLAUSE_WORDS_MIN;
        let ends_with_item = name.head.last().is_some_and(|word| item.contains(word));
        let before = post.between(0..name.span.start).rfind(|word| !word.is(Class::Filler));
        let has_article = before.is_some_and(|word| word.is(Class::Article));
        let is_cheaper = claim.value.amount() < fact.value.amount();
        has_item && is_plain && (is_clause || (ends_with_item && (has_article || is_cheaper)))
    };
    let is_single_price = claim.kind == Kind::Money && !claim.is_minimum && !claim.subject.is_combined;
    is_single_price && claim.subject.likely.iter().chain(&claim.subject.probable).any(is_described)
}

//! Tells a new item from an edit or a repeat. Feeds reuse and change ids, links, titles and dates, so no single one decides.

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::item::key;

const WORDS_MAX: usize = 30;

/// What is remembered of an item. It holds only hashes and a time.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct Fingerprint {
    id: Option<String>,
    link: Option<String>,
    date: Option<i64>,
    /// The summary stands in for a missing title.
    title: Option<String>,
    title_words: Vec<u16>,
    text: Option<String>,
    text_words: Vec<u16>,
}

/// How an item relates to an earlier one, from the closest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    /// The same item, perhaps with corrected words.
    Same,
    /// Too little of it is new.
    Repeat,
    New,
}

/// `None` if either lacks the part.
fn equal<T: PartialEq>(one: Option<T>, other: Option<T>) -> Option<bool> {
    Some(one? == other?)
}

/// Short hashes of the first words.
fn words(text: Option<&str>) -> Vec<u16> {
    let hash = |word: &str| Sha256::digest(word).iter().take(2).fold(0, |sum, byte| (sum << 8) | u16::from(*byte));
    let all = text.unwrap_or_default().split(|c: char| !c.is_alphanumeric());
    all.filter(|word| !word.is_empty()).take(WORDS_MAX).map(hash).collect()
}

/// Less than a third of the words of either text is in the other. A few words are too few to tell.
fn is_unrelated(one: &[u16], other: &[u16]) -> bool {
    let fewest = one.len().min(other.len());
    fewest >= 3 && 3 * one.iter().filter(|word| other.contains(word)).count() < fewest
}

impl Fingerprint {
    pub(crate) fn new(id: Option<String>, link: Option<String>, date: Option<i64>) -> Self {
        Self { id, link, date, ..Self::default() }
    }

    pub(crate) fn set_words(&mut self, title: &str, summary: &str) {
        let mut texts = [title, summary].into_iter().filter(|text| !text.is_empty()).map(str::to_lowercase);
        let (title, text) = (texts.next(), texts.next());
        (self.title_words, self.text_words) = (words(title.as_deref()), words(text.as_deref()));
        self.title = title.map(|title| key("text", &title));
        self.text = text.map(|text| key("text", &text));
    }

    /// Whether this could be one of its item's keys.
    pub fn has_key(&self, key: &str) -> bool {
        [&self.id, &self.link, &self.title].into_iter().flatten().any(|own| own == key)
    }

    /// Without an id or link that isn't among its item's `keys`: one that several items share identifies none of them.
    #[must_use]
    pub fn distinctive(&self, keys: &[String]) -> Self {
        let own = |key: &Option<String>| key.clone().filter(|key| keys.contains(key));
        Self { id: own(&self.id), link: own(&self.link), ..self.clone() }
    }

    /// One title only adds words to the other, such as "(updated)".
    fn has_similar_title(&self, other: &Self) -> bool {
        let within = |part: &[u16], whole: &[u16]| part.iter().all(|word| whole.contains(word));
        within(&self.title_words, &other.title_words) || within(&other.title_words, &self.title_words)
    }

    /// `is_listed`: the feed still has `earlier`, unchanged. `is_alone`: this is the feed's only item.
    pub fn compare(&self, earlier: &Self, is_listed: bool, is_alone: bool) -> Likeness {
        const SAME: Option<bool> = Some(true);
        const NEW: Option<bool> = Some(false);
        let id = equal(self.id.as_ref(), earlier.id.as_ref());
        let link = equal(self.link.as_ref(), earlier.link.as_ref());
        let title = equal(self.title.as_ref(), earlier.title.as_ref());
        let text = equal(self.text.as_ref(), earlier.text.as_ref());
        let date = equal(self.date, earlier.date);
        let count = |parts: &[Option<bool>], wanted| parts.iter().filter(|part| **part == wanted).count();
        let has_moved = id == NEW || link == NEW;
        let has_other_text = is_unrelated(&self.text_words, &earlier.text_words);
        let has_other_words = has_other_text && !self.has_similar_title(earlier);
        let is_new = if id != SAME && link != SAME {
            let is_other = if has_moved { date != SAME || text == NEW } else { date == NEW && text == NEW };
            is_listed || title != SAME || is_other
        } else if is_listed {
            title == NEW || date == NEW || link == NEW
        } else if !has_moved {
            // news sites rewrite an article's title and date; a feed of one item may replace the item itself
            let is_replaced = date == NEW && text != SAME || date.is_none() && text == NEW;
            is_alone
                && is_replaced
                && (!self.has_similar_title(earlier) || id.is_none() && date == NEW && has_other_text)
        } else if id == SAME && date == SAME {
            has_other_words
        } else if title == NEW && (date == NEW || !self.has_similar_title(earlier)) {
            count(&[id, link, date, text], NEW) > count(&[date, text], SAME)
        } else {
            date == NEW && text == NEW
        };
        if is_new {
            Likeness::New
        } else if !has_moved && date.unwrap_or_else(|| self.has_similar_title(earlier) && !has_other_text) {
            Likeness::Same
        } else {
            Likeness::Repeat
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Likeness::{New, Repeat, Same};
    use super::*;

    /// From `id|link|title|date|text`.
    fn item(parts: &str) -> Fingerprint {
        let parts: Vec<&str> = parts.split('|').collect();
        let part = |at: usize| Some(parts[at].to_owned()).filter(|part| !part.is_empty());
        let mut item = Fingerprint::new(part(0), part(1), parts[3].parse().ok());
        item.set_words(parts[2], parts[4]);
        item
    }

    #[test]
    fn an_item_is_new_when_enough_of_it_is_new() {
        for (earlier, later, expected) in [
            ("1|a|Rye|1|", "2|a|Spelt|2|", New),
            ("1|a|Rye||", "2|a|Spelt||", New),
            ("1|a|Rye|1|Our menu", "2|a|Spelt|2|Our menu", New),
            ("1|a|Rye|1|", "1|b|Spelt|2|", New),
            ("1|a|Rye|1|", "1|a|Spelt|2|", New),
            ("|a|Rye|1|", "|a|Spelt|2|", New),
            ("1|a|Menu|1|", "2|b|Menu|2|", New),
            ("1|a|Menu|1|Rye", "2|a|Menu|2|Spelt", New),
            ("||Menu|1|Rye", "||Menu|2|Spelt", New),
            ("|a|Menu|1|Rye with caraway seeds", "|a|Menu|2|Spelt buns with honey", New),
            ("1|a|Rye|1|Dark and sour bread", "1|b|Spelt|1|Light buns with honey", New),
            ("|a|Menu|1|Rye with caraway seeds", "|a|Menu|2|Rye with fennel seeds", Repeat),
            ("|a|Menu||Rye with caraway seeds", "|a|Menu||Spelt buns with honey", Repeat),
            ("1|a|Rey|1|Old", "1|a|Rye|1|New", Same),
            ("1|a|Rye||", "1|a|Rye (updated)||", Same),
            ("1|a|Rye|1|", "1|a|Rye (updated)|2|", Repeat),
            ("1|a|Rey|1|Text", "1|a|Rye|2|Text", Repeat),
            ("1|a|Rey|1|Old", "1|b|Rye|1|New", Repeat),
            ("1|a|Rey|1|", "2|a|Rye|1|", Repeat),
            ("1|a|Rye|1|Text", "2|a|Rye|2|Text", Repeat),
            ("1|a|Rye|1|Text", "2|b|Rye|1|Text", Repeat),
        ] {
            assert_eq!(item(later).compare(&item(earlier), false, true), expected, "{earlier}, then {later}");
        }
    }

    #[test]
    fn the_rest_of_the_feed_counts() {
        let earlier = item("1|a|Rye|1|");
        assert_eq!(item("1|a|Spelt|2|").compare(&earlier, false, false), Repeat, "a rewritten article");
        assert_eq!(item("2|a|Spelt|1|").compare(&earlier, true, false), New, "both link to the home page");
        assert_eq!(item("2|a|Rye|1|").compare(&earlier, true, false), Repeat, "listed twice");
    }
}

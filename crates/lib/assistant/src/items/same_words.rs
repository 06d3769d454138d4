//! Whether a corrected item says the same as before, apart from what code carries into its posts.

use domain::document::news::News;
use facts::values::read;
use meaning::Value;

use super::own_days::named_days;
use super::rewording::{is_same, lost_values};

/// In a shorter word, one letter often makes another word.
const TYPO_LETTERS_MIN: usize = 5;

enum Term {
    Word(Vec<char>),
    Value(Value),
}

fn terms(text: &str) -> Vec<Term> {
    let words = |part: Option<&str>| {
        let part = part.unwrap_or_default().to_lowercase().replace(['\'', '’'], "");
        let all = part.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
        Vec::from_iter(all.map(|word| Term::Word(word.chars().collect())))
    };
    let mut terms = Vec::new();
    let mut at = 0;
    for found in read(text, None) {
        terms.extend(words(text.get(at..found.span.start)));
        at = at.max(found.span.end);
        terms.push(Term::Value(found.value));
    }
    terms.extend(words(text.get(at..)));
    terms
}

fn without_days(news: &News) -> String {
    let reading = days::read(&news.text, None, news.item.written);
    let named = named_days(&news.text, reading.mentions(), !news.item.closed.is_empty());
    let is_day = |at: usize| named.iter().any(|(place, days)| !days.is_empty() && place.contains(&at));
    news.text.char_indices().map(|(at, letter)| if is_day(at) { ' ' } else { letter }).collect()
}

/// Two letters are swapped, or one letter inside a long word differs.
fn is_typo(old: &[char], new: &[char]) -> bool {
    let start = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let (_, old_rest) = old.split_at(start);
    let (_, new_rest) = new.split_at(start);
    let end = old_rest.iter().rev().zip(new_rest.iter().rev()).take_while(|(old, new)| old == new).count();
    let is_small = match (old_rest.split_at(old_rest.len() - end).0, new_rest.split_at(new_rest.len() - end).0) {
        ([first, second], swapped @ [_, _]) => swapped == [*second, *first],
        ([] | [_], [] | [_]) => start > 0 && end > 0 && old.len().min(new.len()) >= TYPO_LETTERS_MIN,
        _ => false,
    };
    is_small && old.iter().chain(new).all(|letter| letter.is_alphabetic())
}

/// Whether only case, punctuation, typos, the item's days and values with a certain successor have changed.
pub fn says_the_same(old: &News, new: &News) -> bool {
    let has_same_days = old.item.days == new.item.days && old.item.closed == new.item.closed;
    let [before, after] = [old, new].map(|news| if has_same_days { news.text.clone() } else { without_days(news) });
    let lost = lost_values(&before, &after);
    let is_carried = |pair: (&Term, &Term)| match pair {
        (Term::Word(old), Term::Word(new)) => old == new || is_typo(old, new),
        (Term::Value(old), Term::Value(new)) => {
            is_same(old, new) || lost.iter().any(|(value, next)| next.is_some() && is_same(value, old))
        }
        _ => false,
    };
    let before = terms(&before);
    let after = terms(&after);
    old.text == new.text || (before.len() == after.len() && before.iter().zip(&after).all(is_carried))
}

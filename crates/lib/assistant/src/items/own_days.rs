//! Makes an item's own words name its corrected days.

use days::{Meaning, Mention, Period};
use domain::days::Days;
use domain::document::news::News;
use facts::values::read;
use meaning::Span;

use super::rewording::{is_number_of, names, periods, respelled, spelling};
use super::{each_day, span};

/// Bytes between two days of a list, as in "Saturday and Sunday".
const LIST_GAP_MAX: usize = 5;

fn ends(news: &News) -> Days {
    if news.item.closed.is_empty() { news.item.days } else { span(&news.item.closed) }
}

/// What takes the place of the `named` days. `None` unless they have an end that has moved.
fn successor(named: Days, old: Days, new: Days) -> Option<Days> {
    let has_first = named.from.is_some() && named.from == old.from;
    let has_last = named.until.is_some() && named.until == old.until;
    let next = match (has_first, has_last) {
        (false, false) => return None,
        (true, true) => new,
        (true, false) if named.from == named.until => Days::only(new.from?),
        (false, true) if named.from == named.until => Days::only(new.until?),
        (true, false) => Days { from: new.from, ..named },
        (false, true) => Days { until: new.until, ..named },
    };
    let next = if next.is_empty() { new } else { next };
    (next != named && !next.is_all()).then_some(next)
}

const fn days_of(Period { from, until }: Period) -> Days {
    Days { from, until }
}

/// The words that name days, each with what they may mean. A closure's list of days counts as one run.
pub(super) fn named_days(text: &str, mentions: &[Mention], is_closure: bool) -> Vec<(Span, Vec<Days>)> {
    let mut named: Vec<(Span, Vec<Days>)> = Vec::new();
    for mention in mentions {
        let readings = Vec::from_iter(periods(mention).iter().copied().map(days_of));
        let is_link = |gap: &str| is_closure && gap.len() <= LIST_GAP_MAX && !gap.contains(['.', '\n']);
        if let Some((words, earlier)) = named.last_mut()
            && text.get(words.end..mention.span.start).is_some_and(is_link)
            && let ([run], [next]) = (earlier.as_mut_slice(), readings.as_slice())
        {
            words.end = mention.span.end;
            run.until = next.until;
        } else {
            named.push((mention.span.clone(), readings));
        }
    }
    named
}

/// The `words` for the `old` days with the `new` ones in their place, as far as their spelling is known.
fn in_same_spelling(words: &str, old: Days, new: Days, is_english: bool) -> String {
    let mut changed = words.to_owned();
    for found in read(words, None).iter().rev() {
        let mut ends = [old.from.zip(new.from), old.until.zip(new.until)].into_iter().flatten();
        let end = ends.find(|(old, _)| names(&found.value, *old) || is_number_of(words, found, *old));
        if let Some(next) =
            end.and_then(|(old, new)| respelled(spelling(words, found), &found.value, old, new, is_english))
        {
            changed.replace_range(found.span.clone(), &next);
        }
    }
    changed
}

/// The words of the `new` news, naming its days wherever they still name those of the `old`. They keep the owner's spelling if
/// that certainly means the new days, and are `spelled` otherwise.
pub fn with_own_days(old: &News, new: &News, language: &str, spelled: &dyn Fn(Days) -> String) -> String {
    let written = new.item.written;
    let closed = &new.item.closed;
    let reading = days::read(&new.text, None, written);
    let mut text = new.text.clone();
    for (place, readings) in named_days(&new.text, reading.mentions(), !old.item.closed.is_empty()).into_iter().rev() {
        let Some(words) = new.text.get(place.clone()).filter(|words| old.text.contains(*words)) else { continue };
        let moved = readings.iter().find_map(|named| Some((*named, successor(*named, ends(old), ends(new))?)));
        // unclear words may have meant the new days all along
        let Some((named, next)) = moved.filter(|(_, next)| !readings.contains(next)) else { continue };
        let mut same = text.clone();
        same.replace_range(place.clone(), &in_same_spelling(words, named, next, language == "en"));
        let is_right = |mention: &Mention| {
            mention.span.contains(&place.start) && matches!(mention.meaning, Meaning::Days(own) if days_of(own) == next)
        };
        if days::read(&same, None, written).mentions().iter().any(is_right) {
            text = same;
        } else if next == span(closed) && each_day(next) != *closed {
            let each = Vec::from_iter(closed.iter().map(|day| spelled(Days::only(*day))));
            text.replace_range(place, &each.join(", "));
        } else {
            text.replace_range(place, &spelled(next));
        }
    }
    text
}

//! Checks a writer's items against their note. The words are always the note's own, and doubtful days become a question.

use std::collections::BTreeSet;
use std::ops::Range;

use days::{Answer, Meaning, Period};
use domain::days::Days;
use domain::document::instruction::Settings;
use domain::document::news::{Item, Kind, Question, ReadBy};
use jiff::ToSpan as _;
use jiff::civil::Date;
use meaning::Value;

use super::{each_day, settings, span, usual_end, week_end};
use crate::week::changes::Label;
use crate::week::notes::{Answered, Note};
use crate::words::{shortened, visible};

/// Of one note.
const ITEMS_MAX: usize = 60;
/// Letters of a word such as "and", which only joins two items.
const JOINING_MAX: usize = 4;
/// A closure's words may name only the day of reopening, which can follow a weekend.
const REOPENING_DAYS: i32 = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReadItem {
    ForCustomers(Item),
    Instruction(Days, Settings),
    /// It is about this post, and is used up once it is done.
    Wish(Label),
}

/// A note that the answer has items for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReadNote {
    /// Each with the place of its words in the note, in that order.
    pub items: Vec<(Range<usize>, ReadItem)>,
    /// The places of the words that are in no item.
    pub left_over: Vec<Range<usize>>,
}

/// A text's characters with their places, without what copying may change: spacing, capitals, emphasis and the kind of quotes.
fn letters(text: &str) -> Vec<(Range<usize>, char)> {
    let letter = |(at, letter): (usize, char)| {
        let is_ignored = letter.is_whitespace() || "*_\u{fe0f}".contains(letter);
        let is_shown = letter.is_ascii_graphic() || !visible(&letter.to_string()).is_empty();
        let plain = if "\"'‘’“”„".contains(letter) { '"' } else { letter.to_lowercase().next()? };
        (is_shown && !is_ignored).then(|| (at..at + letter.len_utf8(), plain))
    };
    text.char_indices().filter_map(letter).collect()
}

/// Whether cutting here would make another word or number, as "£5" is of "£50" and of "£5.50".
fn splits_word(text: &str, at: usize) -> bool {
    let Some((before, after)) = text.split_at_checked(at) else { return true };
    // later scripts may have no spaces
    let is_letter = |letter: char| letter.is_alphanumeric() && letter < '\u{e00}';
    let is_digit = |letter: char| letter.is_ascii_digit();
    let separators = ['.', ',', ':'];
    (before.ends_with(is_letter) && after.starts_with(is_letter))
        || (before.ends_with(is_digit) && after.strip_prefix(separators).is_some_and(|rest| rest.starts_with(is_digit)))
        || (after.starts_with(is_digit) && before.strip_suffix(separators).is_some_and(|rest| rest.ends_with(is_digit)))
}

/// The first place where the note has these words. A writer may have added a full stop.
pub(super) fn find(note: &str, words: &str) -> Option<Range<usize>> {
    let known = letters(note);
    let place = |words: &str| {
        let wanted = letters(words);
        let is_same =
            |window: &&[(Range<usize>, char)]| window.iter().map(|one| one.1).eq(wanted.iter().map(|one| one.1));
        let matches = known.windows(wanted.len().max(1)).filter(is_same);
        let mut places = matches.filter_map(|window| Some(window.first()?.0.start..window.last()?.0.end));
        places.find(|place| !splits_word(note, place.start) && !splits_word(note, place.end))
    };
    let found = place(words).or_else(|| place(words.strip_suffix('.')?));
    found.filter(|_| words.contains(char::is_alphanumeric))
}

fn place_in(note: &Note, item: &Answered) -> Option<Range<usize>> {
    let is_its_note = item.note.is_empty() || item.note.eq_ignore_ascii_case(&note.label());
    is_its_note.then(|| find(&note.text, &item.words))?
}

/// Whether any of the answer's items is from this note.
pub fn has_words(note: &Note, answered: &[Answered]) -> bool {
    answered.iter().any(|item| place_in(note, item).is_some())
}

/// `None` if none of the answer's items is from this note. Of two with the same words, the later one counts.
pub fn read(note: &Note, answered: &[Answered], language: Option<&str>, business: &str) -> Option<ReadNote> {
    let mut found: Vec<(Range<usize>, &Answered)> = Vec::new();
    for item in answered {
        let Some(place) = place_in(note, item) else { continue };
        found.retain(|(earlier, _)| *earlier != place);
        found.push((place, item));
    }
    let private = Vec::from_iter(found.iter().filter(|(_, item)| item.kind.is_none()).map(|(place, _)| place.clone()));
    let is_private = |place: &Range<usize>| private.iter().any(|one| one.start < place.end && place.start < one.end);
    found.retain(|(place, item)| item.kind.is_none() || !is_private(place));
    found.sort_by_key(|(place, _)| (place.start, place.end));
    found.truncate(ITEMS_MAX);

    let checked = |(place, item): (Range<usize>, &Answered)| {
        let words = note.text.get(place.clone()).unwrap_or_default();
        let read = match item.kind {
            Some(kind) => ReadItem::ForCustomers(for_customers(note, words, kind, item, language, business)),
            None => item.post.clone().map_or_else(|| instruction(note, words, item, language), ReadItem::Wish),
        };
        (place, read)
    };
    let items: Vec<(Range<usize>, ReadItem)> = found.into_iter().map(checked).collect();
    let left_over = gaps(&note.text, items.iter().map(|(place, _)| place));
    (!items.is_empty()).then_some(ReadNote { items, left_over })
}

/// What the `places` leave of the text, if it says anything.
fn gaps<'a>(text: &str, places: impl Iterator<Item = &'a Range<usize>>) -> Vec<Range<usize>> {
    let mut gaps = Vec::new();
    let mut at = 0;
    for place in places {
        gaps.push(at..place.start.max(at));
        at = at.max(place.end);
    }
    gaps.push(at..text.len());
    gaps.retain(|gap| {
        let words = text.get(gap.clone()).unwrap_or_default().trim_matches(|letter: char| !letter.is_alphanumeric());
        let is_between = gap.start > 0 && gap.end < text.len();
        let only_joins = words.chars().all(char::is_alphabetic) && words.chars().count() <= JOINING_MAX;
        !(words.is_empty() || (is_between && only_joins))
    });
    gaps
}

/// `None` if a day doesn't exist or is over a year from `written`, or if they are in the wrong order. An empty end is open.
fn days_of(from: &str, until: &str, written: Date) -> Option<Days> {
    let is_near = |day: &Date| (written.saturating_sub(1.year())..=Item::latest_end(written)).contains(day);
    let end = |text: &str| match text.trim() {
        "" => Some(None),
        day => day.parse::<Date>().ok().filter(is_near).map(Some),
    };
    Some(Days { from: end(from)?, until: end(until)? }).filter(|days| !days.is_empty())
}

/// One day, or two with a slash between them.
fn run_of(text: &str, written: Date) -> Option<Days> {
    let (from, until) = text.split_once('/').unwrap_or((text, text));
    days_of(from, until, written).filter(|days| !days.is_all())
}

/// The days and the closed days that the writer gives. `None` if any is impossible.
fn given(item: &Answered, kind: Kind, written: Date) -> Option<(Days, BTreeSet<Date>)> {
    let mut days = days_of(&item.from, &item.until, written)?;
    let mut closed = BTreeSet::new();
    for run in item.closed.iter().filter(|_| kind == Kind::Closure).take(Item::CLOSED_MAX) {
        let run = run_of(run, written).filter(|run| run.from.is_some() && run.until.is_some())?;
        closed.extend(each_day(Days { from: run.from.max(Some(written)), ..run }));
    }
    if !closed.is_empty() {
        days.from = days.from.into_iter().chain(closed.first().copied()).min();
        days.until = days.until.max(closed.last().copied().filter(|_| item.weekly.is_empty()));
    }
    Some((days, closed.into_iter().take(Item::CLOSED_MAX).collect()))
}

fn instruction(note: &Note, words: &str, answered: &Answered, language: Option<&str>) -> ReadItem {
    // impossible days mustn't make a setting last
    let Some(days) = days_of(&answered.from, &answered.until, note.written) else {
        return ReadItem::Instruction(Days::ALL, Settings::default());
    };
    let sets = settings::named(words, answered, language);
    let days = if sets.is_empty() { days } else { settings::days(words, days, language, note.written) };
    ReadItem::Instruction(days, sets)
}

fn for_customers(
    note: &Note,
    words: &str,
    kind: Kind,
    answered: &Answered,
    language: Option<&str>,
    business: &str,
) -> Item {
    let written = note.written;
    let mut item = Item { note: Some(note.id), ..Item::new(kind, written, Days::ALL, ReadBy::Writer) };
    let text = Some(shortened(&answered.ask, Item::QUESTION_MAX)).filter(|text| !text.is_empty());
    if kind == Kind::Review {
        return Item { question: text.map(|text| Question { text: Some(text), choices: Vec::new() }), ..item };
    }
    let given = given(answered, kind, written);
    let is_possible = given.is_some();
    (item.days, item.closed) = given.unwrap_or_default();
    item.weekly = answered.weekly.iter().copied().filter(|_| kind == Kind::Closure).collect();

    let reading = days::read(words, language, written);
    let other = other_days(&item, &reading, business);
    if text.is_some() || !is_possible || other.is_some() || !has_named_weekday(&item, words, &reading, language) {
        let offered = answered.choices.iter().take(Item::CHOICES_MAX).filter_map(|run| run_of(run, written));
        let mut choices: Vec<Days> = Vec::new();
        for choice in [item.days].into_iter().chain(other).chain(offered) {
            if !choice.is_all() && !choice.is_over(written) && !choices.contains(&choice) {
                choices.push(choice);
            }
        }
        choices.truncate(Item::CHOICES_MAX);
        item.question = Some(Question { text, choices });
    }
    // a thank-you for last Saturday is news for this week
    if item.days.is_over(written) {
        item.days = Days { from: None, until: item.question.is_none().then(|| week_end(written)) };
    }
    if item.question.is_none() {
        if let Answer::These(Period { from, until }) = reading.period() {
            let both = Days { from: item.days.from.or(from), until: item.days.until.or(until) };
            let is_usable = !both.is_empty()
                && !both.is_over(written)
                && both.from.max(both.until) <= Some(Item::latest_end(written));
            item.days = if is_usable { both } else { item.days };
        }
        item.days.until = item.days.until.or_else(|| usual_end(words, &item));
    }
    item
}

/// The days that the reader of days is certain of, if the item has others.
fn other_days(item: &Item, reading: &days::Reading<'_>, business: &str) -> Option<Days> {
    if item.kind == Kind::Closure {
        let Answer::These(closure) = reading.closed(business) else { return None };
        let differs = closure.weekly.is_empty() && item.weekly.is_empty() && closure.days != item.closed;
        return differs.then(|| span(&closure.days));
    }
    let Answer::These(Period { from, until }) = reading.period() else { return None };
    let differ = |one: Option<Date>, other: Option<Date>| one.zip(other).is_some_and(|(one, other)| one != other);
    // what has begun already may start on any earlier day
    let ahead = |from: Option<Date>| from.map(|from| from.max(item.written));
    (differ(ahead(from), ahead(item.days.from)) || differ(until, item.days.until)).then_some(Days { from, until })
}

/// Whether one of the weekdays that the words name, if any, is that of one of the item's days.
fn has_named_weekday(item: &Item, words: &str, reading: &days::Reading<'_>, language: Option<&str>) -> bool {
    if item.days.is_all() || !item.weekly.is_empty() {
        return true;
    }
    let is_undated = |at: usize| {
        let mut mentions = reading.mentions().iter();
        mentions.any(|one| one.span.contains(&at) && matches!(one.meaning, Meaning::Habit | Meaning::Past))
    };
    let named = meaning::values(words, language).into_iter().fold(0, |all, found| match found.value {
        Value::Weekdays(days) if !is_undated(found.span.start) => all | days,
        _ => all,
    });
    // "back on Monday" names only the reopening, but "Friday the 14th" must be one day
    let last_closed =
        item.closed.last().copied().filter(|_| item.closed.len() > 1 || !words.contains(char::is_numeric));
    let reopening =
        each_day(Days { from: last_closed, until: last_closed.map(|day| day.saturating_add(REOPENING_DAYS.days())) });
    let mut own =
        [item.days.from, item.days.until].into_iter().flatten().chain(item.closed.iter().copied()).chain(reopening);
    named == 0 || own.any(|day| named & (1_u8 << day.weekday().to_monday_zero_offset()) != 0)
}

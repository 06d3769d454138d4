//! What a correction of an item means for the texts of its posts.

use std::collections::BTreeSet;

use days::{Form, Guess, Meaning, Mention, Period};
use domain::days::Days;
use domain::document::news::News;
use facts::values::{follows, read};
use jiff::civil::Date;
use meaning::{Fact, Kind, Span, Unit, Value};

use super::{is_usual_end, span};

/// Replaces the owner's sentences, and the prices, times and days that a correction changed. Where the new value isn't certain,
/// the old one stays and is [outdated](Self::outdated_in). Applying it twice changes no more than once.
#[derive(Debug)]
pub struct Rewording {
    /// The old and the new words: all of them, then each sentence.
    passages: Vec<(String, String)>,
    /// The values that the words have lost, each with the spelling of its successor.
    values: Vec<(Value, Option<String>)>,
    /// The first and last days that have moved, each with its successor.
    moved: Vec<(Date, Option<Date>)>,
    /// The days that a post may name now.
    days: BTreeSet<Date>,
    /// The words that a question was about, if its answer is another day than they name.
    misnamed: Vec<String>,
    /// The days that other items have too. A post that names one may mean either.
    shared: BTreeSet<Date>,
    is_english: bool,
}

enum Change {
    Replaced(String),
    Outdated,
}

pub(super) fn is_same(one: &Value, other: &Value) -> bool {
    one.kind() == other.kind() && follows(one, other) && follows(other, one)
}

pub(super) fn spelling<'a>(text: &'a str, found: &Fact) -> &'a str {
    text.get(found.span.clone()).unwrap_or_default()
}

/// Whether its words mean the same wherever they stand, as the "5" of "5–7 pm" doesn't.
fn stands_alone(words: &str, value: &Value) -> bool {
    !matches!(value.kind(), Kind::Number | Kind::Period)
        && read(words, None).iter().any(|one| is_same(&one.value, value))
}

pub(super) fn names(value: &Value, day: Date) -> bool {
    match *value {
        Value::Date { month, day: Some(number), ambiguous } => {
            let own = (u32::from(day.month().unsigned_abs()), u32::from(day.day().unsigned_abs()));
            own == (month, number) || (ambiguous && own == (number, month))
        }
        Value::Weekdays(days) => days == 1 << day.weekday().to_monday_zero_offset(),
        _ => false,
    }
}

/// Whether it is the bare number of this day of the month.
pub(super) fn is_number_of(text: &str, found: &Fact, day: Date) -> bool {
    found.value.kind() == Kind::Number && spelling(text, found).parse() == Ok(day.day())
}

/// The date that a bare number is part of, in a language that only the reader of days knows: the "20" of "al 20 gennaio".
fn as_date(text: &str, found: &Fact, guesses: &[Guess]) -> Option<Value> {
    let is_around = |guess: &&Guess| matches!(guess.form, Form::Date { .. }) && guess.span.contains(&found.span.start);
    let (first, last) = *guesses.iter().find(is_around)?.readings.first()?;
    let mut named = [first, last].into_iter().filter(|day| is_number_of(text, found, *day));
    let day = named.next()?;
    let month = u32::from(day.month().unsigned_abs());
    let date = Value::Date { month, day: Some(u32::from(day.day().unsigned_abs())), ambiguous: false };
    named.all(|other| other == day).then_some(date)
}

/// Whether the `value` is the bare number of a first or last day that stays, as the "14" of "dal 14 al 20" when the end moves.
fn is_unmoved_day(value: &Value, old: &News, new: &News) -> bool {
    let before = old.item.days;
    let after = new.item.days;
    let (stays, moved) = match (before.from == after.from, before.until == after.until) {
        (true, false) => (before.from, before.until),
        (false, true) => (before.until, before.from),
        _ => return false,
    };
    let Some(number) = stays.map(Date::day).filter(|number| Some(*number) != moved.map(Date::day)) else {
        return false;
    };
    // the same number may also have been a price or an amount
    let digits = number.to_string();
    let is_still_said = old.text.matches(&digits).count() <= new.text.matches(&digits).count();
    *value == Value::Amount(f64::from(number), Unit::None) && is_still_said && old.item.closed == new.item.closed
}

/// The days that its posts may name. The usual week is none of them.
fn told_days(news: &News) -> Days {
    if !news.item.closed.is_empty() {
        return span(&news.item.closed);
    }
    let is_named = |until: Date| {
        let guesses = days::read(&news.text, None, news.item.written).guesses();
        let value = |found: Fact| as_date(&news.text, &found, &guesses).unwrap_or(found.value);
        read(&news.text, None).into_iter().map(value).any(|value| names(&value, until))
    };
    let is_told = |until: &Date| !is_usual_end(&news.item, *until) || is_named(*until);
    Days { until: news.item.days.until.filter(is_told), ..news.item.days }
}

/// Its first, last and closed days.
fn own_days(news: &News) -> BTreeSet<Date> {
    let Days { from, until } = told_days(news);
    from.into_iter().chain(until).chain(news.item.closed.iter().copied()).collect()
}

/// What it means, or may mean.
pub(super) fn periods(mention: &Mention) -> &[Period] {
    match &mention.meaning {
        Meaning::Days(period) => std::slice::from_ref(period),
        Meaning::Unclear(choices) => choices,
        Meaning::Habit | Meaning::Past => &[],
    }
}

fn passages(old: &str, new: &str) -> Vec<(String, String)> {
    let sentences = |text: &str| {
        let all = meaning::sentences(text).into_iter().filter_map(|span| text.get(span));
        Vec::from_iter(all.map(|sentence| sentence.trim().to_owned()))
    };
    let before = sentences(old);
    let after = sentences(new);
    let mut pairs = vec![(old.to_owned(), new.to_owned())];
    if before.len() == after.len() {
        pairs.extend(before.into_iter().zip(after));
    }
    pairs.retain(|(old, new)| old != new && old.contains(' '));
    pairs
}

/// Values of one kind keep their order. If there are more or fewer now, or an old one is still there, none has a successor.
pub(super) fn lost_values(old: &str, new: &str) -> Vec<(Value, Option<String>)> {
    let before = read(old, None);
    let after = read(new, None);
    let stays = |found: &Fact| after.iter().any(|other| is_same(&other.value, &found.value));
    let mut lost = Vec::new();
    for found in &before {
        let is_like = |other: &&Fact| other.value.comparable(&found.value);
        let olds: Vec<&Fact> = before.iter().filter(is_like).collect();
        let news: Vec<&Fact> = after.iter().filter(is_like).collect();
        if olds.len() != news.len() {
            lost.extend((!stays(found)).then(|| (found.value.clone(), None)));
            continue;
        }
        let changed = Vec::from_iter(olds.into_iter().zip(news).filter(|(old, new)| !is_same(&old.value, &new.value)));
        let mut own = changed.iter().filter(|(old, _)| is_same(&old.value, &found.value)).map(|(_, new)| *new);
        let Some(next) = own.next() else { continue };
        let is_certain =
            own.all(|other| is_same(&other.value, &next.value)) && !changed.iter().any(|(old, _)| stays(old));
        let words = spelling(new, next);
        lost.push((found.value.clone(), (is_certain && stands_alone(words, &next.value)).then(|| words.to_owned())));
    }
    lost
}

fn numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter(|digits| !digits.is_empty())
}

/// The unclear words of `old` whose weekday or day of the month is none of these `days`.
fn misnamed(old: &News, days: &BTreeSet<Date>) -> Vec<String> {
    let is_wrong = |words: &&str| {
        let values = read(words, None);
        let is_weekday = |found: &&Fact| matches!(found.value, Value::Weekdays(named) if named.is_power_of_two());
        let has_wrong_weekday =
            values.iter().filter(is_weekday).any(|found| !days.iter().any(|day| names(&found.value, *day)));
        let is_day = |digits: &str| days.iter().any(|day| digits.parse() == Ok(day.day()));
        has_wrong_weekday || (numbers(words).next().is_some() && !numbers(words).any(is_day))
    };
    let reading = days::read(&old.text, None, old.item.written);
    let unclear = reading.mentions().iter().filter(|mention| matches!(mention.meaning, Meaning::Unclear(_)));
    unclear.filter_map(|mention| old.text.get(mention.span.clone())).filter(is_wrong).map(str::to_owned).collect()
}

/// The words of a text that count from its `day`, each with the first and the last day that they mean.
fn relative_days(text: &str, day: Date) -> Vec<(&str, BTreeSet<Date>)> {
    let reading = days::read(text, None, day);
    let relative = reading.mentions().iter().filter(|mention| mention.is_relative);
    let with_ends = relative.filter_map(|mention| match &mention.meaning {
        Meaning::Days(period) => {
            Some((text.get(mention.span.clone())?, period.from.into_iter().chain(period.until).collect()))
        }
        _ => None,
    });
    with_ends.collect()
}

/// The `part` of a text, with those of the `edits` that are inside it.
fn edited(text: &str, part: &Span, edits: &[(Span, String)]) -> String {
    let mut reworded = String::new();
    let mut at = part.start;
    for (place, new) in edits.iter().filter(|(place, _)| place.end <= part.end) {
        if let Some(before) = text.get(at..place.start) {
            reworded.extend([before, new.as_str()]);
            at = place.end;
        }
    }
    reworded + text.get(at..part.end).unwrap_or_default()
}

/// Whether the `words` disagree on this `day`, as "tomorrow" does with any date but the next.
fn disagree(words: &str, day: Date) -> bool {
    let reading = days::read(words, None, day);
    reading.mentions().iter().any(|one| one.is_relative && matches!(one.meaning, Meaning::Unclear(_)))
}

/// The words for the day `old`, for the day `new`. Another weekday or month is only known in English,
/// whose "April" or "oct" other languages have too.
pub(super) fn respelled(words: &str, value: &Value, old: Date, new: Date, is_english: bool) -> Option<String> {
    let renamed = |words: &str, formats: [&str; 2]| {
        let capitalised = formats.into_iter().map(|format| [old, new].map(|day| day.strftime(format).to_string()));
        let mut names = capitalised.flat_map(|names| [names.clone(), names.map(|name| name.to_lowercase())]);
        let has = |name: &str| words.split(|letter: char| !letter.is_alphabetic()).any(|word| word == name);
        names.find(|[old, _]| has(old)).map(|[old, new]| words.replacen(&old, &new, 1))
    };
    if value.kind() == Kind::Weekday {
        return renamed(words, ["%A", "%a"]);
    }
    let words = if old.month() == new.month() {
        words.to_owned()
    } else {
        renamed(words, ["%B", "%b"]).filter(|_| is_english)?
    };
    let mut own = numbers(&words).filter(|digits| digits.parse() == Ok(old.day()));
    let digits = own.next().filter(|_| own.next().is_none() && old.year() == new.year())?;
    let (before, after) = words.split_once(digits).filter(|_| words.matches(digits).count() == 1)?;
    let ending = |day: Date| match (day.day() / 10, day.day() % 10) {
        (1, _) | (_, 0 | 4..) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        _ => "rd",
    };
    Some(match after.strip_prefix(ending(old)) {
        Some(rest) => format!("{before}{}{}{rest}", new.day(), ending(new)),
        None => format!("{before}{}{after}", new.day()),
    })
}

/// Whether the `words` of a post for this `day` are true of the `new` news, and weren't of the `old`.
pub fn restores(old: &News, new: &News, words: &str, day: Date) -> bool {
    let back = Rewording::new(new, old);
    let days = Rewording::new(old, new).days;
    // a week later, "this Wednesday" is still wrong
    let means_other_days = relative_days(words, day).iter().any(|(_, ends)| ends.is_disjoint(&days));
    !means_other_days && (back.applied_to(words, day) != words || !back.outdated_in(words, day, day).is_empty())
}

impl Rewording {
    pub fn new(old: &News, new: &News) -> Self {
        let now = told_days(new);
        let is_answered = old.item.question.is_some() && new.item.question.is_none();
        let choices = old.item.question.iter().filter(|_| is_answered).flat_map(|question| question.choices.clone());
        let mut moved = Vec::new();
        for before in [told_days(old)].into_iter().chain(choices) {
            // one day has no successor in a run of days
            let is_one_day = |days: Days| days.from == days.until;
            let successor = |day: Option<Date>| day.filter(|_| !is_one_day(before) || is_one_day(now));
            let ends = [(before.from, now.from), (before.until, now.until)].into_iter().filter(|(old, new)| old != new);
            moved.extend(ends.filter_map(|(old, new)| Some((old?, successor(new)))));
        }
        let days = own_days(new);
        let mut values = lost_values(&old.text, &new.text);
        values.retain(|(value, _)| !is_unmoved_day(value, old, new));
        Self {
            passages: passages(&old.text, &new.text),
            values,
            misnamed: if is_answered && old.text == new.text { misnamed(old, &days) } else { Vec::new() },
            moved,
            days,
            shared: BTreeSet::new(),
            is_english: true,
        }
    }

    /// For texts in this language, such as `de`, instead of English.
    #[must_use]
    pub fn in_language(self, language: &str) -> Self {
        Self { is_english: language == "en", ..self }
    }

    /// It replaces no day that one of the `others` has too.
    #[must_use]
    pub fn beside<'a>(self, others: impl IntoIterator<Item = &'a News>) -> Self {
        Self { shared: others.into_iter().flat_map(own_days).collect(), ..self }
    }

    /// `None` if the value, which is spelled as `words`, is still right.
    fn change(&self, value: &Value, words: &str) -> Option<Change> {
        let moved =
            self.moved.iter().find(|(old, new)| names(value, *old) && !new.is_some_and(|new| names(value, new)));
        let is_a_new_day = self.days.iter().any(|day| names(value, *day));
        let of_days = moved
            .filter(|_| !is_a_new_day)
            .and_then(|(old, new)| respelled(words, value, *old, (*new)?, self.is_english));
        let lost = self.values.iter().find(|(old, _)| is_same(old, value));
        let of_words = lost.and_then(|(_, new)| new.clone()).filter(|_| stands_alone(words, value));
        // the likelier days of a question may be the answer
        let has_moved = moved.is_some_and(|(old, _)| !self.days.contains(old) || self.days.len() > 1);
        let is_shared = moved.is_some_and(|(old, _)| self.shared.contains(old));
        let replaced = of_days.or(of_words).filter(|_| !is_shared).map(Change::Replaced);
        replaced.or_else(|| (has_moved || lost.is_some()).then_some(Change::Outdated))
    }

    /// A weekday comes every week, so it is replaced only where its `mention` certainly means a day that has moved.
    fn change_of_weekday(&self, value: &Value, words: &str, mention: Option<&Mention>) -> Option<Change> {
        let change = self.change(value, words)?;
        let Some(mention) = mention else { return Some(Change::Outdated) };
        let ends = periods(mention).iter().flat_map(|period| [period.from, period.until]).flatten();
        let meant = BTreeSet::from_iter(ends.filter(|day| names(value, *day)));
        let has_moved = self.moved.iter().any(|(old, _)| meant.contains(old));
        let was_in_words = self.values.iter().any(|(old, _)| is_same(old, value));
        let is_dated = !mention.is_relative && !meant.is_empty();
        match mention.meaning {
            Meaning::Days(_) if has_moved && meant.len() == 1 => Some(change),
            _ if is_dated && !has_moved => None,
            Meaning::Days(_) | Meaning::Habit | Meaning::Past if !has_moved && !was_in_words => None,
            _ => Some(Change::Outdated),
        }
    }

    /// Rewords a `text` for this `day` with the `passages`, and its other parts value by value. Adds the words that stay though
    /// they are `outdated`. It will be read on `new_day`.
    fn apply(
        &self,
        text: &str,
        days @ (day, new_day): (Date, Date),
        passages: &[(String, String)],
        outdated: &mut BTreeSet<String>,
    ) -> String {
        if let Some(((old, new), rest)) = passages.split_first() {
            // where the new words only add to the old ones, a text may have them already
            let found = if new.contains(old.as_str()) && text.contains(new.as_str()) { new } else { old };
            let continues = |(at, _): (usize, &str)| {
                let after = text.get(at + found.len()..).unwrap_or_default();
                let digits = after.strip_prefix(['.', ',']).filter(|rest| rest.starts_with(char::is_numeric));
                found.ends_with(char::is_alphanumeric) && digits.unwrap_or(after).starts_with(char::is_alphanumeric)
            };
            if text.match_indices(found.as_str()).any(continues) {
                return self.apply(text, days, rest, outdated);
            }
            return Vec::from_iter(text.split(found.as_str()).map(|part| self.apply(part, days, rest, outdated)))
                .join(new);
        }
        let mut edits = Vec::new();
        let reading = days::read(text, None, day);
        let guesses = reading.guesses();
        for found in read(text, None) {
            let words = spelling(text, &found);
            let change = if matches!(found.value, Value::Weekdays(named) if named.is_power_of_two()) {
                let mention = reading.mentions().iter().find(|mention| mention.span.contains(&found.span.start));
                self.change_of_weekday(&found.value, words, mention)
            } else {
                let of_date = as_date(text, &found, &guesses).and_then(|date| self.change(&date, words));
                of_date.or_else(|| self.change(&found.value, words))
            };
            let is_free = edits.last().is_none_or(|(last, _): &(Span, String)| last.end <= found.span.start);
            match change {
                Some(Change::Replaced(new)) if is_free => edits.push((found.span.clone(), new)),
                Some(_) => outdated.extend([words.to_owned()]),
                None => {}
            }
        }
        for mention in reading.mentions().iter().filter(|mention| mention.is_relative) {
            let words = text.get(mention.span.clone()).unwrap_or_default();
            let reworded = edited(text, &mention.span, &edits);
            if reworded != words && disagree(&reworded, new_day) {
                edits.retain(|(place, _)| !mention.span.contains(&place.start));
                outdated.insert(words.to_owned());
            }
        }
        edited(text, &(0..text.len()), &edits)
    }

    /// The `text` was written for this `day`.
    pub fn applied_to(&self, text: &str, day: Date) -> String {
        self.moved_to(text, day, day)
    }

    /// The `text` was written for this `day`, and goes out on `new_day`.
    pub fn moved_to(&self, text: &str, day: Date, new_day: Date) -> String {
        self.apply(text, (day, new_day), &self.passages, &mut BTreeSet::new())
    }

    /// The words of a `text` for this `day` that are wrong once the correction is applied, if it then goes out on `new_day`.
    pub fn outdated_in(&self, text: &str, day: Date, new_day: Date) -> BTreeSet<String> {
        let mut outdated = BTreeSet::new();
        let reworded = self.apply(text, (day, new_day), &self.passages, &mut outdated);
        outdated.extend(self.misnamed.iter().filter(|words| reworded.contains(words.as_str())).cloned());
        // "tomorrow" and "this Friday" name a day by the post's own
        let is_gone = |end: &Date| !self.days.contains(end) && self.moved.iter().any(|(old, _)| old == end);
        let meant = Vec::from_iter(relative_days(text, day).into_iter().flat_map(|(_, ends)| ends));
        if new_day == day && !meant.iter().any(is_gone) {
            return outdated;
        }
        let kept = meant.into_iter().filter(|end| !is_gone(end) && !self.days.contains(end));
        let right: BTreeSet<Date> =
            kept.map(|end| if end == day { new_day } else { end }).chain(self.days.iter().copied()).collect();
        let is_wrong = |end: &Date| !right.contains(end) && (*end > new_day || is_gone(end));
        for (words, ends) in relative_days(&reworded, new_day) {
            outdated.extend((ends.is_disjoint(&right) || ends.iter().any(is_wrong)).then(|| words.to_owned()));
        }
        if new_day != day {
            let reading = days::read(&reworded, None, new_day);
            let is_unclear = |one: &&Mention| one.is_relative && matches!(one.meaning, Meaning::Unclear(_));
            let unclear = reading.mentions().iter().filter(is_unclear);
            outdated.extend(unclear.filter_map(|one| reworded.get(one.span.clone())).map(str::to_owned));
        }
        outdated
    }
}

//! Finds the groups of words that name days, without a calendar.

use std::ops::Range;

use jiff::civil::Weekday;

use crate::numbers::{FILLERS, LEADS, RANGE};
use crate::tokens::{Form, Kind, Sentence, before};
use crate::words::Unit;
use crate::words::Word::{self, *};

/// The value of the word at a position, if it is of this class.
macro_rules! value {
    ($sentence:expr, $at:expr, $class:path) => {
        $sentence.words($at).iter().find_map(|word| if let $class(value) = word { Some(*value) } else { None })
    };
}

const WHICH: [Word; 5] = [This, Coming, Next, AfterNext, Last];

/// What is said of one day, or of one weekend, week or month.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Day {
    pub tokens: Range<usize>,
    /// Whether it ends a range that starts at the day before it.
    pub ends_range: bool,
    pub weekday: Option<Weekday>,
    pub is_weekend: bool,
    pub number: Option<i8>,
    pub month: Option<i8>,
    pub year: Option<i16>,
    pub is_month_first: bool,
    pub can_swap: bool,
    /// One of `WHICH`, for a weekday, a weekend or a month.
    pub which: Option<Word>,
    /// So many days, weeks, months or years from now.
    pub frame: Option<(Unit, i16)>,
    /// `Rest` or `End`.
    pub edge: Option<Word>,
}

impl Day {
    pub fn is_in_week(&self) -> bool {
        (self.weekday.is_some() || self.is_weekend) && self.number.is_none()
    }

    /// A weekday or a weekend, and nothing that says which.
    pub fn is_bare(&self) -> bool {
        self.is_in_week() && self.which.is_none() && self.frame.is_none() && self.month.is_none()
    }

    /// A whole week, month or year.
    pub fn is_long(&self) -> bool {
        !self.is_in_week() && self.number.is_none() && !matches!(self.frame, Some((Unit::Day, _)))
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum What {
    Days(Vec<Day>),
    /// With the word that places it: `For`, `Next`, `Last`, `In`, `Ago` or `Left`.
    Length(i16, Unit, Word),
    Habit(Vec<Weekday>),
    Occasion,
}

#[derive(Debug, Clone)]
pub struct Group {
    pub tokens: Range<usize>,
    pub what: What,
    /// `From` or `Until`.
    pub lead: Option<Word>,
    /// A word that could change it is left unread.
    pub is_doubtful: bool,
}

impl Group {
    pub fn days(&self) -> &[Day] {
        if let What::Days(days) = &self.what { days } else { &[] }
    }

    pub fn is_bare(&self) -> bool {
        !self.days().is_empty() && self.days().iter().all(Day::is_bare)
    }

    pub fn is_range(&self) -> bool {
        self.days().iter().any(|day| day.ends_range)
    }

    pub fn weekdays(&self) -> Vec<Weekday> {
        let mut weekdays: Vec<Weekday> = Vec::new();
        for day in self.days() {
            let last = day.weekday.unwrap_or(Weekday::Sunday);
            let start = weekdays.last().filter(|_| day.ends_range).map(|previous| previous.next());
            let first = start.or(day.weekday).unwrap_or(Weekday::Saturday);
            weekdays.extend(first.cycle_forward().take_while(|weekday| *weekday != last).chain([last]));
        }
        weekdays
    }
}

impl Sentence {
    pub fn groups(&self, is_request: bool) -> Vec<Group> {
        let mut groups: Vec<Group> = Vec::new();
        let mut at = 0;
        while at < self.tokens.len() {
            let found = self.length(at).or_else(|| self.habit(at)).or_else(|| self.days(at, is_request));
            let Some((end, what)) = found.or_else(|| self.occasion(at)) else {
                at += 1;
                continue;
            };
            let free = groups.last().map_or(0, |previous| previous.tokens.end);
            groups.push(self.with_lead(Group { tokens: at..end, what, lead: None, is_doubtful: self.is_cut }, free));
            at = end;
        }
        self.share_frame(&mut groups);
        let is_read = |at: usize| groups.iter().any(|group| group.tokens.contains(&at));
        let doubts = Vec::from_iter(groups.iter().map(|group| self.has_unread_neighbour(group, is_read)));
        for (group, is_doubtful) in groups.iter_mut().zip(doubts) {
            group.is_doubtful |= is_doubtful;
        }
        groups
    }

    fn which(&self, at: usize) -> Option<Word> {
        WHICH.into_iter().find(|which| self.is(at, &[*which]))
    }

    /// One that follows its noun, as in "lundi prochain" and "the week after next".
    fn which_after(&self, at: usize) -> Option<Word> {
        let follows = self.is_romance() && !self.is_weekday(at + 1) && !self.is_unit(at + 1);
        self.which(at)
            .filter(|which| *which != This && (follows || (*which == AfterNext && self.language == Some("en"))))
    }

    /// "For two weeks", "the next 3 days", "in three days", "2 days left".
    fn length(&self, start: usize) -> Option<(usize, What)> {
        const PLACES: [Word; 6] = [Left, Ago, Next, Coming, Last, In];
        let mut at = if self.is(start, &[For, In, Ago, Left]) { self.skip(start + 1, &[Article]) } else { start };
        at += usize::from(self.which(at).is_some());
        let count = match self.kind(at)? {
            Kind::Number(count @ 1..=400, Form::Plain) if !self.is_day(at) => count,
            _ if self.is(at, &[Word::Unit(Unit::Fortnight)]) && at > start => {
                at -= 1;
                1
            }
            _ => value!(self, at, Count)?,
        };
        at += 1 + usize::from(self.which(at + 1).is_some());
        let unit = value!(self, at, Word::Unit)?;
        let end = at + 1 + usize::from(self.is(at + 1, &[Ago, Left]) || self.which_after(at + 1).is_some());
        let place = PLACES.into_iter().find(|place| self.has(start..end, &[*place])).unwrap_or(For);
        Some((end, What::Length(count, unit, if place == Coming { Next } else { place })))
    }

    /// "Mondays and Tuesdays".
    fn habit(&self, start: usize) -> Option<(usize, What)> {
        let of =
            |at: usize| self.words(at).iter().filter_map(|word| if let Habit(day) = word { Some(*day) } else { None });
        let mut weekdays = Vec::from_iter(of(start));
        let mut end = start + 1;
        while let Some(previous) = weekdays.last().copied().filter(|_| self.is(end, &[And, Comma, Dash, To, Until])) {
            let next = self.skip(end + 1, &[Article, On, Usual]);
            let Some(last) = of(next).next() else { break };
            if self.is(end, &RANGE) {
                weekdays.extend(previous.next().cycle_forward().take_while(|day| *day != last));
            }
            weekdays.extend(of(next));
            end = next + 1;
        }
        (!weekdays.is_empty()).then_some((end, What::Habit(weekdays)))
    }

    fn occasion(&self, at: usize) -> Option<(usize, What)> {
        let day = || (at + 2..at + 5).find(|end| self.is(*end, &[Word::Unit(Unit::Day)]) && self.is_unknown(end - 1));
        let last = if self.is(at, &[Occasion]) { at } else { self.is(at, &[Greeting]).then(day)?? };
        Some((last + 1, What::Occasion))
    }

    /// "Next week", "la semaine prochaine".
    pub fn frame(&self, at: usize) -> Option<(usize, (Unit, i16))> {
        let ahead = self.which(at).zip(value!(self, at + 1, Word::Unit));
        let (which, unit) = ahead.or_else(|| self.which_after(at + 1).zip(value!(self, at, Word::Unit)))?;
        let step = match which {
            Last => -1,
            This => 0,
            AfterNext => 2,
            _ => 1,
        };
        matches!(unit, Unit::Week | Unit::Month | Unit::Year).then_some((at + 2, (unit, step)))
    }

    /// Adds the part at `at` to `day` if it has room for it, and returns where the part ends.
    fn part(&self, at: usize, day: &mut Day) -> Option<usize> {
        if let Some((end, frame)) = self.frame(at) {
            let fits = day.frame.is_none() && (frame.0 != Unit::Week || day.month.is_none());
            return fits.then(|| day.frame = Some(frame)).map(|()| end);
        }
        let which = self.which(at);
        let at = at + usize::from(which.is_some());
        let is_first = day.tokens.is_empty();
        let month = value!(self, at, Month).filter(|_| !self.is_weekday(at) || day.number.is_some());
        match self.kind(at)? {
            Kind::Date(date) if self.is_day(at) && day.number.is_none() && day.month.is_none() => {
                day.number = Some(date.day);
                day.month = Some(date.month);
                day.year = date.year;
                let is_day_first = self.language.is_some_and(|code| code != "en") || date.separator == Some('.');
                day.can_swap = date.separator.is_some() && (!is_day_first || date.month > 12);
            }
            Kind::Number(number, _) if self.is_day(at) && day.number.is_none() => {
                day.number = i8::try_from(number).ok();
                day.is_month_first = day.month.is_some();
            }
            Kind::Number(year @ 1900..2200, _) if day.month.is_some() && day.year.is_none() => day.year = Some(year),
            Kind::Word if month.is_some() && day.month.is_none() => {
                let is_alone = day.number.is_none() && !self.is_day(self.skip(at + 1, &[Article]));
                (!is_alone || is_first || day.edge.is_some() || matches!(day.frame, Some((Unit::Year, _))))
                    .then_some(())?;
                day.month = month;
            }
            Kind::Word if self.is_weekday(at) && day.weekday.is_none() && !day.is_weekend => {
                (is_first || !self.is(at, &[Weak]) || self.is(at + 1, &[Comma, Dash]) || day.frame.is_some())
                    .then_some(())?;
                day.weekday = value!(self, at, Word::Weekday);
            }
            Kind::Word if self.is(at, &[Weekend]) && !day.is_in_week() && day.number.is_none() => day.is_weekend = true,
            Kind::Word if is_first && which.is_none() && self.is(at, &[Rest, End]) => {
                day.edge = Some(if self.is(at, &[Rest]) { Rest } else { End });
                let next = self.skip(at + 1, &FILLERS);
                if let Some(unit) = value!(self, next, Word::Unit).filter(|_| self.frame(next).is_none()) {
                    day.frame = Some((unit, 0));
                    return Some(next + 1);
                }
            }
            // in "Montag morgen", it is the morning
            Kind::Word if day.frame.is_none() && (is_first || self.is(at - 1, &[Comma])) => {
                day.frame = Some((Unit::Day, value!(self, at, Offset)?));
            }
            _ => return None,
        }
        let after = self.which_after(at + 1).filter(|_| self.kind(at) == Some(Kind::Word));
        day.which = which.or(after).or(day.which);
        Some(at + 1 + usize::from(after.is_some()))
    }

    fn day(&self, start: usize) -> Option<Day> {
        let mut day = Day { tokens: start..start, ..Day::default() };
        day.tokens.end = self.part(start, &mut day)?;
        loop {
            let end = day.tokens.end;
            let next = self.skip(end + usize::from(self.is(end, &[Comma])), &FILLERS);
            let Some(end) = self.part(next, &mut day) else { break };
            day.tokens.end = end;
        }
        (day.edge.is_none() || day.frame.is_some() || day.month.is_some()).then_some(day)
    }

    /// A day, a range or a list of them.
    fn days(&self, start: usize, is_request: bool) -> Option<(usize, What)> {
        let first = self.day(start)?;
        let mut end = first.tokens.end;
        let is_between = self.is(self.skip_back(start, &FILLERS), &[Between]);
        let mut days = vec![first];
        loop {
            let link = self.skip(end, &[Comma, Time]);
            let has_link = self.is(link, &RANGE) || self.is(link, &[And]);
            let next = self.skip(link + usize::from(has_link), &FILLERS);
            let is_linked = has_link || self.is(end, &[Comma]);
            let Some(mut day) = self.day(next).filter(|_| is_linked) else { break };
            let is_word =
                self.is(next, &[Weak]) && day.tokens.len() == 1 && self.is_unknown(next + 1) && !self.is(link, &RANGE);
            if is_word || self.length(next).is_some() {
                break;
            }
            day.ends_range = self.is(link, &RANGE) || (is_between && days.len() == 1);
            end = day.tokens.end;
            days.push(day);
        }
        let is_meant = match days.as_slice() {
            // in a whole question, "may" is still a verb
            [_] if is_request && (self.tokens.len() <= 3 || !self.is(start, &[Weak])) => true,
            [only] => self.stands_alone(only),
            _ => true,
        };
        is_meant.then(|| (end, What::Days(pair_weekdays(days))))
    }

    /// Whether a single word is meant as a day here. "May", "sun" and "our April menu" aren't.
    fn stands_alone(&self, day: &Day) -> bool {
        let Range { start, end } = day.tokens;
        if matches!(day.frame, Some((Unit::Year, _))) && day.month.is_none() {
            return day.edge.is_some();
        }
        if end - start > 1 || !(self.is(start, &[Weak]) || day.is_long()) {
            return true;
        }
        let has_hours = !day.is_long() && (self.has_hours(end) || self.kind(end) == Some(Kind::Time));
        let follows_number = self.is_figure(before(start)) && !self.is(start, &[Weak]);
        let is_month = day.is_long() && (follows_number || self.is(before(start), &[In, For, Shift, Of, Dash]));
        let is_article = self.is(before(start), &[Article]);
        let is_led = self.is(self.skip_back(start, &[Of]), &LEADS) || self.is(self.skip(end, &[Verb, We]), &[Closed]);
        let is_short_note = start == 0 && self.is(end, &[Closing]);
        has_hours || is_month || is_short_note || (is_led && !is_article)
    }

    /// Whether opening hours such as "9–5" start here.
    pub fn has_hours(&self, at: usize) -> bool {
        let first = self.skip(at, &[Colon, Comma, From, Of, Time, Open]);
        self.is_figure(first)
            && self.is(first + 1, &[Dash, To, Until, Time])
            && self.is_figure(self.skip(first + 2, &[Article]))
    }

    /// Takes in the word that makes it a start or an end. The tokens before `free` belong to another group.
    fn with_lead(&self, mut group: Group, free: usize) -> Group {
        let lead = self.skip_back(group.tokens.start, &FILLERS);
        if self.is(lead, &[From, Until, Between]) && lead >= free && !matches!(group.what, What::Length(..)) {
            group.tokens.start = lead;
            group.lead = [From, Until].into_iter().find(|word| self.is(lead, &[*word]) && !group.is_range());
            group.is_doubtful |= group.days().len() > 1 && !group.is_range();
            group.is_doubtful |= self.is(lead, &[Between]) && !group.is_range();
        }
        if self.is(group.tokens.end, &[Onward]) && !self.is_unknown(group.tokens.end + 1) && group.days().len() == 1 {
            group.is_doubtful |= group.lead.is_none() && self.language == Some("de");
            group.tokens.end += 1;
            group.lead = group.lead.or(Some(From));
        }
        group
    }

    /// Gives the week of "Next week we're closed on Tuesday" to its weekday, and a month to the days that lack one.
    fn share_frame(&self, groups: &mut Vec<Group>) {
        let [one, other] = groups.as_mut_slice() else { return };
        let is_frame = |group: &Group| matches!(group.days(), [only] if only.is_long() && only.edge.is_none());
        let is_first = is_frame(one);
        let opens_sentence = is_first && one.tokens.start <= 1 && self.is(one.tokens.end, &[Comma, Colon]);
        let mut between = one.tokens.end + usize::from(opens_sentence)..other.tokens.start;
        if between.any(|at| self.is(at, &[And, But, Comma, Colon, Dash]) || (!is_first && self.is_unknown(at))) {
            return;
        }
        let (frame, group) = if is_first { (one, other) } else { (other, one) };
        let Some(whole) = frame.days().first().filter(|_| is_frame(frame) && frame.lead.is_none()) else { return };
        let is_week = matches!(whole.frame, Some((Unit::Week, _)));
        let lacks_month = |day: &Day| day.number.is_some() && day.month.is_none() && day.frame.is_none();
        let fits = if is_week { group.is_bare() } else { group.days().iter().all(lacks_month) };
        let What::Days(days) = &mut group.what else { return };
        let Some(day) = days.first_mut().filter(|_| fits) else { return };
        day.frame = whole.frame;
        day.month = whole.month;
        day.year = whole.year;
        // "next week until Wednesday" also has a start
        group.is_doubtful |= group.lead.is_some() || whole.which.is_some();
        if frame.tokens.end == group.tokens.start {
            group.tokens.start = frame.tokens.start;
        }
        groups.remove(usize::from(!is_first));
    }

    /// A number that no group has read.
    fn is_stray(&self, at: usize) -> bool {
        self.is_figure(at) && self.kind(at) != Some(Kind::Time)
    }

    fn has_unread_neighbour(&self, group: &Group, is_read: impl Fn(usize) -> bool) -> bool {
        let Range { start, end } = group.tokens;
        if self.language.is_none() {
            let has_words = (0..self.tokens.len()).any(|at| self.kind(at) == Some(Kind::Word) && !is_read(at));
            return (0..self.tokens.len()).any(|at| self.is_stray(at)) || (has_words && !group.is_range());
        }
        let unread = |at: usize, words: &[Word]| self.is(at, words) && !is_read(at);
        let is_unit = |at: usize| self.is_unit(at) && !is_read(at) && !self.is(at, &[Word::Unit(Unit::Day)]);
        let mut previous = self.skip_back(start, &[Article, Of, On, In]);
        // "mid-April"
        if self.is(previous, &[Dash]) && group.days().iter().all(Day::is_long) {
            previous = before(previous);
        }
        let next = self.skip(end, &FILLERS);
        // "closing early on Friday" doesn't close the day
        let may_have_hour = matches!(group.days(), [only] if !only.is_long() && !only.is_weekend)
            && !self.says(&[Closed, Closing, Not]);
        let is_hour = |at: usize| may_have_hour && self.is(at, &[Hour]);
        (unread(previous, &[Shift, Next, Last, AfterNext, Rest, End, Ago, Until, From, To]) && !is_hour(previous))
            || (unread(end, &[Shift]) && !self.is(end, &[Because, But, Not]) && !is_hour(end))
            || unread(next, &[Next, Last, AfterNext, Ago])
            || is_unit(previous)
            || is_unit(next)
            || self.has_unread_end(group, previous)
            || self.has_unread_part(group, previous)
            || self.says(&[Except])
    }

    /// Whether it may be one end of a range or a list whose other end isn't read.
    fn has_unread_end(&self, group: &Group, previous: usize) -> bool {
        let end = group.tokens.end;
        let ends_hours = self.is(previous.wrapping_sub(2), &RANGE);
        let has_start = self.is(previous, &[Dash, And]) && self.is_stray(before(previous)) && !ends_hours;
        let other = self.skip(end + 1, &FILLERS);
        let is_linked = self.is(end, &[Dash, To, Until, And]) && !group.days().is_empty();
        let has_number = self.is_stray(other) && !self.has_hours(other) && !self.is_unknown(other + 1);
        // "from Monday until the stock is gone"
        has_start || (is_linked && has_number) || (self.is(end, &[Until]) && self.is_unknown(other))
    }

    /// Whether a word beside it may be the rest of its date, or show that it is none.
    fn has_unread_part(&self, group: &Group, previous: usize) -> bool {
        let Range { start, end } = group.tokens;
        let next = self.skip(end, &FILLERS);
        match group.days() {
            // "el veinte de marzo", "the 35th of March", "on May twentieth"
            [only] if only.is_long() && only.frame.is_none() => {
                self.is_stray(previous)
                    || self.is_stray(end)
                    || self.is(before(start), &[Of])
                    || (self.is_unknown(next) && self.is(before(start), &[On, Closed]))
            }
            // "Friday the fifteenth", "venerdì quindici"
            [only] if only.is_bare() => {
                let may_be_number = self.is(end, &[Article]) || (self.is_romance() && self.says(&[Closed]));
                may_be_number && self.is_unknown(next) && next + 1 == self.tokens.len()
            }
            // "3-7-07"
            [_, one, other, ..] => one.ends_range && other.ends_range,
            // "on the 3rd shelf"
            [only] if only.number.is_some() && only.month.is_none() && only.weekday.is_none() => {
                matches!(self.language, Some("en" | "nl")) && (self.is_unknown(end) || self.is(end, &[Of]))
            }
            _ => false,
        }
    }
}

/// Reads "Thursday and Friday, March 21 and 22" as two days.
fn pair_weekdays(mut days: Vec<Day>) -> Vec<Day> {
    let leading = days.iter().take_while(|day| day.is_in_week() && day.weekday.is_some()).count();
    let are_dates = days.iter().skip(leading + 1).all(|day| day.number.is_some() && day.weekday.is_none());
    let is_joint = days.get(leading).is_some_and(|day| day.weekday.is_some() && day.number.is_some());
    if leading == 0 || days.len() != 2 * leading + 1 || !are_dates || !is_joint {
        return days;
    }
    let weekdays = Vec::from_iter(days.iter().filter_map(|day| day.weekday));
    let mut dates = days.split_off(leading);
    for (place, (date, weekday)) in dates.iter_mut().zip(weekdays).enumerate() {
        date.weekday = Some(weekday);
        date.ends_range &= place > 0;
    }
    dates
}

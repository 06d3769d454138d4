//! Reads each group with what stands around it: the tense, a habit, a length, a day of reopening.

use std::ops::Range;

use jiff::civil::{Date, Weekday};

use crate::calendar::{Calendar, Placed, add, add_units, same_meaning};
use crate::grammar::{Day, Group, What};
use crate::numbers::{FILLERS, LEADS};
use crate::tokens::{Kind, Sentence, before};
use crate::words::Unit;
use crate::words::Word::{self, *};
use crate::{Direction, Period};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Role {
    Days,
    /// The first day after a closure.
    Reopening,
    /// The text says that it is over.
    Past,
    Habit(Vec<Weekday>),
}

#[derive(Debug, Clone)]
pub struct Found {
    pub sentence: usize,
    pub group: Group,
    /// The groups of its sentence that gave it its end.
    pub joined: Vec<Group>,
    pub role: Role,
    pub placed: Placed,
    /// When its words mean these days, if they don't always.
    pub valid: Option<Period>,
}

impl Found {
    pub fn groups(&self) -> impl Iterator<Item = &Group> + Clone {
        std::iter::once(&self.group).chain(&self.joined)
    }

    pub fn is_doubtful(&self) -> bool {
        self.group.is_doubtful || self.placed.is_doubtful
    }

    /// With the end that its lead leaves open.
    pub fn open(&self, (first, last): (Date, Date)) -> Period {
        Period {
            from: (self.group.lead != Some(Until)).then_some(first),
            until: (self.group.lead != Some(From)).then_some(last),
        }
    }

    pub fn period(&self) -> Option<Period> {
        self.placed.hull().map(|run| self.open(run))
    }

    pub fn is_over(&self, today: Date) -> bool {
        let has_ended = self.period().and_then(|period| period.until).is_some_and(|last| last < today);
        self.role == Role::Past || (has_ended && !self.is_doubtful())
    }

    pub fn choices(&self, today: Date) -> Vec<Period> {
        let readings = self.placed.hull().into_iter().chain(self.placed.others.iter().copied());
        readings.map(|run| self.open(run)).filter(|period| period.until.is_none_or(|last| last >= today)).collect()
    }

    /// Makes a range of a start.
    fn end_on(&mut self, last: Date) {
        match self.placed.runs.as_mut_slice() {
            [run] if run.0 <= last => run.1 = last,
            _ => self.placed.is_doubtful = true,
        }
        self.group.lead = self.group.lead.filter(|lead| *lead == Until);
    }

    pub fn is_single(&self) -> bool {
        self.group.lead.is_none() && matches!(self.placed.runs.as_slice(), [(first, last)] if first == last)
    }
}

impl Sentence {
    /// Its parts between commas, dashes and "and". A closure's part also ends where the opening starts.
    pub fn clauses<'a>(&self, groups: impl Iterator<Item = &'a Group> + Clone) -> Vec<Range<usize>> {
        let mut clauses = Vec::new();
        let mut start = 0;
        let mut is_closed = false;
        for at in (0..self.tokens.len()).filter(|at| !groups.clone().any(|group| group.tokens.contains(at))) {
            // the Italian "è" looks like "e"
            let is_break = self.is(at, &[Comma, Colon, Dash, And, But])
                && !(self.is(at + 1, &[Closed]) && self.language == Some("it"))
                && !(self.is_figure(before(at)) && self.is_figure(at + 1));
            if is_break || (is_closed && self.is(at, &[Open, Reopen])) {
                clauses.push(start..at);
                start = at + usize::from(is_break);
                is_closed = false;
            }
            is_closed |= self.is(at, &[Closed]);
        }
        clauses.push(start..self.tokens.len());
        clauses.retain(|clause| !clause.is_empty());
        clauses
    }

    /// Whether "closed" or "not open" is at this position.
    pub fn says_closed(&self, at: usize) -> bool {
        let is_denied =
            (at.saturating_sub(3)..at).any(|not| self.is(not, &[Not]) && self.skip(not + 1, &[Verb, We]) == at);
        let is_verb = self.is(at, &[Closing]) && !self.is_unknown(self.skip(at + 1, &[Article, Our]));
        if is_denied { self.is(at, &[Open]) } else { self.is(at, &[Closed]) || is_verb }
    }

    /// In "as the oven was broken we're closed", the past tense has another subject.
    pub fn is_past(&self, clause: &Range<usize>) -> bool {
        clause.clone().rfind(|at| self.is(*at, &[Past])).is_some_and(|at| !self.has(at + 2..clause.end, &[We]))
    }

    /// Whether bare weekdays mean every week.
    fn is_habit(&self, group: &Group, clause: &Range<usize>, has_timetable: bool) -> bool {
        let Range { start, end } = group.tokens;
        let of_month =
            self.is(end, &[Of, In]) && self.is(self.skip(end + 1, &FILLERS), &[Every, Word::Unit(Unit::Month)]);
        let is_usual = self.is(before(start), &[Usual]) || self.has(clause.clone(), &[Every]) || of_month;
        let is_closure = self.has(clause.clone(), &[Closed, Closing]) && !self.has(clause.clone(), &[Offer]);
        let is_listed = has_timetable && (self.has_hours(end) || !clause.clone().any(|at| self.is_unknown(at)));
        let is_week = group.is_range()
            && !is_closure
            && (group.weekdays().len() >= 5 || self.says(&[Open]) || self.has_hours(end));
        group.is_bare() && group.lead.is_none() && (is_usual || is_listed || is_week)
    }
}

/// The groups of all sentences, in order.
pub fn find(sentences: &[Sentence], calendar: Calendar, is_request: bool) -> Vec<Found> {
    let groups = Vec::from_iter(sentences.iter().map(|sentence| sentence.groups(is_request)));
    let all =
        || sentences.iter().zip(&groups).flat_map(|(sentence, own)| own.iter().map(move |group| (sentence, group)));
    let with_hours = all().filter(|(sentence, group)| group.is_bare() && sentence.has_hours(group.tokens.end));
    let has_timetable = with_hours.map(|(_, group)| group.weekdays().len()).sum::<usize>() > 2;
    let has_days = all().any(|(_, group)| !group.days().is_empty());
    let mut reader = Reader { calendar, is_request, has_timetable, found: Vec::new(), closure: None };
    for (index, (sentence, groups)) in sentences.iter().zip(&groups).enumerate() {
        let first = reader.found.len();
        for clause in sentence.clauses(groups.iter()) {
            let is_closure = clause.clone().any(|at| sentence.says_closed(at) && !sentence.is(at, &[Offer]));
            for group in groups.iter().filter(|group| clause.contains(&group.tokens.start)) {
                if !(has_days && is_only_a_name(sentence, group)) {
                    reader.read(index, sentence, &clause, group.clone(), is_closure);
                }
            }
            if is_closure {
                reader.closure = Some(index);
            }
        }
        reader.join_length(first, sentence);
    }
    reader.found
}

/// Whether a holiday only names the days that are given beside it, as in "our Christmas market on 7 December".
fn is_only_a_name(sentence: &Sentence, group: &Group) -> bool {
    let Range { start, end } = group.tokens;
    let next = sentence.skip(end, &[Comma, Article, On]);
    let has_date = sentence.is_day(next) || sentence.is_month(next) || sentence.is_weekday(next);
    let is_listed =
        sentence.is(sentence.skip_back(start, &FILLERS), &[And, To, Closed]) || sentence.is(end, &[And, To, Until]);
    group.what == What::Occasion && group.lead.is_none() && (has_date || !is_listed)
}

struct Reader {
    calendar: Calendar,
    is_request: bool,
    has_timetable: bool,
    found: Vec<Found>,
    /// The last sentence that told of a closure.
    closure: Option<usize>,
}

impl Reader {
    fn read(&mut self, index: usize, sentence: &Sentence, clause: &Range<usize>, group: Group, is_closure: bool) {
        let today = self.calendar.today;
        let only_today = Some(Period { from: Some(today), until: Some(today) });
        let mut found = Found {
            sentence: index,
            group,
            joined: Vec::new(),
            role: Role::Days,
            placed: Placed::default(),
            valid: None,
        };
        match found.group.what.clone() {
            What::Habit(weekdays) => found.role = Role::Habit(weekdays),
            What::Occasion => found.placed.is_doubtful = true,
            What::Length(count, unit, place) => {
                let ahead = add_units(today, count, unit);
                let back = add_units(today, -count, unit);
                let is_past = place == Last || (place == For && self.calendar.direction == Direction::Past);
                found.placed.runs = vec![match place {
                    _ if is_past => (add(back, 1), today),
                    Ago => (back, back),
                    In => (ahead, ahead),
                    Next if !self.is_request => (today, ahead),
                    _ => (today, add(ahead, -1)),
                }];
                // "in two weeks" is no exact day, and "the next two days" may start today or tomorrow
                found.placed.is_doubtful =
                    place == Left || (place == In && unit != Unit::Day) || (place == Next && is_closure);
                if is_past || place == Ago || sentence.is_past(clause) {
                    found.role = Role::Past;
                }
                found.valid = only_today;
                if unit == Unit::Year && !self.is_request && !is_closure {
                    return;
                }
            }
            What::Days(_) if !self.is_request && sentence.is_habit(&found.group, clause, self.has_timetable) => {
                found.role = Role::Habit(found.group.weekdays());
            }
            What::Days(days) => {
                if !self.place(&mut found, &days, sentence, clause, is_closure) {
                    return;
                }
            }
        }
        // "Montag in einer Woche"
        if let Some(previous) = self.found.last_mut().filter(|previous| previous.sentence == index)
            && previous.group.tokens.end == found.group.tokens.start
            && matches!(found.group.what, What::Length(_, _, In))
        {
            previous.placed.is_doubtful = true;
        }
        self.found.push(found);
    }

    /// Returns false if it has become the end of the group before it.
    fn place(
        &mut self,
        found: &mut Found,
        days: &[Day],
        sentence: &Sentence,
        clause: &Range<usize>,
        is_closure: bool,
    ) -> bool {
        let today = self.calendar.today;
        let Range { start, end } = found.group.tokens;
        let is_near = |other: usize| other + 2 >= found.sentence;
        let reopens = !is_closure && self.closure.is_some_and(is_near) && sentence.has(clause.clone(), &[Reopen, Open]);
        let previous =
            self.found.last_mut().filter(|previous| previous.role == Role::Days && is_near(previous.sentence));
        let is_end = found.group.lead == Some(Until)
            && previous.as_ref().is_some_and(|previous| {
                previous.group.lead == Some(From)
                    || (previous.is_single()
                        && previous.sentence == found.sentence
                        && clause.contains(&previous.group.tokens.start))
            });
        let earlier = previous.as_ref().and_then(|previous| previous.placed.hull());
        let is_counted_on = (reopens || is_end) && days.iter().all(|day| day.month.is_none());
        // in "closed until Monday, back Monday", both are the same day
        let overlap = i64::from(previous.as_ref().is_some_and(|previous| previous.group.lead == Some(Until)));
        let after = earlier.filter(|_| is_counted_on).map(|(_, last)| add(last, -overlap));

        let is_ahead = days
            .iter()
            .any(|day| matches!(day.which, Some(Next | Coming)) || day.frame.is_some_and(|(_, step)| step >= 0));
        let is_past_tense = sentence.is_past(clause) && !is_ahead && !self.is_request;
        let looks_back = is_past_tense
            && (is_closure || found.group.lead != Some(Until))
            && days.iter().all(|day| day.month.is_none());
        let direction = if looks_back { Direction::Past } else { self.calendar.direction };
        found.placed =
            Calendar { today, direction, may_be_past: self.calendar.may_be_past || is_past_tense }.place(days, after);
        let Some((first, last)) = found.placed.hull() else { return true };
        found.valid = match previous.as_ref().filter(|_| after.is_some() && found.group.is_bare()) {
            Some(previous) => previous.valid,
            None => same_meaning(days, (first, last), today),
        };
        let names_past = days.iter().all(|day| day.which == Some(Last) || day.frame.is_some_and(|(_, step)| step < 0));
        // "the last week of July"
        let is_of_month = sentence.is(end, &[Of, In]) && !is_past_tense && !self.is_request;
        found.placed.is_doubtful |= names_past && is_of_month;
        let is_history = is_past_tense && (first < today || days.iter().all(Day::is_long));
        if looks_back || is_history || (names_past && !is_of_month && found.group.lead != Some(From)) {
            found.role = Role::Past;
            return true;
        }
        found.placed.is_doubtful |= is_past_tense || is_open_to_doubt(sentence, &found.group, is_closure);
        if found.group.lead.is_none() && found.is_single() && sentence.has(clause.clone(), &[Change]) {
            // "prices go up on 1 April" is a start, and a party that "steigt" on that day isn't
            found.group.lead = Some(From);
            found.placed.is_doubtful = true;
        }
        let is_led =
            sentence.is(before(start), &LEADS) || sentence.is(before(start), &[Article]) || found.group.lead.is_some();
        // "Sunday roast"
        found.placed.is_doubtful |= found.group.is_bare()
            && !is_led
            && !is_closure
            && !reopens
            && sentence.is_unknown(end)
            && sentence.language == Some("en");
        let Some(previous) = previous else { return true };
        if is_end {
            previous.end_on(last);
            previous.placed.is_doubtful |= found.is_doubtful();
            previous.valid = previous.valid.or(found.valid);
            if previous.sentence == found.sentence {
                previous.joined.push(found.group.clone());
            }
            return false;
        }
        if reopens && found.group.days().len() == 1 {
            found.role = Role::Reopening;
            found.group.lead = None;
            reopen(previous, first, found.is_doubtful());
        } else if found.group.is_bare() && found.group.lead.is_none() {
            // "Holidays next week. We're closed on Friday."
            found.placed.is_doubtful |= earlier.is_some_and(|(start, _)| last < start) && !previous.group.is_bare();
        }
        true
    }

    /// Joins "for two weeks" to the start in its sentence, whose groups begin at `first`. Without a start, it is only about
    /// days in a closure or an offer: dough also rests for two days.
    fn join_length(&mut self, first: usize, sentence: &Sentence) {
        let mut own = self.found.split_off(first);
        let is_length = |found: &Found| matches!(found.group.what, What::Length(_, _, For));
        if let Some(at) = own.iter().position(is_length).filter(|_| !self.is_request) {
            let mut length = own.remove(at);
            let is_closure = sentence.says(&[Closed]) || (sentence.says(&[Closing]) && !sentence.says(&[Offer]));
            let is_marked = sentence.is(length.group.tokens.start, &[For]);
            let start = own.iter_mut().find(|found| found.role == Role::Days && !found.placed.runs.is_empty());
            match (start, &length.group.what) {
                (Some(start), What::Length(count, unit, _))
                    if start.group.lead == Some(From) || (start.is_single() && is_closure) =>
                {
                    let first = start.placed.hull().map_or(self.calendar.today, |(first, _)| first);
                    start.end_on(add(add_units(first, *count, *unit), -1));
                    // "two weeks from Monday" is also a day
                    start.placed.is_doubtful |=
                        length.group.is_doubtful || !(is_marked || start.group.tokens.end <= length.group.tokens.start);
                    start.joined.push(length.group);
                }
                (Some(start), _) => {
                    let next = sentence.skip(length.group.tokens.end, &[Shift, On, Of, Article]);
                    let is_beside =
                        next == start.group.tokens.start || length.group.tokens.start == start.group.tokens.end;
                    start.placed.is_doubtful |= start.is_single() && is_beside;
                }
                (None, _) if is_closure || (is_marked && sentence.says(&[Offer])) => {
                    length.placed.is_doubtful |= is_closure;
                    own.insert(at, length);
                }
                (None, _) => {}
            }
            own.retain(|found| !is_length(found) || is_closure || sentence.says(&[Offer]));
        }
        self.found.append(&mut own);
    }
}

/// Whether the words can fairly be read in two ways.
fn is_open_to_doubt(sentence: &Sentence, group: &Group, is_closure: bool) -> bool {
    let [only] = group.days() else {
        // "happy hour Tuesday to Thursday" may be every week
        let has_vague_end = group.days().windows(2).any(|pair| matches!(pair, [one, other] if other.ends_range && one.is_long() != other.is_long() && other.edge.is_none()));
        return has_vague_end || (group.is_bare() && group.is_range() && !is_closure && !sentence.says(&[Offer]));
    };
    match group.lead {
        // "until June" may end with May
        Some(Until) => only.is_long() && only.edge.is_none(),
        Some(_) => only.edge.is_some(),
        None => {
            only.edge == Some(End)
                || (matches!(sentence.kind(group.tokens.end), Some(Kind::Number(13..=31, _)))
                    && only.is_bare()
                    && !sentence.has_hours(group.tokens.end))
        }
    }
}

/// Ends a closure before the `day` of reopening, or doubts it if they don't fit.
fn reopen(closure: &mut Found, day: Date, is_doubtful: bool) {
    let Some((_, last)) = closure.placed.hull() else { return };
    let eve = add(day, -1);
    if closure.group.lead == Some(From) {
        closure.end_on(eve);
        closure.placed.is_doubtful |= is_doubtful;
    } else if day == last && closure.group.lead == Some(Until) {
        closure.placed.runs = vec![(eve, eve)];
    } else if day == last && closure.group.is_range() {
        closure.end_on(eve);
    } else if day <= last {
        closure.placed.is_doubtful = true;
    } else if last < eve && (closure.is_single() || add(last, 3) < eve) {
        // the days between may be closed too
        closure.placed.is_doubtful = true;
        closure.placed.others.extend(closure.placed.hull().map(|(first, _)| (first, eve)));
    }
}

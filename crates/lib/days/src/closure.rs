//! Finds the days on which the whole business is closed.

use std::ops::Range;

use jiff::ToSpan as _;

use crate::calendar::add;
use crate::context::{Found, Role};
use crate::grammar::What;
use crate::tokens::{Kind, Sentence, before};
use crate::words::Word::*;
use crate::words::fold;
use crate::{Answer, Closure, Period, Reading};

/// A longer closure is asked about.
const DAYS_MAX: i64 = 366;

/// What a part of a sentence says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Says {
    Closed,
    /// Closed, but perhaps not the whole business, or not for whole days.
    MaybeClosed,
    /// Nothing but days and their reasons, so it goes with its neighbour.
    OnlyDays,
    /// Days without a subject of their own, which may go with its neighbour.
    MaybeDays,
    /// "Sorry", or the name of a day.
    Nothing,
    Other,
}

struct Clause<'a> {
    sentence: &'a Sentence,
    index: usize,
    tokens: Range<usize>,
    found: Vec<&'a Found>,
}

impl Clause<'_> {
    fn is_in_group(&self, at: usize) -> bool {
        self.found.iter().flat_map(|found| found.groups()).any(|group| group.tokens.contains(&at))
    }

    /// The positions that are neither days nor part of a reason such as "for a wedding".
    fn core(&self) -> Vec<usize> {
        let mut is_reason = false;
        let is_core = |at: &usize| {
            let is_day = self.is_in_group(*at);
            let ends_reason = is_day || self.sentence.is(*at, &[We, Verb, Closed]);
            is_reason = !ends_reason && (is_reason || self.sentence.is(*at, &[Because]));
            !is_day && !is_reason
        };
        self.tokens.clone().filter(is_core).collect()
    }

    fn says(&self, business: &[String]) -> Says {
        let sentence = self.sentence;
        let core = self.core();
        let is_name = |at: usize| sentence.tokens.get(at).is_some_and(|token| business.contains(&token.text));
        let is_thing = |at: &usize| (sentence.is_unknown(*at) || sentence.is(*at, &[Part, Offer])) && !is_name(*at);
        let Some(state) = self
            .tokens
            .clone()
            .find(|at| sentence.says_closed(*at) && (core.contains(at) || !sentence.is(*at, &[Closing])))
        else {
            let is_quiet = |at: &usize| {
                matches!(sentence.kind(*at), Some(Kind::Mark(_)))
                    || sentence.is(*at, &[On, Of, Article, Plain, In, Occasion])
            };
            let has_subject = |at: &usize| {
                is_thing(at) || sentence.is_figure(*at) || sentence.is(*at, &[Open, Reopen, Place, Closed])
            };
            let is_label = sentence.is(self.tokens.end, &[Colon]) && !sentence.says_closed(self.tokens.end + 1);
            return match self.found.last() {
                Some(last) if last.role == Role::Reopening || is_label || sentence.has_hours(last.group.tokens.end) => {
                    Says::Other
                }
                Some(_) if core.iter().all(is_quiet) => Says::OnlyDays,
                Some(_) if !core.iter().any(has_subject) => Says::MaybeDays,
                None if core.len() == self.tokens.len() && core.iter().all(is_quiet) => Says::Nothing,
                _ => Says::Other,
            };
        };
        let subject_start = core.iter().copied().rfind(|at| *at < state && sentence.is(*at, &[We])).unwrap_or(0);
        let object = sentence.skip(state + 1, &[Article, Our, Of]);
        let is_about = |at: &usize| (subject_start..state).contains(at) || *at == object;
        let things = Vec::from_iter(core.iter().copied().filter(is_about).filter(is_thing));
        let is_weak = sentence.is(state, &[Closing]);
        // "20% off", "sale off"
        let is_discount = sentence.is(state, &[Offer]) && !core.iter().any(|at| sentence.is(*at, &[We]));
        let is_past = sentence.is_past(&self.tokens)
            && self.found.iter().all(|found| found.role == Role::Past && !found.group.is_doubtful);
        let is_part = things.iter().any(|at| sentence.is(*at, &[Part]));
        if sentence.is_question
            || is_past
            || is_part
            || is_discount
            || (is_weak && (!things.is_empty() || self.found.is_empty()))
        {
            return Says::Other;
        }
        let is_time = |at: usize| sentence.is(at, &[Time]) || sentence.kind(at) == Some(Kind::Time);
        let is_one_day = self.found.iter().all(|found| found.is_single() || matches!(found.role, Role::Habit(_)));
        let is_within_day = self.tokens.clone().any(|at| is_time(at) && (core.contains(&at) || self.is_in_group(at)));
        if is_within_day && is_one_day {
            return Says::Other;
        }
        let is_unread = |at: &usize| {
            sentence.is_figure(*at)
                || (sentence.is(*at, &[Shift, From, Until, Between]) && !sentence.is(*at, &[Not, Plain, In]))
        };
        let is_unsure = !things.is_empty()
            || self.tokens.clone().any(is_time)
            || core.iter().any(is_unread)
            || sentence.says(&[Maybe])
            || sentence.has(self.tokens.start..state, &[Open])
            || sentence.is(sentence.skip(state + 1, &[Because, Article]), &[Part])
            || self.found.iter().any(|found| self.may_go_on(found, state));
        if is_unsure { Says::MaybeClosed } else { Says::Closed }
    }

    /// Whether some of these days may belong to another statement, as in "closed Monday, Tuesday we bake again".
    fn may_go_on(&self, found: &Found, state: usize) -> bool {
        let Range { start, end } = found.group.tokens;
        let sentence = self.sentence;
        let is_list = matches!(found.group.days(), [_, .., last] if !last.ends_range);
        let is_opening = sentence.is(end, &[Open, Reopen])
            && !(end..end + 4).any(|at| sentence.is_day(at) || sentence.is_weekday(at));
        let goes_on = sentence.is_unknown(end) || sentence.is(end, &[We, Verb, Colon, Offer]) || is_opening;
        // "closed to prepare for Saturday"
        let is_reason = found.group.is_bare() && sentence.is(before(start), &[For]) && before(start) != state + 1;
        (is_list && start > state && goes_on) || is_reason
    }
}

impl Reading<'_> {
    fn clauses(&self) -> Vec<Clause<'_>> {
        let mut clauses = Vec::new();
        let mut rest = self.found.as_slice();
        for (index, sentence) in self.sentences.iter().enumerate() {
            let (own, later) = rest.split_at(rest.partition_point(|found| found.sentence == index));
            rest = later;
            for tokens in sentence.clauses(own.iter().flat_map(Found::groups)) {
                let found = own.iter().filter(|found| tokens.contains(&found.group.tokens.start)).collect();
                clauses.push(Clause { sentence, index, tokens, found });
            }
        }
        clauses
    }

    /// The days from `written` on which it says that the whole business of this name is closed. None if it tells of no
    /// coming closure.
    pub fn closed(&self, business: &str) -> Answer<Closure> {
        let business = Vec::from_iter(
            business.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).map(fold),
        );
        let clauses = self.clauses();
        let mut says = Vec::from_iter(clauses.iter().map(|clause| (clause, clause.says(&business))));
        says.retain(|(_, said)| *said != Says::Nothing);
        let mut closure = Closure::default();
        let mut choices = Vec::new();
        let mut is_unclear = false;
        let mut lacks_days = false;
        for (at, (clause, said)) in
            says.iter().enumerate().filter(|(_, (_, said))| matches!(said, Says::Closed | Says::MaybeClosed))
        {
            let (earlier, rest) = says.split_at(at);
            let leading =
                earlier.iter().rev().take_while(|(other, said)| *said == Says::OnlyDays && other.index == clause.index);
            // in "Saturday: closed, Sunday: 9 to 12", the days come first
            let has_label = clause.found.is_empty() && leading.clone().next().is_some();
            let is_own = |other: &Clause<'_>| !has_label && (clause.found.is_empty() || other.index == clause.index);
            let following = rest.iter().skip(1).take_while(|(other, said)| *said == Says::OnlyDays && is_own(other));
            // "Closed on Friday. Saturday too."
            let next = rest.get(1 + following.clone().count());
            let later =
                rest.iter().skip(1 + following.clone().count()).take_while(|(other, _)| other.index == clause.index);
            let later = later.take_while(|(_, said)| !matches!(said, Says::Closed | Says::MaybeClosed));
            let may_go_on = !has_label
                && next.into_iter().chain(later).any(|(_, said)| matches!(said, Says::OnlyDays | Says::MaybeDays));
            let days = leading.chain(following).flat_map(|(other, _)| &other.found).chain(&clause.found);
            let days = Vec::from_iter(days.copied());
            // "closed since Monday" has no end
            lacks_days |= days.iter().all(|found| found.role == Role::Past && found.group.is_doubtful);
            let coming = Vec::from_iter(days.into_iter().filter(|found| !found.is_over(self.written)));
            choices.extend(coming.iter().flat_map(|found| found.choices(self.written)));
            // "closed on Friday for the wedding on Saturday"
            let has_several = clause.found.iter().filter(|found| found.role == Role::Days).count() > 1;
            is_unclear |= !coming.is_empty()
                && (*said == Says::MaybeClosed
                    || has_several
                    || may_go_on
                    || self.add_to(&mut closure, &coming).is_none());
        }
        let is_empty = closure.days.is_empty() && closure.weekly.is_empty();
        // "away from tomorrow, back open on the 13th" tells of a closure in other words
        let reopens = |clause: &Clause<'_>| {
            !clause.found.is_empty()
                && [Reopen, Open].iter().all(|word| clause.sentence.has(clause.tokens.clone(), &[*word]))
        };
        lacks_days |= self.found.len() > 1 && clauses.iter().any(reopens);
        if is_unclear || (lacks_days && is_empty) {
            if choices.is_empty() {
                choices.extend(self.found.iter().flat_map(|found| found.choices(self.written)));
            }
            return Answer::Unclear(crate::few(choices));
        }
        if closure.weekly.is_empty() {
            closure.period = Period { from: closure.days.first().copied(), until: closure.days.last().copied() };
        }
        if is_empty { Answer::None } else { Answer::These(closure) }
    }

    /// `None` if the days aren't certain.
    fn add_to(&self, closure: &mut Closure, days: &[&Found]) -> Option<()> {
        let is_weekly = days.iter().any(|found| matches!(found.role, Role::Habit(_)));
        for found in days {
            let sentence = self.sentences.get(found.sentence)?;
            (!found.is_doubtful()).then_some(())?;
            if let Role::Habit(weekdays) = &found.role {
                let is_partial = sentence.is_figure(sentence.skip_back(found.group.tokens.start, &[Article]));
                (!is_partial).then_some(())?;
                closure.weekly.extend(weekdays);
                closure.weekly.sort_by_key(|weekday| weekday.to_monday_zero_offset());
                closure.weekly.dedup();
            } else if is_weekly {
                // "on Mondays and on 22 March" has a day of its own
                let is_bound = found.group.lead.is_some()
                    || found.group.is_range()
                    || found.group.days().iter().all(|day| day.is_long());
                (is_bound && closure.period == Period::default()).then_some(())?;
                closure.period = found.period()?;
            } else {
                (!matches!(found.group.what, What::Length(_, _, In))).then_some(())?;
                for run in &found.placed.runs {
                    let period = found.open(*run);
                    let first = period.from.map_or(self.written, |first| first.max(self.written));
                    let last = period.until.filter(|last| *last <= add(first, DAYS_MAX))?;
                    closure.days.extend(first.series(1.day()).take_while(|day| *day <= last));
                }
            }
        }
        Some(())
    }
}

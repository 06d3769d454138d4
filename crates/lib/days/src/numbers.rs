//! Decides which numbers of a sentence are days.

use crate::tokens::{Form, Kind, Sentence, before};
use crate::words::Unit;
use crate::words::Word::{self, *};

/// May stand between the parts of a date.
pub const FILLERS: [Word; 3] = [Article, Of, On];
/// Between the two ends of a range.
pub const RANGE: [Word; 3] = [Dash, To, Until];
const LINKS: [Word; 5] = [Dash, To, Until, And, Comma];
/// A day is expected after these.
pub const LEADS: [Word; 11] = [On, From, Until, Between, Closed, Reopen, This, Next, Coming, Last, Every];

impl Sentence {
    /// `is_request` says that the text is expected to name days, so that digits need no word to announce them.
    pub fn mark_days(&mut self, is_request: bool) {
        // "18 to 22 March" is settled from its end, and "March 18 to 22" from its start
        for at in (0..self.tokens.len()).rev().chain(0..self.tokens.len()) {
            let is_day = self.is_day(at) || self.names_day(at, is_request);
            if let Some(token) = self.tokens.get_mut(at) {
                token.is_day = is_day;
            }
        }
    }

    fn names_day(&self, at: usize, is_request: bool) -> bool {
        match self.kind(at) {
            Some(Kind::Date(date)) => {
                let is_dotted = date.separator == Some('.');
                let is_date = |other: usize| matches!(self.kind(other), Some(Kind::Date(_)));
                let is_linked =
                    self.next_linked(at).is_some_and(is_date) || self.previous_linked(at).is_some_and(is_date);
                let is_led = self.is(before(at), &LEADS) || self.is(before(at), &[DayArticle]);
                let is_announced = is_led || self.is_weekday(self.skip_back(at, &[Comma, Article]));
                match (date.day, date.month) {
                    _ if date.year.is_some() => true,
                    _ if date.separator == Some('-') => self.language == Some("nl"),
                    _ if self.is(at + 1, &[Counted]) => false,
                    // "from 4.10" is a price
                    _ if is_dotted && self.language == Some("en") && !is_request => date.day > 12 && is_linked,
                    (24 | 7, 7) if !is_dotted => is_linked || self.is(before(at), &[DayArticle]),
                    _ => date.is_evident || is_linked || is_announced || (is_request && !is_dotted),
                }
            }
            Some(Kind::Number(number @ 1..=31, form)) => {
                self.is_beside_month(at)
                    || (!self.counts(at)
                        && (self.leads_to_day(at)
                            || self.follows_day(at, number, form)
                            || self.is_announced(at, number, form)))
            }
            _ => false,
        }
    }

    fn is_beside_month(&self, at: usize) -> bool {
        let month = self.skip_back(at, &[Article]);
        let is_taken = matches!(self.kind(self.skip_back(month.min(at), &[Of])), Some(Kind::Number(1..=31, _)));
        let is_month_first = self.language == Some("en") && self.is_month(month) && !is_taken;
        let next = self.skip(at + 1, &[Of]);
        let is_in_month =
            matches!(self.frame(next), Some((_, (Unit::Month, _)))) && self.is(self.skip_back(at, &[Article]), &RANGE);
        self.is_month(next) || is_in_month || (is_month_first && !self.is_unit(at + 1))
    }

    /// As in "the 3rd floor", "the 2nd Tuesday", "the 1st of every month" and "2 for 1".
    fn counts(&self, at: usize) -> bool {
        self.is(at + 1, &[Counted, Weekend])
            || self.is_unit(at + 1)
            || self.is_weekday(at + 1)
            || (self.is(at + 1, &[For]) && self.is_figure(at + 2) && !self.is_unit(at + 3))
            || self.is(self.skip(at + 1, &[Of]), &[Every])
    }

    /// Where the next day of a range or a list would be.
    fn next_linked(&self, at: usize) -> Option<usize> {
        let next = self.skip(at + 2, &FILLERS);
        let next = if self.is_weekday(next) { self.skip(next + 1, &[Comma, Article]) } else { next };
        self.is(at + 1, &LINKS).then_some(next)
    }

    fn previous_linked(&self, at: usize) -> Option<usize> {
        let is_link = |at: &usize| self.is(*at, &LINKS) || !(self.is(*at, &FILLERS) || self.is_weekday(*at));
        (0..at).rfind(is_link).filter(|link| self.is(*link, &LINKS)).map(before)
    }

    /// Whether it is the 18 of "18 to 22 March", "18, 19 and 20 March" or "18th-22nd".
    fn leads_to_day(&self, at: usize) -> bool {
        let Some(next) = self.next_linked(at) else { return false };
        let is_ordinal = |at: usize| matches!(self.kind(at), Some(Kind::Number(1..=31, Form::Ordinal)));
        let is_pair = |at: usize| self.is_weekday(before(at)) && matches!(self.kind(at), Some(Kind::Number(1..=31, _)));
        if self.is(at + 1, &[Comma]) {
            return self.is_day(next) && (self.is(next + 1, &[Comma, And]) || is_pair(at));
        }
        self.is_day(next)
            || (is_ordinal(at) && is_ordinal(next) && !self.counts(next))
            || (is_pair(at) && is_pair(next))
    }

    /// Whether it is the 22 of "March 18 to 22".
    fn follows_day(&self, at: usize, number: i16, form: Form) -> bool {
        let Some(previous) = self.previous_linked(at) else { return false };
        if form == Form::Ordinal && self.is_month(previous) {
            return self.is_day(self.skip_back(previous, &[Of])) && !self.is_unknown(at + 1);
        }
        let Some(Kind::Number(earlier, _)) = self.kind(previous).filter(|_| self.is_day(previous)) else {
            return false;
        };
        let is_tight = self.span(&(previous..at + 1)).len() <= "18–22".len();
        let starts_hours = self.is(at + 1, &RANGE) && self.is_figure(at + 2) && self.is(previous + 1, &[Comma, Dash]);
        let is_listed = !self.is(previous + 1, &[Comma]) || form != Form::Plain || self.is(at + 1, &[Comma, And]);
        (earlier < number || form != Form::Plain || self.is(before(at), &[DayArticle]))
            && is_listed
            && !starts_hours
            && (is_tight || !self.is_unknown(at + 1) || self.is(previous + 1, &[To, Until]))
    }

    /// Whether the words before a number without a month make it a day.
    fn is_announced(&self, at: usize, number: i16, form: Form) -> bool {
        let lead = self.skip_back(at, &[Article]);
        let has_article = self.is(before(at), &[Article]);
        let weekday = self.skip_back(at, &[Article, Comma]);
        let starts_hours = self.next_linked(at).is_some_and(|next| self.is_figure(next)) && self.is(at + 1, &RANGE);
        match form {
            _ if self.is(before(at), &[DayArticle]) => true,
            // elsewhere, only the first of a month is an ordinal
            Form::Ordinal if number > 1 && !matches!(self.language, Some("en" | "nl")) => false,
            // "on 25th and Main"
            Form::Ordinal if self.is(lead, &[On]) && !has_article => {
                !self.is(at + 1, &[And]) && !self.is_unknown(at + 1)
            }
            Form::Ordinal => {
                self.is(lead, &LEADS) || self.is_weekday(weekday) || (number > 3 && at + 1 == self.tokens.len())
            }
            Form::Dotted if self.language == Some("de") => {
                self.is_weekday(weekday) || self.is(lead, &[On]) || (has_article && self.is(lead, &LEADS))
            }
            _ => {
                let may_count = self.language == Some("en") && number <= 12 && self.is_unknown(at + 1);
                self.is_weekday(before(at)) && !self.is(before(at), &[Weak]) && !starts_hours && !may_count
            }
        }
    }
}

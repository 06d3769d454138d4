//! The owner's items in words, and the form that corrects one.

use std::collections::BTreeSet;

use contract::news::{CorrectItem, ItemKind, ItemView, Question, ReadBy};
use contract::promotions::{Part, PartView};
use domain::days::Days;
use domain::document::news::Item;
use domain::queue::Day;
use jiff::civil::Date;

use crate::components::Icon;
use crate::i18n::OwnerNotesTexts;
use crate::slots::day_name;

/// More closed days in a row are shown as a period.
const LISTED_DAYS_MAX: usize = 3;

impl OwnerNotesTexts {
    pub fn item_kind(self, kind: ItemKind) -> (Icon, &'static str) {
        match kind {
            ItemKind::Offer => (Icon::Tag, self.offer()),
            ItemKind::Closure => (Icon::Never, self.closure()),
            ItemKind::Event => (Icon::Calendar, self.event()),
            ItemKind::News => (Icon::Bell, self.news()),
            ItemKind::Review => (Icon::Heart, self.review()),
            ItemKind::Instruction => (Icon::Compose, self.instruction()),
        }
    }

    pub fn item_days(self, days: Days, kind: ItemKind, today: Date) -> String {
        let name = |day| self.root().time.short_day(day, today);
        match (days.from, days.until) {
            (None, None) if kind == ItemKind::Instruction => self.from_now_on().to_owned(),
            (None, None) => self.any_time().to_owned(),
            (Some(first), None) => self.from_day(&name(first)),
            (None, Some(last)) => self.until_day(&name(last)),
            (Some(first), Some(last)) if first == last => name(first),
            (Some(first), Some(last)) => format!("{} – {}", name(first), name(last)),
        }
    }

    /// Its days. An item that holds for as long as any can has no last day to show.
    pub fn item_period(self, item: &ItemView, today: Date) -> String {
        let is_lasting = item.days.until.is_some_and(|last| last >= Item::latest_end(item.written));
        match item.days.from {
            _ if !is_lasting => self.item_days(item.days, item.kind, today),
            Some(first) if first > today => self.item_days(Days { until: None, ..item.days }, item.kind, today),
            _ => self.from_now_on().to_owned(),
        }
    }

    /// `None` if it closes on no day, or is a closure of exactly its days.
    pub fn item_closed(self, item: &ItemView, today: Date) -> Option<String> {
        let time = self.root().time;
        let days = Vec::from_iter(item.closed.iter().copied());
        let is_run = days.is_sorted_by(|day, next| day.tomorrow().is_ok_and(|after| after == *next));
        let run = Days { from: days.first().copied(), until: days.last().copied() };
        let mut names = match () {
            () if is_run && item.kind == ItemKind::Closure && run == item.days => Vec::new(),
            () if is_run && days.len() > LISTED_DAYS_MAX => vec![self.item_days(run, item.kind, today)],
            () => days.iter().map(|day| time.short_day(*day, today)).collect(),
        };
        names.extend(item.weekly.iter().map(|day| day_name(*day, &time).to_owned()));
        (!names.is_empty()).then(|| self.root().questions.news_closed(&names.join(" · ")))
    }

    pub fn item_posts(self, item: &ItemView) -> String {
        let bar = self.root().week_bar;
        match item.posts {
            _ if !item.sets.is_empty() => bar.instruction_sets(&bar.settings(&item.sets)),
            _ if item.kind == ItemKind::Instruction => self.not_a_post().to_owned(),
            0 => self.no_post().to_owned(),
            count => bar.posts(count),
        }
    }

    /// `None` if each part has its post.
    pub fn coming_parts(self, parts: &[PartView], today: Date) -> Option<String> {
        let named = |coming: &PartView| {
            let part = match coming.part {
                Part::Announce => self.part_announce(),
                Part::Start => self.part_start(),
                Part::Remind => self.part_remind(),
                Part::LastCall => self.part_last_call(),
            };
            format!("{part} ({})", self.root().time.short_day(coming.day, today))
        };
        let coming = Vec::from_iter(parts.iter().filter(|part| part.post.is_none()).map(named));
        (!coming.is_empty()).then(|| self.parts_to_come(&coming.join(" · ")))
    }

    pub fn item_question(self, question: &Question, read_by: ReadBy) -> String {
        let usual = if read_by == ReadBy::EarlierVersion { self.which_closed() } else { self.which_days() };
        question.text.clone().unwrap_or_else(|| usual.to_owned())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    NoWords,
    DaysReversed,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ItemForm {
    pub kind: ItemKind,
    pub text: String,
    pub days: Days,
    pub closed: BTreeSet<Date>,
    /// It was typed, and not yet added to `closed`. Saving adds it.
    pub next_closed: Option<Date>,
    pub weekly: BTreeSet<Day>,
}

impl ItemForm {
    pub fn of(item: &ItemView) -> Self {
        let ItemView { kind, text, days, closed, weekly, .. } = item.clone();
        Self { kind, text, days, closed, next_closed: None, weekly }
    }

    pub const fn may_close(&self) -> bool {
        matches!(self.kind, ItemKind::Closure)
    }

    pub fn add_closed(&mut self) {
        self.closed.extend(self.next_closed.take());
    }

    pub fn toggle_weekly(&mut self, day: Day) {
        if !self.weekly.remove(&day) {
            self.weekly.insert(day);
        }
    }

    /// Only what was changed, so that the days follow new words, and the closed days new days. Saving answers a question.
    ///
    /// # Errors
    /// It can't be saved like this.
    pub fn correction(mut self, item: &ItemView) -> Result<CorrectItem, Fault> {
        self.add_closed();
        if self.text.trim().is_empty() {
            return Err(Fault::NoWords);
        }
        if self.days.is_empty() {
            return Err(Fault::DaysReversed);
        }
        let may_close = self.may_close();
        Ok(CorrectItem {
            item: item.id,
            kind: (self.kind != item.kind).then_some(self.kind),
            text: (self.text != item.text).then_some(self.text),
            days: (self.days != item.days || item.question.is_some()).then_some(self.days),
            closed: (may_close && self.closed != item.closed).then_some(self.closed),
            weekly: (may_close && self.weekly != item.weekly).then_some(self.weekly),
        })
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;
    use crate::i18n::english;

    const TODAY: Date = date(2027, 3, 1);
    const FRIDAY: Date = date(2027, 3, 5);

    fn closure() -> ItemView {
        let id = "01234567-89ab-7def-8123-456789abcdef";
        ItemView {
            id: id.parse().unwrap(),
            persona: id.parse().unwrap(),
            kind: ItemKind::Closure,
            text: "New floor".to_owned(),
            written: TODAY,
            days: Days::only(FRIDAY),
            closed: [FRIDAY].into(),
            weekly: BTreeSet::new(),
            question: None,
            read_by: ReadBy::Writer,
            note: None,
            posts: 0,
            sets: Default::default(),
        }
    }

    #[test]
    fn a_correction_has_only_what_was_changed_and_answers_a_question() {
        let mut item = closure();
        let unchanged = CorrectItem::of(item.id);
        assert_eq!(ItemForm::of(&item).correction(&item), Ok(unchanged.clone()));
        let typed = ItemForm { next_closed: Some(TODAY), ..ItemForm::of(&item) };
        assert_eq!(
            typed.correction(&item),
            Ok(CorrectItem { closed: Some([TODAY, FRIDAY].into()), ..unchanged.clone() })
        );
        let offer = ItemForm { kind: ItemKind::Offer, next_closed: Some(TODAY), ..ItemForm::of(&item) };
        assert_eq!(offer.correction(&item), Ok(CorrectItem { kind: Some(ItemKind::Offer), ..unchanged.clone() }));
        item.question = Some(Question::default());
        assert_eq!(ItemForm::of(&item).correction(&item), Ok(CorrectItem { days: Some(item.days), ..unchanged }));
        let reversed = ItemForm { days: Days { from: Some(FRIDAY), until: Some(TODAY) }, ..ItemForm::of(&item) };
        assert_eq!(reversed.correction(&item), Err(Fault::DaysReversed));
    }

    #[test]
    fn an_item_that_holds_for_the_year_shows_no_last_day() {
        let t = english().owner_notes;
        let until = Some(Item::latest_end(TODAY));
        let lasting = |from| ItemView { kind: ItemKind::News, days: Days { from, until }, ..closure() };
        assert_eq!(t.item_period(&lasting(None), TODAY), "From now on");
        assert_eq!(t.item_period(&lasting(Some(FRIDAY)), TODAY), "From Fri 5 Mar");
        assert_eq!(t.item_period(&closure(), TODAY), "Fri 5 Mar");
    }

    #[test]
    fn closed_days_are_named_unless_they_are_the_closures_own() {
        let t = english().owner_notes;
        assert_eq!(t.item_closed(&closure(), TODAY), None);
        let item = ItemView { kind: ItemKind::Offer, weekly: [Day::Mo].into(), ..closure() };
        assert_eq!(t.item_closed(&item, TODAY).unwrap(), "Closed: Fri 5 Mar · Mon");
    }
}

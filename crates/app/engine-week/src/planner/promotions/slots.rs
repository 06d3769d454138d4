//! Keeps a slot for each missing part: one near its day, or else one that is moved there. A Story gets a time of its own.

use std::borrow::Cow;
use std::ops::Range;

use contract::ApiError;
use domain::account::Account;
use domain::document::holiday_choice::HolidayChoice;
use domain::job::{DAY_S, plus};
use domain::promotion::{Due, Part, Subject};
use domain::queue::{Day, Queue};
use jiff::Timestamp;
use jiff::civil::{Date, DateTime};

use super::{Promoted, Promotions};
use crate::planner::slots::{Place, Reserved, Slot};
use crate::planner::stored::{self, Entry};
use crate::planner::{HISTORY_S, Planner};

/// Whether one of the queues has this time.
pub(in crate::planner) fn usual_time(queues: &[Queue], local: DateTime) -> bool {
    let mut slots = queues.iter().flat_map(|queue| &queue.text.slots);
    slots.any(|slot| slot.time == local.time() && slot.days.contains(&Day::of(local.date())))
}

/// The position of the nearest of `days` in the same calendar week as `day`.
pub(in crate::planner) fn nearest_in_week(day: Date, days: impl Iterator<Item = (usize, Date)>) -> Option<usize> {
    let week = |day: Date| (day.iso_week_date().year(), day.iso_week_date().week());
    let same_week = days.filter(|(_, other)| week(*other) == week(day));
    same_week.min_by_key(|(_, other)| day.duration_until(*other).abs()).map(|(at, _)| at)
}

impl Promoted {
    pub(in crate::planner) fn reserved(&self, part: Part) -> Reserved {
        Reserved { subject: self.subject, part, days: self.promotion.true_days(part) }
    }
}

impl Promotions {
    /// Whether the part may go out on that day.
    pub(in crate::planner) fn suits(&self, due: &Due, day: Date) -> bool {
        day == due.day || (due.near.contains(day) && !self.is_closed(day))
    }
}

impl Place {
    /// It isn't kept for a part, an idea or the owner's words.
    pub(in crate::planner) fn is_spare(&self) -> bool {
        let is_plain = |entry: &Entry| {
            let topic = &entry.proposal.topic;
            let promotes = topic.subject().is_some() && !entry.is_unwritten();
            !topic.is_own() && topic.owners_idea().is_none() && !promotes && !entry.is_story()
        };
        self.slot.part.is_none() && self.entry.as_ref().is_none_or(is_plain)
    }
}

impl Planner {
    /// Those with a part until `last`, and maybe more. A piece's plan has none.
    pub(in crate::planner) async fn promotions(&self, last: Date) -> Result<Promotions, ApiError> {
        match self.call.persona().filter(|_| self.piece.is_none()) {
            Some(persona) => Promotions::read(&self.call, persona, last, &self.language).await,
            None => Ok(Promotions::default()),
        }
    }

    /// Its history, or a longer one if a post about one of the `promotions` may be older.
    #[boxed::boxed]
    async fn history_for(&self, promotions: &Promotions) -> Result<Cow<'_, [Entry]>, ApiError> {
        let engine = &*self.call.engine;
        let now = engine.now();
        let since = |one: &Promoted| match one.subject {
            // its lead time may have been longer
            Subject::Holiday(_) => plus(now, -(i64::from(HolidayChoice::LEAD_DAYS_MAX) + 7) * DAY_S),
            _ => plus(one.since, -DAY_S),
        };
        let from = promotions.all.iter().map(since).fold(now, Ord::min).max(plus(now, -HISTORY_S));
        if from >= self.history_from {
            return Ok(Cow::Borrowed(self.history.as_slice()));
        }
        Ok(Cow::Owned(stored::since(engine, self.call.persona(), from).await?))
    }

    pub(in crate::planner) fn is_story(&self, part: Part) -> bool {
        part == Part::Remind && self.accounts.iter().any(Account::takes_stories)
    }

    /// Marks or adds a place for each part that is due in `days`. The `places` stay in the order of their times.
    #[boxed::boxed]
    pub(in crate::planner) async fn reserve_for_parts(
        &self,
        places: &mut Vec<Place>,
        days: &Range<Timestamp>,
    ) -> Result<(), ApiError> {
        let engine = &*self.call.engine;
        let day_of = |at: Timestamp| engine.time_zone().to_datetime(at).date();
        let period = day_of(days.start)..=day_of(days.end);
        let promotions = self.promotions(*period.end()).await?;
        let history = self.history_for(&promotions).await?;
        let mut wanted = Vec::new();
        for one in promotions.all.iter().filter(|one| !one.is_asked) {
            let missing = promotions.standing(engine, one, &history).missing;
            wanted.extend(missing.into_iter().filter(|due| period.contains(&due.day)).map(|due| (one, due)));
        }
        // a start has only one day
        wanted.sort_by_key(|(_, due)| (due.part != Part::Start, due.day));
        for (one, due) in wanted {
            let part = Some(one.reserved(due.part));
            let is_story = self.is_story(due.part);
            let near = places.iter_mut().filter(|place| place.is_spare() && promotions.suits(&due, place.slot.day()));
            let nearest = near.min_by_key(|place| due.day.duration_until(place.slot.day()).abs());
            if let Some(place) = nearest.filter(|_| !is_story) {
                place.slot.part = part;
                continue;
            }
            let Some(slot) = self.own_time(&due, places).filter(|slot| days.contains(&slot.at)) else { continue };
            let free = places.iter().enumerate().filter(|(_, place)| place.entry.is_none() && place.is_spare());
            if let Some(at) = nearest_in_week(slot.day(), free.map(|(at, place)| (at, place.slot.day())))
                && !is_story
            {
                places.remove(at);
            }
            places.push(Place { slot: Slot { part, ..slot }, entry: None });
        }
        places.sort_by_key(|place| place.slot.at);
        Ok(())
    }

    /// A time on the part's day that none of the `places` has.
    pub(in crate::planner) fn own_time(&self, due: &Due, places: &[Place]) -> Option<Slot> {
        let taken = Vec::from_iter(places.iter().map(|place| place.slot.at));
        let is_near = |slot: &Slot| due.near.contains(slot.day());
        self.extra_slot(due.day, &taken).filter(is_near).or_else(|| self.soonest_slot(due.near, &taken).filter(is_near))
    }
}

//! The one, two or four weeks that a plan is for. A writer gets them one at a time.

use std::ops::Range;

use assistant::week::span::Span;
use contract::ApiError;
use engine_assistant::ai::bad_request;
use engine_core::engine::Engine;
use jiff::Timestamp;
use jiff::civil::Date;

use super::slots::{self, Place};

#[derive(Debug, Clone)]
pub(super) struct Period {
    pub days: Range<Timestamp>,
    /// Only for several weeks. The `days` lie in its current week or later.
    pub span: Option<Span>,
}

/// What a writer is asked for at once.
pub(super) struct Batch {
    /// Their week.
    pub period: Period,
    pub places: Vec<Place>,
    /// The places that it is only told about.
    pub later: Vec<Place>,
}

/// `None` for one week. By default they start today.
pub(super) fn span(engine: &Engine, from: Option<Date>, weeks: Option<u8>) -> Result<Option<Span>, ApiError> {
    let Some(weeks) = weeks.filter(|weeks| *weeks != 1) else { return Ok(None) };
    let first = from.unwrap_or_else(|| engine.time_zone().to_datetime(engine.now()).date());
    Span::new(first, weeks).map(Some).ok_or_else(|| bad_request("`weeks` must be 1, 2 or 4."))
}

impl Period {
    pub(super) fn new(engine: &Engine, from: Option<Date>, weeks: Option<u8>) -> Result<Self, ApiError> {
        let Some(span) = span(engine, from, weeks)? else {
            return Ok(Self { days: slots::week(engine, from)?, span: None });
        };
        Ok(Self { days: slots::bounded(engine, span.first, span.end())?, span: Some(span) })
    }

    /// From the span's current week to its end. `None` if that is over.
    pub(super) fn rest_of(engine: &Engine, span: Span) -> Option<Self> {
        Some(Self { days: slots::between(engine, span.week_start(), span.end())?, span: Some(span) })
    }

    /// The weeks after its current one.
    pub(super) fn following(&self, engine: &Engine) -> Option<Self> {
        Self::rest_of(engine, self.span?.following()?)
    }

    /// At `most` so many of its `places`, from the first week that has any.
    pub(super) fn batch(&self, engine: &Engine, mut places: Vec<Place>, most: usize) -> Batch {
        let week = self.span.zip(places.first()).and_then(|(span, first)| {
            let span = span.at(engine.time_zone().to_datetime(first.slot.at).date());
            let end = slots::between(engine, span.week_start(), span.week_end())?.end;
            Some(Self { days: Self::rest_of(engine, span)?.days.start.min(first.slot.at)..end, span: Some(span) })
        });
        let Some(period) = week else {
            places.truncate(most);
            return Batch { period: self.clone(), places, later: Vec::new() };
        };
        let count = places.partition_point(|place| place.slot.at < period.days.end).min(most);
        Batch { later: places.split_off(count), places, period }
    }
}

impl Batch {
    /// The places of all weeks.
    pub(super) const fn count(&self) -> usize {
        self.places.len() + self.later.len()
    }
}

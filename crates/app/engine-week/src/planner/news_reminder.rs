//! An item's drafts in the owner's words. News about a date in a later week gets a second one, shortly before that date.

use assistant::news::Reading;
use contract::program::Language;
use domain::days::Days;
use domain::document::news::{Kind, News};
use domain::document::planned_draft::Format;
use domain::id::DocumentId;
use domain::promotion::Part;
use engine_core::engine::Engine;
use engine_insights::best_times::format_label;
use jiff::ToSpan as _;
use jiff::civil::Date;

use super::news_items::today;
use super::own::{OwnKind, OwnWords};

/// If its eve is nearer, the first draft is reminder enough.
const DAYS_AHEAD_MIN: i32 = 7;

/// It comes before the owner's words, because some networks refuse the same text twice. `None` is a language that Sendoff lacks.
pub(super) fn lead_in(language: Option<Language>) -> String {
    language.map_or_else(|| "📅 ".to_owned(), |language| format!("{}: ", format_label(language, Format::Reminder)))
}

fn lead_ins() -> impl Iterator<Item = String> {
    Language::all().map(Some).chain([None]).map(lead_in)
}

pub(super) fn is_reminder_of(text: &str, news: &News) -> bool {
    text.strip_suffix(news.text.as_str()).is_some_and(|start| lead_ins().any(|lead_in| lead_in == start))
}

/// Whether one of the drafts in this news's words is its reminder, even if a day in them has been corrected since.
pub(super) fn is_reminder(text: &str, news: &News) -> bool {
    text != news.text && lead_ins().any(|lead_in| text.starts_with(&lead_in))
}

/// The eve of its first day, if that is far enough ahead for a reminder.
pub(super) fn reminder_day(engine: &Engine, news: &News) -> Option<Date> {
    Reading::new(news.clone()).reminder_day().filter(|eve| *eve >= today(engine).saturating_add(DAYS_AHEAD_MIN.days()))
}

fn draft(item: DocumentId, news: &News, text: String) -> OwnWords {
    OwnWords {
        kind: OwnKind::News,
        item: Some(item),
        days: Days { from: None, until: news.item.days.until },
        written: text.ends_with(&news.text).then_some(news.item.written),
        text,
        ..OwnWords::default()
    }
}

pub(super) fn first_draft(engine: &Engine, item: DocumentId, news: &News, text: String) -> OwnWords {
    let reason = engine.texts().questions.news_origin().to_owned();
    OwnWords { reason, urgent_until: Some(Reading::new(news.clone()).post_by()), ..draft(item, news, text) }
}

/// `text` has its lead-in. It stands for a part, so no writer adds that one again.
pub(super) fn reminder(engine: &Engine, item: DocumentId, news: &News, text: String, day: Date) -> OwnWords {
    let reason = engine.texts().questions.news_reminder().to_owned();
    let Days { from, until } = news.item.days;
    let part = match from {
        None => Part::LastCall,
        Some(_) if from == until && news.item.kind != Kind::Closure => Part::Remind,
        Some(_) => Part::Announce,
    };
    OwnWords { reason, format: Some(Format::Reminder), day: Some(day), part: Some(part), ..draft(item, news, text) }
}

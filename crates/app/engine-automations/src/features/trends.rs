//! Rising trends as items.

use contract::ApiError;
use domain::automation::{DAY_S, Item};
use domain::document::automation::Automation;
use domain::id::DocumentId;
use engine_core::engine::Engine;
use engine_insights::trends::alarms::trend_alarms;
use jiff::Timestamp;

use super::feed::{line, link};

pub(crate) async fn rising(engine: &Engine, rule: &Automation, since: Timestamp) -> Result<Vec<Item>, ApiError> {
    let t = engine.texts();
    let usual = |ratio: f64| t.trends.exact_multiple(&t.language.digits(format_args!("{ratio:.1}")));
    let item = |alarm: engine_insights::trends::Alarm| {
        // devices notice a trend at different times, so its key has only the day; the day before covers midnight
        let (topic, day) = (DocumentId::of(&alarm.key, uuid::Uuid::nil()), alarm.at.as_second().div_euclid(DAY_S));
        Item {
            keys: [day, day - 1].map(|day| format!("trend:{topic}:{day}")).into(),
            title: line(&alarm.title, Item::TITLE_MAX),
            link: alarm.link.as_deref().map(link).unwrap_or_default(),
            at: alarm.at,
            summary: alarm.ratio.map(usual).unwrap_or_default(),
            audiences: alarm.audiences.into_iter().filter(|_| alarm.fits).take(20).collect(),
            ..Item::default()
        }
    };
    Ok(trend_alarms(engine, since, rule.persona, None).await?.into_iter().map(item).collect())
}

//! Reads the photos that a writer asks the owner to take.

use domain::document::photo_to_take::Shot;
use serde_json::Value;

use super::answer::plain;
use crate::words::shortened;

/// Three for each week of a month.
const LISTED_MAX: usize = 12;

/// It may be only the words for what to show. `None` for the brief's example.
pub(super) fn read(value: &Value) -> Option<Shot> {
    let line = |value: Option<&Value>| shortened(&plain(value), Shot::TEXT_MAX);
    let what = line(value.get("what").or(Some(value)));
    let how = Some(line(value.get("how"))).filter(|how| how.contains(char::is_alphabetic));
    what.contains(char::is_alphabetic).then(|| Shot { what, how: how.unwrap_or_default() })
}

pub(super) fn read_all(list: Option<&Value>) -> Vec<Shot> {
    list.and_then(Value::as_array).into_iter().flatten().filter_map(read).take(LISTED_MAX).collect()
}

//! Where a writer says that each photo's subject is.

use std::collections::BTreeMap;

use domain::id::MediaId;
use domain::looks::Subject;
use serde_json::Value;

use crate::week::{Post, Week};

/// A box's left, top, right and bottom in per cent, by its photo's number.
pub(in crate::week) type Marks = BTreeMap<u32, [u8; 4]>;

/// From photos' numbers, each with the `subject` that stands beside it. Of two for one photo, the last counts.
pub(in crate::week) fn marks<'a>(given: impl Iterator<Item = (Option<u32>, Option<&'a Value>)>) -> Marks {
    given.filter_map(|(photo, subject)| Some((photo?, edges(subject?)?))).collect()
}

/// Four numbers, as a text or a list.
fn edges(value: &Value) -> Option<[u8; 4]> {
    let text = match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => Vec::from_iter(items.iter().filter_map(Value::as_str)).join(","),
        _ => return None,
    };
    let numbers = text.split([',', ' ', '\n', '%', '[', ']']).filter(|number| !number.is_empty());
    let edge = |number: &str| {
        let number: f32 = number.parse().ok()?;
        (0.0..=100.0).contains(&number).then_some(number.round() as u8)
    };
    numbers.map(edge).collect::<Option<Vec<u8>>>()?.try_into().ok()
}

/// `None` if the post doesn't mark this photo, or its mark is no box.
pub(super) fn of(week: &Week, post: &Post, photo: MediaId) -> Option<Subject> {
    let number = week.photos.iter().find(|one| one.media == photo)?.number;
    let [left, top, right, bottom] = *post.subjects.get(&number)?;
    Some(Subject { photo, left, top, right, bottom }).filter(|subject| subject.within(photo).is_some())
}

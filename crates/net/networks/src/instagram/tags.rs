//! Places the tags of the people in a post.

use serde_json::{Value, json};

use super::NETWORK;
use crate::adapter::PrepareInput;
use crate::platform::non_empty;

/// The tags of the file at `at`, with each username in the field `name`.
///
/// All go on the first image, one below the other so that each can be tapped. A reel's tags have no position.
pub(crate) fn on_file(input: &PrepareInput<'_>, at: usize, name: &str) -> Option<Vec<Value>> {
    let image = input.images.iter().position(|file| !file.kind.is_video());
    let people = non_empty(input.options.people(NETWORK, "user_tags")).filter(|_| at == image.unwrap_or(0))?;
    let rows = f64::from(u32::try_from(people.len()).ok()?) + 1.0;
    let tag = |(row, person): (u32, &str)| match image {
        Some(_) => json!({ name: person, "x": 0.5, "y": (f64::from(row) / rows * 100.0).round() / 100.0 }),
        None => json!({ name: person }),
    };
    Some((1..).zip(people).map(tag).collect())
}

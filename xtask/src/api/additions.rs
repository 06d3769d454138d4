//! What the offered API has gained since a release.

use super::surface::Surface;

const COMMAND: &str = "contract::Command";

/// Each is the key of an item, such as `function domain::apply`.
#[derive(Debug)]
pub struct Additions {
    /// What a released type was left open for, and what a new command or message brings with it.
    pub expected: Vec<String>,
    pub refused: Vec<String>,
}

impl Additions {
    pub fn between(released: &Surface, current: &Surface) -> Self {
        let added: Vec<&String> = current.items.keys().filter(|key| !released.items.contains_key(*key)).collect();
        let mut command_types = Vec::new();
        for request in added.iter().filter_map(|key| key.strip_prefix(&format!("impl {COMMAND} for "))) {
            let reply = current.items.get(&format!("type ({COMMAND} for {request})::Reply"));
            command_types.push(request);
            command_types.extend(reply.into_iter().flat_map(|reply| paths(reply)));
        }
        command_types.retain(|path| has_type(current, path) && !has_type(released, path));
        let is_expected = |key: &String| {
            is_member_of(released, key) || is_message(key) || command_types.iter().any(|path| defines(key, path))
        };
        let (expected, refused) = added.into_iter().cloned().partition(is_expected);
        Self { expected, refused }
    }
}

fn paths(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"_:".contains(c))
}

fn has_type(surface: &Surface, path: &str) -> bool {
    ["struct", "enum"].iter().any(|kind| surface.items.contains_key(&format!("{kind} {path}")))
}

/// A variant or a field of a released type. If that type is exhaustive, it is also reported as a break.
fn is_member_of(released: &Surface, key: &str) -> bool {
    let item = key.rsplit(" form of ").next().unwrap_or(key);
    let Some(("variant" | "field", path)) = item.split_once(' ') else { return false };
    path.match_indices("::").any(|(end, _)| path.get(..end).is_some_and(|owner| has_type(released, owner)))
}

/// `locale::texts!` makes a method of each message. A new type of texts is refused by itself.
fn is_message(key: &str) -> bool {
    let owner = key.strip_prefix("function ").and_then(|path| path.rsplit("::").nth(1));
    owner.is_some_and(|owner| owner.ends_with("Texts") && owner != "Texts")
}

/// Whether an item is this type, one of its members or a trait's implementation for it. Its own methods don't count.
fn defines(key: &str, path: &str) -> bool {
    let is_within =
        |named: &str| named.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with("::"));
    !key.starts_with("function ") && !key.starts_with("const") && paths(key).any(is_within)
}

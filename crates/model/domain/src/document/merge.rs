//! The three-way merge of two edits of a document, field by field.

use serde_json::Value;

/// Applies what `mine` changed of `base` to `theirs`. Fields that `mine` doesn't have stay as they are in `theirs`.
pub(super) fn fields(base: &Value, mine: &Value, theirs: &Value, prose: &[&str]) -> Value {
    let mut merged = theirs.as_object().cloned().unwrap_or_default();
    for (name, mine) in mine.as_object().into_iter().flatten() {
        let value = match (base.get(name), mine, theirs.get(name)) {
            (Some(base), _, Some(_)) if base == mine => continue,
            (Some(Value::String(base)), Value::String(mine), Some(Value::String(theirs)))
                if prose.contains(&name.as_str()) =>
            {
                Value::String(crate::merge::text(base, mine, theirs).text)
            }
            (Some(Value::Array(base)), Value::Array(mine), Some(Value::Array(theirs))) => items(base, mine, theirs),
            _ => mine.clone(),
        };
        merged.insert(name.clone(), value);
    }
    Value::Object(merged)
}

/// What either side added, without what either removed; in my order, then theirs.
fn items(base: &[Value], mine: &[Value], theirs: &[Value]) -> Value {
    let kept = mine.iter().filter(|item| theirs.contains(item) || !base.contains(item));
    let added = theirs.iter().filter(|item| !base.contains(item) && !mine.contains(item));
    kept.chain(added).cloned().collect()
}

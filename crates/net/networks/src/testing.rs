//! Finds the conformance data for unit tests.

pub(crate) use suite::data;

pub(crate) fn vectors() -> Option<serde_json::Value> {
    let text = std::fs::read_to_string(data("vectors/oauth_rfc_vectors.json")?).unwrap();
    Some(serde_json::from_str(&text).unwrap())
}

//! Mentions: markup in a post ("little text format"), attributes in a comment, and the look-up of company pages.

use domain::mentions::Linked;
use serde_json::{Value, json};

use super::{elements, escape, is_page};
use crate::adapter::Person;
use crate::error::CallError;
use crate::mentions::{marked_up, spans};
use crate::platform::{Client, id_at, present, segment};
use crate::reader::Fields as _;

pub(crate) fn link(name: &str, urn: &str) -> String {
    format!("@[{}]({urn})", escape(name))
}

pub(super) fn commentary(text: &str, mentions: &[Linked]) -> String {
    marked_up(text, mentions, escape, link)
}

/// Replaces each mention's markup with `prefix` and its name.
pub(crate) fn as_names(commentary: &str, prefix: &str) -> String {
    let mut pieces = commentary.split("@[");
    let start = pieces.next().unwrap_or_default().to_owned();
    let plain = |piece: &str| {
        let (name, rest) = piece.split_once("](urn:")?;
        Some(format!("{prefix}{name}{}", rest.split_once(')')?.1))
    };
    pieces.fold(start, |text, piece| text + &plain(piece).unwrap_or_else(|| format!("@[{piece}")))
}

/// A comment's `message`, for the API that `path` belongs to.
pub(super) fn comment(path: &str, text: &str, mentions: &[Linked]) -> Value {
    let attributes = spans(text, mentions).map(|(_, urn, place)| {
        let (kind, field) = match (path.starts_with("/rest"), is_page(urn)) {
            (true, true) => ("organization", "organization"),
            (true, false) => ("person", "person"),
            (false, true) => ("com.linkedin.common.CompanyAttributedEntity", "company"),
            (false, false) => ("com.linkedin.common.MemberAttributedEntity", "member"),
        };
        json!({ "start": place.start, "length": place.len(), "value": { kind: { field: urn } } })
    });
    present(json!({ "text": text, "attributes": (!mentions.is_empty()).then(|| attributes.collect::<Value>()) }))
}

/// The company whose page's URL ends in `typed`. Only an app for pages may ask, and the API has no search by name.
pub(super) async fn search(api: &Client<'_>, typed: &str) -> Result<Vec<Person>, CallError> {
    if !is_page(&api.session.id) {
        return Ok(Vec::new());
    }
    let found =
        elements(api, &format!("/rest/organizations?q=vanityName&vanityName={}", segment(&typed.replace(' ', "-"))))
            .await?;
    let company = |one: &Value| {
        let name = one.text("/localizedName")?.chars().take(640).collect();
        Some(Person { handle: format!("urn:li:organization:{}", id_at(one, "/id")?), name })
    };
    Ok(found.iter().filter_map(company).collect())
}

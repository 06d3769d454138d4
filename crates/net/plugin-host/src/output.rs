//! Bounds on what a plug-in returns, before it is stored or shown.

use url::Url;

use crate::Violation;
use crate::sdk::Remote;

const MAX_ID_BYTES: usize = 512;
const MAX_URL_BYTES: usize = 2000;

/// Control characters, and those that reorder text.
pub(crate) fn is_hidden(character: char) -> bool {
    character.is_control() || matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

pub(crate) fn line(text: &str, max_chars: usize) -> String {
    text.trim().chars().map(|character| if is_hidden(character) { ' ' } else { character }).take(max_chars).collect()
}

pub(crate) fn name(text: &str) -> String {
    line(text, 200)
}

pub(crate) fn sentence(text: &str) -> String {
    line(text, 400)
}

pub(crate) fn web_url(text: &str) -> Option<Url> {
    let url = Url::parse(text).ok()?;
    let plain = matches!(url.scheme(), "https" | "http") && url.username().is_empty() && url.password().is_none();
    (plain && url.as_str().len() <= MAX_URL_BYTES).then_some(url)
}

/// Empty unless it is a web URL.
pub(crate) fn link(text: &str) -> String {
    web_url(text).map(String::from).unwrap_or_default()
}

pub(crate) fn id(id: String) -> Result<String, Violation> {
    let usable = (1..=MAX_ID_BYTES).contains(&id.len()) && !id.contains(is_hidden);
    usable.then_some(id).ok_or(Violation::Rubbish)
}

pub(crate) fn remote(remote: Remote) -> Result<Remote, Violation> {
    Ok(Remote { id: id(remote.id)?, url: link(&remote.url) })
}

/// Checks each of the first thousand entries.
pub(crate) fn list<T>(entries: Vec<T>, check: fn(T) -> Result<T, Violation>) -> Result<Vec<T>, Violation> {
    entries.into_iter().take(1000).map(check).collect()
}

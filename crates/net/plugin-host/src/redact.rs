//! Removes the login from responses, because servers quote it in errors and on debug pages.

const HIDDEN: &str = "[hidden]";

/// Anything shorter is no secret, and would match all over a response.
const MIN_BYTES: usize = 4;

/// Hides each secret, with any of its characters escaped for JSON, a URL or HTML.
pub(crate) fn redact(text: &str, secrets: &[String]) -> String {
    secrets.iter().filter(|secret| secret.len() >= MIN_BYTES).fold(text.into(), |text, secret| hide(&text, secret))
}

fn hide(text: &str, secret: &str) -> String {
    let text = text.replace(secret, HIDDEN);
    let (mut kept, mut rest) = (String::with_capacity(text.len()), text.chars());
    loop {
        if let Some(after) = secret.chars().try_fold(rest.as_str(), skip) {
            kept.push_str(HIDDEN);
            rest = after.chars();
        } else if let Some(next) = rest.next() {
            kept.push(next);
        } else {
            return kept;
        }
    }
}

/// The text after one spelling of `character` at its start.
fn skip(text: &str, character: char) -> Option<&str> {
    let escaped = match text.as_bytes().first()? {
        b'%' => (character.encode_utf8(&mut [0; 4]).bytes())
            .try_fold(text, |text, byte| skip_hex(text.strip_prefix('%')?, 2, byte.into())),
        b'\\' if text.starts_with("\\u") => (character.encode_utf16(&mut [0; 2]).iter())
            .try_fold(text, |text, unit| skip_hex(text.strip_prefix("\\u")?, 4, *unit)),
        b'\\' if matches!(character, '/' | '"' | '\\') => text.get(1..)?.strip_prefix(character),
        b'+' if character == ' ' => text.get(1..),
        b'&' => skip_entity(text, character),
        _ => None,
    };
    escaped.or_else(|| text.strip_prefix(character))
}

fn skip_hex(text: &str, digits: usize, value: u16) -> Option<&str> {
    let (number, rest) = text.split_at_checked(digits)?;
    (u16::from_str_radix(number, 16) == Ok(value)).then_some(rest)
}

fn skip_entity(text: &str, character: char) -> Option<&str> {
    let end = text.bytes().take(10).position(|byte| byte == b';')?;
    let found = match text.get(1..end)? {
        "amp" => '&',
        "lt" => '<',
        "gt" => '>',
        "quot" => '"',
        "apos" => '\'',
        number => char::from_u32(match number.strip_prefix("#x") {
            Some(hex) => u32::from_str_radix(hex, 16).ok()?,
            None => number.strip_prefix('#')?.parse().ok()?,
        })?,
    };
    text.get(end + 1..).filter(|_| found == character)
}

//! Turns a pasted email or chat into plain lines, without its encoding, markup and quoting.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use html_tokens::Token;

/// Fewer decoded bytes may be a word that only looks like Base64.
const BASE64_BYTES_MIN: usize = 19;

/// The lines have single spaces, and none is empty.
pub(super) fn plain(text: &str) -> String {
    let text = if is_quoted_printable(text) { quoted_printable(text) } else { text.to_owned() };
    let is_quoting = |c: char| c.is_whitespace() || ">|\u{200e}\u{feff}".contains(c);
    let text = text.lines().map(|line| line.trim_start_matches(is_quoting)).collect::<Vec<_>>().join("\n");
    // a tag inside a comment is the client's own text
    let is_html = text.split_once("[REF1").is_some_and(|(before, _)| before.trim_end().ends_with('>'));
    let text = if is_html { without_markup(&text) } else { text };
    text.lines().map(single_spaced).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

pub(super) fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// A line that ends in "=" proves nothing, since links do that too. The text must say so, or be valid as a whole.
fn is_quoted_printable(text: &str) -> bool {
    let joined = text.replace("=\n", "");
    let is_declared = text.to_ascii_lowercase().contains("content-transfer-encoding: quoted-printable");
    let has_encoded_comment = joined.contains("=E2=80=9C") || joined.contains("] =93");
    let is_hex = |byte: &u8| matches!(byte, b'0'..=b'9' | b'A'..=b'F');
    let is_escape = |rest: &str| rest.as_bytes().get(..2).is_some_and(|hex| hex.iter().all(is_hex));
    let is_valid = text.is_ascii() && joined.split('=').skip(1).all(is_escape);
    let has_encoded_line_end = text.contains("=\n") || text.contains("=20\n");
    is_declared || has_encoded_comment || (is_valid && has_encoded_line_end)
}

/// RFC 2045, section 6.7.
fn quoted_printable(text: &str) -> String {
    let joined = text.replace("=\n", "");
    let mut pieces = joined.split('=');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for piece in pieces {
        let escaped = piece.split_at_checked(2).and_then(|(hex, rest)| Some((u8::from_str_radix(hex, 16).ok()?, rest)));
        let (byte, rest) = escaped.unwrap_or((b'=', piece));
        bytes.push(byte);
        bytes.extend(rest.bytes());
    }
    tabular::read_text(&bytes).unwrap_or(joined)
}

/// A message's source with its Base64 bodies decoded. The headers stay, because a subject has words too.
pub(super) fn with_base64_decoded(text: &str) -> String {
    let decoded = |part: &str| {
        let body: String = part.lines().take_while(|line| !line.starts_with("--")).map(str::trim).collect();
        tabular::read_text(&BASE64.decode(body).ok().filter(|bytes| bytes.len() >= BASE64_BYTES_MIN)?).ok()
    };
    text.split("\n\n").map(|part| decoded(part).unwrap_or_else(|| part.to_owned())).collect::<Vec<_>>().join("\n")
}

fn without_markup(html: &str) -> String {
    let pieces = html_tokens::tokens(html.as_bytes()).map(|token| match token {
        Token::String(text) => String::from_utf8_lossy(&text).into_owned(),
        Token::Error(_) => String::new(),
        _ => "\n".to_owned(),
    });
    pieces.collect()
}

//! A cue's text without its markup. Converters carry HTML's and SubStation Alpha's markup into both formats.

use icu_normalizer::ComposingNormalizerBorrowed;

use super::read::time;
use crate::text::compare::decode_reference;

/// In SubRip, anything else in angle brackets is text.
const TAGS: [&str; 13] = ["b", "i", "u", "s", "font", "span", "em", "strong", "c", "v", "lang", "ruby", "rt"];
const SIGNS: &str = "lrm\u{200e} rlm\u{200f} shy\u{ad} lsquo‘ rsquo’ ldquo“ rdquo” bdquo\u{201e} laquo« raquo» ndash– mdash— hellip… \
    bull• middot· iexcl¡ iquest¿ euro€ pound£ yen¥ cent¢ copy© reg® trade™ deg° times× ordfª ordmº szlig\u{df} aeligæ AEligÆ oeligœ \
    OEligŒ oslashø OslashØ";
const ACCENTS: &str =
    "grave\u{300} acute\u{301} circ\u{302} tilde\u{303} uml\u{308} ring\u{30a} caron\u{30c} cedil\u{327}";

/// The lines that a viewer sees. None is blank.
pub(super) fn plain(lines: &[String], is_vtt: bool) -> Vec<String> {
    let text = lines.join("\n").replace("\\N", "\n").replace("\\h", " ");
    let text = replace_between(&text, '{', '}', |code| {
        (code.starts_with('\\') || matches!(code.as_bytes(), [b'y' | b'Y' | b'c' | b'C', b':', ..])).then(String::new)
    });
    // the pronunciation that Japanese subtitles show above a word
    let text: String =
        text.split("<rt>").map(|piece| piece.split_once("</rt>").map_or(piece, |(_, rest)| rest)).collect();
    let text = replace_between(&text, '<', '>', |tag| {
        let name = tag.trim_matches('/').split([' ', '.']).next()?.to_ascii_lowercase();
        let is_tag = TAGS.contains(&name.as_str()) || (is_vtt && name.starts_with(|c: char| c.is_ascii_alphabetic()));
        if name == "br" { Some("\n".to_owned()) } else { (is_tag || time(tag).is_some()).then(String::new) }
    });
    let text = replace_between(&text, '&', ';', reference);
    text.lines()
        .map(|line| line.replace(char::is_control, " ").trim().to_owned())
        .filter(|line| !line.is_empty())
        .collect()
}

/// Replaces each `open`, `close` and what is between them on one line, unless `with` returns `None`.
fn replace_between(text: &str, open: char, close: char, with: impl Fn(&str) -> Option<String>) -> String {
    let mut pieces = text.split(open);
    let mut replaced = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let closed = piece.split_once(close).filter(|(inside, _)| !inside.contains('\n'));
        let (new, rest) = closed.and_then(|(inside, rest)| Some((with(inside)?, rest))).unwrap_or((open.into(), piece));
        replaced.extend([new.as_str(), rest]);
    }
    replaced
}

fn reference(name: &str) -> Option<String> {
    let find = |table: &str, name: &str| table.split(' ').find_map(|row| row.strip_prefix(name)?.parse::<char>().ok());
    decode_reference(name).or_else(|| find(SIGNS, name)).map(String::from).or_else(|| {
        let (letter, accent) = name.split_at_checked(1)?;
        let apart = format!("{letter}{}", find(ACCENTS, accent)?);
        Some(ComposingNormalizerBorrowed::new_nfc().normalize(&apart).into_owned())
    })
}

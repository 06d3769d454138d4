//! From bytes to text: finds the encoding, and refuses what is not text.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

use crate::Error;

/// Bytes that detection looks at.
const SAMPLE: usize = 64 * 1024;
/// With fewer bytes outside ASCII, a detected legacy encoding is little more than a guess.
const EVIDENCE_MIN: usize = 8;

/// How a text file was decoded. Bytes that are invalid in the encoding become U+FFFD.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Charset {
    /// The WHATWG name, such as `Shift_JIS`.
    pub name: &'static str,
    /// It is a legacy encoding that was detected from letter statistics.
    pub detected: bool,
    /// The file has too little text to tell it from Windows-1252, which reads differently.
    pub doubtful: bool,
}

pub(crate) fn decode<'a>(bytes: &'a [u8], label: Option<&str>) -> Result<(Cow<'a, str>, Charset), Error> {
    let chosen = |label: &str| {
        Encoding::for_label_no_replacement(label.as_bytes()).ok_or_else(|| Error::UnknownEncoding(label.to_owned()))
    };
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let known = marked.or(label.map(chosen).transpose()?).or_else(|| unicode(bytes));
    let encoding = known.unwrap_or_else(|| detect(bytes));
    let (text, _) = encoding.decode_with_bom_removal(bytes);
    refuse_other_formats(bytes, &text)?;
    let doubtful = known.is_none()
        && bytes.iter().filter(|byte| !byte.is_ascii()).nth(EVIDENCE_MIN - 1).is_none()
        && WINDOWS_1252.decode_without_bom_handling(bytes).0 != text;
    Ok((text, Charset { name: encoding.name(), detected: known.is_none(), doubtful }))
}

/// UTF-8, also with a few broken bytes, or UTF-16 without a byte order mark.
fn unicode(bytes: &[u8]) -> Option<&'static Encoding> {
    let sample = bytes.get(..SAMPLE).unwrap_or(bytes);
    let zeros = |first: usize| sample.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    let (even, odd) = (zeros(0), zeros(1));
    if even.max(odd) > (sample.len() / 16).max(1) && even.min(odd) * 4 < even.max(odd) {
        return Some(if odd > even { UTF_16LE } else { UTF_16BE });
    }
    if std::str::from_utf8(bytes).is_ok() {
        return Some(UTF_8);
    }
    let (mut valid, mut invalid) = (0, 0);
    for chunk in past_ascii(bytes).utf8_chunks() {
        valid += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    (valid > invalid).then_some(UTF_8)
}

fn detect(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    let sample = past_ascii(bytes);
    detector.feed(sample, sample.len() < SAMPLE);
    detector.guess(None, Utf8Detection::Deny)
}

/// A sample that begins just before the first byte outside ASCII.
fn past_ascii(bytes: &[u8]) -> &[u8] {
    let rest = bytes.get(Encoding::ascii_valid_up_to(bytes).saturating_sub(16)..).unwrap_or_default();
    rest.get(..SAMPLE).unwrap_or(rest)
}

fn refuse_other_formats(bytes: &[u8], text: &str) -> Result<(), Error> {
    let start: String = text.trim_start().chars().take(16).collect::<String>().to_ascii_lowercase();
    let documents = [("%pdf-", "pdf"), ("{\\rtf", "rtf"), ("<!doctype html", "html"), ("<html", "html"), ("<?xml", "xml")];
    if let Some((_, kind)) = documents.into_iter().find(|(mark, _)| start.starts_with(mark)) {
        return Err(Error::NotASpreadsheet { kind: Some(kind) });
    }
    // Compressed data has about one control character in ten. Text may have a few: padding, colour codes, an end-of-file mark.
    let is_control = |c: &char| c.is_ascii_control() && !matches!(c, '\t' | '\n' | '\r' | '\u{B}' | '\u{1B}');
    let sample = || text.chars().take(SAMPLE);
    let controls = sample().filter(is_control).count();
    if controls > 2 && controls * 25 > sample().count() {
        return Err(Error::NotASpreadsheet { kind: infer::get(bytes).map(|kind| kind.extension()) });
    }
    Ok(())
}

//! From bytes to text: finds the encoding, and refuses what is not text.

use std::borrow::Cow;
use std::collections::BTreeSet;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{
    Encoding, ISO_8859_6, KOI8_U, MACINTOSH, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1251, WINDOWS_1252, WINDOWS_1256,
};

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
    let doubtful = known.is_none() && is_doubtful(past_ascii(bytes), encoding);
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
    let guess = detector.guess(None, Utf8Detection::Deny);
    if !guess.is_single_byte() {
        return guess;
    }
    if is_misread_arabic(sample, guess) {
        return WINDOWS_1256;
    }
    // Cyrillic in capitals looks like the much rarer KOI8 without any
    if guess == KOI8_U && sample.iter().all(|byte| *byte < 0xE0) {
        return WINDOWS_1251;
    }
    let pairs = || sample.iter().zip(sample.iter().skip(1));
    // The detector does not know Mac Roman, which older Excel for Mac writes. Its small accented letters and closing quotes are
    // capitals and rare signs on Windows, whose small accented letters begin at 0xE0.
    let is_mac = |byte: &u8| matches!(byte, 0x87..=0x8A | 0x8D..=0x90 | 0x9A | 0x9D..=0x9F | 0xC9 | 0xD3 | 0xD5);
    if pairs().any(|(before, byte)| before.is_ascii_lowercase() && is_mac(byte))
        && sample.iter().all(|byte| *byte < 0xE0)
    {
        return MACINTOSH;
    }
    // and it takes the pound sign of a price for a Polish letter
    let is_price = pairs().any(|(byte, after)| *byte == 0xA3 && after.is_ascii_digit());
    if is_price && differences(sample, guess) == 1 { WINDOWS_1252 } else { guess }
}

/// The detector takes a few Arabic words for words of only accented letters, or for Cyrillic capitals with stray small letters.
fn is_misread_arabic(sample: &[u8], guess: &'static Encoding) -> bool {
    let has_small_letters = sample.iter().any(|byte| *byte >= 0xE0);
    let is_suspect = guess == WINDOWS_1252 || guess == ISO_8859_6 || (guess == WINDOWS_1251 && has_small_letters);
    let text = WINDOWS_1256.decode_without_bom_handling(sample).0;
    let words = || text.split(|c: char| c.is_ascii() && !c.is_ascii_alphabetic()).filter(|word| !word.is_ascii());
    let is_arabic = |c: char| matches!(c, '\u{60C}'..='\u{64B}' | '\u{67E}'..='\u{6AF}');
    // alef is its most frequent letter
    is_suspect
        && words().all(|word| word.chars().all(is_arabic))
        && words().any(|word| word.contains('\u{627}') && word.chars().count() > 2)
}

/// How many different bytes of the sample read otherwise in a single-byte encoding than in Windows-1252.
fn differences(sample: &[u8], encoding: &'static Encoding) -> usize {
    let used: BTreeSet<[u8; 1]> = sample.iter().filter(|byte| !byte.is_ascii()).map(|byte| [*byte]).collect();
    let differs = |byte: &&[u8; 1]| {
        encoding.decode_without_bom_handling(*byte).0 != WINDOWS_1252.decode_without_bom_handling(*byte).0
    };
    used.iter().filter(differs).count()
}

fn is_doubtful(sample: &[u8], encoding: &'static Encoding) -> bool {
    let is_short = sample.iter().filter(|byte| !byte.is_ascii()).count() < EVIDENCE_MIN;
    match encoding.is_single_byte().then(|| differences(sample, encoding)) {
        Some(0) => false,
        Some(1 | 2) => true,
        _ => is_short || encoding == MACINTOSH,
    }
}

/// A sample that begins just before the first byte outside ASCII.
fn past_ascii(bytes: &[u8]) -> &[u8] {
    let rest = bytes.get(Encoding::ascii_valid_up_to(bytes).saturating_sub(16)..).unwrap_or_default();
    rest.get(..SAMPLE).unwrap_or(rest)
}

fn refuse_other_formats(bytes: &[u8], text: &str) -> Result<(), Error> {
    let start: String = text.trim_start().chars().take(16).collect::<String>().to_ascii_lowercase();
    let documents =
        [("%pdf-", "pdf"), ("{\\rtf", "rtf"), ("<!doctype html", "html"), ("<html", "html"), ("<?xml", "xml")];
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

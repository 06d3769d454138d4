//! Finds the replies that `page.js` wrote in a pasted email or chat.
//!
//! A reply is a summary for people, a line `[#3] “…”` for each comment, and a code such as `[REF1-BCDFG-…]`. Each letter of the
//! code is four bits: eight name the review, eight the time and two the number of posts. Then come two bits for each post, and four
//! letters of checksum. Consonants spell no words, and phones don't take them for numbers to call.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use domain::document::client_review::Answer;
use domain::id::DocumentId;
use html_tokens::Token;
use jiff::Timestamp;

const PREFIX: &str = "REF1";
const LETTERS: &str = "BCDFGHJKLMNPQRST";
const HEAD: usize = 18;
const CHECKSUM: usize = 4;
/// Fewer letters after the prefix are somebody's own text.
const RECOGNISED_FROM: usize = 5;

#[derive(Debug)]
pub(super) struct Reply {
    /// The [`key`] of its review.
    pub review: u32,
    at: Timestamp,
    pub answers: Vec<Answer>,
    /// The text before the comments, without white space.
    summary: String,
}

impl Reply {
    /// Whether the numbers after these labels differ from the code's, because the client edited them in the email.
    pub fn is_edited(&self, approved: &str, changes_requested: &str) -> bool {
        let written = [approved, changes_requested].map(|label| {
            let (_, rest) = self.summary.rsplit_once(&String::from_iter(label.split_whitespace()))?;
            let list = rest.split(|c: char| !c.is_ascii_digit() && c != ',').next()?;
            Some(list.split(',').filter_map(|number| number.parse().ok()).collect::<Vec<u32>>())
        });
        let coded = [true, false].map(|verdict| {
            self.answers
                .iter()
                .filter(|answer| answer.approved == verdict)
                .map(|answer| answer.number)
                .collect::<Vec<_>>()
        });
        written.iter().any(Option::is_some) && written.map(Option::unwrap_or_default) != coded
    }
}

/// A code was cut or changed. It may have been the latest, so no other one counts either.
#[derive(Debug)]
pub(super) struct Damaged;

pub(super) fn key(review: DocumentId) -> u32 {
    review.uuid().as_bytes().iter().fold(0_u32, |sum, byte| sum.wrapping_mul(16_777_619) ^ u32::from(*byte))
}

/// Oldest first.
pub(super) fn read(pasted: &str) -> Result<Vec<Reply>, Damaged> {
    let pasted = pasted.replace("\r\n", "\n").replace('\r', "\n");
    let mut replies = find(&plain(&pasted))?;
    if replies.is_empty() {
        replies = find(&plain(&base64_parts(&pasted)))?;
    }
    replies.sort_by_key(|reply| reply.at);
    Ok(replies)
}

fn find(text: &str) -> Result<Vec<Reply>, Damaged> {
    // wrapping may put spaces, hyphens and invisible marks anywhere
    let (offsets, signs): (Vec<usize>, String) = text
        .char_indices()
        .filter(|(_, c)| c.is_ascii_alphanumeric())
        .map(|(at, c)| (at, c.to_ascii_uppercase()))
        .unzip();
    let (mut replies, mut start) = (Vec::new(), 0);
    for (at, _) in signs.match_indices(PREFIX) {
        let rest = signs.get(at + PREFIX.len()..).unwrap_or_default();
        let digits: Vec<u32> = rest.chars().map_while(|c| u32::try_from(LETTERS.find(c)?).ok()).collect();
        let end = offsets.get(at).copied().unwrap_or_default();
        let before = text.get(start..end).unwrap_or_default();
        if digits.len() >= RECOGNISED_FROM || before.ends_with('[') {
            replies.push(decode(&digits, before).ok_or(Damaged)?);
            start = end;
        }
    }
    Ok(replies)
}

fn decode(digits: &[u32], before: &str) -> Option<Reply> {
    let value =
        |from: usize, count: usize| Some(digits.get(from..from + count)?.iter().fold(0_u32, |sum, one| sum * 16 + one));
    let (review, seconds, posts) = (value(0, 8)?, value(8, 8)?, value(16, 2)?);
    let checked = digits.get(..HEAD + posts.div_ceil(2) as usize)?;
    if checked.iter().fold(1, |sum, digit| (sum * 31 + digit) % 65_521) != value(checked.len(), CHECKSUM)? {
        return None;
    }
    let at = Timestamp::from_second(seconds.into()).ok()?;
    let verdicts = checked.iter().skip(HEAD).flat_map(|digit| [digit / 4, digit % 4]);
    let comments: Vec<_> = before.split("[#").skip(1).filter_map(comment).collect();
    let answers = (1..=posts).zip(verdicts).filter(|(_, verdict)| *verdict != 0).map(|(number, verdict)| {
        let words = comments.iter().rfind(|(of, _)| *of == number).map_or("", |(_, words)| words);
        Answer::new(number, verdict == 1, words.chars().take(Answer::COMMENT_MAX).collect(), at)
    });
    let summary = before.split("] “").next()?.split("] \"").next()?.split_whitespace().collect();
    Some(Reply { review, at, answers: answers.collect(), summary })
}

/// Reads `3] “…”`. What follows the closing quotation mark is a chat's name and time, or the code's bracket.
fn comment(text: &str) -> Option<(u32, &str)> {
    let (number, rest) = text.split_once(']')?;
    let quoted = rest.trim().strip_prefix(['“', '"']).and_then(|rest| rest.rsplit_once(['”', '"']));
    Some((number.trim().parse().ok()?, quoted.map_or(rest.trim_end_matches('['), |(words, _)| words).trim()))
}

/// One line, without a message's encoding, markup and quoting.
fn plain(text: &str) -> String {
    let is_encoded = ["=E2=80=9C", "] =93", "=20\n", "=\n"].iter().any(|sign| text.contains(sign));
    let text = if is_encoded { quoted_printable(text) } else { text.to_owned() };
    let lines = text
        .lines()
        .map(|line| line.trim_start_matches(|c: char| c.is_whitespace() || ">|\u{200e}\u{feff}".contains(c)));
    let text = lines.collect::<Vec<_>>().join(" ");
    // a tag inside a comment is the client's own text
    let is_html = text.split_once("[REF1").is_some_and(|(before, _)| before.trim_end().ends_with('>'));
    let text = if is_html { without_markup(&text) } else { text };
    text.split_whitespace().collect::<Vec<_>>().join(" ")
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

/// The Base64 bodies in a message's source.
fn base64_parts(text: &str) -> String {
    let parts = text.split("\n\n").filter_map(|part| {
        let body: String = part.lines().take_while(|line| !line.starts_with("--")).map(str::trim).collect();
        tabular::read_text(&BASE64.decode(body).ok().filter(|bytes| bytes.len() > HEAD)?).ok()
    });
    parts.collect::<Vec<_>>().join("\n")
}

fn without_markup(html: &str) -> String {
    let pieces = html_tokens::tokens(html.as_bytes()).map(|token| match token {
        Token::String(text) => String::from_utf8_lossy(&text).into_owned(),
        Token::Error(_) => String::new(),
        _ => " ".to_owned(),
    });
    pieces.collect()
}

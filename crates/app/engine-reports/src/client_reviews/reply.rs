//! Finds the replies that `page.js` wrote in a pasted email or chat.
//!
//! A reply is a summary for people, a line `[#3] “…”` for each comment, and a code such as `[REF1-BCDFG-…]`. Each letter of the
//! code is four bits: eight name the review, eight the time and two the number of posts. Then come two bits for each post, and four
//! letters of checksum. Consonants spell no words, and phones don't take them for numbers to call.

use std::ops::Range;

use domain::document::client_review::Answer;
use domain::id::DocumentId;
use jiff::Timestamp;

use super::message;

const PREFIX: &str = "REF1";
const LETTERS: &str = "BCDFGHJKLMNPQRST";
const HEAD: usize = 18;
const CHECKSUM: usize = 4;
/// Fewer letters after the prefix are somebody's own text.
const RECOGNISED_FROM: usize = 5;

#[derive(Debug)]
pub(super) struct Pasted {
    /// As [`message::plain`] returns it. The replies' positions refer to this.
    pub text: String,
    /// Oldest first.
    pub replies: Vec<Reply>,
}

#[derive(Debug)]
pub(super) struct Reply {
    /// The [`key`] of its review.
    pub review: u32,
    at: Timestamp,
    posts: u32,
    pub answers: Vec<Answer>,
    /// The text before the comments, without white space.
    summary: String,
    /// The end of the reply before it, or the start of the text.
    pub start: usize,
    /// Those that are whole in `answers`.
    pub comments: Vec<Range<usize>>,
    pub code: Range<usize>,
}

impl Reply {
    /// The posts that it approves, rejects or leaves open.
    pub fn numbers(&self, approved: Option<bool>) -> Vec<u32> {
        let verdict = |number: u32| self.answers.iter().find(|one| one.number == number).map(|one| one.approved);
        (1..=self.posts).filter(|number| verdict(*number) == approved).collect()
    }

    /// Whether the numbers after these labels differ from the code's, because the client edited them in the email.
    pub fn is_edited(&self, approved: &str, changes_requested: &str) -> bool {
        let written = [approved, changes_requested].map(|label| {
            let (_, rest) = self.summary.rsplit_once(&String::from_iter(label.split_whitespace()))?;
            let list = rest.split(|c: char| !c.is_ascii_digit() && c != ',').next()?;
            Some(list.split(',').filter_map(|number| number.parse().ok()).collect::<Vec<u32>>())
        });
        let coded = [true, false].map(|verdict| self.numbers(Some(verdict)));
        written.iter().any(Option::is_some) && written.map(Option::unwrap_or_default) != coded
    }
}

/// A code was cut or changed. It may have been the latest, so no other one counts either.
#[derive(Debug)]
pub(super) struct Damaged;

pub(super) fn key(review: DocumentId) -> u32 {
    review.uuid().as_bytes().iter().fold(0_u32, |sum, byte| sum.wrapping_mul(16_777_619) ^ u32::from(*byte))
}

pub(super) fn read(pasted: &str) -> Result<Pasted, Damaged> {
    let pasted = pasted.replace("\r\n", "\n").replace('\r', "\n");
    let mut text = message::plain(&pasted);
    let mut replies = find(&text)?;
    if replies.is_empty() {
        text = message::plain(&message::with_base64_decoded(&pasted));
        replies = find(&text)?;
    }
    replies.sort_by_key(|reply| reply.at);
    Ok(Pasted { text, replies })
}

fn find(text: &str) -> Result<Vec<Reply>, Damaged> {
    // wrapping may put spaces, hyphens and invisible marks anywhere
    let (offsets, signs): (Vec<usize>, String) = text
        .char_indices()
        .filter(|(_, c)| c.is_ascii_alphanumeric())
        .map(|(at, c)| (at, c.to_ascii_uppercase()))
        .unzip();
    let mut replies: Vec<Reply> = Vec::new();
    for (at, _) in signs.match_indices(PREFIX) {
        let rest = signs.get(at + PREFIX.len()..).unwrap_or_default();
        let digits: Vec<u32> = rest.chars().map_while(|c| u32::try_from(LETTERS.find(c)?).ok()).collect();
        let offsets = offsets.get(at..).unwrap_or_default();
        let is_bracketed = offsets.first().and_then(|first| text.get(..*first)).is_some_and(|all| all.ends_with('['));
        if digits.len() >= RECOGNISED_FROM || is_bracketed {
            let start = replies.last().map_or(0, |last| last.code.end);
            replies.push(decode(&digits, offsets, text, start).ok_or(Damaged)?);
        }
    }
    Ok(replies)
}

/// `offsets` has the positions of the code's letters in `text`, from its prefix on.
fn decode(digits: &[u32], offsets: &[usize], text: &str, start: usize) -> Option<Reply> {
    let value =
        |from: usize, count: usize| Some(digits.get(from..from + count)?.iter().fold(0_u32, |sum, one| sum * 16 + one));
    let (review, seconds, posts) = (value(0, 8)?, value(8, 8)?, value(16, 2)?);
    let checked = digits.get(..HEAD + posts.div_ceil(2) as usize)?;
    if checked.iter().fold(1, |sum, digit| (sum * 31 + digit) % 65_521) != value(checked.len(), CHECKSUM)? {
        return None;
    }
    let at = Timestamp::from_second(seconds.into()).ok()?;
    let code = bracketed(text, *offsets.first()?..offsets.get(PREFIX.len() + checked.len() + CHECKSUM - 1)? + 1);
    let before = text.get(start..code.start)?;
    let found = comments(before, start);
    let verdicts = checked.iter().skip(HEAD).flat_map(|digit| [digit / 4, digit % 4]);
    let mut answers = Vec::new();
    let mut comments = Vec::new();
    for (number, verdict) in (1..=posts).zip(verdicts).filter(|(_, verdict)| *verdict != 0) {
        let comment = found.iter().rfind(|comment| comment.number == number);
        let words = comment.map_or("", |comment| &comment.words);
        let kept: String = words.chars().take(Answer::COMMENT_MAX).collect();
        comments.extend(comment.filter(|_| kept == words).and_then(|comment| comment.place.clone()));
        answers.push(Answer::new(number, verdict == 1, kept, at));
    }
    let summary = before.split("[#").next()?.split_whitespace().collect();
    Some(Reply { review, at, posts, answers, summary, start, comments, code })
}

/// The same place with the square brackets that are around it.
fn bracketed(text: &str, Range { start, end }: Range<usize>) -> Range<usize> {
    let opening = text.get(..start).and_then(|before| before.trim_end().strip_suffix('['));
    let closing = text.get(end..).and_then(|after| after.trim_start().strip_prefix(']'));
    opening.map_or(start, str::len)..closing.map_or(end, |after| text.len() - after.len())
}

struct Comment {
    number: u32,
    words: String,
    /// `None` without quotation marks, because the page didn't write it like that.
    place: Option<Range<usize>>,
}

/// Reads each `[#3] “…”` in `text`, which is at the position `start`.
fn comments(text: &str, start: usize) -> Vec<Comment> {
    let pieces = text.match_indices("[#").zip(text.split("[#").skip(1));
    let comments = pieces.filter_map(|((at, mark), piece)| {
        let (number, rest) = piece.split_once(']')?;
        let quoted = rest.trim_start().strip_prefix(['“', '"']).and_then(split_at_closing_mark);
        let words = quoted.map_or(rest, |(words, _)| words);
        let place = quoted.map(|(_, after)| start + at..start + at + mark.len() + piece.len() - after.len());
        Some(Comment { number: number.trim().parse().ok()?, words: message::single_spaced(words), place })
    });
    comments.collect()
}

/// A comment may contain quotation marks, and so may words after it. It ends with the first line that balances its marks, or
/// else at the last one.
fn split_at_closing_mark(text: &str) -> Option<(&str, &str)> {
    let mut open = 1_i32;
    for (at, mark) in text.match_indices(['“', '”']) {
        open += if mark == "“" { 1 } else { -1 };
        let after = text.get(at + mark.len()..)?;
        if open == 0 && after.starts_with('\n') {
            return Some((text.get(..at)?, after));
        }
    }
    text.rsplit_once(['”', '"'])
}

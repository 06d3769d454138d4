//! Decides where an answer ends. A line that isn't taken is reported as left over, so doubt never loses it.

use std::sync::LazyLock;

use super::bank::{Phrases, words};
use super::reply::{LABELS, number};
use super::reply_lines::Line;
use crate::chat_marks::has_time;

/// A line of this many bytes was probably broken by the mail program.
const WRAPPED: usize = 58;
/// No mail program breaks lines later than after this many characters.
const WIDTH_MAX: usize = 78;
const NAME_WORDS: usize = 3;
const PHONE_DIGITS: usize = 7;

static ASIDES: LazyLock<Phrases> = LazyLock::new(|| Phrases::of("words/aside"));
static FAREWELLS: LazyLock<Phrases> = LazyLock::new(|| Phrases::of("words/farewell"));

#[derive(Debug, Default)]
pub(super) struct Joined {
    pub text: String,
    /// The [`Line::place`] of each line in it.
    pub places: Vec<usize>,
}

pub(super) fn is_name(text: &str) -> bool {
    let words: Vec<&str> = text.trim_start_matches(['–', '—']).split_whitespace().collect();
    (1..=NAME_WORDS).contains(&words.len())
        && text.ends_with(char::is_alphabetic)
        && words.iter().all(|word| word.starts_with(char::is_uppercase) || word.chars().all(|letter| letter == 'x'))
}

/// "Thanks!" or "Best, Ada", but not "Best with butter".
pub(super) fn is_farewell(text: &str) -> bool {
    let own = words(text);
    FAREWELLS.at_start(&own).is_some_and(|length| {
        let rest = text.split_whitespace().skip(length).collect::<Vec<_>>().join(" ");
        FAREWELLS.make_up(&own) || is_name(rest.trim_end_matches(['.', '!']))
    })
}

/// A phone number, an address on the internet, or the bar between a name and a job.
pub(super) fn has_contact(text: &str) -> bool {
    let runs = text.split(|c: char| !c.is_ascii_digit() && !" -()".contains(c));
    let has_phone = runs.into_iter().any(|run| run.matches(char::is_numeric).count() >= PHONE_DIGITS);
    has_phone || text.contains(['@', '|']) || text.contains("www.") || text.contains("://")
}

/// With a punctuation mark or an emoji.
pub(super) fn ends_sentence(text: &str) -> bool {
    let is_emoji = |c: char| c >= '\u{2600}' && !c.is_alphanumeric();
    text.trim_end_matches(['"', '”', '»', ')']).ends_with(|c: char| ".!?…".contains(c) || is_emoji(c))
}

fn is_item(text: &str) -> bool {
    (text.starts_with(['-', '•', '*']) && !is_name(text.trim_start_matches('-'))) || number(text, false).is_some()
}

fn has_figure(text: &str) -> bool {
    has_time(text) || text.contains(['£', '$', '€'])
}

/// Whether a line has the shape of a sentence, a list's item, a time or a price. Signatures and programs' notices don't.
pub(super) fn reads_as_answer(text: &str) -> bool {
    let count = text.split_whitespace().count();
    let small = text.split_whitespace().filter(|word| !word.starts_with(|c: char| c.is_uppercase())).count();
    let is_closed = small > 0 && (ends_sentence(text) || text.ends_with(':'));
    let is_informal = text.starts_with(char::is_lowercase) && count > 1 && !has_contact(text);
    let is_long = text.len() >= WRAPPED && small * 2 > count;
    !text.contains('|') && (is_closed || is_informal || is_long || has_figure(text) || is_item(text))
}

/// Formal prose at the very end of a mail. Its shape doesn't tell whether the client or their mail server wrote it.
fn may_be_disclaimer(paragraph: &[&Line<'_>]) -> bool {
    let is_heading = |text: &str| text.ends_with(':') || !text.contains(char::is_lowercase);
    let Some(line) = paragraph.iter().find(|line| line.text.len() >= WRAPPED || !is_heading(&line.text)) else {
        return false;
    };
    let text = line.text.trim_matches('*');
    let is_prose = text.trim_end().ends_with('.') || (text.len() >= WRAPPED && !ends_sentence(text));
    let is_detail = line.text.starts_with("* ") || is_item(text) || has_figure(text);
    line.sender.is_empty() && !line.is_in_body && is_prose && !is_detail && !text.starts_with(char::is_lowercase)
}

enum Next {
    Take,
    Skip,
    End,
}

/// What to do with the first of `rest`, after the answer's line `last`. All that stands between two answers belongs to the
/// first, so only an answer that `is_last` can run into a signature.
fn next(last: &Line<'_>, rest: &[&Line<'_>], after_gap: bool, is_last: bool) -> Next {
    let Some(line) = rest.first() else { return Next::End };
    let is_new_message = line.message != last.message;
    // such as "Can you resend the invoice?"
    let is_aside = (after_gap || is_new_message) && ASIDES.occur_in(&words(&line.text));
    if is_aside || is_farewell(&line.text) {
        return Next::End;
    }
    let is_announced = last.text.ends_with(':');
    if is_new_message {
        return match line.turn == last.turn && line.sent.is_soon_after(&last.sent) {
            false => Next::End,
            true if is_announced => Next::Take,
            true if reads_as_answer(&line.text) && number(&line.text, false).is_none() => Next::Take,
            true => Next::Skip,
        };
    }
    if !is_last {
        return Next::Take;
    }
    let paragraph: Vec<_> = rest.iter().copied().take_while(|line| !line.text.is_empty()).collect();
    let may_be_wrapped = !after_gap && last.text.len() >= WRAPPED && last.text.chars().count() <= WIDTH_MAX;
    let continues_sentence = is_announced || may_be_wrapped || last.text.ends_with(',');
    if !continues_sentence && may_be_disclaimer(&paragraph) {
        return Next::End;
    }
    let is_signature = paragraph.len() == 1 || paragraph.iter().any(|line| has_contact(&line.text));
    let may_end = after_gap || (ends_sentence(&last.text) && is_signature);
    let is_over = line.is_after_rule || (may_end && !is_announced && !reads_as_answer(&line.text));
    if is_over { Next::End } else { Next::Take }
}

/// One person's words, up to their signature and without the mail program's line breaks.
pub(super) fn joined(lines: &[Line<'_>], is_last: bool) -> Joined {
    let mut lines = lines.iter().skip_while(|line| line.text.is_empty());
    let Some(first) = lines.next().filter(|line| !FAREWELLS.make_up(&words(&line.text))) else {
        return Joined::default();
    };
    let label = first.text.split_once(':').filter(|(label, _)| !label.is_empty() && LABELS.make_up(&words(label)));
    let mut text = label.map_or(first.text.as_str(), |(_, text)| text).to_owned();
    let mut places = vec![first.place];
    let own: Vec<_> = lines.filter(|line| line.sender == first.sender && line.depth <= first.depth).collect();
    let mut last = first;
    let mut after_gap = false;
    for (at, line) in own.iter().enumerate() {
        if line.text.is_empty() {
            after_gap = true;
            continue;
        }
        match next(last, own.get(at..).unwrap_or_default(), after_gap, is_last) {
            Next::Take => {}
            Next::Skip => continue,
            Next::End => break,
        }
        let is_wrapped = last.text.len() >= WRAPPED && !is_item(&line.text);
        text.push_str(match line.message == last.message {
            true if after_gap => "\n\n",
            true if is_wrapped => " ",
            _ => "\n",
        });
        text.push_str(&line.text);
        places.push(line.place);
        last = line;
        after_gap = false;
    }
    let text = text.trim();
    // a single item is no list
    let item = text.strip_prefix("- ").or_else(|| text.strip_prefix("• ")).filter(|_| !text.contains('\n'));
    Joined { text: item.unwrap_or(text).to_owned(), places }
}

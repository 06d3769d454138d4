//! Divides a thread or an article among the slides of a carousel.

use unicode_segmentation::UnicodeSegmentation;

use crate::Fields;
use crate::content::is_line_break;
use crate::points::split_by_point;

/// Lengths are in Latin letters: see [`length`].
pub const TITLE_MAX: usize = 160;
const SUBTITLE_MAX: usize = 140;
pub const HEADING_MAX: usize = 70;
const SENTENCE_MAX: usize = 440;
/// What a line break takes of a slide's room.
const BREAK: usize = 45;
/// From the airiest slides to the fullest that every size can show.
const PACKINGS: [Packing; 5] = [
    Packing { room: 340, joins_parts: false, fills: false },
    Packing { room: 520, joins_parts: false, fills: false },
    Packing { room: 420, joins_parts: true, fills: false },
    Packing { room: 560, joins_parts: true, fills: false },
    Packing { room: 560, joins_parts: true, fills: true },
];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SlideText {
    pub template: &'static str,
    pub fields: Fields,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the text needs at least {slides} slides")]
pub struct TooLong {
    pub slides: usize,
}

#[derive(Clone, Copy)]
struct Packing {
    room: usize,
    /// Parts of a thread may share a slide.
    joins_parts: bool,
    /// A paragraph or a heading may begin in the room that the one before leaves.
    fills: bool,
}

#[derive(Clone, Copy, Default)]
pub struct Paragraph<'a> {
    pub text: &'a str,
    pub begins_part: bool,
    /// It begins a part, or follows an empty line.
    pub begins_block: bool,
    pub is_heading: bool,
}

/// As [`split_by_point`] if there is room for that. Otherwise points share slides. No word is lost or moved, and a text
/// without words has no slides.
///
/// # Errors
/// It needs more than `slides_max` slides.
pub fn split(parts: &[&str], slides_max: usize) -> Result<Vec<SlideText>, TooLong> {
    let by_point = split_by_point(parts);
    if by_point.len() <= slides_max {
        return Ok(by_point);
    }
    let mut paragraphs: Vec<_> = parts.iter().flat_map(|part| paragraphs(part)).collect();
    let Some(first) = cover(&mut paragraphs) else { return Ok(Vec::new()) };
    let mut fewest = by_point.len();
    for packing in PACKINGS {
        let middle = pack(&paragraphs, packing);
        if middle.len() < slides_max {
            let middle = middle.iter().map(|(headline, text)| slide("carousel_middle", headline, text));
            return Ok([first].into_iter().chain(middle).collect());
        }
        fewest = fewest.min(middle.len() + 1);
    }
    Err(TooLong { slides: fewest })
}

/// One point on as few slides as leave it room. Its headline may be empty.
pub fn spread(headline: &str, lines: &[&str]) -> Vec<SlideText> {
    let heading = Paragraph { text: headline, is_heading: true, ..Paragraph::default() };
    let lines = lines.iter().map(|&text| Paragraph { text, ..Paragraph::default() });
    let all: Vec<_> = [heading].into_iter().chain(lines).filter(|one| !one.text.is_empty()).collect();
    let slides = pack(&all, Packing { room: 430, joins_parts: false, fills: false });
    slides.iter().map(|(headline, text)| slide("carousel_middle", headline, text)).collect()
}

pub fn slide(template: &'static str, headline: &str, text: &str) -> SlideText {
    let fields =
        [("headline", headline.trim()), ("text", text.trim())].into_iter().filter(|(_, text)| !text.is_empty());
    SlideText { template, fields: fields.map(|(id, text)| (id.to_owned(), text.to_owned())).collect() }
}

pub fn paragraphs(part: &str) -> Vec<Paragraph<'_>> {
    let all = || part.lines().flat_map(|line| line.split(is_line_break)).map(str::trim);
    let (lines, before): (Vec<_>, Vec<_>) =
        all().zip([""].into_iter().chain(all())).filter(|(line, _)| !line.is_empty()).unzip();
    let is_short = |line: &str| length(line) <= HEADING_MAX && !line.ends_with(['.', ',', ';', '。', '、']);
    let is_item = |line: &str| line.starts_with(['-', '*', '•', '–']);
    let paragraph = |(index, text): (usize, _)| {
        // short lines in a row are a list
        let leads = lines.get(index + 1).is_some_and(|next| !is_short(next) && !is_item(next));
        let follows = index.checked_sub(1).and_then(|index| lines.get(index)).is_some_and(|last| is_short(last));
        let is_heading = is_short(text) && !is_item(text) && leads && (!follows || index == 1);
        Paragraph { text, begins_part: index == 0, begins_block: before.get(index) == Some(&""), is_heading }
    };
    lines.iter().copied().enumerate().map(paragraph).collect()
}

/// Takes the first sentence, and the rest of its paragraph or part if that is short.
pub fn cover(paragraphs: &mut Vec<Paragraph<'_>>) -> Option<SlideText> {
    let first = paragraphs.first_mut()?;
    let title = *pieces(first.text, TITLE_MAX).first()?;
    (first.text, first.is_heading) = (first.text.get(title.len()..)?, false);
    let has_rest = !first.text.is_empty();
    paragraphs.retain(|paragraph| !paragraph.text.is_empty());
    let continues = |at: usize| paragraphs.get(at).is_some_and(|next| !next.begins_part && !next.is_heading);
    let is_whole = has_rest || (continues(0) && !continues(1));
    let has_subtitle = is_whole && paragraphs.first().is_some_and(|next| length(next.text) <= SUBTITLE_MAX);
    Some(slide(
        "carousel_first",
        title.trim_end_matches([':', ' ']),
        if has_subtitle { paragraphs.remove(0).text } else { "" },
    ))
}

/// Each slide's headline and text.
fn pack<'a>(paragraphs: &[Paragraph<'a>], packing: Packing) -> Vec<(&'a str, String)> {
    let mut slides: Vec<(&str, String)> = Vec::new();
    let mut used = 0;
    for paragraph in paragraphs {
        let (whole, room) = (length(paragraph.text), packing.room);
        if paragraph.is_heading && (!packing.fills || slides.is_empty() || used + 2 * (whole + BREAK) > room) {
            slides.push((paragraph.text, String::new()));
            used = whole + BREAK;
            continue;
        }
        let is_headed = slides.last().is_some_and(|(_, text)| text.is_empty());
        let is_apart = paragraph.begins_part && !packing.joins_parts;
        let mut begins_slide = !is_headed && (is_apart || (!packing.fills && used + BREAK + whole > room));
        // a long paragraph is divided evenly, so that no slide is left with a few words
        let share = if packing.fills { room } else { whole.div_ceil(whole.div_ceil(room).max(1)) };
        let mut taken = 0;
        for piece in pieces(paragraph.text, SENTENCE_MAX) {
            let size = length(piece);
            let has_text = slides.last().is_some_and(|(_, text)| !text.is_empty());
            let before = if taken == 0 && has_text { BREAK } else { 0 };
            begins_slide |= has_text && (used + before + size > room || (taken > 0 && taken + size / 2 > share));
            if std::mem::take(&mut begins_slide) || slides.is_empty() {
                slides.push(("", String::new()));
                (used, taken) = (0, 0);
            }
            if let Some((_, text)) = slides.last_mut() {
                if taken == 0 && !text.is_empty() {
                    text.push('\n');
                    used += BREAK;
                }
                text.push_str(piece);
            }
            (used, taken) = (used + size, taken + size);
        }
    }
    slides
}

/// The sentences, each with the space after it. One that is longer than `most` is divided between words.
pub fn pieces(text: &str, most: usize) -> Vec<&str> {
    let ends = text.split_sentence_bound_indices().filter(|(_, sentence)| !ends_in_abbreviation(sentence));
    let (mut pieces, mut start) = (Vec::new(), 0);
    for end in ends.map(|(at, sentence)| at + sentence.len()).chain([text.len()]) {
        let mut rest = text.get(start..end).unwrap_or_default();
        while !rest.is_empty() {
            let (piece, after) = rest.split_at(piece_end(rest, most));
            pieces.push(piece);
            rest = after;
        }
        start = end;
    }
    pieces
}

/// After a clause if one ends late enough, else after a word, else anywhere.
fn piece_end(text: &str, most: usize) -> usize {
    let mut used = 0;
    let over = text.grapheme_indices(true).find(|(at, grapheme)| {
        used += length(grapheme);
        used > most && *at > 0
    });
    let Some(fitting) = over.and_then(|(at, _)| text.get(..at)) else { return text.len() };
    let after = |marks: &[&str]| marks.iter().filter_map(|mark| Some(fitting.rfind(mark)? + mark.len())).max();
    let clause = after(&[", ", "; ", ": ", "– ", "— ", "、", "，", "، "]).filter(|end| *end > fitting.len() / 3);
    clause.or_else(|| after(&[" "])).unwrap_or(fitting.len())
}

/// Such as "Dr.", "z. B." or the "3." of a date or a list.
pub fn ends_in_abbreviation(sentence: &str) -> bool {
    let Some(word) = sentence.split_whitespace().last().and_then(|word| word.strip_suffix('.')) else { return false };
    let known =
        ["Mr", "Mrs", "Ms", "Dr", "Prof", "St", "No", "Nr", "Sr", "Sra", "vs", "ca", "bzw", "e.g", "i.e", "z.B"];
    word.chars().count() == 1 || (word.len() == 2 && word.parse::<u8>().is_ok()) || known.contains(&word)
}

/// East Asian characters and emoji are twice as wide as letters.
pub fn length(text: &str) -> usize {
    text.chars().map(|c| if c >= '\u{2E80}' { 2 } else { 1 }).sum()
}

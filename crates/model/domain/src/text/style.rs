//! Bold and italic. A draft holds them as Unicode's sans-serif letters, which become markup for a network that has it (ADR 177).

use std::borrow::Cow;
use std::ops::Range;

use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use unicode_segmentation::UnicodeSegmentation as _;

use super::{NetworkRules, link, x};
use crate::network::Network;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Style {
    pub bold: bool,
    pub italic: bool,
}

/// The first code points of the alphabets, each A to Z and then a to z.
const ALPHABETS: [(Style, u32); 3] = [(Style::BOLD, 0x1D5D4), (Style::ITALIC, 0x1D608), (Style::BOTH, 0x1D63C)];
/// Unicode has no italic digits.
const BOLD_ZERO: u32 = 0x1D7EC;
const LETTERS: &[u8; 52] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
/// Built-in plug-ins that ask for [`pieces`] and write their service's markup.
const FORMATTING_PLUGINS: [&str; 2] = ["matrix", "slack"];

impl Style {
    pub const PLAIN: Self = Self { bold: false, italic: false };
    pub const BOLD: Self = Self { bold: true, italic: false };
    pub const ITALIC: Self = Self { bold: false, italic: true };
    pub const BOTH: Self = Self { bold: true, italic: true };

    pub const fn has(self, other: Self) -> bool {
        (self.bold || !other.bold) && (self.italic || !other.italic)
    }

    /// With `other` turned on or off.
    #[must_use]
    pub const fn with(self, other: Self, on: bool) -> Self {
        Self { bold: if other.bold { on } else { self.bold }, italic: if other.italic { on } else { self.italic } }
    }

    /// Of the last character of `text`.
    pub fn at_end(text: &str) -> Self {
        let last = text.chars().rev().find(|c| !is_unstylable_latin(*c));
        last.and_then(decode).map(|(_, style)| style).unwrap_or_default()
    }
}

/// How an account's readers get bold and italic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Markup {
    /// As the draft has them.
    Letters,
    Markdown,
    /// Markdown below a title, which is plain.
    MarkdownBelowTitle,
    /// Plain text, with the styles described apart from it.
    Separate,
}

impl Markup {
    /// Publishing services and manual posting pass on only text.
    pub fn of(rules: NetworkRules<'_>, is_reply: bool) -> Self {
        match rules {
            NetworkRules::Api { network: Network::Telegram, .. } => Self::Separate,
            NetworkRules::Api { network: Network::Reddit, .. } if !is_reply => Self::MarkdownBelowTitle,
            NetworkRules::Api { network: Network::Discord | Network::Reddit, .. } => Self::Markdown,
            NetworkRules::Plugin { destination, .. } if destination.markdown => Self::Markdown,
            NetworkRules::Plugin { destination, .. } if FORMATTING_PLUGINS.contains(&destination.plugin.as_str()) => {
                Self::Separate
            }
            _ => Self::Letters,
        }
    }

    /// Writes the styles. [`sent`](super::markdown::sent) also escapes the rest.
    pub fn write(self, text: &str) -> Cow<'_, str> {
        match self {
            Self::Markdown => markdown(text),
            Self::MarkdownBelowTitle if is_styled(text) => {
                let (title, body) = text.trim_start().split_once('\n').unwrap_or((text, ""));
                format!("{}\n{}", plain(title), markdown(body)).into()
            }
            Self::Separate if is_styled(text) => {
                pieces(text).into_iter().map(|(_, piece)| piece.into_owned()).collect()
            }
            _ => text.into(),
        }
    }
}

fn decode(c: char) -> Option<(char, Style)> {
    let place = |first: u32| u32::from(c).checked_sub(first);
    let digit = char::from_digit(place(BOLD_ZERO).unwrap_or(u32::MAX), 10).map(|digit| (digit, Style::BOLD));
    digit.or_else(|| {
        ALPHABETS.iter().find_map(|(style, first)| Some((char::from(*LETTERS.get(place(*first)? as usize)?), *style)))
    })
}

fn encode(c: char, style: Style) -> Option<char> {
    if let Some(digit) = c.to_digit(10) {
        return char::from_u32(BOLD_ZERO + digit).filter(|_| style.bold);
    }
    let (_, first) = ALPHABETS.iter().find(|(of, _)| *of == style)?;
    char::from_u32((*first..).zip(LETTERS).find(|(_, letter)| char::from(**letter) == c)?.0)
}

/// Accents, and letters such as ß and ø. They take the style of their word.
fn is_unstylable_latin(c: char) -> bool {
    matches!(c, '\u{300}'..='\u{36F}') || (matches!(c, '\u{C0}'..='\u{24F}') && c.is_alphabetic())
}

/// Whether `text` has bold or italic letters.
pub fn is_styled(text: &str) -> bool {
    !text.is_ascii() && text.chars().any(|c| decode(c).is_some())
}

/// `text` in ordinary letters, also where another program styled it with other mathematical alphabets.
pub fn plain(text: &str) -> Cow<'_, str> {
    let is_mathematical = |c: char| matches!(c, '\u{1D400}'..='\u{1D7FF}' | 'ℎ');
    if text.is_ascii() || !text.contains(is_mathematical) {
        return text.into();
    }
    let nfkc = ComposingNormalizerBorrowed::new_nfkc();
    text.graphemes(true)
        .map(|one| if one.starts_with(is_mathematical) { nfkc.normalize(one) } else { one.into() })
        .collect::<String>()
        .into()
}

/// Styled letters, with the spaces and punctuation between them. A run stays on one line.
fn runs(text: &str) -> Vec<(Range<usize>, Style)> {
    let slice = |range: Range<usize>| text.get(range).unwrap_or_default();
    let mut runs: Vec<(Range<usize>, Style)> = Vec::new();
    let mut has_letters = false;
    for (at, c) in text.char_indices() {
        let Some((letter, style)) = decode(c) else { continue };
        let end = text.len() - slice(at + c.len_utf8()..text.len()).trim_start_matches(is_unstylable_latin).len();
        let done = runs.last().map_or(0, |(range, _)| range.end);
        let is_neutral = |c: char| {
            let is_sign = !c.is_alphanumeric() && !c.is_control() && !"*_~`[]<>|\\".contains(c);
            is_sign || is_unstylable_latin(c) || (c.is_ascii_digit() && !style.bold)
        };
        let is_digit = letter.is_ascii_digit();
        let is_alike = |last: Style| last == style || (last.bold && style.bold && (is_digit || !has_letters));
        match runs.last_mut() {
            Some((range, last)) if is_alike(*last) && slice(done..at).chars().all(is_neutral) => {
                (range.end, *last) = (end, last.with(style, true));
                has_letters |= !is_digit;
            }
            _ => {
                let start = done + slice(done..at).trim_end_matches(is_unstylable_latin).len();
                runs.push((start..end, style));
                has_letters = !is_digit;
            }
        }
    }
    // the sign belongs to a price or a percentage. Markdown allows it at the edge of a run only outside a word
    let is_unit = |c: char| "%$€£¥".contains(c);
    let is_free = |c: Option<char>| c.is_none_or(|c| c.is_whitespace() || ".,:;!?()".contains(c));
    for (range, _) in &mut runs {
        let before = slice(0..range.start).strip_suffix(is_unit).filter(|rest| is_free(rest.chars().next_back()));
        let after = slice(range.end..text.len()).strip_prefix(is_unit).filter(|rest| is_free(rest.chars().next()));
        *range = before.map_or(range.start, str::len)..after.map_or(range.end, |rest| text.len() - rest.len());
    }
    runs
}

/// The whole text, cut where its style changes, with ordinary letters.
pub fn pieces(text: &str) -> Vec<(Style, Cow<'_, str>)> {
    let slice = |range: Range<usize>| text.get(range).unwrap_or_default();
    let (mut pieces, mut done) = (Vec::new(), 0);
    for (range, style) in runs(text) {
        pieces.push((Style::PLAIN, slice(done..range.start).into()));
        done = range.end;
        pieces.push((style, plain(slice(range))));
    }
    pieces.push((Style::PLAIN, slice(done..text.len()).into()));
    pieces.retain(|(_, piece): &(Style, Cow<'_, str>)| !piece.is_empty());
    pieces
}

/// Writes styled letters as Markdown, and changes nothing else. Letters stay where asterisks would be misread: in code, next to
/// the writer's own asterisks, and where the style changes inside a word.
pub fn markdown(text: &str) -> Cow<'_, str> {
    if !is_styled(text) {
        return text.into();
    }
    let slice = |range: Range<usize>| text.get(range).unwrap_or_default();
    let (mut written, mut done, mut is_code) = (String::new(), 0, false);
    let is_in_the_way = |c: char| matches!(c, '*' | '\\') || decode(c).is_some();
    for (range, style) in runs(text) {
        let before = slice(done..range.start);
        is_code ^= before.matches('`').count() % 2 == 1;
        let touches = (done > 0 && before.is_empty())
            || before.ends_with(is_in_the_way)
            || slice(range.end..text.len()).starts_with(is_in_the_way);
        written.push_str(before);
        done = range.end;
        if is_code || touches {
            written.push_str(slice(range));
        } else {
            let marks = "*".repeat(2 * usize::from(style.bold) + usize::from(style.italic));
            written.extend([marks.as_str(), &plain(slice(range)), &marks]);
        }
    }
    (written + slice(done..text.len())).into()
}

/// What stops working in other letters: links, mentions, hashtags, placeholders and emoji codes.
fn references(text: &str) -> Vec<Range<usize>> {
    let mut found: Vec<_> = link::find(text).into_iter().map(|link| link.range).collect();
    found.extend(x::entities(text).into_iter().map(|entity| entity.range));
    let mut at = 0;
    for word in text.split_inclusive(char::is_whitespace) {
        let bare = word.trim_start_matches(['(', '/']);
        if word.contains(['@', '{']) || ["#", ":", "<", "r/", "u/"].iter().any(|start| bare.starts_with(start)) {
            found.push(at..at + word.len());
        }
        at += word.len();
    }
    found
}

/// The ordinary letter or digit of a grapheme, its style and its accents.
fn parts(grapheme: &str) -> Option<(char, Style, String)> {
    let decomposed = DecomposingNormalizerBorrowed::new_nfd().normalize(grapheme);
    let mut chars = decomposed.chars();
    let first = chars.next()?;
    let (letter, style) = decode(first).or(first.is_ascii_alphanumeric().then_some((first, Style::PLAIN)))?;
    // a keycap emoji begins with a digit
    chars.clone().all(is_unstylable_latin).then(|| (letter, style, chars.collect()))
}

fn restyled(grapheme: &str, style: impl Fn(Style) -> Style) -> String {
    let Some((letter, before, accents)) = parts(grapheme) else { return grapheme.to_owned() };
    let written = format!("{}{accents}", encode(letter, style(before)).unwrap_or(letter));
    ComposingNormalizerBorrowed::new_nfc().normalize(&written).into_owned()
}

/// What replaces these bytes of `text` when `style` is turned on, or off if all of them have it. References and the ranges in
/// `kept` stay as they are. `None` if nothing there can have the style.
pub fn toggled(text: &str, range: Range<usize>, style: Style, kept: &[Range<usize>]) -> Option<String> {
    let references = references(text);
    let graphemes = text.get(range.clone())?.grapheme_indices(true).map(|(at, grapheme)| {
        let is_kept = references.iter().chain(kept).any(|kept| kept.contains(&(range.start + at)));
        // styled letters in a reference can always be made plain again
        let can_change =
            |(letter, now, _): &(char, Style, String)| encode(*letter, style).is_some() && (!is_kept || now.has(style));
        (grapheme, parts(grapheme).filter(can_change).map(|(_, now, _)| now))
    });
    let graphemes: Vec<_> = graphemes.collect();
    let on = graphemes.iter().filter_map(|(_, now)| *now).map(|now| !now.has(style)).max()?;
    let write = |(grapheme, now): &(&str, Option<Style>)| match now {
        Some(_) => restyled(grapheme, |now| now.with(style, on)),
        None => (*grapheme).to_owned(),
    };
    Some(graphemes.iter().map(write).collect())
}

/// The unfinished `word` after `letters` were typed in `style`. It turns plain as soon as it is a reference.
pub fn typed(word: &str, letters: &str, style: Style) -> String {
    let ordinary = plain(&format!("{word}{letters}")).into_owned();
    if !references(&ordinary).is_empty() {
        return ordinary;
    }
    letters.graphemes(true).fold(word.to_owned(), |word, grapheme| word + &restyled(grapheme, |_| style))
}

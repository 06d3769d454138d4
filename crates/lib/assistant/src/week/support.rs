//! Finds a post's quotations in the sources. What a post is compared with is always the source's text, never the writer's copy.

use std::ops::Range;

use super::Source;

/// Of a post's quotations and their parts.
const PIECES_MAX: usize = 40;
/// A quotation of fewer words, such as a bare price, counts only near a longer one.
pub(super) const WORDS_MIN: usize = 3;
/// Lines between a quotation and its heading.
const REACH: usize = 6;
/// Of a quotation's occurrences in one source.
const MATCHES_MAX: usize = 200;
/// Bytes on either side of a quotation that count as its line.
const LINE_REACH: usize = 600;
/// Bytes of a line beside its quotation, up to which it is one statement.
const SHORT_LINE: usize = 120;

/// Lowercase words and numbers with their places. Scripts without spaces have one for each character.
pub(super) fn tokens(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    let class = |letter: char| match letter {
        _ if letter.is_numeric() => 1,
        '\u{300}'..='\u{36f}' => 2,
        _ if !letter.is_alphabetic() => 0,
        '\u{e00}'..='\u{eff}' | '\u{3000}'..='\u{9fff}' => 3,
        _ => 2,
    };
    let mut letters = text.char_indices().peekable();
    std::iter::from_fn(move || {
        let (start, first) = letters.find(|(_, letter)| class(*letter) > 0)?;
        let mut end = start + first.len_utf8();
        while let Some((at, letter)) = letters.next_if(|(_, next)| class(*next) == class(first) && class(first) < 3) {
            end = at + letter.len_utf8();
        }
        Some((start..end, text.get(start..end)?.to_lowercase()))
    })
}

/// A text's words with a space on either side of each, for finding phrases.
pub(super) fn spaced(text: &str) -> String {
    tokens(text).fold(" ".to_owned(), |all, (_, word)| all + &word + " ")
}

/// One source, prepared for searching.
struct Page {
    /// Its title, then its text.
    text: String,
    /// [`spaced`] text.
    words: String,
    /// For each word, where it starts in `words` and where it is in `text`.
    places: Vec<(usize, Range<usize>)>,
    lines: Vec<Range<usize>>,
}

impl Page {
    fn new(source: &Source) -> Self {
        let text = format!("{}\n{}", source.topic.source.title, source.topic.source.text);
        let (mut words, mut places, mut lines, mut at) = (" ".to_owned(), Vec::new(), Vec::new(), 0);
        for (place, word) in tokens(&text) {
            places.push((words.len(), place));
            words.extend([&word, " "]);
        }
        for line in text.split('\n') {
            lines.push(at..at + line.len());
            at += line.len() + 1;
        }
        Self { text, words, places, lines }
    }

    fn line_of(&self, at: usize) -> usize {
        self.lines.partition_point(|line| line.end < at)
    }

    fn line(&self, number: usize) -> &str {
        self.lines.get(number).and_then(|line| self.text.get(line.clone())).unwrap_or_default()
    }

    /// Where the text has these [`spaced`] words.
    fn matches<'a>(&'a self, words: &'a str) -> impl Iterator<Item = Range<usize>> + 'a {
        let count = words.split_whitespace().count();
        self.words.match_indices(words).take(MATCHES_MAX).filter_map(move |(at, _)| {
            let first = self.places.partition_point(|(start, _)| *start <= at);
            Some(self.places.get(first)?.1.start..self.places.get((first + count).checked_sub(1)?)?.1.end)
        })
    }

    /// The range with the marks that touch it, such as a currency sign and a full stop.
    fn whole(&self, range: &Range<usize>) -> &str {
        let (before, after) = (self.text.get(..range.start), self.text.get(range.end..));
        let start =
            before.unwrap_or_default().trim_end_matches(|c: char| c.is_ascii_digit() || "£$€¥₹“„«\"(¿¡".contains(c));
        let after = after.unwrap_or_default();
        let after = after.strip_prefix(" €").or(after.strip_prefix(" %")).unwrap_or(after);
        let end = after.trim_start_matches(|c: char| c.is_ascii_digit() || ".,!?%€”“»\")".contains(c));
        self.text.get(start.len()..self.text.len() - end.len()).unwrap_or_default()
    }

    /// Of the quotation's `lines`, all if they are short, and otherwise the sentences that it touches.
    fn sentences(&self, lines: Range<usize>, quotation: &Range<usize>) -> (usize, usize) {
        const ENDS: [&str; 4] = [". ", "! ", "? ", "。"];
        let start = self.text.ceil_char_boundary(lines.start.max(quotation.start.saturating_sub(LINE_REACH)));
        let end = self.text.floor_char_boundary(lines.end.min(quotation.end + LINE_REACH));
        if lines.len() <= quotation.len() + SHORT_LINE {
            return (start, end);
        }
        let (before, after) = (self.text.get(start..quotation.start), self.text.get(quotation.end..end));
        let opening = ENDS.iter().filter_map(|mark| Some(before?.rfind(mark)? + mark.len())).max();
        let closing = ENDS.iter().filter_map(|mark| after?.find(mark)).min();
        (start + opening.unwrap_or(0), closing.map_or(end, |length| quotation.end + length))
    }

    /// The heading that a line stands under, unless it is far away or a rule lies between.
    fn heading(&self, number: usize) -> Option<&str> {
        let mut above = (number.saturating_sub(REACH)..=number).rev().map(|number| self.line(number));
        above.find(|line| line.starts_with('#') || *line == "---").filter(|line| line.starts_with('#'))
    }
}

/// What the sources say where a post quotes them.
#[derive(Debug, Default)]
pub(super) struct Evidence {
    /// The source of the longest quotation.
    pub source: Option<usize>,
    /// In the sources' own spelling and order.
    pub quotations: Vec<String>,
    /// Quotations that no source has.
    pub unknown: Vec<String>,
    /// The quotations' whole sentences or rows, and the headings above them.
    pub near: String,
}

impl Evidence {
    /// Accepts the unknown quotations that come from the `descriptions` of the post's photos.
    pub(super) fn add_descriptions(&mut self, descriptions: &[&str]) {
        // a photo may serve several topics, so it names the topic only if nothing else does
        let names_topic = self.quotations.is_empty();
        for description in descriptions {
            let words = spaced(description);
            let found = Vec::from_iter(self.unknown.extract_if(.., |quotation| words.contains(&spaced(quotation))));
            if !found.is_empty() {
                self.near.extend(["\n", description]);
            }
            self.quotations.extend(found.into_iter().filter(|_| names_topic));
        }
    }
}

pub(super) struct Index {
    pages: Vec<Page>,
}

impl Index {
    pub(super) fn new(sources: &[Source]) -> Self {
        Self { pages: sources.iter().map(Page::new).collect() }
    }

    /// The first line that has these words, then up to two on either side of it that quote nobody else, and its heading.
    pub(super) fn lines_beside(&self, phrase: &str) -> Vec<&str> {
        let words = spaced(phrase);
        let found = self.pages.iter().find_map(|page| Some((page, page.line_of(page.matches(&words).next()?.end))));
        let Some((page, number)) = found else { return Vec::new() };
        let is_own = |line: &&str| !line.starts_with(['“', '#']) && *line != "---";
        let above = (number.saturating_sub(2)..number).rev().map(|number| page.line(number)).take_while(is_own);
        let below = (number + 1..=number + 2).map(|number| page.line(number)).take_while(is_own);
        std::iter::once(page.line(number)).chain(above).chain(below).chain(page.heading(number)).collect()
    }

    /// How many sources have these words in a row.
    pub(super) fn count(&self, phrase: &str) -> usize {
        let words = spaced(phrase);
        self.pages.iter().filter(|page| page.words.contains(&words)).count()
    }

    /// Whether the sources have a quotation, apart from what its ellipses leave out.
    pub(super) fn has_quotation(&self, quotation: &str) -> bool {
        pieces(quotation).all(|piece| self.count(piece) > 0)
    }

    /// `named` is the source that the writer gave, which is searched first.
    pub(super) fn evidence(&self, quotations: &[String], named: Option<usize>) -> Evidence {
        let mut evidence = Evidence::default();
        let mut wanted: Vec<&str> = Vec::new();
        for piece in quotations.iter().flat_map(|quotation| pieces(quotation)).take(PIECES_MAX) {
            // a writer may join sentences or cells that aren't neighbours
            let parts = piece.split_inclusive(['|', '·']).flat_map(|cell| cell.split_inclusive(". "));
            let parts: Vec<&str> = parts.filter(|part| part.contains(char::is_alphanumeric)).take(PIECES_MAX).collect();
            match self.count(piece) {
                0 if parts.iter().all(|part| self.count(part) > 0) => wanted.extend(parts),
                0 => evidence.unknown.push(piece.trim().to_owned()),
                _ => wanted.push(piece),
            }
        }
        wanted.sort_by_key(|piece| std::cmp::Reverse(piece.len()));
        let mut found: Vec<(usize, Range<usize>)> = Vec::new();
        for words in wanted.into_iter().take(PIECES_MAX).map(spaced) {
            let distance = |(source, range): &(usize, Range<usize>)| {
                let line = |at: usize| self.pages.get(*source).map_or(0, |page| page.line_of(at));
                let same = found.iter().filter(|(other, _)| other == source);
                let apart = |other: &Range<usize>| {
                    line(range.start)
                        .saturating_sub(line(other.end))
                        .max(line(other.start).saturating_sub(line(range.end)))
                };
                same.map(|(_, other)| apart(other)).min().unwrap_or(usize::MAX)
            };
            let all =
                self.pages.iter().enumerate().flat_map(|(at, page)| page.matches(&words).map(move |one| (at, one)));
            let best = all.min_by_key(|one| (distance(one), Some(one.0) != named));
            let is_long = words.split_whitespace().count() >= WORDS_MIN;
            let is_number = words.contains(char::is_numeric);
            let best = best.filter(|best| is_long || !is_number || found.is_empty() || distance(best) <= REACH / 2);
            found.extend(best);
        }
        let of_named = found.iter().find(|(source, _)| Some(*source) == named);
        evidence.source = of_named.or(found.first()).map(|(source, _)| *source);
        found.sort_by_key(|(source, range)| (Some(*source) != evidence.source, *source, range.start));
        self.describe(&found, &mut evidence);
        evidence
    }

    fn describe(&self, found: &[(usize, Range<usize>)], evidence: &mut Evidence) {
        let mut near = Vec::<&str>::new();
        for (source, range) in found {
            let Some(page) = self.pages.get(*source) else { continue };
            let quotation = page.whole(range).replace("\n# ", "\n").replace("\n---", "");
            if !evidence.quotations.contains(&quotation) {
                evidence.quotations.push(quotation);
            }
            let lines = page.line_of(range.start)..page.line_of(range.end) + 1;
            let bound = |number: usize| page.lines.get(number).cloned().unwrap_or(range.clone());
            let (start, end) = page.sentences(bound(lines.start).start..bound(lines.end - 1).end, range);
            for text in page.heading(lines.start).into_iter().chain(page.text.get(start..end)) {
                if !near.iter().any(|known| known.contains(text)) {
                    near.push(text);
                }
            }
        }
        evidence.near = near.join("\n");
    }
}

/// The parts between a quotation's ellipses and line breaks.
fn pieces(quotation: &str) -> impl Iterator<Item = &str> {
    let pieces = quotation.split(['…', '\n']).flat_map(|piece| piece.split("..."));
    pieces.filter(|piece| piece.contains(char::is_alphanumeric))
}

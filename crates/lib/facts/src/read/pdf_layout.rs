//! Puts a page's characters together as lines, table rows and headings.

use std::collections::HashSet;
use std::ops::Range;

use super::{LOST, table_row};

// in font sizes
const WORD_GAP: f32 = 0.15;
const LETTER_GAP_MAX: f32 = 0.6;
const CELL_GAP: f32 = 1.0;
const SAME_BASELINE: f32 = 0.65;
const LINE_GAP_MAX: f32 = 4.0;
const HEADING_SIZE: f32 = 1.15;
/// A line's neighbours are looked for this many lines before and after it.
const REACH: usize = 200;

struct Line {
    /// Tabs separate its cells.
    text: String,
    /// Between characters without a space: where, and how wide. A wide one may part words or be letter spacing.
    gaps: Vec<(usize, f32)>,
    extent: Range<f32>,
    /// Higher is further up.
    baseline: f32,
    size: f32,
}

impl Line {
    fn is_at(&self, baseline: f32) -> bool {
        (self.baseline - baseline).abs() <= SAME_BASELINE * self.size
    }

    fn is_value(&self) -> bool {
        self.text.contains(char::is_numeric) && self.text.chars().filter(|c| c.is_alphabetic()).count() <= 4
    }

    /// The gap that most of its characters have, if it is as wide as a space.
    fn letter_spacing(&self) -> Option<f32> {
        let mut widths: Vec<f32> = self.gaps.iter().map(|(_, width)| *width).collect();
        widths.sort_by(f32::total_cmp);
        widths.get(widths.len() / 2).copied().filter(|usual| (WORD_GAP * 0.7..LETTER_GAP_MAX).contains(usual))
    }

    /// `spacings` are those of the page's words. A line as short as a price can't tell alone.
    fn part_words(&mut self, spacings: &[f32]) {
        let is_known = |own: &f32| spacings.iter().any(|known| (known - own).abs() < 0.05);
        let spacing = self.letter_spacing().filter(is_known).unwrap_or(0.0);
        let starts = self.gaps.iter().filter(|(_, width)| *width > spacing + WORD_GAP).map(|(at, _)| *at);
        let ends: Vec<usize> = [0].into_iter().chain(starts).chain([self.text.len()]).collect();
        let words: Vec<&str> =
            ends.iter().zip(ends.iter().skip(1)).filter_map(|(a, b)| self.text.get(*a..*b)).collect();
        let cells: Vec<String> = words.join(" ").split('\t').map(legible).filter(|cell| !cell.is_empty()).collect();
        self.text = cells.join("\t");
    }
}

#[derive(Default)]
pub(super) struct Layout {
    lines: Vec<Line>,
    after_space: bool,
}

impl Layout {
    pub fn add(&mut self, text: &str, extent: Range<f32>, baseline: f32, size: f32) {
        let after_space = std::mem::replace(&mut self.after_space, text.trim().is_empty());
        if self.after_space {
            return;
        }
        match self.lines.last_mut().filter(|line| line.is_at(baseline) && extent.start >= line.extent.start) {
            Some(line) => {
                let gap = (extent.start - line.extent.end) / size;
                if gap > CELL_GAP + if after_space { LETTER_GAP_MAX } else { 0.0 }
                    && line.text.contains(char::is_alphanumeric)
                {
                    line.text.push('\t');
                } else if !(-CELL_GAP..=CELL_GAP).contains(&gap) || after_space || (text == "." && gap > WORD_GAP) {
                    line.text.push(' ');
                } else {
                    line.gaps.push((line.text.len(), gap));
                }
                line.text.push_str(text);
                line.extent.end = extent.end;
            }
            None => self.lines.push(Line { text: text.to_owned(), gaps: Vec::new(), extent, baseline, size }),
        }
    }

    pub fn finish(mut self) -> String {
        let words = self.lines.iter().filter(|line| line.gaps.len() > 3 && super::letters(&line.text) > 3);
        let spacings: Vec<f32> = words.filter_map(Line::letter_spacing).take(REACH).collect();
        self.lines.iter_mut().for_each(|line| line.part_words(&spacings));
        for at in 0..self.lines.len() {
            self.attach(at);
        }
        self.lines.retain(|line| !line.text.is_empty());
        let mut sizes: Vec<f32> = self.lines.iter().map(|line| line.size).collect();
        sizes.sort_by(f32::total_cmp);
        let usual = sizes.get(sizes.len().saturating_sub(1) / 2).copied().unwrap_or_default();
        let written = self.reading_order().into_iter().filter_map(|at| self.lines.get(at)).map(|line| {
            let cells: Vec<String> = line.text.split('\t').map(str::to_owned).collect();
            let mark = if cells.len() == 1 && line.size > usual * HEADING_SIZE { "# " } else { "" };
            format!("{mark}{}", table_row(&cells))
        });
        written.collect::<Vec<_>>().join("\n")
    }

    fn near(&self, at: usize) -> impl Iterator<Item = (usize, &Line)> {
        let near = self.lines.iter().enumerate().skip(at.saturating_sub(REACH)).take(2 * REACH);
        near.filter(|(_, line)| !line.text.is_empty())
    }

    /// Design programs draw a menu's prices in a text box of their own. Each belongs to the nearest text on its left.
    fn attach(&mut self, at: usize) -> Option<()> {
        let value = self.lines.get(at).filter(|line| line.is_value())?;
        let left = self.near(at).filter(|(_, line)| line.is_at(value.baseline) && line.extent.end < value.extent.start);
        let (label, _) = left.max_by(|(_, a), (_, b)| a.extent.end.total_cmp(&b.extent.end))?;
        let text = std::mem::take(&mut self.lines.get_mut(at)?.text);
        self.lines.get_mut(label)?.text.extend(["\t", &text]);
        Some(())
    }

    /// The nearest line above (1) or below (-1) in the same column.
    fn neighbour(&self, at: usize, direction: f32) -> Option<usize> {
        let own = self.lines.get(at)?;
        let distance = |line: &Line| (line.baseline - own.baseline) * direction;
        let column = self.near(at).filter(|(_, line)| {
            line.extent.start < own.extent.end
                && own.extent.start < line.extent.end
                && (SAME_BASELINE..LINE_GAP_MAX).contains(&(distance(line) / own.size.min(line.size)))
        });
        column.min_by(|(_, a), (_, b)| distance(a).total_cmp(&distance(b))).map(|(at, _)| at)
    }

    /// The drawing order keeps columns and cells apart. But a design program draws text boxes in the order they were made:
    /// where many lines are drawn before the one above them, each column is read from its top instead.
    fn reading_order(&self) -> Vec<usize> {
        let all = 0..self.lines.len();
        let linked = |at: usize| self.neighbour(at, -1.0).filter(|below| self.neighbour(*below, 1.0) == Some(at));
        let below: Vec<Option<usize>> = all.clone().map(linked).collect();
        let upwards = all.clone().zip(&below).filter(|(at, below)| below.is_some_and(|below| below < *at)).count();
        if upwards < 2 || upwards * 20 < all.len() {
            return all.collect();
        }
        let continued: HashSet<usize> = below.iter().flatten().copied().collect();
        let column = |top: usize| std::iter::successors(Some(top), |at| *below.get(*at)?).collect::<Vec<_>>();
        let mut columns: Vec<Vec<usize>> = all.filter(|at| !continued.contains(at)).map(column).collect();
        columns.sort_by_cached_key(|column| column.iter().min().copied());
        columns.concat()
    }
}

/// Leaves out unknown characters that stand alone, which are bullets and icons, and writes a run of them as one.
fn legible(cell: &str) -> String {
    let is_icon = |word: &str| word.chars().count() <= 2 && word.chars().all(|c| c == LOST);
    let words: Vec<&str> = cell.split_whitespace().filter(|word| !is_icon(word)).collect();
    let mut characters: Vec<char> = words.join(" ").chars().collect();
    characters.dedup_by(|next, last| *last == LOST && *next == LOST);
    characters.into_iter().collect()
}

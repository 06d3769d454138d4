//! Puts a page's characters together as lines, table rows and headings. Lines stay in drawing order, which keeps columns of prose apart.

use std::ops::Range;

use super::{LOST, table_row};

// in font sizes
const WORD_GAP: f32 = 0.15;
const CELL_GAP: f32 = 1.0;
const SAME_BASELINE: f32 = 0.65;
const HEADING_SIZE: f32 = 1.15;
/// A value's label is looked for this many lines before and after it.
const REACH: usize = 200;

struct Line {
    /// Tabs separate its cells.
    text: String,
    extent: Range<f32>,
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
                if gap > CELL_GAP && line.text.contains(char::is_alphanumeric) {
                    line.text.push('\t');
                } else if !(-CELL_GAP..=WORD_GAP).contains(&gap) || after_space {
                    line.text.push(' ');
                }
                line.text.push_str(text);
                line.extent.end = extent.end;
            }
            None => self.lines.push(Line { text: text.to_owned(), extent, baseline, size }),
        }
    }

    pub fn finish(mut self) -> String {
        for line in &mut self.lines {
            line.text =
                line.text.split('\t').map(legible).filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join("\t");
        }
        for at in 0..self.lines.len() {
            self.attach_value(at);
        }
        self.lines.retain(|line| !line.text.is_empty());
        let mut sizes: Vec<f32> = self.lines.iter().map(|line| line.size).collect();
        sizes.sort_by(f32::total_cmp);
        let usual = sizes.get(sizes.len().saturating_sub(1) / 2).copied().unwrap_or_default();
        let written = self.lines.iter().map(|line| {
            let cells: Vec<String> = line.text.split('\t').map(str::to_owned).collect();
            let mark = if cells.len() == 1 && line.size > usual * HEADING_SIZE { "# " } else { "" };
            format!("{mark}{}", table_row(&cells))
        });
        written.collect::<Vec<_>>().join("\n")
    }

    /// Design programs draw a menu's prices in a text box of their own. Each belongs to the nearest text on its left.
    fn attach_value(&mut self, at: usize) -> Option<()> {
        let value = self.lines.get(at).filter(|line| line.is_value())?;
        let near = self.lines.iter().enumerate().skip(at.saturating_sub(REACH)).take(2 * REACH);
        let left = near.filter(|(_, line)| {
            !line.text.is_empty() && line.is_at(value.baseline) && line.extent.end < value.extent.start
        });
        let (label, _) = left.max_by(|(_, a), (_, b)| a.extent.end.total_cmp(&b.extent.end))?;
        let text = std::mem::take(&mut self.lines.get_mut(at)?.text);
        self.lines.get_mut(label)?.text.extend(["\t", &text]);
        Some(())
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

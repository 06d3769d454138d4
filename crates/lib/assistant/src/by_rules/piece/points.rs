//! A piece's paragraphs and list items, as they stand. Code can't tell whether one makes sense alone, so a person decides.

use std::collections::BTreeSet;

use super::{Piece, version};
use crate::by_rules::passages::opening;
use crate::topics::prose::TITLE_MAX;

/// Characters of a passage.
const PARAGRAPH_MIN: usize = 90;
const ITEM_MIN: usize = 25;
const LENGTH_MAX: usize = 260;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Point {
    /// Its section's. Empty if that is too long, or names the whole piece.
    pub heading: String,
    /// A paragraph or a list item, or its first sentences.
    pub text: String,
}

fn passage(line: &str) -> Option<String> {
    let (line, least) = line.strip_prefix("- ").map_or((line, PARAGRAPH_MIN), |item| (item, ITEM_MIN));
    Some(opening(line, LENGTH_MAX)).filter(|text| text.chars().count() >= least)
}

impl Piece {
    /// At most `count` passages, spread over the piece and in its order. With enough sections, each is the first of one.
    pub fn points(&self, count: usize) -> Vec<Point> {
        let lines = Vec::from_iter(self.text.lines());
        let mut seen = BTreeSet::new();
        let mut sections = Vec::new();
        for section in lines.chunk_by(|_, next| !next.starts_with("# ")) {
            let heading = section.first().and_then(|line| line.strip_prefix("# ")).filter(|one| self.is_subject(one));
            let heading = heading.unwrap_or_default().trim_end_matches(':');
            let texts = section.iter().filter(|line| !line.starts_with("# ")).filter_map(|line| passage(line));
            let new = texts.filter(|text| seen.insert(text.clone()));
            sections.push(Vec::from_iter(new.map(|text| Point { heading: heading.to_owned(), text })));
        }
        let firsts = Vec::from_iter(sections.iter().filter_map(|points| points.first()));
        let all = if firsts.len() >= count { firsts } else { sections.iter().flatten().collect() };
        let count = count.min(all.len());
        (0..count).filter_map(|at| all.get(at * all.len() / count).copied().cloned()).collect()
    }

    fn is_subject(&self, heading: &str) -> bool {
        let names_release = self.version.is_some() && version(heading).is_some();
        heading != self.title && !names_release && heading.chars().count() <= TITLE_MAX
    }
}

//! What is wrong with a planned draft as it is now, with one warning for each mistake.

use assistant::week::recheck::{distinct, overlap, shows, stands, words_of};
use contract::assistant::Problem;
use contract::facts::Contradiction;
use domain::assist::Warning;
use domain::shown::{self, FileTexts};

use super::stored::Entry;

/// Nobody reads more. The others appear as these are corrected.
const PROBLEMS_MAX: usize = 6;

pub(super) struct Doubts {
    pub problems: Vec<Problem>,
    pub warnings: Vec<Warning>,
    pub contradictions: Vec<Contradiction>,
}

impl Doubts {
    /// `found` is where the draft contradicts the facts. Such a warning shows the right words, so it replaces a problem.
    pub(super) fn of(entry: &Entry, files: &FileTexts, found: Vec<Contradiction>) -> Self {
        let mut problems = entry.proposal.problems.clone();
        let mut warnings = entry.proposal.warnings.clone();
        if entry.is_edited() {
            let draft = &entry.post.draft;
            let texts = Vec::from_iter(shown::texts(draft, files));
            let has_same_text = draft.base.words() == entry.proposal.text;
            problems.retain(|problem| stands(problem, &texts, has_same_text));
            warnings.retain(|warning| texts.iter().any(|text| shows(text, &warning.text)));
        }
        let contradictions = once_each(found);
        let is_contradiction = |words: &str| contradictions.iter().any(|one| overlap(&one.found, words));
        problems.retain(|problem| !words_of(problem).is_some_and(is_contradiction));
        let mut problems = distinct(problems);
        problems.truncate(PROBLEMS_MAX);
        Self { problems, warnings, contradictions }
    }
}

/// The text, each network's version and the card may all have the same wrong price.
fn once_each(found: Vec<Contradiction>) -> Vec<Contradiction> {
    let mut listed: Vec<Contradiction> = Vec::new();
    for one in found {
        if !listed.iter().any(|earlier| earlier.passage == one.passage && overlap(&earlier.found, &one.found)) {
            listed.push(one);
        }
    }
    listed
}

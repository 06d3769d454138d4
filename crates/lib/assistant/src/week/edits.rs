//! The owner's edits of earlier drafts, from which a writer learns their voice. This module is not part of the offered API.

use super::Week;
use super::material::length;
use crate::links::split_tail;
use crate::prompt::fenced;
use crate::words::visible;

/// Enough to tell a habit from a whim.
const SHOWN_MAX: usize = 5;

const LEAD_IN: &str = "The owner edited these drafts, newest first. Write so that they needn't make the same edits again: adopt what \
several edits share, even where the advice above differs. Ignore what only one shows, and take no facts or topics from them.";

#[derive(Debug, Clone)]
pub struct Edit {
    draft: String,
    edited: String,
}

impl Edit {
    /// `None` if no words differ. The closing link and hashtags don't count, since code adds those.
    pub fn new(draft: &str, edited: &str) -> Option<Self> {
        let body = |text: &str| split_tail(&visible(text)).0.to_owned();
        let edit = Self { draft: body(draft), edited: body(edited) };
        (edit.draft != edit.edited && !edit.draft.is_empty() && !edit.edited.is_empty()).then_some(edit)
    }
}

/// Has the week's brief show the first few of these, which are newest first.
pub fn show(week: &mut Week, edits: Vec<Edit>) {
    week.edits = edits;
}

/// As many as fit into `room` characters. None is shortened, because a habit such as a sign-off is at the end.
pub(super) fn section(edits: &[Edit], mut room: usize) -> String {
    let pair = |edit: &Edit| format!("\n\n{}\n{}", fenced("Draft", &edit.draft), fenced("Edited", &edit.edited));
    let fits = |pair: &String| room.checked_sub(length(pair)).inspect(|left| room = *left).is_some();
    let pairs: String = edits.iter().map(pair).filter(fits).take(SHOWN_MAX).collect();
    if pairs.is_empty() { pairs } else { format!("{LEAD_IN}{pairs}") }
}

pub mod card;
pub mod caret;
pub mod fields;

use std::ops::Range;

/// Asks a part to take the focus.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Focus {
    pub part: usize,
    pub caret: Caret,
    /// Grows with every request, so that the same part can be asked twice.
    pub turn: u32,
}

/// Where the caret of a part goes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Caret {
    Start,
    End,
    /// These characters are selected.
    On(Range<usize>),
}

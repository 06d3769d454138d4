/// How the value under the pointer is highlighted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cursor {
    /// A vertical line, and a dot on the value.
    Line,
    Band,
    /// An outline around a cell, in a grid with this many columns.
    Cell(usize),
}

/// The value that a key moves to.
pub fn step(key: &str, from: Option<usize>, count: usize, cursor: Cursor) -> Option<usize> {
    let last = count.checked_sub(1)?;
    let row = if let Cursor::Cell(columns) = cursor { columns } else { 1 };
    let forward = |by: usize| from.map_or(0, |at| if at + by > last { at.min(last) } else { at + by });
    let back = |by: usize| from.map_or(last, |at| at.checked_sub(by).unwrap_or(at).min(last));
    match key {
        "ArrowRight" => Some(forward(1)),
        "ArrowLeft" => Some(back(1)),
        "ArrowDown" => Some(forward(row)),
        "ArrowUp" => Some(back(row)),
        "Home" => Some(0),
        "End" => Some(last),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrow_keys_move_through_the_values_and_stop_at_the_edges() {
        assert_eq!(step("ArrowRight", None, 5, Cursor::Line), Some(0));
        assert_eq!(step("ArrowLeft", None, 5, Cursor::Line), Some(4));
        assert_eq!(step("ArrowRight", Some(4), 5, Cursor::Line), Some(4));
        assert_eq!(step("ArrowDown", Some(1), 12, Cursor::Cell(6)), Some(7));
        assert_eq!(step("ArrowDown", Some(7), 12, Cursor::Cell(6)), Some(7));
        assert_eq!(step("ArrowUp", Some(1), 12, Cursor::Cell(6)), Some(1));
        assert_eq!(step("End", None, 0, Cursor::Band), None);
        assert_eq!(step("Tab", Some(1), 5, Cursor::Band), None);
    }
}

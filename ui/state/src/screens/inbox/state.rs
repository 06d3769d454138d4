use std::collections::BTreeSet;
use std::rc::Rc;

use contract::inbox::ListConversations;
use domain::id::ConversationId;
use domain::inbox::State;
use yew::prelude::*;

const PAGE: u32 = 100;
const LISTED_MAX: u32 = 1_000;

#[derive(Debug, Clone, PartialEq)]
pub struct Selection {
    pub filter: ListConversations,
    /// Only the user changes it, so it stays when a teammate or a reply moves it out of the list.
    pub shown: Option<ConversationId>,
    pub picked: BTreeSet<ConversationId>,
    /// Grows whenever the shown row should get the focus.
    pub moves: u32,
}

impl Default for Selection {
    fn default() -> Self {
        Self { filter: unfiltered(Some(State::Open)), shown: None, picked: BTreeSet::new(), moves: 0 }
    }
}

pub fn unfiltered(state: Option<State>) -> ListConversations {
    ListConversations { state, limit: Some(PAGE), ..ListConversations::default() }
}

pub fn is_filtered(filter: &ListConversations) -> bool {
    *filter != ListConversations { limit: filter.limit, ..unfiltered(filter.state) }
}

#[derive(Debug)]
pub enum Action {
    Filter(Box<ListConversations>),
    /// With the cursor after the last row.
    LoadMore(String),
    /// Shows it without moving the focus, if nothing is shown.
    Preview(ConversationId),
    Show(Option<ConversationId>),
    Toggle(ConversationId),
    Pick(Vec<ConversationId>),
    PickNone,
}

impl Reducible for Selection {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        match action {
            Action::Filter(filter) => {
                let filter = ListConversations { limit: Some(PAGE), cursor: None, ..*filter };
                next = Self { filter, moves: next.moves, ..Self::default() };
            }
            Action::LoadMore(cursor) => match next.filter.limit {
                Some(limit) if limit < LISTED_MAX => next.filter.limit = Some(limit + PAGE),
                _ => (next.filter.limit, next.filter.cursor, next.shown) = (Some(PAGE), Some(cursor), None),
            },
            Action::Preview(id) => next.shown = next.shown.or(Some(id)),
            Action::Show(id) => (next.shown, next.moves) = (id, next.moves.wrapping_add(1)),
            Action::Toggle(id) => {
                if !next.picked.remove(&id) {
                    next.picked.insert(id);
                }
            }
            Action::Pick(ids) => next.picked.extend(ids),
            Action::PickNone => next.picked.clear(),
        }
        Rc::new(next)
    }
}

/// The nearest row from `index` on that stays in the list, or else the nearest one before it.
pub fn successor<T: Copy + Ord>(rows: &[T], index: usize, leaving: &BTreeSet<T>) -> Option<T> {
    rows.iter().skip(index).chain(rows.iter().take(index).rev()).find(|row| !leaving.contains(row)).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_successor_is_below_or_else_above() {
        assert_eq!(successor(&[1, 2, 3, 4], 1, &[2, 3].into()), Some(4));
        assert_eq!(successor(&[1, 2, 3, 4], 3, &[3, 4].into()), Some(2));
        assert_eq!(successor(&[1], 0, &[1].into()), None);
    }

    #[test]
    fn a_full_list_goes_on_with_the_next_page() {
        let more = |selection: Rc<Selection>, _| selection.reduce(Action::LoadMore("next".to_owned()));
        let full = (1..LISTED_MAX / PAGE).fold(Rc::default(), more);
        assert_eq!((full.filter.limit, is_filtered(&full.filter)), (Some(LISTED_MAX), false));
        assert_eq!(more(full, 0).filter.cursor.as_deref(), Some("next"));
    }
}

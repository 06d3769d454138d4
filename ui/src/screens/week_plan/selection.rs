//! The selected cell of the plan's grid. It is the one that has the focus, or had it last.

use domain::id::PostId;
use jiff::civil::Date;
use ui_state::screens::week_plan::period::Period;
use yew::prelude::*;

use super::card::element_id;
use crate::platform;

pub const GRID: &str = "planned-posts";

/// How many tiles stand side by side.
pub fn columns() -> isize {
    let grid = platform::document().and_then(|document| document.get_element_by_id(GRID));
    let widths =
        grid.and_then(|grid| Some((grid.client_width(), grid.query_selector(".planned-post").ok()??.client_width())));
    widths.map_or(1, |(all, one)| isize::try_from(all / one.max(1)).unwrap_or(1))
}

#[derive(Clone)]
pub struct Selection {
    /// The posts, and the question in a discarded one's place.
    cells: Vec<PostId>,
    /// The day of each.
    days: Vec<Date>,
    period: Period,
    index: usize,
    /// Tells it which cell has got the focus.
    pub select: Callback<PostId>,
}

/// It stays with its post when others come, go or move. If that post goes, the next one takes over.
///
/// While the grid `is_active`, a focus that has lost its element comes here: after the editor closes, or when one of the
/// `drafts` is discarded or scheduled.
#[hook]
pub fn use_selection(cells: Vec<(PostId, Date)>, period: Period, drafts: usize, is_active: bool) -> Selection {
    let (cells, days): (Vec<PostId>, Vec<Date>) = cells.into_iter().unzip();
    let selected = use_state_eq(|| None::<PostId>);
    let last_index = use_mut_ref(|| 0_usize);
    let found = cells.iter().position(|post| Some(*post) == *selected);
    let index = found.unwrap_or(*last_index.borrow()).min(cells.len().saturating_sub(1));
    last_index.replace(index);
    let current = cells.get(index).copied().filter(|_| is_active);
    use_effect_with((current, cells.clone(), drafts), |(current, ..)| {
        let Some(post) = *current else { return };
        focus_if_adrift(post);
        // the link that opened the screen may have the focus until then
        platform::after_frame(move || focus_if_adrift(post));
    });
    Selection { cells, days, period, index, select: selected.setter().to_callback().reform(Some) }
}

fn focus_if_adrift(post: PostId) {
    let is_adrift = platform::focused().is_none_or(|focused| {
        focused.matches("#screen, #screen-title, #week-plan, #planned-posts, .planner").unwrap_or(false)
    });
    if is_adrift {
        let element = platform::document().and_then(|document| document.get_element_by_id(&element_id(post)));
        element.iter().for_each(platform::focus_in_place);
    }
}

impl Selection {
    pub fn current(&self) -> Option<PostId> {
        self.cells.get(self.index).copied()
    }

    /// It asks the page, because a key can come before the last move is drawn.
    fn focused(&self) -> Option<usize> {
        let cell = platform::focused()?.closest(".planned-post, .plan-why, .plan-card").ok()??.id();
        self.cells.iter().position(|post| element_id(*post) == cell)
    }

    /// The post that a key is for. If the focus is outside the grid, it goes there, so that the user sees which one that is.
    pub fn target(&self) -> Option<PostId> {
        let focused = self.focused();
        let post = self.cells.get(focused.unwrap_or(self.index)).copied()?;
        if focused.is_none() {
            platform::focus_id(&element_id(post));
        }
        Some(post)
    }

    pub fn step_row(&self, is_down: bool) {
        if !self.period.is_grid() {
            return self.step(if is_down { columns() } else { -columns() });
        }
        let next = self.period.in_next_row(&self.days, self.focused().unwrap_or(self.index), is_down);
        if let Some(post) = next.and_then(|next| self.cells.get(next)) {
            platform::focus_id(&element_id(*post));
        }
    }

    pub fn step(&self, by: isize) {
        let next = self.focused().unwrap_or(self.index).checked_add_signed(by);
        if let Some(post) = next.and_then(|next| self.cells.get(next)) {
            platform::focus_id(&element_id(*post));
        }
    }
}

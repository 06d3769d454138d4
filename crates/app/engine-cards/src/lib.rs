//! Cards and carousels (ADR 182). The `cards` library draws them.

mod brand;
mod carousel;
mod change;
mod contact_sheet;
mod draw;
mod find;
mod looks;
mod painter;
mod photos;
mod pictures;
mod planned;
mod preview;
mod recipe;
mod redraw;
pub mod reel;
mod render;
mod reword;
mod swap;
mod templates;

pub use cards::font_families;
use contract::ApiError;
use domain::Reject;
use domain::document::FieldError;

pub use self::brand::Branding;
pub use self::change::fix_picture;
pub use self::contact_sheet::contact_sheet;
pub use self::draw::{alt_text, described_alt_text};
pub use self::find::{cards_shown_by, cards_shown_by_each};
pub use self::looks::{main_color, sentence_fonts};
pub use self::pictures::{Added, draw_sizes};
pub use self::planned::is_chosen_for;
pub use self::recipe::Recipe;
pub use self::render::{add_card, add_designed_card};
pub use self::reword::Reworded;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;

fn invalid(error: FieldError) -> ApiError {
    Reject::Field { error }.into()
}

//! Cards and carousels (ADR 182). The `cards` library draws them.

mod brand;
mod carousel;
mod contact_sheet;
mod draw;
mod find;
mod photos;
mod pictures;
mod render;
mod templates;

pub use cards::font_families;
use contract::ApiError;
use domain::Reject;
use domain::document::FieldError;

pub use self::brand::Branding;
pub use self::contact_sheet::contact_sheet;
pub use self::draw::alt_text;
pub use self::find::cards_shown_by;
pub use self::pictures::draw_sizes;
pub use self::render::add_card;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;

fn invalid(error: FieldError) -> ApiError {
    Reject::Field { error }.into()
}

//! Reels: a carousel played in time. `cards` draws the frames, and `engine_media` encodes them.

mod adjusting;
mod commands;
mod draw;
mod job;
mod last;
mod made;
mod place;
mod renders;
mod script;
mod wishes;

pub use self::adjusting::keep_through;
pub use self::job::{cancel, finish_before_exit, resume, start_again, start_planned};
pub(crate) use self::job::{remake, restart};
pub use self::made::shown_by;
pub(crate) use self::made::{all_shown_by, of_files};
pub use self::place::edit_content;
pub(crate) use self::script::reworded;
pub use self::script::{add_website, is_complete, proposed, script_of};
pub(crate) use self::wishes::{Wish, pending};
pub use self::wishes::{refuse_while_rendering, rendering};

pub mod bring;
pub mod context;
pub mod many;
pub mod palette;
pub mod shortcuts;
pub mod standing;
pub mod team;
pub mod writing;

//! Charts. The `charts` crate lays them out, and these components draw them as SVG elements.

mod frame;
mod grid;
mod rows;
mod series;
mod shapes;
mod sparkline;

use ui_state::components::chart::number;

pub use grid::HeatMap;
pub use number::{Unit, decimal, signed_percent};
pub use rows::{IntervalChart, RankingChart};
pub use series::{Series, SeriesChart, SeriesKind};
pub use sparkline::Sparkline;

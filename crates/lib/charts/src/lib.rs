//! Turns series into shapes and labels, for the window and for reports.
//!
//! Every chart is a pure function that returns a [`Figure`]. The caller draws the shapes and picks the colours, so the
//! same chart appears as SVG in the window and as paths in a PDF. A missing value is `None` and is never drawn as zero.

mod bars;
mod figure;
mod heat_map;
mod intervals;
mod line;
mod plot;
mod scale;

pub use bars::{bars, ranking};
pub use figure::{Anchor, Canvas, Figure, Ink, Point, Rect, Shape, Target};
pub use heat_map::heat_map;
pub use intervals::{Interval, intervals};
pub use line::{line, sparkline};
pub use scale::{Baseline, Format, compact, ticks};

#[cfg(test)]
mod tests;

//! Estimates with their uncertainty: a dot and a whisker per row, around a line at zero.

use crate::figure::{Anchor, Canvas, Figure, Ink, Rect, Shape, Target, point};
use crate::plot::{label_column, row_label};
use crate::scale::{Baseline, Format, Scale};

/// An unclear row extends the axis to at most this many times the greatest estimate or lower end.
const REACH_MAX: f64 = 3.0;

#[derive(Debug, Clone, PartialEq)]
pub struct Interval {
    pub label: String,
    pub estimate: f64,
    pub low: f64,
    pub high: f64,
    /// The estimate clearly differs from zero. Other rows are drawn in grey.
    pub clear: bool,
}

/// A whisker that goes on beyond the axis is dashed.
pub fn intervals(canvas: Canvas, rows: &[Interval], format: Format) -> Figure {
    let em = canvas.font_size;
    let left = label_column(canvas, rows.iter().map(|row| row.label.as_str()));
    let count = (((canvas.width - left) / (em * 7.0)) as usize).clamp(2, 6);
    let reach = REACH_MAX * rows.iter().flat_map(|row| [row.low.abs(), row.estimate]).fold(0.0, f64::max);
    let high = |row: &Interval| if row.clear { row.high } else { row.high.min(reach) };
    let values = rows.iter().flat_map(|row| [row.low, row.estimate, high(row)]);
    let scale = Scale::covering(values, Baseline::Zero, count, format);
    let overhang = scale.ticks.last().map_or(0.0, |(_, label)| canvas.text_width(label) / 2.0).max(em * 0.5);
    let plot = Rect::between(left + em * 0.5, 0.0, canvas.width - overhang, canvas.height - em * 1.8);
    let x = |value: f64| plot.x + scale.share(if value.is_finite() { value } else { 0.0 }) * plot.width;

    let (mut shapes, mut targets) = (Vec::new(), Vec::new());
    for (value, text) in &scale.ticks {
        let ink = if *value == 0.0 { Ink::Axis } else { Ink::Grid };
        shapes.push(Shape::rule(point(x(*value), plot.y), point(x(*value), plot.bottom()), ink));
        let at = point(x(*value), plot.bottom() + em * 1.3);
        shapes.push(Shape::Text { at, text: text.clone(), anchor: Anchor::Middle });
    }
    let row_height = plot.height / rows.len().max(1) as f64;
    for (index, row) in rows.iter().enumerate() {
        let area = Rect { x: 0.0, y: row_height * index as f64, width: canvas.width, height: row_height };
        let y = area.centre().y;
        let ink = match (row.clear, row.estimate > 0.0) {
            (false, _) => Ink::Comparison,
            (true, true) => Ink::Positive,
            (true, false) => Ink::Negative,
        };
        let at = point(x(row.estimate), y);
        let points = vec![point(x(row.low), y), point(x(row.high), y)];
        shapes.push(row_label(canvas, &row.label, left, y));
        let dashed = scale.ticks.last().is_some_and(|(end, _)| row.high > end.max(high(row)));
        shapes.push(Shape::Line { points, ink, width: em / 5.0, dashed });
        shapes.push(Shape::Dot { at, radius: em * 0.36, ink });
        targets.push(Target { area, mark: Some(at) });
    }
    canvas.figure(shapes, targets)
}

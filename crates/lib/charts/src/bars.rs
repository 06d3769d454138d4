//! Columns over time, and horizontal bars for rankings.

use crate::figure::{Anchor, Canvas, Figure, Ink, Rect, Shape, Target, point};
use crate::plot::{Plot, label_column, row_label};
use crate::scale::{Baseline, Format};

/// One column per label, beside a paler one for `comparison`, which may be empty.
/// Zero is a thin sliver, and a missing value has no column.
pub fn bars(
    canvas: Canvas,
    labels: &[String],
    values: &[Option<f64>],
    comparison: &[Option<f64>],
    format: Format,
) -> Figure {
    let plot = Plot::new(canvas, labels.len(), [values, comparison], Baseline::Zero, format);
    let paired = comparison.iter().any(Option::is_some);
    let group = (plot.slot_width() * 0.72).min(canvas.font_size * 4.0);
    let width = if paired { group / 2.0 } else { group };
    let floor = plot.y(0.0);
    let mut shapes = plot.axes(labels);
    for (series, ink, offset) in
        [(comparison, Ink::Comparison, -group / 2.0), (values, Ink::Primary, group / 2.0 - width)]
    {
        for mark in plot.marks(series).into_iter().flatten() {
            let height = (mark.y - floor).abs().max(1.0);
            let below = mark.y > floor;
            let rect = Rect { x: mark.x + offset, y: if below { floor } else { floor - height }, width, height };
            let opacity = if ink == Ink::Comparison { 0.45 } else { 1.0 };
            let ink = if below && ink == Ink::Primary { Ink::Negative } else { ink };
            shapes.push(Shape::Rect { rect, radius: (width / 4.0).min(height / 2.0).min(2.5), ink, opacity });
        }
    }
    canvas.figure(shapes, plot.targets(values))
}

/// One horizontal bar per row, with its label before it and its value after it. Negative values have no bar.
pub fn ranking(canvas: Canvas, rows: &[(String, f64)], format: Format) -> Figure {
    let em = canvas.font_size;
    let left = label_column(canvas, rows.iter().map(|(label, _)| label.as_str()));
    let widest = rows.iter().map(|(_, value)| canvas.text_width(&format(*value))).fold(0.0, f64::max);
    let room = (canvas.width - left - widest - em * 0.6).max(1.0);
    let most = rows.iter().map(|(_, value)| *value).filter(|value| value.is_finite()).fold(0.0, f64::max);
    let row_height = canvas.height / rows.len().max(1) as f64;
    let (mut shapes, mut targets) = (Vec::new(), Vec::new());
    for (index, (label, value)) in rows.iter().enumerate() {
        let area = Rect { x: 0.0, y: row_height * index as f64, width: canvas.width, height: row_height };
        let y = area.centre().y;
        let length = if most > 0.0 && value.is_finite() { (value / most * room).max(1.0) } else { 1.0 };
        let height = (row_height * 0.6).min(em * 1.2);
        let rect = Rect { x: left, y: y - height / 2.0, width: length, height };
        shapes.push(row_label(canvas, label, left, y));
        shapes.push(Shape::Rect { rect, radius: (length / 2.0).min(2.5), ink: Ink::Primary, opacity: 1.0 });
        let at = point(rect.right() + em * 0.5, canvas.baseline(y));
        shapes.push(Shape::Text { at, text: format(*value), anchor: Anchor::Start });
        targets.push(Target { area, mark: Some(point(rect.right(), y)) });
    }
    canvas.figure(shapes, targets)
}

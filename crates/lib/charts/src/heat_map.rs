//! A grid whose cells are darker for larger values.

use crate::figure::{Canvas, Figure, Ink, Rect, Shape, Target};
use crate::plot::{column_labels, label_column, row_label};
use crate::scale::value_at;

/// `values` holds the cells row by row. A missing value is a grey cell, and zero is the palest coloured one.
pub fn heat_map(canvas: Canvas, rows: &[String], columns: &[String], values: &[Option<f64>]) -> Figure {
    let em = canvas.font_size;
    let left = label_column(canvas, rows.iter().map(String::as_str));
    let grid = Rect::between(left, 0.0, canvas.width, canvas.height - em * 1.8);
    let (width, height) = (grid.width / columns.len().max(1) as f64, grid.height / rows.len().max(1) as f64);
    let most = (0..values.len()).filter_map(|index| value_at(values, index)).fold(0.0, f64::max);
    let gap = (width.min(height) * 0.06).min(1.5);
    let mut shapes = column_labels(canvas, columns, grid, grid.bottom() + em * 1.3);
    let mut targets = Vec::new();
    for (row, label) in rows.iter().enumerate() {
        let y = grid.y + height * row as f64;
        shapes.push(row_label(canvas, label, left, y + height / 2.0));
        for column in 0..columns.len() {
            let area = Rect { x: grid.x + width * column as f64, y, width, height };
            let value = value_at(values, row * columns.len() + column);
            let (ink, opacity) = match value {
                Some(value) if most > 0.0 => (Ink::Primary, 0.12 + 0.88 * (value / most).max(0.0)),
                Some(_) => (Ink::Primary, 0.12),
                None => (Ink::Grid, 0.45),
            };
            let rect = Rect::between(area.x + gap, y + gap, area.right() - gap, area.bottom() - gap);
            shapes.push(Shape::Rect { rect, radius: gap * 2.0, ink, opacity });
            targets.push(Target { area, mark: value.map(|_| area.centre()) });
        }
    }
    canvas.figure(shapes, targets)
}

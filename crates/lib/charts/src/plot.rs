//! The axes that line and bar charts share: values up the left side, one slot per label along the bottom.

use crate::figure::{Anchor, Canvas, Ink, Point, Rect, Shape, Target, point};
use crate::scale::{Baseline, Format, Scale, value_at};

#[derive(Debug)]
pub(crate) struct Plot {
    canvas: Canvas,
    scale: Scale,
    pub area: Rect,
    pub slots: usize,
}

impl Plot {
    pub fn new(canvas: Canvas, slots: usize, series: [&[Option<f64>]; 2], baseline: Baseline, format: Format) -> Self {
        let em = canvas.font_size;
        let values = series.into_iter().flat_map(|values| values.iter().take(slots).flatten().copied());
        let count = ((canvas.height / (em * 4.0)) as usize).clamp(2, 5);
        let scale = Scale::covering(values, baseline, count, format);
        let widest = scale.ticks.iter().map(|(_, label)| canvas.text_width(label)).fold(0.0, f64::max);
        let left = (widest + em * 0.7).min(canvas.width / 2.0);
        let area = Rect::between(left, em * 0.8, canvas.width - em * 0.4, canvas.height - em * 2.0);
        Self { canvas, scale, area, slots }
    }

    pub fn slot_width(&self) -> f64 {
        self.area.width / self.slots.max(1) as f64
    }

    /// The middle of a slot.
    pub fn x(&self, index: usize) -> f64 {
        self.area.x + self.slot_width() * (index as f64 + 0.5)
    }

    pub fn y(&self, value: f64) -> f64 {
        self.area.bottom() - self.scale.share(value) * self.area.height
    }

    /// Where each slot's value is drawn.
    pub fn marks(&self, values: &[Option<f64>]) -> Vec<Option<Point>> {
        (0..self.slots).map(|index| value_at(values, index).map(|value| point(self.x(index), self.y(value)))).collect()
    }

    pub fn targets(&self, values: &[Option<f64>]) -> Vec<Target> {
        let width = self.slot_width();
        let target = |(index, mark)| Target { area: Rect { x: self.x(index) - width / 2.0, width, ..self.area }, mark };
        self.marks(values).into_iter().enumerate().map(target).collect()
    }

    /// Grid lines and the labels of both axes.
    pub fn axes(&self, labels: &[String]) -> Vec<Shape> {
        let (area, em) = (self.area, self.canvas.font_size);
        let mut shapes = Vec::new();
        for (value, text) in &self.scale.ticks {
            let y = self.y(*value);
            let ink = if *value == 0.0 { Ink::Axis } else { Ink::Grid };
            shapes.push(Shape::rule(point(area.x, y), point(area.right(), y), ink));
            let at = point(area.x - em * 0.6, self.canvas.baseline(y));
            shapes.push(Shape::Text { at, text: text.clone(), anchor: Anchor::End });
        }
        shapes.extend(column_labels(self.canvas, labels, area, area.bottom() + em * 1.5));
        shapes
    }
}

/// Labels of equally wide columns across `area`. Only every n-th is kept, so that none overlap or leave the canvas.
pub(crate) fn column_labels(canvas: Canvas, labels: &[String], area: Rect, baseline: f64) -> Vec<Shape> {
    let slot = area.width / labels.len().max(1) as f64;
    let widest = labels.iter().map(|label| canvas.text_width(label)).fold(0.0, f64::max);
    let fits_all = widest + canvas.font_size * 0.3 <= slot;
    let every = if fits_all { 1 } else { (((widest + canvas.font_size * 1.5) / slot).ceil() as usize).max(1) };
    let placed = labels.iter().enumerate().step_by(every).filter_map(|(index, label)| {
        let half = canvas.text_width(label) / 2.0;
        let x = area.x + slot * (index as f64 + 0.5);
        let inside = x - half >= 0.0 && x + half <= canvas.width;
        inside.then(|| Shape::Text { at: point(x, baseline), text: label.clone(), anchor: Anchor::Middle })
    });
    placed.collect()
}

/// The width that labels at the left of rows get, with the gap after them.
pub(crate) fn label_column<'a>(canvas: Canvas, labels: impl Iterator<Item = &'a str>) -> f64 {
    let widest = labels.map(|label| canvas.text_width(label)).fold(0.0, f64::max);
    (widest + canvas.font_size * 0.8).min(canvas.width * 0.42)
}

/// A row's label, cut to the label column.
pub(crate) fn row_label(canvas: Canvas, label: &str, column: f64, y: f64) -> Shape {
    let text = canvas.fit(label, column - canvas.font_size * 0.5);
    Shape::Text { at: point(0.0, canvas.baseline(y)), text, anchor: Anchor::Start }
}

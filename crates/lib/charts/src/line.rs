//! Line charts and sparklines.

use crate::figure::{Canvas, Figure, Ink, Point, Shape, point};
use crate::plot::Plot;
use crate::scale::{Baseline, Format, value_at};

/// One value per label, with a dashed `comparison` that may be empty. The line breaks where a value is missing.
pub fn line(
    canvas: Canvas,
    labels: &[String],
    values: &[Option<f64>],
    comparison: &[Option<f64>],
    baseline: Baseline,
    format: Format,
) -> Figure {
    let plot = Plot::new(canvas, labels.len(), [values, comparison], baseline, format);
    let width = canvas.font_size / 6.0;
    let mut shapes = plot.axes(labels);
    let current = runs(&plot.marks(values));
    // a filled area would exaggerate changes on an axis that does not begin at zero
    if baseline == Baseline::Zero {
        shapes.extend(current.iter().filter_map(|run| area(run, plot.y(0.0))));
    }
    shapes.extend(runs(&plot.marks(comparison)).into_iter().map(|run| stroke(run, Ink::Comparison, width * 0.75)));
    shapes.extend(current.into_iter().map(|run| stroke(run, Ink::Primary, width)));
    canvas.figure(shapes, plot.targets(values))
}

/// A small line without axes, from zero to the largest value, with a dot on the last value.
pub fn sparkline(width: f64, height: f64, values: &[Option<f64>]) -> Figure {
    const MARGIN: f64 = 2.5;
    let known = || (0..values.len()).filter_map(|index| value_at(values, index));
    let (min, max) = (known().fold(0.0, f64::min), known().fold(0.0, f64::max));
    let span = if max > min { max - min } else { 1.0 };
    let step = (width - 2.0 * MARGIN) / values.len().saturating_sub(1).max(1) as f64;
    let y = |value: f64| height - MARGIN - (value - min) / span * (height - 2.0 * MARGIN);
    let mark = |index: usize| value_at(values, index).map(|value| point(MARGIN + step * index as f64, y(value)));
    let marks: Vec<Option<Point>> = (0..values.len()).map(mark).collect();
    let runs = runs(&marks);
    let mut shapes: Vec<Shape> = runs.iter().filter_map(|run| area(run, y(0.0))).collect();
    shapes.extend(runs.into_iter().map(|run| stroke(run, Ink::Primary, 1.5)));
    shapes.extend(marks.iter().flatten().last().map(|at| Shape::Dot { at: *at, radius: 2.0, ink: Ink::Primary }));
    Figure { width, height, shapes, targets: Vec::new() }
}

/// The stretches between gaps.
fn runs(marks: &[Option<Point>]) -> Vec<Vec<Point>> {
    marks
        .split(Option::is_none)
        .filter(|run| !run.is_empty())
        .map(|run| run.iter().flatten().copied().collect())
        .collect()
}

/// A value between two gaps becomes a dot, since a line of one point is invisible.
fn stroke(points: Vec<Point>, ink: Ink, width: f64) -> Shape {
    match points.as_slice() {
        [at] => Shape::Dot { at: *at, radius: width * 1.3, ink },
        _ => Shape::Line { points, ink, width, dashed: ink == Ink::Comparison },
    }
}

fn area(run: &[Point], floor: f64) -> Option<Shape> {
    let [first, .., last] = run else { return None };
    let points = run.iter().copied().chain([point(last.x, floor), point(first.x, floor)]).collect();
    Some(Shape::Area { points, ink: Ink::Primary, opacity: 0.1 })
}

//! Outlines, in a card's units.

use std::f32::consts::TAU;

use shaping::Area;
use tiny_skia::{Path, PathBuilder, Transform};

/// `None` if it has no size.
pub type Shape = Option<Path>;

pub type Point = (f32, f32);

pub fn centre(area: Area) -> Point {
    (area.x + area.width / 2.0, area.y + area.height / 2.0)
}

pub fn around((x, y): Point, width: f32, height: f32) -> Area {
    Area::new(x - width / 2.0, y - height / 2.0, width, height)
}

pub fn between(left: f32, top: f32, right: f32, bottom: f32) -> Area {
    Area::new(left, top, right - left, bottom - top)
}

pub fn moved(area: Area, x: f32, y: f32) -> Area {
    Area { x: area.x + x, y: area.y + y, ..area }
}

pub fn corners(area: Area) -> [Point; 4] {
    [(area.x, area.y), (area.right(), area.y), (area.right(), area.bottom()), (area.x, area.bottom())]
}

pub fn rounded(area: Area, radius: f32) -> Shape {
    let mut path = PathBuilder::new();
    crate::canvas::push_rounded(&mut path, area, radius);
    path.finish()
}

pub fn rectangle(area: Area) -> Shape {
    polygon(corners(area))
}

pub fn circle((x, y): Point, radius: f32) -> Shape {
    PathBuilder::from_circle(x, y, radius)
}

fn through(points: impl IntoIterator<Item = Point>) -> PathBuilder {
    let mut path = PathBuilder::new();
    for (x, y) in points {
        if path.is_empty() {
            path.move_to(x, y);
        } else {
            path.line_to(x, y);
        }
    }
    path
}

pub fn polygon(points: impl IntoIterator<Item = Point>) -> Shape {
    let mut path = through(points);
    path.close();
    path.finish()
}

/// An open line, to be stroked.
pub fn line(points: impl IntoIterator<Item = Point>) -> Shape {
    through(points).finish()
}

/// Several shapes of one colour are drawn faster as one.
pub fn joined(shapes: impl IntoIterator<Item = Shape>) -> Shape {
    let mut path = PathBuilder::new();
    shapes.into_iter().flatten().for_each(|shape| path.push_path(&shape));
    path.finish()
}

pub fn turned(shape: Shape, degrees: f32, (x, y): Point) -> Shape {
    shape?.transform(Transform::from_rotate_at(degrees, x, y))
}

/// Degrees run clockwise from the right.
fn towards((x, y): Point, degrees: f32, distance: f32) -> Point {
    let (sine, cosine) = degrees.to_radians().sin_cos();
    (x + distance * cosine, y + distance * sine)
}

/// Points on an ellipse, between two angles in degrees.
pub fn arc((x, y): Point, (across, down): (f32, f32), from: f32, to: f32) -> impl Iterator<Item = Point> {
    let steps = ((to - from).abs() / 3.0).ceil().max(1.0) as u16;
    (0..=steps).map(move |step| {
        let (sine, cosine) = (from + (to - from) * f32::from(step) / f32::from(steps)).to_radians().sin_cos();
        (x + across * cosine, y + down * sine)
    })
}

pub fn star(centre: Point, outer: f32, inner: f32, points: u16) -> Shape {
    let corner = |index: u16| {
        let degrees = f32::from(index) * 180.0 / f32::from(points) - 90.0;
        towards(centre, degrees, if index.is_multiple_of(2) { outer } else { inner })
    };
    polygon((0..2 * points).map(corner))
}

/// Points to the right, and is to be stroked.
pub fn arrow((x, y): Point, length: f32, tip: f32) -> Shape {
    let end = x + length / 2.0;
    joined([line([(end - length, y), (end, y)]), line([(end - tip, y - tip), (end, y), (end - tip, y + tip)])])
}

/// Between an ellipse (`squareness` 2) and a rectangle, with an edge that strays by the share `wobble`.
pub fn pebble(area: Area, squareness: f32, wobble: f32, seed: u16) -> Shape {
    const STEPS: u16 = 180;
    let (x, y) = centre(area);
    let phase = f32::from(seed) * 2.4;
    polygon((0..STEPS).map(|step| {
        let angle = f32::from(step) / f32::from(STEPS) * TAU;
        let (sine, cosine) = angle.sin_cos();
        let stray = 1.0 + wobble * (2.0 * angle + phase).sin() + 0.7 * wobble * (3.0 * angle + 1.7 * phase).sin();
        let reach = stray / (cosine.abs().powf(squareness) + sine.abs().powf(squareness)).powf(1.0 / squareness);
        (x + area.width / 2.0 * reach * cosine, y + area.height / 2.0 * reach * sine)
    }))
}

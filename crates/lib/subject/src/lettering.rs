//! Lines of text: a band that is full of strokes, between two calm ones.

use crate::Region;
use crate::photo::Photo;
use crate::plane::Sums;

/// Heights of a line, in pixels.
const HEIGHTS: [i32; 7] = [4, 6, 8, 11, 15, 20, 27];
/// A word is looked for in this many pieces, each as wide as the line is high, but at least `PIECE_MIN` pixels.
const PIECES: i32 = 4;
const PIECE_MIN: i32 = 8;
/// The change in lightness from one side of each piece to the other, per line height.
const STROKES_MIN: f32 = 0.5;
/// The most edges above and below a line, as a share of those in it.
const CALM: f32 = 0.12;
/// Unlike a fence, letters also have level strokes: at least this share of the upright ones.
const LEVEL_MIN: f32 = 0.35;

/// Pieces of lines, which may overlap.
pub(crate) fn find(photo: &Photo) -> Vec<Region> {
    let across = Sums::of(&photo.across);
    let down = Sums::of(&photo.down);
    let columns = photo.width() as i32;
    let rows = photo.height() as i32;
    let mut words = Vec::new();
    for height in HEIGHTS {
        let piece = height.max(PIECE_MIN);
        let width = piece * PIECES;
        let gap = (height / 4).max(2);
        for y in (gap..rows - height - gap).step_by((height as usize / 8).max(1)) {
            for x in (0..columns - width).step_by(piece as usize / 2) {
                let strokes = across.mean(x, y, [0, 0, width, height]);
                let is_calm = |top| across.mean(x, y, [0, top, width, top + gap]) < CALM * strokes;
                let has_strokes = |index| {
                    let own = across.mean(x + index * piece, y, [0, 0, piece, height]);
                    own * height as f32 > STROKES_MIN && own > strokes / 2.0
                };
                if strokes * height as f32 > STROKES_MIN
                    && is_calm(-gap)
                    && is_calm(height)
                    && (0..PIECES).all(has_strokes)
                    && down.mean(x, y, [0, 1, width, height - 1]) > LEVEL_MIN * strokes
                {
                    words.push(Region {
                        left: x as f32 / columns as f32,
                        top: y as f32 / rows as f32,
                        right: (x + width) as f32 / columns as f32,
                        bottom: (y + height) as f32 / rows as f32,
                    });
                }
            }
        }
    }
    words
}

//! Draws glyphs: outlines, and colour emoji from bitmaps (CBDT, sbix) or layers (COLR).

use shaping::ttf_parser::{Face, GlyphId, OutlineBuilder, RasterImageFormat};
use shaping::{Fonts, Run};
use tiny_skia::{Path, PathBuilder, Rect, Transform};

use crate::canvas::Canvas;
use crate::{Picture, Rgb, color_glyphs};

/// The outline that makes a regular font look bold, in em.
const EMBOLDENING: f32 = 0.028;
/// Apple's emoji state no offset, and macOS lowers them by this much, in em.
const APPLE_DROP: f32 = 0.128;

/// `at` is the start of the baseline. `size` is in pixels.
pub fn draw(canvas: &mut Canvas, fonts: &Fonts, run: &Run, at: (f32, f32), size: f32, color: Rgb) {
    draw_turned(canvas, fonts, run, (at, Transform::identity()), size, color);
}

/// As [`draw`], with a rotation beside the start. An emoji's bitmap moves along, and stays upright.
pub fn draw_turned(
    canvas: &mut Canvas,
    fonts: &Fonts,
    run: &Run,
    place: ((f32, f32), Transform),
    size: f32,
    color: Rgb,
) {
    let (at, turn) = place;
    let needs_weight = fonts.lacks_bold(run.font);
    fonts.with_face(run.font, |face| {
        let scale = size / face.units_per_em() as f32;
        let (mut x, baseline) = at;
        for glyph in &run.glyphs {
            let id = GlyphId(u16::try_from(glyph.id).unwrap_or(0));
            let origin = (x + glyph.x_offset * size, baseline - glyph.y_offset * size);
            let transform = Transform::from_row(scale, 0.0, 0.0, -scale, origin.0, origin.1).post_concat(turn);
            x += glyph.x_advance * size;
            if glyph.id == 0 {
                // not every font has a box for missing characters
                let gap = Rect::from_ltrb(origin.0 + size * 0.1, baseline - size * 0.7, x - size * 0.1, baseline);
                if let Some(gap) = gap {
                    canvas.stroke(&PathBuilder::from_rect(gap), color, size * 0.05, turn);
                }
                continue;
            }
            let is_colored = if face.is_color_glyph(id) {
                color_glyphs::draw(canvas, face, id, transform, color).is_some()
            } else {
                bitmap(canvas, face, id, (transform.tx, transform.ty), size).is_some()
            };
            if let Some(path) = outline(face, id, transform).filter(|_| !is_colored) {
                canvas.fill(&path, color, Transform::identity());
                if needs_weight {
                    canvas.stroke(&path, color, size * EMBOLDENING, Transform::identity());
                }
            }
        }
    });
}

fn bitmap(canvas: &mut Canvas, face: &Face<'_>, id: GlyphId, (x, y): (f32, f32), size: f32) -> Option<()> {
    let bitmap =
        face.glyph_raster_image(id, size.ceil() as u16).filter(|bitmap| bitmap.format == RasterImageFormat::PNG)?;
    let scale = size / f32::from(bitmap.pixels_per_em.max(1));
    let [width, height] = [bitmap.width, bitmap.height].map(|side| (f32::from(side) * scale).min(4.0 * size).round());
    let drop = if face.tables().sbix.is_some() && bitmap.y == 0 { APPLE_DROP * size } else { 0.0 };
    let (left, top) = (x + f32::from(bitmap.x) * scale, y + drop - f32::from(bitmap.y) * scale - height);
    let image = Picture::decode(bitmap.data).ok()?.cover(width as u32, height as u32, (0.5, 0.5))?;
    canvas.image(&image, left.round() as i32, top.round() as i32, 0.0);
    Some(())
}

pub fn outline(face: &Face<'_>, id: GlyphId, transform: Transform) -> Option<Path> {
    let mut outline = Outline(PathBuilder::new());
    face.outline_glyph(id, &mut outline)?;
    outline.0.finish()?.transform(transform)
}

struct Outline(PathBuilder);

impl OutlineBuilder for Outline {
    fn move_to(&mut self, x: f32, y: f32) {
        self.0.move_to(x, y);
    }

    fn line_to(&mut self, x: f32, y: f32) {
        self.0.line_to(x, y);
    }

    fn quad_to(&mut self, x1: f32, y1: f32, x: f32, y: f32) {
        self.0.quad_to(x1, y1, x, y);
    }

    fn curve_to(&mut self, x1: f32, y1: f32, x2: f32, y2: f32, x: f32, y: f32) {
        self.0.cubic_to(x1, y1, x2, y2, x, y);
    }

    fn close(&mut self) {
        self.0.close();
    }
}

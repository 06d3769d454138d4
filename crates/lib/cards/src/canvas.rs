//! A card's pixels: opaque, with shapes from `tiny-skia` and images copied in.

use image::DynamicImage;
use shaping::Area;
use tiny_skia::{FillRule, LineCap, LineJoin, Paint, Path, PathBuilder, Pixmap, Stroke, Transform};

use crate::{Rgb, Size};

/// Where a Bézier curve's control points lie for a quarter of a circle, as a share of the radius from the corner.
const CORNER: f32 = 0.447_715;

pub struct Canvas(pub Pixmap);

impl Canvas {
    pub fn new(size: Size, [red, green, blue]: Rgb) -> Option<Self> {
        let pixels = [red, green, blue, 255].repeat(size.width as usize * size.height as usize);
        Pixmap::from_vec(pixels, tiny_skia::IntSize::from_wh(size.width, size.height)?).map(Self)
    }

    pub fn into_rgb(self) -> Vec<u8> {
        let pixels = self.0.data().as_chunks::<4>().0;
        pixels.iter().map(|[red, green, blue, _]| [*red, *green, *blue]).collect::<Vec<_>>().into_flattened()
    }

    fn rows(&mut self) -> impl Iterator<Item = &mut [[u8; 4]]> {
        let width = self.0.width() as usize;
        self.0.data_mut().as_chunks_mut::<4>().0.chunks_exact_mut(width)
    }

    /// Lays a colour over each row, with the opacity that `opacity` gives for its y.
    pub fn shade(&mut self, [red, green, blue]: Rgb, opacity: impl Fn(f32) -> f32) {
        for (y, row) in self.rows().enumerate() {
            let alpha = (opacity(y as f32) * 255.0).ceil() as u8;
            if alpha > 0 {
                row.iter_mut().for_each(|pixel| blend(pixel, [red, green, blue, alpha]));
            }
        }
    }

    /// As [`Self::shade`], with an opacity for each pixel's x and y.
    pub fn tint(&mut self, [red, green, blue]: Rgb, opacity: impl Fn(f32, f32) -> f32) {
        for (y, row) in self.rows().enumerate() {
            for (x, pixel) in row.iter_mut().enumerate() {
                blend(pixel, [red, green, blue, (opacity(x as f32, y as f32) * 255.0) as u8]);
            }
        }
    }

    /// Makes squares of this `side` lighter or darker by up to `strength`, the same way each time.
    pub fn grain(&mut self, strength: u8, side: usize) {
        for (y, row) in self.rows().enumerate() {
            let mut state = ((y / side) as u32).wrapping_add(1).wrapping_mul(0x9E37_79B9);
            for pixels in row.chunks_mut(side) {
                state ^= state << 13;
                state ^= state >> 17;
                state ^= state << 5;
                let shift = ((state >> 8) % (2 * u32::from(strength) + 1)) as i8 - strength as i8;
                for [red, green, blue, _] in pixels {
                    for channel in [red, green, blue] {
                        *channel = channel.saturating_add_signed(shift);
                    }
                }
            }
        }
    }

    /// Copies an image with its top left corner to this pixel, and rounds its corners.
    pub fn image(&mut self, image: &DynamicImage, left: i32, top: i32, radius: f32) {
        let channels = usize::from(image.color().channel_count());
        let (width, height) = (image.width() as f32, image.height() as f32);
        let radius = radius.min(width / 2.0).min(height / 2.0);
        let into_corner = |at: usize, length: f32| (radius - (at as f32 + 0.5).min(length - at as f32 - 0.5)).max(0.0);
        let skipped = |start: i32| usize::try_from(start).unwrap_or(0);
        let source = image.as_bytes().chunks_exact(image.width() as usize * channels).enumerate().skip(skipped(-top));
        for (row, (y, source)) in self.rows().skip(skipped(top)).zip(source) {
            let down = into_corner(y, height);
            let source = source.chunks_exact(channels).enumerate().skip(skipped(-left));
            for (pixel, (x, source)) in row.iter_mut().skip(skipped(left)).zip(source) {
                match *source {
                    [red, green, blue] if down == 0.0 => *pixel = [red, green, blue, 255],
                    [red, green, blue, ..] => {
                        let across = into_corner(x, width);
                        let inside = if across * down > 0.0 { radius + 0.5 - across.hypot(down) } else { 1.0 };
                        let alpha = f32::from(source.get(3).copied().unwrap_or(255)) * inside.clamp(0.0, 1.0);
                        blend(pixel, [red, green, blue, alpha as u8]);
                    }
                    _ => {}
                }
            }
        }
    }

    pub fn fill(&mut self, path: &Path, color: Rgb, transform: Transform) {
        self.0.fill_path(path, &solid(color), FillRule::Winding, transform, None);
    }

    pub fn stroke(&mut self, path: &Path, color: Rgb, width: f32, transform: Transform) {
        let stroke = Stroke { width, line_cap: LineCap::Round, line_join: LineJoin::Round, ..Stroke::default() };
        self.0.stroke_path(path, &solid(color), &stroke, transform, None);
    }

    pub fn rectangle(&mut self, area: Area, color: Rgb, radius: f32) {
        // straight edges are sharp only on whole pixels
        let sharp =
            Area::new(area.x.round(), area.y.round(), area.width.round().max(1.0), area.height.round().max(1.0));
        let mut path = PathBuilder::new();
        push_rounded(&mut path, if radius > 0.0 { area } else { sharp }, radius);
        if let Some(path) = path.finish() {
            self.fill(&path, color, Transform::identity());
        }
    }

    /// An opening quotation mark, as high as the area.
    pub fn quotation_mark(&mut self, area: Area, color: Rgb) {
        // on a grid that is 24 high
        let mut path = PathBuilder::new();
        for x in [0.0, 17.2] {
            path.move_to(x, 16.0);
            path.cubic_to(x, 8.6, x + 4.2, 2.6, x + 11.2, 0.0);
            path.line_to(x + 12.4, 2.4);
            path.cubic_to(x + 8.8, 4.2, x + 6.6, 7.0, x + 6.2, 10.4);
            path.cubic_to(x + 10.6, 9.9, x + 14.0, 13.0, x + 14.0, 17.1);
            path.cubic_to(x + 14.0, 21.0, x + 11.0, 24.0, x + 7.2, 24.0);
            path.cubic_to(x + 2.8, 24.0, x, 20.6, x, 16.0);
            path.close();
        }
        let scale = area.height / 24.0;
        if let Some(path) = path.finish() {
            self.fill(&path, color, Transform::from_row(scale, 0.0, 0.0, scale, area.x, area.y));
        }
    }
}

fn solid([red, green, blue]: Rgb) -> Paint<'static> {
    let mut paint = Paint::default();
    paint.set_color_rgba8(red, green, blue, 255);
    paint
}

fn blend(pixel: &mut [u8; 4], [red, green, blue, alpha]: [u8; 4]) {
    let alpha = u16::from(alpha);
    let mixed = |under: u8, over: u8| ((u16::from(under) * (255 - alpha) + u16::from(over) * alpha + 127) / 255) as u8;
    let [r, g, b, a] = *pixel;
    *pixel = [mixed(r, red), mixed(g, green), mixed(b, blue), mixed(a, 255)];
}

pub fn push_rounded(path: &mut PathBuilder, area: Area, radius: f32) {
    let (left, top, right, bottom) = (area.x, area.y, area.right(), area.bottom());
    let radius = radius.min(area.width / 2.0).min(area.height / 2.0);
    let near = radius * CORNER;
    path.move_to(left + radius, top);
    path.line_to(right - radius, top);
    path.cubic_to(right - near, top, right, top + near, right, top + radius);
    path.line_to(right, bottom - radius);
    path.cubic_to(right, bottom - near, right - near, bottom, right - radius, bottom);
    path.line_to(left + radius, bottom);
    path.cubic_to(left + near, bottom, left, bottom - near, left, bottom - radius);
    path.line_to(left, top + radius);
    path.cubic_to(left, top + near, left + near, top, left + radius, top);
    path.close();
}

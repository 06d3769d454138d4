//! Paints a scene, and checks each text's contrast against the pixels that are really behind it.

use shaping::{Fonts, Run};
use tiny_skia::{PathBuilder, Transform};

use crate::canvas::{Backdrop, Canvas};
use crate::color::{BLACK, CONTRAST_MIN, Palette, WHITE, mix, toward};
use crate::scene::{Area, Kind, Scene, Text};
use crate::text::Typesetter;
use crate::{Card, DrawnText, Finding, Rgb, glyphs};

/// Even a dark photo is calmed this much behind text.
const SCRIM_OPACITY_MIN: f32 = 0.4;
/// A busy photo needs more than the least contrast.
const SCRIM_CONTRAST: f32 = 5.0;
/// How far above the text the scrim begins to fade in, as a share of the card's height.
const SCRIM_FADE: f32 = 0.3;

pub fn paint(
    scene: &Scene,
    card: &Card<'_>,
    typesetter: &mut Typesetter,
    findings: &mut Vec<Finding>,
) -> Option<(Vec<u8>, Vec<DrawnText>)> {
    let mut canvas = Canvas::new(card.size, scene.palette.background)?;
    let scale = card.size.width as f32 / scene.width;
    let in_pixels = |area: Area| {
        let x = if scene.is_mirrored { scene.width - area.right() } else { area.x };
        Area::new(x * scale, area.y * scale, area.width * scale, area.height * scale)
    };
    let items = || scene.items.iter().map(|item| (in_pixels(item.area), &item.kind));
    let texts: Vec<_> = items()
        .filter_map(|(area, kind)| if let Kind::Text(text) = kind { Some((area, text)) } else { None })
        .collect();
    for (area, kind) in items() {
        match *kind {
            Kind::Fill { color, radius } => canvas.rectangle(area, color, radius * scale),
            Kind::Ring { color, line } => {
                let radius = area.width / 2.0;
                if let Some(ring) = PathBuilder::from_circle(area.x + radius, area.y + radius, radius) {
                    canvas.stroke(&ring, color, line * scale, Transform::identity());
                }
            }
            Kind::Icon { color, icon } => canvas.icon(icon, area, color, scene.is_mirrored),
            Kind::Photo { radius } => {
                let (x, y, width, height) = whole_pixels(area);
                if let Some(image) = card.photo.and_then(|photo| photo.picture.cover(width, height, photo.focus)) {
                    canvas.image(&image, x, y, radius * scale);
                }
            }
            Kind::Scrim => scrim(&mut canvas, area, &texts, &scene.palette),
            Kind::Logo(ref picture) => {
                let (x, y, width, height) = whole_pixels(area);
                canvas.image(&picture.within(width, height), x, y, 0.0);
            }
            Kind::Text(_) => {}
        }
    }
    // before any text is drawn, which would count as its neighbour's background
    let colors: Vec<Rgb> = texts.iter().map(|(area, text)| readable(text.color, canvas.backdrop(*area))).collect();
    let mut drawn = Vec::new();
    for ((area, text), color) in texts.into_iter().zip(colors) {
        let adjusted = Finding::ColorAdjusted { from: text.color, to: color };
        if color != text.color && card.brand.colors.contains(&text.color) && !findings.contains(&adjusted) {
            findings.push(adjusted);
        }
        let lines = lines(
            &mut canvas,
            typesetter.fonts(text.font),
            text,
            Pen { area, scale, color, is_mirrored: scene.is_mirrored },
        );
        let bounds = [area.x, area.y, area.right(), area.bottom()];
        drawn.push(DrawnText { field: text.field.clone(), lines, font_size: text.size * scale, color, bounds });
    }
    Some((canvas.into_rgb(), drawn))
}

fn whole_pixels(area: Area) -> (i32, i32, u32, u32) {
    let (x, y) = (area.x.round(), area.y.round());
    (x as i32, y as i32, (area.right().round() - x) as u32, (area.bottom().round() - y) as u32)
}

/// The nearest colour that can be read everywhere on the backdrop.
fn readable(color: Rgb, backdrop: Backdrop) -> Rgb {
    let goal = if backdrop.contrast(WHITE) >= backdrop.contrast(BLACK) { WHITE } else { BLACK };
    toward(color, goal, |color| backdrop.contrast(color) >= CONTRAST_MIN)
}

fn scrim(canvas: &mut Canvas, area: Area, texts: &[(Area, &Text)], palette: &Palette) {
    let mut opacity = SCRIM_OPACITY_MIN;
    for (area, _) in texts.iter().filter(|(_, text)| !text.is_on_patch) {
        let Backdrop { darkest, lightest } = canvas.backdrop(*area);
        let shaded = |opacity| {
            let [darkest, lightest] = [darkest, lightest].map(|color| mix(color, palette.background, opacity));
            Backdrop { darkest, lightest }
        };
        while opacity < 1.0 && shaded(opacity).contrast(palette.ink) < SCRIM_CONTRAST {
            opacity = (opacity + 0.02).min(1.0);
        }
    }
    let fade = area.bottom() * SCRIM_FADE;
    canvas.shade(palette.background, |y| {
        let (above, below) = (((y - area.y + fade) / fade).clamp(0.0, 1.0), ((y - area.y) / area.height).max(0.0));
        // eased at both ends, so that no edge shows
        opacity * above * above * (3.0 - 2.0 * above) + (1.0 - opacity) * 0.55 * below.min(1.0)
    });
}

struct Pen {
    area: Area,
    scale: f32,
    color: Rgb,
    is_mirrored: bool,
}

/// Returns the text of each line.
fn lines(canvas: &mut Canvas, fonts: &mut Fonts, text: &Text, pen: Pen) -> Vec<String> {
    let Pen { area, scale, color, is_mirrored } = pen;
    let size = text.size * scale;
    let mut drawn = Vec::new();
    for (index, line) in text.lines.iter().enumerate() {
        let words = if text.is_cut && index + 1 == text.lines.len() {
            text.paragraph.cut(line.start, area.width / size)
        } else {
            text.paragraph.text(line.clone()).to_owned()
        };
        let runs = text.paragraph.shape(fonts, &words);
        let width = runs.iter().map(Run::advance).sum::<f32>() * size;
        let before = match (text.is_centered, is_mirrored) {
            (true, _) => 0.5,
            (false, true) => 1.0,
            (false, false) => 0.0,
        };
        let left = area.x + (area.width - width) * before;
        let baseline = (area.y + (text.ascent + index as f32 * text.leading) * scale).round();
        let mut x = left;
        for run in &runs {
            glyphs::draw(canvas, fonts, run, (x, baseline), size, color);
            x += run.advance() * size;
        }
        if text.is_struck {
            canvas.rectangle(Area::new(left, baseline - size * 0.38, width, size * 0.06), color, 0.0);
        }
        drawn.push(shaping::Paragraph::printed(&words));
    }
    drawn
}

//! Classic: a book's title page, centred and framed, with a metal.

use shaping::Area;

use super::api::Layout;
use super::block::{Block, Pen};
use super::faces::{Face, Faces, Role, Typesetter};
use super::oklch::{Oklch, legible, oklch};
use super::palette::{Palette, Seeds, Tone};
use super::plan::{Plan, Side};
use super::shapes::{
    Point, Shape, arc, around, between, centre, circle, corners, joined, line, polygon, rectangle, star,
};
use super::sheet::Sheet;
use super::style::{Headlines, Padding, Row, Stress, Style};
use crate::color::mix;
use crate::{Brand, Rgb};

const MARGIN: f32 = 124.0;

static SEMIBOLD: &[u8] = include_bytes!("../../fonts/EBGaramond-SemiBold.ttf");
static FACES: Faces = Faces {
    headline: Face::new(include_bytes!("../../fonts/CormorantGaramond-SemiBold.ttf"), 600, -0.015),
    stress: Face::new(include_bytes!("../../fonts/CormorantGaramond-SemiBoldItalic.ttf"), 600, -0.008),
    body: Face::new(include_bytes!("../../fonts/EBGaramond-Medium.ttf"), 500, 0.0),
    strong: Face::new(SEMIBOLD, 600, 0.0),
    label: Face::new(SEMIBOLD, 600, 0.15).in_capitals(),
    has_serif_headlines: true,
    has_serif_text: true,
    text_scale: 1.12,
};

pub struct Classic;

impl Style for Classic {
    fn faces(&self) -> &'static Faces {
        &FACES
    }

    fn headlines(&self) -> Headlines {
        Headlines {
            is_centred: true,
            ascent: 0.76,
            descent: 0.26,
            size_max: 210.0,
            size_by_photo: 110.0,
            stress: Stress::Italic(1.25),
        }
    }

    fn seeds(&self, brand: &Brand) -> Seeds {
        Seeds::for_grounds(brand, [28, 27, 26], [30, 70, 55])
    }

    fn palette(&self, brand: &Brand) -> Palette {
        let seeds = self.seeds(brand);
        let Seeds { main, second } = seeds;
        let gold = Oklch { lightness: 0.76, chroma: 0.1, hue: 85.0 };
        let metal = [Some(main), second].into_iter().flatten().find(|color| color.is_sunny()).unwrap_or(gold);
        let chroma = if main.is_sunny() { 0.015 } else { main.chroma };
        let deep =
            oklch(if main.is_sunny() { 0.27 } else { main.lightness.clamp(0.27, 0.38) }, chroma.min(0.13), main.hue);
        let night = oklch(0.22, chroma.min(0.06), main.hue);
        let parchment = oklch(0.958, 0.022, 86.0);
        let bright = oklch(0.84, metal.chroma.min(0.11), metal.hue);
        let metal = oklch(0.74, metal.chroma.min(0.12), metal.hue);
        let dark = |ground| {
            let art = [metal, mix(ground, metal, 0.3), metal];
            Tone { ground, soft: ground, ink: parchment, stress: bright, patch: bright, on_patch: night, art }.legible()
        };
        let accent = seeds.accent();
        let is_metal = accent.is_sunny() || accent.is_grey();
        let stress = if is_metal { metal } else { oklch(0.45, accent.chroma.min(0.16), accent.hue) };
        let metal = legible(metal, parchment, 2.4);
        let art = [metal, mix(parchment, metal, 0.4), metal];
        let paper =
            Tone { ground: parchment, soft: parchment, ink: night, stress, patch: deep, on_patch: parchment, art }
                .legible();
        Palette { dark: dark(deep), paper, turns: [dark(deep), paper, dark(night), paper] }
    }

    fn padding(&self, layout: Layout) -> Padding {
        match layout {
            Layout::Full => Padding { sides: MARGIN + 20.0, near: 48.0, far: 96.0 },
            Layout::Split => Padding { sides: MARGIN - 20.0, near: 52.0, far: 124.0 },
            Layout::Inset => Padding { sides: MARGIN - 10.0, near: 52.0, far: 172.0 },
            Layout::Backdrop => Padding { sides: MARGIN, near: 120.0, far: 240.0 },
        }
    }

    fn chip(&self, area: Area) -> Shape {
        notched(area, 12.0)
    }

    fn row(&self, setter: &mut Typesetter, row: Area, (place, marker): (Area, &str), tone: Tone) -> Row {
        let [metal, ..] = tone.art;
        let mut behind = Block::default();
        behind.stroke(notched(row, 12.0), metal, 2.0);
        let place = around(centre(place), place.width * 0.5, place.width * 0.36);
        behind.centred(setter, marker, Pen::new(Role::Strong, 200.0, tone.small_stress()), place);
        Row { behind, ink: tone.ink }
    }

    fn emblem(&self, sheet: &mut Sheet<'_>, area: Area, tone: Tone) -> (Area, Rgb) {
        let [metal, ..] = tone.art;
        let plate = around(centre(area), area.width, area.height * 0.9);
        sheet.fill(notched(plate, 36.0), tone.patch);
        sheet.stroke(notched(plate.inset(16.0), 30.0), metal, 2.5);
        (around(centre(plate), plate.width * 0.8, plate.height * 0.58), tone.on_patch)
    }

    fn plain(&self, sheet: &mut Sheet<'_>) {
        let safe = sheet.safe;
        let tone = sheet.tone;
        let mut page = safe.inset(48.0);
        if sheet.composition(2) == 1 && sheet.words.step.is_none() {
            sheet.surround();
            lattice(sheet);
            page = safe.inset(92.0);
            sheet.fill(notched(page.inset(-20.0), 40.0), tone.ground);
        }
        sheet.grain();
        border(sheet, page, tone);
        let [metal, ..] = tone.art;
        let (x, _) = centre(page);
        let words = between(page.x + 72.0, page.y + 70.0, page.right() - 72.0, page.bottom() - 192.0);
        sheet.write_alone(words, sheet.manner(tone));
        rule(sheet, (x, page.bottom() - 150.0), metal);
        sheet.footer(between(page.x + 56.0, page.bottom() - 126.0, page.right() - 56.0, page.bottom() - 38.0), tone);
    }

    fn with_photo(&self, sheet: &mut Sheet<'_>, plan: &Plan<'_>) {
        let tone = sheet.tone;
        let [metal, ..] = tone.art;
        let (words, strip) = plan.divided(self.padding(plan.layout));
        // the frame takes the outer part of the strip
        let outer = if plan.layout == Layout::Inset { 76.0 } else { 36.0 };
        let slot_top = if plan.side == Side::Top { strip.y + outer } else { strip.bottom() - outer - 76.0 };
        match plan.layout {
            Layout::Full => {
                let plate = around(centre(words), words.width + 120.0, words.height + 100.0);
                sheet.fill(notched(plate, 26.0), tone.ground);
                sheet.stroke(notched(plate.inset(14.0), 26.0), metal, 2.0);
                sheet.write(words, sheet.manner(tone));
                return sheet.swipe((plate.right() - 14.0, plate.bottom() - 14.0), tone);
            }
            Layout::Split => {
                let seam = match plan.side.is_beside() {
                    true => around(plan.seam(), 6.0, plan.frame.height),
                    false => around(plan.seam(), plan.frame.width, 6.0),
                };
                sheet.fill(rectangle(seam), metal);
                sheet.stroke(notched(plan.panel.inset(20.0), 22.0), metal, 2.5);
            }
            Layout::Backdrop => {
                border(sheet, plan.panel.inset(48.0), tone);
                sheet.write_alone(words, sheet.manner(tone));
                rule(sheet, (centre(strip).0, strip.y + 42.0), metal);
                return sheet.footer(Area { y: strip.y + 66.0, height: 88.0, ..strip }, tone);
            }
            Layout::Inset => {
                border(sheet, sheet.safe.inset(36.0), tone);
                let rise = rise(plan);
                sheet.stroke(arch(plan.frame.inset(-13.0), if rise > 0.0 { rise + 13.0 } else { 0.0 }), metal, 3.0);
                sheet.photo_within(plan, arch(plan.frame, rise));
            }
        }
        sheet.write(words, sheet.manner(tone));
        sheet.footer(Area { y: slot_top, height: 76.0, ..strip }, tone);
    }
}

/// A rectangle with a bite out of each corner.
pub fn notched(area: Area, radius: f32) -> Shape {
    let starts = [90.0, 180.0, 270.0, 360.0];
    polygon(
        corners(area)
            .into_iter()
            .zip(starts)
            .flat_map(|(corner, from)| arc(corner, (radius, radius), from, from - 90.0)),
    )
}

pub fn border(sheet: &mut Sheet<'_>, area: Area, tone: Tone) {
    let [metal, ..] = tone.art;
    sheet.stroke(notched(area, 32.0), metal, 4.0);
    sheet.stroke(notched(area.inset(13.0), 32.0), metal, 1.5);
}

pub fn rule(sheet: &mut Sheet<'_>, (x, y): Point, metal: Rgb) {
    sheet.stroke(joined([-1.0, 1.0].map(|side| line([(x + side * 34.0, y), (x + side * 150.0, y)]))), metal, 2.0);
    sheet.fill(star((x, y), 16.0, 6.0, 4), metal);
}

/// Overlapping circles along the card's edges. The page covers the middle.
fn lattice(sheet: &mut Sheet<'_>) {
    const PITCH: f32 = 60.0;
    let [_, faint, _] = sheet.tone.art;
    let covered = sheet.safe.inset(72.0 + PITCH);
    let rows = (sheet.area.height / PITCH) as u16 + 2;
    let columns = (sheet.area.width / PITCH) as u16 + 2;
    let places = (0..rows).flat_map(|row| {
        (row % 2..columns).step_by(2).map(move |column| (f32::from(column) * PITCH, f32::from(row) * PITCH))
    });
    for (x, y) in places {
        if !(covered.x..covered.right()).contains(&x) || !(covered.y..covered.bottom()).contains(&y) {
            sheet.stroke(circle((x, y), PITCH), faint, 2.0);
        }
    }
}

/// The highest arch that leaves the subject's upper corners in view.
pub fn rise(plan: &Plan<'_>) -> f32 {
    let frame = plan.frame;
    let subject = plan.subject();
    let (middle, _) = centre(frame);
    let holds = |rise: &f32| {
        let down = ((frame.y + rise - subject.y - subject.height * 0.06) / rise).max(0.0);
        let across = (middle - subject.x).max(subject.right() - middle) * 0.88 / (frame.width / 2.0);
        across.hypot(down) <= 1.0
    };
    [0.5, 0.3].map(|share| (frame.width * share).min(frame.height * 0.45)).into_iter().find(holds).unwrap_or(0.0)
}

pub fn arch(area: Area, rise: f32) -> Shape {
    let top = arc((centre(area).0, area.y + rise), (area.width / 2.0, rise), 180.0, 360.0);
    polygon(top.chain([(area.right(), area.bottom()), (area.x, area.bottom())]))
}

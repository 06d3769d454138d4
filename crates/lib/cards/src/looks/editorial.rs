//! Editorial: a magazine's page, with hairlines, square plates and one italic.

use super::api::Layout;
use super::block::{Block, Pen};
use super::faces::{Face, Faces, Role, Typesetter};
use super::oklch::{legible, oklch};
use super::palette::{Palette, Seeds, Tone};
use super::plan::{Plan, Side};
use super::shapes::{Shape, around, between, centre, line, rectangle, rounded};
use super::sheet::Sheet;
use super::style::{Headlines, Padding, Row, Stress, Style};
use crate::color::mix;
use crate::scene::Area;
use crate::{Brand, Rgb};

const MARGIN: f32 = 80.0;

static MEDIUM: &[u8] = include_bytes!("../../fonts/Jost-Medium.ttf");
static FACES: Faces = Faces {
    headline: Face::new(include_bytes!("../../fonts/PlayfairDisplay-Medium.ttf"), 500, -0.022),
    stress: Face::new(include_bytes!("../../fonts/PlayfairDisplay-MediumItalic.ttf"), 500, -0.016),
    body: Face::new(include_bytes!("../../fonts/Jost-Regular.ttf"), 400, 0.0),
    strong: Face::new(MEDIUM, 500, 0.0),
    label: Face::new(MEDIUM, 500, 0.18).in_capitals(),
    has_serif_headlines: true,
    has_serif_text: false,
    text_scale: 1.04,
};

pub struct Editorial;

impl Style for Editorial {
    fn faces(&self) -> &'static Faces {
        &FACES
    }

    fn headlines(&self) -> Headlines {
        Headlines {
            is_centred: false,
            ascent: 0.83,
            descent: 0.23,
            size_max: 190.0,
            size_by_photo: 104.0,
            stress: Stress::Italic(1.3),
        }
    }

    fn palette(&self, brand: &Brand) -> Palette {
        let seeds = Seeds::of(brand, [200, 190, 175], [170, 78, 42]);
        let main = seeds.main;
        let black = oklch(0.2, 0.012, main.hue);
        let paper = oklch(0.965, 0.012, 85.0);
        let is_light = main.lightness > 0.66;
        let on_colour = if is_light { black } else { paper };
        // a whole page of a screen's pure colour glares
        let ground =
            oklch(main.lightness.clamp(0.32, 0.9), main.chroma.min(if is_light { 0.13 } else { 0.15 }), main.hue);
        let ground = legible(ground, on_colour, 5.2);
        let sand = oklch(0.86, 0.075, 78.0);
        let glow = oklch(main.lightness.clamp(0.78, 0.88), main.chroma.min(0.11), main.hue);
        let glow = if main.is_red() { sand } else { glow };
        let deep = seeds.darker_first().main;
        let deep = oklch(deep.lightness.clamp(0.42, 0.6), deep.chroma.min(0.17), deep.hue);
        let tone = |ground, ink, stress, patch, on_patch, block| {
            Tone { ground, soft: ground, ink, stress, patch, on_patch, art: [block, ink, ink] }.legible()
        };
        let dark = tone(black, paper, glow, paper, black, ground);
        let tint = if main.is_red() { sand } else { oklch(0.9, 0.05, main.hue) };
        let tint = if is_light { black } else { tint };
        let colour =
            tone(ground, on_colour, tint, on_colour, ground, mix(ground, if is_light { paper } else { black }, 0.45));
        let light = tone(paper, black, deep, ground, on_colour, ground);
        let wash = oklch(0.92, main.chroma.min(0.028), if main.is_red() { 60.0 } else { main.hue });
        let washed = tone(wash, black, deep, ground, on_colour, ground);
        Palette { dark: if is_light { dark } else { colour }, paper: light, turns: [colour, light, dark, washed] }
    }

    fn padding(&self, layout: Layout) -> Padding {
        match layout {
            Layout::Full => Padding { sides: MARGIN + 30.0, near: 40.0, far: 104.0 },
            Layout::Split => Padding { sides: MARGIN, near: 52.0, far: 144.0 },
            Layout::Inset => Padding { sides: MARGIN, near: 60.0, far: 144.0 },
        }
    }

    fn chip(&self, area: Area) -> Shape {
        rectangle(area)
    }

    fn row(&self, setter: &mut Typesetter, row: Area, (place, marker): (Area, &str), tone: Tone) -> Row {
        let mut behind = Block::default();
        behind.stroke(line([(row.x, row.y), (row.right(), row.y)]), tone.hairline(), 2.0);
        let place = around(centre(place), place.width * 0.6, place.width * 0.46);
        behind.centred(setter, marker, Pen::new(Role::Stress, 200.0, legible(tone.stress, tone.ground, 4.6)), place);
        Row { behind, ink: tone.ink }
    }

    fn emblem(&self, sheet: &mut Sheet<'_>, area: Area, tone: Tone) -> (Area, Rgb) {
        let radius = if area.width > area.height { 0.0 } else { area.height };
        sheet.fill(rounded(area, radius), tone.patch);
        sheet.stroke(rounded(area.inset(area.height * 0.04), radius), mix(tone.patch, tone.on_patch, 0.45), 2.0);
        (around(centre(area), area.width * 0.68, area.height * 0.44), tone.on_patch)
    }

    fn plain(&self, sheet: &mut Sheet<'_>) {
        let safe = sheet.safe;
        let tone = sheet.tone;
        let mut page = safe;
        if sheet.composition(2) == 1 && sheet.slide.is_none() {
            // a plate that leaves a band of the background, as on a cover
            sheet.surround();
            page = between(0.0, safe.y + 64.0, safe.width - 64.0, safe.bottom() - 64.0);
            sheet.fill(rectangle(page), tone.ground);
        }
        let masthead = between(MARGIN, page.y + 44.0, page.right() - MARGIN, page.y + 140.0);
        let rule = masthead.bottom() + 22.0;
        sheet.footer(masthead, tone);
        sheet.stroke(line([(masthead.x, rule), (masthead.right(), rule)]), tone.ink, 2.0);
        sheet.write_alone(between(MARGIN, rule + 44.0, masthead.right(), page.bottom() - 76.0), sheet.manner(tone));
    }

    fn with_photo(&self, sheet: &mut Sheet<'_>, plan: &Plan<'_>) {
        let tone = sheet.tone;
        let (mut words, mut strip) = plan.divided(self.padding(plan.layout));
        let [block, ..] = tone.art;
        if plan.layout == Layout::Inset {
            // a block of colour runs from behind the photo to the card's edge
            let frame = plan.frame;
            let (middle, _) = centre(frame);
            let edge = if plan.side == Side::Right { 0.0 } else { sheet.area.width };
            let band = between(middle.min(edge), frame.y - 36.0, middle.max(edge), frame.y + frame.height * 0.72);
            sheet.fill(rectangle(band), block);
        }
        sheet.photo(plan, 0.0);
        if plan.layout == Layout::Full {
            let panel = plan.panel;
            let is_right = plan.side == Side::Right || (!plan.side.is_beside() && sheet.setter.is_right_to_left);
            let shift = if is_right { 30.0 } else { -30.0 };
            let plate = Area { x: panel.x + if is_right { 70.0 } else { 0.0 }, width: panel.width - 70.0, ..panel };
            sheet.fill(rectangle(plate), tone.ground);
            words.x += shift;
            strip.x += shift;
        }
        sheet.write(words, sheet.manner(tone));
        if plan.layout == Layout::Full {
            return sheet.footer(around(centre(strip), strip.width, 60.0), tone);
        }
        let (rule, slot) = match plan.side {
            Side::Top => {
                (strip.bottom() - 22.0, between(strip.x, strip.y + 28.0, strip.right(), strip.bottom() - 38.0))
            }
            _ => (strip.y + 26.0, between(strip.x, strip.y + 42.0, strip.right(), strip.bottom() - 24.0)),
        };
        sheet.stroke(line([(strip.x, rule), (strip.right(), rule)]), tone.hairline(), 2.0);
        sheet.footer(slot, tone);
    }
}

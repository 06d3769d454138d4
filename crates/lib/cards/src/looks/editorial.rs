//! Editorial: a magazine's page, with hairlines, square plates and one italic.

use shaping::Area;

use super::api::Layout;
use super::block::{Block, Pen};
use super::faces::{Face, Faces, Role, Typesetter};
use super::oklch::{Oklch, legible, oklch};
use super::palette::{Palette, Seeds, Tone};
use super::plan::{Plan, Side};
use super::shapes::{Shape, around, between, centre, line, moved, rectangle, rounded};
use super::sheet::Sheet;
use super::style::{Headlines, Padding, Row, Stress, Style};
use crate::color::{WHITE, mix};
use crate::{Brand, Rgb};

const MARGIN: f32 = 80.0;
/// How far the words on a plate move towards the edge that it hangs from.
const LEAN: f32 = 32.0;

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
            size_max: 220.0,
            size_by_photo: 104.0,
            stress: Stress::Italic(1.3),
        }
    }

    fn seeds(&self, brand: &Brand) -> Seeds {
        Seeds::of(brand, [200, 190, 175], [170, 78, 42])
    }

    fn palette(&self, brand: &Brand) -> Palette {
        let Seeds { main, .. } = self.seeds(brand);
        let black = oklch(0.2, 0.012, main.hue);
        let paper = oklch(0.965, 0.012, 85.0);
        let is_light = main.lightness > 0.66 || main.is_sunny();
        let lightness = main.lightness.clamp(if main.is_sunny() { 0.78 } else { 0.32 }, 0.9);
        let on_colour = if is_light { black } else { paper };
        // a whole page of a screen's pure colour glares
        let ground = oklch(lightness, main.chroma.min(if is_light { 0.13 } else { 0.15 }), main.hue);
        let ground = legible(ground, on_colour, 5.2);
        let sand = oklch(0.86, 0.075, 78.0);
        let glow = oklch(main.lightness.clamp(0.78, 0.88), main.chroma.min(0.11), main.hue);
        let glow = if main.is_red() { sand } else { glow };
        let deep = oklch(main.lightness.clamp(0.42, 0.6), main.chroma.min(0.17), main.hue);
        let tone = |ground, ink, stress, patch, on_patch, block| {
            Tone { ground, soft: ground, ink, stress, patch, on_patch, art: [block, ink, ink] }.legible()
        };
        let dark = tone(black, paper, glow, paper, black, ground);
        let tint = if main.is_red() { sand } else { oklch(0.9, 0.05, main.hue) };
        let tint = if is_light { black } else { tint };
        let colour =
            tone(ground, on_colour, tint, on_colour, ground, mix(ground, if is_light { paper } else { black }, 0.45));
        let light = tone(paper, black, deep, ground, on_colour, ground);
        let wash = oklch(0.92, main.chroma.min(0.018), if main.is_red() { 60.0 } else { main.hue });
        let washed = tone(wash, black, deep, ground, on_colour, ground);
        Palette { dark, paper: light, turns: [colour, light, dark, washed] }
    }

    fn padding(&self, layout: Layout) -> Padding {
        match layout {
            Layout::Full => Padding { sides: MARGIN + 20.0, near: 40.0, far: 116.0 },
            Layout::Split => Padding { sides: MARGIN, near: 44.0, far: 132.0 },
            Layout::Inset => Padding { sides: MARGIN, near: 60.0, far: 156.0 },
            Layout::Backdrop => Padding { sides: MARGIN + 20.0, near: 100.0, far: 190.0 },
        }
    }

    fn chip(&self, area: Area) -> Shape {
        rectangle(area)
    }

    fn row(&self, setter: &mut Typesetter, row: Area, (place, marker): (Area, &str), tone: Tone) -> Row {
        let mut behind = Block::default();
        behind.stroke(line([(row.x, row.y), (row.right(), row.y)]), tone.hairline(), 2.0);
        let place = around(centre(place), place.width * 0.6, place.width * 0.46);
        behind.centred(setter, marker, Pen::new(Role::Stress, 200.0, tone.small_stress()), place);
        Row { behind, ink: tone.ink }
    }

    fn emblem(&self, sheet: &mut Sheet<'_>, area: Area, tone: Tone) -> (Area, Rgb) {
        let radius = if area.width > area.height { 0.0 } else { area.height };
        sheet.fill(rounded(area, radius), tone.patch);
        sheet.stroke(rounded(area.inset(area.height * 0.04), radius), mix(tone.patch, tone.on_patch, 0.45), 2.0);
        let (across, down) = if area.width > area.height { (0.8, 0.6) } else { (0.68, 0.44) };
        (around(centre(area), area.width * across, area.height * down), tone.on_patch)
    }

    fn plain(&self, sheet: &mut Sheet<'_>) {
        let safe = sheet.safe;
        let tone = sheet.tone;
        let mut page = safe;
        if sheet.composition(2) == 1 && sheet.slide.is_none() {
            sheet.surround();
            page = safe.inset(40.0);
            sheet.fill(rectangle(page), tone.ground);
        }
        let [glow, ..] = tone.art;
        // a deep colour on paper would look like a smudge
        let own = Oklch::of(glow);
        let is_pale = Oklch::of(tone.ground).lightness > 0.9;
        sheet.glow(page, if is_pale { oklch(0.82, own.chroma.min(0.11), own.hue) } else { glow }, tone);
        sheet.grain();
        let left = MARGIN + page.x / 2.0;
        let masthead = between(left, page.y + 52.0, safe.width - left, page.y + 148.0);
        let rule = masthead.bottom() + 22.0;
        sheet.footer(masthead, tone);
        sheet.stroke(line([(masthead.x, rule), (masthead.right(), rule)]), tone.ink, 2.0);
        sheet.write_alone(between(left, rule + 52.0, masthead.right(), page.bottom() - 76.0), sheet.manner(tone));
    }

    fn with_photo(&self, sheet: &mut Sheet<'_>, plan: &Plan<'_>) {
        let mut tone = sheet.tone;
        let (words, strip) = plan.divided(self.padding(plan.layout));
        if plan.layout == Layout::Inset {
            // the photo hangs from a band of colour
            let [band, ..] = tone.art;
            let (x, y) = centre(plan.frame);
            let card = sheet.area;
            let area = match plan.side {
                Side::Left => between(x, 0.0, card.width, card.height),
                Side::Right => between(0.0, 0.0, x, card.height),
                Side::Top => between(0.0, y - plan.frame.height * 0.2, card.width, card.height),
                Side::Bottom => Area { height: y + plan.frame.height * 0.2, ..card },
            };
            sheet.fill(rectangle(area), band);
            sheet.photo(plan, 0.0);
        }
        if plan.layout == Layout::Backdrop {
            sheet.stroke(rectangle(plan.panel.inset(40.0)), tone.ink, 2.0);
            sheet.write_alone(words, sheet.manner(tone));
            return sheet.footer(around(centre(strip), strip.width, 76.0), tone);
        }
        if plan.layout == Layout::Full {
            let mut lean = 0.0;
            if let Some(ground) = sheet.darken_below(plan) {
                tone = Tone { ground, soft: mix(ground, WHITE, 0.1), ..sheet.palette.dark }.legible();
            } else {
                // the plate hangs from one of the card's sides, and the photo runs down past the other
                let is_right =
                    if plan.side.is_beside() { plan.side == Side::Right } else { sheet.setter.is_right_to_left };
                lean = if is_right { LEAN } else { -LEAN };
                sheet.fill(rectangle(moved(plan.panel, 3.0 * lean, 0.0)), tone.ground);
            }
            sheet.write(moved(words, lean, 0.0), sheet.manner(tone));
            return sheet.footer(moved(around(centre(strip), strip.width, 60.0), lean, 0.0), tone);
        }
        sheet.write(words, sheet.manner(tone));
        let (rule, slot) = match plan.side {
            Side::Top => (strip.bottom() - 20.0, Area { y: strip.bottom() - 106.0, height: 76.0, ..strip }),
            _ => (strip.y + 20.0, Area { y: strip.y + 30.0, height: 76.0, ..strip }),
        };
        sheet.footer(slot, tone);
        if sheet.has_name || sheet.has_logo {
            sheet.stroke(line([(strip.x, rule), (strip.right(), rule)]), tone.hairline(), 2.0);
        }
    }
}

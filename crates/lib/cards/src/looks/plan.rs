//! Divides a card between its photo and its words. The layout follows the photo.

use shaping::Area;

use super::api::{Design, Framing, Layout};
use super::crop::{Source, TALL_RATIO, part};
use super::oklch::Oklch;
use super::shapes::{between, centre};
use super::sheet::Sheet;
use super::style::Padding;

/// How much each layout may enlarge a photo.
const FULL_SCALE_MAX: f32 = 1.9;
const SPLIT_SCALE_MAX: f32 = 2.0;
const INSET_SCALE_MAX: f32 = 1.75;
const BACKDROP_SCALE_MAX: f32 = 3.2;
/// A backdrop is often a photo's second use, so cards in turn show other parts of it.
const BACKDROP_PARTS: [Framing; 3] = [
    Framing { zoom: 1.0, centre: (0.5, 0.5) },
    Framing { zoom: 1.25, centre: (0.3, 0.6) },
    Framing { zoom: 1.25, centre: (0.7, 0.6) },
];
/// The share of a card's height that a panel on its photo may take.
const PANEL_MAX: f32 = 0.42;
/// The share of a card that a photo beside the words gets, unless its shape or their length forbids it.
const PHOTO_USUAL: f32 = 0.55;
/// With less, it gets a frame instead.
const PHOTO_MIN: f32 = 0.4;
/// A headline may shrink to this share of its usual size to give the photo room.
const TIGHT: f32 = 0.76;
/// Between an inset photo and the card's edges.
const INSET_MARGIN: f32 = 80.0;
/// On an upright card, the share of its height that a column beside the photo may fill.
const NARROW_COLUMN_MAX: f32 = 0.42;
/// The share of a story's top margin that the app's header covers for certain.
const HEADER_SHARE: f32 = 0.4;
/// A story fills the screen, and has room for a larger headline.
const STORY_SCALE: f32 = 1.2;
/// One card in so many gets another layout than its photo suggests, so that a week of similar photos varies.
const CHANGE_PERIOD: u16 = 4;
const STEP: f32 = 24.0;

/// Where the words are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    Top,
    Bottom,
    Left,
    Right,
}

impl Side {
    pub fn is_beside(self) -> bool {
        matches!(self, Self::Left | Self::Right)
    }
}

#[derive(Clone, Copy)]
pub struct Plan<'a> {
    pub source: Source<'a>,
    pub layout: Layout,
    pub side: Side,
    /// The words with their padding, within the safe area.
    pub panel: Area,
    /// What the photo fills.
    pub frame: Area,
    /// The part of the frame that nothing covers.
    pub clear: Area,
    /// Where the whole photo would lie.
    pub image: Area,
}

impl Plan<'_> {
    pub fn subject(&self) -> Area {
        self.source.subject_in(self.image)
    }

    /// The photo's mean colour where the panel lies.
    pub fn behind_words(&self) -> Option<Oklch> {
        let behind = self.source.picture.part(part(self.image, self.panel), 1, 1)?.into_rgb8();
        Some(Oklch::of(behind.get_pixel_checked(0, 0)?.0))
    }

    /// The words' own area, and the strip at the card's edge that holds the signature.
    pub fn divided(&self, padding: Padding) -> (Area, Area) {
        let Area { x, y, .. } = self.panel;
        let left = x + sides(padding, self.side);
        let right = self.panel.right() - sides(padding, self.side);
        let bottom = self.panel.bottom();
        match self.side {
            Side::Top => {
                (between(left, y + padding.far, right, bottom - padding.near), between(left, y, right, y + padding.far))
            }
            _ => (
                between(left, y + padding.near, right, bottom - padding.far),
                between(left, bottom - padding.far, right, bottom),
            ),
        }
    }

    /// The middle of the line where the photo meets its panel.
    pub fn seam(&self) -> (f32, f32) {
        let (x, y) = centre(self.frame);
        match self.side {
            Side::Top => (x, self.frame.y),
            Side::Bottom => (x, self.frame.bottom()),
            Side::Left => (self.frame.x, y),
            Side::Right => (self.frame.right(), y),
        }
    }
}

/// A column beside the photo is narrow, and can't spare as much.
fn sides(padding: Padding, side: Side) -> f32 {
    if side.is_beside() { padding.sides.min(padding.sides * 0.5 + 40.0) } else { padding.sides }
}

/// The plan to draw, and the layout that another design would try next.
pub fn choose<'a>(sheet: &mut Sheet<'_>, source: Source<'a>, design: &Design) -> (Plan<'a>, Layout) {
    let mut planner = Planner { sheet, source, is_bound_to_subject: true, is_flipped: design.variation % 4 == 3 };
    let inset = planner.inset(design.variation % 2 == 1);
    let mut full = planner.full();
    let mut split = planner.split();
    // a tall photo of people is worth more at the card's width than with their legs
    if source.has_people() && source.width < TALL_RATIO * source.height && !planner.sheet.is_wide() {
        planner.source = source.without_foot();
        full = full.or_else(|| planner.full());
        split = split.or_else(|| planner.split());
    }
    let suitable: Vec<Plan<'a>> = [full, split, Some(inset)].into_iter().flatten().collect();
    let find = |layout| suitable.iter().copied().find(|plan| plan.layout == layout);
    // not every card of a week has its words on the photo
    let wants_full = source.is_upright() != planner.sheet.is_wide() || design.variation.is_multiple_of(3);
    let is_change = design.variation % CHANGE_PERIOD == 2;
    let usual = match (full, split) {
        (Some(full), Some(_)) if wants_full != is_change => full,
        (Some(_), Some(split)) => split,
        (Some(only), None) | (None, Some(only)) => only,
        (None, None) => inset,
    };
    let asked = match design.layout {
        Some(Layout::Backdrop) => planner.backdrop(design.variation),
        layout => layout.and_then(find),
    };
    let mut plan = asked.unwrap_or(usual);
    if let Some(framing) = design.framing {
        // the user has taken over, so their layout holds in every size
        planner.is_bound_to_subject = false;
        plan = match design.layout.filter(|layout| *layout != plan.layout) {
            Some(Layout::Full) => planner.full().unwrap_or(plan),
            Some(Layout::Split) => planner.split().unwrap_or(plan),
            Some(Layout::Backdrop) => planner.backdrop(design.variation).unwrap_or(plan),
            _ => plan,
        };
        plan.image = source.as_chosen(plan.frame, framing);
    }
    let layouts = || suitable.iter().map(|plan| plan.layout);
    let next = layouts().skip_while(|layout| *layout != plan.layout).nth(1).or(layouts().next());
    (plan, next.unwrap_or(Layout::Inset))
}

struct Planner<'a, 'sheet, 'card> {
    sheet: &'sheet mut Sheet<'card>,
    source: Source<'a>,
    is_bound_to_subject: bool,
    /// The words would rather be above the photo, or right of it.
    is_flipped: bool,
}

impl<'a> Planner<'a, '_, '_> {
    /// The height of a panel of this width, with the headline at a share of its usual size.
    fn need(&mut self, layout: Layout, side: Side, width: f32, share: f32) -> Option<f32> {
        let padding = self.sheet.style.padding(layout);
        let size =
            self.sheet.style.headlines().size_by_photo * share * if self.sheet.is_story() { STORY_SCALE } else { 1.0 };
        Some(self.sheet.need(width - 2.0 * sides(padding, side), size)? + padding.near + padding.far)
    }

    fn beside(&self) -> [Side; 2] {
        if self.is_flipped == self.sheet.setter.is_right_to_left {
            [Side::Left, Side::Right]
        } else {
            [Side::Right, Side::Left]
        }
    }

    fn plan(&self, layout: Layout, side: Side, [panel, frame, clear]: [Area; 3], scale_max: f32) -> Option<Plan<'a>> {
        // a story's header would lie on a face
        let top = if self.source.has_people() { clear.y.max(self.sheet.safe.y * HEADER_SHARE) } else { clear.y };
        let clear = between(clear.x, top, clear.right(), clear.bottom());
        let image = if self.is_bound_to_subject { self.source.holding(frame, clear, scale_max)? } else { frame };
        Some(Plan { source: self.source, layout, side, panel, frame, clear, image })
    }

    /// The panel of this thickness at one side of the safe area, and the rest of the card.
    fn divide(&self, side: Side, thickness: f32) -> (Area, Area) {
        let card = self.sheet.area;
        let safe = self.sheet.safe;
        match side {
            Side::Top => {
                (Area { height: thickness, ..safe }, between(0.0, safe.y + thickness, card.width, card.height))
            }
            Side::Bottom => (
                Area { y: safe.bottom() - thickness, height: thickness, ..safe },
                Area { height: safe.bottom() - thickness, ..card },
            ),
            Side::Left => (Area { width: thickness, ..safe }, between(thickness, 0.0, card.width, card.height)),
            Side::Right => (
                Area { x: card.width - thickness, width: thickness, ..safe },
                Area { width: card.width - thickness, ..card },
            ),
        }
    }

    fn full(&mut self) -> Option<Plan<'a>> {
        let card = self.sheet.area;
        let has_list = !self.sheet.words.field("items").is_empty() && !self.sheet.words.is_photo_poll;
        if (self.source.ground.is_some() && self.is_bound_to_subject) || has_list {
            return None;
        }
        for share in [1.0, TIGHT] {
            if self.sheet.is_wide() {
                let width = card.width * 0.46;
                let Some(height) = self.need(Layout::Full, Side::Left, width, share) else { continue };
                for side in self.beside().into_iter().filter(|_| height <= card.height * 0.8) {
                    let (column, clear) = self.divide(side, width);
                    let panel = Area { y: card.height - height, height, ..column };
                    if let Some(plan) = self.plan(Layout::Full, side, [panel, card, clear], FULL_SCALE_MAX) {
                        return Some(plan);
                    }
                }
                continue;
            }
            let Some(height) = self.need(Layout::Full, Side::Bottom, card.width, share) else { continue };
            for side in [Side::Bottom, Side::Top].into_iter().filter(|_| height <= self.sheet.safe.height * PANEL_MAX) {
                let (panel, clear) = self.divide(side, height);
                if let Some(plan) = self.plan(Layout::Full, side, [panel, card, clear], FULL_SCALE_MAX) {
                    return Some(plan);
                }
            }
        }
        None
    }

    fn split_at(&self, side: Side, thickness: f32) -> Option<Plan<'a>> {
        let (panel, frame) = self.divide(side, thickness);
        let seam = self.sheet.style.seam();
        let clear = match side {
            Side::Top => Area { y: frame.y + seam, height: frame.height - seam, ..frame },
            Side::Bottom => Area { height: frame.height - seam, ..frame },
            Side::Left => Area { x: frame.x + seam, width: frame.width - seam, ..frame },
            Side::Right => Area { width: frame.width - seam, ..frame },
        };
        self.plan(Layout::Split, side, [panel, frame, clear], SPLIT_SCALE_MAX)
    }

    fn split(&mut self) -> Option<Plan<'a>> {
        if self.sheet.is_wide() { self.split_beside() } else { self.split_across().or_else(|| self.split_beside()) }
    }

    /// The words get their usual room, or more for a wide photo, or less for a tall one. A small photo comes last.
    fn split_across(&mut self) -> Option<Plan<'a>> {
        let card = self.sheet.area;
        let most = self.sheet.safe.bottom() - card.height * PHOTO_MIN;
        let least = self.need(Layout::Split, Side::Bottom, card.width, TIGHT).filter(|least| *least <= most)?;
        let fair = (self.sheet.safe.bottom() - card.height * PHOTO_USUAL).max(least);
        let usual = self.need(Layout::Split, Side::Bottom, card.width, 1.0).unwrap_or(least).clamp(least, fair);
        let larger = (0_u8..).map(|step| usual + f32::from(step) * STEP).take_while(|height| *height <= most);
        let smaller = (1_u8..).map(|step| usual - f32::from(step) * STEP).take_while(|height| *height > least);
        let mut heights: Vec<f32> = larger.chain(smaller).chain([least]).collect();
        heights.sort_by_key(|height| *height > fair);
        let sides =
            if self.is_flipped && !self.sheet.is_story() { &[Side::Top, Side::Bottom][..] } else { &[Side::Bottom] };
        sides.iter().find_map(|side| heights.iter().find_map(|height| self.split_at(*side, *height)))
    }

    fn split_beside(&mut self) -> Option<Plan<'a>> {
        let card = self.sheet.area;
        let [side, _] = self.beside();
        let shares: &[f32] =
            if self.sheet.is_wide() { &[0.44, 0.48, 0.4, 0.52, 0.56, 0.36, 0.6] } else { &[0.44, 0.48, 0.4] };
        let height_max = self.sheet.safe.height * if self.sheet.is_wide() { 1.0 } else { NARROW_COLUMN_MAX };
        shares.iter().map(|share| share * card.width).find_map(|width| {
            self.need(Layout::Split, side, width, TIGHT).filter(|need| *need <= height_max)?;
            self.split_at(side, width)
        })
    }

    /// Words would lie on a face, and a cut-out leaves most of the card blank.
    fn backdrop(&self, variation: u16) -> Option<Plan<'a>> {
        let source = self.source;
        let frame = self.sheet.area;
        let is_unsuitable = source.has_people() || source.is_cut_out() || source.filling(frame) > BACKDROP_SCALE_MAX;
        if is_unsuitable && self.is_bound_to_subject {
            return None;
        }
        let framing = *BACKDROP_PARTS.get(usize::from(variation) % BACKDROP_PARTS.len())?;
        let image = source.as_chosen(frame, framing);
        let panel = self.sheet.safe;
        Some(Plan { source, layout: Layout::Backdrop, side: Side::Bottom, panel, frame, clear: frame, image })
    }

    /// It suits every photo. A small one has no other layout, so the words take turns above and below it.
    fn inset(&mut self, is_above: bool) -> Plan<'a> {
        let safe = self.sheet.safe;
        let padding = self.sheet.style.padding(Layout::Inset);
        let (mut side, thickness) = if self.sheet.is_wide() {
            let [side, _] = self.beside();
            (side, safe.width * if self.source.is_upright() { 0.54 } else { 0.46 })
        } else {
            let share = if self.source.width < 1.2 * self.source.height { TIGHT + 0.1 } else { 1.0 };
            let need = self.need(Layout::Inset, Side::Bottom, safe.width, share);
            (Side::Bottom, need.unwrap_or(f32::MAX).min(safe.height * 0.62))
        };
        let (mut panel, rest) = self.divide(side, thickness);
        let area = match side {
            Side::Left => {
                between(rest.x + STEP, INSET_MARGIN, rest.right() - INSET_MARGIN, safe.bottom() - INSET_MARGIN)
            }
            Side::Right => between(INSET_MARGIN, INSET_MARGIN, rest.right() - STEP, safe.bottom() - INSET_MARGIN),
            _ => between(padding.sides, safe.y + INSET_MARGIN, safe.width - padding.sides, rest.bottom()),
        };
        let (mut frame, mut image) = self.source.framed(area, INSET_SCALE_MAX);
        if side == Side::Bottom {
            // the words take most of the height that the photo leaves
            let lift = (frame.y - area.y) * 0.6;
            frame.y -= lift;
            image.y -= lift;
            panel = between(0.0, frame.bottom(), safe.width, safe.bottom());
            if is_above && !self.sheet.is_story() {
                let drop = safe.bottom() - frame.bottom() - (frame.y - safe.y);
                frame.y += drop;
                image.y += drop;
                panel.y = safe.y;
                side = Side::Top;
            }
        }
        Plan { source: self.source, layout: Layout::Inset, side, panel, frame, clear: frame, image }
    }
}

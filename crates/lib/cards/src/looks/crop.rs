//! Places a photo in a frame, so that its subject stays in view.

use shaping::Area;
use subject::{Certainty, Region, Subject};

use super::api::{Framing, Photo};
use super::shapes::{around, between, centre};
use crate::{Picture, Rgb};

/// The share of a photo's interest that a crop must show.
const INTEREST_MIN: f32 = 0.66;
/// Where the subject runs off the photo anyway, it may lose this much more of it.
const EDGE_SLACK: f32 = 0.075;
/// What a photo that is shown whole may lose at each edge, so that it can run to the card's edges or move in a Reel.
const TRIM: f32 = 0.035;
/// A photo that is less than this much wider than high usually shows one person or one thing.
const TALL_RATIO: f32 = 1.15;
/// A thing's base has little detail, and often lies below what was found of it.
const BASE_MARGIN: f32 = 0.08;
/// The least share that is kept of a subject's width on a card, and of a product on a plain ground either way.
const MOST_OF_IT: f32 = 0.72;
/// A little zoom can move the subject clear of a panel.
const ZOOMS: [f32; 3] = [1.0, 1.08, 1.16];
/// A frame is for photos whose subject is in doubt, so it crops little.
const FRAMED_ZOOM_MAX: f32 = 1.1;
/// The positions that are compared, along each side.
const POSITIONS: u8 = 6;

#[derive(Clone, Copy)]
pub struct Source<'a> {
    pub picture: &'a Picture,
    subject: &'a Subject,
    /// Of the full photo, in pixels.
    pub width: f32,
    pub height: f32,
    keep: Region,
    /// The part of `keep` that must stay in view, if the rest may go.
    heart: Option<Region>,
    /// The plain ground of a cut-out, which can be continued around it.
    pub ground: Option<Rgb>,
}

impl<'a> Source<'a> {
    pub fn new(photo: &'a Photo) -> Self {
        let picture = &photo.picture;
        let size = photo.size();
        let subject = picture.subject();
        let mut keep = subject.keep();
        let ground = picture.ground().filter(|_| subject.is_cut_out());
        match subject.certainty() {
            Certainty::Marked => {}
            Certainty::Unsure => keep = [TRIM, TRIM, 1.0 - TRIM, 1.0 - TRIM].into(),
            Certainty::Found if subject.is_cut_out() && ground.is_some() => {}
            Certainty::Found if subject.is_cut_out() => keep = [0.0, 0.0, 1.0, 1.0].into(),
            Certainty::Found => {
                let slack = if subject.has_people() { EDGE_SLACK / 2.0 } else { EDGE_SLACK };
                keep.left = if keep.left < 0.01 { slack.min(keep.right) } else { keep.left };
                keep.right = if keep.right > 0.99 { (1.0 - slack).max(keep.left) } else { keep.right };
                keep.bottom = if keep.bottom > 0.99 { (1.0 - EDGE_SLACK).max(keep.top) } else { keep.bottom };
                if !subject.has_people() && picture.ratio() < TALL_RATIO {
                    keep.bottom = (subject.keep().bottom + BASE_MARGIN).min(1.0);
                }
            }
        }
        let width = size.width as f32;
        Self { picture, subject, width, height: width / picture.ratio(), keep, heart: None, ground }
    }

    /// The same photo, of whose subject the lowest part may be covered. Heads never are.
    pub fn without_foot(self) -> Self {
        let bottom = self.keep.bottom.min(self.subject.core().bottom);
        Self { keep: Region { bottom, ..self.keep }, ..self }
    }

    /// The same photo, of whose subject a card must show only this share, if it fills the photo.
    pub fn trimmed(self, share: f32) -> Self {
        Self { heart: (share < 1.0).then(|| self.heart(share.max(MOST_OF_IT), share)), ..self }
    }

    /// As [`Self::trimmed`], for one of several photos, whose subject may lose as much of its width.
    pub fn trimmed_evenly(self, share: f32) -> Self {
        Self { heart: (share < 1.0).then(|| self.heart(share, share)), ..self }
    }

    /// See [`Subject::heart`]. In a wide photo people stand side by side, so they keep their width.
    pub fn heart(&self, across: f32, down: f32) -> Region {
        let least = if self.is_cut_out() { MOST_OF_IT } else { 0.0 };
        let is_group = self.has_people() && self.width >= TALL_RATIO * self.height;
        self.subject.heart(self.keep, if is_group { 1.0 } else { across.max(least) }, down.max(least))
    }

    /// Whether its subject fills it, and can spare its edges.
    pub fn can_be_trimmed(&self) -> bool {
        self.heart(0.0, 0.0) != self.keep
    }

    pub fn certainty(&self) -> Certainty {
        self.subject.certainty()
    }

    pub fn has_people(&self) -> bool {
        self.subject.has_people()
    }

    pub fn is_cut_out(&self) -> bool {
        self.subject.is_cut_out()
    }

    pub fn is_upright(&self) -> bool {
        self.height > 1.1 * self.width
    }

    /// The scale at which it just fills the frame.
    pub fn filling(&self, frame: Area) -> f32 {
        (frame.width / self.width).max(frame.height / self.height)
    }

    /// Where the subject is, if the whole photo lies here.
    pub fn subject_in(&self, image: Area) -> Area {
        placed(self.keep, image)
    }

    /// Where the whole photo lies if it fills `frame` and has its subject within `clear`. `None` if it can't.
    pub fn holding(&self, frame: Area, clear: Area, scale_max: f32) -> Option<Area> {
        if self.ground.is_some() {
            return self.contained(clear, scale_max);
        }
        let scales = ZOOMS.into_iter().map(|zoom| zoom * self.filling(frame)).filter(|scale| *scale <= scale_max);
        scales.into_iter().find_map(|scale| self.best_at(frame, clear, scale))
    }

    fn best_at(&self, frame: Area, clear: Area, scale: f32) -> Option<Area> {
        let width = self.width * scale;
        let height = self.height * scale;
        let Region { left, top, right, bottom } = self.heart.unwrap_or(self.keep);
        let across = offsets((frame.x, frame.right()), (clear.x, clear.right()), (left, right), width)?;
        let down = offsets((frame.y, frame.bottom()), (clear.y, clear.bottom()), (top, bottom), height)?;
        let (clear_x, clear_y) = centre(clear);
        let scored = |image: Area| {
            let (x, y) = centre(self.subject_in(image));
            let off_centre = (x - clear_x).abs() / width + (y - clear_y).abs() / height;
            let interest = self.subject.share_in(part(image, clear).into());
            (interest >= INTEREST_MIN || self.heart.is_some()).then_some((interest - 0.5 * off_centre, image))
        };
        let images = across.flat_map(|x| down.clone().map(move |y| Area::new(x, y, width, height)));
        images.filter_map(scored).max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, image)| image)
    }

    /// A cut-out in the middle of its continued ground, with a margin around it.
    fn contained(&self, clear: Area, scale_max: f32) -> Option<Area> {
        let Region { left, top, right, bottom } = self.keep;
        let margin = |start: f32, end: f32| if start < 0.01 && end > 0.99 { 1.0 } else { 0.9 };
        let across = margin(left, right) * clear.width / (self.width * (right - left).max(0.3));
        let down = margin(top, bottom) * clear.height / (self.height * (bottom - top).max(0.3));
        let scale = across.min(down);
        if scale > 1.5 * scale_max {
            return None;
        }
        let scale = scale.min(scale_max);
        let (x, y) = centre(clear);
        let width = self.width * scale;
        let height = self.height * scale;
        // what the photo's own edge cuts off must not float
        let pinned =
            |start: f32, end: f32, (from, to): (f32, f32), middle: f32, length: f32| match (start < 0.01, end > 0.99) {
                (false, true) => to - length,
                (true, false) => from,
                _ => middle - (start + end) / 2.0 * length,
            };
        let x = pinned(left, right, (clear.x, clear.right()), x, width);
        Some(Area::new(x, pinned(top, bottom, (clear.y, clear.bottom()), y, height), width, height))
    }

    /// The largest frame within the area that keeps the subject, and where the whole photo lies.
    pub fn framed(&self, area: Area, scale_max: f32) -> (Area, Area) {
        let whole = (area.width / self.width).min(area.height / self.height).min(scale_max);
        let largest = self.filling(area).min(scale_max).min(whole * FRAMED_ZOOM_MAX);
        let frame_at =
            |scale: f32| around(centre(area), area.width.min(self.width * scale), area.height.min(self.height * scale));
        let cropped = (0..POSITIONS).find_map(|step| {
            let scale = largest + (whole - largest) * f32::from(step) / f32::from(POSITIONS);
            let frame = frame_at(scale);
            Some((frame, self.best_at(frame, frame, scale)?))
        });
        cropped.unwrap_or((frame_at(whole), frame_at(whole)))
    }

    /// As the user wants it, as far as the photo still fills the frame.
    pub fn as_chosen(&self, frame: Area, framing: Framing) -> Area {
        let sane = |value: f32, least: f32, most: f32| if value.is_finite() { value.clamp(least, most) } else { least };
        let scale = self.filling(frame) * sane(framing.zoom, 1.0, 4.0);
        let width = self.width * scale;
        let height = self.height * scale;
        let (x, y) = centre(frame);
        let left = (x - sane(framing.centre.0, 0.0, 1.0) * width).max(frame.right() - width).min(frame.x);
        let top = (y - sane(framing.centre.1, 0.0, 1.0) * height).max(frame.bottom() - height).min(frame.y);
        Area::new(left, top, width, height)
    }
}

/// Where a photo of this length may begin, so that it fills `frame` and has the shares `keep` of it within `clear`.
fn offsets(
    frame: (f32, f32),
    clear: (f32, f32),
    keep: (f32, f32),
    length: f32,
) -> Option<impl Iterator<Item = f32> + Clone> {
    let least = (frame.1 - length).max(clear.0 - keep.0 * length);
    let most = frame.0.min(clear.1 - keep.1 * length);
    // half a unit makes up for rounding
    let steps = if most - least < 1.0 { 0 } else { POSITIONS };
    (least <= most + 0.5)
        .then(|| (0..=steps).map(move |step| least + (most - least) * f32::from(step) / f32::from(POSITIONS)))
}

/// Where a part of the photo lies, if all of it lies in `image`.
pub fn placed(region: Region, image: Area) -> Area {
    let x = |share: f32| image.x + share * image.width;
    let y = |share: f32| image.y + share * image.height;
    between(x(region.left), y(region.top), x(region.right), y(region.bottom))
}

/// The left, top, right and bottom of what lies in `area`, as shares of `whole`.
pub fn part(whole: Area, area: Area) -> [f32; 4] {
    let x = |x: f32| ((x - whole.x) / whole.width).clamp(0.0, 1.0);
    let y = |y: f32| ((y - whole.y) / whole.height).clamp(0.0, 1.0);
    [x(area.x), y(area.y), x(area.right()), y(area.bottom())]
}

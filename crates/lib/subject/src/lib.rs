//! Finds what a photo shows, so that a crop or a panel doesn't cut or cover it. It uses a few plain cues and no model: faces,
//! sharp detail, things that stand out from the border, and lettering. See `docs/dev/design/media.md`.

mod faces;
mod ground;
mod interest;
mod keep;
mod lettering;
mod photo;
mod plane;
mod region;

use self::ground::Colours;
use self::interest::{Cues, Interest};
use self::photo::Photo;
pub use self::region::Region;

/// Callers scale the photo so that its longer side is at most this.
pub const SIDE: u32 = 256;
/// The cells of the coarse maps along the photo's longer side.
const CELLS: usize = 64;
/// A picture is a graphic if lettering covers this share of it.
const GRAPHIC_LETTERING: f32 = 0.05;
/// Lettering that covers less is a watermark or a distant sign, and may go.
const CAPTION_LETTERING: f32 = 0.02;
/// Without a face or a plain ground, a box that takes more of the photo says little about where its subject is.
const THING_AREA_MAX: f32 = 0.7;
/// A mark is read from a small copy, so it gets this margin.
const MARK_MARGIN: f32 = 0.03;
/// A subject that takes more of the photo's width or height fills it that way, and can spare its edges.
const FILLING: f32 = 0.6;
/// Where no face was found, a patch with less of the photo's area is more likely a leaf or a fruit than a head.
const DOUBTFUL_AREA: f32 = 0.015;
/// How far a window may fall short of what must be kept, for rounding's sake.
const ROUNDING: f32 = 0.002;

/// What a photo shows, and where.
#[derive(Debug, Clone)]
pub struct Subject {
    /// The photo's width divided by its height.
    ratio: f32,
    keep: Region,
    core: Region,
    heads_and_lettering: Vec<Region>,
    has_words: bool,
    is_graphic: bool,
    interest: Interest,
    has_people: bool,
    is_cut_out: bool,
    certainty: Certainty,
}

/// How well it is known where the subject is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Certainty {
    /// Somebody who saw the photo said so.
    Marked,
    /// There is a face, a plain ground, or one thing that stands out.
    Found,
    /// All of the photo is kept.
    Unsure,
}

impl Subject {
    /// `rgb` has three bytes for each pixel, row by row. If it doesn't, or the photo is tiny, all of it is kept.
    pub fn find(rgb: &[u8], width: u32, height: u32) -> Subject {
        let ratio = width.max(1) as f32 / height.max(1) as f32;
        let Some(photo) = Photo::read(rgb, width, height) else {
            return Self {
                ratio,
                keep: Region::WHOLE,
                core: Region::WHOLE,
                heads_and_lettering: Vec::new(),
                has_words: false,
                is_graphic: false,
                interest: Interest::even(),
                has_people: false,
                is_cut_out: false,
                certainty: Certainty::Unsure,
            };
        };
        let cell = photo.width().max(photo.height()).div_ceil(CELLS);
        let colours = Colours::of(&photo, cell);
        let faces = faces::find(&photo);
        let words = lettering::find(&photo);
        let cues = Cues::of(&photo, cell, colours.enclosed(), &faces, &words);
        let interest = Interest::of(&cues);
        let has_people = faces.iter().any(|face| face.score > faces::LIKELY);
        let is_graphic = cues.lettering.mean() > GRAPHIC_LETTERING;
        let is_on_plain_ground = colours.has_plain_border(&cues.detail);
        let keep = if is_graphic {
            Region::WHOLE
        } else if is_on_plain_ground {
            keep::on_plain_ground(&cues).unwrap_or(Region::WHOLE)
        } else if cues.lettering.mean() > CAPTION_LETTERING {
            words.iter().copied().fold(keep::in_scene(&interest, &faces), Region::joined)
        } else {
            keep::in_scene(&interest, &faces)
        };
        let is_cut_out = is_graphic || (is_on_plain_ground && !has_people);
        let is_sure = is_cut_out || has_people || keep.area() <= THING_AREA_MAX;
        let (keep, certainty) = if is_sure { (keep, Certainty::Found) } else { (Region::WHOLE, Certainty::Unsure) };
        let has_words = cues.lettering.mean() > CAPTION_LETTERING;
        let core =
            if is_cut_out || has_words || !has_people { keep } else { keep::without_foot(keep, &interest, &faces) };
        let heads_and_lettering = keep::heads(&faces).chain(words.into_iter().filter(|_| has_words)).collect();
        Self {
            ratio,
            keep,
            core,
            heads_and_lettering,
            has_words,
            is_graphic,
            interest,
            has_people,
            is_cut_out,
            certainty,
        }
    }

    /// With the mark in place of what was found. A cut-out stays whole too.
    #[must_use]
    pub fn marked(&self, mark: Region) -> Self {
        let mark = mark.grown(MARK_MARGIN);
        let keep = if self.is_cut_out { mark.joined(self.keep) } else { mark };
        let is_marked = |detail: &Region| keep.holds(detail.middle_x(), detail.middle_y());
        let is_credible = |detail: &Region| self.has_people || self.has_words || detail.area() >= DOUBTFUL_AREA;
        let details = self.heads_and_lettering.iter().copied().filter(is_marked).filter(is_credible);
        Self { keep, core: keep, heads_and_lettering: details.collect(), certainty: Certainty::Marked, ..self.clone() }
    }

    /// What is left of `keep` if it may shrink to these shares of its width and height, where it fills the photo. It loses its
    /// sides and its base, but no head and no lettering. Its top stays, as a head that wasn't found would be there.
    pub fn heart(&self, keep: Region, across: f32, down: f32) -> Region {
        let loss =
            |length: f32, share: f32| if length > FILLING && !self.is_graphic { length * (1.0 - share) } else { 0.0 };
        let side = loss(keep.width(), across) / 2.0;
        let bottom = keep.bottom - loss(keep.height(), down);
        let heart = Region { left: keep.left + side, right: keep.right - side, bottom, ..keep };
        self.heads_and_lettering.iter().copied().fold(heart, Region::joined).within(keep)
    }

    pub fn certainty(&self) -> Certainty {
        self.certainty
    }

    /// What must stay in view and uncovered: all heads with their hair, and the main thing. The whole photo when unsure.
    pub fn keep(&self) -> Region {
        self.keep
    }

    /// As [`keep`](Self::keep) without people's legs. A panel of words may lie there.
    pub fn core(&self) -> Region {
        self.core
    }

    /// The parts of [`keep`](Self::keep) that nothing may cut or cover even a little.
    pub fn heads_and_lettering(&self) -> &[Region] {
        &self.heads_and_lettering
    }

    /// Whether a face was found. Faces in profile, or without colour, are often missed: [`keep`](Self::keep) allows for that.
    pub fn has_people(&self) -> bool {
        self.has_people
    }

    /// The share, from 0 to 1, of the photo's interest that lies in the region.
    pub fn share_in(&self, region: Region) -> f32 {
        match self.certainty {
            Certainty::Marked => self.keep.share_in(region),
            Certainty::Found | Certainty::Unsure => self.interest.share_in(region),
        }
    }

    /// Whether it is a product on a plain ground or a graphic with lettering, which is best shown whole.
    pub fn is_cut_out(&self) -> bool {
        self.is_cut_out
    }

    /// The largest crop of this width-to-height ratio that holds [`keep`](Self::keep); `None` if none does.
    pub fn window(&self, ratio: f32) -> Option<Region> {
        let width = (ratio / self.ratio).min(1.0);
        let height = (self.ratio / ratio).min(1.0);
        let holds_keep = width + ROUNDING >= self.keep.width() && height + ROUNDING >= self.keep.height();
        if !ratio.is_finite() || ratio <= 0.0 || !holds_keep {
            return None;
        }
        let start = |middle: f32, length: f32| (middle - length / 2.0).clamp(0.0, 1.0 - length);
        let left = start(self.keep.middle_x(), width);
        let top = start(self.keep.middle_y(), height);
        Some(Region { left, top, right: left + width, bottom: top + height }.clamped())
    }
}

//! What must stay in view. A box that is too large costs a layout, and one that is too small a head, so doubt makes it larger.

use crate::Region;
use crate::faces::{CLEAR, Face, LIKELY};
use crate::interest::{Cues, Interest};
use crate::plane::ramp;

// The share of the interest that may lie beyond each edge, and the margin that is then added to it.
const SPARED_BESIDE: f32 = 0.035;
const SPARED_ABOVE: f32 = 0.02;
const SPARED_BELOW: f32 = 0.047;
/// Below a clear face are a torso and legs.
const SPARED_BELOW_PEOPLE: f32 = 0.14;
const MARGIN_BESIDE: f32 = 0.055;
const MARGIN_ABOVE: f32 = 0.055;
const MARGIN_BELOW: f32 = 0.04;

/// The scores from which a patch is kept as a head. One face makes others more likely.
const KEPT_ALONE: f32 = -1.4;
const KEPT_IN_COMPANY: f32 = -2.4;

/// On a plain ground, a cell belongs to the thing if it has this much detail, or is enclosed this clearly.
const THING_DETAIL: f32 = 0.025;
const THING_ENCLOSED: f32 = 0.15;
const THING_MARGIN: f32 = 0.02;

/// The foot of what is kept has at most this share of the interest, and of the photo's height.
const FOOT_INTEREST: f32 = 0.18;
const FOOT_HEIGHT: f32 = 0.16;

/// Only people have a foot to spare, and they keep their heads. A thing that loses its base looks cut off.
pub(crate) fn without_foot(keep: Region, interest: &Interest, faces: &[Face]) -> Region {
    let chins = faces.iter().filter(|face| face.score > KEPT_ALONE).map(|face| face.head().bottom);
    let bottom = chins.fold(interest.down(1.0 - FOOT_INTEREST).max(keep.bottom - FOOT_HEIGHT), f32::max);
    Region { bottom: bottom.min(keep.bottom).max(keep.top), ..keep }
}

/// Most of the interest, and every head.
pub(crate) fn in_scene(interest: &Interest, faces: &[Face]) -> Region {
    let best = faces.first().map_or(f32::MIN, |face| face.score);
    let spared_below = SPARED_BELOW + (SPARED_BELOW_PEOPLE - SPARED_BELOW) * ramp(best, LIKELY, CLEAR);
    let most = Region {
        left: interest.across(SPARED_BESIDE) - MARGIN_BESIDE,
        top: interest.down(SPARED_ABOVE) - MARGIN_ABOVE,
        right: interest.across(1.0 - SPARED_BESIDE) + MARGIN_BESIDE,
        bottom: interest.down(1.0 - spared_below) + MARGIN_BELOW,
    };
    heads(faces).fold(most.clamped(), Region::joined)
}

/// The patches that may well be heads.
pub(crate) fn heads(faces: &[Face]) -> impl Iterator<Item = Region> {
    let has_company = faces.first().is_some_and(|face| face.score > LIKELY);
    let kept = if has_company { KEPT_IN_COMPANY } else { KEPT_ALONE };
    faces.iter().filter(move |face| face.score > kept).map(Face::head)
}

/// Everything that isn't the ground; `None` if there is nothing else.
pub(crate) fn on_plain_ground(cues: &Cues) -> Option<Region> {
    let columns = cues.detail.width;
    let rows = cues.detail.height;
    let cells = (0..rows).flat_map(|y| (0..columns).map(move |x| (x, y)));
    let things = cells.filter(|&(x, y)| cues.detail.at(x, y) > THING_DETAIL || cues.enclosed.at(x, y) > THING_ENCLOSED);
    let region = |(x, y): (usize, usize)| Region {
        left: x as f32 / columns as f32,
        top: y as f32 / rows as f32,
        right: (x + 1) as f32 / columns as f32,
        bottom: (y + 1) as f32 / rows as f32,
    };
    things.map(region).reduce(Region::joined).map(|thing| thing.grown(THING_MARGIN))
}

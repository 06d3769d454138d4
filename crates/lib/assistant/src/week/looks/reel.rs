//! Whether a writer is asked for a Reel, and whether its slides can be one.

use std::collections::BTreeSet;

use domain::document::reel::ReelScript;
use domain::id::MediaId;
use domain::image_cards::Slide;

use crate::week::Week;

/// Which of a week's posts should be Reels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reels {
    /// The week has its Reel.
    None,
    One,
    /// Its accounts take only videos.
    All,
}

/// Has the week's brief ask for these, if it offers enough photos.
pub const fn ask_for(week: &mut Week, reels: Reels) {
    week.reels = reels;
}

/// Whether they have enough different photos, and none that is `poor`.
fn are_scenes(slides: &[Slide], poor: &[MediaId]) -> bool {
    let photos: BTreeSet<MediaId> = slides.iter().filter_map(|slide| slide.photo).collect();
    let has_poor = poor.iter().any(|photo| photos.contains(photo));
    slides.len() <= ReelScript::SCENES_MAX && photos.len() >= ReelScript::SCENES_MIN && !has_poor
}

/// The slides as a Reel's script. The last one says how to act, and becomes the closing card if the others are enough.
/// `None` if they lack the photos.
pub(super) fn script(slides: &[Slide], poor: &[MediaId]) -> Option<Vec<Slide>> {
    slides.first()?.photo?;
    let (last, scenes) = slides.split_last()?;
    if are_scenes(scenes, poor) {
        let photo = last.photo.filter(|photo| !poor.contains(photo));
        let closing = Slide { template: "carousel_last".to_owned(), photo, ..last.clone() };
        return Some(scenes.iter().cloned().chain([closing]).collect());
    }
    are_scenes(slides, poor).then(|| slides.to_vec())
}

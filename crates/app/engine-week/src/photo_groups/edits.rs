//! Recognises an edit beside its original. An edit may hide or crop what must not be shown, so it always wins.

use domain::document::photo_group::Shot;
use domain::media::Media;

use super::fingerprint;

/// A camera's file name has a number of at least so many digits.
const DIGITS_MIN: usize = 4;
/// Scaling changes the ratio of the sides by less than one part in so many.
const SHAPE_PARTS: u64 = 100;

/// A photo in the library, and what was measured of it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Photo<'a> {
    pub file: &'a Media,
    pub shot: &'a Shot,
}

impl Photo<'_> {
    /// It takes two signs: a name that comes from the original's, and the same capture time or else a similar picture.
    pub fn is_edit_of(self, original: Photo<'_>) -> bool {
        let have_times = !self.shot.estimated && !original.shot.estimated;
        if self.file.id == original.file.id || (have_times && self.shot.taken != original.shot.taken) {
            return false;
        }
        let name = stem(self.file);
        let original_name = stem(original.file);
        if name == original_name {
            // saved over the original
            return have_times && self.file.created_at > original.file.created_at;
        }
        if is_iphone_edit(&name, &original_name) {
            return true;
        }
        let Some(addition) = addition(&name, &original_name) else { return false };
        // a burst's photos share their second too, but differ only by a counter
        let is_marked = addition.contains(|c: char| c.is_alphabetic() || c == '~') || !self.has_shape_of(original);
        let is_from_camera =
            original_name.split(|c: char| !c.is_ascii_digit()).any(|digits| digits.len() >= DIGITS_MIN);
        is_marked && (have_times || (is_from_camera && fingerprint(self.shot).resembles(&fingerprint(original.shot))))
    }

    fn has_shape_of(self, other: Photo<'_>) -> bool {
        let one = u64::from(self.file.width) * u64::from(other.file.height);
        let other = u64::from(other.file.width) * u64::from(self.file.height);
        one.abs_diff(other) * SHAPE_PARTS <= one
    }
}

/// The name up to its first ending, since a converted file has two, such as `IMG_1.HEIC.jpg`.
fn stem(file: &Media) -> String {
    let mut stem = file.name.as_str();
    while let Some((rest, ending)) = stem.rsplit_once('.')
        && (3..=4).contains(&ending.len())
        && ending.chars().all(|c| c.is_ascii_alphabetic())
    {
        stem = rest;
    }
    stem.to_lowercase()
}

/// `IMG_E1234` for `IMG_1234`.
fn is_iphone_edit(name: &str, original: &str) -> bool {
    name.strip_prefix("img_e").is_some_and(|number| original.strip_prefix("img_") == Some(number))
}

/// What a name has besides the whole original name, such as `-edited` or `~2`.
fn addition(name: &str, original: &str) -> Option<String> {
    let (before, after) = name.split_once(original).filter(|_| !original.is_empty())?;
    let is_whole = !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_numeric);
    is_whole.then(|| format!("{before}{after}"))
}

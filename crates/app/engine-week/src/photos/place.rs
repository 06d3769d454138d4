//! Which group a new photo joins. It never joins one that has its line, where nobody would see it.

use domain::document::photo_group::{PhotoGroup, Shot};
use domain::id::{MediaId, PersonaId};
use domain::media::Media;
use imaging::Fingerprint;
use jiff::SignedDuration;

use crate::photo_groups::{Photo, apart, fingerprint, timed};

/// A longer pause starts a new group.
const PAUSE: SignedDuration = SignedDuration::from_mins(30);
const GROUP_MAX: usize = 40;
/// With copies and edits.
const RELATED_MAX: usize = 2 * GROUP_MAX;
/// Close comparisons for one photo, each of which decodes two previews.
const COMPARED_MAX: usize = 8;

/// A photo in a group.
struct Placed<'a> {
    group: usize,
    file: &'a Media,
    shot: Shot,
    fingerprint: Fingerprint,
}

/// Adds each shot to one of the waiting `groups`, or to a new one at the end. `files` has the photos of both, and `is_same_picture`
/// compares two of them closely.
pub(super) fn place(
    groups: &mut Vec<PhotoGroup>,
    persona: PersonaId,
    mut shots: Vec<Shot>,
    files: &[Media],
    is_same_picture: impl Fn(MediaId, MediaId) -> bool,
) {
    let placed = |group: usize, shot: &Shot| {
        let file = files.iter().find(|file| file.id == shot.file)?;
        Some(Placed { group, file, shot: shot.clone(), fingerprint: fingerprint(shot) })
    };
    let mut known = Vec::new();
    for (index, group) in groups.iter().enumerate() {
        known.extend(group.shots.iter().filter_map(|shot| placed(index, shot)));
    }
    // originals first, so that their copies find them
    shots.sort_by_key(|shot| (shot.estimated, shot.taken, shot.file));
    for shot in shots {
        let Some(mut new) = placed(groups.len(), &shot) else { continue };
        match group_for(&new, groups, &known, &is_same_picture) {
            Some(index) => new.group = index,
            None => groups.push(PhotoGroup::default()),
        }
        if let Some(group) = groups.get_mut(new.group) {
            group.persona = Some(persona);
            group.shots.push(shot);
        }
        known.push(new);
    }
}

/// That of its original, its edit or a copy of it, or else the nearest in time.
fn group_for(
    new: &Placed<'_>,
    groups: &[PhotoGroup],
    known: &[Placed<'_>],
    is_same_picture: impl Fn(MediaId, MediaId) -> bool,
) -> Option<usize> {
    let has_room = |other: &&Placed<'_>| groups.get(other.group).is_some_and(|group| group.shots.len() < RELATED_MAX);
    let own = Photo { file: new.file, shot: &new.shot };
    let version = known.iter().filter(has_room).find(|other| {
        let other = Photo { file: other.file, shot: &other.shot };
        own.is_edit_of(other) || other.is_edit_of(own)
    });
    if let Some(version) = version {
        return Some(version.group);
    }
    let is_lookalike = |other: &&Placed<'_>| {
        (new.shot.estimated || other.shot.estimated) && new.fingerprint.is_copy_of(&other.fingerprint)
    };
    let lookalikes: Vec<&Placed<'_>> = known.iter().rev().filter(is_lookalike).collect();
    let mut compared = lookalikes.iter().copied().filter(has_room).take(COMPARED_MAX);
    if let Some(copy) = compared.find(|other| is_same_picture(new.file.id, other.file.id)) {
        return Some(copy.group);
    }
    // beside a lookalike, such as another menu in the same layout, it would be set aside as a copy
    let is_open = |(index, group): &(usize, &PhotoGroup)| {
        group.shots.len() < GROUP_MAX && lookalikes.iter().all(|other| other.group != *index)
    };
    let open = groups.iter().enumerate().filter(is_open);
    let pauses =
        open.filter_map(|(index, group)| Some((timed(group).map(|shot| apart(&new.shot, shot)).min()?, index)));
    pauses.min().filter(|(pause, _)| *pause <= PAUSE).map(|(_, index)| index)
}

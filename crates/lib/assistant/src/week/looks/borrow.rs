//! Finds a general photo for a slide that the writer gave none.

use std::collections::BTreeSet;

use domain::document::planned_draft::Format;
use domain::id::MediaId;
use meaning::Kind;

use super::{Picture, Remarks, Wanted};
use crate::week::{Photo, Week};

/// A photo that is in so many of a plan's posts isn't borrowed again.
const USES_MAX: usize = 2;
/// A backdrop is darkened and cropped anew each time, so a repeat shows less.
const BACKDROP_USES_MAX: usize = 3;

/// The photos that no other post of these weeks shows.
#[derive(Debug)]
pub struct Spare {
    pub media: BTreeSet<MediaId>,
}

pub(super) struct Lender<'a> {
    posts: &'a [Wanted<'a>],
    /// The writer's list, without what can't be general.
    general: Option<Vec<&'a Photo>>,
    backdrops: Vec<&'a Photo>,
    /// Each photo that is shown, after its post's position.
    uses: Vec<(usize, MediaId)>,
}

/// Its caption names a person, or its box has a price.
fn is_particular(week: &Week, photo: &Photo) -> bool {
    let is_priced = meaning::values(&photo.context, week.language()).iter().any(|one| one.value.kind() == Kind::Money);
    is_priced || !week.people(&photo.caption()).is_empty()
}

/// Any photo beside these words would pass for the person who is quoted or introduced.
fn is_about_a_person(wanted: &Wanted<'_>) -> bool {
    matches!(wanted.post.format, Some(Format::Quotation | Format::Person)) || wanted.post.card.contains_key("author")
}

impl<'a> Lender<'a> {
    /// `pictures` are those of `posts`, with the photos that were chosen.
    pub(super) fn new(
        week: &'a Week,
        remarks: &Remarks,
        spare: Spare,
        posts: &'a [Wanted<'a>],
        pictures: &[Picture],
    ) -> Self {
        let mut uses = Vec::new();
        for (at, picture) in pictures.iter().enumerate() {
            // a Reel's later photos are seen for a moment, so other posts may have them too
            let shown = if picture.is_reel { 1 } else { picture.slides.len() };
            uses.extend(picture.slides.iter().take(shown).filter_map(|slide| Some((at, slide.photo?))));
        }
        let Spare { media } = spare;

        let is_portrait = |photo: &Photo| {
            posts.iter().any(|one| one.post.format == Some(Format::Person) && one.post.photo == Some(photo.number))
        };
        let usable = |numbers: &Vec<u32>| {
            let good = numbers.iter().filter(|number| !remarks.poor.contains(number));
            let free = good.filter_map(|number| week.photo(*number)).filter(|photo| media.contains(&photo.media));
            free.filter(|photo| !is_portrait(photo) && !is_particular(week, photo)).collect()
        };
        let general = remarks.general.as_ref().map(usable);
        Self { posts, general, backdrops: usable(&remarks.backdrops), uses }
    }

    /// A photo for the post at this position: an unused one while there is any, and never that of a neighbour. A slide with an
    /// icon is better off with that than with a repeat.
    pub(super) fn lend(&mut self, at: usize, may_repeat: bool) -> Option<MediaId> {
        self.posts.get(at).filter(|wanted| !is_about_a_person(wanted))?;
        let media = self.least_used(self.general.as_ref()?, at, if may_repeat { USES_MAX } else { 1 })?;
        Some(self.note(at, media))
    }

    /// It shows nobody, so it suits a quotation too. But a headline that introduces somebody would read as its caption.
    pub(super) fn lend_backdrop(&mut self, at: usize) -> Option<MediaId> {
        self.posts.get(at).filter(|wanted| wanted.post.format != Some(Format::Person))?;
        let media = self.least_used(&self.backdrops, at, BACKDROP_USES_MAX)?;
        Some(self.note(at, media))
    }

    fn least_used(&self, photos: &[&Photo], at: usize, uses_max: usize) -> Option<MediaId> {
        let topic = self.posts.get(at)?.topic;
        let rank = |photo: &Photo| {
            let users = self.uses.iter().filter(|(_, media)| *media == photo.media);
            let users: Vec<usize> = users.map(|(post, _)| *post).collect();
            let is_free = users.len() < uses_max && users.iter().all(|post| post.abs_diff(at) > 1);
            let is_from_elsewhere = photo.page.is_empty() || photo.page != topic.url;
            is_free.then_some((users.len(), is_from_elsewhere))
        };
        let ranked = photos.iter().filter_map(|photo| Some((rank(photo)?, photo.media)));
        ranked.min_by_key(|(rank, _)| *rank).map(|(_, media)| media)
    }

    fn note(&mut self, at: usize, media: MediaId) -> MediaId {
        self.uses.push((at, media));
        media
    }
}

//! The pictures of a writer's posts: which photo and which words each one shows.

mod carousel;
mod promises;
mod reel;
mod subject;

use domain::document::plan_feedback::Preference;
use domain::id::MediaId;
use domain::image_cards::{Scheme, Slide};
use domain::looks::{Design, Look, Subject};
use domain::text::link;

pub use self::promises::{Lapse, lapses};
pub use self::reel::{Reels, ask_for};
pub(super) use self::subject::{Marks, marks};
use super::support::spaced;
use super::{Plan, Post, Week};

/// Characters of the text below a headline that leave a photo enough room.
pub const BESIDE_PHOTO_MAX: usize = 100;
/// More characters are a sentence of the material rather than a name.
const NAME_MAX: usize = 60;

/// What a writer says about the business, its photos and its owner, above the posts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Remarks {
    /// The business's name as the writer reads it. May be empty.
    pub business: String,
    /// The look that suits its trade.
    pub look: Option<Look>,
    /// The photos that are blurred, clipped or lettered, by number.
    pub poor: Vec<u32>,
    /// Unchecked: see [`super::edits::evidence`].
    pub preferences: Vec<Preference>,
}

impl Remarks {
    pub fn of(plan: &Plan) -> Self {
        plan.remarks.clone()
    }

    /// `business`, if it is a name that the material has, with the same signs.
    pub fn business_in(&self, week: &Week) -> Option<&str> {
        let name = self.business.as_str();
        let words = spaced(name);
        let is_name = !words.trim().is_empty() && name.chars().count() <= NAME_MAX && link::find(name).is_empty();
        let is_plain = |letter: char| letter.is_alphanumeric() || " '’.,-!".contains(letter);
        let has_it = |text: &String| {
            spaced(text).contains(&words) && name.chars().all(|letter| is_plain(letter) || text.contains(letter))
        };
        let mut texts = week.sources.iter().flat_map(|one| [&one.topic.source.title, &one.topic.source.text]);
        (is_name && texts.any(has_it)).then_some(name)
    }
}

/// A post that needs a picture.
#[derive(Debug, Clone, Copy)]
pub struct Wanted<'a> {
    pub post: &'a Post,
    /// The photo that the owner gave for it, which comes before the writer's.
    pub own_photo: Option<MediaId>,
}

/// What a post is to show.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Picture {
    /// A photo to show without words. The card is then only for the case that this fails.
    pub bare: Option<MediaId>,
    /// Its card, or its carousel.
    pub slides: Vec<Slide>,
    /// That of the first slide. The others share its variation.
    pub design: Design,
    /// By default the persona's.
    pub look: Option<Look>,
    /// Asks for the look's background that is nearest to it.
    pub scheme: Option<Scheme>,
    /// The writer's description of the first slide's photos. May be empty.
    pub alt: String,
    /// The photos that the writer chose. `None` stands for a number that no photo has.
    pub chosen: Vec<Option<MediaId>>,
    /// Its slides are a Reel's script, and have enough photos of their own.
    pub is_reel: bool,
}

impl Picture {
    /// A card that nobody worded for a photo. With one, it loses a long text, which the post has too.
    pub fn of_card(mut slide: Slide, photo: Option<MediaId>) -> Self {
        if photo.is_some() {
            slide.fields.retain(|id, text| id != "text" || text.chars().count() <= BESIDE_PHOTO_MAX);
        }
        Self { slides: vec![Slide { photo, ..slide }], ..Self::default() }
    }

    /// That of its first photo.
    pub fn subject(&self) -> Option<Subject> {
        self.slides.first()?.subject
    }

    /// One for each slide.
    pub fn designs(&self) -> Vec<Design> {
        let of_point = |_| Design { variation: self.design.variation, ..Design::default() };
        std::iter::once(self.design.clone()).chain(self.slides.iter().skip(1).map(of_point)).collect()
    }

    /// With only the photos that were chosen for this post.
    pub fn of_post(week: &Week, remarks: &Remarks, wanted: &Wanted<'_>) -> Self {
        let post = wanted.post;
        let media = |number: u32| week.photo(number).map(|photo| photo.media);
        let writers = post.photo.and_then(media);
        let first = wanted.own_photo.or(writers);
        let of_points = || post.slide_photos.iter().copied().take(post.slides.len());
        let photos = std::iter::once(first).chain(of_points().map(|number| number.and_then(media)));
        let (mut slides, _) = post.slides(false);
        for (slide, photo) in slides.iter_mut().zip(photos) {
            slide.photo = photo;
        }
        let poor: Vec<MediaId> = remarks.poor.iter().copied().filter_map(media).collect();
        let script = if post.is_reel() { reel::script(&slides, &poor) } else { None };
        let is_reel = script.is_some();
        let mut slides = script.unwrap_or_else(|| carousel::filled(slides));
        let is_writers = first.is_some() && first == writers;
        if let Some(slide) = slides.first_mut().filter(|_| is_writers) {
            for photo in post.more_photos().iter().copied().filter_map(media) {
                if slide.photos().count() < slide.photos_max() && slide.photos().all(|other| other != photo) {
                    slide.more_photos.push(photo);
                }
            }
        }
        for slide in &mut slides {
            slide.subject = slide.photo.and_then(|photo| subject::of(week, post, photo));
            slide.more_subjects =
                slide.more_photos.iter().filter_map(|photo| subject::of(week, post, *photo)).collect();
        }
        // its description is of all the photos that it named
        let shows_all = slides.first().is_some_and(|slide| slide.more_photos.len() == post.more_photos().len());
        Self {
            is_reel,
            bare: first.filter(|_| !post.has_card_words()),
            slides,
            design: Design { stress: post.stress.clone(), ..Design::default() },
            look: None,
            scheme: None,
            alt: if is_writers && shows_all { post.alt.clone() } else { String::new() },
            chosen: post
                .photo
                .iter()
                .chain(post.more_photos())
                .copied()
                .chain(of_points().flatten())
                .map(media)
                .collect(),
        }
    }
}

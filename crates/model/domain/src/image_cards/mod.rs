//! Cards: pictures that are drawn from a template and its fields (ADR 182). A link preview is a [`crate::post::Card`].

mod carousel;
mod clickable;
mod place;
mod size;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::document::{FieldError, Problem, field};
use crate::id::MediaId;
use crate::looks::Subject;
pub use carousel::{Source, slide_limit};
pub use place::{Spot, persona_for, sizes_for, sizes_for_slide};
pub use size::CardSize;

/// Plain text by field id.
pub type Fields = BTreeMap<String, String>;

/// One picture's content. A card has one slide, and a carousel several.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Slide {
    /// A built-in template's id.
    pub template: String,
    pub fields: Fields,
    /// An image in the library.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub photo: Option<MediaId>,
    pub focus: Focus,
    /// By default Sendoff looks for it. A `focus` on an edge and a design's framing come first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<Subject>,
    /// The photos after `photo`: one for `before_after`, and up to three for `collage`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub more_photos: Vec<MediaId>,
    /// As `subject`, for any of `more_photos`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub more_subjects: Vec<Subject>,
}

/// The part of the photo that every size keeps.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Focus {
    #[default]
    Center,
    Top,
    Bottom,
    Left,
    Right,
}

/// `align` and `typeface` choose the nearest look, and `scheme` its nearest background.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Style {
    pub scheme: Option<Scheme>,
    pub align: Option<Align>,
    pub typeface: Option<Typeface>,
    pub hide_logo: bool,
    pub hide_name: bool,
}

impl Style {
    /// Only what it hides. A card keeps the rest as its look and its designs.
    #[must_use]
    pub const fn hidden(self) -> Self {
        Self { scheme: None, align: None, typeface: None, ..self }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scheme {
    Brand,
    Light,
    Dark,
    Tint,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Align {
    Start,
    Center,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Typeface {
    Sans,
    Serif,
}

impl Slide {
    pub const FIELDS_MAX: usize = 20;
    /// Characters of a field's text.
    pub const TEXT_MAX: usize = 2_000;
    /// Characters of a template's or a field's id.
    pub const ID_MAX: usize = 50;
    /// The field that is drawn struck through.
    pub const OLD_PRICE: &'static str = "old_price";
    /// The templates that show several photos.
    pub const BEFORE_AFTER: &'static str = "before_after";
    pub const COLLAGE: &'static str = "collage";
    /// The fields that label the photos of [`Self::BEFORE_AFTER`], in their order.
    pub const PHOTO_LABELS: [&'static str; 2] = ["before", "after"];

    /// Trimmed, with plain letters and line breaks, and without blank fields.
    ///
    /// # Errors
    /// The first field that is past its limit.
    pub fn checked(self) -> Result<Self, FieldError> {
        let template = field::required("template", &self.template, Self::ID_MAX)?;
        if self.fields.len() > Self::FIELDS_MAX {
            return Err(FieldError::new("fields", Problem::TooMany { limit: Self::FIELDS_MAX }));
        }
        let mut fields = Fields::new();
        for (id, text) in &self.fields {
            let id = field::required("fields", id, Self::ID_MAX)?;
            // fonts lack the letters that stand for bold and italic
            let text = crate::text::style::plain(&field::text(&id, text, Self::TEXT_MAX)?).replace("\r\n", "\n");
            if !text.is_empty() {
                fields.insert(id, text);
            }
        }
        let slide = Self { template, fields, ..self };
        let photos = Vec::from_iter(slide.photos());
        if photos.len() > slide.photos_max() {
            return Err(FieldError::new("more_photos", Problem::TooMany { limit: slide.photos_max() - 1 }));
        }
        Ok(slide.with_photos(photos))
    }

    /// In their order on the card.
    pub fn photos(&self) -> impl Iterator<Item = MediaId> {
        self.photo.iter().chain(&self.more_photos).copied()
    }

    /// How many photos its template shows.
    pub fn photos_max(&self) -> usize {
        match self.template.as_str() {
            Self::BEFORE_AFTER => 2,
            Self::COLLAGE => 4,
            _ => 1,
        }
    }

    /// With as many of these photos as its template shows. One that it had keeps its subject.
    #[must_use]
    pub fn with_photos(self, photos: impl IntoIterator<Item = MediaId>) -> Self {
        let mut photos = photos.into_iter().take(self.photos_max());
        let photo = photos.next();
        let more_photos = Vec::from_iter(photos);
        let subject = photo.and_then(|photo| self.subject_of(photo));
        let more_subjects = more_photos.iter().filter_map(|photo| self.subject_of(*photo)).collect();
        Self { photo, subject, more_photos, more_subjects, ..self }
    }

    /// Swaps, adds or removes the photo at this place, from 0.
    #[must_use]
    pub fn with_photo(self, place: usize, photo: Option<MediaId>) -> Self {
        let photos = Vec::from_iter(self.photos().take(place).chain(photo).chain(self.photos().skip(place).skip(1)));
        let focus = if place == 0 { Focus::Center } else { self.focus };
        Self { focus, ..self }.with_photos(photos)
    }

    /// `None` unless it is a box within this photo.
    pub fn subject_of(&self, photo: MediaId) -> Option<Subject> {
        self.subject.iter().chain(&self.more_subjects).copied().find(|subject| subject.within(photo).is_some())
    }

    /// Whether a field that its template requires is missing. A carousel's point may be only a headline.
    pub fn lacks(&self, field: &str) -> bool {
        let is_point = self.template == "carousel_middle" && self.fields.contains_key("headline");
        !is_point && !self.fields.contains_key(field)
    }

    /// The headline of a carousel's point.
    pub fn point(&self) -> Option<String> {
        self.fields.get("headline").filter(|_| self.template == "carousel_middle").cloned()
    }

    /// The headline, or else the first other text.
    pub fn title(&self) -> &str {
        let mut texts = self.fields.get("headline").into_iter().chain(self.fields.values());
        texts.next().and_then(|text| text.lines().next()).unwrap_or_default()
    }

    /// What the picture states, for the fact check. A figure, price or date shares a sentence with the headline that it is about.
    /// The old price is left out, because it isn't a claim.
    pub fn statements(&self) -> String {
        const LEAD: [&str; 4] = ["figure", "headline", "price", "date"];
        let lead = LEAD.iter().filter_map(|id| self.fields.get(*id)).flat_map(|text| text.split_whitespace());
        let lead = lead.collect::<Vec<_>>().join(" ");
        let rest = self.fields.iter().filter(|(id, _)| !LEAD.contains(&id.as_str()) && *id != Self::OLD_PRICE);
        let texts = std::iter::once(&lead).chain(rest.map(|(_, text)| text)).filter(|text| !text.is_empty());
        texts.map(String::as_str).collect::<Vec<_>>().join("\n")
    }
}

//! Cards and carousels: pictures that are drawn from a template and its fields. Link previews are in [`crate::cards`].

use std::collections::BTreeSet;

use domain::document::Typed;
use domain::document::card_template::CardTemplate;
use domain::document::image_card::ImageCard;
use domain::id::{AccountId, DocumentId, MediaId, PersonaId, PostId};
use domain::image_cards::{CardSize, Fields, Focus, Slide, Style};
use domain::media::Media;
use domain::post::Image;
pub use domain::shown::FileTexts;
use serde::{Deserialize, Serialize};

use crate::facts::Contradiction;
use crate::posts::Written;

/// The built-in card templates with their fields, and the saved ones.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListCardTemplates {
    /// Only this persona's saved templates, and the shared ones.
    pub persona: Option<PersonaId>,
    /// Also `before_after` and `collage`, which take `more_photos`.
    pub several_photos: bool,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardTemplates {
    pub built_in: Vec<TemplateView>,
    pub saved: Vec<Typed<CardTemplate>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TemplateView {
    pub id: String,
    /// In reading order.
    pub fields: Vec<FieldView>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldView {
    pub id: String,
    pub kind: FieldKind,
    pub required: bool,
    /// How many characters look good. A longer text gets smaller.
    pub characters: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FieldKind {
    Line,
    /// Line breaks are kept.
    Text,
    /// One item on each line.
    List,
}

/// Saves a variation of a built-in template. It replaces the persona's template of the same name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveCardTemplate {
    pub template: CardTemplate,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardTemplateSaved {
    pub template: Typed<CardTemplate>,
    pub undo: Option<u64>,
}

/// Deletes a saved template. Cards that were made from it stay editable.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteCardTemplate {
    pub template: DocumentId,
}

/// Draws a small picture of one slide, and stores nothing. Required fields may be empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PreviewCard {
    pub persona: Option<PersonaId>,
    pub slide: Slide,
    pub style: Style,
    pub size: CardSize,
    /// Pixels of the longer side: 200 to 1,080, and 640 by default.
    pub side: Option<u32>,
    /// In a carousel, the slide's index from 0 and the number of slides.
    pub position: Option<(usize, usize)>,
    /// The headlines of the carousel's points. If one starts with a number, the others aren't numbered.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub points: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardPreview {
    /// A `data:` URL.
    pub image: String,
    pub alt: String,
    pub warnings: Vec<CardWarning>,
}

/// Draws a card in the persona's brand and look, and adds it to the library. `template` and `fields` are enough.
///
/// To edit a card, give `card` and only what changes. The result is a new card, and posts that show the old one keep it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RenderCard {
    /// A built-in template's id, or a saved template's name or id. By default `headline` with a photo, and `statement` without.
    pub template: Option<String>,
    /// Plain text by field id. An empty text clears a field.
    pub fields: Fields,
    /// An image in the library.
    pub photo: Option<MediaId>,
    /// The photos after `photo`: one for `before_after`, and up to three for `collage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub more_photos: Option<Vec<MediaId>>,
    /// The edge of the photo to keep in view.
    pub focus: Option<Focus>,
    /// For a carousel: all of its slides, instead of the fields above.
    pub slides: Vec<Slide>,
    /// `align` and `typeface` choose the nearest look, and `scheme` its nearest background. It replaces the whole style.
    pub style: Option<Style>,
    /// By default that of the card, the post or the accounts.
    pub persona: Option<PersonaId>,
    /// One size for all accounts. By default each gets its own.
    pub size: Option<CardSize>,
    /// Draws the sizes that these accounts need. With no accounts, post or sizes, the card is square.
    pub accounts: Vec<AccountId>,
    /// Draws these sizes. The library lists the first.
    pub sizes: Vec<CardSize>,
    /// The card to start from.
    pub card: Option<DocumentId>,
    /// Adds the card to this post, in place of `card` or the photo if the post shows it. A scheduled post then needs a new sign-off.
    pub post: Option<PostId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardRendered {
    pub card: Typed<ImageCard>,
    /// Each slide in the first size, as a draft takes it.
    pub images: Vec<Image>,
    /// The files of all its pictures.
    pub files: Vec<Media>,
    pub warnings: Vec<CardWarning>,
    /// The change to the post, with its own undo.
    pub post: Option<Written>,
    /// Takes the new pictures out of the library. `None` if all of them were there.
    pub undo: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum CardWarning {
    /// `slide` counts from 0.
    #[error("The field “{field}” is too long and was cut.")]
    TextCut { slide: usize, field: String },
    #[error("No installed font has these characters: {characters}. Install {font}.")]
    MissingGlyphs { characters: String, font: String },
    #[error("The font {family} isn’t installed, so Inter was used.")]
    MissingFont { family: String },
    #[error("The logo isn’t on this computer, so it was left out.")]
    MissingLogo,
}

/// Splits a text or an article into a carousel's slides, for `render_card`. It stores nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SplitIntoSlides {
    /// The posts of a thread, or one text.
    pub parts: Vec<String>,
    /// An article to use instead.
    pub url: Option<String>,
    /// Limits for the number of slides. Each point gets a slide if one allows that, or else the lowest that holds the text is
    /// used. 10 by default.
    pub limits: Vec<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slides {
    pub slides: Vec<Slide>,
    /// Only the start of the article fits.
    pub shortened: bool,
}

/// Makes a carousel from `text`, from the article at `url`, or else from the text of `post`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct MakeCarousel {
    pub text: Option<String>,
    pub url: Option<String>,
    /// Gets the slides. If they are made from its text, only the opening, links, hashtags and mentions stay as text.
    pub post: Option<PostId>,
    /// Without a post: the accounts whose sizes and image limits count.
    pub accounts: Vec<AccountId>,
    pub persona: Option<PersonaId>,
    pub style: Option<Style>,
    /// For the first slide.
    pub photo: Option<MediaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CarouselMade {
    #[serde(flatten)]
    pub rendered: CardRendered,
    /// The post's accounts that can't take so many images. They keep their text.
    pub unchanged: Vec<AccountId>,
    /// Only the start of the article fits.
    pub shortened: bool,
}

/// The words on those of these files that are cards, caption files or videos with subtitles.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetFileTexts {
    /// At most 1,000.
    pub media: BTreeSet<MediaId>,
}

/// The cards that these files are pictures of.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindCards {
    /// At most 1,000.
    pub media: BTreeSet<MediaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundCard {
    pub card: Typed<ImageCard>,
    /// Each file that shows it, with the index of its slide. A cropped or converted copy counts too.
    pub shown: Vec<(MediaId, usize)>,
}

impl FoundCard {
    pub fn slide_of(&self, media: MediaId) -> Option<usize> {
        self.shown.iter().find(|(file, _)| *file == media).map(|(_, slide)| *slide)
    }

    /// Its pictures, and the copies that were found.
    pub fn files(&self) -> BTreeSet<MediaId> {
        let pictures = self.card.text.pictures.iter().map(|picture| picture.media);
        pictures.chain(self.shown.iter().map(|(file, _)| *file)).collect()
    }
}

/// The cards in the library that contradict their persona's facts, newest first. `list_outdated_posts` has the posts that show one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListOutdatedCards {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutdatedCard {
    pub card: DocumentId,
    /// The picture of the slide that is wrong.
    pub media: MediaId,
    pub title: String,
    pub contradictions: Vec<Contradiction>,
}

/// Why a text can't become a carousel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CarouselProblem {
    #[error("There isn’t enough text for a carousel. Write a thread or a few paragraphs, or add a link to an article.")]
    NoText,
    #[error("This text needs {needed} slides, and there is room for {limit}. Shorten it, and try again.")]
    TooLong { needed: usize, limit: usize },
    #[error("The article couldn’t be read. Check the link, or paste its text.")]
    Unreadable,
}

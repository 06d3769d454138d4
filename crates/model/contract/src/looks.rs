//! A persona's look, and the designs of its cards.

use domain::id::{DocumentId, MediaId, PersonaId, PostId};
use domain::image_cards::Fields;
use domain::looks::{Design, Layout, Look, Subject};
use domain::media::{Fit, Size};
use serde::{Deserialize, Serialize};

use crate::image_cards::{CardPreview, CardRendered, PreviewCard, RenderCard};

/// The look that a persona's new cards get.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetLook {
    pub persona: PersonaId,
}

/// Chooses a persona's look. Its cards stay as they are until `redraw_cards`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveLook {
    pub persona: PersonaId,
    pub look: Look,
}

/// Draws a small card in a look, for a brand that needn't be saved yet. It stores nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PreviewLook {
    pub look: Look,
    /// Supplies whatever is left out below, and a photo from its library.
    pub persona: Option<PersonaId>,
    pub name: Option<String>,
    /// Each is `#rrggbb`.
    pub colours: Option<Vec<String>>,
    /// An image as a `data:` URL.
    pub logo: Option<String>,
    /// An image as a `data:` URL.
    pub photo: Option<String>,
    /// The size of the full photo, if `photo` is a smaller copy. It decides which layouts are possible.
    pub photo_size: Option<Size>,
    /// By default the name.
    pub headline: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LookPreview {
    #[serde(flatten)]
    pub preview: CardPreview,
    pub notes: Vec<LookNote>,
}

/// Why a preview lacks something that the user may expect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LookNote {
    /// The photo is too small to fill the card's width.
    SmallPhoto,
    /// The logo is too fine or too small to be read on a card.
    LogoIllegible,
    /// This layout has no place for the logo.
    LogoElsewhere,
}

/// The look and the designs of a card. A card that was drawn without a look gets the nearest one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetCardDesign {
    pub card: DocumentId,
}

/// As `preview_card`, with a look and a design.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PreviewDesign {
    pub card: PreviewCard,
    /// By default the persona's. It must suit the card's `style`.
    pub look: Option<Look>,
    pub design: Design,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DesignPreview {
    pub preview: CardPreview,
    /// `None` without a photo.
    pub photo: Option<PhotoPlace>,
    /// What `next_design` would choose after this one.
    pub next: Design,
}

/// Where a photo was drawn. Each box is its left, top, right and bottom.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PhotoPlace {
    pub layout: Layout,
    /// In thousandths of the card.
    pub frame: [u16; 4],
    /// The part that the frame shows, in thousandths of the photo.
    pub shown: [u16; 4],
    /// As `zoom` of a framing.
    pub zoom: u16,
}

/// As `render_card`, with a look and a design for each slide.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RenderDesign {
    pub card: RenderCard,
    /// By default that of the card to start from, or else the persona's. It must suit the card's `style`.
    pub look: Option<Look>,
    /// By slide. One that is left out keeps its design, or gets the default.
    pub designs: Vec<Design>,
}

/// Gives a post's card the next design that suits it. A scheduled post then needs a new sign-off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NextDesign {
    pub post: PostId,
}

/// Swaps the photo on a post's card, or the post's own photo if it has no card. A post without a picture gets it. A scheduled post then needs a new sign-off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangePhoto {
    pub post: PostId,
    /// An image in the library. `null` takes the photo off the card.
    #[serde(default)]
    pub photo: Option<MediaId>,
    /// The slide, or without a card the post's image, from 0.
    #[serde(default)]
    pub slide: usize,
    /// Which of the slide's photos, from 0.
    #[serde(default)]
    pub place: usize,
}

/// Changes the words on one slide of a post's card, or the part of its photo that shows. A scheduled post then needs a new sign-off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangeSlide {
    pub post: PostId,
    /// From 0.
    #[serde(default)]
    pub slide: usize,
    /// Plain text by field id. An empty text clears a field, and the fields that are left out stay.
    #[serde(default)]
    pub fields: Fields,
    /// By default it stays.
    #[serde(default)]
    pub design: Option<Design>,
}

/// The photos to offer for a planned draft, without cards and logos.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListPlanPhotos {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanPhotos {
    /// Those that the persona's planned drafts show, alone or on a card, in the drafts' order.
    pub planned: Vec<MediaId>,
    /// The newest of the others, at most 20.
    pub others: Vec<MediaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PictureChanged {
    /// `None` if the post shows a photo without a card.
    pub card: Option<CardRendered>,
    /// To take it all back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// The persona's unpublished posts whose cards have another look, colour, logo, font or name than it has now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListCardsToRedraw {
    pub persona: PersonaId,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct CardsToRedraw {
    /// What `redraw_cards` would redraw.
    pub posts: Vec<PostId>,
    /// Those of `posts` that would need their sign-off or approvals again.
    pub signed_off: Vec<PostId>,
    /// Left alone, because a client or a reviewer rejected them, or they have begun to go out.
    pub skipped: Vec<PostId>,
}

/// Redraws the cards that `list_cards_to_redraw` lists. Each is an edit of its post, which needs its sign-off and approvals again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RedrawCards {
    pub persona: PersonaId,
    /// Only these. By default all.
    #[serde(default)]
    pub posts: Option<Vec<PostId>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct CardsRedrawn {
    pub posts: Vec<PostId>,
    /// Those of `posts` that need their sign-off or approvals again.
    pub signed_off: Vec<PostId>,
    /// As in `list_cards_to_redraw`, and those that couldn't be redrawn.
    pub skipped: Vec<PostId>,
    /// To take it all back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// The business's name as a week's writer read it, while it differs from the persona's and waits for an answer. Otherwise `null`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetSuggestedName {
    pub persona: PersonaId,
}

/// The name that Sendoff had guessed, if a week's writer has replaced it and the user hasn't answered that. Otherwise `null`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetReplacedName {
    pub persona: PersonaId,
}

/// Accepts the writer's name for the persona, or dismisses it for good and restores a replaced one. Its cards stay as they are until `redraw_cards`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnswerSuggestedName {
    pub persona: PersonaId,
    pub accept: bool,
}

/// As `fit_image`, but `fit.crop` only gives the shape: the crop moves to keep the photo's subject. If no crop does, the whole
/// photo is padded to that shape.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FitPhoto {
    pub media: MediaId,
    pub fit: Fit,
    /// By default Sendoff looks for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<Subject>,
}

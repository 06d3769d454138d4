//! What callers give and get.

use crate::{Brand, Fields, Font, Picture, Rendered, Size, Slide, Template};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Look {
    Poster,
    Editorial,
    Soft,
    Classic,
    Clean,
}

impl Look {
    pub const ALL: [Self; 5] = [Self::Poster, Self::Editorial, Self::Soft, Self::Classic, Self::Clean];
}

/// Where the photo goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// It fills the card, and the words are on a panel.
    Full,
    /// It runs to the card's edges, and the words have the rest.
    Split,
    /// It has a frame, and is shown whole or nearly so.
    Inset,
    /// It lies darkened behind the words. It is used only when asked for, since it might hide a face.
    Backdrop,
}

/// The part of the photo that the user chose to show.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Framing {
    /// At 1 the photo just fills its frame.
    pub zoom: f32,
    /// The point at the frame's centre, from (0, 0) at the photo's top left to (1, 1).
    pub centre: (f32, f32),
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct Design {
    /// Without a `framing`, it is used only if it keeps the subject in view.
    pub layout: Option<Layout>,
    /// Chooses the background and the composition. Consecutive numbers give different ones.
    pub variation: u16,
    /// The headline's words to stress. If it doesn't have them, they are chosen by their place.
    pub stress: String,
    pub framing: Option<Framing>,
}

#[derive(Debug, Clone)]
pub struct Photo {
    /// Its subject is found once, so keep it for all sizes.
    pub picture: Picture,
    /// The size of the full photo, if `picture` is a smaller copy for a preview.
    pub full_size: Option<Size>,
}

impl Photo {
    /// Of the full photo.
    pub fn size(&self) -> Size {
        self.full_size.filter(|size| size.width > 0).unwrap_or(self.picture.size())
    }
}

/// A card to draw with `looks::draw(&card) -> Result<Drawn, Error>`.
#[derive(Debug, Clone, Copy)]
pub struct Card<'a> {
    pub look: Look,
    pub design: &'a Design,
    /// Says which fields there are. Every template can show a photo.
    pub template: &'a Template,
    pub fields: &'a Fields,
    pub photo: Option<&'a Photo>,
    /// Up to three, which share the card with `photo`. The fields `before` and `after` label the first two.
    pub more_photos: &'a [Photo],
    /// An empty name and a missing logo are left out. [`Font::Bundled`] and an empty family are the look's own.
    pub brand: &'a Brand,
    /// By default the brand's font.
    pub headline_font: Option<&'a Font>,
    pub size: Size,
    pub slide: Option<Slide>,
}

#[derive(Debug, Clone)]
pub struct Drawn {
    pub rendered: Rendered,
    pub photo: Option<PhotoPlace>,
    pub has_logo: bool,
    /// The next design that suits this card. It has no framing.
    pub next: Design,
}

/// Where the first photo was drawn. Each box is its left, top, right and bottom, from 0 to 1.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct PhotoPlace {
    pub layout: Layout,
    /// On the card.
    pub frame: [f32; 4],
    /// The part of the photo that the frame shows.
    pub shown: [f32; 4],
    /// The part of the photo that is in view and that no panel covers.
    pub clear: [f32; 4],
    /// As [`Framing::zoom`].
    pub zoom: f32,
}

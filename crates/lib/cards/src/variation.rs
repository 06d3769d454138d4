//! What a user can change about a template.

use serde::{Deserialize, Serialize};

use crate::Fields;

/// `None` keeps the template's choice.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Variation {
    pub scheme: Option<Scheme>,
    pub align: Option<Align>,
    pub typeface: Option<Typeface>,
    pub hide_logo: bool,
    pub hide_name: bool,
    /// For the fields that a card doesn't give.
    pub defaults: Fields,
}

macro_rules! choice {
    ($(#[$doc:meta])* $name:ident { $($(#[$variant_doc:meta])* $variant:ident = $text:literal),+ $(,)? }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
        pub enum $name {
            $($(#[$variant_doc])* #[serde(rename = $text)] $variant),+
        }

        impl $name {
            pub const ALL: [Self; [$($text),+].len()] = [$(Self::$variant),+];

            pub fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $text),+
                }
            }
        }
    };
}

choice! {
    /// The background. The other colours follow from it.
    Scheme {
        /// The brand's main colour.
        Brand = "brand",
        Light = "light",
        Dark = "dark",
        /// The brand's pale colour, or an off-white that suits its main one.
        Tint = "tint",
    }
}

choice! {
    Align {
        /// Left, or right for Arabic and Hebrew.
        Start = "start",
        Center = "center",
    }
}

choice! {
    /// The font of headlines.
    Typeface {
        /// The brand's font, or Inter.
        Sans = "sans",
        /// The bundled serif.
        Serif = "serif",
    }
}

//! The parts of a post that can fail without failing the post, such as a video's cover.

use domain::network::Network;
use serde::{Deserialize, Serialize};

use crate::adapter::{MediaHelp, PrepareInput};
use crate::platform::Frozen;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Extra {
    Cover,
    Captions {
        language: String,
    },
    /// They are sent with the post, but Instagram may publish it without them.
    Tags,
}

impl Extra {
    /// What a frozen request leaves to [`Adapter::add_extra`](crate::Adapter::add_extra).
    pub fn pending(request: &str) -> Vec<Self> {
        serde_json::from_str::<Frozen>(request).map(|frozen| frozen.extras).unwrap_or_default()
    }

    pub(crate) fn of_video(network: Network, input: &PrepareInput<'_>, help: &MediaHelp<'_>) -> Vec<Self> {
        let captions =
            Captions::of(network, input, help).map(|one| Self::Captions { language: one.language.to_owned() });
        help.cover.as_ref().map(|_| Self::Cover).into_iter().chain(captions).collect()
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Captions<'a> {
    pub srt: &'a str,
    pub language: &'static str,
}

impl<'a> Captions<'a> {
    /// Only the first post of a thread has captions.
    pub fn of(network: Network, input: &PrepareInput<'_>, help: &'a MediaHelp<'_>) -> Option<Self> {
        let srt = help.captions.as_deref().filter(|_| input.reply.is_none())?;
        let language =
            input.options.captions_language(network).or(input.language).or_else(|| crate::language::detect(srt));
        Some(Self { srt, language: language.map_or("en", domain::language::LanguageCode::as_str) })
    }
}

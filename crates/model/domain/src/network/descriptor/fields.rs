//! The fields that several networks have.

use super::TextKey;
use crate::media::MediaType;
use crate::network::options::{Needs, OptionKind, OptionSpec};

pub(super) const AI: OptionSpec = OptionSpec::flag("ai", TextKey("ai")).since(5);
pub(super) const PAID_PARTNERSHIP: OptionSpec =
    OptionSpec::flag("paid_partnership", TextKey("paid-partnership")).since(5);
pub(super) const QUOTE: OptionSpec = OptionSpec::new("quote", TextKey("quote"), OptionKind::Quote).since(5);
pub(super) const CAPTIONS_LANGUAGE: OptionSpec =
    OptionSpec::new("captions_language", TextKey("captions-language"), OptionKind::Language)
        .only_with(&["captions"])
        .since(5);

/// Two to four choices of at most `length` characters.
pub(super) const fn poll(length: u32) -> OptionSpec {
    OptionSpec::new("poll", TextKey("poll"), OptionKind::List { least: 2, most: 4, length })
        .needs(Needs::NoMedia)
        .since(5)
}

pub(super) const fn poll_length(kind: OptionKind) -> OptionSpec {
    OptionSpec::new("poll_minutes", TextKey("poll-length"), kind).only_with(&["poll"]).since(5)
}

pub(super) const fn cover(types: &'static [MediaType], bytes: u32) -> OptionSpec {
    OptionSpec::new("cover", TextKey("cover"), OptionKind::File { types, bytes }).needs(Needs::Video).since(5)
}

pub(super) const fn cover_frame(step_ms: u32) -> OptionSpec {
    OptionSpec::new("cover_ms", TextKey("cover-frame"), OptionKind::Frame { step_ms }).needs(Needs::Video).since(5)
}

pub(super) const fn captions(bytes: u32) -> OptionSpec {
    let kind = OptionKind::File { types: &[MediaType::Srt], bytes };
    OptionSpec::new("captions", TextKey("captions"), kind).needs(Needs::Video).since(5)
}

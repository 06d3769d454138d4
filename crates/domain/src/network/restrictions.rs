//! What a network's API refuses beyond the rulebook's limits: combinations of account, options, text and files.
//!
//! A broken restriction is an [`OptionViolation`] with a key of its own, so older desktops can read it in a server's refusal.

use std::collections::BTreeSet;

use super::Network::{self, Facebook, Instagram, LinkedIn, Pinterest, Reddit, Threads, TikTok, X, YouTube};
use super::descriptor::Words;
use super::options::OptionProblem::{self, FollowUps, Invalid};
use super::options::{OptionValue, OptionViolation, Options};
use crate::account::Account;
use crate::media::Media;
use crate::post::{Content, Outgoing};
use crate::text::{PartText, Rule, measure, x};

pub(super) struct Subject<'a> {
    pub account: &'a Account,
    pub content: &'a Content,
    /// A file that isn't known breaks nothing.
    pub media: Vec<&'a Media>,
}

struct Restriction {
    networks: &'static [Network],
    key: &'static str,
    problem: OptionProblem,
    /// Without a full stop. `{network}` stands for its name.
    message: Words,
    is_broken: fn(&Subject<'_>) -> bool,
}

const RESTRICTIONS: &[Restriction] = &[
    Restriction {
        networks: &[LinkedIn],
        key: "profile_comment",
        problem: FollowUps,
        message: Words {
            en: "LinkedIn only lets apps add comments on company pages. Remove the first comment and any further parts for this profile",
            de: "LinkedIn lässt Apps nur auf Unternehmensseiten kommentieren. Entfernen Sie für dieses Profil den ersten Kommentar und weitere Teile",
        },
        is_broken: |post| post.has_comments() && post.account.profile.remote_id.starts_with("urn:li:person:"),
    },
    Restriction {
        networks: &[Instagram],
        key: "story_comment",
        problem: FollowUps,
        message: Words {
            en: "An Instagram story can't have comments. Remove the first comment and any further parts",
            de: "Eine Instagram-Story hat keine Kommentare. Entfernen Sie den ersten Kommentar und weitere Teile",
        },
        is_broken: |post| post.has_comments() && post.is("placement", "story"),
    },
    Restriction {
        networks: &[YouTube],
        key: "closed_comments",
        problem: FollowUps,
        message: Words {
            en: "YouTube turns comments off for private videos and videos made for kids. Remove the first comment and any further parts",
            de: "YouTube schaltet Kommentare bei privaten Videos und Videos für Kinder ab. Entfernen Sie den ersten Kommentar und weitere Teile",
        },
        is_broken: |post| {
            post.has_comments() && (post.is("privacy", "private") || post.is("made_for_kids", Options::YES))
        },
    },
    Restriction {
        networks: &[Instagram, LinkedIn, Reddit, YouTube],
        key: "comment_files",
        problem: Invalid,
        message: Words {
            en: "On {network}, further parts become comments, which can't have files. Move the files to the first part",
            de: "Bei {network} werden weitere Teile zu Kommentaren, die keine Dateien haben können. Verschieben Sie die Dateien in den ersten Teil",
        },
        is_broken: |post| post.content.outgoing().skip(1).any(|part| !part.images.is_empty()),
    },
    Restriction {
        networks: &[Facebook],
        key: "comment_image",
        problem: Invalid,
        message: Words {
            en: "On Facebook, further parts become comments, which can have one image and no video",
            de: "Bei Facebook werden weitere Teile zu Kommentaren, die ein Bild und kein Video haben können",
        },
        is_broken: |post| {
            post.content
                .outgoing()
                .skip(1)
                .any(|part| part.images.len() > 1 || post.files(part).iter().any(|file| file.kind.is_video()))
        },
    },
    Restriction {
        networks: &[Instagram],
        key: "reel_files",
        problem: Invalid,
        message: Words {
            en: "An Instagram reel is exactly one video. Remove the other files, or change “Post as”",
            de: "Ein Instagram-Reel ist genau ein Video. Entfernen Sie die anderen Dateien oder ändern Sie „Posten als“",
        },
        is_broken: |post| {
            post.is("placement", "reel_only")
                && post.first_files().iter().enumerate().any(|(at, file)| at > 0 || !file.kind.is_video())
        },
    },
    Restriction {
        networks: &[Pinterest],
        key: "carousel_shape",
        problem: Invalid,
        message: Words {
            en: "The images of a Pinterest carousel must have the same aspect ratio. Crop them to match",
            de: "Die Bilder eines Pinterest-Karussells brauchen dasselbe Seitenverhältnis. Schneiden Sie sie passend zu",
        },
        is_broken: |post| shapes_differ(&post.first_files()),
    },
    // docs.x.com/x-api/posts/manage-tweets/integrate
    Restriction {
        networks: &[X],
        key: "cashtags",
        problem: Invalid,
        message: Words {
            en: "X allows apps one cashtag, such as $ABC, in each post. Remove the $ from the others",
            de: "X erlaubt Apps je Beitrag einen Cashtag wie $ABC. Entfernen Sie bei den anderen das $",
        },
        is_broken: |post| {
            post.content
                .outgoing()
                .any(|part| x::entities(part.text).iter().filter(|entity| entity.kind == x::Kind::Cashtag).count() > 1)
        },
    },
    // developers.facebook.com/docs/threads/posts
    Restriction {
        networks: &[Threads],
        key: "links",
        problem: Invalid,
        message: Words {
            en: "Threads allows 5 different links in each post. Move the others to another part",
            de: "Threads erlaubt je Beitrag 5 verschiedene Links. Verschieben Sie die übrigen in einen weiteren Teil",
        },
        is_broken: |post| post.content.outgoing().any(|part| different_links(part) > 5),
    },
    Restriction {
        networks: &[YouTube, Reddit],
        key: "title",
        problem: Invalid,
        message: Words {
            en: "{network} requires a title. Write it in the first line",
            de: "{network} braucht einen Titel. Schreiben Sie ihn in die erste Zeile",
        },
        is_broken: |post| {
            post.content.parts.first().is_some_and(|part| part.text.trim().is_empty() && !part.images.is_empty())
        },
    },
    Restriction {
        networks: &[YouTube],
        key: "brackets",
        problem: Invalid,
        message: Words {
            en: "YouTube doesn't allow < or > in a title or description",
            de: "YouTube erlaubt weder < noch > in Titel und Beschreibung",
        },
        is_broken: |post| post.content.parts.first().is_some_and(|part| part.text.contains(['<', '>'])),
    },
    Restriction {
        networks: &[TikTok],
        key: "private_partnership",
        problem: Invalid,
        message: Words {
            en: "TikTok doesn't allow a paid partnership to be private. Change who can watch",
            de: "Bei TikTok darf eine bezahlte Partnerschaft nicht privat sein. Ändern Sie, wer zusehen darf",
        },
        is_broken: |post| post.is("commercial", "paid") && post.is("privacy", "SELF_ONLY"),
    },
];

impl<'a> Subject<'a> {
    pub fn violations(&self) -> Vec<OptionViolation> {
        let network = self.account.network;
        let broken = RESTRICTIONS.iter().filter(|one| one.networks.contains(&network) && (one.is_broken)(self));
        broken.map(|one| OptionViolation { network, key: one.key.to_owned(), problem: one.problem }).collect()
    }

    fn is(&self, key: &str, value: &str) -> bool {
        self.content.options.get(self.account.network, key).and_then(OptionValue::text) == Some(value)
    }

    fn has_comments(&self) -> bool {
        self.content.outgoing().nth(1).is_some()
    }

    fn files(&self, part: Outgoing<'_>) -> Vec<&'a Media> {
        part.images.iter().filter_map(|image| self.media.iter().copied().find(|file| file.id == image.media)).collect()
    }

    fn first_files(&self) -> Vec<&'a Media> {
        self.content.outgoing().next().map(|part| self.files(part)).unwrap_or_default()
    }
}

/// By more than 1%, which is more than rounding a crop explains.
fn shapes_differ(files: &[&Media]) -> bool {
    let images = files.iter().filter(|file| !file.kind.is_video());
    let ratios: BTreeSet<u64> =
        images.map(|file| u64::from(file.width) * 10_000 / u64::from(file.height.max(1))).collect();
    ratios.first().zip(ratios.last()).is_some_and(|(least, most)| most * 100 > least * 101)
}

fn different_links(part: Outgoing<'_>) -> usize {
    let written = x::urls(part.text).into_iter().filter_map(|range| part.text.get(range));
    let all = written.chain(part.card.map(|card| card.url.as_str()));
    all.map(|url| url.trim_start_matches("https://").trim_end_matches('/')).collect::<BTreeSet<_>>().len()
}

impl OptionViolation {
    /// What to tell the user, if this is a broken restriction. `language` is a BCP 47 code.
    pub fn restriction(&self, language: &str) -> Option<String> {
        let found = RESTRICTIONS.iter().find(|one| one.key == self.key && one.problem == self.problem)?;
        Some(found.message.get(language).replace("{network}", self.network.name()))
    }
}

const MAYBE_TOO_LONG: Words = Words {
    en: "Threads may refuse this text: it takes {bytes} bytes, because accents, curly quotes and non-Latin letters take more than one each. Up to {limit} is safe.",
    de: "Threads lehnt diesen Text vielleicht ab: Er hat {bytes} Bytes, weil Umlaute, typografische Anführungszeichen und andere Schriften mehrere brauchen. Bis {limit} ist es sicher.",
};

/// A warning about a text that keeps the documented limit and may still be refused.
///
/// Meta says only that emoji count as bytes, but its API is reported to have refused 498 characters of 504 bytes.
pub fn warning(account: &Account, text: &str, language: &str) -> Option<String> {
    if account.network != Threads || account.is_by_hand() {
        return None;
    }
    let measures = measure(account.rules(), PartText { text, ..PartText::default() });
    let length = measures.into_iter().find(|one| one.rule == Rule::TextLength)?;
    (length.left() >= 0 && text.len() > length.limit as usize).then(|| {
        MAYBE_TOO_LONG
            .get(language)
            .replace("{bytes}", &text.len().to_string())
            .replace("{limit}", &length.limit.to_string())
    })
}

//! A video's subtitles (ADR 183). The words of a card's picture or a caption file are stored the same way (ADR 182).

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, MediaId};
use crate::image_cards::Slide;
use crate::team::Right;

/// Marks both ends of a line that is drawn struck through.
pub(crate) const STRUCK: &str = "~~";

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Subtitles {
    /// Required. Not named `media`, because subtitles take their owners from the video instead of using it.
    pub video: Option<MediaId>,
    /// In the order of their times.
    pub sentences: Vec<Sentence>,
    /// The video's picture already shows them.
    pub burned_in: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sentence {
    pub start_ms: u32,
    pub end_ms: u32,
    /// One line of plain text.
    pub text: String,
}

impl Subtitles {
    pub const SENTENCES_MAX: usize = 3_000;
    /// Characters of one sentence.
    pub const TEXT_MAX: usize = 500;
    /// Bytes of all sentences: about two hours of speech. An edit carries them twice and must fit in one push.
    pub const BYTES_MAX: usize = 200_000;

    pub fn blank(video: MediaId) -> Self {
        Self { video: Some(video), ..Self::default() }
    }

    /// The words on a picture of this slide. They have no times.
    pub fn of_slide(picture: MediaId, slide: &Slide) -> Self {
        let old_price = slide.fields.get(Slide::OLD_PRICE).into_iter().flat_map(|text| text.lines());
        let statements = slide.statements();
        let lines =
            statements.lines().map(str::to_owned).chain(old_price.map(|line| format!("{STRUCK}{line}{STRUCK}")));
        Self::shown_by(picture, lines.map(|text| Sentence { start_ms: 0, end_ms: 0, text }))
    }

    /// The words in a stored caption file, as many as fit.
    pub fn of_captions(file: MediaId, subrip: &[u8]) -> Self {
        Self::shown_by(file, crate::captions::stored_sentences(&String::from_utf8_lossy(subrip)))
    }

    fn shown_by(file: MediaId, all: impl IntoIterator<Item = Sentence>) -> Self {
        let mut sentences = Vec::new();
        for Sentence { start_ms, end_ms, text } in all {
            let mut rest = text.trim();
            while !rest.is_empty() {
                let at_space = |(limit, _): (usize, char)| rest.split_at(limit).0.rfind(' ').unwrap_or(limit);
                let (head, tail) = rest.split_at(rest.char_indices().nth(Self::TEXT_MAX).map_or(rest.len(), at_space));
                sentences.push(Sentence { start_ms, end_ms, text: head.to_owned() });
                rest = tail.trim_start();
            }
        }
        sentences.truncate(Self::SENTENCES_MAX);
        let mut bytes = 0;
        sentences.retain(|sentence| {
            bytes += sentence.text.len();
            bytes <= Self::BYTES_MAX
        });
        Self { video: Some(file), sentences, burned_in: true }
    }

    /// Whether another sentence might not have fitted.
    pub(crate) fn is_full(&self) -> bool {
        let bytes: usize = self.sentences.iter().map(|sentence| sentence.text.len()).sum();
        self.sentences.len() >= Self::SENTENCES_MAX || bytes + Self::TEXT_MAX * char::MAX.len_utf8() > Self::BYTES_MAX
    }

    /// One sentence a line. A caption that continues a sentence stays on its line.
    pub(crate) fn prose(&self) -> String {
        let mut prose = String::new();
        for Sentence { end_ms, text, .. } in &self.sentences {
            if !prose.is_empty() {
                prose.push(if *end_ms == 0 || text.starts_with(char::is_uppercase) { '\n' } else { ' ' });
            }
            prose.push_str(text);
        }
        prose
    }

    pub fn id_of(video: MediaId) -> DocumentId {
        let head = video.bytes().first_chunk().copied().unwrap_or_default();
        DocumentId::of("subtitles", Uuid::from_bytes(head))
    }
}

impl Body for Subtitles {
    const RIGHT: Right = Right::Content;

    fn checked(self) -> Result<Self, FieldError> {
        let video = Some(self.video.ok_or_else(|| FieldError::new("video", Problem::Empty))?);
        if self.sentences.len() > Self::SENTENCES_MAX {
            return Err(FieldError::new("sentences", Problem::TooMany { limit: Self::SENTENCES_MAX }));
        }
        if self.sentences.iter().map(|sentence| sentence.text.len()).sum::<usize>() > Self::BYTES_MAX {
            return Err(FieldError::new("sentences", Problem::TooLong { limit: Self::BYTES_MAX }));
        }
        let mut sentences = Vec::new();
        for sentence in self.sentences {
            if sentence.start_ms > sentence.end_ms {
                return Err(FieldError::new("end_ms", Problem::Invalid));
            }
            let words = sentence.text.split(|c: char| c == ' ' || c.is_control()).filter(|word| !word.is_empty());
            let text = field::text("text", &words.collect::<Vec<_>>().join(" "), Self::TEXT_MAX)?;
            sentences.extend((!text.is_empty()).then_some(Sentence { text, ..sentence }));
        }
        sentences.sort_by_key(|sentence| sentence.start_ms);
        Ok(Self { video, sentences, burned_in: self.burned_in })
    }

    fn title(&self) -> String {
        String::new()
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.video.map(Self::id_of)
    }
}

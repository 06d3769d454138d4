//! The photo that shows a topic, or else what its card says.

use domain::assist::Source;
use domain::document::planned_draft::{Topic, TopicKind};
use domain::id::MediaId;
use domain::image_cards::Slide;
use meaning::{Kind, Value};

use super::{Keywords, Phrases, keywords, shared};

/// Characters of the sentence below a card's headline.
const SENTENCE_MAX: usize = 140;
/// Words that make a bare price or date misleading.
const QUALIFIERS: &str = "from, per, each, month*, year*, week*, slice, up to, until, till, by, before, off, save, instead, over, \
    ab, pro, je, jede*, monat*, jahr*, bis, statt, rabatt, desde, por, hasta, mes, dès, partir, par, mois, jusqu, até, mês";

#[derive(Debug, Clone)]
pub struct Photo {
    pub media: MediaId,
    /// Its alt text, name and tags.
    pub description: String,
    /// The text next to it on the website that it came from.
    pub context: String,
}

/// The photos that are still free, the preferred one first.
#[derive(Debug)]
pub struct Photos {
    photos: Vec<(MediaId, Keywords, Keywords)>,
    language: String,
}

impl Photos {
    pub fn new(photos: &[Photo], language: &str) -> Self {
        let read =
            |photo: &Photo| (photo.media, keywords(&photo.description, language), keywords(&photo.context, language));
        Self { photos: photos.iter().map(read).collect(), language: language.to_owned() }
    }

    /// The photo that shows this topic best. One shared word isn't enough: rye bread isn't banana bread.
    pub fn best(&self, source: &Source) -> Option<MediaId> {
        if self.photos.is_empty() {
            return None;
        }
        let (title, text) = (keywords(&source.title, &self.language), keywords(&source.text, &self.language));
        let score = |(media, shown, context): &(MediaId, Keywords, Keywords)| {
            let (named, mentioned) = (shared(&title, shown), shared(&text, shown));
            let is_beside =
                !title.is_empty() && title.is_subset(context) && 2 * shared(&text, context) >= text.len().min(12);
            let is_shown = 2 * named > title.len() || (named > 0 && 2 * named == title.len() && mentioned > named);
            (is_shown || is_beside || mentioned >= 3)
                .then_some((*media, 4 * named + mentioned + 6 * usize::from(is_beside)))
        };
        self.photos.iter().rev().filter_map(score).max_by_key(|(_, score)| *score).map(|(media, _)| media)
    }

    pub fn remove(&mut self, used: MediaId) {
        self.photos.retain(|(media, ..)| *media != used);
    }
}

/// A card in the source's own words: an event with its date, an offer with its price, or a statement.
pub fn card(topic: &Topic, headline: &str, language: &str) -> Slide {
    let is_fact = !topic.needs_writing && !matches!(topic.kind, TopicKind::Article | TopicKind::Trend);
    let text = if is_fact { topic.source.text.as_str() } else { "" };
    let sentences = meaning::sentences(text);
    let values = meaning::values(text, Some(language));
    let only = |kind: Kind| {
        let mut found = values.iter().filter(|fact| fact.value.kind() == kind);
        let fact = found.next().filter(|_| found.next().is_none())?;
        let sentence = text.get(sentences.iter().find(|span| span.contains(&fact.span.start))?.clone())?;
        let is_plain = !Phrases::of(sentence).has(QUALIFIERS) && !matches!(fact.value, Value::Date { day: None, .. });
        let is_short =
            kind == Kind::Date || keywords(sentence, language).difference(&keywords(headline, language)).count() <= 1;
        // another cell of its row may say what exactly it is the price of
        let is_alone =
            kind == Kind::Date || text.lines().all(|line| line.contains(sentence) || line.ends_with(['.', '!']));
        text.get(fact.span.clone()).filter(|value| is_plain && is_short && is_alone && !headline.contains(value))
    };
    let describes = |sentence: &&str| {
        (20..=SENTENCE_MAX).contains(&sentence.chars().count())
            && sentence.ends_with(['.', '!'])
            && !sentence.contains(['|', '\n'])
            && (!sentence.starts_with(headline.trim_end_matches('…')) || sentence.len() > 3 * headline.len())
    };
    let sentence = sentences.first().and_then(|span| text.get(span.clone())).filter(describes);
    let (template, fields) = match (only(Kind::Date), only(Kind::Money)) {
        (Some(date), _) => ("event", [("date", Some(date)), ("text", None)]),
        (None, Some(price)) => {
            ("offer", [("price", Some(price)), ("text", sentence.filter(|one| !one.contains(price)))])
        }
        (None, None) => ("statement", [("label", None), ("text", sentence)]),
    };
    let fields = fields.into_iter().chain([("headline", Some(headline))]);
    let fields = fields.filter_map(|(id, text)| Some((id.to_owned(), text?.to_owned()))).collect();
    Slide { template: template.to_owned(), fields, ..Slide::default() }
}

//! What a card says when no writer chose its words.

use domain::document::planned_draft::{Topic, TopicKind};
use domain::image_cards::Slide;

use super::prose::{is_question, is_whole, quotation};
use crate::sentences::split;

/// Characters of the text below a card's headline.
const TEXT_MAX: usize = 200;
const SENTENCE_MIN: usize = 20;
const AUTHOR_MAX: usize = 40;

fn slide(template: &str, fields: &[(&str, Option<&str>)]) -> Slide {
    let fields = fields.iter().filter_map(|(id, text)| Some(((*id).to_owned(), (*text)?.to_owned()))).collect();
    Slide { template: template.to_owned(), fields, ..Slide::default() }
}

/// A quotation with its author, or the headline above the source's first sentence. A row or a few lines are shown whole.
pub fn card(topic: &Topic, headline: &str) -> Slide {
    let is_fact = !topic.needs_writing && !matches!(topic.kind, TopicKind::Article | TopicKind::Trend);
    let text = if is_fact { topic.source.text.as_str() } else { "" };
    if let Some((words, byline)) = quotation(text) {
        let (author, role) = byline.split_once(", ").map_or((byline, None), |(author, role)| (author, Some(role)));
        let field = if author.chars().count() <= AUTHOR_MAX { "author" } else { "role" };
        return slide("quote", &[("headline", Some(words)), ("role", role), (field, Some(author))]);
    }
    let fits = |text: &&str| text.chars().count() <= TEXT_MAX;
    let describes = |sentence: &&str| {
        let adds_to_it = !sentence.starts_with(headline) || sentence.len() > 3 * headline.len();
        sentence.len() >= SENTENCE_MIN && is_whole(sentence) && adds_to_it && !is_question(sentence)
    };
    let sentence = split(text).first().map(|first| first.trim()).filter(describes).filter(fits);
    let lines = text.replacen(&format!("{headline} | "), "", 1).replace(" | ", " · ");
    let is_list = lines != text || (text.contains('\n') && !text.starts_with(headline));
    let below = is_list.then_some(lines.as_str()).filter(fits).or(sentence);
    slide("statement", &[("headline", Some(headline)), ("text", below)])
}

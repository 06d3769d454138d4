//! The words on a Story. Nobody sees its caption, so its one card has to say what matters.

use domain::id::MediaId;
use domain::image_cards::{Fields, Slide};
use domain::text::closing;

use super::looks::{BESIDE_PHOTO_MAX, Picture};
use crate::shortened;

/// Characters that a card without a photo has room for.
const HEADLINE_MAX: usize = 120;
const TEXT_MAX: usize = 200;
/// The templates whose only other words are a `text`.
const PLAIN: [&str; 3] = ["statement", "headline", "photo_panel"];

fn sentences(caption: &str) -> Vec<String> {
    let words = closing::split(caption).0;
    let found = meaning::sentences(words).into_iter().filter_map(|range| words.get(range));
    let spaced = found.map(|sentence| Vec::from_iter(sentence.split_whitespace()).join(" "));
    spaced.filter(|sentence| sentence.contains(char::is_alphanumeric)).collect()
}

/// Prices, times and dates do.
fn has_number(text: &str) -> bool {
    text.contains(char::is_numeric)
}

/// As many whole sentences as the slide has room for, in their order. Those with a number get room first.
fn fitting(sentences: Vec<String>, slide: &Slide) -> String {
    let mut room = if slide.photo.is_some() { BESIDE_PHOTO_MAX } else { TEXT_MAX } + 1;
    let mut ranked = Vec::from_iter(sentences.into_iter().enumerate());
    ranked.sort_by_key(|(_, sentence)| !has_number(sentence));
    ranked.retain(|(_, sentence)| {
        let left = room.checked_sub(sentence.chars().count() + 1);
        room = left.unwrap_or(room);
        left.is_some()
    });
    ranked.sort_unstable();
    Vec::from_iter(ranked.into_iter().map(|(_, sentence)| sentence)).join(" ")
}

fn with_text(mut slide: Slide, sentences: Vec<String>) -> Slide {
    let text = fitting(sentences, &slide);
    slide.fields.extend((!text.is_empty()).then(|| ("text".to_owned(), text)));
    slide
}

/// A post's card or first slide, standing alone. One that has only a headline without a number gets the caption's numbers.
pub fn of_card(mut slide: Slide, caption: &str) -> Slide {
    if slide.template == "carousel_first" {
        "statement".clone_into(&mut slide.template);
    }
    let says_little = !slide.fields.contains_key("text") && !slide.fields.values().any(|words| has_number(words));
    if !says_little || !PLAIN.contains(&slide.template.as_str()) {
        return slide;
    }
    with_text(slide, sentences(caption).into_iter().filter(|sentence| has_number(sentence)).collect())
}

/// A card for a post that has none. `None` if the caption has no words.
pub fn of_words(caption: &str, photo: Option<MediaId>) -> Option<Slide> {
    let mut sentences = sentences(caption).into_iter();
    let fields = Fields::from([("headline".to_owned(), shortened(&sentences.next()?, HEADLINE_MAX))]);
    Some(with_text(Slide { template: "statement".to_owned(), fields, photo, ..Slide::default() }, sentences.collect()))
}

/// What a writer's post shows as a Story: its first card, and never a bare photo.
pub fn picture(of_post: &Picture, caption: &str) -> Picture {
    let slides = of_post.slides.iter().take(1).map(|slide| of_card(slide.clone(), caption)).collect();
    let chosen = of_post.chosen.iter().take(1).copied().collect();
    Picture { bare: None, is_reel: false, slides, chosen, ..of_post.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_price_gets_room_before_other_sentences_and_links_stay_off_the_card() {
        let filler = "We bake it slowly in the old oven behind the shop. ".repeat(5);
        let slide =
            of_words(&format!("Pie is back! {filler}A slice costs £5.\n\nhttps://pie.example #pie"), None).unwrap();
        assert_eq!(slide.fields["headline"], "Pie is back!");
        assert!(slide.fields["text"].ends_with("shop. A slice costs £5."), "{slide:?}");
        assert!(slide.fields["text"].chars().count() <= TEXT_MAX);
        assert_eq!(of_words("#pie", None), None);
    }

    #[test]
    fn only_a_card_that_lacks_the_numbers_gets_them() {
        let caption = "Pie is back! A slice costs £5.";
        let card = |headline: &str| of_words(headline, None).unwrap();
        assert_eq!(of_card(card("Pie time"), caption).fields["text"], "A slice costs £5.");
        assert_eq!(of_card(card("Pie for £5"), caption), card("Pie for £5"));
    }
}

//! The words by which pages and headings are recognised, in English, German, Spanish, French, Portuguese, Italian and Dutch.
//!
//! An entry that ends in `*` also matches inside a longer word. `_` stands for a space.

pub(crate) const OFFER: &str = include_str!("../words/offer.txt");
/// The pages of an offer that are read first.
pub(crate) const PRICES: &str = include_str!("../words/prices.txt");
pub(crate) const ABOUT: &str = include_str!("../words/about.txt");
pub(crate) const EVENTS: &str = include_str!("../words/events.txt");
pub(crate) const CONTACT: &str = include_str!("../words/contact.txt");
pub(crate) const NEWS: &str = include_str!("../words/news.txt");
pub(crate) const GALLERY: &str = include_str!("../words/gallery.txt");
/// Pages that say nothing about the business, or that do something when they are opened.
pub(crate) const NEVER: &str = include_str!("../words/never.txt");
/// The same, but only as a link's whole text or a whole part of its path: a law firm has a page "Legal advice".
pub(crate) const NEVER_ALONE: &str = include_str!("../words/never-alone.txt");

pub(crate) const HOME: &str = include_str!("../words/home.txt");
/// Headings that any site has, and that are nothing to post about.
pub(crate) const GENERIC: &str = include_str!("../words/generic.txt");
/// Words that make no topic by themselves.
pub(crate) const FILLER: &str = include_str!("../words/filler.txt");

/// What a cookie banner says, and a bakery's cookies don't.
pub(crate) const CONSENT: &str = include_str!("../words/consent.txt");
/// Images that are part of the page's design.
pub(crate) const DECORATION: &str = include_str!("../words/decoration.txt");
/// Words that say nothing about an image.
pub(crate) const NO_DESCRIPTION: &str = include_str!("../words/no-description.txt");
/// The titles and classes of somebody else's words.
pub(crate) const REVIEWS: &str = include_str!("../words/reviews.txt");
/// What tells a visitor how to use the page.
pub(crate) const CONTROLS: &str = include_str!("../words/controls.txt");
/// The whole text of a badge or a button.
pub(crate) const SOLD_OUT: &str = include_str!("../words/sold-out.txt");
/// Who made the site.
pub(crate) const CREDITS: &str = include_str!("../words/credits.txt");

/// The text's words in lower case, with a space before and after each.
pub(crate) fn spaced(text: &str) -> String {
    let lower = text.to_lowercase();
    let words = lower.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    words.fold(String::from(" "), |all, word| all + word + " ")
}

/// Whether a [`spaced`] text has a word of the list.
pub(crate) fn has(spaced: &str, list: &str) -> bool {
    list.split_ascii_whitespace().any(|entry| {
        let (part, is_open) = entry.strip_suffix('*').map_or((entry, false), |part| (part, true));
        // most entries fail on their first word, which needs no copy
        spaced.contains(part.split('_').next().unwrap_or(part))
            && spaced.contains(&if is_open { part.to_owned() } else { format!(" {part} ") }.replace('_', " "))
    })
}

/// Whether every word of a [`spaced`] text is in one of the lists.
pub(crate) fn has_only(spaced: &str, lists: &[&str]) -> bool {
    spaced.split_whitespace().all(|word| lists.iter().any(|list| has(&format!(" {word} "), list)))
}

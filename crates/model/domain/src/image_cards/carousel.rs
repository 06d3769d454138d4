//! Turns a thread, a long post or a link to an article into a carousel.

use super::clickable;
use super::place::{change, receivers};
use crate::account::Account;
use crate::document::image_card::ImageCard;
use crate::id::AccountId;
use crate::post::{Content, Draft, Image, Part};
use crate::text::numbering::without_numbers;
use crate::text::{Rule, link, style};

/// A single post with a link and at most this many other characters introduces the linked article.
const INTRODUCTION_MAX: usize = 280;

/// What a carousel is made from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Source {
    /// The slides' texts, without links, closing tags and thread numbers.
    pub parts: Vec<String>,
    /// The article to use instead of `parts`.
    pub url: Option<String>,
    /// How many slides the accounts have room for, ascending and without repeats.
    pub limits: Vec<u32>,
}

fn texts(content: &Content) -> Vec<&str> {
    without_numbers(content.parts.iter().map(|part| part.text.as_str()).collect())
}

fn article(content: &Content) -> Option<String> {
    let [part] = content.parts.as_slice() else { return None };
    let url = link::with_scheme(&part.text).first()?.url();
    let words = clickable::removed(&part.text);
    // a list has points of its own
    let items = words.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '-' | '•')));
    (items.count() < 3 && words.chars().count() <= INTRODUCTION_MAX).then_some(url)
}

/// The images of the whole thread, which follow the slides.
fn images(content: &Content) -> Vec<Image> {
    content.parts.iter().flat_map(|part| part.images.iter().cloned()).collect()
}

/// The most images that all of the draft's accounts take in one post. `None` if it has no accounts.
pub fn slide_limit(draft: &Draft, accounts: &[Account]) -> Option<u32> {
    receivers(draft, accounts).map(|(account, content)| image_limit(account, content)).min()
}

fn image_limit(account: &Account, content: &Content) -> u32 {
    account.rules().placed(&content.options).limit(Rule::ImagesPerPost)
}

fn room(account: &Account, content: &Content) -> usize {
    (image_limit(account, content) as usize).min(Content::IMAGES_MAX).saturating_sub(images(content).len())
}

/// The opening of the text, with every link and tag of the rest, because nobody can click one on a picture.
fn caption(content: &Content) -> String {
    let texts = texts(content);
    let opening = match texts.as_slice() {
        [post] if article(content).is_none() => post.trim().split("\n\n").next(),
        texts => texts.first().copied(),
    };
    clickable::appended(opening.unwrap_or_default().trim(), &texts)
}

impl Source {
    /// From what `only` gets, or from the base text.
    pub fn of(draft: &Draft, accounts: &[Account], only: Option<AccountId>) -> Self {
        let content = only.and_then(|account| draft.content_for(account)).unwrap_or(&draft.base);
        let parts = texts(content)
            .into_iter()
            .map(|text| clickable::removed(&style::plain(text)))
            .filter(|text| !text.is_empty())
            .collect();
        let receivers = receivers(draft, accounts).filter(|(account, _)| only.is_none_or(|only| only == account.id));
        let rooms = receivers.map(|(account, content)| u32::try_from(room(account, content)).unwrap_or(u32::MAX));
        let limits: std::collections::BTreeSet<u32> = rooms.collect();
        Self { parts, url: article(content), limits: limits.into_iter().collect() }
    }
}

impl ImageCard {
    /// Replaces the text that [`Source::of`] read with this carousel and a caption. An account with other words keeps them, and gets
    /// the slides too. Returns the accounts that have no room for the slides; they keep what they had.
    pub fn replace_text(&self, draft: &mut Draft, accounts: &[Account], only: Option<AccountId>) -> Vec<AccountId> {
        let source = only.and_then(|account| draft.content_for(account)).unwrap_or(&draft.base).clone();
        let slides = self.images(draft, accounts);
        let is_full = |(account, content): &(&Account, &Content)| {
            only.is_none_or(|only| only == account.id) && room(account, content) < slides.len()
        };
        let full: Vec<(AccountId, Content)> = receivers(draft, accounts)
            .filter(is_full)
            .map(|(account, content)| (account.id, content.clone()))
            .collect();
        change(draft, only, |content| {
            if texts(content) == texts(&source) {
                content.parts = vec![Part { text: caption(content), images: images(content), ..Part::default() }];
            }
            if let Some(first) = content.parts.first_mut() {
                first.images.splice(0..0, slides.iter().cloned());
            }
        });
        for (account, kept) in &full {
            change(draft, Some(*account), |content| content.clone_from(kept));
        }
        self.resize(draft, accounts);
        full.into_iter().map(|(account, _)| account).collect()
    }
}

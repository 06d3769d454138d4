//! The length, emoji and hashtags of a persona's posts. Code applies them, because small models ignore such wishes.

use std::collections::BTreeMap;

use domain::document::plan_memory::Preferences;

use crate::links::{is_hashtag, split_tail};
use crate::voice::is_emoji;
use crate::words::words;

/// With fewer earlier posts, the defaults apply.
const POSTS_MIN: usize = 3;
/// In characters. A source needs about this many, even if the persona's own posts are shorter.
const USUAL_LENGTH: usize = 280;
const LENGTH_MAX: usize = 600;

#[derive(Debug, Clone)]
pub struct HouseStyle {
    /// In characters.
    pub(super) length: usize,
    /// `None` leaves it to the writer.
    pub(super) emoji: Option<bool>,
    /// `None` leaves it to each network's custom.
    pub(super) hashtags: Option<bool>,
    pub(super) avoid: Vec<String>,
    /// The hashtags of earlier posts, the most used first, and whether most posts have each.
    used: Vec<(String, bool)>,
}

impl HouseStyle {
    /// `posts` are published ones: a scheduled post's hashtag may still be a secret. The preferences override them.
    pub fn learn(posts: &[&str], preferences: Preferences) -> Self {
        let is_usual = |count: usize| posts.len() >= POSTS_MIN && 2 * count >= posts.len();
        let mut lengths: Vec<usize> = posts.iter().map(|post| split_tail(post).0.chars().count()).collect();
        lengths.sort_unstable();
        let median = lengths.get(lengths.len() / 2).filter(|_| posts.len() >= POSTS_MIN).copied();
        let learned = median.unwrap_or(0).clamp(USUAL_LENGTH, LENGTH_MAX);
        let mut counts = BTreeMap::<String, (&str, usize)>::new();
        for tag in posts.iter().flat_map(|post| hashtags_of(post)) {
            counts.entry(tag.to_lowercase()).or_insert((tag, 0)).1 += 1;
        }
        let mut used: Vec<(&str, usize)> = counts.into_values().collect();
        used.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        let with_emoji = posts.iter().filter(|post| post.contains(is_emoji)).count();
        let with_hashtags = posts.iter().filter(|post| hashtags_of(post).next().is_some()).count();
        Self {
            length: preferences.characters.map_or(learned, |characters| characters as usize),
            emoji: preferences.emoji.or_else(|| is_usual(with_emoji).then_some(true)),
            hashtags: preferences.hashtags.or_else(|| is_usual(with_hashtags).then_some(true)),
            avoid: preferences.avoid,
            used: used.into_iter().map(|(tag, count)| (tag.to_owned(), is_usual(count))).collect(),
        }
    }

    /// The persona's own hashtags that suit the post, or else the one that its name makes.
    pub(super) fn hashtags_for(&self, post: &str, name: &str) -> Vec<String> {
        let words = words(post);
        let is_named = |tag: &str| {
            let tag = tag.trim_start_matches('#').to_lowercase();
            (1..=3).any(|count| words.windows(count).any(|run| run.concat() == tag))
        };
        let own = self.used.iter().filter(|(tag, is_usual)| *is_usual || is_named(tag));
        let mut tags: Vec<String> = own.map(|(tag, _)| tag.clone()).collect();
        if tags.is_empty() {
            tags.extend(as_hashtag(name));
        }
        tags
    }
}

fn hashtags_of(post: &str) -> impl Iterator<Item = &str> {
    post.split_whitespace().map(|token| token.trim_end_matches(['.', ',', '!', '?'])).filter(|token| is_hashtag(token))
}

/// "Quay bakery" becomes `#QuayBakery`. A longer phrase is no hashtag.
fn as_hashtag(name: &str) -> Option<String> {
    let parts: Vec<&str> = name.split_whitespace().collect();
    let is_name = (1..=3).contains(&parts.len()) && meaning::keywords(name, None).len() == parts.len();
    let capitalised = parts.iter().flat_map(|part| {
        let mut letters = part.chars();
        letters.next().into_iter().flat_map(char::to_uppercase).chain(letters)
    });
    Some(std::iter::once('#').chain(capitalised).collect::<String>()).filter(|tag| is_name && is_hashtag(tag))
}

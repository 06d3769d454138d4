//! Applies a [`Change`] to one text: its parts, images, cards and options.

use std::ops::Range;

use domain::post::{Card, Content, Part};

use super::Change;
use crate::screens::compose::part::card::link;

pub fn change(content: &mut Content, change: Change) -> Option<Change> {
    match change {
        Change::Text { part, text } => {
            let part = content.parts.get_mut(part)?;
            // another link, another card; without any, the card goes on standing for the one that was taken out of sight
            let of = |text: &str, card: &Card| link(text).as_ref() == Some(&card.url);
            if part.card.as_ref().is_some_and(|card| of(&part.text, card) && !of(&text, card)) && link(&text).is_some()
            {
                part.card = None;
            }
            part.text = text;
            None
        }
        Change::Split { part, at } => {
            if content.parts.len() >= Content::PARTS_MAX {
                return None;
            }
            let above = content.parts.get_mut(part)?;
            let below = at.map(|at| split(&mut above.text, at)).unwrap_or_default();
            content.parts.insert(part + 1, Part { text: below, ..Part::default() });
            follow_link(content, part..part + 2);
            None
        }
        Change::Rewrite { part, texts } => rewrite(content, part, texts),
        Change::Number(thread) => {
            let before = content.clone();
            for (part, texts) in thread.into_iter().enumerate().rev() {
                rewrite(content, part, texts);
            }
            Some(Change::Replace(before))
        }
        Change::Mend { part, text, .. } if part == content.parts.len() => {
            let before = content.clone();
            content.first_comment = text;
            Some(Change::Replace(before))
        }
        Change::Mend { part, text, .. } => rewrite(content, part, vec![text]),
        Change::InsertPart { at, part } => {
            if content.parts.len() < Content::PARTS_MAX {
                content.parts.insert(at.min(content.parts.len()), part);
            }
            None
        }
        Change::RemovePart { part } => {
            if content.parts.len() < 2 || part >= content.parts.len() {
                return None;
            }
            let removed = content.parts.remove(part);
            first_at_once(content);
            let blank = removed.text.trim().is_empty() && removed.images.is_empty();
            (!blank).then_some(Change::InsertPart { at: part, part: removed })
        }
        Change::MovePart { part, to } => {
            let parts = &mut content.parts;
            if part < parts.len() && to < parts.len() {
                let moved = parts.remove(part);
                parts.insert(to, moved);
                first_at_once(content);
            }
            None
        }
        Change::Join { part } => join(content, part),
        Change::InsertImage { part, at, image } => {
            let images = &mut content.parts.get_mut(part)?.images;
            if images.len() < Content::IMAGES_MAX {
                images.insert(at.min(images.len()), image);
            }
            None
        }
        Change::RemoveImage { part, image } => {
            let images = &mut content.parts.get_mut(part)?.images;
            if image >= images.len() {
                return None;
            }
            Some(Change::InsertImage { part, at: image, image: images.remove(image) })
        }
        Change::ReplaceImage { part, image, from, to } => {
            let images = &mut content.parts.get_mut(part)?.images;
            let stands = images.get_mut(image).filter(|image| image.media == from)?;
            let back = Change::ReplaceImage { part, image, from: to.media, to: stands.clone() };
            // what was said about it meanwhile is said about what it became
            stands.media = to.media;
            Some(back)
        }
        Change::MoveImage { part, image, up } => {
            let images = &mut content.parts.get_mut(part)?.images;
            let other = neighbour(image, up, images.len())?;
            images.swap(image, other);
            None
        }
        Change::Alt { part, image, alt } => {
            content.parts.get_mut(part)?.images.get_mut(image)?.alt = alt;
            None
        }
        Change::Alts { part, alts } => {
            let before = content.clone();
            let images = &mut content.parts.get_mut(part)?.images;
            images.iter_mut().zip(alts).for_each(|(image, alt)| image.alt = alt);
            Some(Change::Replace(before))
        }
        Change::Wait { part, seconds } => {
            content.parts.get_mut(part)?.wait_s = seconds.min(Content::WAIT_MAX_S);
            None
        }
        Change::Card { part, card } => {
            let taken = std::mem::replace(&mut content.parts.get_mut(part)?.card, card);
            taken.map(|card| Change::Card { part, card: Some(card) })
        }
        Change::MoveLink { part, text, link: moved } => {
            let before = content.clone();
            let part = content.parts.get_mut(part)?;
            part.text = text;
            if part.card.as_ref().is_some_and(|card| link(&part.text).as_ref() != Some(&card.url)) {
                part.card = None;
            }
            let comment = content.first_comment.trim_end();
            content.first_comment = if comment.is_empty() { moved } else { format!("{comment}\n{moved}") };
            Some(Change::Replace(before))
        }
        Change::CardRead { part, card, by_itself: _ } => {
            let part = content.parts.get_mut(part)?;
            if link(&part.text).as_ref() == Some(&card.url) && part.images.is_empty() {
                part.card = Some(card);
            }
            None
        }
        Change::FirstComment(text) => {
            content.first_comment = text;
            None
        }
        Change::RemoveComment => {
            let removed = std::mem::take(&mut content.first_comment);
            (!removed.trim().is_empty()).then_some(Change::FirstComment(removed))
        }
        Change::Warning(warning) => {
            content.content_warning = warning;
            None
        }
        Change::Visibility(visibility) => {
            content.visibility = visibility;
            None
        }
        Change::Language(language) => {
            content.language = language;
            None
        }
        Change::Option { network, key, value } => {
            content.options.set(network, &key, value);
            None
        }
        Change::Replace(whole) => {
            *content = whole;
            None
        }
    }
}

/// The first part has the time of the post, wherever it stood before.
fn first_at_once(content: &mut Content) {
    if let Some(first) = content.parts.first_mut() {
        first.wait_s = 0;
    }
}

/// A card goes where its link went.
fn follow_link(content: &mut Content, parts: Range<usize>) {
    let Some(card) = content.parts.get(parts.start).and_then(|part| part.card.clone()) else { return };
    let is_there = |part: &Part| link(&part.text).as_ref() == Some(&card.url);
    let Some(to) = parts.clone().find(|at| content.parts.get(*at).is_some_and(is_there)) else { return };
    if to == parts.start {
        return;
    }
    if let Some(part) = content.parts.get_mut(parts.start) {
        part.card = None;
    }
    if let Some(part) = content.parts.get_mut(to) {
        part.card.get_or_insert(card);
    }
}

/// The parts below `part` move up; undone by the whole text, because a seam cannot be found again.
fn join(content: &mut Content, part: usize) -> Option<Change> {
    let before = content.clone();
    if part == 0 || part >= content.parts.len() {
        return None;
    }
    let lower = content.parts.remove(part);
    let upper = content.parts.get_mut(part - 1)?;
    if !upper.text.trim_end().is_empty() && !lower.text.trim().is_empty() {
        upper.text.truncate(upper.text.trim_end().len());
        upper.text.push_str("\n\n");
    }
    upper.text.push_str(&lower.text);
    upper.images.extend(lower.images);
    Some(Change::Replace(before))
}

/// Undone by the whole text, as [`join`].
fn rewrite(content: &mut Content, part: usize, texts: Vec<String>) -> Option<Change> {
    let before = content.clone();
    let mut texts = texts.into_iter();
    content.parts.get_mut(part)?.text = texts.next()?;
    let mut end = part + 1;
    for text in texts {
        content.parts.insert(end, Part { text, ..Part::default() });
        end += 1;
    }
    follow_link(content, part..end);
    Some(Change::Replace(before))
}

/// Cuts `text` after `at` characters; answers the rest without the space at the seam.
fn split(text: &mut String, at: usize) -> String {
    let byte = text.char_indices().nth(at).map_or(text.len(), |(byte, _)| byte);
    let rest = text.split_off(byte).trim_start().to_owned();
    text.truncate(text.trim_end().len());
    rest
}

fn neighbour(index: usize, up: bool, length: usize) -> Option<usize> {
    let other = if up { index.checked_sub(1)? } else { index + 1 };
    (index < length && other < length).then_some(other)
}

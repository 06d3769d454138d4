//! Joins a thread into one post, for networks that have no threads.

use super::numbering::without_numbers;
use crate::post::{Content, Image, Part};

/// The parts as paragraphs of one post, without thread numbers such as "2/3". It has each file once, and the first link preview.
/// The first comment and the options stay.
///
/// `None` if it isn't a thread, or if one part can't hold all of its text or files.
pub fn joined(content: &Content) -> Option<Content> {
    if content.parts.len() < 2 {
        return None;
    }
    let texts = without_numbers(content.parts.iter().map(|part| part.text.as_str()).collect());
    let text = texts.into_iter().map(str::trim).filter(|text| !text.is_empty()).collect::<Vec<_>>().join("\n\n");
    let mut images: Vec<Image> = Vec::new();
    for image in content.parts.iter().flat_map(|part| &part.images) {
        match images.iter_mut().find(|known| known.media == image.media) {
            Some(known) if known.alt.is_empty() => known.alt.clone_from(&image.alt),
            Some(_) => {}
            None => images.push(image.clone()),
        }
    }
    let fits = text.chars().count() <= Content::TEXT_MAX && images.len() <= Content::IMAGES_MAX;
    let card = content.parts.iter().find_map(|part| part.card.clone());
    fits.then(|| Content { parts: vec![Part { text, images, wait_s: 0, card }], ..content.clone() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::MediaId;

    fn part(text: &str, images: impl IntoIterator<Item = u8>) -> Part {
        let image = |number| Image { media: MediaId::of(&[number]), alt: format!("Loaf {number}") };
        Part { text: text.into(), images: images.into_iter().map(image).collect(), ..Part::default() }
    }

    #[test]
    fn parts_become_paragraphs_without_their_numbers_and_keep_their_files() {
        let late = Part { wait_s: 60, ..part("Open 24/7", [1, 3]) };
        let parts = vec![part("Rye is back. 1/3", [1]), part("2/3", [2]), part(" From six. 3/3", []), late];
        let thread = Content { parts, first_comment: "Which one?".into(), ..Content::default() };
        let post = joined(&thread).unwrap();
        assert_eq!(post.parts, [part("Rye is back.\n\nFrom six.\n\nOpen 24/7", [1, 2, 3])]);
        assert_eq!(post.first_comment, "Which one?");
        assert_eq!(joined(&post), None);
    }

    #[test]
    fn nothing_is_dropped_to_make_it_fit() {
        let of = |parts| joined(&Content { parts, ..Content::default() });
        assert_eq!(of(vec![part("", 0..20), part("", 20..40)]), None);
        assert_eq!(of(vec![part(&"a".repeat(40_000), []); 2]), None);
    }
}

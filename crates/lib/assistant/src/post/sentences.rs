//! Splits a text into whole sentences.

/// They keep the white space after them, so they add up to the text.
pub(crate) fn split(text: &str) -> Vec<&str> {
    let starts = meaning::sentences(text).into_iter().skip(1).filter_map(|span| {
        // an emoji or a closing quotation mark belongs to the sentence before it
        let word = span.start + text.get(span.clone())?.find(char::is_alphanumeric)?;
        let (space, letter) = text.get(..word)?.char_indices().rfind(|(_, letter)| letter.is_whitespace())?;
        Some(space + letter.len_utf8())
    });
    let mut bounds: Vec<usize> = std::iter::once(0).chain(starts).chain([text.len()]).collect();
    bounds.dedup();
    bounds.iter().zip(bounds.iter().skip(1)).filter_map(|(start, end)| text.get(*start..*end)).collect()
}

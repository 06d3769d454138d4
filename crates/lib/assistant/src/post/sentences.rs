//! Editing a post by whole sentences.

/// They keep the white space after them, so they add up to the text.
pub(super) fn split(text: &str) -> Vec<&str> {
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

pub(super) fn keeping(text: &str, keep: impl Fn(&str) -> bool) -> String {
    split(text).into_iter().filter(|sentence| keep(sentence.trim())).collect::<String>().trim().to_owned()
}

/// Drops sentences from the end until it fits, first those without a price, date or number. The opening stays in any case.
pub(super) fn fitted(text: &str, fits: impl Fn(&str) -> bool) -> String {
    if fits(text) {
        return text.to_owned();
    }
    let mut sentences = split(text);
    // a title or a question needs what follows it
    let opening = if sentences.first().is_some_and(|first| first.trim_end().ends_with('.')) { 1 } else { 2 };
    while sentences.len() > opening && !fits(sentences.concat().trim_end()) {
        let plain = sentences.iter().rposition(|sentence| meaning::values(sentence, None).is_empty());
        sentences.remove(plain.filter(|at| *at >= opening).unwrap_or(sentences.len() - 1));
    }
    sentences.concat().trim_end().to_owned()
}

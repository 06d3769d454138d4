//! Links, hashtags and mentions only work in a post's text, so they stay there when the rest becomes slides.

use crate::text::{link, mention, x};

/// A lead-in of at most so many words, such as "Read more:", goes with its link.
const LEAD_IN_WORDS: usize = 3;

/// It points at a link or at the rest of a thread.
fn is_pointer(c: char) -> bool {
    matches!(c, '→' | '➡' | '⬇' | '↓' | '👉' | '👇' | '🔗' | '🧵')
}

fn without_pointers(mut text: &str) -> &str {
    let is_filler = |c: char| c.is_whitespace() || matches!(c, '\u{FE0F}' | '\u{1F3FB}'..='\u{1F3FF}');
    while let Some(rest) = text.trim_end_matches(is_filler).strip_suffix(is_pointer) {
        text = rest;
    }
    text.trim_end()
}

/// The text with a site's name where a sentence needs its link, and each link: alone, and with its lead-in.
fn take_links(text: &str) -> (String, Vec<(&str, &str)>) {
    let (mut words, mut links, mut start) = (String::new(), Vec::new(), 0);
    for range in link::with_scheme(text).into_iter().map(|link| link.range) {
        let (before, after) =
            (text.get(start..range.start).unwrap_or_default(), text.get(range.end..).unwrap_or_default());
        let mut kept = without_pointers(before).trim_end_matches([':', '：', '–', '—']).trim_end();
        let is_announced = kept != before.trim_end();
        let line = kept.rsplit('\n').next().unwrap_or_default();
        let sentence = line.rsplit(['.', '!', '?', '。']).next().unwrap_or_default().trim_start();
        let is_item = line.starts_with(|c: char| c.is_numeric() || matches!(c, '-' | '•' | '*'));
        let is_inline = before.trim_end_matches(' ') == kept;
        let is_needed = kept.ends_with(char::is_alphanumeric) && (is_inline || (is_announced && !is_item));
        let is_lead_in = is_needed && sentence.len() <= 40 && sentence.split_whitespace().count() <= LEAD_IN_WORDS;
        let from = if is_lead_in { start + kept.len() - sentence.len() } else { range.start };
        if !is_announced {
            kept = before.trim_end_matches(' ');
        }
        let unbracketed = kept.strip_suffix('(').filter(|_| after.starts_with(')'));
        words.push_str(unbracketed.map_or(kept, str::trim_end));
        if let Some(site) =
            text.get(range.clone()).and_then(|url| url.split(['/', '?', '#']).nth(2)).filter(|_| is_needed)
        {
            words.extend([if is_inline { " " } else { ": " }, site.trim_start_matches("www.")]);
        }
        start = range.end + usize::from(unbracketed.is_some());
        links.extend(text.get(range.clone()).zip(text.get(from..range.end)));
    }
    (words + text.get(start..).unwrap_or_default(), links)
}

/// Tags after a sentence go. Within one, a hashtag becomes a word and a mention stays, as the sentence needs them.
fn without_tags(line: &str) -> String {
    let is_hashtag = |word: &str| x::hashtags(word).first().is_some_and(|tag| tag.start == 0);
    let is_tag = |word: &&str| !word.ends_with(['.', '!', '?']) && (is_hashtag(word) || word.starts_with('@'));
    let words: Vec<&str> = line.split([' ', '\t', '\u{3000}']).filter(|word| !word.is_empty()).collect();
    let (sentence, tags) = words.split_at(words.iter().rposition(|word| !is_tag(word)).map_or(0, |at| at + 1));
    let is_copy = matches!(sentence, [word] if word.trim_matches(['/', ':']).eq_ignore_ascii_case("cc"));
    let is_open =
        sentence.last().is_some_and(|last| last.ends_with(|c: char| c.is_alphanumeric() || ":,&".contains(c)));
    let mut line = sentence.join(" ");
    for tag in x::hashtags(&line).into_iter().rev() {
        line.remove(tag.start);
    }
    // a single hashtag may be the sentence's last word
    for tag in tags.iter().take_while(|tag| is_open && (tags.len() == 1 || !is_hashtag(tag))) {
        line = format!("{line} {tag}");
    }
    // dots and dashes on their own lines only push hashtags out of view
    if is_copy || !line.contains(char::is_alphanumeric) { String::new() } else { without_pointers(&line).to_owned() }
}

/// What is left for the slides.
pub(super) fn removed(text: &str) -> String {
    take_links(text).0.lines().map(without_tags).collect::<Vec<_>>().join("\n").trim().to_owned()
}

fn tags(text: &str) -> impl Iterator<Item = String> {
    let hashtags = x::hashtags(text).into_iter().filter_map(|tag| text.get(tag)).map(str::to_owned);
    let unlinked = link::with_scheme(text).iter().fold(text.to_owned(), |text, link| text.replacen(link.text, "", 1));
    mention::names(&unlinked).map(|name| format!("@{name}")).collect::<Vec<_>>().into_iter().chain(hashtags)
}

/// The opening, followed by those of the texts' links, mentions and hashtags that it lacks.
pub(super) fn appended(opening: &str, texts: &[&str]) -> String {
    let mut seen: std::collections::BTreeSet<String> = tags(opening).map(|tag| tag.to_lowercase()).collect();
    seen.extend(link::with_scheme(opening).iter().map(|link| link.text.to_owned()));
    let links = texts.iter().flat_map(|text| take_links(text).1).filter(|(link, _)| seen.insert((*link).to_owned()));
    let links: Vec<&str> = links.map(|(_, announced)| announced.trim()).collect();
    let mut missing: Vec<String> =
        texts.iter().flat_map(|text| tags(text)).filter(|tag| seen.insert(tag.to_lowercase())).collect();
    missing.sort_by_key(|tag| !tag.starts_with('@'));
    let missing = missing.join(" ");
    [opening]
        .into_iter()
        .chain(links)
        .chain([missing.as_str()])
        .filter(|text| !text.is_empty())
        .collect::<Vec<_>>()
        .join("\n\n")
}

//! The links, mentions and hashtags of a text: what a model must neither lose nor invent.

use std::collections::BTreeMap;

use domain::text::link;

/// From the form that is compared to the form that was written.
pub(crate) type Found = BTreeMap<String, String>;

#[derive(Debug, Default)]
pub(crate) struct References {
    pub links: Found,
    /// Email addresses too.
    pub mentions: Found,
}

impl References {
    pub(crate) fn of(text: &str) -> Self {
        let (mut found, mut prose, mut end) = (Self::default(), String::new(), 0);
        for link in link::find(text) {
            let key = format!("{}{}", link.host.to_lowercase(), link.tail.trim_end_matches('/'));
            found.links.insert(key, link.text.to_owned());
            prose.extend([text.get(end..link.range.start).unwrap_or_default(), " "]);
            end = link.range.end;
        }
        prose.push_str(text.get(end..).unwrap_or_default());
        for token in prose.split_whitespace() {
            // not a link by our rules, but a reader could still follow it
            if token.contains("://") || token.starts_with("www.") {
                let written = token.trim_end_matches(['.', ',', '!', '?', ')']);
                found.links.insert(written.to_owned(), written.to_owned());
            } else {
                found.add_token(&token.replace('＠', "@"));
            }
        }
        found
    }

    fn add_token(&mut self, token: &str) {
        let is_of_name = |letter: char| (letter.is_alphanumeric() && letter < '\u{250}') || "@_.-".contains(letter);
        for name in token.split(|letter| !is_of_name(letter)).map(|name| name.trim_matches(['.', '-'])) {
            if name.split('@').skip(1).any(|part| !part.is_empty()) {
                self.mentions.insert(name.to_lowercase(), name.to_owned());
            }
        }
    }
}

pub(crate) fn is_hashtag(token: &str) -> bool {
    let is_of_tag = |letter: char| letter.is_alphanumeric() || letter == '_';
    token.strip_prefix('#').is_some_and(|tag| tag.chars().all(is_of_tag) && tag.chars().any(char::is_alphabetic))
}

/// Splits off the links and hashtags at the end of a post, with the white space before them. The model never sees them, and code puts
/// them back. A hashtag that finishes a sentence stays in the text.
pub(crate) fn split_tail(text: &str) -> (&str, &str) {
    let text = text.trim();
    let mut body = text;
    while let Some((before, token)) = body.rsplit_once(char::is_whitespace) {
        let is_link = link::find(token).first().is_some_and(|link| link.text == token && link.has_scheme());
        let previous = before.split_whitespace().next_back().unwrap_or_default();
        let starts_line = body.strip_suffix(token).is_some_and(|start| start.trim_end_matches(' ').ends_with('\n'));
        let in_sentence =
            previous.ends_with(char::is_alphanumeric) && !is_hashtag(previous) && !previous.contains("://");
        if !is_link && !(is_hashtag(token) && (starts_line || !in_sentence)) {
            break;
        }
        body = before.trim_end();
    }
    (body, text.strip_prefix(body).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mentions_are_found_wherever_a_network_or_a_reader_would() {
        let found = References::of("Hi,@Ada! Ask @ben@oslo.town, (＠cleo) or ada@example.com. Meet @ noon.");
        assert_eq!(
            found.mentions.into_keys().collect::<Vec<_>>(),
            ["@ada", "@ben@oslo.town", "@cleo", "ada@example.com"]
        );
        assert!(found.links.is_empty(), "{:?}", found.links);
        assert_eq!(References::of("Go to evil.com or http://10.0.0.1/x.").links.len(), 2);
    }

    #[test]
    fn the_tail_is_what_follows_the_last_sentence() {
        assert_eq!(
            split_tail("Rye is back.\n\nhttps://a.example #rye"),
            ("Rye is back.", "\n\nhttps://a.example #rye")
        );
        assert_eq!(split_tail("We love #rye #bread"), ("We love #rye", " #bread"));
        assert_eq!(split_tail("Rye is back\n#rye"), ("Rye is back", "\n#rye"));
        assert_eq!(split_tail("https://a.example"), ("https://a.example", ""));
    }
}

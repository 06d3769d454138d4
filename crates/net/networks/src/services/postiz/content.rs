//! Postiz publishes a text without `<` as it is, and treats any other as HTML.

pub(super) fn encode(text: &str) -> String {
    if !text.contains('<') {
        return text.to_owned();
    }
    // `<` is escaped twice, because for X Postiz decodes the text before it strips tags. It decodes both layers for every network
    let escaped = text.replace('<', "&lt;").replace('&', "&amp;").replace('>', "&gt;");
    format!("<p>{}</p>", escaped.replace('\n', "</p><p>"))
}

pub(super) fn decode(content: &str) -> String {
    if !content.contains('<') {
        return content.to_owned();
    }
    let lines = content.replace("</p><p", "\n<p");
    let text: String = lines.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text)).collect();
    text.replace("&nbsp;", " ").replace("&gt;", ">").replace("&amp;", "&").replace("&lt;", "<")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(120), ..ProptestConfig::default() })]
        #[test]
        fn text_never_becomes_markup_and_is_read_back(text in "([<>&;/ \né🍞]|<p>|</p>|<b>|amp){0,24}") {
            let content = super::encode(&text);
            assert!(!content.replace("<p>", "").replace("</p>", "").contains('<'));
            assert_eq!(super::decode(&content), text);
            assert!(super::decode(&text).len() <= text.len());
        }
    }
}

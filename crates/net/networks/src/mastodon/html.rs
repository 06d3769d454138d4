//! Reads the text out of the HTML that a server makes of a post, to recognise a post by its text.

/// The text of a fragment of HTML: tags out, line breaks and paragraphs as line breaks, character references decoded.
/// The result is plain text: never render it as HTML.
pub(super) fn text(html: &str) -> String {
    let mut text = String::with_capacity(html.len());
    let mut rest = html;
    while let Some(at) = rest.find(['<', '&']) {
        let (plain, special) = rest.split_at(at);
        text.push_str(plain);
        rest = match special.strip_prefix('<') {
            Some(tag) => match tag.split_once('>') {
                Some((inside, after)) => {
                    text.push_str(break_of(inside));
                    after
                }
                // a tag without end: it is text
                None => {
                    text.push('<');
                    tag
                }
            },
            None => {
                let reference = special.get(1..).unwrap_or_default();
                match decoded(reference) {
                    Some((c, after)) => {
                        text.push(c);
                        after
                    }
                    None => {
                        text.push('&');
                        reference
                    }
                }
            }
        };
    }
    text.push_str(rest);
    text
}

fn break_of(tag: &str) -> &'static str {
    let name = tag.trim_start_matches('/').split([' ', '/', '\n', '\t']).next().unwrap_or_default();
    match name.to_ascii_lowercase().as_str() {
        "br" | "p" | "div" | "li" | "blockquote" | "pre" | "ul" | "ol" => "\n",
        _ => "",
    }
}

/// The character of a reference (without its `&`), and what follows it. The names are those that servers write.
fn decoded(reference: &str) -> Option<(char, &str)> {
    let (name, after) = reference.split_once(';')?;
    Some((domain::text::compare::decode_reference(name)?, after))
}

#[cfg(test)]
mod tests {
    use domain::text::compare::{Likeness, compare};

    use super::*;

    #[test]
    fn what_servers_make_of_a_text() {
        for (html, source) in [
            ("<p>Toot!</p>", "Toot!"),
            ("<p>one<br />two</p><p>three</p>", "one\ntwo\n\nthree"),
            ("<p>a &lt;b&gt; &amp;amp; &quot;c&quot; &#39;d&#x27; &nbsp;e</p>", "a <b> &amp; \"c\" 'd'  e"),
            (
                "<p><a href=\"https://example.com/a/very/long/path\"><span class=\"invisible\">https://</span><span class=\"ellipsis\">example.com/a/very/lon</span><span class=\"invisible\">g/path</span></a> x</p>",
                "https://example.com/a/very/long/path x",
            ),
            (
                "<p>Hi <span class=\"h-card\"><a href=\"https://b.example/@ben\" class=\"u-url mention\">@<span>ben</span></a></span>, and <a href=\"x\">#<span>tag</span></a></p>",
                "Hi @ben@b.example, and #tag",
            ),
            ("<p>Grüße 👩‍👩‍👧 &unknown; &</p>", "Grüße 👩‍👩‍👧 &unknown; &"),
            ("", ""),
        ] {
            assert_eq!(compare(source, &text(html)), Likeness::Same, "{html}");
        }
    }
}

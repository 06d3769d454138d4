//! Puts linked names into a request.

use std::ops::Range;

use domain::mentions::Linked;

/// `text` with each linked name written by `link(name, id)`, and all other text by `plain`.
pub(crate) fn marked_up(
    text: &str,
    mentions: &[Linked],
    plain: impl Fn(&str) -> String,
    link: impl Fn(&str, &str) -> String,
) -> String {
    let (mut marked, mut copied) = (String::new(), 0);
    for Linked { range, id } in mentions {
        if let Some((before, name)) = text.get(copied..range.start).zip(text.get(range.clone())) {
            marked.extend([plain(before), link(name, id)]);
            copied = range.end;
        }
    }
    marked + &plain(text.get(copied..).unwrap_or_default())
}

/// Where markup can't be escaped, an invisible word joiner keeps `@[` from starting a mention.
pub(crate) fn without_markup(text: &str) -> String {
    text.replace("@[", "@\u{2060}[")
}

/// Each name with its id and its place in UTF-16 code units.
pub(crate) fn spans<'a>(
    text: &'a str,
    mentions: &'a [Linked],
) -> impl Iterator<Item = (&'a str, &'a str, Range<usize>)> {
    mentions.iter().filter_map(move |Linked { range, id }| {
        let (start, name) = (text.get(..range.start)?.encode_utf16().count(), text.get(range.clone())?);
        Some((name, id.as_str(), start..start + name.encode_utf16().count()))
    })
}

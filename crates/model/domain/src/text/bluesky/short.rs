//! Links as Bluesky shows them: short in the text, and whole in the facet that makes them links.

use std::borrow::Cow;

use unicode_segmentation::UnicodeSegmentation;

use super::{Facet, Feature, facets};
use crate::text::link;

/// Characters after the host name that are shown whole, and how many are left of more.
const PATH_MAX: usize = 15;
const PATH_KEPT: usize = 13;

/// A link as it is written into a post: without its scheme, and with the beginning of its path. A bare domain stays as it is.
///
/// The lengths are those of `toShortUrl` in the official client (bluesky-social/social-app src/lib/strings/url-helpers.ts, read
/// 2026-12-22). Unlike there, letters stay as they were typed, and nothing is cut that may be a word of the sentence.
pub fn short_link(written: &str) -> Cow<'_, str> {
    let Some(link) = link::with_scheme(written).into_iter().next().filter(|link| link.range.start == 0) else {
        return Cow::Borrowed(written);
    };
    let host = link.host.to_ascii_lowercase();
    let tail = written.get(link.range.end - link.tail.len()..).unwrap_or_default().trim_end_matches(['?', '#']);
    let tail = tail.strip_prefix('/').filter(|rest| rest.is_empty() || rest.starts_with(['?', '#'])).unwrap_or(tail);
    let start_of = |place: usize| tail.grapheme_indices(true).nth(place).map(|(at, _)| at);
    let cut = start_of(PATH_MAX).and(start_of(PATH_KEPT)).map(|cut| cut.max(link::doubtful_end(tail)));
    Cow::Owned(match cut.filter(|cut| *cut < tail.len()).and_then(|cut| tail.get(..cut)) {
        Some(kept) => format!("{host}{kept}..."),
        None => format!("{host}{tail}"),
    })
}

/// `text` as Bluesky shows it, and what of that a reader can act on.
pub fn shown(text: &str) -> (String, Vec<Facet>) {
    let offset = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
    let mut shown = String::with_capacity(text.len());
    let mut copied = 0;
    let mut facets = facets(text);
    for facet in &mut facets {
        let (Ok(start), Ok(end)) = (usize::try_from(facet.start), usize::try_from(facet.end)) else { continue };
        let (Some(before), Some(written)) = (text.get(copied..start), text.get(start..end)) else { continue };
        shown.push_str(before);
        facet.start = offset(shown.len());
        match facet.feature {
            Feature::Link { .. } => shown.push_str(&short_link(written)),
            Feature::Mention { .. } | Feature::Tag { .. } => shown.push_str(written),
        }
        facet.end = offset(shown.len());
        copied = end;
    }
    shown.push_str(text.get(copied..).unwrap_or_default());
    (shown, facets)
}

/// The text of [`shown`] alone. It is counted with every letter, and most texts have no link.
pub fn shown_text(text: &str) -> Cow<'_, str> {
    if text.contains("://") { Cow::Owned(shown(text).0) } else { Cow::Borrowed(text) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_its_server_and_the_beginning_of_its_path() {
        for (written, short) in [
            ("https://example.org/", "example.org"),
            ("https://example.org/fifteen-letter", "example.org/fifteen-letter"),
            ("https://example.org/sixteen-letters", "example.org/sixteen-lett..."),
            ("HTTP://Example.org:8080?utm_source=bluesky#top", "example.org:8080?utm_source=b..."),
            ("https://example.org/?#", "example.org"),
            ("https://bücher.example/ä", "bücher.example/ä"),
            ("example.org/a-path-that-is-long", "example.org/a-path-that-is-long"),
            ("example.org:80/a-path-that-is-long", "example.org:80/a-path-that-is-long"),
        ] {
            assert_eq!(short_link(written), short);
        }
    }

    #[test]
    fn facets_keep_the_whole_address_and_lie_where_its_short_form_stands() {
        let link = "https://example.org/bread/rye-with-seeds?utm_source=bluesky";
        let text = format!("Grüße 🥖 (https://ada.example/rye) – {link}, #Brot https://example.org");
        let (shown, facets) = shown(&text);
        assert_eq!(shown, "Grüße 🥖 (ada.example/rye) – example.org/bread/rye-wi..., #Brot example.org");
        assert_eq!(shown_text(&text), shown);
        let read = |facet: &Facet| shown.get(facet.start as usize..facet.end as usize).unwrap().to_owned();
        let acts: Vec<(String, Feature)> = facets.iter().map(|facet| (read(facet), facet.feature.clone())).collect();
        let to = |uri: &str| Feature::Link { uri: uri.to_owned() };
        assert_eq!(
            acts,
            [
                ("ada.example/rye".to_owned(), to("https://ada.example/rye")),
                ("example.org/bread/rye-wi...".to_owned(), to(link)),
                ("#Brot".to_owned(), Feature::Tag { tag: "Brot".to_owned() }),
                ("example.org".to_owned(), to("https://example.org")),
            ]
        );
    }
}

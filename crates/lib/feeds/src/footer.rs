//! Removes what blog software appends to a summary.

/// The start and the middle of the credit line that WordPress's SEO plugins add.
const CREDITS: &[(&str, &str)] = &[
    ("The post ", " appeared first on "),
    ("The post ", " first appeared on "),
    ("Der Beitrag ", " erschien zuerst auf "),
    ("L’article ", " est apparu en premier sur "),
    ("Cet article ", " est apparu en premier sur "),
    ("La entrada ", " se publicó primero en "),
    ("La entrada ", " aparece primero en "),
    ("O post ", " apareceu primeiro em "),
    ("L'articolo ", " proviene da "),
    ("Het bericht ", " verscheen eerst op "),
];
/// The texts of links to the whole article.
const MORE: &[&str] =
    &["Continue reading", "Continue Reading", "Read more", "Read More", "Weiterlesen", "Lire la suite", "Leer más"];
/// The most characters that a credit line has before the title, and between the title and the site's name.
const LEAD_MAX: usize = 16;
const MIDDLE_MAX: usize = 40;

/// `summary` without a closing "The post … appeared first on …" or "Continue reading".
pub(crate) fn strip(summary: &str, title: &str, site: &str) -> String {
    let text = without_credit(summary, title, site).unwrap_or(summary).trim_end();
    without_more(text, title).unwrap_or(text).trim_end().to_owned()
}

fn without_credit<'a>(text: &'a str, title: &str, site: &str) -> Option<&'a str> {
    let (body, last) = text.rsplit_once('\n').unwrap_or(("", text));
    let known = CREDITS.iter().find_map(|(start, middle)| {
        let is_line = last.starts_with(start) && last.contains(middle);
        // some feeds lose the line break
        let inline = text.rsplit_once(&format!("{start}{title}{middle}")).filter(|(_, rest)| !rest.contains('\n'));
        inline.map(|(before, _)| before).or((is_line && !title.is_empty()).then_some(body))
    });
    // in other languages: a line of its own with little but the title and, at its end, the site's name
    known.or_else(|| {
        let (lead, middle) = last.strip_suffix(['.', '。'])?.trim_end().strip_suffix(site)?.split_once(title)?;
        let is_short = (1..=LEAD_MAX).contains(&lead.chars().count()) && middle.chars().count() <= MIDDLE_MAX;
        (is_short && !body.is_empty() && !site.is_empty()).then_some(body)
    })
}

fn without_more<'a>(text: &'a str, title: &str) -> Option<&'a str> {
    let bare = |text: &str| text.trim_matches(|c: char| !c.is_alphanumeric()).to_owned();
    MORE.iter().find_map(|more| {
        let (before, after) = text.rsplit_once(more)?;
        let follows_text = before.trim_end_matches(' ').ends_with(['\n', '…', ']', '.', '!', '?']);
        let is_link = after != "." && ["", "on Medium", bare(title).as_str()].contains(&bare(after).as_str());
        (follows_text && is_link).then_some(before)
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::strip;

    #[test]
    fn footers_go_and_the_authors_words_stay() {
        for footer in [
            "\nThe post Rye appeared first on Harbour Bakery.",
            " The post Rye first appeared on Another Name.",
            "\nDer Beitrag Rye erschien zuerst auf Harbour Bakery.",
            "\nArtykuł Rye pochodzi z serwisu Harbour Bakery.",
            " Continue reading “Rye” →",
            " Read More »\nThe post Rye appeared first on Harbour Bakery.",
        ] {
            assert_eq!(strip(&format!("It is back…{footer}"), "Rye", "Harbour Bakery"), "It is back…");
        }
        for text in [
            "The post office sells it too.",
            "Good news.\nRye is back at Harbour Bakery.",
            "Eat well. Read more books.",
            "Eat well. Read more.",
        ] {
            assert_eq!(strip(text, "Rye", "Harbour Bakery"), text);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn only_the_end_is_removed(text in "(The post | appeared first on |Read more|[é.… \n]){0,12}", title in "é{0,2}") {
            prop_assert!(text.starts_with(&strip(&text, &title, "é")));
        }
    }
}

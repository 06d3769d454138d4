//! What only all pages together tell: how their style sheets make them look, and what they repeat.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use url::Url;

use crate::css::Sheet;
use crate::{Page, colours, links, text};

/// Style sheets that neither hide text nor colour it.
const USELESS: &str = "font awesome icon animate aos. normalize reset print lightbox fancybox magnific leaflet";
/// In bytes. A shorter line says little about its language.
const SENTENCE_MIN: usize = 60;
/// The lines of a page whose language is looked at one by one.
const SENTENCES_MAX: usize = 100;

/// The style sheets that the pages link to or that the `loaded` ones import, the most useful first.
pub fn style_sheets(pages: &[Page], loaded: &[(Url, String)]) -> Vec<Url> {
    let imports =
        loaded.iter().filter(|(_, css)| css.contains("@import")).flat_map(|(url, css)| Sheet::parse(css, url).imports);
    let linked = pages
        .iter()
        .enumerate()
        .flat_map(|(place, page)| page.all_style_sheets.iter().map(move |url| (place, url.clone())));
    let mut seen: HashSet<Url> = loaded.iter().map(|(url, _)| url.clone()).collect();
    let is_useless = |url: &Url| {
        let file = links::file_name(url).to_ascii_lowercase();
        url.as_str().contains("fonts.") || USELESS.split(' ').any(|part| file.contains(part))
    };
    let mut urls: Vec<(usize, Url)> = linked.chain(imports.map(|url| (0, url))).collect();
    urls.retain(|(_, url)| !is_useless(url) && seen.insert(url.clone()));
    urls.sort_by_key(|(place, url)| (*place > 0, !colours::is_own_style_sheet(url)));
    urls.into_iter().map(|(_, url)| url).collect()
}

/// Reads the pages again with their style sheets, drops the translated ones, and keeps each text on only one page.
///
/// The first page is the home page, and stays. A sheet's URL is the one that was asked for. `detect` names a text's language.
pub fn refine(pages: &mut Vec<Page>, style_sheets: &[(Url, String)], detect: &dyn Fn(&str) -> Option<String>) {
    let sheets: HashMap<&Url, Sheet> = style_sheets.iter().map(|(url, css)| (url, Sheet::parse(css, url))).collect();
    for page in pages.iter_mut().filter(|page| page.all_style_sheets.iter().any(|url| sheets.contains_key(url))) {
        *page = Page::styled(Arc::clone(&page.html), &page.url, &sheets);
    }
    let Some(home) = pages.first() else { return };
    let declared = links::primary(&home.language);
    let detected = detect(&sentences(home).join("\n"));
    pages.retain(|page| {
        let own = links::primary(&page.language);
        let sentences = sentences(page);
        let text = sentences.join("\n");
        let (Some(found), Some(detected)) = (detect(&text), &detected) else {
            return own == declared || own.is_empty() || declared.is_empty() || Some(own) == detected;
        };
        let is_bilingual = || {
            let same = sentences.iter().take(SENTENCES_MAX).filter(|line| detect(line).as_ref() == Some(detected));
            same.map(|line| line.len()).sum::<usize>() * 4 >= text.len()
        };
        // templates declare the wrong language, and a menu's dishes seem to be in another
        found == *detected || (own == declared && (text.len() < 5 * SENTENCE_MIN || page.is_offer() || is_bilingual()))
    });
    text::drop_repeats(&mut pages.iter_mut().map(|page| &mut page.sections).collect::<Vec<_>>());
    for page in pages {
        page.text = text::joined(&page.sections);
    }
}

fn sentences(page: &Page) -> Vec<&str> {
    page.text.lines().filter(|line| line.len() >= SENTENCE_MIN && !line.contains('|')).collect()
}

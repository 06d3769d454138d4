//! Who the business is, from all of its pages. The first page is always the home page.

use facts::page_state::PageState;
use jiff::civil::Date;

use crate::links::Subject;
use crate::name::parts;
use crate::structured::Business;
use crate::topics::without_shouting;
use crate::words::{self, HOME};
use crate::{Page, links, page_state, text};

const NAME_MAX: usize = 80;
const DESCRIPTION_MAX: usize = 400;

/// The name that most of the site's titles, labels and texts agree on, or else its domain.
pub fn name(pages: &[Page], business: &Business) -> String {
    feeds::one_line(&crate::name::choose(pages, business), NAME_MAX)
}

/// What the home page says to search engines, or else its first paragraph.
pub fn description(home: &Page, business: &Business) -> String {
    declared(home, business).unwrap_or_else(|| first_paragraph(&home.text))
}

/// As [`description`], but never a teaser. The first page is the home page.
///
/// A paragraph below one of its subheadings may be about anything, so the page about the business comes before that.
pub fn description_of_site(pages: &[Page], business: &Business) -> String {
    let Some(home) = pages.first() else { return String::new() };
    if let Some(declared) = declared(home, business) {
        return declared;
    }
    // whatever day a preview shows, it doesn't describe the business
    let state = page_state::of_pages(pages, Date::MAX).into_iter().next().unwrap_or_default();
    let text = PageState::own_words(&state.mark(&home.text));
    let own = first_paragraph(&text);
    let above = text.lines().take_while(|line| shortened(line) != own);
    let heading = above.filter_map(|line| line.strip_prefix("# ")).last();
    let is_about = |words: &str| links::subject(&words::spaced(words)) == Some(Subject::About);
    let is_introduction = heading.is_none_or(|heading| heading == home.first_heading || is_about(heading))
        || own.contains(&name(pages, business));
    let about = pages.iter().filter(|page| is_about(&links::file_name(&page.url)));
    let about = about.map(|page| first_paragraph(&page.text)).find(|text| !text.is_empty());
    about.filter(|_| own.is_empty() || !is_introduction).unwrap_or(own)
}

fn declared(home: &Page, business: &Business) -> Option<String> {
    [&home.description, &business.description].into_iter().find(|text| is_prose(text)).map(|text| shortened(text))
}

pub fn first_paragraph(text: &str) -> String {
    let is_paragraph = |line: &&str| {
        is_prose(line) && !line.starts_with(['#', '“']) && !line.contains('|') && line.contains(['.', '!', '。'])
    };
    text.lines().filter(is_paragraph).find(|line| line.len() >= 60).map(shortened).unwrap_or_default()
}

/// Not a list of keywords, a price list or a template's filler.
fn is_prose(text: &str) -> bool {
    let (words, digits) = (text.split_whitespace().count(), text.matches(char::is_numeric).count());
    let is_filler = ["lorem ipsum", "just another wordpress", "web site created using"]
        .iter()
        .any(|filler| text.to_lowercase().contains(filler));
    text.len() >= 30 && text.matches(',').count() * 2 < words && digits * 8 < text.len() && !is_filler
}

/// Cut after a sentence if possible.
fn shortened(text: &str) -> String {
    let line = feeds::one_line(text, DESCRIPTION_MAX);
    let whole = line.rsplit_once(". ").filter(|_| line.ends_with('…')).map(|(sentences, _)| format!("{sentences}."));
    whole.unwrap_or(line)
}

/// The first line of a pasted text, if it looks like a name.
pub fn name_in_text(text: &str) -> String {
    let line = text.lines().map(|line| line.trim_matches(['#', ' '])).find(|line| !line.is_empty()).unwrap_or_default();
    let name = parts(line).into_iter().next().unwrap_or_default();
    let is_name = name.split_whitespace().count() <= 6
        && !name.ends_with(['.', '!', '?'])
        && !words::has(&words::spaced(name), HOME);
    if is_name { feeds::one_line(&without_shouting(name), NAME_MAX) } else { String::new() }
}

/// A pasted text without invisible characters.
pub fn pasted(text: &str) -> String {
    // cells that are copied from a table come with tabs between them
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let lines = text.lines().map(|line| feeds::one_line(&line.trim().replace('\t', " | "), usize::MAX));
    lines.filter(|line| !text::is_notice(line)).collect::<Vec<_>>().join("\n").trim().to_owned()
}

/// What a page's fact is called: its title without the site's name, or else its heading. The first page is the home page.
pub fn title(page: &Page, pages: &[Page], name: &str) -> String {
    let home = pages.first().unwrap_or(page);
    let is_shared = pages.iter().any(|other| other.url != page.url && other.title == page.title);
    let is_own = |part: &&str| !is_shared && !home.title.contains(part) && !part.eq_ignore_ascii_case(name);
    let own = parts(&page.title).into_iter().find(is_own);
    let heading =
        Some(page.first_heading.as_str()).filter(|heading| *heading != home.first_heading && !heading.is_empty());
    match own.or(heading) {
        _ if page.url == home.url => name.to_owned(),
        Some(title) => without_shouting(title),
        None => links::file_title(&page.url),
    }
}

/// The town in the first postal address of a text: `79999 Auenfeld`, `Saltmouth SM1 4QB` or `Cedar Bluff, OR 97999`.
pub fn town(text: &str) -> String {
    let is_number = |word: &str, digits: usize| word.len() == digits && word.bytes().all(|byte| byte.is_ascii_digit());
    let is_word = |word: &&str| {
        word.starts_with(char::is_uppercase) && word.contains(char::is_lowercase) && !word.contains(char::is_numeric)
    };
    let is_code = |word: &str, lengths: std::ops::RangeInclusive<usize>| {
        lengths.contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
    };
    let in_line = |line: &str| {
        let fields: Vec<Vec<&str>> =
            line.split([',', '·', '|', '•']).map(|field| field.split_whitespace().collect()).collect();
        fields.iter().enumerate().find_map(|(at, field)| {
            let previous = at.checked_sub(1).and_then(|at| fields.get(at)).map_or(&[][..], Vec::as_slice);
            let town = match field.as_slice() {
                [state, zip, ..] if is_code(state, 2..=2) && is_number(zip.split(['-', '.']).next()?, 5) => previous,
                [zip, town @ ..] if is_number(zip.trim_start_matches("D-"), 5) => town,
                [town @ .., outward, inward]
                    if is_code(outward, 2..=4)
                        && is_code(inward, 3..=3)
                        && inward.starts_with(char::is_numeric)
                        && outward.contains(char::is_numeric) =>
                {
                    if town.is_empty() {
                        previous
                    } else {
                        town
                    }
                }
                _ => return None,
            };
            ((1..=3).contains(&town.len()) && town.first().is_some_and(is_word) && town.last().is_some_and(is_word))
                .then(|| town.join(" "))
        })
    };
    // a business without an address may still head a page "Car detailing in Gainesville, FL"
    let in_heading = |line: &str| {
        let (town, state) = line.strip_prefix("# ")?.rsplit_once(" in ")?.1.split_once(", ")?;
        let words: Vec<&str> = town.split(' ').collect();
        let is_state = state.len() == 2 && state.bytes().all(|byte| byte.is_ascii_uppercase());
        (is_state && words.len() <= 3 && words.iter().all(is_word)).then(|| town.to_owned())
    };
    let town = text.lines().find_map(in_line).or_else(|| text.lines().find_map(in_heading));
    feeds::one_line(&town.unwrap_or_default(), NAME_MAX)
}

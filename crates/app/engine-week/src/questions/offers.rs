//! What a persona offers without naming a price.

use domain::document::Typed;
use domain::document::fact::{Fact, FactKind};
use domain::document::website::Website;
use url::Url;

use super::bank::{Phrases, words};

const FACTS_MAX: usize = 40;
/// Lines of one fact.
const LINES_MAX: usize = 200;
/// Bytes of a line that may be a name, and of one that may say what is on offer.
const SHORT: usize = 60;
const SENTENCE_MAX: usize = 600;
/// Fewer names in a row are no list.
const LIST_MIN: usize = 3;

struct Finder {
    /// Headings such as "Our services".
    range: Phrases,
    no_product: Phrases,
    /// The business's description, and sentences such as "We offer baths, haircuts and nail trims."
    claims: String,
}

fn lines(fact: &Fact) -> impl Iterator<Item = &str> {
    fact.text.lines().map(str::trim).filter(|line| !line.is_empty()).take(LINES_MAX)
}

/// The items of menus and lists of services, and then whatever has a page of its own. A name may come twice.
pub(super) fn names(facts: &[Typed<Fact>]) -> Vec<String> {
    let facts = || facts.iter().filter(|fact| fact.text.kind != FactKind::Avoid).take(FACTS_MAX);
    let (offering, mut claims) = (Phrases::of("words/offering"), String::new());
    for fact in facts() {
        let is_description = fact.text.persona.map(Website::description_id) == Some(fact.id);
        let lists = lines(&fact.text).filter(|line| line.len() <= SENTENCE_MAX && line.contains(','));
        claims.extend(
            lists
                .filter(|line| is_description || offering.occur_in(&words(line)))
                .take(3)
                .flat_map(|line| [line, "\n"]),
        );
    }
    let finder = Finder { range: Phrases::of("words/range"), no_product: Phrases::of("words/no-product"), claims };
    let mut names: Vec<String> = facts().flat_map(|fact| finder.listed(&fact.text)).collect();
    names.extend(facts().filter_map(|fact| finder.page(&fact.text)));
    // a single word is often a section, such as "Starters"
    names.sort_by_key(|name| !name.contains(' '));
    names
}

impl Finder {
    fn is_range(&self, heading: &str) -> bool {
        heading.len() <= SHORT && heading.contains(char::is_alphabetic) && self.range.make_up(&words(heading))
    }

    fn name(&self, line: &str) -> Option<String> {
        if line.len() > SHORT || line.ends_with(':') || self.is_range(line) || self.no_product.occur_in(&words(line)) {
            return None;
        }
        website::topics::of_text(&format!("# {line}\n…"), "").pop()
    }

    /// Only in lower case, which leaves out places and people.
    fn is_claimed(&self, line: &str) -> bool {
        let item = format!(", {}", line.trim_start_matches(['#', '-', '*', '•', ' ']).to_lowercase());
        line.contains(char::is_alphabetic)
            && self.claims.split(&item).skip(1).any(|rest| !rest.starts_with(char::is_alphabetic))
    }

    fn listed(&self, fact: &Fact) -> Vec<String> {
        let (lines, is_menu) = (Vec::from_iter(lines(fact)), self.is_range(&fact.title));
        let is_item = |line: &str| line.len() <= SHORT && !line.starts_with('#') && !line.ends_with(['.', '!', '?']);
        let (mut found, mut heading) = (Vec::new(), "");
        for run in lines.chunk_by(|one, next| is_item(one) && is_item(next)) {
            let is_claimed = || run.iter().any(|line| line.len() <= SHORT && self.is_claimed(line));
            let is_offer = match *run {
                [line] if line.starts_with('#') => {
                    heading = line;
                    is_menu || is_claimed()
                }
                _ if run.len() < LIST_MIN => false,
                // the lines under a dish are its ingredients, and those under "Find us" an address
                _ => {
                    (is_menu
                        && heading.split_whitespace().count() <= 2
                        && (heading.is_empty() || self.name(heading).is_some()))
                        || self.is_range(heading)
                        || is_claimed()
                }
            };
            if is_offer {
                found.extend(run.iter().filter_map(|line| self.name(line)));
            }
        }
        found
    }

    /// The title of a page whose address names the same thing.
    fn page(&self, fact: &Fact) -> Option<String> {
        let url = Url::parse(&fact.source).ok()?;
        let (path, name) = (words(url.path()), self.name(&fact.title)?);
        let is_named = words(&name).iter().any(|word| word.len() > 3 && path.contains(word) && !self.is_range(word));
        (is_named && !self.no_product.occur_in(&path)).then_some(name)
    }
}

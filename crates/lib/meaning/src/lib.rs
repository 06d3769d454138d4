//! Reads the values, names, negations and promises of a text, and compares two texts by them. No model and no I/O.
//!
//! The words of each language are in `data`. A language is an ISO 639-1 code, and `None` means that it is guessed. Spans are byte
//! ranges.

mod claims;
mod compare;
mod lexicon;
mod read;
pub mod references;
pub mod sort;
mod text;
mod tokens;
mod value;

pub use claims::{Claim, claims};
pub use compare::{Change, Difference, Keep, Subject, compare, mistakes};
pub use text::Text;
pub use tokens::{is_form_of, unstyled};
pub use value::{Fact, Kind, Unit, Value};

pub type Span = std::ops::Range<usize>;

/// The values that a text states, in order. Links, mentions and hashtags have none.
pub fn values(text: &str, language: Option<&str>) -> Vec<Fact> {
    let found = Text::new(text, language).values.into_iter().filter(|found| !found.weak);
    found.map(|found| Fact { span: found.span, value: found.value }).collect()
}

pub fn sentences(text: &str) -> Vec<Span> {
    let text = Text::new(text, None);
    text.sentences().filter_map(|tokens| Some(tokens.first()?.span.start..tokens.last()?.span.end)).collect()
}

/// The lowercase stems of the words that are neither stop words nor part of a value.
pub fn keywords(text: &str, language: Option<&str>) -> Vec<(Span, String)> {
    let tokens = Text::new(text, language).tokens.into_iter();
    tokens.filter(|token| token.is_content() && !token.in_value).map(|token| (token.span, token.stem)).collect()
}

/// Where `text` says the opposite of `source`: the words of the source, and those of the text.
pub fn reversals(source: &str, text: &str, language: Option<&str>) -> Vec<(Span, Span)> {
    let found = compare::negations::compare(&Text::new(source, language), &Text::new(text, language), Keep::Nothing);
    let spans = |difference: Difference| match difference.change {
        Change::Replaced(from, to) => Some((from, to)),
        _ => None,
    };
    found.into_iter().filter_map(spans).collect()
}

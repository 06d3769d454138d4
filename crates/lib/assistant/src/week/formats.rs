//! What each format is for, and what it needs.

use domain::document::planned_draft::Format;

use super::form::Form;

/// The writer's guide, which names each [`Format`].
const FORMATS: &str = "\
Have the idea first, and then name its format. None is required.
- `offer`: one product or service, with a price only if the source has one for exactly that
- `tip`, `answer`: the material's advice, or its answer to a customer's doubt
- `person`, `behind_the_scenes`: who works there, how it is done or how it began
- `quotation`: a customer's exact words and name, never as our own
- `event`, `reminder`: a date that is still ahead, and again on the day before
- `season`: the time of year where the audience lives
- `steps`: a carousel, only if each of 3 to 5 `slides` tells something new. `card` is its cover
- `poll`: only a question that people would enjoy arguing about, never a list of services. `poll` has 2 to 4 choices \
of up to 25 characters, and `card.headline` repeats the question";

/// The short form only names the formats that need no fields of their own.
pub(super) fn guide(form: Form) -> String {
    let is_plain = |format: &&Format| !matches!(format, Format::Steps | Format::Poll);
    let names: Vec<&str> = Format::ALL.iter().filter(is_plain).map(|format| format.wire()).collect();
    match form {
        Form::Full => FORMATS.to_owned(),
        Form::Short => format!("Have the idea first, and then name its format: {}.", names.join(", ")),
    }
}

/// Accepts "Behind the scenes" and "quote" too.
pub(super) fn named(name: &str) -> Option<Format> {
    let letters = |name: &str| name.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_lowercase();
    match letters(name).as_str() {
        "quote" | "testimonial" => Some(Format::Quotation),
        "carousel" | "thread" => Some(Format::Steps),
        name => Format::ALL.iter().copied().find(|format| letters(format.wire()) == name),
    }
}

//! What each format is for, and what it needs.

use domain::document::planned_draft::Format;

/// The format, its purpose and the writer's guide to it.
pub(super) const FORMATS: [(Format, &str, &str); 11] = [
    (Format::Offer, "sells", "One product or service. Give its price only if the source has one for exactly that."),
    (Format::Tip, "teaches", "One useful piece of advice that the material gives."),
    (Format::Answer, "teaches", "A question that customers have, with the material's answer."),
    (
        Format::Steps,
        "teaches",
        "A process or a list as a carousel: `card` is the cover, and `slides` has 3 to 5 points.",
    ),
    (Format::Person, "shows", "Somebody who works there, with their name and role."),
    (
        Format::Quotation,
        "shows",
        "A customer's exact words, with their name as the source gives it. Never as our own words.",
    ),
    (Format::BehindTheScenes, "shows", "How the work is done, or how the business began."),
    (Format::Event, "invites", "An event that is still ahead, with its date."),
    (Format::Reminder, "invites", "An event again on the day before, or the opening hours."),
    (
        Format::Poll,
        "invites",
        "A question with 2 to 4 choices in `poll`, each at most 25 characters. `card.headline` repeats the question.",
    ),
    (Format::Season, "invites", "Ties the time of year where the audience lives to something in the material."),
];

/// Accepts "Behind the scenes" and "quote" too.
pub(super) fn named(name: &str) -> Option<Format> {
    let letters = |name: &str| name.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_lowercase();
    match letters(name).as_str() {
        "quote" | "testimonial" => Some(Format::Quotation),
        "carousel" | "thread" => Some(Format::Steps),
        name => Format::ALL.iter().copied().find(|format| letters(format.wire()) == name),
    }
}

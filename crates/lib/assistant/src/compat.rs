//! What only callers of earlier releases need.
#![deprecated(note = "kept for callers of earlier releases")]

/// The released name of [`crate::by_rules`].
pub mod week_plan {
    use jiff::civil::Date;

    pub use crate::by_rules::{
        Candidate, Decision, Excerpt, Learned, Photo, Photos, Recent, card, choose, current, format_of, last_day,
        learn, piece, preferences, related, shortened, topics_of,
    };

    #[deprecated(note = "use `topics_of`, which also knows the business by its name")]
    pub fn from_facts(excerpts: &[Excerpt<'_>], language: &str, day: Date) -> Vec<Candidate> {
        topics_of("", excerpts, language, day)
    }
}

//! All words of the window, in a typed catalogue: a text that one language lacks does not compile.
//!
//! Here are the texts of the frame and of the whole program. A new screen keeps its own in a [`Localized`]; older ones are listed here.

mod de;
mod delivery;
mod en;
mod frame;
mod localized;

use std::cell::Cell;

use std::fmt;

use contract::program::Language;
use contract::{ApiError, Code};
use domain::job::{JobState, Reason};
use domain::network::Network;
use domain::post::PostStatus;
use yew::prelude::*;

pub use frame::Frame;
pub use localized::{Localized, YOU, document_noun, problem};

use crate::screens;
use crate::state::keys::{Cmd, Scope};
use crate::state::rhythm::RhythmWords;
use crate::state::time::TimeWords;

/// The words of one language.
pub struct Texts {
    /// BCP 47, for `lang`.
    pub code: &'static str,
    pub time: TimeWords,
    pub rhythm: RhythmWords,
    pub frame: Frame,
    pub command: fn(Cmd) -> &'static str,
    pub scope: fn(Scope) -> &'static str,
    pub status: fn(PostStatus) -> &'static str,
    pub job_state: fn(JobState) -> &'static str,
    /// A sentence for an error; the program's own sentence in English.
    pub error: fn(&ApiError) -> String,
    /// A short name for what went wrong.
    pub error_title: fn(Code) -> &'static str,
    /// What happened to a delivery and what to do, in a sentence or two.
    pub reason: fn(&Reason, JobState, Network) -> String,
    pub many: crate::frame::many::Texts,
    pub bring: crate::frame::bring::Texts,
    pub today: screens::today::texts::Texts,
    pub calendar: screens::calendar::texts::Texts,
    pub export: screens::export::texts::Texts,
    pub import: screens::import::texts::Texts,
    pub series: screens::series::texts::Texts,
    pub trash: screens::trash::texts::Texts,
    pub delivery: delivery::Texts,
    pub queues: screens::queues::texts::Texts,
    pub comments: screens::compose::comments::texts::Texts,
    pub snippets: screens::snippets::texts::Texts,
    pub zones: screens::zones::texts::Texts,
    pub ideas: screens::ideas::texts::Texts,
    pub library: screens::library::texts::Texts,
    pub crop: screens::crop::texts::Texts,
    pub settings: screens::settings::texts::Texts,
    pub vault: screens::vault::texts::Texts,
    pub start_error: screens::start_error::texts::Texts,
    pub compose: screens::compose::texts::Texts,
    pub accounts: screens::accounts::texts::Texts,
    pub networks: screens::networks::texts::Texts,
    pub personas: screens::personas::texts::Texts,
    pub team: screens::team::texts::Texts,
    pub approvals: screens::approvals::texts::Texts,
    pub chains: screens::team::chains::texts::Texts,
    pub audit: screens::audit::texts::Texts,
}

impl fmt::Debug for Texts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Texts").field(&self.code).finish()
    }
}

/// One catalogue per language, so the address tells them apart.
impl PartialEq for Texts {
    fn eq(&self, other: &Self) -> bool {
        self.code == other.code
    }
}

pub use de::DE;
pub use en::EN;

pub fn texts(language: Language) -> &'static Texts {
    match language {
        Language::English => &EN,
        Language::German => &DE,
    }
}

/// The words of the language that is set.
#[hook]
pub fn use_texts() -> &'static Texts {
    use_context::<&'static Texts>().unwrap_or(&EN)
}

/// "1 post" or "3 posts".
pub fn counted(count: u64, one: &str, many: &str) -> String {
    if count == 1 { format!("1 {one}") } else { format!("{} {many}", grouped(count)) }
}

thread_local! {
    static THOUSANDS: Cell<char> = const { Cell::new(',') };
}

const THOUSANDS_MARK: Localized<char> = Localized { en: ',', de: '.' };

/// Sets the language of [`grouped`]. The root calls this before anything is drawn with these texts.
pub fn group_digits_for(texts: &Texts) {
    THOUSANDS.set(*THOUSANDS_MARK.get(texts));
}

/// "12,345" in the English interface, "12.345" in the German one.
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3);
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(THOUSANDS.get());
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_command_has_a_title_of_its_own_in_both_languages() {
        for texts in [&EN, &DE] {
            let titles: BTreeSet<_> = Cmd::all().map(|cmd| (cmd.scope(), (texts.command)(cmd))).collect();
            assert_eq!(titles.len(), Cmd::all().count(), "{}", texts.code);
            assert!(titles.iter().all(|(_, title)| !title.is_empty()));
        }
    }

    #[test]
    fn every_state_has_a_word_of_its_own() {
        for texts in [&EN, &DE] {
            let words: BTreeSet<_> = PostStatus::ALL.iter().map(|status| (texts.status)(*status)).collect();
            assert_eq!(words.len(), PostStatus::ALL.len(), "{}", texts.code);
        }
    }

    #[test]
    fn german_says_what_is_wrong_with_an_input_too() {
        let said = |input: contract::BadInput| (DE.error)(&input.into());
        assert!(said(contract::BadInput::TwoRuleEnds).contains("nicht beides"));
        assert!(said(contract::BadInput::EmptyTable).contains("leer"));
        assert!(said(contract::BadInput::NoFreeTime).contains("freie Zeit"));
    }

    #[test]
    fn german_sentences_agree_with_a_single_thing() {
        assert_eq!((DE.team.leave_unsent)(1), "1 Änderung kam nie beim Server an und geht verloren.");
        assert_eq!((DE.team.leave_unsent)(2), "2 Änderungen kamen nie beim Server an und gehen verloren.");
    }

    #[test]
    fn numbers_are_grouped_by_three() {
        assert_eq!(grouped(7), "7");
        assert_eq!(grouped(1_284), "1,284");
        assert_eq!(grouped(10_000_000), "10,000,000");
        group_digits_for(&DE);
        assert_eq!(counted(28_470, "Beitrag", "Beiträge"), "28.470 Beiträge");
        group_digits_for(&EN);
        assert_eq!(counted(1, "post", "posts"), "1 post");
    }
}

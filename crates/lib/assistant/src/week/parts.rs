//! A promotion's parts in the brief and in the answer.

use domain::account::Account;
use domain::promotion::Part;

use super::Week;

/// For a request that has notes, whose promotions have no slots yet.
pub(super) const NOTES_RULE: &str = " An offer or event gets several, each with its `part` and another angle: `announce` (3 days \
before it, an event 6, or at once if it has begun), `start` (its first day), `remind` (midway, or a single day's eve) and `last_call` \
(its last day's eve). A single day gets no last call, and a closure only `announce`. Each takes the place of a slot: give its own day as \
`slot`. Leave out the parts that are due after the last slot's week.";

const SLOTS_RULE: &str = "\
- Copy a slot's `part` into its post. The parts of one promotion may quote the same words, but each needs another angle and opening.";

/// Accepts "Last call" and "reminder" too.
pub(super) fn named(name: &str) -> Option<Part> {
    let letters = |name: &str| name.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_lowercase();
    let name = letters(name);
    Part::ALL.into_iter().find(|part| name.starts_with(&letters(part.wire())))
}

impl Week {
    /// It continues the line of a slot that is kept for `part`.
    pub(super) fn part_of_slot(&self, part: Part) -> String {
        let is_story = part == Part::Remind && self.accounts.iter().any(Account::takes_stories);
        let story = if is_story { ", a Story, so its card says it all" } else { "" };
        format!(", part `{}`{story}", part.wire())
    }

    pub(super) fn parts_rule(&self) -> Option<&'static str> {
        self.slots.iter().any(|slot| slot.part.is_some()).then_some(SLOTS_RULE)
    }
}

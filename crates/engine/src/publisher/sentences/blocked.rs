//! What is said about a scheduled post that can't go out.

use contract::program::Language;
use contract::upcoming::BlockedBy;

#[derive(Debug)]
pub(crate) struct Texts {
    /// What is wrong and what to do.
    pub why: fn(BlockedBy) -> &'static str,
    /// Titles of the notifications, before the post's time and at it.
    pub soon: fn(time: &str) -> String,
    pub due: &'static str,
    pub many_soon: fn(count: usize) -> String,
    pub many_due: fn(count: usize) -> String,
    pub see_today: &'static str,
}

const ENGLISH: Texts = Texts {
    why: |by| match by {
        BlockedBy::Edit => {
            "This post was edited after it was scheduled. It won’t go out until the changes are confirmed."
        }
        BlockedBy::Merge => "Two people edited the same text. It won’t go out until somebody checks the result.",
        BlockedBy::Approval => "This post isn’t approved. It won’t go out until it is.",
        BlockedBy::Account => "One of its accounts is disconnected. It won’t go out there until you reconnect it.",
        BlockedBy::Vault => "The vault is locked. This post won’t go out until you unlock it.",
        BlockedBy::Pause => "Publishing is paused. This post won’t go out until you resume.",
    },
    soon: |time| format!("A post due at {time} won’t go out"),
    due: "A post is due and can’t go out",
    many_soon: |count| format!("{count} posts due within the hour won’t go out"),
    many_due: |count| format!("{count} posts are due and can’t go out"),
    see_today: "See “Needs attention” on Today.",
};

const GERMAN: Texts = Texts {
    why: |by| match by {
        BlockedBy::Edit => {
            "Der Beitrag wurde nach dem Planen bearbeitet. Er erscheint erst, wenn die Änderungen bestätigt sind."
        }
        BlockedBy::Merge => {
            "Zwei Personen haben denselben Text bearbeitet. Er erscheint erst, wenn jemand das Ergebnis geprüft hat."
        }
        BlockedBy::Approval => "Der Beitrag ist nicht genehmigt. Er erscheint erst nach der Genehmigung.",
        BlockedBy::Account => "Eines seiner Konten ist getrennt. Dort erscheint er erst, wenn Sie es neu verbinden.",
        BlockedBy::Vault => "Der Tresor ist gesperrt. Der Beitrag erscheint erst, wenn Sie ihn entsperren.",
        BlockedBy::Pause => "Die Veröffentlichung ist pausiert. Der Beitrag erscheint erst, wenn Sie sie fortsetzen.",
    },
    soon: |time| format!("Ein Beitrag für {time} wird nicht veröffentlicht"),
    due: "Ein Beitrag ist fällig und kann nicht veröffentlicht werden",
    many_soon: |count| format!("{count} Beiträge der nächsten Stunde werden nicht veröffentlicht"),
    many_due: |count| format!("{count} Beiträge sind fällig und können nicht veröffentlicht werden"),
    see_today: "Die Gründe finden Sie unter „Heute“.",
};

pub(crate) const fn texts(language: Language) -> &'static Texts {
    match language {
        Language::English => &ENGLISH,
        Language::German => &GERMAN,
    }
}

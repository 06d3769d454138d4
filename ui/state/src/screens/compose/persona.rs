use contract::personas::PersonaView;
use domain::account::Account;
use domain::id::PersonaId;
use domain::link_tags::LinkTags;
use domain::snippet::Snippet;
use domain::speaker::Speaker;

use super::edit::Edit;

pub fn speak(
    personas: &[PersonaView],
    accounts: &[Account],
    snippets: &[Snippet],
    [before, chosen]: [Option<PersonaId>; 2],
) -> Edit {
    let speaker = |id| Speaker::of(id, personas.iter().map(|view| &view.persona), snippets);
    Edit::Persona { now: Box::new(speaker(chosen).without_removed(accounts)), before: Box::new(speaker(before)) }
}

/// As they stand in a link, one below the other where there is no room.
pub fn written(tags: &LinkTags) -> String {
    let pairs = LinkTags::NAMES.into_iter().zip(tags.values()).filter(|(_, value)| !value.trim().is_empty());
    pairs.map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" & ")
}

#[cfg(test)]
mod tests {
    use domain::people::{Persona, PersonaText};
    use jiff::Timestamp;
    use uuid::Uuid;

    use super::*;
    use crate::screens::compose::sample::{account, bluesky};

    #[test]
    fn a_persona_brings_no_account_that_was_removed() {
        let persona = |number: u128, accounts: &[u128]| {
            let accounts = accounts.iter().copied().map(account).collect();
            let persona = Persona {
                id: PersonaId::new(Uuid::from_u128(number)),
                text: PersonaText { accounts, ..PersonaText::default() },
                deleted: false,
                created_at: Timestamp::UNIX_EPOCH,
                updated_at: Timestamp::UNIX_EPOCH,
            };
            PersonaView { persona, open_posts: 0 }
        };
        let personas = [persona(1, &[1, 2]), persona(2, &[2, 3])];
        let [first, second] = [1, 2].map(|number| Some(PersonaId::new(Uuid::from_u128(number))));
        let edit = speak(&personas, &[bluesky(1), bluesky(2)], &[], [first, second]);
        let Edit::Persona { now, before } = edit else { panic!("another edit") };
        assert_eq!(
            (now.persona, now.accounts, before.accounts),
            (second, vec![account(2)], vec![account(1), account(2)])
        );
    }
}

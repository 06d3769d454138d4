//! Who speaks in a post: what a persona brings into a draft, and what leaves with the one before.

use serde::{Deserialize, Serialize};

use crate::account::Account;
use crate::id::{AccountId, PersonaId};
use crate::link_tags::LinkTags;
use crate::people::Persona;
use crate::post::{Draft, Target};
use crate::snippet::{Snippet, signed};

/// A persona with all that comes and goes with it; by default nobody, who brings nothing.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Speaker {
    pub persona: Option<PersonaId>,
    /// Where it speaks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub accounts: Vec<AccountId>,
    /// What stands below its posts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signature: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link_tags: Option<LinkTags>,
}

impl Speaker {
    /// `snippets` are all, oldest first.
    pub fn of<'a>(
        persona: Option<PersonaId>,
        personas: impl IntoIterator<Item = &'a Persona>,
        snippets: &[Snippet],
    ) -> Self {
        let text = personas.into_iter().find(|known| Some(known.id) == persona).map(|known| &known.text);
        Self {
            persona,
            accounts: text.map(|text| text.accounts.clone()).unwrap_or_default(),
            signature: Snippet::signature_of(snippets, persona).map(|own| own.text.first().to_owned()),
            link_tags: text.and_then(|text| text.link_tags.clone()),
        }
    }

    /// An account that was removed may still stand in a persona; it comes into no post. `accounts` are all.
    #[must_use]
    pub fn without_removed<'a>(mut self, accounts: impl IntoIterator<Item = &'a Account> + Clone) -> Self {
        let is_there = |id: &AccountId| accounts.clone().into_iter().any(|known| known.id == *id && !known.removed);
        self.accounts.retain(is_there);
        self
    }
}

impl Draft {
    /// `now` takes the place of whoever speaks here, whom `before` names: with its accounts, its tags and its signature. Accounts
    /// that were picked by hand stay; without a persona all do. From one persona to another, only the accounts that the post
    /// then goes to keep their planned reposts.
    pub fn speak(&mut self, now: &Speaker, before: &[Speaker]) {
        let changes_client = self.persona.zip(now.persona).is_some_and(|(old, new)| old != new);
        self.speak_keeping_reposts(now, before);
        if changes_client {
            let targets: Vec<AccountId> = self.targets.iter().map(|target| target.account).collect();
            self.replace_reposters(|account, _| targets.contains(&account).then_some(account));
        }
    }

    pub(crate) fn speak_keeping_reposts(&mut self, now: &Speaker, before: &[Speaker]) {
        let before = before.iter().find(|speaker| speaker.persona == self.persona);
        let leaves = |account: &AccountId| {
            before.is_some_and(|before| before.accounts.contains(account)) && !now.accounts.contains(account)
        };
        if now.persona.is_some() {
            self.targets.retain(|target| !leaves(&target.account));
        }
        self.persona = now.persona;
        self.link_tags.clone_from(&now.link_tags);
        resign(self, before.and_then(|before| before.signature.as_deref()), now.signature.as_deref());
        for account in &now.accounts {
            if self.targets.len() < Self::TARGETS_MAX && self.content_for(*account).is_none() {
                self.targets.push(Target { account: *account, variant: None });
            }
        }
    }
}

/// The signature takes the place of the one before, and comes below a text that is still empty.
fn resign(draft: &mut Draft, old: Option<&str>, new: Option<&str>) {
    let blank = draft.base.is_blank();
    let contents =
        std::iter::once(&mut draft.base).chain(draft.targets.iter_mut().filter_map(|target| target.variant.as_mut()));
    for (number, content) in contents.enumerate() {
        let Some(last) = content.parts.last_mut() else { continue };
        // not the end of a word that happens to be the same
        let body = old
            .and_then(|old| last.text.trim_end().strip_suffix(old))
            .filter(|body| body.is_empty() || body.ends_with(char::is_whitespace))
            .map(|body| body.trim_end().to_owned());
        match (body, new) {
            (Some(body), Some(new)) => last.text = signed(&body, new),
            (Some(body), None) => last.text = body,
            (None, Some(new)) if number == 0 && blank => last.text = signed("", new),
            (None, _) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;
    use uuid::Uuid;

    use super::*;
    use crate::people::PersonaText;
    use crate::post::Content;

    fn account(number: u128) -> AccountId {
        AccountId::new(Uuid::from_u128(number))
    }

    fn persona(number: u128) -> PersonaId {
        PersonaId::new(Uuid::from_u128(number))
    }

    fn speaker(number: u128, accounts: &[u128]) -> Speaker {
        let accounts = accounts.iter().copied().map(account).collect();
        Speaker { persona: Some(persona(number)), accounts, ..Speaker::default() }
    }

    fn post(accounts: &[u128]) -> Draft {
        let target = |number: &u128| Target { account: account(*number), variant: None };
        Draft { base: Content::text("Rye"), targets: accounts.iter().map(target).collect(), ..Draft::default() }
    }

    fn chosen(draft: &Draft) -> Vec<AccountId> {
        draft.targets.iter().map(|target| target.account).collect()
    }

    #[test]
    fn a_persona_takes_the_place_of_another_with_its_accounts_and_leaves_what_was_picked_by_hand() {
        let [bakery, careers] = [speaker(1, &[1, 2, 9]), speaker(2, &[2, 3])];
        let mut draft = post(&[9]);
        draft.speak(&bakery, &[]);
        assert_eq!(chosen(&draft), [9, 1, 2].map(account));
        draft.targets.push(Target { account: account(7), variant: None });
        let before = draft.clone();
        draft.speak(&careers, &[speaker(4, &[7]), bakery.clone()]);
        assert_eq!((draft.persona, chosen(&draft)), (Some(persona(2)), [2, 7, 3].map(account).to_vec()));
        let mut nobody = before.clone();
        nobody.speak(&Speaker::default(), &[bakery]);
        assert_eq!((nobody.persona, chosen(&nobody)), (None, chosen(&before)));
    }

    #[test]
    fn the_signature_follows_the_persona() {
        let own = Target { account: account(1), variant: Some(Content::text("own\n\n— A")) };
        let mut draft = Draft { targets: vec![own], ..Draft::default() };
        resign(&mut draft, None, Some("— A"));
        assert_eq!(draft.base.parts[0].text, "\n\n— A");
        draft.base.parts[0].text = "Rye\n\n— A\n".into();
        resign(&mut draft, Some("— A"), Some("— B"));
        assert_eq!(draft.base.parts[0].text, "Rye\n\n— B");
        assert_eq!(draft.targets[0].variant.as_ref().unwrap().parts[0].text, "own\n\n— B");
        resign(&mut draft, Some("— B"), None);
        assert_eq!(draft.base.parts[0].text, "Rye");
        resign(&mut draft, None, Some("— C"));
        assert_eq!(draft.base.parts[0].text, "Rye", "a text that somebody wrote is signed by nobody else");
    }

    #[test]
    fn what_is_not_known_brings_nothing() {
        let text = PersonaText { accounts: vec![account(1)], ..PersonaText::default() };
        let (created_at, updated_at) = (Timestamp::UNIX_EPOCH, Timestamp::UNIX_EPOCH);
        let known = Persona { id: persona(1), text, deleted: false, created_at, updated_at };
        assert_eq!(Speaker::of(Some(persona(1)), [&known], &[]), speaker(1, &[1]));
        assert_eq!(Speaker::of(Some(persona(2)), [&known], &[]), speaker(2, &[]));
        assert_eq!(Speaker::of(None, [&known], &[]), Speaker::default());
        assert_eq!(speaker(1, &[1]).without_removed(&[]), speaker(1, &[]));
    }
}

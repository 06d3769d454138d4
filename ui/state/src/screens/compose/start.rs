use std::cmp::Reverse;

use contract::accounts::AccountView;
use contract::personas::PersonaView;
use contract::program::LastUsed;
use domain::id::{AccountId, PersonaId};
use domain::people::Persona;
use domain::post::{Draft, Target};

/// With more accounts than this, a post is unlikely to be meant for all of them.
const FEW_ACCOUNTS: usize = 3;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Selection {
    pub persona: Option<PersonaId>,
    pub accounts: Vec<AccountId>,
}

/// What can be selected in this workspace.
#[derive(Debug)]
pub struct Choices {
    /// With the number of deliveries that wait for each.
    pub accounts: Vec<(AccountId, u32)>,
    /// Those that the user can write as, with the number of their open posts.
    pub personas: Vec<(Persona, u32)>,
}

impl Choices {
    pub fn new(accounts: &[AccountView], personas: &[PersonaView], reads_only: impl Fn(PersonaId) -> bool) -> Self {
        let accounts = accounts.iter().filter(|view| !view.account.removed);
        let personas = personas.iter().filter(|view| !reads_only(view.persona.id));
        Self {
            accounts: accounts.map(|view| (view.account.id, view.waiting)).collect(),
            personas: personas.map(|view| (view.persona.clone(), view.open_posts)).collect(),
        }
    }

    fn persona(&self, id: Option<PersonaId>) -> Option<&Persona> {
        self.personas.iter().map(|(persona, _)| persona).find(|persona| Some(persona.id) == id)
    }

    fn usable(&self, wanted: &[AccountId]) -> Vec<AccountId> {
        let known = wanted.iter().filter(|id| self.accounts.iter().any(|(account, _)| account == *id));
        known.take(Draft::TARGETS_MAX).copied().collect()
    }

    /// What a filter or a queue's slot means. `None` if it names nothing that can be selected.
    pub fn narrowed(&self, personas: &[PersonaId], accounts: &[AccountId]) -> Option<Selection> {
        let accounts = self.usable(accounts);
        let owns = |persona: &&Persona| accounts.iter().all(|account| persona.text.accounts.contains(account));
        let named: Vec<&Persona> = personas.iter().filter_map(|id| self.persona(Some(*id))).collect();
        let candidates: Vec<&Persona> = match named.as_slice() {
            [only] => vec![*only],
            _ if accounts.is_empty() => return None,
            _ => self.personas.iter().map(|(persona, _)| persona).filter(owns).collect(),
        };
        let [persona] = candidates.as_slice() else { return Some(Selection { persona: None, accounts }) };
        if accounts.is_empty() {
            return Some(self.of_persona(persona));
        }
        Some(Selection { persona: Some(persona.id), accounts })
    }

    fn of_persona(&self, persona: &Persona) -> Selection {
        let accounts = match (self.usable(&persona.text.accounts), self.accounts.as_slice()) {
            (own, [(only, _)]) if own.is_empty() => vec![*only],
            (own, _) => own,
        };
        Selection { persona: Some(persona.id), accounts }
    }

    /// What was used last. Before that: the busiest persona, or all of a few accounts, or the busiest account.
    pub fn usual(&self, last: &LastUsed) -> Selection {
        let accounts = self.usable(&last.accounts);
        if !accounts.is_empty() {
            let persona = last.personas.iter().copied().find(|id| self.persona(Some(*id)).is_some());
            return Selection { persona, accounts };
        }
        let rank = |(persona, open): &&(Persona, u32)| (self.usable(&persona.text.accounts).is_empty(), Reverse(*open));
        if let Some((persona, _)) = self.personas.iter().min_by_key(rank) {
            return self.of_persona(persona);
        }
        let busiest = self.accounts.iter().min_by_key(|(_, waiting)| Reverse(*waiting));
        let accounts = match busiest {
            Some((account, _)) if self.accounts.len() > FEW_ACCOUNTS => vec![*account],
            _ => self.accounts.iter().map(|(account, _)| *account).collect(),
        };
        Selection { persona: None, accounts }
    }

    pub fn draft(&self, Selection { persona, accounts }: Selection) -> Draft {
        let targets = accounts.into_iter().map(|account| Target { account, variant: None }).collect();
        let link_tags = self.persona(persona).and_then(|persona| persona.text.link_tags.clone());
        Draft { persona, targets, link_tags, ..Draft::default() }
    }

    /// `last` with `used` in place of this workspace's entries. `None` if the next post would start with that anyway, so that a
    /// user who never chooses also gets the accounts that are connected later.
    pub fn remembered(&self, last: &LastUsed, used: &Selection) -> Option<LastUsed> {
        if used.accounts.is_empty() || self.usual(last) == *used {
            return None;
        }
        let personas = last.personas.iter().copied().filter(|id| self.persona(Some(*id)).is_none());
        let accounts = last.accounts.iter().copied().filter(|id| self.usable(&[*id]).is_empty());
        Some(LastUsed {
            personas: used.persona.into_iter().chain(personas).take(LastUsed::MAX).collect(),
            accounts: used.accounts.iter().copied().chain(accounts).take(LastUsed::MAX).collect(),
        })
    }
}

#[cfg(test)]
mod tests {
    use domain::people::PersonaText;
    use jiff::Timestamp;

    use super::super::sample::account;
    use super::*;

    fn persona(number: u128) -> PersonaId {
        PersonaId::new(uuid::Uuid::from_u128(number))
    }

    /// Accounts and personas count from 1, and later ones are busier.
    fn choices(accounts: u32, personas: &[&[u128]]) -> Choices {
        let personas = (1_u32..).zip(personas).map(|(number, own)| {
            let text = PersonaText { accounts: own.iter().copied().map(account).collect(), ..PersonaText::default() };
            let at = Timestamp::UNIX_EPOCH;
            (Persona { id: persona(number.into()), text, deleted: false, created_at: at, updated_at: at }, number)
        });
        let accounts = (1..=accounts).map(|number| (account(number.into()), number));
        Choices { accounts: accounts.collect(), personas: personas.collect() }
    }

    fn selection(speaker: Option<u128>, accounts: &[u128]) -> Selection {
        Selection { persona: speaker.map(persona), accounts: accounts.iter().copied().map(account).collect() }
    }

    #[test]
    fn the_first_post_has_accounts_too() {
        let usual = |accounts, personas| choices(accounts, personas).usual(&LastUsed::default());
        assert_eq!(usual(0, &[]), Selection::default());
        assert_eq!(usual(2, &[]), selection(None, &[1, 2]));
        assert_eq!(usual(5, &[]), selection(None, &[5]));
        assert_eq!(usual(1, &[&[]]), selection(Some(1), &[1]));
        assert_eq!(usual(5, &[&[1], &[2, 3, 9], &[]]), selection(Some(2), &[2, 3]));
    }

    #[test]
    fn a_filter_selects_its_persona_or_its_accounts() {
        let choices = choices(4, &[&[1, 2], &[2, 3]]);
        assert_eq!(choices.narrowed(&[persona(1)], &[]), Some(selection(Some(1), &[1, 2])));
        assert_eq!(choices.narrowed(&[persona(1)], &[account(2)]), Some(selection(Some(1), &[2])));
        assert_eq!(choices.narrowed(&[], &[account(3)]), Some(selection(Some(2), &[3])));
        assert_eq!(choices.narrowed(&[], &[account(2)]), Some(selection(None, &[2])), "two personas have it");
        assert_eq!(choices.narrowed(&[persona(1), persona(2)], &[]), None);
        assert_eq!(choices.narrowed(&[persona(9)], &[account(9)]), None);
    }

    #[test]
    fn a_choice_is_remembered_beside_that_of_another_workspace() {
        let choices = choices(3, &[]);
        let elsewhere = LastUsed { personas: vec![persona(9)], accounts: vec![account(9)] };
        assert_eq!(choices.remembered(&elsewhere, &selection(None, &[1, 2, 3])), None);
        let first = choices.remembered(&elsewhere, &selection(None, &[1])).unwrap();
        let second = choices.remembered(&first, &selection(None, &[2])).unwrap();
        assert_eq!(second, LastUsed { personas: vec![persona(9)], accounts: vec![account(2), account(9)] });
        assert_eq!(choices.usual(&second), selection(None, &[2]));
    }
}

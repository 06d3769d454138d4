//! What a member may do in the inbox. The server and the client both ask here.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::id::{AccountId, ConversationId};
use crate::people::Persona;
use crate::scope::Scope;
use crate::team::{Member, OwnRole, Right};

/// The default allows nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Rights {
    pub inbox: bool,
    pub direct: bool,
    pub erase: bool,
    pub manage_accounts: bool,
    /// Accounts that belong to personas, none of which the member has.
    pub hidden: BTreeSet<AccountId>,
    pub view_only: BTreeSet<AccountId>,
}

impl Rights {
    /// Outside an organisation.
    pub fn all() -> Self {
        Self { inbox: true, direct: true, erase: true, manage_accounts: true, ..Self::default() }
    }

    pub fn of(member: &Member, roles: &[OwnRole], personas: &[Persona]) -> Self {
        let live = personas.iter().filter(|persona| !persona.deleted);
        let assigned: BTreeSet<&AccountId> = live.flat_map(|persona| &persona.text.accounts).collect();
        // A deleted persona still limits access to its accounts, until another persona takes them.
        let counts = |persona: &Persona, account: &AccountId| !persona.deleted || !assigned.contains(account);
        let accounts = |test: &dyn Fn(Scope) -> bool| -> BTreeSet<AccountId> {
            let chosen = personas.iter().filter(|persona| test(Scope::Persona(persona.id)));
            chosen
                .flat_map(|persona| persona.text.accounts.iter().copied().filter(move |id| counts(persona, id)))
                .collect()
        };
        let held = accounts(&|scope| member.holds(scope));
        Self {
            inbox: member.may(Right::Inbox, roles),
            direct: member.may(Right::DirectMessages, roles),
            erase: member.may(Right::Members, roles),
            manage_accounts: member.may(Right::Accounts, roles),
            hidden: &accounts(&|_| true) - &held,
            view_only: &held - &accounts(&|scope| member.holds(scope) && !member.only_sees(scope)),
        }
    }

    pub fn sees(&self, account: AccountId, conversation: Option<ConversationId>) -> bool {
        let is_direct = conversation.is_some_and(ConversationId::is_direct);
        self.inbox && !self.hidden.contains(&account) && (self.direct || !is_direct)
    }

    pub fn changes(&self, account: AccountId, conversation: Option<ConversationId>) -> bool {
        self.sees(account, conversation) && !self.view_only.contains(&account)
    }
}

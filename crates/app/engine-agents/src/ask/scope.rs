//! The personas and accounts that a question or an argument names.

use agent_tools::{Workspace, find_accounts};
use contract::analytics::Filter;
use domain::account::Account;
use domain::id::{AccountId, PersonaId};
use domain::people::Persona;

/// An empty list means all.
#[derive(Debug, Clone, Default)]
pub(super) struct Scope {
    pub personas: Vec<Persona>,
    pub accounts: Vec<Account>,
}

/// The words, with a space on both sides of each.
pub(super) fn spaced(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    format!(" {} ", Vec::from_iter(words).join(" "))
}

impl Scope {
    pub(super) fn named(workspace: &Workspace, text: &str) -> Self {
        let prose = Vec::from_iter(text.split_whitespace().filter(|word| !word.contains("://"))).join(" ");
        let (written, lower) = (spaced(&prose), spaced(&prose).to_lowercase());
        let name = |persona: &Persona| spaced(&persona.text.name).to_lowercase();
        let whole = Vec::from_iter(workspace.personas.iter().map(name).filter(|name| lower.contains(name)));
        let is_named = |persona: &&Persona| {
            let own = name(persona);
            // "Maya" for "Maya Okafor", but not "Harbour" if that fits two
            let has_part = whole.is_empty()
                && spaced(&persona.text.name).split_whitespace().filter(|word| word.len() > 3).map(spaced).any(
                    |word| {
                        let sharing =
                            workspace.personas.iter().filter(|other| name(other).contains(&word.to_lowercase()));
                        written.contains(&word) && sharing.count() == 1
                    },
                );
            let is_in_longer = whole.iter().any(|other| *other != own && other.contains(&own));
            (whole.contains(&own) && !is_in_longer) || has_part || text.contains(&persona.id.to_string())
        };
        let has_handle = |account: &&Account| {
            let handle = format!("@{}", account.profile.handle.trim_start_matches('@'));
            text.to_lowercase().contains(&handle.to_lowercase()) || text.contains(&account.id.to_string())
        };
        let has_network = |account: &&Account| match account.network.name() {
            // also an ordinary word
            "Threads" => written.contains(" Threads ") || lower == " threads ",
            "X" => lower.contains(" x ") || lower.contains(" twitter "),
            network => lower.contains(&spaced(network).to_lowercase()),
        };
        let mut accounts = Vec::from_iter(workspace.accounts.iter().filter(has_handle).cloned());
        if accounts.is_empty() {
            accounts.extend(workspace.accounts.iter().filter(has_network).cloned());
        }
        Self { personas: workspace.personas.iter().filter(is_named).cloned().collect(), accounts }
    }

    /// Of an argument, which may also name an account as the command line does.
    pub(super) fn of_argument(workspace: &Workspace, names: &str) -> Self {
        let mut scope = Self::named(workspace, names);
        let exact = find_accounts(&workspace.accounts, &Vec::from_iter(names.split(", ").map(str::to_owned)));
        if let Ok(ids) = exact
            && scope.personas.is_empty()
        {
            scope.accounts = workspace.accounts.iter().filter(|account| ids.contains(&account.id)).cloned().collect();
        }
        scope
    }

    pub(super) const fn is_all(&self) -> bool {
        self.personas.is_empty() && self.accounts.is_empty()
    }

    /// What has no persona belongs to those of its accounts.
    pub(super) fn has(&self, persona: Option<PersonaId>, accounts: &[AccountId]) -> bool {
        let owns = |named: &Persona| match persona {
            Some(persona) => persona == named.id,
            None => accounts.iter().any(|account| named.text.accounts.contains(account)),
        };
        (self.personas.is_empty() || self.personas.iter().any(owns))
            && (self.accounts.is_empty() || self.accounts.iter().any(|account| accounts.contains(&account.id)))
    }

    pub(super) fn account_ids(&self) -> Vec<AccountId> {
        self.accounts.iter().map(|account| account.id).collect()
    }

    pub(super) fn filter(&self) -> Filter {
        let persona = self.personas.first().filter(|_| self.personas.len() == 1).map(|persona| persona.id);
        Filter { persona, accounts: self.account_ids(), ..Filter::default() }
    }

    /// Such as " of Bakery on Instagram". It tells the model that the others are left out.
    pub(super) fn label(&self) -> String {
        let personas = self.personas.iter().map(|persona| persona.text.name.as_str());
        let networks = self.accounts.iter().map(|account| account.network.name());
        let parts = [(" of ", listed(personas)), (" on ", listed(networks))];
        parts.into_iter().filter(|(_, names)| !names.is_empty()).map(|(word, names)| word.to_owned() + &names).collect()
    }
}

/// Each name once.
pub(super) fn listed<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    let mut all = Vec::new();
    for name in names {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    all.join(", ")
}

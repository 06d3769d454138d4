//! The texts for a plug-in's fields, whose labels come with the account.

use domain::account::Account;
use domain::network::descriptor::TextKey;
use domain::network::options::{OptionViolation, Options};
use domain::network::plugin::{FieldKind, PluginField};

use crate::RulesTexts;

impl RulesTexts {
    /// As [`RulesTexts::described`], for any account.
    pub fn described_for(self, options: &Options, account: &Account) -> Vec<(String, String)> {
        let (network, language) = (account.network, self.root().language.code());
        let Some(destination) = account.destination() else {
            return self
                .described(options, network)
                .into_iter()
                .map(|(label, text)| (label.to_owned(), text))
                .collect();
        };
        let describe = |field: &PluginField| {
            let value = options.text(network, &field.key)?;
            let shown = match field.choices.iter().find(|(choice, _)| choice == value) {
                Some((_, label)) => label.get(language),
                None if field.kind == FieldKind::Flag && value == Options::YES => self.label(TextKey("yes")),
                None => value,
            };
            Some((field.label.get(language).to_owned(), shown.to_owned()))
        };
        destination.fields.iter().filter_map(describe).collect()
    }

    /// As [`RulesTexts::violation`], with the label of a plug-in's field in place of its key.
    pub fn violation_for(self, violation: &OptionViolation, account: &Account) -> String {
        let field = account.destination().and_then(|destination| destination.field(&violation.key));
        let key = field.map_or(violation.key.as_str(), |field| field.label.get(self.root().language.code()));
        self.violation(&OptionViolation { key: key.to_owned(), ..violation.clone() })
    }
}

//! What the user entered for a plug-in, and the tokens that came of it.

use std::collections::BTreeMap;
use std::fmt;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use url::Position;
use zeroize::Zeroize;

use crate::output::web_url;
use crate::sdk::manifest::FieldKind;
use crate::sdk::{Account, Values};
use crate::{Failure, Manifest};

const MAX_SETTING_CHARS: u32 = 4096;

/// It holds secrets, so store it only in the vault.
///
/// Settings are sorted into open and secret when they are entered, so an update of the plug-in can't declare a secret open.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Connection {
    site: Option<String>,
    settings: Values,
    account: String,
    pub(crate) data: Values,
    pub(crate) secrets: Secrets,
    /// Of the access token, in Unix seconds.
    pub(crate) expires_at: Option<i64>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Secrets {
    pub settings: Values,
    pub access_token: String,
    pub refresh_token: String,
}

impl Drop for Secrets {
    fn drop(&mut self) {
        self.settings
            .0
            .values_mut()
            .chain([&mut self.access_token, &mut self.refresh_token])
            .for_each(Zeroize::zeroize);
    }
}

impl Connection {
    pub(crate) fn new(
        manifest: &Manifest,
        site: Option<&str>,
        values: &BTreeMap<String, String>,
    ) -> Result<Self, Failure> {
        let mut connection = Self::default();
        let site = site.unwrap_or_default().trim();
        if !site.is_empty() || manifest.site.is_some() {
            let scheme = if site.contains("://") { "" } else { "https://" };
            let url = web_url(&format!("{scheme}{site}")).ok_or_else(|| Failure::Setting("site".into()))?;
            connection.site = Some(url[..Position::AfterPath].trim_end_matches('/').into());
        }
        for field in &manifest.settings {
            let value = values.get(&field.key).map_or("", |value| value.trim());
            if value.is_empty() && !field.required {
                continue;
            }
            let max_chars = field.max_length.unwrap_or(u32::MAX).min(MAX_SETTING_CHARS) as usize;
            let offered = field.choices.is_empty() || field.choices.iter().any(|choice| choice.value == value);
            if !offered || !(1..=max_chars).contains(&value.chars().count()) || value.contains(char::is_control) {
                return Err(Failure::Setting(field.key.clone()));
            }
            let secret = field.kind == FieldKind::Secret;
            let values = if secret { &mut connection.secrets.settings } else { &mut connection.settings };
            values.0.insert(field.key.clone(), value.into());
        }
        Ok(connection)
    }

    pub fn site(&self) -> Option<&str> {
        self.site.as_deref()
    }

    /// Without the secret ones.
    pub fn settings(&self) -> &Values {
        &self.settings
    }

    pub fn account(&self) -> &str {
        &self.account
    }

    #[must_use]
    pub fn for_account(&self, account: &Account) -> Self {
        Self { account: account.id.clone(), data: account.data.clone(), ..self.clone() }
    }

    pub fn expires_soon(&self, now: Timestamp) -> bool {
        self.expires_at.is_some_and(|at| at <= now.as_second() + 60)
    }

    /// A setting, secret or not.
    pub(crate) fn value(&self, key: &str) -> &str {
        self.secrets.settings.0.get(key).map_or_else(|| self.settings.get(key), String::as_str)
    }
}

impl fmt::Debug for Connection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Connection(hidden)")
    }
}

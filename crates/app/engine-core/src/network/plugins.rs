//! Plug-ins as networks: their adapters, and their entries in `list_networks`.

use contract::ApiError;
use contract::network::{Accepts, NetworkView, OptionView, SignInMethod};
use contract::plugin_accounts::{ConnectPlugin, PluginSignIn};
use contract::plugins::PluginProblem;
use domain::Mutation;
use domain::account::{Account, Health, Limits, Profile};
use domain::network::Network;
use domain::network::descriptor::{DeliveryClass, WayBack, callback_url};
use domain::network::options::Options;
use domain::network::plugin::{FieldKind, PluginField, Translated};
use networks::plugin::{PluginAdapter, describe};
use plugin_host::Plugin;
use plugin_host::sdk::manifest::{self, Auth, Delivery, Manifest, Text};

use crate::engine::Engine;
use crate::plugins::refusal;

/// Of the OAuth callback URL, which some services compare exactly.
pub const CALLBACK_PORT: u16 = 17_468;

impl Engine {
    pub fn plugin_adapter(&self, plugin: &Plugin, network: Network) -> Result<PluginAdapter, ApiError> {
        let unreachable = || refusal(PluginProblem::Unreachable, self.texts().services.unreachable(network.name()));
        Ok(PluginAdapter::new(plugin, self.ports.networks.egress().ok_or_else(unreachable)?, network))
    }

    /// Why this computer can't use the account's plug-in. `None` if it can, or needs none.
    pub async fn plugin_problem(&self, account: &Account) -> Option<String> {
        let destination = account.destination().filter(|_| !account.sample && !account.removed)?;
        let why = self.plugin(&destination.plugin).await.err()?;
        Some(why.sentence(self.texts(), account.network.name()))
    }

    /// After an update, copies the plug-in's rules and fields to the accounts that publish from here. An account that this leaves out
    /// gets them with its next check.
    pub(crate) async fn refresh_destinations(&self, manifest: &Manifest) {
        let here = crate::teams::assigned::accounts(self).await;
        for (id, account) in self.accounts().await.unwrap_or_default() {
            let Some(old) = account.destination().filter(|old| old.plugin == manifest.id) else { continue };
            let new = describe::destination(manifest, &old.site);
            if new == *old || account.health != Health::Healthy || here.as_ref().is_some_and(|here| !here.contains(&id))
            {
                continue;
            }
            let profile = Profile { limits: Limits::Plugin(Box::new(new)), ..account.profile };
            if let Err(error) =
                self.mutate(Mutation::RecordProfile { account: id, profile, ends_at: account.ends_at }).await
            {
                tracing::info!(error.code = ?error.code, "an account keeps its plug-in's old rules for now");
            }
        }
    }
}

pub fn uses_browser(manifest: &Manifest) -> bool {
    matches!(manifest.auth, Auth::Oauth2 { .. })
}

/// What the user enters to connect.
pub fn sign_in_fields(manifest: &Manifest) -> Vec<PluginField> {
    let site = manifest.site.as_ref().map(|site| manifest::Field {
        key: ConnectPlugin::SITE.to_owned(),
        label: site.label.clone(),
        hint: Text::Plain(site.example.clone()),
        kind: manifest::FieldKind::Text,
        required: true,
        max_length: None,
        choices: Vec::new(),
    });
    site.iter().chain(&manifest.settings).map(describe::field).collect()
}

/// `None` unless the plug-in is a destination.
pub fn view(manifest: &Manifest, language: &str) -> Option<NetworkView> {
    let text = |text: &Text| text.get(language).to_owned();
    Some(NetworkView {
        network: describe::network(manifest)?,
        name: manifest.name.clone(),
        publishes: true,
        sign_ins: vec![SignInMethod::Plugin],
        ways_back: Vec::from_iter(uses_browser(manifest).then_some(WayBack::Loopback)),
        delivery: Some(match manifest.destination.delivery {
            Delivery::ReadBack => DeliveryClass::ReadBack,
            Delivery::Unconfirmable => DeliveryClass::Unconfirmable,
        }),
        verified: false,
        verified_against: None,
        api_address: None,
        app: None,
        options: manifest.fields.iter().map(describe::field).map(option).collect(),
        prices: None,
        plugin: Some(PluginSignIn {
            id: manifest.id.clone(),
            description: text(&manifest.description),
            checked_against: text(&manifest.checked_against),
            guide: manifest.guide.iter().map(text).collect(),
            fields: sign_in_fields(manifest),
            callback_url: uses_browser(manifest).then(|| callback_url(CALLBACK_PORT)),
        }),
    })
}

fn option(field: PluginField) -> OptionView {
    let accepts = match field.kind {
        FieldKind::Flag => Accepts::Choice { choices: vec![Options::YES.to_owned()] },
        FieldKind::Choice => Accepts::Choice { choices: field.choices.into_iter().map(|(value, _)| value).collect() },
        _ => Accepts::Text { length: field.max_length },
    };
    let label = field.label.get(Translated::FALLBACK).to_owned();
    OptionView { key: field.key, label, accepts, required: field.required, only_with: Vec::new() }
}

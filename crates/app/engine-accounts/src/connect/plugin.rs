//! Connects accounts through a plug-in.

use std::collections::BTreeMap;
use std::sync::Arc;

use contract::accounts::{ComeBack, ConnectState};
use contract::plugin_accounts::{ConnectPlugin, PluginFlow};
use contract::plugins::PluginProblem;
use contract::{ApiError, Code};
use domain::account::SignIn;
use domain::id::AccountId;
use domain::network::Network;
use domain::network::options::Options;
use domain::network::plugin::{FieldKind, PluginField};
use engine_core::browser::way_back::WayBack;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Shared};
use engine_core::errors;
use engine_core::network::plugins::{CALLBACK_PORT, sign_in_fields, uses_browser};
use engine_core::plugins::refusal;
use networks::plugin::{PluginAdapter, describe, own_account_id};
use networks::{Adapter as _, ConnectError, SignedIn};
use plugin_host::Connection;

use super::{AccountFlows, Pending, Stage, choose, keep_account};

#[handler]
async fn connect_plugin(call: &Call, command: ConnectPlugin) -> Result<PluginFlow, ApiError> {
    let (engine, t) = (&call.engine, call.engine.texts().plugin_accounts);
    engine.may_connect()?;
    let plugin = engine.plugin(&command.plugin).await.map_err(|why| why.error(engine, &command.plugin))?;
    let manifest = plugin.manifest();
    let network = describe::network(manifest).ok_or_else(|| bad_request(t.not_a_destination(&manifest.name)))?;
    // an account keeps its network if the plug-in was renamed
    let network = match command.reconnect {
        Some(account) => {
            Some(call.engine.account(account).await?.network).filter(|known| known.is_plugin()).unwrap_or(network)
        }
        None => network,
    };
    let adapter = engine.plugin_adapter(&plugin, network)?;
    let fields = sign_in_fields(manifest);
    let failed = |error| explain(engine, &error, &manifest.name, &fields);
    let mut values = values(engine, &command, &fields)?;
    let site = values.remove(ConnectPlugin::SITE);
    let connection = Box::pin(adapter.connection(site.as_deref(), &values, engine.now())).await.map_err(failed)?;
    if uses_browser(manifest) {
        return Box::pin(open_browser(engine, adapter, connection, command.reconnect)).await;
    }
    let found = Box::pin(adapter.accounts(&connection, SignIn::AppPassword, engine.now())).await.map_err(failed)?;
    Box::pin(keep(engine, network, found, &command)).await
}

fn bad_request(sentence: String) -> ApiError {
    refusal(PluginProblem::Invalid, sentence)
}

fn values(
    engine: &Engine,
    command: &ConnectPlugin,
    fields: &[PluginField],
) -> Result<BTreeMap<String, String>, ApiError> {
    let mut values = BTreeMap::new();
    for (key, value) in command.fields.iter().filter(|(_, value)| !value.0.trim().is_empty()) {
        let value = match fields.iter().find(|field| field.key == *key) {
            Some(field) if field.kind == FieldKind::Flag && value.0 == Options::YES => "true",
            None if key != ConnectPlugin::SITE => {
                let keys: Vec<&str> = fields.iter().map(|field| field.key.as_str()).collect();
                return Err(bad_request(engine.texts().plugin_accounts.unknown_field(&keys.join(", "))));
            }
            _ => value.0.as_str(),
        };
        values.insert(key.clone(), value.to_owned());
    }
    Ok(values)
}

fn explain(engine: &Engine, error: &ConnectError, name: &str, fields: &[PluginField]) -> ApiError {
    let texts = engine.texts();
    let t = texts.plugin_accounts;
    match error {
        ConnectError::BadSetting { key } => {
            let field = fields.iter().find(|field| field.key == *key);
            let label = field.map_or(key.as_str(), |field| field.label.get(texts.language.code()));
            bad_request(t.bad_field(name, label)).with_detail(format!("fields.{key}"))
        }
        ConnectError::WrongToken => {
            ApiError { code: Code::WrongCredentials, ..refusal(PluginProblem::Failed, t.wrong_login(name)) }
        }
        ConnectError::NotAllowed { detail } => refusal(PluginProblem::Failed, t.not_connected(name, detail.as_str())),
        other => errors::connect(other),
    }
}

async fn open_browser(
    engine: &Shared,
    adapter: PluginAdapter,
    connection: Connection,
    reconnect: Option<AccountId>,
) -> Result<PluginFlow, ApiError> {
    engine.state::<AccountFlows>().cancel_waiting(|pending| pending.network.is_plugin());
    let way = match WayBack::open_at(engine, CALLBACK_PORT, false).await {
        Ok(way) => way,
        // services that follow RFC 8252 accept any port
        Err(_) => WayBack::open(engine, ComeBack::Loopback, "").await?,
    };
    let oauth = adapter
        .authorize(connection, &way.redirect, &way.secret, engine.now())
        .map_err(|error| errors::connect(&error))?;
    let flow = super::wait_for_browser(engine, way, (adapter.network(), Arc::new(adapter)), oauth, reconnect)?;
    Ok(PluginFlow {
        flow: flow.flow,
        url: flow.url,
        state: ConnectState::WaitingForBrowser { expires_at: flow.expires_at },
    })
}

async fn keep(
    engine: &Engine,
    network: Network,
    mut found: Vec<SignedIn>,
    command: &ConnectPlugin,
) -> Result<PluginFlow, ApiError> {
    if !command.accounts.iter().all(|name| found.iter().filter(|one| is_called(one, name)).count() == 1) {
        let names: Vec<&str> = found.iter().map(|one| one.profile.handle.as_str()).collect();
        return Err(bad_request(engine.texts().plugin_accounts.unknown_account(&names.join(", "))));
    }
    if !command.accounts.is_empty() && command.reconnect.is_none() {
        found.retain(|one| command.accounts.iter().any(|name| is_called(one, name)));
        for further in found.split_off(1) {
            keep_account(engine, network, further, None).await?;
        }
    }
    let flow = engine.random_number()?;
    let pending = Pending { network, reconnect: None, stage: Stage::Choosing(Vec::new()) };
    engine.state::<AccountFlows>().wait(flow, engine.random_text()?, pending, engine.sign_in_ends(), None);
    let state = choose::offer(engine, flow, network, command.reconnect, found)
        .await
        .inspect_err(|_| engine.state::<AccountFlows>().cancel(flow))?;
    engine.state::<AccountFlows>().settle(flow, state.clone());
    engine.wake.notify_one();
    Ok(PluginFlow { flow, url: String::new(), state })
}

fn is_called(account: &SignedIn, name: &str) -> bool {
    let (id, handle) = (account.profile.remote_id.as_str(), account.profile.handle.as_str());
    [id, own_account_id(id), handle, handle.trim_start_matches(['#', '@']), &account.profile.display_name]
        .contains(&name)
}

//! Calls plug-ins that are trend sources or automation steps.

use std::sync::Arc;

use contract::plugins::PluginProblem;
use contract::{ApiError, Code};
use networks::Egress;
use plugin_host::sdk::manifest::Kind;
use plugin_host::sdk::{Item, StepResult, Trend, TrendQuery};
use plugin_host::{Connection, Failure, Manifest, Plugin};

use super::{refusal, setup};
use crate::engine::Engine;

fn offline(engine: &Engine) -> ApiError {
    let sentence = engine.texts().feeds.sample();
    ApiError { plugin: Some(PluginProblem::Unreachable), ..ApiError::new(Code::SampleOnly, sentence) }
}

pub(super) fn not_in_sample(engine: &Engine) -> Result<(), ApiError> {
    if engine.sample { Err(offline(engine)) } else { Ok(()) }
}

pub(super) fn egress(engine: &Engine) -> Result<&Egress, ApiError> {
    engine.ports.networks.egress().filter(|_| !engine.sample).ok_or_else(|| offline(engine))
}

/// The code says whether trying again may help.
pub(super) fn failed(engine: &Engine, manifest: &Manifest, failure: &Failure) -> ApiError {
    let (t, name) = (engine.texts().catalogue, &manifest.name);
    let (code, sentence) = match failure {
        Failure::Setting(key) => {
            let setting = manifest.settings.iter().find(|setting| setting.key == *key).map(|setting| &setting.label);
            let site = manifest.site.as_ref().filter(|_| key == setup::SITE).map(|site| &site.label);
            let label = setting.or(site).map_or(key.as_str(), |label| label.get(engine.texts().language.code()));
            (Code::BadRequest, t.bad_setting(label))
        }
        Failure::SignIn => (Code::NetworkRefused, t.login_refused(name)),
        Failure::RateLimited(_) => (Code::RateLimited, engine.texts().feeds.rate_limited().to_owned()),
        Failure::Network(error) if error.refused_here() => {
            (Code::AddressNotAllowed, engine.texts().feeds.blocked(&error.to_string()))
        }
        Failure::Network(_) | Failure::Unavailable(_) => (Code::Unreachable, t.failed(name, &failure.to_string())),
        _ => (Code::NetworkRefused, t.failed(name, &failure.to_string())),
    };
    ApiError { plugin: Some(PluginProblem::Failed), ..ApiError::new(code, sentence) }
}

impl Engine {
    /// Fails unless the plug-in is of this kind and ready to run here.
    pub async fn ready_plugin(&self, id: &str, kind: Kind) -> Result<(Arc<Plugin>, Connection), ApiError> {
        let (plugin, connection) = Box::pin(self.plugin_with_connection(id)).await?;
        if plugin.manifest().kind != kind {
            return Err(refusal(PluginProblem::Invalid, self.texts().catalogue.wrong_kind(&plugin.manifest().name)));
        }
        Ok((plugin, connection))
    }

    /// `locale` is a language tag such as `de` or `de-at`, or empty.
    pub async fn plugin_trends(&self, id: &str, locale: &str) -> Result<Vec<Trend>, ApiError> {
        let (plugin, connection) = self.ready_plugin(id, Kind::TrendSource).await?;
        let (language, region) = locale.split_once('-').unwrap_or((locale, ""));
        let query = TrendQuery { language: language.to_owned(), region: region.to_uppercase() };
        let trends = plugin.session(egress(self)?, &connection, self.now()).trends(query).await;
        trends.map_err(|failure| failed(self, plugin.manifest(), &failure))
    }

    pub async fn plugin_step(&self, id: &str, item: Item) -> Result<StepResult, ApiError> {
        let (plugin, connection) = self.ready_plugin(id, Kind::Step).await?;
        let result = plugin.session(egress(self)?, &connection, self.now()).run_step(item).await;
        result.map_err(|failure| failed(self, plugin.manifest(), &failure))
    }
}

//! OpenRouter after its sign-in: who may see the text, and which models are free.

use serde_json::{Value, json};

use crate::endpoint::Service;
use crate::{Endpoint, Error};

pub const URL: &str = "https://openrouter.ai/api/v1";
/// Only such a variant can never start to cost. `openrouter/free` picks a model at random.
const FREE: &str = ":free";

/// Whom OpenRouter may pass a request on to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Providers {
    /// Only those that neither keep the text nor train on it.
    #[default]
    Private,
    /// Whichever the account's own privacy settings allow.
    Any,
}

impl Providers {
    pub(crate) fn preference(self) -> Option<Value> {
        // `data_collection` alone still allows a provider that keeps the text to look for abuse
        (self == Self::Private).then(|| json!({ "data_collection": "deny", "zdr": true }))
    }
}

/// A free model that sees pictures.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FreeModel {
    pub id: String,
    pub name: String,
    /// It works with [`Providers::Private`].
    pub is_private: bool,
    pub calls_tools: bool,
}

impl Endpoint {
    /// Treats the server as OpenRouter, whatever its URL. Its errors are then [`Error::DataPolicy`], [`Error::DailyLimit`] and,
    /// for a negative balance, [`Error::NoCredit`].
    ///
    /// A key that the user typed goes without this: they chose their model under their account's privacy settings, and it may
    /// have no private provider.
    #[must_use]
    pub fn with_providers(mut self, providers: Providers) -> Self {
        self.service = Service::OpenRouter(providers);
        self
    }

    /// OpenRouter's free models that see pictures, the most suitable first: private ones, and among equals those with tools.
    ///
    /// # Errors
    /// OpenRouter can't be reached, or refuses the key.
    #[boxed::boxed]
    pub async fn free_models(&self) -> Result<Vec<FreeModel>, Error> {
        Ok(free_models(&self.entries("models", "data").await?, &self.entries("endpoints/zdr", "data").await?))
    }
}

/// `private` lists the endpoints with zero data retention, each of them one model at one provider.
fn free_models(models: &[Value], private: &[Value]) -> Vec<FreeModel> {
    let private: Vec<&str> = private
        .iter()
        .filter(|endpoint| costs_nothing(endpoint))
        .filter_map(|endpoint| Some(endpoint.get("model_id")?.as_str()?.trim_end_matches(FREE)))
        .collect();
    let free = models.iter().filter(|model| costs_nothing(model)).filter_map(|model| {
        let lists = |path: &str, item: &str| {
            model.pointer(path).and_then(Value::as_array).is_some_and(|list| list.iter().any(|own| own == item))
        };
        let id = model.get("id")?.as_str()?;
        let base = id.strip_suffix(FREE)?;
        let fits = lists("/architecture/input_modalities", "image") && lists("/architecture/output_modalities", "text");
        fits.then(|| FreeModel {
            id: id.to_owned(),
            name: model.get("name").and_then(Value::as_str).unwrap_or(id).to_owned(),
            is_private: private.contains(&base),
            calls_tools: lists("/supported_parameters", "tools"),
        })
    });
    let mut free: Vec<FreeModel> = free.collect();
    // OpenRouter lists the newest first
    free.sort_by_key(|model| (!model.is_private, !model.calls_tools));
    free
}

/// Prices are decimal strings, and a missing one for pictures or requests is zero.
fn costs_nothing(entry: &Value) -> bool {
    let price = |name: &str| entry.get("pricing")?.get(name)?.as_str();
    let is_zero = |price: &str| price.parse() == Ok(0.0_f64);
    ["prompt", "completion"].into_iter().all(|name| price(name).is_some_and(is_zero))
        && ["image", "request"].into_iter().filter_map(price).all(is_zero)
}

/// The errors that only OpenRouter has. `body` is in lower case.
pub(crate) fn refusal(status: u16, body: &str) -> Option<fn(String) -> Error> {
    match status {
        402 => Some(Error::NoCredit),
        404 if body.contains("data policy") => Some(Error::DataPolicy),
        429 if body.contains("per-day") => Some(Error::DailyLimit),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn model(id: &str, price: &str, input: &str, parameter: &str) -> Value {
        json!({
            "id": id,
            "pricing": { "prompt": price, "completion": price },
            "architecture": { "input_modalities": ["text", input], "output_modalities": ["text"] },
            "supported_parameters": [parameter],
        })
    }

    #[test]
    fn only_free_models_that_see_are_listed_and_a_paid_provider_makes_none_private() {
        let models = [
            model("openrouter/free", "0", "image", "tools"),
            model("a/classifier:free", "0", "image", "seed"),
            model("a/trains:free", "0", "image", "tools"),
            model("a/trains", "0.000001", "image", "tools"),
            model("a/blind:free", "0", "file", "tools"),
            model("a/private:free", "0", "image", "seed"),
        ];
        let endpoint = |id, price| json!({ "model_id": id, "pricing": { "prompt": price, "completion": price } });
        let private =
            [endpoint("a/trains", "0.000001"), endpoint("a/private:free", "0"), endpoint("a/blind:free", "0")];
        let listed = free_models(&models, &private);
        let listed: Vec<_> = listed.iter().map(|model| (model.id.as_str(), model.is_private)).collect();
        assert_eq!(listed, [("a/private:free", true), ("a/trains:free", false), ("a/classifier:free", false)]);
    }
}

//! One step to a model: use the one that runs on this computer, download one, or paste a key.

use serde::{Deserialize, Serialize};

use crate::models::CatalogueModel;
use crate::vault::Secret;

/// What this computer offers. Searches the same ports as `find_model_servers`, and changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetModelOptions {
    /// The download should be able to describe images.
    pub vision: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelOptions {
    /// Pass its `url` and `model` to `choose_model`.
    pub running: Option<RunningModel>,
    /// The tokens of context that `running` has, if they are too few for a week.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub short_context: Option<u32>,
    /// Pass its `model.id` and `ollama` to `install_model`.
    pub download: Option<ModelDownload>,
}

/// The most suitable chat model of a server on this computer. Never one that the server relays to a cloud.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunningModel {
    /// Such as "Ollama".
    pub server: String,
    pub url: String,
    pub model: String,
}

/// The best model of the catalogue that fits this computer's memory, or else the smallest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelDownload {
    pub model: CatalogueModel,
    /// Also true if the system doesn't tell how much memory there is.
    pub fits_memory: bool,
    /// The URL of the Ollama that pulls it, where `llama-server` is missing. Otherwise empty.
    pub ollama: String,
    /// There is a program that can run it.
    pub can_run: bool,
}

/// Chooses a suitable model of the key's provider, after one short test request. Nothing changes if that fails.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ConnectProvider {
    pub key: Option<Secret>,
    /// The provider's base URL. Needed only if the key doesn't show whose it is.
    pub url: String,
    /// A number by which the request can be cancelled.
    pub job: Option<u32>,
}

/// The name of the preset that issued this key, where its form leaves no doubt.
///
/// A bare `sk-` does leave doubt, because DeepSeek, Moonshot and most proxies use it too. Mistral's older keys have no prefix.
pub fn provider_of_key(key: &str) -> Option<&'static str> {
    /// "OpenAI" in Base64, which is in the middle of each of its keys.
    const OPENAI_MARK: &str = "T3BlbkFJ";
    let key = key.trim();
    let starts = |prefixes: &[&str]| prefixes.iter().any(|prefix| key.starts_with(prefix));
    if starts(&["sk-ant-"]) {
        Some("Anthropic")
    } else if starts(&["mstrl_"]) {
        Some("Mistral")
    } else if starts(&["sk-or-v1-"]) {
        Some("OpenRouter")
    } else if starts(&["sk-proj-", "sk-svcacct-"]) || (starts(&["sk-"]) && key.contains(OPENAI_MARK)) {
        Some("OpenAI")
    } else {
        // Google has issued the second form since 2026
        starts(&["AIza", "AQ."]).then_some("Gemini")
    }
}

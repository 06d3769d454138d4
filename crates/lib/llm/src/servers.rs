//! What a server offers: its models, and on Ollama pulling another one.

use std::time::Duration;

use egress::Request;
use serde_json::{Value, json};

use crate::endpoint::Service;
use crate::listing::chat_models;
use crate::{Endpoint, Error, plan};

/// The default ports of Ollama, LM Studio and llama-server.
pub const USUAL_PORTS: [u16; 3] = [11_434, 1_234, 8_080];
/// llama-server has announced this as its next default port.
pub const NEXT_LLAMA_PORT: u16 = 9_931;
const LOCAL_TIMEOUT: Duration = Duration::from_secs(3);
/// Ollama is silent while it verifies a large file.
const PULL_TIMEOUT: Duration = Duration::from_secs(5 * 60);
const LIST_MAX: usize = 16 * 1024 * 1024;
const LINE_MAX: usize = 64 * 1024;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Ollama,
    LmStudio,
    LlamaServer,
    Other,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Listing {
    pub kind: Kind,
    /// Those that can chat, the most suitable first, each with whether it runs on this computer.
    pub models: Vec<(String, bool)>,
}

impl Endpoint {
    /// # Errors
    /// The server can't be reached, refuses the key or isn't OpenAI-compatible.
    #[boxed::boxed]
    pub async fn list(&self) -> Result<Listing, Error> {
        if self.service == Service::Plan {
            let entries = self.entries("models", "models").await?;
            let models = plan::models(&entries).map(|name| (name.to_owned(), false));
            return Ok(Listing { kind: Kind::Other, models: models.collect() });
        }
        let entries = self.entries("models", "data").await?;
        let owner = entries.first().and_then(|entry| entry.get("owned_by")?.as_str());
        let tags = self.tags().await.unwrap_or_default();
        let kind = match owner {
            Some("llamacpp") => Kind::LlamaServer,
            Some("organization_owner") => Kind::LmStudio,
            Some("library") => Kind::Ollama,
            _ if tags.is_some() => Kind::Ollama,
            _ => Kind::Other,
        };
        let tags = tags.unwrap_or_default();
        let models =
            chat_models(&entries, &tags).into_iter().map(|name| (name.to_owned(), self.runs_here(name, &tags)));
        Ok(Listing { kind, models: models.collect() })
    }

    /// The list that `path` answers in `field`.
    #[boxed::boxed]
    pub(crate) async fn entries(&self, path: &str, field: &str) -> Result<Vec<Value>, Error> {
        let request = Request::get(self.at(path)).max_response_bytes(LIST_MAX);
        let request = if self.is_loopback() { request.timeout(LOCAL_TIMEOUT).fresh_connection() } else { request };
        let response = self.egress.send(self.signed_for_listing(request)).await?;
        if !response.is_success() {
            return Err(self.refusal(response.status, &response.text()));
        }
        match response.json::<Value>()?.get_mut(field).map(Value::take) {
            Some(Value::Array(entries)) => Ok(entries),
            // Ollama without a model answers `null`
            Some(_) => Ok(Vec::new()),
            None => Err(Error::BadAnswer(format!("the list has no `{field}`"))),
        }
    }

    /// Whether prompts for this model stay on this computer, as far as its server tells.
    ///
    /// # Errors
    /// The server is on this computer and doesn't answer.
    #[boxed::boxed]
    pub async fn is_local(&self, model: &str) -> Result<bool, Error> {
        Ok(self.is_loopback() && self.runs_here(model, &self.tags().await?.unwrap_or_default()))
    }

    /// Ollama passes some models on to its cloud.
    fn runs_here(&self, model: &str, tags: &[Value]) -> bool {
        let model = model.to_lowercase();
        let is_relayed = |tag: &Value| {
            let text = |name: &str| tag.get(name).and_then(Value::as_str).unwrap_or_default().to_lowercase();
            !text("remote_host").is_empty() && (text("name") == model || text("name") == format!("{model}:latest"))
        };
        let is_cloud = self.is_provider() || model.ends_with("-cloud") || model.ends_with(":cloud");
        self.is_loopback() && !is_cloud && !tags.iter().any(is_relayed)
    }

    /// Ollama's own list of models. `None` from another server.
    async fn tags(&self) -> Result<Option<Vec<Value>>, Error> {
        if self.is_provider() {
            return Ok(None);
        }
        let request = Request::get(self.at_root("api/tags")).timeout(LOCAL_TIMEOUT).fresh_connection();
        // on another computer, this path may belong to someone other than the key's URL
        let request = if self.is_loopback() { self.signed(request) } else { request };
        let tags: Value = self.egress.send(request).await?.json().unwrap_or_default();
        Ok(tags.get("models").and_then(Value::as_array).cloned())
    }

    /// Lets Ollama download a model. `on_progress` gets the bytes that are done and the total of the current file.
    ///
    /// # Errors
    /// Ollama reports an error, or stops before it reports success.
    pub async fn pull(&self, model: &str, mut on_progress: impl FnMut(u64, u64) + Send) -> Result<(), Error> {
        self.pull_model(model, &mut on_progress).await
    }

    #[boxed::boxed]
    async fn pull_model(&self, model: &str, on_progress: crate::download::Progress<'_>) -> Result<(), Error> {
        let request = Request::post(self.at_root("api/pull")).json(&json!({ "model": model }));
        let mut stream = self.egress.stream(request.timeout(PULL_TIMEOUT).fresh_connection()).await?;
        let mut line = Vec::new();
        loop {
            let chunk = stream.next().await.map_err(|error| Error::Download(error.to_string()))?;
            // the last line may have no line break
            for piece in chunk.as_deref().unwrap_or(b"\n").split_inclusive(|byte| *byte == b'\n') {
                line.extend_from_slice(piece);
                if line.len() > LINE_MAX {
                    return Err(Error::BadAnswer("a line of progress is too long".to_owned()));
                }
                if !line.ends_with(b"\n") {
                    continue;
                }
                let report: Value = serde_json::from_slice(&std::mem::take(&mut line)).unwrap_or_default();
                let (text, number) = (|name| report.get(name)?.as_str(), |name| report.get(name)?.as_u64());
                if let Some(error) = text("error") {
                    return Err(Error::Download(error.chars().take(500).collect()));
                }
                if text("status") == Some("success") {
                    return Ok(());
                }
                if let Some(total) = number("total") {
                    on_progress(number("completed").unwrap_or(0), total);
                }
            }
            if chunk.is_none() {
                return Err(Error::Download(format!("HTTP {}: the pull ended without success", stream.status())));
            }
        }
    }
}

//! How many tokens a self-hosted server gives a model. That is often far less than the model could take.

use std::time::Duration;

use egress::Request;
use serde_json::{Value, json};

use crate::Endpoint;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);
const TOTAL_TIMEOUT: Duration = Duration::from_secs(5);
/// Ollama's default with less than 24 GiB of video memory. No request tells its default before a model is loaded.
const OLLAMA_DEFAULT: u32 = 4_096;

impl Endpoint {
    /// The tokens that a prompt and its answer may have together on llama-server, Ollama, LM Studio or vLLM.
    ///
    /// `None` for a hosted provider, and if the server doesn't say. It loads no model, and only a loaded model's context is certain:
    /// for another one, Ollama counts with its smallest default, and LM Studio and llama-server's router don't say.
    #[boxed::boxed]
    pub async fn context_tokens(&self, model: &str) -> Option<u32> {
        if self.is_provider() {
            return None;
        }
        tokio::time::timeout(TOTAL_TIMEOUT, self.any_context(model)).await.ok()?
    }

    /// Has Ollama load a model that it isn't running, so that it can tell its context. Returns whether it did.
    #[boxed::boxed]
    pub async fn load(&self, model: &str, timeout: Duration) -> bool {
        let running = self.root_reply(Request::get(self.at_root("api/ps"))).await;
        if running.is_none_or(|running| running.get("models").is_none() || loaded(&running, model).is_some()) {
            return false;
        }
        // a request without a prompt only loads the model
        let request = Request::post(self.at_root("api/generate")).json(&json!({ "model": model }));
        let request = if self.is_loopback() { self.signed(request) } else { request };
        self.egress.send(request.timeout(timeout).fresh_connection()).await.is_ok_and(|response| response.is_success())
    }

    async fn any_context(&self, model: &str) -> Option<u32> {
        let listed = self.json_reply(self.signed_for_listing(Request::get(self.at("models")))).await?;
        let entry = |id: &str| items(&listed, "data").find(|entry| text(entry, "id") == Some(id));
        let first = items(&listed, "data").next()?;
        match text(first, "owned_by") {
            Some("llamacpp") => {
                // with a single model, it answers to any name
                let only = items(&listed, "data").nth(1).is_none().then_some(first);
                let stated = entry(model).or(only).and_then(|entry| tokens(entry, "/meta/n_ctx"));
                if stated.is_some() { stated } else { self.llama_context(model).await }
            }
            Some("organization_owner") => self.lm_studio_context(model).await,
            Some("vllm") => {
                // a LoRA adapter has the context of its parent
                let own = entry(model)?;
                tokens(own, "/max_model_len").or_else(|| tokens(entry(text(own, "parent")?)?, "/max_model_len"))
            }
            // Ollama gives a model's publisher as its owner
            _ => self.ollama_context(model).await,
        }
    }

    /// One slot's share of the context. Without `autoload`, a router would load the model to answer.
    async fn llama_context(&self, model: &str) -> Option<u32> {
        let request = Request::get(self.at_root("props")).query("model", model).query("autoload", "false");
        tokens(&self.root_reply(request).await?, "/default_generation_settings/n_ctx")
    }

    /// Versions before 0.4 have only `api/v0`.
    async fn lm_studio_context(&self, model: &str) -> Option<u32> {
        let listed = self.root_reply(Request::get(self.at_root("api/v1/models"))).await;
        let Some(listed) = listed.filter(|listed| listed.get("models").is_some()) else {
            let listed = self.root_reply(Request::get(self.at_root("api/v0/models"))).await?;
            let entry = items(&listed, "data").find(|entry| text(entry, "id") == Some(model))?;
            return tokens(entry, "/loaded_context_length");
        };
        let context = |instance| tokens(instance, "/config/context_length");
        let mut instances = items(&listed, "models").flat_map(|entry| items(entry, "loaded_instances"));
        if let Some(instance) = instances.find(|instance| text(instance, "id") == Some(model)) {
            return context(instance);
        }
        let entry = items(&listed, "models").find(|entry| text(entry, "key") == Some(model))?;
        items(entry, "loaded_instances").filter_map(context).min()
    }

    /// Ollama cuts a longer prompt without an error, and its OpenAI-compatible API can't ask for a larger context.
    async fn ollama_context(&self, model: &str) -> Option<u32> {
        let running = self.root_reply(Request::get(self.at_root("api/ps"))).await?;
        running.get("models")?;
        let show = Request::post(self.at_root("api/show")).json(&json!({ "model": model }));
        let shown = self.root_reply(show).await?;
        let name = model.to_lowercase();
        let is_relayed = text(&shown, "remote_host").is_some_and(|host| !host.is_empty());
        if is_relayed || name.ends_with("-cloud") || name.ends_with(":cloud") {
            return None;
        }
        let loaded = loaded(&running, model).and_then(|entry| tokens(entry, "/context_length"));
        // the model's own setting comes first, because Ollama reloads a model that another program loaded with another context
        let context = text(&shown, "parameters").and_then(num_ctx).or(loaded).unwrap_or(OLLAMA_DEFAULT);
        let trained = shown.get("model_info").and_then(|info| {
            let architecture = text(info, "general.architecture")?;
            tokens(info, &format!("/{architecture}.context_length"))
        });
        Some(trained.map_or(context, |trained| trained.min(context)))
    }

    /// For a path outside the OpenAI API. On another computer, it may belong to someone other than the key's URL.
    async fn root_reply(&self, request: Request) -> Option<Value> {
        self.json_reply(if self.is_loopback() { self.signed(request) } else { request }).await
    }

    async fn json_reply(&self, request: Request) -> Option<Value> {
        let response = self.egress.send(request.timeout(REQUEST_TIMEOUT).fresh_connection()).await.ok()?;
        if response.is_success() { response.json().ok() } else { None }
    }
}

/// The model's entry among those that Ollama is running.
fn loaded<'a>(running: &'a Value, model: &str) -> Option<&'a Value> {
    let names = [format!("{model}:latest").to_lowercase(), model.to_lowercase()];
    items(running, "models").find(|entry| text(entry, "name").is_some_and(|name| names.contains(&name.to_lowercase())))
}

/// Reads Ollama's parameters, which have a name and a value on each line. It writes a large number as `1.048576e+06`.
fn num_ctx(parameters: &str) -> Option<u32> {
    let value: f64 = parameters.lines().find_map(|line| line.strip_prefix("num_ctx "))?.trim().parse().ok()?;
    (1.0..=f64::from(u32::MAX)).contains(&value).then_some(value as u32)
}

fn items<'a>(value: &'a Value, name: &str) -> std::slice::Iter<'a, Value> {
    value.get(name).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default().iter()
}

fn text<'a>(value: &'a Value, name: &str) -> Option<&'a str> {
    value.get(name)?.as_str()
}

/// Servers write 0 where they don't know.
fn tokens(value: &Value, pointer: &str) -> Option<u32> {
    u32::try_from(value.pointer(pointer)?.as_u64()?).ok().filter(|tokens| *tokens > 0)
}

#[cfg(test)]
mod tests;

//! HTTP requests, which Sendoff checks and sends.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::abi::{self, HostCall};
use crate::{Error, Media, Result, Values};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "UPPERCASE")]
pub enum Method {
    Get,
    Post,
    Put,
    Patch,
    Delete,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[must_use]
pub struct Request {
    pub method: Method,
    /// A whole URL, or a path that starts with `/` and is appended to [`Context::site`](crate::Context::site).
    pub url: String,
    #[serde(default)]
    pub headers: Values,
    #[serde(default)]
    pub body: Body,
    /// Sent without the login.
    #[serde(default)]
    pub anonymous: bool,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Body {
    #[default]
    Empty,
    Json(Value),
    Form(Vec<(String, String)>),
    /// `text/plain`, unless a `content-type` header says otherwise.
    Text(String),
    /// A [`Media::handle`].
    File(usize),
    Multipart(Vec<Part>),
}

/// A named part of a multipart form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Part {
    Text(String, String),
    File(String, usize),
}

impl Part {
    pub fn text(name: &str, value: &str) -> Self {
        Self::Text(name.into(), value.into())
    }

    pub fn file(name: &str, media: &Media) -> Self {
        Self::File(name.into(), media.handle)
    }
}

impl Request {
    pub fn new(method: Method, url: impl Into<String>) -> Self {
        Self { method, url: url.into(), headers: Values::default(), body: Body::Empty, anonymous: false }
    }

    pub fn get(url: impl Into<String>) -> Self {
        Self::new(Method::Get, url)
    }

    pub fn post(url: impl Into<String>) -> Self {
        Self::new(Method::Post, url)
    }

    pub fn put(url: impl Into<String>) -> Self {
        Self::new(Method::Put, url)
    }

    pub fn delete(url: impl Into<String>) -> Self {
        Self::new(Method::Delete, url)
    }

    pub fn query(self, name: &str, value: &str) -> Self {
        let separator = if self.url.contains('?') { '&' } else { '?' };
        Self { url: format!("{}{separator}{}={}", self.url, encode(name), encode(value)), ..self }
    }

    pub fn header(self, name: &str, value: &str) -> Self {
        Self { headers: self.headers.with(name, value), ..self }
    }

    pub fn json(self, value: Value) -> Self {
        Self { body: Body::Json(value), ..self }
    }

    pub fn form(self, pairs: &[(&str, &str)]) -> Self {
        Self { body: Body::Form(pairs.iter().map(|&(name, value)| (name.into(), value.into())).collect()), ..self }
    }

    /// Sendoff streams the file as the body, with its media type.
    pub fn file(self, media: &Media) -> Self {
        Self { body: Body::File(media.handle), ..self }
    }

    pub fn multipart(self, parts: Vec<Part>) -> Self {
        Self { body: Body::Multipart(parts), ..self }
    }

    pub fn anonymous(self) -> Self {
        Self { anonymous: true, ..self }
    }

    /// The JSON body, or null.
    pub fn json_body(&self) -> &Value {
        match &self.body {
            Body::Json(value) => value,
            _ => &Value::Null,
        }
    }

    /// Any status is a response. A request that the manifest doesn't allow stops the plug-in.
    pub fn send(self) -> Result<Response> {
        let reply = abi::exchange(&HostCall::Http(self));
        let (head, body) = reply.split_once('\n').ok_or_else(Error::unexpected)?;
        let head: Result<Response> = serde_json::from_str(head).map_err(|_| Error::unexpected())?;
        Ok(Response { body: body.into(), ..head? })
    }

    /// Sends the request and reads the JSON of a successful response.
    pub fn fetch<T: DeserializeOwned>(self) -> Result<T> {
        self.send()?.success()?.json()
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Response {
    pub status: u16,
    /// By lower-case name.
    pub headers: Values,
    pub body: String,
}

impl Response {
    /// Turns any status but 2xx into the usual error, with the service's message if it is in a common place.
    pub fn success(&self) -> Result<&Self> {
        let status = || format!("The server responded with status {}.", self.status);
        match self.status {
            200..=299 => Ok(self),
            301 | 302 | 307 | 308 => Err(Error::Unavailable(format!(
                "The server redirects to {}. Check the site's URL.",
                self.headers.get("location")
            ))),
            401 => Err(Error::SignIn),
            429 => Err(Error::RateLimited(self.headers.get("retry-after").parse().ok())),
            400..=407 | 409..=499 => Err(Error::Refused(self.message().unwrap_or_else(status))),
            _ => Err(Error::Unavailable(status())),
        }
    }

    pub fn json<T: DeserializeOwned>(&self) -> Result<T> {
        serde_json::from_str(self.body.trim_start_matches('\u{feff}')).map_err(|_| Error::unexpected())
    }

    fn message(&self) -> Option<String> {
        let body: Value = self.json().ok()?;
        let places = ["/detail", "/description", "/message", "/error/message", "/errors/0/message", "/error"];
        places.iter().find_map(|place| body.pointer(place)?.as_str()).map(String::from)
    }
}

/// Percent-encodes a path segment or a query value.
pub fn encode(text: &str) -> String {
    let mut encoded = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) {
            encoded.push(byte.into());
        } else {
            encoded.push_str(&format!("%{byte:02X}"));
        }
    }
    encoded
}

//! `plugin.toml`: what a plug-in is, what it asks the user, and all that it may do.
//!
//! Older versions refuse unknown keys and read manifests as JSON from catalogues, so a new key must not be serialised at its default.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    /// [`INTERFACE`](crate::INTERFACE).
    pub interface: u32,
    /// 2 to 32 lower-case letters, digits and hyphens, starting with a letter.
    pub id: String,
    pub name: String,
    /// A semantic version.
    pub version: String,
    pub kind: Kind,
    pub description: Text,
    #[serde(default)]
    pub author: String,
    #[serde(default)]
    pub license: String,
    #[serde(default)]
    pub homepage: String,
    /// What it was tested against.
    #[serde(default)]
    pub checked_against: Text,
    /// The base URL of a service that has only one. Its host must be in `hosts`.
    pub api: Option<String>,
    /// Set if the user enters the URL of their own site. The login then goes only there.
    pub site: Option<Site>,
    /// The hosts that it may reach over HTTPS. No wildcards.
    #[serde(default)]
    pub hosts: Vec<String>,
    #[serde(default)]
    pub requests: Requests,
    #[serde(default)]
    pub auth: Auth,
    /// The steps that the user follows to connect.
    #[serde(default)]
    pub guide: Vec<Text>,
    /// Asked once, when connecting.
    #[serde(default)]
    pub settings: Vec<Field>,
    /// Asked for each post or automation step. An article's title has the key `title`.
    #[serde(default)]
    pub fields: Vec<Field>,
    #[serde(default)]
    pub destination: Rules,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    Destination,
    Shortener,
    TrendSource,
    Step,
}

/// `"Title"`, or `{ en = "Title", de = "Titel" }`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Text {
    Plain(String),
    Translated(BTreeMap<String, String>),
}

impl Text {
    /// Falls back to English.
    pub fn get(&self, language: &str) -> &str {
        match self {
            Self::Plain(text) => text,
            Self::Translated(texts) => texts.get(language).or_else(|| texts.get("en")).map_or("", String::as_str),
        }
    }
}

impl Default for Text {
    fn default() -> Self {
        Self::Plain(String::new())
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Site {
    pub label: Text,
    #[serde(default)]
    pub example: String,
}

/// The requests other than GET that each call may make, such as `POST /posts/*/delete`.
///
/// A path is relative to the site or `api`; other hosts need a whole URL. `*` stands for one path segment, and a final `**` for
/// the rest. Query parameters that a pattern names must match in the same way; others are free.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Requests {
    /// What `prepare` may return. Only Sendoff sends these.
    pub publish: Vec<String>,
    /// Uploads, and whatever else is safe to repeat.
    pub prepare: Vec<String>,
    pub take_down: Vec<String>,
    /// For a shortener or an automation step.
    pub run: Vec<String>,
    /// Queries that change nothing. Any call may make them.
    pub read: Vec<String>,
}

/// How Sendoff adds the login to requests. `username`, `password` and `secret` are keys of settings.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case", deny_unknown_fields)]
pub enum Auth {
    #[default]
    None,
    Basic {
        username: String,
        password: String,
    },
    Bearer {
        secret: String,
    },
    Header {
        name: String,
        #[serde(default)]
        prefix: String,
        secret: String,
    },
    /// `Authorization: <scheme> <token>`, with a five-minute HS256 token. The secret is `<key id>:<key in hex>`.
    Jwt {
        secret: String,
        audience: String,
        scheme: String,
    },
    /// Posts `body` as JSON to `path` once, keeps the bearer token and forgets the secret settings.
    Login {
        path: String,
        /// A string `"{key}"` is replaced by that setting, or left out if the setting is empty.
        body: Value,
        /// A JSON pointer into the response, such as `/access_token`.
        token: String,
        /// A secret setting for a token that the user already has, which skips the login.
        or_secret: Option<String>,
    },
    /// The authorization code flow with PKCE and refresh. It needs the setting `client_id`, and uses `client_secret` if there is one.
    Oauth2 {
        authorize_url: String,
        token_url: String,
        scopes: Vec<String>,
        /// More parameters for the consent page.
        #[serde(default)]
        parameters: BTreeMap<String, String>,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Field {
    /// Lower-case letters, digits and underscores.
    pub key: String,
    pub label: Text,
    #[serde(default)]
    pub hint: Text,
    #[serde(default)]
    pub kind: FieldKind,
    #[serde(default)]
    pub required: bool,
    pub max_length: Option<u32>,
    /// If a `choice` has none, the plug-in is asked for the account's own.
    #[serde(default)]
    pub choices: Vec<FixedChoice>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FieldKind {
    #[default]
    Text,
    /// A setting that the plug-in never sees.
    Secret,
    /// `true` or empty.
    Flag,
    Choice,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FixedChoice {
    pub value: String,
    pub label: Text,
}

/// What a destination accepts and offers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Rules {
    pub delivery: Delivery,
    /// In characters.
    pub max_length: u32,
    pub markdown: bool,
    pub threads: bool,
    pub max_images: u32,
    pub max_image_bytes: u64,
    /// 0 if it takes no video.
    pub max_video_bytes: u64,
    pub media: MediaTransport,
    /// Whether it implements `figures`.
    pub figures: bool,
}

impl Default for Rules {
    fn default() -> Self {
        Self {
            delivery: Delivery::Unconfirmable,
            max_length: 5000,
            markdown: false,
            threads: false,
            max_images: 0,
            max_image_bytes: 5_000_000,
            max_video_bytes: 0,
            media: MediaTransport::Upload,
            figures: false,
        }
    }
}

/// What happens after a lost response. The request is never repeated without the user.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Delivery {
    /// `look_up` searches for the post.
    ReadBack,
    /// The user is asked.
    Unconfirmable,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MediaTransport {
    /// `prepare` uploads the files.
    Upload,
    /// The service downloads them from the user's media hosting.
    PublicUrl,
}

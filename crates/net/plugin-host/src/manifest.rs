//! Checks a manifest, and lists what it asks for.

use std::collections::BTreeSet;

use serde::Deserialize;
use url::Host;

use crate::limits::MANIFEST_BYTES;
use crate::output::{is_hidden, web_url};
use crate::scope::{EXAMPLE_SITE, Scope};
use crate::sdk::manifest::{Auth, Field, FieldKind, Kind, Text};
use crate::sdk::{INTERFACE, Method};
use crate::{Manifest, PackageError};

const MAX_ENTRIES: usize = 16;

/// One thing that the user allows by installing a plug-in.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Permission {
    Kind(String),
    Site,
    Host(String),
    /// A host that receives the login. Empty for the user's site.
    Login(String),
    /// An OAuth scope.
    Scope(String),
    Request {
        call: String,
        pattern: String,
    },
}

pub fn permissions(manifest: &Manifest) -> BTreeSet<Permission> {
    let kind = match manifest.kind {
        Kind::Destination => "destination",
        Kind::Shortener => "shortener",
        Kind::TrendSource => "trend_source",
        Kind::Step => "step",
    };
    let mut all = BTreeSet::from([Permission::Kind(kind.into())]);
    all.extend(manifest.site.as_ref().map(|_| Permission::Site));
    all.extend(manifest.hosts.iter().cloned().map(Permission::Host));
    if manifest.auth != Auth::None {
        let hosts = if manifest.site.is_some() { vec![String::new()] } else { manifest.hosts.clone() };
        all.extend(hosts.into_iter().map(Permission::Login));
    }
    if let Auth::Oauth2 { authorize_url, token_url, scopes, .. } = &manifest.auth {
        all.extend(scopes.iter().cloned().map(Permission::Scope));
        let host = |url: &String| web_url(url)?.host_str().map(String::from);
        all.extend([authorize_url, token_url].into_iter().filter_map(host).map(Permission::Login));
    }
    for (call, patterns) in requests(manifest) {
        all.extend(patterns.iter().map(|pattern| Permission::Request { call: call.into(), pattern: pattern.clone() }));
    }
    all
}

fn requests(Manifest { requests, .. }: &Manifest) -> [(&'static str, &[String]); 5] {
    [
        ("publish", &requests.publish),
        ("prepare", &requests.prepare),
        ("take_down", &requests.take_down),
        ("run", &requests.run),
        ("read", &requests.read),
    ]
}

pub fn parse_manifest(text: &str) -> Result<Manifest, PackageError> {
    #[derive(Deserialize)]
    struct Versioned {
        interface: u32,
    }
    if text.len() > MANIFEST_BYTES {
        return Err(PackageError::TooLarge);
    }
    let manifest = toml::from_str(text).map_err(|error| match toml::from_str(text) {
        Ok(Versioned { interface }) if interface != INTERFACE => PackageError::Interface(interface),
        _ => PackageError::Manifest(error.to_string()),
    })?;
    validate(&manifest)?;
    Ok(manifest)
}

pub fn validate(manifest: &Manifest) -> Result<(), PackageError> {
    if manifest.interface != INTERFACE {
        return Err(PackageError::Interface(manifest.interface));
    }
    check_identity(manifest)?;
    check_requests(manifest)?;
    check_fields(&manifest.settings)?;
    check_fields(&manifest.fields)?;
    require(manifest.settings.iter().all(|field| field.key != "site"), "use [site] instead of a setting `site`")?;
    require(manifest.fields.iter().all(|field| field.kind != FieldKind::Secret), "only a setting can be a secret")?;
    require(manifest.destination.max_length > 0, "`max_length` must be at least 1")?;
    check_auth(manifest)
}

fn require(holds: bool, rule: &str) -> Result<(), PackageError> {
    if holds { Ok(()) } else { Err(PackageError::Manifest(format!("{rule}."))) }
}

fn is_key(text: &str, separator: char) -> bool {
    text.len() <= 32
        && text.starts_with(|first: char| first.is_ascii_lowercase())
        && text.chars().all(|next| next.is_ascii_lowercase() || next.is_ascii_digit() || next == separator)
}

fn is_line(text: &str, max_bytes: usize) -> bool {
    text.len() <= max_bytes && text == text.trim() && !text.contains(is_hidden)
}

fn is_host_name(host: &str) -> bool {
    let is_label =
        |label: &str| !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    matches!(Host::parse(host), Ok(Host::Domain(name)) if name == host)
        && host.contains('.')
        && host.split('.').all(is_label)
}

fn check_text(text: &Text) -> Result<(), PackageError> {
    let valid = match text {
        Text::Plain(text) => is_line(text, 1000),
        Text::Translated(texts) => texts.contains_key("en") && texts.values().all(|text| is_line(text, 1000)),
    };
    require(valid, "a text must be one line of at most 1,000 bytes, and a translated one needs `en`")
}

fn check_identity(manifest: &Manifest) -> Result<(), PackageError> {
    let Manifest { id, name, version, author, license, homepage, guide, .. } = manifest;
    let id_rule = "`id` must be 2 to 32 lower-case letters, digits and hyphens, starting with a letter";
    require(id.len() >= 2 && is_key(id, '-'), id_rule)?;
    require(!name.is_empty() && is_line(name, 32), "`name` must be one line of at most 32 bytes")?;
    require(version.len() <= 64 && semver::Version::parse(version).is_ok(), "`version` must look like 1.2.3")?;
    require(is_line(author, 100) && is_line(license, 100), "`author` and `license` may have at most 100 bytes")?;
    require(homepage.is_empty() || web_url(homepage).is_some(), "`homepage` must be a URL")?;
    require(guide.len() <= MAX_ENTRIES, "`guide` has too many steps")?;
    let site = manifest.site.iter().map(|site| &site.label);
    guide.iter().chain(site).chain([&manifest.description, &manifest.checked_against]).try_for_each(check_text)
}

fn check_requests(manifest: &Manifest) -> Result<(), PackageError> {
    require(manifest.hosts.len() <= MAX_ENTRIES, "`hosts` has too many entries")?;
    for host in &manifest.hosts {
        let rule = format!("{host:?} must be a host name such as api.example.com; for a local server, use [site]");
        require(is_host_name(host), &rule)?;
    }
    let scope = Scope::new(manifest, Some(EXAMPLE_SITE));
    if let Some(api) = &manifest.api {
        require(manifest.site.is_none(), "use either `api` or [site]")?;
        require(scope.allowed(api).is_ok(), "`api` must be an https URL on one of `hosts`")?;
    }
    for (call, patterns) in requests(manifest) {
        require(patterns.len() <= MAX_ENTRIES, &format!("`requests.{call}` has too many entries"))?;
        for pattern in patterns {
            let valid = scope.pattern(pattern).is_some_and(|(method, _)| method != Method::Get);
            let rule = format!("{pattern:?} must be POST, PUT, PATCH or DELETE and a path, or a URL on one of `hosts`");
            require(valid && is_line(pattern, 300), &rule)?;
        }
    }
    let publishes = !manifest.requests.publish.is_empty();
    require(
        publishes == (manifest.kind == Kind::Destination),
        "a destination, and no other kind, needs `requests.publish`",
    )
}

fn check_fields(fields: &[Field]) -> Result<(), PackageError> {
    require(fields.len() <= MAX_ENTRIES, "there are too many settings or fields")?;
    let mut keys = BTreeSet::new();
    for Field { key, label, hint, choices, .. } in fields {
        require(is_key(key, '_'), &format!("the key {key:?} must be lower-case letters, digits and underscores"))?;
        require(keys.insert(key), &format!("the key {key:?} is used twice"))?;
        choices.iter().map(|choice| &choice.label).chain([label, hint]).try_for_each(check_text)?;
    }
    Ok(())
}

fn check_auth(manifest: &Manifest) -> Result<(), PackageError> {
    let kind = |key: &str| manifest.settings.iter().find(|field| field.key == key).map(|field| field.kind);
    let setting = |key: &str| require(kind(key).is_some(), &format!("[auth] needs the setting {key:?}"));
    let secret_setting = |key: &str| {
        require(kind(key) == Some(FieldKind::Secret), &format!("[auth] needs the setting {key:?}, of kind \"secret\""))
    };
    let scope = Scope::new(manifest, Some(EXAMPLE_SITE));
    let is_path = |path: &str| path.starts_with('/') && scope.admit(Method::Post, path, None).is_ok();
    match &manifest.auth {
        Auth::None => Ok(()),
        Auth::Basic { username, password } => setting(username).and(secret_setting(password)),
        Auth::Bearer { secret } | Auth::Jwt { secret, .. } => secret_setting(secret),
        Auth::Header { name, secret, .. } => {
            require(egress::HeaderName::try_from(name).is_ok(), "`auth.name` must be a header's name")?;
            secret_setting(secret)
        }
        Auth::Login { path, token, or_secret, .. } => {
            require(is_path(path), "`auth.path` must be a path that doesn't publish")?;
            require(token.starts_with('/'), "`auth.token` must be a JSON pointer such as /access_token")?;
            or_secret.as_deref().map_or(Ok(()), secret_setting)
        }
        Auth::Oauth2 { authorize_url, token_url, parameters, .. } => {
            require(manifest.kind == Kind::Destination, "only a destination can use OAuth")?;
            let is_endpoint = |url: &str| match web_url(url) {
                Some(url) => {
                    url.scheme() == "https" && url.query().is_none() && url.host_str().is_some_and(is_host_name)
                }
                None => is_path(url) && !url.contains('?'),
            };
            let endpoints = is_endpoint(authorize_url) && is_endpoint(token_url);
            require(endpoints, "the OAuth endpoints must be https URLs or paths, without a query")?;
            let overrides = crate::auth::CONSENT_PARAMETERS.iter().any(|name| parameters.contains_key(*name));
            require(!overrides, "`auth.parameters` can't replace a standard OAuth parameter")?;
            setting("client_id").and(kind("client_secret").map_or(Ok(()), |_| secret_setting("client_secret")))
        }
    }
}

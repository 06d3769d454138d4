//! The interface's files: the very ones that the window embeds, from a folder beside the program.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::UNIX_EPOCH;

use contract::{ApiError, Code};
use hyper::StatusCode;
use hyper::header::{CACHE_CONTROL, ETAG, HeaderValue};
use serde::Deserialize as _;
use serde_json::Value;

use super::{Response, respond};

const VARIABLE: &str = "SENDOFF_INTERFACE";
/// From the executable: on Windows and in a build folder, on Linux, and in a macOS bundle.
const FOLDERS: [&str; 3] = ["sendoff-interface", "../lib/Sendoff/sendoff-interface", "../Resources/sendoff-interface"];
const PAGE: &str = "index.html";
const WINDOW_CONFIGURATION: &str = include_str!("../../../../../tauri.conf.json");
const SCRIPT: &str = "text/javascript; charset=utf-8";
/// What the page needs only in a browser. A classic script runs before the modules.
const ADDED_TO_HEAD: &str = r#"<link rel="icon" href="icon.svg"><script src="bridge.js"></script></head>"#;

pub struct Interface {
    pub folder: PathBuf,
    policy: HeaderValue,
}

impl Interface {
    pub fn find() -> Result<Self, ApiError> {
        let is_built = |folder: &PathBuf| folder.join(PAGE).is_file();
        let found = match std::env::var_os(VARIABLE).filter(|folder| !folder.is_empty()) {
            Some(named) => Some(PathBuf::from(named)).filter(is_built).ok_or(
                "SENDOFF_INTERFACE names a folder without Sendoff's interface. `cargo xtask ui` builds one into target/ui-dist.",
            ),
            None => beside_the_program(FOLDERS).find(is_built).ok_or(
                "This command line was installed without the interface. Use Sendoff's installer or `cargo xtask install`, \
                 or set SENDOFF_INTERFACE to the folder that `cargo xtask ui` builds. `sendoff serve` publishes without it.",
            ),
        };
        let folder = found.map_err(|sentence| ApiError::new(Code::NotFound, sentence))?;
        let policy =
            policy().ok_or_else(|| ApiError::new(Code::Internal, "This build has no content security policy."))?;
        Ok(Self { folder, policy })
    }

    pub fn policy(&self) -> HeaderValue {
        self.policy.clone()
    }

    /// The file at a URL's path. `cached` is the version that the browser has.
    pub async fn file(&self, path: &str, cached: Option<&HeaderValue>) -> Option<Response> {
        let name = match path.strip_prefix('/')? {
            "" | PAGE => {
                let page = tokio::fs::read_to_string(self.folder.join(PAGE)).await.ok()?;
                return Some(respond("text/html; charset=utf-8", page.replacen("</head>", ADDED_TO_HEAD, 1)));
            }
            "bridge.js" => return Some(respond(SCRIPT, include_str!("bridge.js"))),
            name => name,
        };
        let (kind, path) = (media_type(name).filter(|_| stays_inside(name))?, self.folder.join(name));
        let facts = tokio::fs::metadata(&path).await.ok().filter(std::fs::Metadata::is_file)?;
        let changed = facts.modified().ok()?.duration_since(UNIX_EPOCH).unwrap_or_default().as_nanos();
        let version =
            HeaderValue::try_from(format!("\"{}-{}-{changed}\"", env!("CARGO_PKG_VERSION"), facts.len())).ok()?;
        let is_cached = cached == Some(&version);
        let mut response = respond(kind, if is_cached { Vec::new() } else { tokio::fs::read(&path).await.ok()? });
        if is_cached {
            *response.status_mut() = StatusCode::NOT_MODIFIED;
        }
        // a reload through a tunnel shouldn't fetch megabytes of code again
        response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-cache"));
        response.headers_mut().insert(ETAG, version);
        Some(response)
    }
}

pub fn beside_the_program<const N: usize>(folders: [&str; N]) -> impl Iterator<Item = PathBuf> {
    // on macOS this is the link itself if the command line was started through one
    let program = std::env::current_exe().and_then(|path| if cfg!(unix) { path.canonicalize() } else { Ok(path) });
    program.into_iter().flat_map(move |program| folders.map(|folder| program.with_file_name(folder)))
}

/// The interface's own names need no escapes, so none is decoded.
fn stays_inside(name: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
    name.split('/').all(|part| !part.is_empty() && !part.starts_with('.') && part.bytes().all(is_plain))
}

fn media_type(name: &str) -> Option<&'static str> {
    Some(match name.rsplit_once('.')?.1 {
        "js" => SCRIPT,
        "wasm" => "application/wasm",
        "css" => "text/css; charset=utf-8",
        "json" => "application/json",
        "woff2" => "font/woff2",
        "png" => "image/png",
        "svg" => "image/svg+xml",
        "md" | "txt" => "text/plain; charset=utf-8",
        _ => return None,
    })
}

/// The window's policy without Tauri's own channel. No other page may frame this one.
fn policy() -> Option<HeaderValue> {
    let configuration: Value = serde_json::from_str(WINDOW_CONFIGURATION).ok()?;
    let directives = BTreeMap::<String, String>::deserialize(configuration.pointer("/app/security/csp")?).ok()?;
    let mut parts = Vec::new();
    for (name, sources) in &directives {
        let kept: Vec<_> =
            sources.split(' ').filter(|source| !["ipc:", "http://ipc.localhost"].contains(source)).collect();
        parts.push(format!("{name} {}", kept.join(" ")));
    }
    parts.push("frame-ancestors 'none'".to_owned());
    HeaderValue::try_from(parts.join("; ")).ok()
}

#[cfg(test)]
mod tests {
    use std::path::{Component, Path};

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(194), ..ProptestConfig::default() })]

        #[test]
        fn an_accepted_name_only_leads_downwards(name in r"(\.\.|\.|/|/|\\|%2e|C:|a|b\.js){1,6}") {
            let leads_down = Path::new(&name).components().all(|part| matches!(part, Component::Normal(_)));
            prop_assert!(!stays_inside(&name) || (leads_down && !name.contains(['\\', ':', '%'])));
        }
    }
}

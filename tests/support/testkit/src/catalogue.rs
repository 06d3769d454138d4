//! A catalogue of plug-ins on loopback, made as the manual says: with `sendoff plugin index` and the real `minisign`.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use adapters::SystemPrograms;
use base64::Engine as _;
use engine::ports::Programs as _;
use serde_json::{Value, json};

use crate::scripted::{Response, serve};
use crate::{Device, wat_plugins};

#[derive(Debug)]
pub struct Catalogue {
    /// The whole of `minisign.pub`.
    pub key: String,
    owner: Device,
    port: u16,
    requests: Arc<AtomicUsize>,
}

impl Catalogue {
    /// Signed and empty. `None` without minisign.
    pub fn start() -> Option<Self> {
        if SystemPrograms::from_environment().find("minisign").is_none() {
            crate::suite::missing("minisign isn't installed");
            return None;
        }
        let (owner, requests) = (Device::new(), Arc::new(AtomicUsize::new(0)));
        let (site, counter) = (owner.folder().join("site"), Arc::clone(&requests));
        fs::create_dir(&site).expect("a folder");
        let port = serve(move |request| {
            counter.fetch_add(1, Ordering::Relaxed);
            let file = site.join(request.path().rsplit('/').next().unwrap_or_default());
            fs::read(file).map_or(Response::new(404, Value::Null), Response::file)
        });
        let mut catalogue = Self { key: String::new(), owner, port, requests };
        catalogue.replace_key();
        Some(catalogue)
    }

    /// Signs with a new key from now on.
    pub fn replace_key(&mut self) {
        self.minisign(&["-G", "-W", "-f", "-p", "minisign.pub"]);
        self.key = fs::read_to_string(self.owner.folder().join("minisign.pub")).expect("a key");
        self.publish();
    }

    /// Adds the package, in place of any other version of that plug-in.
    pub fn add(&self, package: &[u8]) {
        let (manifest, _) = plugin_host::unpack(package).expect("a package");
        fs::write(self.file(&format!("{}.{}", manifest.id, plugin_host::EXTENSION)), package).expect("a file");
        self.publish();
    }

    pub fn publish(&self) {
        let output = self.owner.run(&["plugin", "index", &self.file("").to_string_lossy(), "--name", "Bakers' guild"]);
        assert!(output.status.success(), "{output:?}");
        self.sign();
    }

    pub fn sign(&self) {
        self.minisign(&["-Sm", "site/index.json"]);
    }

    fn minisign(&self, arguments: &[&str]) {
        let mut command = Command::new("minisign");
        command.current_dir(self.owner.folder()).args(["-s", "minisign.key"]).args(arguments);
        let output = command.output().expect("minisign runs");
        assert!(output.status.success(), "{output:?}");
    }

    /// A file that it serves.
    pub fn file(&self, name: &str) -> PathBuf {
        self.owner.folder().join("site").join(name)
    }

    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// The entry for the setting `private_servers`.
    pub fn exception(&self) -> String {
        format!("127.0.0.1/32:{}", self.port)
    }

    /// The request of `add_catalogue`.
    pub fn to_add(&self) -> Value {
        json!({ "url": self.url(), "key": self.key })
    }

    pub fn requests(&self) -> usize {
        self.requests.load(Ordering::Relaxed)
    }
}

/// The manifest and the module of a plug-in that ships with Sendoff. `None` if they aren't built.
pub fn built_in_files(id: &str) -> Option<(String, Vec<u8>)> {
    let Some(path) = SystemPrograms::from_environment().built_in_plugins().map(|folder| folder.join(id)) else {
        crate::suite::missing("the plug-ins aren't built: run `cargo xtask plugins` and set SENDOFF_PLUGINS");
        return None;
    };
    let manifest = fs::read_to_string(path.with_extension("toml")).expect("a manifest");
    Some((manifest, fs::read(path.with_extension("wasm")).expect("a module")))
}

/// The same as a package.
pub fn built_in(id: &str) -> Option<Vec<u8>> {
    built_in_files(id).map(|(manifest, module)| plugin_host::pack(&manifest, &module).expect("a package"))
}

/// A manifest of the plug-in `oven`, with `more` at its end.
pub fn oven_manifest(kind: &str, version: &str, more: &str) -> String {
    format!(
        "interface = 1\nid = 'oven'\nname = 'Oven'\ndescription = 'Bakes.'\nkind = '{kind}'\nversion = '{version}'\n{more}"
    )
}

/// `oven` as a trend source that lists `Rye <version>`.
pub fn oven(version: &str, more: &str) -> Vec<u8> {
    let module = wat_plugins::module(&[], &json!({ "Ok": [{ "title": format!("Rye {version}") }] }));
    plugin_host::pack(&oven_manifest("trend_source", version, more), &module).expect("a package")
}

/// The request of `install_plugin` for a file.
pub fn from_file(package: &[u8]) -> Value {
    json!({ "data": base64::engine::general_purpose::STANDARD.encode(package) })
}

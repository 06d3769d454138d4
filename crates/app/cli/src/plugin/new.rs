//! `sendoff plugin new`. The project gets its own copy of the SDK, so it builds anywhere and matches this version of Sendoff.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::outcome::Outcome;

macro_rules! sdk {
    ($($module:ident),*) => {
        &[$((
            concat!("sdk/src/", stringify!($module), ".rs"),
            include_str!(concat!("../../../../net/plugin-sdk/src/", stringify!($module), ".rs")),
        )),*]
    };
}

const SDK: &[(&str, &str)] = sdk!(abi, context, destination, error, fields, html, http, lib, manifest, tools);

const MANIFEST: &str = include_str!("../../plugin-template/plugin.toml");

const TEMPLATE: &[(&str, &str)] = &[
    (".gitignore", "/target\n*.sendoff-plugin\n"),
    ("Cargo.toml", include_str!("../../plugin-template/project.toml")),
    ("conformance.toml", include_str!("../../plugin-template/conformance.toml")),
    ("plugin.toml", MANIFEST),
    ("practice_server.py", include_str!("../../plugin-template/practice_server.py")),
    ("sdk/Cargo.toml", include_str!("../../plugin-template/sdk.toml")),
    ("sdk/LICENSE-APACHE", include_str!("../../../../net/plugin-sdk/LICENSE-APACHE")),
    ("sdk/LICENSE-MIT", include_str!("../../../../net/plugin-sdk/LICENSE-MIT")),
    ("src/lib.rs", include_str!("../../plugin-template/lib.rs")),
];

pub fn create(folder: &Path) -> Result<Outcome> {
    let id = folder.file_name().unwrap_or_default().to_string_lossy().to_lowercase().replace(['_', ' '], "-");
    let mut name = id.replace('-', " ");
    if let Some(first) = name.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    let fill = |text: &str| text.replace("{{id}}", &id).replace("{{name}}", name.trim());
    ensure!(
        plugin_host::parse_manifest(&fill(MANIFEST)).is_ok_and(|manifest| manifest.id == id),
        "The folder's name must be 2 to 32 letters (a to z), digits and hyphens, starting with a letter."
    );
    let used = std::fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some());
    ensure!(!used, "{} already exists and isn't empty.", folder.display());
    for (file, text) in TEMPLATE.iter().chain(SDK) {
        let path = folder.join(file);
        std::fs::create_dir_all(path.parent().unwrap_or(folder))
            .and_then(|()| std::fs::write(&path, fill(text)))
            .with_context(|| format!("Couldn't write {}", path.display()))?;
    }
    Ok(Outcome::Reply(format!("Created {}. Next, run `sendoff plugin test` in that folder.", folder.display())))
}

//! The pages that ship as Help. They are files of the interface, so changing one compiles nothing in it.

use crate::process::root;
use anyhow::{Context, Result};
use pulldown_cmark::{Event, Options, Parser, Tag};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// In reading order. Help finds a page by its file name, so no two may have the same.
pub const PAGES: &[&str] = &[
    "docs/guide/start.md",
    "docs/guide/accounts.md",
    "docs/guide/write.md",
    "docs/guide/plan.md",
    "docs/guide/publish.md",
    "docs/guide/inbox.md",
    "docs/guide/assistant.md",
    "docs/guide/insights.md",
    "docs/guide/automations.md",
    "docs/guide/teams.md",
    "docs/guide/your-data.md",
    "docs/guide/troubleshooting.md",
    "docs/reference/networks.md",
];
const FOLDER: &str = "help";

pub fn parse(source: &str) -> Parser<'_> {
    Parser::new_ext(source, Options::ENABLE_TABLES)
}

/// The pages as one file, and the pictures that they show, as `ui/state/src/screens/help/manual.rs` expects them.
pub fn for_window() -> Result<BTreeMap<PathBuf, Vec<u8>>> {
    let (mut files, mut pages) = (BTreeMap::new(), Vec::new());
    for &page in PAGES {
        let path = root().join(page);
        let source = fs::read_to_string(&path).with_context(|| format!("could not read {page}"))?;
        for event in parse(&source) {
            if let Event::Start(Tag::Image { dest_url, .. }) = event {
                let picture = fs::read(path.with_file_name(&*dest_url))
                    .with_context(|| format!("could not read {dest_url}, which {page} shows"))?;
                files.insert(Path::new(FOLDER).join(file_name(&dest_url)), picture);
            }
        }
        pages.push((file_name(page), source));
    }
    files.insert(Path::new(FOLDER).join("pages.json"), serde_json::to_vec(&pages)?);
    Ok(files)
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

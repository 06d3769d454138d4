//! `cargo xtask ui`: the interface as files, which the window embeds and `sendoff serve --browser` serves.
//!
//! Cargo builds the WASM, `wasm-bindgen-cli-support` (a library at the version of the lock file, so no tool has to be
//! installed) writes its JavaScript, and `target/ui-dist` receives both together with `ui/index.html`, the style sheets that it
//! names as one, and `ui/assets/`. Files that did not change keep their time, so that cargo embeds them again only when it must.

use crate::first_build::compile;
use crate::prerequisites::rust_target;
use crate::process::{beside, cargo, cargo_target, note, root, step, target};
use crate::texts;
use anyhow::{Context, Result, anyhow, bail, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::UNIX_EPOCH;

/// The name of the command line's copy, beside the executable or among its resources.
pub const FOLDER: &str = "sendoff-interface";
const PACKAGE: &str = "sendoff-ui";
const WASM_TARGET: &str = "wasm32-unknown-unknown";
const FIRST_FILE: &str = "sendoff-ui_bg.wasm";
/// Loads the other WASM files.
const LOADER: &str = "__wasm_split.js";
/// Names the WASM files of the first screen, for the shell's `ahead.rs`.
const AT_START: &str = "at-start.txt";
const TODAY: &str = "today";
const SMALL_PARTS: &str = "chunk_small.wasm";
/// In bytes. Requesting and instantiating such a file costs more than its code does.
const SMALL_PART_MAX: u64 = 32 * 1024;
const BOOT: &str = include_str!("boot.js");
/// As deep as the files that it is made of: what they name is found from it too.
const SHEET: &str = "styles/all.css";

/// The WASM files that each group of `ui/src/parts.rs` needs.
type Groups = BTreeMap<String, BTreeSet<String>>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Profile {
    /// The profile `wasm` of the root `Cargo.toml`: small, then fast.
    Release,
    /// The profile `wasm-profiling`: optimised, but quick to rebuild.
    Profiling,
    /// The profile `wasm-quick`: quick to rebuild and fast enough for tests.
    Quick,
    /// Quick to build, with assertions and function names.
    Dev,
}

impl Profile {
    fn cargo_name(self) -> &'static str {
        match self {
            Self::Release => "wasm",
            Self::Profiling => "wasm-profiling",
            Self::Quick => "wasm-quick",
            Self::Dev => "dev",
        }
    }

    /// The most that the first WASM file may have, in kB. Every start reads and compiles all of it (ADR 200).
    fn first_file_max(self) -> Option<usize> {
        match self {
            Self::Release => Some(2_950),
            Self::Quick => Some(5_100),
            Self::Profiling | Self::Dev => None,
        }
    }

    fn folder(self) -> &'static str {
        match self {
            Self::Release => "wasm",
            Self::Profiling => "wasm-profiling",
            Self::Quick => "wasm-quick",
            Self::Dev => "debug",
        }
    }
}

/// Where the program expects the interface: `frontendDist` in `tauri.conf.json`.
pub fn dist() -> PathBuf {
    target().join("ui-dist")
}

/// Builds the interface while `cargo_build` builds the command line, and with it the engine. Each of the two keeps only one
/// core busy for minutes. The window's executable must come afterwards, because it embeds the interface.
pub fn build_beside_engine(profile: Profile, cargo_build: &mut Command) -> Result<()> {
    prepare_texts(profile)?;
    cargo_build.args(["--package", "sendoff-cli", "--bin", "sendoff"]);
    beside(|| compile("engine", cargo_build), || build(profile)).map(drop)
}

fn prepare_texts(profile: Profile) -> Result<()> {
    if profile == Profile::Release {
        texts::remove_pseudo()?;
    }
    texts::prepare()
}

/// Builds the interface into [`dist`].
pub fn build(profile: Profile) -> Result<()> {
    let index = root().join("ui/index.html");
    let html = fs::read_to_string(&index)
        .context("ui/index.html is missing: it is the page that carries the interface and must be there")?;
    if !html.contains("boot.js") {
        bail!("ui/index.html does not load boot.js, so the interface would never start");
    }

    prepare_texts(profile)?;
    rust_target(WASM_TARGET)?;
    step(&format!("interface: WASM ({})", profile.cargo_name()));
    let mut build = if profile == Profile::Release { crate::shipped::cargo()? } else { cargo() };
    build.args(["build", "--package", PACKAGE, "--target", WASM_TARGET, "--profile", profile.cargo_name()]);
    compile("interface", &mut build)?;
    let wasm = cargo_target()?.join(WASM_TARGET).join(profile.folder()).join(format!("{PACKAGE}.wasm"));

    let glue = target().join("ui-bindgen");
    split_and_bind(&wasm, &glue, profile)?;

    let mut files = texts::for_window()?;
    collect(&glue, Path::new(""), &mut files)?;
    collect(&root().join("ui/assets"), Path::new("assets"), &mut files)?;
    files.extend(crate::manual::for_window()?);
    let notices =
        if profile == Profile::Release { crate::notices::complete() } else { crate::notices::for_development() };
    files.insert(PathBuf::from(crate::notices::FILE), notices?.into_bytes());
    let (html, mut sheet) = one_sheet(&html, |name| {
        fs::read_to_string(root().join("ui").join(name)).with_context(|| format!("ui/index.html names {name}"))
    })?;
    // a screen's own style sheets are in its folder
    let mut screens = BTreeMap::new();
    collect(&root().join("ui/src/screens"), Path::new(""), &mut screens)?;
    for (_, bytes) in screens.iter().filter(|(name, _)| name.extension().is_some_and(|end| end == "css")) {
        sheet.push_str(&String::from_utf8_lossy(bytes));
    }
    files.insert(PathBuf::from("index.html"), html.into_bytes());
    files.insert(PathBuf::from(SHEET), sheet.into_bytes());
    files.insert(PathBuf::from("boot.js"), BOOT.as_bytes().to_vec());
    files.insert(PathBuf::from("icon.svg"), fs::read(root().join("icons/icon.svg"))?);

    let changed = replace(&dist(), &files)?;
    let code = files.iter().filter(|(name, _)| name.extension().is_some_and(|end| end == "wasm"));
    let all = code.map(|(_, bytes)| bytes.len()).sum::<usize>() / 1000;
    let first = files.get(Path::new(FIRST_FILE)).map_or(0, Vec::len) / 1000;
    note(&format!(
        "{} files, {changed} changed, WASM {first} kB of {all} at the start, in {}",
        files.len(),
        dist().display()
    ));
    // a newer compiler must not keep a user from installing
    if let Err(error) = check_size(profile) {
        note(&format!("warning: {error}"));
    }
    Ok(())
}

/// Fails if the first WASM file in [`dist`] is over its bound.
pub fn check_size(profile: Profile) -> Result<()> {
    check_first_file(&dist(), profile)
}

fn check_first_file(interface: &Path, profile: Profile) -> Result<()> {
    let Some(max) = profile.first_file_max() else { return Ok(()) };
    let size = usize::try_from(fs::metadata(interface.join(FIRST_FILE))?.len())? / 1000;
    ensure!(
        size <= max,
        "the first WASM file has {size} kB, and {max} are allowed. Move what the first screen doesn't need to ui/src/parts.rs"
    );
    Ok(())
}

/// Puts the built interface beside the executables in `programs`.
pub fn copy_into(programs: &Path) -> Result<()> {
    copy(&dist(), &programs.join(FOLDER))
}

/// Makes the folder `to` a copy of an interface.
pub fn copy(interface: &Path, to: &Path) -> Result<()> {
    let mut files = BTreeMap::new();
    collect(interface, Path::new(""), &mut files)?;
    ensure!(files.contains_key(Path::new("index.html")), "{} holds no interface", interface.display());
    replace(to, &files).map(drop)
}

/// The page with one style sheet in place of all that it names, and that sheet: the window draws nothing before the last of
/// them is there, and each is a request to the program.
fn one_sheet(html: &str, mut read: impl FnMut(&str) -> Result<String>) -> Result<(String, String)> {
    let mut sheet = String::new();
    let mut page = String::new();
    for line in html.lines() {
        let name =
            line.trim().strip_prefix("<link rel=\"stylesheet\" href=\"").and_then(|rest| rest.strip_suffix("\">"));
        let Some(name) = name else {
            page.extend([line, "\n"]);
            continue;
        };
        if sheet.is_empty() {
            page.push_str(&line.replace(name, SHEET));
            page.push('\n');
        }
        sheet.extend([&read(name)?, "\n"]);
    }
    Ok((page, sheet))
}

/// Takes what the first screen does not need out of a WASM file and writes the JavaScript for what is left, unless that very file
/// has been through here before.
fn split_and_bind(wasm: &Path, out: &Path, profile: Profile) -> Result<()> {
    let stamp_file = target().join("ui-bindgen.stamp");
    let stamp = stamp(wasm, profile)?;
    if out.is_dir() && fs::read_to_string(&stamp_file).is_ok_and(|before| before == stamp) {
        return Ok(());
    }
    step("interface: splitting");
    let parts = target().join("ui-parts");
    for folder in [out, &parts] {
        if folder.exists() {
            fs::remove_dir_all(folder).with_context(|| format!("could not empty {}", folder.display()))?;
        }
    }
    let first = parts.join(format!("{PACKAGE}.wasm"));
    let code = fs::read(wasm).with_context(|| format!("cargo did not write {}", wasm.display()))?;
    let mut options = wasm_split_cli_support::Options::new(&code);
    (options.output_dir, options.main_out_path) = (&parts, &first);
    let module = format!("./{PACKAGE}.js");
    options.main_module = &module;
    let split = wasm_split_cli_support::transform(options)
        .map_err(|error| anyhow!("{error:#}"))
        .with_context(|| format!("could not split {}", wasm.display()))?;
    let mut groups = Groups::new();
    for (group, stems) in split.prefetch_map {
        groups.insert(group, stems.iter().map(|stem| format!("{stem}.wasm")).collect());
    }
    let today = groups.remove(TODAY).context("the interface has no group for Today")?;
    merge_small_parts(&parts, &mut groups, &today)?;
    let at_start = std::iter::once(FIRST_FILE).chain(today.iter().map(String::as_str));
    fs::write(parts.join(AT_START), at_start.collect::<Vec<_>>().join("\n"))?;
    groups.insert(TODAY.to_owned(), today);
    fs::write(parts.join(LOADER), loader(&groups))?;
    step("interface: JavaScript bindings");
    // function names would add more than half to what each start of the window loads
    let strip = profile != Profile::Dev;
    wasm_bindgen_cli_support::Bindgen::new()
        .input_path(&first)
        // the other parts call into the first
        .keep_lld_exports(true)
        .web(true)
        .and_then(|bindgen| {
            bindgen
                .typescript(false)
                .debug(profile == Profile::Dev)
                // the window cannot read it, and it makes up most of the file
                .keep_debug(false)
                .remove_name_section(strip)
                .remove_producers_section(strip)
                .omit_default_module_path(true)
                .generate(out)
        })
        .with_context(|| format!("wasm-bindgen could not bind {}", first.display()))?;
    fs::remove_file(&first)?;
    for entry in fs::read_dir(&parts)? {
        let entry = entry?;
        if strip && entry.path().extension().is_some_and(|end| end == "wasm") {
            let stripped = crate::wasm_names::strip(&fs::read(entry.path())?).context("a WASM part is cut short")?;
            fs::write(entry.path(), stripped)?;
        }
        fs::rename(entry.path(), out.join(entry.file_name()))?;
    }
    fs::write(&stamp_file, stamp).with_context(|| format!("could not write {}", stamp_file.display()))
}

/// The splitter makes a file for each combination of groups that share any code, and most of them are tiny. Those become one
/// file, which every group but Today's needs.
fn merge_small_parts(folder: &Path, groups: &mut Groups, today: &BTreeSet<String>) -> Result<()> {
    let later: BTreeSet<&String> = groups.values().flatten().filter(|name| !today.contains(*name)).collect();
    let mut small = Vec::new();
    for name in later {
        let path = folder.join(name);
        if fs::metadata(&path)?.len() <= SMALL_PART_MAX {
            small.push(fs::read(&path)?);
            fs::remove_file(&path)?;
        }
    }
    fs::write(folder.join(SMALL_PARTS), crate::wasm_merge::merge(&small).context("could not merge the small parts")?)?;
    for names in groups.values_mut() {
        names.retain(|name| folder.join(name).exists());
        names.insert(SMALL_PARTS.to_owned());
    }
    Ok(())
}

/// The functions that the first file imports, one for each group. `boot.js` does their work.
fn loader(groups: &Groups) -> String {
    let mut lines = vec![format!("import {{ initSync }} from './{PACKAGE}.js'")];
    for (group, names) in groups {
        let names = serde_json::json!(names);
        lines.push(format!(
            "export const __wasm_split_load_{group} = (...done) => loadGroup({names}, initSync(), ...done)"
        ));
    }
    lines.join("\n")
}

fn stamp(wasm: &Path, profile: Profile) -> Result<String> {
    let facts = fs::metadata(wasm).with_context(|| format!("cargo did not write {}", wasm.display()))?;
    let time = facts.modified()?.duration_since(UNIX_EPOCH)?.as_nanos();
    Ok(format!("{profile:?} {} {time}", facts.len()))
}

/// Reads a folder with everything below it. A folder that does not exist holds nothing.
fn collect(folder: &Path, name: &Path, files: &mut BTreeMap<PathBuf, Vec<u8>>) -> Result<()> {
    if !folder.is_dir() {
        return Ok(());
    }
    for entry in fs::read_dir(folder).with_context(|| format!("could not read {}", folder.display()))? {
        let entry = entry?;
        let inner = name.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            collect(&entry.path(), &inner, files)?;
        } else {
            files.insert(inner, fs::read(entry.path())?);
        }
    }
    Ok(())
}

/// Makes a folder hold exactly these files, and answers how many were written or removed.
pub fn replace(folder: &Path, files: &BTreeMap<PathBuf, Vec<u8>>) -> Result<usize> {
    let mut present = BTreeMap::new();
    collect(folder, Path::new(""), &mut present)?;
    let mut changed = 0;
    for (name, bytes) in files {
        if present.get(name) == Some(bytes) {
            continue;
        }
        let path = folder.join(name);
        if let Some(parent) = path.parent() {
            fs::create_dir_all(parent)?;
        }
        fs::write(&path, bytes).with_context(|| format!("could not write {}", path.display()))?;
        changed += 1;
    }
    for name in present.keys().filter(|name| !files.contains_key(*name)) {
        fs::remove_file(folder.join(name))?;
        changed += 1;
    }
    Ok(changed)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn files(entries: &[(&str, &str)]) -> BTreeMap<PathBuf, Vec<u8>> {
        entries.iter().map(|(name, text)| (PathBuf::from(name), text.as_bytes().to_vec())).collect()
    }

    #[test]
    fn style_sheets_become_one_in_the_order_of_the_page() {
        let html = "<head>\n  <link rel=\"stylesheet\" href=\"styles/b.css\">\n  <link rel=\"stylesheet\" href=\"styles/a.css\">\n  \
                    <script src=\"boot.js\"></script>\n</head>\n";
        let (page, sheet) = one_sheet(html, |name| Ok(format!("/* {name} */"))).unwrap();
        assert_eq!(
            page,
            "<head>\n  <link rel=\"stylesheet\" href=\"styles/all.css\">\n  <script src=\"boot.js\"></script>\n</head>\n"
        );
        assert_eq!(sheet, "/* styles/b.css */\n/* styles/a.css */\n");
        assert!(one_sheet(html, |_| bail!("not there")).is_err());
    }

    #[test]
    fn a_first_file_over_its_bound_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let max = u64::try_from(Profile::Release.first_file_max().unwrap()).unwrap();
        for (size, passes) in [(max, true), (max + 1, false)] {
            fs::File::create(folder.path().join(FIRST_FILE)).unwrap().set_len(size * 1000).unwrap();
            assert_eq!(check_first_file(folder.path(), Profile::Release).is_ok(), passes);
        }
    }

    #[test]
    fn a_second_build_touches_only_what_changed() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(
            replace(folder.path(), &files(&[("a.js", "1"), ("styles/b.css", "2"), ("old.js", "3")])).unwrap(),
            3
        );
        let before = fs::metadata(folder.path().join("a.js")).unwrap().modified().unwrap();

        assert_eq!(replace(folder.path(), &files(&[("a.js", "1"), ("styles/b.css", "changed")])).unwrap(), 2);

        assert_eq!(fs::metadata(folder.path().join("a.js")).unwrap().modified().unwrap(), before);
        assert_eq!(fs::read_to_string(folder.path().join("styles/b.css")).unwrap(), "changed");
        assert!(!folder.path().join("old.js").exists());
    }
}

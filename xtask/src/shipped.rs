//! Shipped files hold no path of the computer that built them (ADR 204).

use crate::process::{self, cargo_target, output, root, run, step};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Cargo takes its flags from the first of these that is set.
const FLAG_VARIABLES: [(&str, Option<char>); 3] =
    [("CARGO_ENCODED_RUSTFLAGS", Some('\x1f')), ("RUSTFLAGS", None), ("CARGO_BUILD_RUSTFLAGS", None)];

/// The builder's folders, and what each is called in panic messages. Of several that match, rustc uses the last.
fn folders() -> Result<[(PathBuf, &'static str); 4]> {
    let cargo_home = std::env::var_os("CARGO_HOME").filter(|home| !home.is_empty()).map(PathBuf::from);
    let cargo_home = cargo_home.or_else(|| Some(std::env::home_dir()?.join(".cargo")));
    let cargo_home = std::path::absolute(cargo_home.context("this user has no home folder; set CARGO_HOME")?)?;
    let sysroot = output(Command::new("rustc").current_dir(root()).args(["--print", "sysroot"]))?;
    Ok([(root(), "/sendoff"), (cargo_home, "/cargo"), (sysroot.trim().into(), "/rust"), (cargo_target()?, "/target")])
}

/// The flags from the user's environment, then ours.
fn flags(variable: impl Fn(&str) -> Option<String>, folders: &[(PathBuf, &str)]) -> Vec<String> {
    let ours = folders.iter().map(|(folder, name)| format!("--remap-path-prefix={}={name}", folder.display()));
    let ours: Vec<String> = ours.collect();
    let set = FLAG_VARIABLES.iter().find_map(|(name, separator)| Some((variable(name)?, *separator)));
    let (text, separator) = set.unwrap_or_default();
    let theirs = text.split(|c: char| separator.map_or(c.is_whitespace(), |separator| c == separator));
    let theirs = theirs.map(str::to_owned).filter(|flag| !flag.is_empty() && !ours.contains(flag));
    theirs.chain(ours.iter().cloned()).collect()
}

/// Cargo for a build that is shipped.
pub fn cargo() -> Result<Command> {
    let flags = flags(|name| std::env::var(name).ok(), &folders()?);
    let mut command = process::cargo();
    // A variable would replace the flags of `.cargo/config.toml`, while a `target` table is added to them.
    for (name, _) in FLAG_VARIABLES {
        command.env_remove(name);
    }
    command.arg("--config").arg(format!("target.'cfg(all())'.rustflags={}", serde_json::to_string(&flags)?));
    Ok(command)
}

/// The programs that the archives and images have.
pub const PROGRAMS: [&str; 2] = ["sendoff", "sendoff-server"];

/// Builds one of [`PROGRAMS`] alone, and returns its executable. Together, the server would get SQLCipher from `sendoff`.
pub fn build(program: &str) -> Result<PathBuf> {
    let package = if program == crate::dist::CLI { "sendoff-cli" } else { "server" };
    step(&format!("{program} (release)"));
    run(cargo()?.args(["build", "--release", "--locked", "--package", package, "--bin", program]))?;
    let built = cargo_target()?.join("release").join(crate::dist::executable(program));
    check(&built)?;
    Ok(built)
}

/// Fails if this file, or a file in this folder, names a folder of the builder.
pub fn check(shipped: &Path) -> Result<()> {
    let [checkout, cargo_home, sysroot, target] = folders()?.map(|(folder, _)| folder);
    // a sysroot can be /usr/local, which programs name for other reasons
    let folders = [checkout, cargo_home, sysroot.join("lib").join("rustlib"), target];
    search(shipped, &spellings(&folders))
}

/// A folder at the top level, such as a container's `/app`, is left out: it names nobody, and is part of many other paths.
fn spellings(folders: &[PathBuf]) -> Vec<String> {
    let deep =
        folders.iter().filter(|folder| folder.ancestors().count() > 2).map(|folder| folder.display().to_string());
    let mut spellings: Vec<String> = deep.flat_map(|folder| [folder.replace('\\', "/"), folder]).collect();
    spellings.dedup();
    spellings
}

fn search(path: &Path, folders: &[String]) -> Result<()> {
    if path.is_dir() {
        return fs::read_dir(path)?.try_for_each(|entry| search(&entry?.path(), folders));
    }
    let bytes = fs::read(path).with_context(|| format!("could not read {}", path.display()))?;
    let text = String::from_utf8_lossy(&bytes);
    let found = folders.iter().find_map(|folder| text.get(text.find(folder.as_str())?..)).unwrap_or_default();
    let shown: String = found.chars().take_while(|c| !c.is_control()).take(200).collect();
    ensure!(found.is_empty(), "{} holds a path of this computer: {shown}", path.display());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_users_flags_come_first_and_a_path_stays_one_flag() {
        let ours = "--remap-path-prefix=/srv/Ada Lee/sendoff=/sendoff";
        let with = |set: &[(&str, &str)]| {
            let variable = |name: &str| set.iter().find(|(key, _)| *key == name).map(|(_, value)| (*value).to_owned());
            flags(variable, &[("/srv/Ada Lee/sendoff".into(), "/sendoff")])
        };
        assert_eq!(with(&[]), [ours]);
        assert_eq!(with(&[("RUSTFLAGS", " -C  lto ")]), ["-C", "lto", ours]);
        let encoded = format!("{ours}\x1f-L/my libs");
        assert_eq!(with(&[("RUSTFLAGS", "-g"), ("CARGO_ENCODED_RUSTFLAGS", &encoded)]), ["-L/my libs", ours]);
    }

    #[test]
    fn a_path_is_found_among_other_bytes_in_a_subfolder() {
        let shipped = tempfile::tempdir().unwrap();
        let folders = spellings(&["/srv/Zoë/sendoff".into(), "/app".into()]);
        fs::create_dir(shipped.path().join("plugins")).unwrap();
        fs::write(shipped.path().join("sendoff"), b"\xff/sendoff/crates/app/cli/src/main.rs\0").unwrap();
        search(shipped.path(), &folders).unwrap();

        let module = [b"\0asm\xc3", "/srv/Zoë/sendoff/plugins/lib.rs\0".as_bytes()].concat();
        fs::write(shipped.path().join("plugins/ghost.wasm"), module).unwrap();
        let error = search(shipped.path(), &folders).unwrap_err().to_string();
        assert!(
            error.ends_with("ghost.wasm holds a path of this computer: /srv/Zoë/sendoff/plugins/lib.rs"),
            "{error}"
        );
    }
}

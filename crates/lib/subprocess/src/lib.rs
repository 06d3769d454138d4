//! Starts other programs in the environment that they expect.
//!
//! An AppImage's launcher points `LD_LIBRARY_PATH`, `PATH`, GTK's variables and others at the bundle. The system's browser or
//! ffmpeg would load the bundle's older libraries and fail. Sendoff's own environment must stay, because the web view needs it.

#[cfg(windows)]
mod job;

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::Command;

/// What the launcher sets to something other than a path in the bundle.
const LAUNCHER: [&str; 5] = ["APPIMAGE", "ARGV0", "OWD", "GDK_BACKEND", "GTK_THEME"];

/// Use this instead of [`Command::new`].
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    if let Some(bundle) = env::var_os("APPDIR") {
        leave_bundle(&mut command, Path::new(&bundle), env::vars_os());
    }
    command
}

/// Has Windows end a child when this process ends, even if it is killed. A child that stayed would keep its memory, and the
/// installer couldn't replace its file. Call it right after starting any program but the user's browser, with the child's id.
/// It does nothing on other systems, or where Windows refuses.
pub fn end_with_parent(child: impl Into<Option<u32>>) {
    #[cfg(windows)]
    if let Some(id) = child.into() {
        job::add(id);
    }
    #[cfg(not(windows))]
    let _ = child.into();
}

fn leave_bundle(command: &mut Command, bundle: &Path, variables: impl Iterator<Item = (OsString, OsString)>) {
    if bundle.parent().is_none() || Path::new(command.get_program()).starts_with(bundle) {
        return;
    }
    for (name, value) in variables {
        let (inside, mut rest): (Vec<PathBuf>, _) = env::split_paths(&value).partition(|path| path.starts_with(bundle));
        if inside.is_empty() {
            continue;
        }
        // the launcher leaves a trailing colon, which would mean the current folder
        rest.retain(|path| !path.as_os_str().is_empty());
        match env::join_paths(rest) {
            Ok(rest) if !rest.is_empty() => command.env(name, rest),
            _ => command.env_remove(name),
        };
    }
    for name in LAUNCHER {
        command.env_remove(name);
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    const BUNDLE: &str = "/tmp/.mount_Send";
    const VARIABLES: [(&str, &str); 6] = [
        ("APPDIR", BUNDLE),
        ("GIO_EXTRA_MODULES", "/tmp/.mount_Send//usr/lib/gio"),
        ("GTK_THEME", "Adwaita:light"),
        ("LD_LIBRARY_PATH", "/tmp/.mount_Send/usr/lib/:/tmp/.mount_Send/lib/:"),
        ("OTHER", "/tmp/.mount_Sender::a"),
        ("PATH", "/tmp/.mount_Send/usr/bin/:/usr/bin:/bin"),
    ];

    fn prepared(program: &str) -> Command {
        let mut command = Command::new(program);
        let variables = VARIABLES.into_iter().map(|(name, value)| (name.into(), value.into()));
        leave_bundle(command.env_clear().envs(VARIABLES), Path::new(BUNDLE), variables);
        command
    }

    #[test]
    fn a_system_program_sees_nothing_of_the_bundle() {
        let seen = String::from_utf8(prepared("env").output().unwrap().stdout).unwrap();
        assert_eq!(seen.lines().collect::<Vec<_>>(), ["OTHER=/tmp/.mount_Sender::a", "PATH=/usr/bin:/bin"]);
    }

    #[test]
    fn a_bundled_program_keeps_the_bundles_libraries() {
        let command = prepared("/tmp/.mount_Send/usr/bin/llama-server");
        assert!(command.get_envs().eq(VARIABLES.map(|(name, value)| (OsStr::new(name), Some(OsStr::new(value))))));
    }
}

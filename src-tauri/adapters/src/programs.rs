use std::env::consts::EXE_SUFFIX;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use engine::ports::{CommandLine, Power, Programs, WriterPorts};

/// Folders in which people's package managers put programs, and which a program that was started by a click does not have on its
/// path.
const ELSEWHERE: &[&str] =
    if cfg!(target_os = "macos") { &["/opt/homebrew/bin", "/usr/local/bin", "/opt/local/bin"] } else { &[] };

/// The built-in plug-ins, from the executable: on Windows and in a build folder, on Linux, and in a macOS bundle.
const PLUGINS: [&str; 3] = ["sendoff-plugins", "../lib/Sendoff/sendoff-plugins", "../Resources/sendoff-plugins"];

/// Programs that were installed with Sendoff, then those on the path of this process.
#[derive(Debug, Clone, Default)]
pub struct SystemPrograms {
    path: OsString,
    /// The folder of the running executable. The installers put programs there as `sendoff-NAME`.
    bundled: Option<PathBuf>,
}

impl SystemPrograms {
    #[must_use]
    pub fn from_environment() -> Self {
        // on macOS this is the link itself if the command line was started through one
        let running = std::env::current_exe().and_then(|path| if cfg!(unix) { path.canonicalize() } else { Ok(path) });
        let bundled = running.ok().and_then(|path| path.parent().map(PathBuf::from));
        Self { path: std::env::var_os("PATH").unwrap_or_default(), bundled }
    }
}

impl Programs for SystemPrograms {
    fn find(&self, name: &str) -> Option<PathBuf> {
        let folders = std::env::split_paths(&self.path).chain(ELSEWHERE.iter().map(PathBuf::from));
        #[cfg(windows)]
        let folders = folders.chain(crate::os::path::stored().into_iter().flat_map(|path| {
            std::env::split_paths(&expand(&path, |name| std::env::var(name).ok())).collect::<Vec<_>>()
        }));
        // what lies in the folder that this process happens to be in is nobody's choice
        let absolute = folders.filter(|folder| folder.is_absolute());
        // Homebrew keeps its fuller build off the path
        let absolute = absolute.flat_map(|folder| {
            let fuller = (name == "ffmpeg").then(|| folder.with_file_name("opt").join("ffmpeg-full/bin"));
            fuller.into_iter().chain([folder])
        });
        let bundled = self.bundled.iter().map(|folder| folder.join(format!("sendoff-{name}{EXE_SUFFIX}")));
        bundled
            .chain(absolute.map(|folder| folder.join(format!("{name}{EXE_SUFFIX}"))))
            .find(|program| program.is_file())
    }

    fn command_line(&self) -> Option<CommandLine> {
        let variable = |name| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
        let mounted = variable("APPDIR").and_then(|folder| folder.canonicalize().ok());
        let line = command_line(self.bundled.as_deref()?, variable("APPIMAGE").zip(mounted))?;
        Path::new(&line.program).is_file().then_some(line)
    }

    fn built_in_plugins(&self) -> Option<PathBuf> {
        let shipped = self.bundled.iter().flat_map(|folder| PLUGINS.map(|path| folder.join(path)));
        std::env::var_os("SENDOFF_PLUGINS").map(PathBuf::from).into_iter().chain(shipped).find(|path| path.is_dir())
    }

    fn model_ports(&self) -> Option<Vec<u16>> {
        let listed = std::env::var("SENDOFF_MODEL_PORTS").ok()?;
        Some(listed.split(',').filter_map(|port| port.trim().parse().ok()).collect())
    }

    fn writer_ports(&self) -> Option<WriterPorts> {
        let listed = std::env::var("SENDOFF_TEST_WRITER_PORTS").ok().filter(|_| cfg!(debug_assertions))?;
        let ports: Vec<u16> = listed.split(',').filter_map(|port| port.parse().ok()).collect();
        let [chatgpt_login, chatgpt_api, openrouter_login, openrouter_api] = ports.try_into().ok()?;
        Some(WriterPorts { chatgpt_login, chatgpt_api, openrouter_login, openrouter_api })
    }

    fn memory_bytes(&self) -> Option<u64> {
        crate::os::memory_bytes()
    }

    fn power(&self) -> Option<&dyn Power> {
        Some(&crate::power::SystemPower)
    }
}

/// `folder` holds the running executable. `app_image` is the file and the folder in which it is mounted, which may be those of
/// another program, such as the terminal.
fn command_line(folder: &Path, app_image: Option<(PathBuf, PathBuf)>) -> Option<CommandLine> {
    // macOS runs a download that was never moved from a random folder, which is gone after it quits
    if folder.iter().any(|part| part == "AppTranslocation") {
        return None;
    }
    let (program, arguments) = match app_image {
        Some((file, mounted)) if folder.starts_with(&mounted) => (file, vec!["--command-line".to_owned()]),
        _ => (folder.join(format!("sendoff{EXE_SUFFIX}")), Vec::new()),
    };
    Some(CommandLine { program: program.to_str()?.to_owned(), arguments })
}

/// Replaces each `%NAME%` that `variable` knows, and keeps the rest, as Windows does.
#[cfg(any(windows, test))]
fn expand(text: &str, variable: impl Fn(&str) -> Option<String>) -> String {
    let (mut expanded, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once('%') {
        let known = after.split_once('%').and_then(|(name, after)| Some((variable(name)?, after)));
        let (value, after) = known.unwrap_or_else(|| ("%".to_owned(), after));
        expanded.extend([before, &value]);
        rest = after;
    }
    expanded + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_is_named_by_a_path_that_lasts() {
        let app_image = || Some((PathBuf::from("/home/ada/My Apps/Sendoff.AppImage"), PathBuf::from("/tmp/.mount_a")));
        let inside = command_line(Path::new("/tmp/.mount_a/usr/bin"), app_image()).unwrap();
        assert_eq!(inside.program, "/home/ada/My Apps/Sendoff.AppImage");
        assert_eq!(inside.arguments, ["--command-line"]);

        let installed = command_line(Path::new("/usr/bin"), app_image()).unwrap();
        assert_eq!(Path::new(&installed.program), Path::new("/usr/bin").join(format!("sendoff{EXE_SUFFIX}")));
        assert_eq!(installed.arguments, [""; 0]);

        let never_moved = Path::new("/private/var/folders/T/AppTranslocation/1/d/Sendoff.app/Contents/MacOS");
        assert_eq!(command_line(never_moved, None), None);
    }

    #[test]
    fn a_program_is_found_on_the_path_and_nowhere_else() {
        let (folder, other) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let program = other.path().join(format!("ffmpeg-of-the-test{EXE_SUFFIX}"));
        std::fs::write(&program, "").unwrap();
        let path = std::env::join_paths([folder.path(), std::path::Path::new("."), other.path()]).unwrap();
        assert_eq!(SystemPrograms { path, bundled: None }.find("ffmpeg-of-the-test"), Some(program));
        let path = std::env::join_paths([std::path::Path::new("."), folder.path()]).unwrap();
        assert_eq!(SystemPrograms { path, bundled: None }.find("Cargo.toml"), None, "not where the test runs");
    }

    #[test]
    fn homebrews_fuller_ffmpeg_is_preferred() {
        let prefix = tempfile::tempdir().unwrap();
        let programs = SystemPrograms { path: prefix.path().join("bin").into(), bundled: None };
        for folder in ["bin", "opt/ffmpeg-full/bin"].map(|folder| prefix.path().join(folder)) {
            let program = folder.join(format!("ffmpeg{EXE_SUFFIX}"));
            std::fs::create_dir_all(folder).unwrap();
            std::fs::write(&program, "").unwrap();
            assert_eq!(programs.find("ffmpeg"), Some(program));
        }
    }

    #[test]
    fn variables_in_a_stored_path_are_expanded() {
        let expanded = |text| expand(text, |name| (name == "HOME").then(|| "C:/Åda %HOME%".to_owned()));
        assert_eq!(expanded("%HOME%/bin;D:/100%;%HOME%"), "C:/Åda %HOME%/bin;D:/100%;C:/Åda %HOME%");
        for unchanged in ["", "%", "%%", "%HOME", "%OTHER%/bin", "C:/bin"] {
            assert_eq!(expanded(unchanged), unchanged);
        }
    }

    #[test]
    fn a_bundled_program_is_preferred_to_one_on_the_path() {
        let (installed, other) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let programs = SystemPrograms { path: other.path().into(), bundled: Some(installed.path().into()) };
        let on_path = other.path().join(format!("llama-server{EXE_SUFFIX}"));
        std::fs::write(&on_path, "").unwrap();
        assert_eq!(programs.find("llama-server"), Some(on_path));
        let bundled = installed.path().join(format!("sendoff-llama-server{EXE_SUFFIX}"));
        std::fs::write(&bundled, "").unwrap();
        assert_eq!(programs.find("llama-server"), Some(bundled));
    }
}

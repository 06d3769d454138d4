//! What stands around a window on a desktop: the keyring, the notifications and the tray.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::Value;

use crate::process::Process;
use crate::wait::until;

/// Unlocks the keyring of this session bus, starting it if need be.
///
/// # Panics
/// There is no keyring to be had.
pub fn unlock_keyring() {
    let mut command = Command::new("gnome-keyring-daemon");
    command
        .args(["--unlock", "--components=secrets"])
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    let mut child = command.spawn().expect("gnome-keyring-daemon starts");
    child.stdin.take().expect("a pipe").write_all(b"pw").expect("it reads its password");
    assert!(child.wait().expect("it answers").success(), "the keyring does not open");
}

/// Starts the notification service of this session bus, in the place of one that was started by a notification before.
///
/// # Panics
/// It does not start.
pub fn watch_notifications() -> Process {
    let service = Command::new("dunst");
    if let Some(folder) = std::env::var_os("XDG_CONFIG_HOME").map(|base| Path::new(&base).join("dunst")) {
        // the menu of all buttons goes through this program, which chooses as a person would
        let menu = format!("[global]\ndmenu = {}\n", menu().display());
        // urgent notifications stay, and redrawing their ages every second takes a third of a core from later tests
        let settings = menu + "show_age_threshold = -1\n";
        let written = std::fs::create_dir_all(&folder).and_then(|()| std::fs::write(folder.join("dunstrc"), settings));
        written.expect("the settings of the notification service are written");
    }
    end_the_running_service();
    let service = Process::start(service);
    until("the notification service answers", Duration::from_secs(20), || {
        let asked = Command::new("dunstctl").arg("count").stdout(Stdio::null()).stderr(Stdio::null()).status();
        asked.is_ok_and(|status| status.success()).then_some(())
    });
    service
}

/// It read its settings when it started, and has the name on the bus until it ends.
fn end_the_running_service() {
    until("the notification service of before ends", Duration::from_secs(20), || {
        let asked = Command::new("gdbus")
            .args(["call", "--session", "--dest=org.freedesktop.DBus", "--object-path=/org/freedesktop/DBus"])
            .args(["--method=org.freedesktop.DBus.GetConnectionUnixProcessID", "org.freedesktop.Notifications"])
            .stderr(Stdio::null())
            .output()
            .expect("gdbus");
        let told = String::from_utf8_lossy(&asked.stdout);
        // "(uint32 1234,)"
        let running = told.trim().strip_prefix("(uint32 ").and_then(|rest| rest.strip_suffix(",)"));
        let Some(process) = running else { return Some(()) };
        // one that ended meanwhile is what was wanted
        let _ = Command::new("kill").arg(process).status();
        None
    });
}

/// A notification that was shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notification {
    /// Grows with every notification of the service.
    pub id: i64,
    pub title: String,
    pub body: String,
}

/// Every notification that the service still knows, the latest first: also those of other programs on this session bus.
///
/// # Panics
/// The service does not answer.
pub fn notifications() -> Vec<Notification> {
    // those on the screen count when they are moved to the history
    let closed = Command::new("dunstctl").arg("close-all").status();
    assert!(closed.is_ok_and(|status| status.success()), "the notification service answers");
    let told = Command::new("dunstctl").arg("history").output().expect("dunstctl").stdout;
    let history: Value = serde_json::from_slice(&told).expect("JSON");
    let all = history["data"].as_array().into_iter().flatten().flat_map(|list| list.as_array().into_iter().flatten());
    let text = |notice: &Value, name: &str| notice[name]["data"].as_str().unwrap_or_default().to_owned();
    all.map(|notice| Notification {
        id: notice["id"]["data"].as_i64().unwrap_or_default(),
        title: text(notice, "summary"),
        body: text(notice, "body"),
    })
    .collect()
}

/// Waits until a notification is on the screen, and clicks it.
///
/// # Panics
/// None comes.
pub fn click_the_notification(patience: Duration) {
    until("a notification is on the screen", patience, || {
        let counted = Command::new("dunstctl").args(["count", "displayed"]).output().expect("dunstctl").stdout;
        (String::from_utf8_lossy(&counted).trim() != "0").then_some(())
    });
    let clicked = Command::new("dunstctl").args(["action", "0"]).status();
    assert!(clicked.is_ok_and(|status| status.success()), "the notification can be clicked");
}

/// Waits until a notification with this button is on the screen, and presses it.
///
/// # Panics
/// None comes.
pub fn answer_the_notification(button: &str, patience: Duration) {
    let script = format!("#!/bin/sh\nexec grep --max-count=1 '^#{button}'\n");
    std::fs::write(menu(), script).expect("the choice is written");
    let mut mode = std::fs::metadata(menu()).expect("it is there").permissions();
    std::os::unix::fs::PermissionsExt::set_mode(&mut mode, 0o700);
    std::fs::set_permissions(menu(), mode).expect("it can be run");
    until(&format!("a notification has the button {button}"), patience, || {
        let counted = Command::new("dunstctl").args(["count", "displayed"]).output().expect("dunstctl").stdout;
        (String::from_utf8_lossy(&counted).trim() != "0").then_some(())
    });
    let asked = Command::new("dunstctl").arg("context").status();
    assert!(asked.is_ok_and(|status| status.success()), "the notification has a menu");
}

/// What the notification service asks which button is meant.
fn menu() -> PathBuf {
    std::env::temp_dir().join(format!("sendoff-dunst-menu-{}", std::process::id()))
}

/// Chooses an entry in the menu of the tray's icon, as a desktop's panel does: by the interface `com.canonical.dbusmenu`.
///
/// # Panics
/// No program offers it.
pub fn choose_in_the_tray(entry: &str, patience: Duration) {
    const MENU: &str = "/org/ayatana/NotificationItem/tray_icon_tray_app_main/Menu";
    let call = |name: &str, path: &str, method: &str, arguments: &[&str]| {
        let mut gdbus = Command::new("gdbus");
        gdbus.args(["call", "--session", "--timeout", "2", "--dest", name, "--object-path", path, "--method", method]);
        String::from_utf8_lossy(&gdbus.args(arguments).output().expect("gdbus").stdout).into_owned()
    };
    let (program, number) = until(&format!("the tray offers {entry}"), patience, || {
        let names = call("org.freedesktop.DBus", "/", "org.freedesktop.DBus.ListNames", &[]);
        names.split('\'').filter(|name| name.starts_with(':')).find_map(|name| {
            // one that cannot be chosen says so beside its label, and is not found
            let layout = call(name, MENU, "com.canonical.dbusmenu.GetLayout", &["0", "1", "['label', 'enabled']"]);
            let layout = layout.replace(", 'enabled': <true>", "");
            let (before, _) = layout.split_once(&format!(", {{'label': <'{entry}'>}}"))?;
            Some((name.to_owned(), before.rsplit('(').next()?.to_owned()))
        })
    });
    call(&program, MENU, "com.canonical.dbusmenu.Event", &[&number, "clicked", "<0>", "0"]);
}

//! Windows gives a main thread a stack of 1 MB. Neither program depends on that size.

use std::path::Path;
use std::process::{Command, Output};

use testkit::gotosocial::GoToSocial;
use testkit::programs;

use crate::ada::{self, ask};
use crate::command_line::json_of;

fn run_with_stack(kilobytes: u32, program: &Path, arguments: &[&str]) -> Output {
    let mut shell = Command::new("sh");
    shell.arg("-c").arg(format!(r#"ulimit -s {kilobytes} && exec "$@""#)).arg("sh").arg(program).args(arguments);
    for bus in ["DBUS_SESSION_BUS_ADDRESS", "DBUS_SYSTEM_BUS_ADDRESS"] {
        shell.env(bus, "unix:path=/nonexistent/bus");
    }
    shell.env("SENDOFF_PASSPHRASE", ada::PASSPHRASE).output().unwrap()
}

#[test]
fn the_programs_work_with_a_small_main_stack() {
    let ((folder, _ground, _clock, app), network) = (ada::start(), GoToSocial::start());
    ada::make_vault(&app);
    network.connect(|command, body| ask(&app, command, body));
    app.end();
    let profile = folder.path().join("profile").display().to_string();
    // the smaller one leaves no doubt that the work is done on another thread
    for kilobytes in [1_024, 256] {
        let text = format!("Rye on {kilobytes} kB");
        let posted = run_with_stack(kilobytes, programs::sendoff(), &["--profile", &profile, "post", &text]);
        assert_eq!(json_of(&posted, 0)["status"], "published");
        assert_eq!(network.thread(&text).len(), 1);
        let help = run_with_stack(kilobytes, programs::server(), &["--help"]);
        assert!(help.status.success(), "{help:?}");
    }
}

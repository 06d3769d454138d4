//! Runs each test program in a network namespace that has only loopback, so that no test can reach another machine.

use crate::process::succeeds;
use std::path::Path;
use std::process::Command;

/// Arguments of `unshare`, in the order in which they are tried.
const WAYS: [&[&str]; 2] = [
    &["--net", "sh", "-c", r#"PATH="$PATH:/usr/sbin" ip link set lo up && exec "$0" "$@""#],
    // Without root, a user namespace grants the right. The user stays the same, because PostgreSQL refuses to run as root.
    &[
        "--net",
        "--map-current-user",
        "--keep-caps",
        "sh",
        "-c",
        r#"PATH="$PATH:/usr/sbin" ip link set lo up && exec setpriv --inh-caps=-all --ambient-caps=-all "$0" "$@""#,
    ],
];

/// The way to isolate a program that works on this system, if any.
#[derive(Debug, Clone, Copy)]
pub struct Isolation(Option<&'static [&'static str]>);

impl Isolation {
    pub fn detect() -> Self {
        Self(WAYS.into_iter().find(|way| succeeds(Command::new("unshare").args(*way).arg("true"))))
    }

    pub fn command(self, program: &Path) -> Command {
        let Some(way) = self.0 else { return Command::new(program) };
        let mut command = Command::new("unshare");
        command.args(way).arg(program);
        command
    }

    pub fn describe(self) -> &'static str {
        match self.0 {
            Some(_) => "network: loopback only",
            None => {
                "network: NOT isolated. That takes Linux, `unshare`, `ip` and the right to create a network namespace"
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_isolated_program_has_only_loopback() {
        let isolation = Isolation::detect();
        if isolation.0.is_none() {
            return ::suite::skip("this system allows no network namespace");
        }
        let mut list = isolation.command(Path::new("ip"));
        let links = crate::process::output(list.args(["-brief", "link", "show", "up"])).unwrap();
        assert_eq!(links.lines().filter_map(|line| line.split(' ').next()).collect::<Vec<_>>(), ["lo"]);
        let inside = crate::process::output(isolation.command(Path::new("readlink")).arg("/proc/self/ns/net")).unwrap();
        assert_ne!(Path::new(inside.trim()), std::fs::read_link("/proc/self/ns/net").unwrap());
    }
}

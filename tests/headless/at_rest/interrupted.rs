//! Conversions that meet a kill, a full disk, another process or a user who keeps working.

use std::fs;
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::json;
use testkit::inside::{Ground, Inside};
use testkit::process::Process;
use testkit::{HandClock, until};

use super::{MARK, Marked, PATIENCE, add_copies, laptop, search, serve, state};
use crate::ada::{self, ask};

#[test]
fn a_kill_at_any_moment_loses_nothing() {
    let laptop = laptop();
    let marked = Marked::write(&laptop, 1);
    add_copies(&laptop.profile());
    let mut conversion = Duration::ZERO;
    for round in 0..suite::size(4_u32, 100) {
        let (command, goal) = [("encrypt_workspace", "encrypted"), ("decrypt_workspace", "plain")][round as usize % 2];
        // in turns: after one of the seven steps, and after a share of the time that they take
        let is_timed = round % 4 >= 2;
        let mut call = laptop.command(&["call", command]);
        call.env("SENDOFF_STOP_AT", format!("encryption-step:{}", if is_timed { 7 } else { 1 + (round + 3) % 7 }));
        let mut process = Process::start(call);
        let marker = || fs::read_to_string(laptop.profile().join("encryption.json")).unwrap_or_default();
        let started = Instant::now();
        while !marker().contains("crypting") && !process.said().contains("stopped at") {
            assert!(started.elapsed() < PATIENCE, "round {round}: {}", process.said());
            std::thread::sleep(Duration::from_millis(1));
        }
        let begun = Instant::now();
        if is_timed {
            std::thread::sleep(conversion * (round * 37 % 100) / 100);
        } else {
            until("the step is reached", PATIENCE, || process.said().contains("stopped at").then_some(()));
            conversion = begun.elapsed();
        }
        process.kill();

        assert_eq!(state(&laptop), goal, "round {round}: the next start finishes it");
        assert_eq!(search(&laptop), 1, "round {round}");
        marked.assert_intact(&laptop);
        if goal == "encrypted" {
            marked.assert_hidden(laptop.folder());
        }
    }
}

#[test]
fn nothing_is_converted_while_another_process_has_the_workspace_open() {
    let laptop = laptop();
    let running = serve(&laptop);
    assert_eq!(laptop.call("encrypt_workspace", json!({})).unwrap_err().code, "profile_in_use");
    assert_eq!(state(&laptop), "plain");
    running.end();
    assert_eq!(ask(&laptop, "encrypt_workspace", json!({}))["state"], "encrypted");
}

#[test]
fn what_is_written_during_a_conversion_is_kept() {
    let (folder, _, _, laptop) = ada::start();
    ada::make_vault(&laptop);
    let mut written = Vec::new();
    std::thread::scope(|scope| {
        let commands = ["encrypt_workspace", "decrypt_workspace", "encrypt_workspace"];
        let laptop = &laptop;
        let converting = scope.spawn(move || commands.map(|command| ask(laptop, command, json!({}))));
        for seed in (0..100).take_while(|seed| *seed == 0 || !converting.is_finished()) {
            written.push(Marked::write(laptop, seed));
            assert_eq!(search(laptop), written.len());
        }
    });
    written.iter().for_each(|marked| marked.assert_intact(&laptop));
    laptop.end();
    written.iter().for_each(|marked| marked.assert_hidden(&folder.path().join("profile/media")));
}

struct SmallDisk(std::path::PathBuf);

impl Drop for SmallDisk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg("-l").arg(&self.0).output();
    }
}

#[test]
fn a_full_disk_leaves_a_working_workspace() {
    let (folder, clock) = (tempfile::tempdir().unwrap(), Arc::new(HandClock::real()));
    let mounted = Command::new("mount").args(["-t", "tmpfs", "-o", "size=12m", "tmpfs"]).arg(folder.path()).output();
    if !mounted.is_ok_and(|done| done.status.success()) {
        return suite::skip("mounting a small disk needs root");
    }
    let disk = SmallDisk(folder.path().to_owned());
    let laptop = Inside::start(&disk.0, &Ground::default(), &clock).unwrap();
    ada::make_vault(&laptop);
    let marked = Marked::write(&laptop, 1);
    fs::write(disk.0.join("profile/media/large"), MARK.repeat(300_000)).unwrap();
    let ballast = disk.0.join("ballast");
    // room for nothing, for the marker, and for the database but not the large file
    for (free, expected) in [(0, "plain"), (100_000, "plain"), (1_500_000, "encrypting")] {
        fs::write(&ballast, vec![0; 12 << 20]).unwrap_err();
        let file = fs::File::options().write(true).open(&ballast).unwrap();
        file.set_len(file.metadata().unwrap().len() - free).unwrap();
        assert_eq!(laptop.call("encrypt_workspace", json!({})).unwrap_err().code, "disk_full", "{free}");
        assert_eq!((state(&laptop), search(&laptop)), (json!(expected), 1), "{free}");
        marked.assert_intact(&laptop);
    }
    fs::remove_file(ballast).unwrap();
    assert_eq!(ask(&laptop, "encrypt_workspace", json!({}))["state"], "encrypted");
    laptop.end();
    marked.assert_hidden(&disk.0);
}

//! Kills, pruning, cancellation and a large video.

use std::fs;
use std::io::Write as _;
use std::time::Instant;

use serde_json::{Value, json};
use testkit::process::Process;
use testkit::{Device, suite, until};

use super::super::{MARK, Marked, PATIENCE, laptop, search};
use super::{Computer, Drive, new_key, refused, size};
use crate::ada::{self, ask};

fn new_laptop() -> Device {
    let mut device = Device::new();
    device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    device.always_unlock();
    device
}

/// The process is killed when the result is dropped.
fn stop_at(device: &Device, step: &str, command: &str, body: &Value) -> Process {
    let mut call = device.command(&["call", command, &body.to_string()]);
    call.env("SENDOFF_STOP_AT", step);
    let mut process = Process::start(call);
    until(step, 10 * PATIENCE, || {
        assert!(process.ended().is_none(), "{step} wasn't reached: {}", process.said());
        process.said().contains("stopped at").then_some(())
    });
    process
}

#[test]
fn kills_during_backups_and_restores_lose_nothing() {
    let old = laptop();
    ask(&old, "encrypt_workspace", json!({}));
    let (marked, drive) = (Marked::write(&old, 0), Drive::with_backup(&old));
    for round in 0..suite::size(2, 25) {
        Marked::write(&old, round + 1);
        stop_at(&old, &format!("backup-written:{}", 1 + round % 8), "back_up_workspace", &json!({})).kill();
        let (new, is_committed) = (new_laptop(), round % 2 == 1);
        let step = if is_committed {
            format!("restore-swap:{}", 1 + (3 + round / 2) % 6)
        } else {
            format!("restore-read:{}", 3 + round)
        };
        stop_at(&new, &step, "restore_workspace", &drive.request()).kill();
        if !is_committed {
            assert_eq!(search(&new), 0);
            ask(&new, "restore_workspace", drive.request());
        }
        assert_eq!(search(&new), usize::from(round) + 1, "{step}");
        marked.assert_intact(&new);
        assert_eq!(ask(&new, "get_program", json!({}))["publishing"]["state"], "paused");
        ask(&old, "back_up_workspace", json!({}));
    }
    marked.assert_hidden(drive.path());
}

#[test]
#[ignore = "full suite"]
fn pruning_survives_a_kill_and_leaves_another_computers_backups_alone() {
    let mut old = laptop();
    let (marked, mut drive) = (Marked::write(&old, 0), Drive::with_backup(&old));
    let other = Computer::restored(&drive);
    ask(&other, "back_up_workspace", json!({}));
    for _ in 0..4 {
        ada::write(&old, &ada::content(&[MARK]), &[]);
        ask(&old, "back_up_workspace", json!({}));
    }
    let chunks = drive.files("data").len();
    old.set("SENDOFF_LATER_S", &(40 * 86_400).to_string());
    stop_at(&old, "backup-pruned", "back_up_workspace", &json!({})).kill();
    ask(&old, "back_up_workspace", json!({}));
    assert_eq!(drive.files("snapshots").len(), 3 + 1);
    assert!(drive.files("data").len() < chunks);
    ask(&other, "test_backup", json!({}));

    // both computers have gone on, so neither's backup may pass for the latest
    let renewed = new_key(&old);
    ada::write(&old, &ada::content(&[MARK]), &[]);
    ask(&old, "back_up_workspace", json!({}));
    refused(&Computer::new(), "restore_workspace", drive.request(), "More than one computer");
    drive.key = renewed;
    let listed = ask(&other, "list_backups", drive.request());
    assert!(
        listed[0]["computer"] == "Laptop" && listed[0]["replaced"] == false && listed[1]["replaced"] == true,
        "{listed}"
    );
    // the other computer's key file still has the old recovery key
    for (row, posts) in [(0, 1), (1, 6)] {
        let (new, mut request) = (Computer::new(), drive.request());
        request["snapshot"] = listed[row]["snapshot"].clone();
        ask(&new, "restore_workspace", request);
        assert_eq!(search(&new), posts);
        marked.assert_intact(&new);
    }
}

#[test]
fn a_backup_to_a_bucket_that_hangs_can_be_cancelled() {
    let (ada, silent) = (Computer::with_vault(), std::net::TcpListener::bind("127.0.0.1:0").unwrap());
    let port = silent.local_addr().unwrap().port();
    ask(&ada, "change_settings", json!({ "settings": { "private_servers": [format!("127.0.0.1/32:{port}")] } }));
    let bucket =
        json!({ "endpoint": format!("http://127.0.0.1:{port}"), "name": "media", "key_id": "a", "secret": "b" });
    let progress = || ask(&ada, "get_backup_status", json!({}))["progress"].take();
    std::thread::scope(|scope| {
        scope.spawn(|| refused(&ada, "back_up_workspace", json!({ "bucket": bucket }), "Cancelled"));
        until("it runs", PATIENCE, || (progress()["task"] == "backup").then_some(()));
        refused(&ada, "back_up_workspace", json!({}), "being backed up");
        ask(&ada, "cancel_backup", json!({}));
    });
    assert_eq!(progress(), Value::Null);
}

/// The benchmark in docs/dev/testing.md.
#[cfg_attr(not(target_os = "linux"), ignore = "reads memory use from /proc")]
#[test]
#[cfg_attr(target_os = "linux", ignore = "full suite")]
fn a_large_video_is_backed_up_and_restored_in_little_memory() {
    for is_encrypted in [false, true] {
        let (old, new) = (laptop(), new_laptop());
        if is_encrypted {
            ask(&old, "encrypt_workspace", json!({}));
        }
        let drive = Drive::with_backup(&old);
        // the last box of media data is padded with blocks that differ, so that no two chunks are equal
        let path = old.folder().join("large.mp4");
        let mut file = fs::File::create(&path).unwrap();
        file.write_all(&[testkit::film::BREAD, &998_000_008_u32.to_be_bytes(), b"mdat"].concat()).unwrap();
        (0..998_u32).for_each(|block| file.write_all(&block.to_le_bytes().repeat(250_000)).unwrap());
        crate::command_line::json_of(&old.run(&["media", "add", path.to_str().unwrap()]), 0);
        fs::remove_file(path).unwrap();

        let idle_kb = stop_at(&old, "backup-written", "back_up_workspace", &json!({})).peak_memory_kb();
        for (device, step, command, body) in [
            (&old, "backup-finished", "back_up_workspace", json!({})),
            (&new, "restore-swap", "restore_workspace", drive.request()),
        ] {
            let began = Instant::now();
            let extra_mb = stop_at(device, step, command, &body).peak_memory_kb().saturating_sub(idle_kb) / 1_000;
            println!(
                "encrypted {is_encrypted}, {command}: {:.1?}, {extra_mb} MB above {} MB",
                began.elapsed(),
                idle_kb / 1_000
            );
            assert!(extra_mb < 100);
        }
        let (first, began) = (size(drive.path()), Instant::now());
        let second = ask(&old, "back_up_workspace", json!({}))["bytes_written"].as_u64().unwrap();
        println!("first backup {first} bytes, second {second} bytes in {:.1?}", began.elapsed());
        assert!(first > 998_000_000 && second < first / 100);
    }
}

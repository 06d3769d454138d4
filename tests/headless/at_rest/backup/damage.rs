//! Each file of a backup and of a workspace is damaged in turn. The result is whole, or names exactly what is lost.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use fastrand::Rng;
use serde_json::{Value, json};
use testkit::inside::{Ground, Inside};
use testkit::{HandClock, suite, until};

use super::super::{MARK, Marked, PATIENCE, files, laptop, search};
use super::{Computer, Drive, refused};
use crate::ada::{Program, ask};

const SEED: u64 = 1;
/// What encryption adds to a chunk.
const OVERHEAD: u64 = 40;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Damage {
    Deleted,
    Emptied,
    OneBit,
}

impl Damage {
    /// All three in the long form.
    fn some(random: &mut Rng) -> Vec<Self> {
        let mut all = [Self::Deleted, Self::Emptied, Self::OneBit];
        random.shuffle(&mut all);
        all[..suite::size(1, 3)].to_vec()
    }

    /// Keeps the modification time, as a failing disk does.
    fn apply(self, path: &Path, random: &mut Rng) {
        let mut file = Saved::read(path.to_owned());
        match self {
            Self::Deleted => return fs::remove_file(path).unwrap(),
            Self::OneBit if !file.bytes.is_empty() => {
                // a plain database has no checksums, so a changed letter in a row can't be noticed
                let end = if file.bytes.starts_with(b"SQLite format 3") { 16 } else { file.bytes.len() };
                file.bytes[random.usize(..end)] ^= 1 << random.u8(..8);
            }
            _ => file.bytes.clear(),
        }
        file.write();
    }
}

struct Saved {
    path: PathBuf,
    bytes: Vec<u8>,
    modified: SystemTime,
}

impl Saved {
    fn read(path: PathBuf) -> Self {
        Self { bytes: fs::read(&path).unwrap(), modified: path.metadata().unwrap().modified().unwrap(), path }
    }

    fn all(folder: &Path) -> Vec<Self> {
        let mut paths = files(folder);
        paths.sort();
        paths.into_iter().map(Self::read).collect()
    }

    fn write(&self) {
        fs::create_dir_all(self.path.parent().unwrap()).unwrap();
        fs::write(&self.path, &self.bytes).unwrap();
        fs::File::options().write(true).open(&self.path).unwrap().set_modified(self.modified).unwrap();
    }

    fn put_back(folder: &Path, all: &[Self]) {
        fs::remove_dir_all(folder).unwrap();
        all.iter().for_each(Self::write);
    }
}

fn photo_path(marked: &Marked) -> String {
    let id = marked.media.as_str().unwrap();
    format!("media/{}/{id}", id.split_at(2).0)
}

fn named(path: &str) -> Value {
    json!([{ "path": path, "name": format!("{MARK}.png") }])
}

fn damaged_files(program: &impl Program) -> Value {
    ask(program, "get_backup_status", json!({}))["damaged_files"].take()
}

#[test]
#[ignore = "full suite"]
fn a_damaged_file_of_a_backup_loses_no_more_than_itself() {
    let (old, mut random) = (laptop(), Rng::with_seed(SEED));
    let (marked, drive) = (Marked::write(&old, 1), Drive::with_backup(&old));
    let has_copy = |path: &Path| path.iter().any(|name| name == "copy") || drive.copy_of(path).exists();
    let mut all = Saved::all(drive.path());
    // the chunks' names depend on the key
    all.sort_by_key(|file| file.bytes.len());
    assert_eq!(
        all.iter().filter(|file| !has_copy(&file.path)).count(),
        2,
        "only the photo and its preview are stored once"
    );
    for (index, file) in all.iter().enumerate() {
        let is_database = has_copy(&file.path) && file.path.iter().any(|name| name == "data");
        if is_database && index % suite::size(15, 1) != 0 {
            continue;
        }
        let is_photo = !has_copy(&file.path) && file.bytes.len() as u64 == marked.images[0].len() as u64 + OVERHEAD;
        for damage in Damage::some(&mut random) {
            println!("{damage:?}: {}", file.path.display());
            damage.apply(&file.path, &mut random);
            let (new, mut request) = (Computer::new(), drive.request());
            request["protection"] = json!({ "protection": "keyring" });
            if is_photo {
                refused(&new, "restore_workspace", request.clone(), "skip_damaged");
                request["skip_damaged"] = json!(true);
            }
            let lost = ask(&new, "restore_workspace", request)["lost_files"].take();
            assert_eq!(lost, if is_photo { named(&photo_path(&marked)) } else { Value::Null });
            assert_eq!(search(&new), 1);
            if is_photo {
                assert_eq!(damaged_files(&new), lost);
                assert_eq!(ask(&new, "repair_workspace", json!({}))["lost_files"], lost);
            }

            // the original notices, and its next backup repairs the file
            refused(&old, "test_backup", json!({}), "damaged");
            assert_eq!(ask(&old, "back_up_workspace", json!({}))["bytes_written"], file.bytes.len());
            if is_photo {
                assert_eq!(ask(&new, "repair_workspace", json!({}))["repaired_files"], lost);
            }
            marked.assert_intact(&new);
        }
    }
}

#[test]
#[ignore = "full suite"]
fn a_damaged_file_of_a_workspace_is_survived_or_named_and_never_spoils_the_backup() {
    let mut random = Rng::with_seed(SEED);
    for is_encrypted in suite::size(vec![true], vec![true, false]) {
        let (folder, ground, clock) = (tempfile::tempdir().unwrap(), Ground::default(), Arc::new(HandClock::real()));
        let (profile, start) = (folder.path().join("profile"), || Inside::start(folder.path(), &ground, &clock));
        let ada = start().unwrap();
        ask(&ada, "create_vault", json!({ "protection": { "protection": "keyring" } }));
        let marked = Marked::write(&ada, 1);
        if is_encrypted {
            ask(&ada, "encrypt_workspace", json!({}));
        }
        let drive = Drive::with_backup(&ada);
        ada.end();
        let (workspace, backup) = (Saved::all(&profile), Saved::all(drive.path()));
        for file in workspace.iter().filter(|file| suite::is_full() || !file.bytes.is_empty()) {
            let name = file.path.strip_prefix(&profile).unwrap().to_str().unwrap().replace('\\', "/");
            for damage in Damage::some(&mut random) {
                println!("encrypted {is_encrypted}, {damage:?}: {name}");
                Saved::put_back(&profile, &workspace);
                Saved::put_back(drive.path(), &backup);
                damage.apply(&file.path, &mut random);
                match start() {
                    Ok(ada) => {
                        until("it is unlocked", PATIENCE, || {
                            (ada.host().vault() == contract::vault::VaultState::Open).then_some(())
                        });
                        if name == "encryption.json" {
                            // waits for the conversion that a lost encryption.json starts
                            assert_ne!(super::state(&ada), "plain");
                            ask(&ada, "encrypt_workspace", json!({}));
                        }
                        back_up_and_repair(&ada, &name, &marked);
                        ada.end();
                    }
                    Err(failure) => assert!(
                        name.starts_with("sendoff.db")
                            && ["corrupt", "profile_missing"].contains(&failure.code.as_str()),
                        "{failure:?}"
                    ),
                }
                let new = Computer::restored(&drive);
                assert_eq!(search(&new), 1);
                marked.assert_intact(&new);
            }
        }
    }
}

fn back_up_and_repair(ada: &Inside, name: &str, marked: &Marked) {
    let made = ada.call("back_up_workspace", json!({}));
    if name.starts_with("sendoff.db") {
        // an encrypted page fails when it is read, so the backup either stops or doesn't need it
        return assert!(made.as_ref().err().is_none_or(|failure| failure.code == "corrupt"), "{made:?}");
    }
    made.unwrap();
    if name.starts_with("media/") && !name.ends_with(".thumb") {
        ask(ada, "test_backup", json!({}));
        assert_eq!(ask(ada, "back_up_workspace", json!({}))["skipped_files"], 1);
        assert_eq!(damaged_files(ada), named(name));
        assert_eq!(ask(ada, "repair_workspace", json!({})), json!({ "repaired_files": named(name), "lost_files": [] }));
    }
    assert_eq!((search(ada), damaged_files(ada)), (1, json!([])));
    let [photo, thumbnail] = Marked::read(ada, &marked.media);
    // a thumbnail is a cache without a checksum
    assert!(photo == marked.images[0] && thumbnail.len() == marked.images[1].len());
}

#[test]
fn a_database_that_a_backup_finds_damaged_is_offered_for_repair_at_the_next_start() {
    let ada = laptop();
    Marked::write(&ada, 1);
    let drive = Drive::with_backup(&ada);
    let mut database = Saved::read(ada.profile().join("sendoff.db"));
    let is_marked = |page: &[u8]| page.windows(MARK.len()).any(|bytes| bytes == MARK.as_bytes());
    database.bytes.chunks_mut(4_096).filter(|page| is_marked(page)).for_each(|page| page.fill(0));
    database.write();
    // only a note that is newer than the database spares it the check at the start
    let modified = database.modified + std::time::Duration::from_secs(1);
    Saved { modified, ..Saved::read(ada.profile().join("checked.json")) }.write();
    refused(&ada, "back_up_workspace", json!({}), "database is damaged");
    let failure = ada.call("get_encryption", json!({})).unwrap_err();
    assert_eq!((failure.code.as_str(), failure.exit), ("corrupt", 3));
    assert_eq!(search(&Computer::restored(&drive)), 1);
}

#[test]
fn a_photo_that_was_never_backed_up_intact_is_named_and_can_be_added_again() {
    let ada = Computer::with_vault();
    let marked = Marked::write(&ada, 1);
    let path = photo_path(&marked);
    Damage::OneBit.apply(&ada.folder.path().join("profile").join(&path), &mut Rng::with_seed(SEED));
    let drive = Drive::with_backup(&ada);
    assert_eq!(damaged_files(&ada), named(&path));
    assert_eq!(ask(&Computer::new(), "restore_workspace", drive.request())["lost_files"], named(&path));
    Marked::write(&ada, 1);
    ask(&ada, "back_up_workspace", json!({}));
    assert_eq!(damaged_files(&ada), json!([]));
}

#[test]
fn a_renamed_folder_of_conflict_copies_restores() {
    let (old, new) = (Computer::with_vault(), Computer::new());
    let (marked, drive) = (Marked::write(&old, 1), Drive::with_backup(&old));
    for path in files(drive.path()) {
        fs::rename(&path, format!("{} (conflicted copy)", path.display())).unwrap();
    }
    let renamed = drive.path().join("sendoff-backup (1)");
    fs::rename(drive.path().join("sendoff-backup"), &renamed).unwrap();
    ask(&new, "restore_workspace", json!({ "folder": renamed, "recovery_key": drive.key }));
    marked.assert_intact(&new);
}

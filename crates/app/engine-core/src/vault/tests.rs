use std::collections::BTreeMap;
use std::sync::Mutex;

use super::*;

/// A keyring in memory whose state a test chooses.
#[derive(Debug, Default)]
struct TestKeyring {
    entries: Mutex<BTreeMap<String, Vec<u8>>>,
    failure: Mutex<Option<KeyringError>>,
}

impl TestKeyring {
    fn fail(&self, error: Option<KeyringError>) {
        *self.failure.lock().unwrap() = error;
    }

    /// All that it holds, to be put back by the same.
    fn take(&self) -> BTreeMap<String, Vec<u8>> {
        std::mem::take(&mut *self.entries.lock().unwrap())
    }

    fn check(&self) -> Result<(), KeyringError> {
        self.failure.lock().unwrap().clone().map_or(Ok(()), Err)
    }
}

impl Keyring for TestKeyring {
    fn get(&self, entry: &str) -> Result<Option<Zeroizing<Vec<u8>>>, KeyringError> {
        self.check()?;
        Ok(self.entries.lock().unwrap().get(entry).cloned().map(Zeroizing::new))
    }

    fn set(&self, entry: &str, key: &[u8]) -> Result<(), KeyringError> {
        self.check()?;
        self.entries.lock().unwrap().insert(entry.to_owned(), key.to_vec());
        Ok(())
    }

    fn delete(&self, entry: &str) -> Result<(), KeyringError> {
        self.check()?;
        self.entries.lock().unwrap().remove(entry);
        Ok(())
    }
}

/// Counts up: no two fills are alike, and every run is the same.
#[derive(Debug, Default)]
struct Counter(Mutex<u8>);

impl Entropy for Counter {
    fn fill(&self, bytes: &mut [u8]) -> Result<(), NoEntropy> {
        let mut next = self.0.lock().unwrap();
        for byte in bytes {
            *byte = *next;
            *next = next.wrapping_mul(5).wrapping_add(17);
        }
        Ok(())
    }
}

struct Desk {
    folder: tempfile::TempDir,
    keyring: Arc<TestKeyring>,
}

impl Desk {
    fn new() -> Self {
        Self { folder: tempfile::tempdir().unwrap(), keyring: Arc::default() }
    }

    /// As after a restart.
    fn vault(&self) -> Vault {
        Vault::load(self.folder.path(), self.keyring.clone(), Arc::new(Counter::default())).unwrap()
    }

    fn file(&self) -> Vec<u8> {
        std::fs::read(self.folder.path().join("vault.json")).unwrap()
    }
}

fn account(n: u128) -> AccountId {
    AccountId::new(uuid::Uuid::from_u128(n))
}

#[test]
fn a_vault_lasts_and_only_its_key_goes_into_the_keyring() {
    let desk = Desk::new();
    let vault = desk.vault();
    assert_eq!(vault.state(), VaultState::Missing);
    let recovery = vault.create(&Protect::Keyring).unwrap();
    assert_eq!(vault.state(), VaultState::Unconfirmed);
    vault.confirm(&recovery).unwrap();
    // the Windows store takes 2,560 bytes: a credential of any size must do
    let credential = vec![b't'; 8 * 1024];
    let sealed = vault.seal(account(1), &credential).unwrap();
    assert!(desk.keyring.entries.lock().unwrap().values().map(Vec::len).eq([32]));

    let vault = desk.vault();
    assert_eq!(vault.state(), VaultState::Asking, "nobody knows yet how the keyring is");
    vault.unlock(None).unwrap();
    assert_eq!(vault.state(), VaultState::Open);
    assert_eq!(*vault.open(account(1), &sealed).unwrap(), credential);
}

#[test]
fn a_sealed_credential_opens_at_its_own_place_only() {
    let desk = Desk::new();
    let vault = desk.vault();
    vault.create(&Protect::Keyring).unwrap();
    let sealed = vault.seal(account(1), b"token").unwrap();
    assert!(matches!(vault.open(account(2), &sealed), Err(VaultError::DoesNotOpen(_))));
    for bit in 0..sealed.len() * 8 {
        let mut changed = sealed.clone();
        changed[bit / 8] ^= 1 << (bit % 8);
        assert!(vault.open(account(1), &changed).is_err(), "bit {bit}");
    }
    assert!(vault.open(account(1), &sealed[..10]).is_err());
}

#[test]
fn the_states_of_the_keyring_are_told_apart_and_change_nothing() {
    let desk = Desk::new();
    desk.vault().create(&Protect::Keyring).unwrap();
    let before = desk.file();
    for (failure, state) in [
        (KeyringError::Locked, VaultState::KeyringLocked),
        (KeyringError::NoBackend, VaultState::KeyringUnavailable),
        (KeyringError::NoAnswer, VaultState::KeyringUnavailable),
        (KeyringError::Denied, VaultState::KeyringDenied),
        (KeyringError::Other("?".into()), VaultState::KeyringUnavailable),
    ] {
        desk.keyring.fail(Some(failure));
        let vault = desk.vault();
        assert!(matches!(vault.unlock(None), Err(VaultError::Closed(told)) if told == state));
        assert_eq!(vault.state(), state);
        assert!(vault.seal(account(1), b"x").is_err());
    }
    desk.keyring.fail(None);

    let entries = desk.keyring.take();
    let vault = desk.vault();
    assert!(vault.unlock(None).is_err());
    assert_eq!(vault.state(), VaultState::KeyringEntryMissing);
    for garbage in [vec![1; 32], vec![1; 7]] {
        *desk.keyring.entries.lock().unwrap() = entries.keys().map(|name| (name.clone(), garbage.clone())).collect();
        let vault = desk.vault();
        assert!(vault.unlock(None).is_err());
        assert_eq!(vault.state(), VaultState::WrongKey);
    }
    *desk.keyring.entries.lock().unwrap() = entries;
    desk.vault().unlock(None).unwrap();
    assert_eq!(desk.file(), before);
}

#[test]
fn the_recovery_key_opens_on_a_clean_machine() {
    let desk = Desk::new();
    let vault = desk.vault();
    let recovery = vault.create(&Protect::Keyring).unwrap();
    vault.confirm(&recovery).unwrap();
    let sealed = vault.seal(account(1), b"token").unwrap();

    let clean = Desk { folder: desk.folder, keyring: Arc::default() };
    let vault = clean.vault();
    let slip = recovery.replacen(|c: char| c.is_ascii_digit(), "Z", 1);
    assert!(matches!(vault.recover(&slip, &Protect::Keyring), Err(VaultError::BadRecoveryKey(_))));
    let other = Desk::new().vault().create(&Protect::Keyring).unwrap();
    if *other != *recovery {
        assert!(matches!(vault.recover(&other, &Protect::Keyring), Err(VaultError::WrongKey)));
    }
    vault.recover(&recovery, &Protect::Keyring).unwrap();
    assert_eq!(*vault.open(account(1), &sealed).unwrap(), b"token");
    clean.vault().unlock(None).unwrap();
}

#[test]
fn a_recovery_key_that_was_never_written_down_is_replaced_and_nothing_is_lost() {
    let desk = Desk::new();
    let vault = desk.vault();
    let lost = vault.create(&Protect::Keyring).unwrap();
    let sealed = vault.seal(account(1), b"token").unwrap();
    assert!(matches!(vault.create(&Protect::Keyring), Err(VaultError::Exists)), "it holds a sign-in");

    let vault = Vault::load(desk.folder.path(), desk.keyring.clone(), Arc::new(Counter(Mutex::new(7)))).unwrap();
    assert!(matches!(vault.renew_recovery_key(), Err(VaultError::Closed(_))));
    vault.unlock(None).unwrap();
    let recovery = vault.renew_recovery_key().unwrap();
    assert_eq!(vault.state(), VaultState::Unconfirmed);
    assert!(matches!(vault.confirm(&lost), Err(VaultError::WrongKey)));
    vault.confirm(&recovery).unwrap();

    let clean = Desk { folder: desk.folder, keyring: Arc::default() };
    let vault = clean.vault();
    vault.recover(&recovery, &Protect::Keyring).unwrap();
    assert_eq!(*vault.open(account(1), &sealed).unwrap(), b"token");
}

#[test]
fn a_passphrase_serves_where_there_is_no_keyring() {
    let desk = Desk::new();
    desk.keyring.fail(Some(KeyringError::NoBackend));
    let vault = desk.vault();
    assert!(matches!(vault.create(&Protect::Keyring), Err(VaultError::Keyring(KeyringError::NoBackend))));
    assert_eq!(vault.state(), VaultState::Missing);
    let passphrase = |text: &str| Protect::Passphrase(Zeroizing::new(text.to_owned()));
    assert!(matches!(vault.create(&passphrase("short")), Err(VaultError::PassphraseLength)));
    vault.create(&passphrase("correct horse")).unwrap();
    let sealed = vault.seal(account(1), b"token").unwrap();

    let vault = desk.vault();
    assert_eq!(vault.state(), VaultState::NeedsPassphrase);
    assert!(matches!(vault.unlock(None), Err(VaultError::Closed(VaultState::NeedsPassphrase))));
    assert!(matches!(vault.unlock(Some("wrong horse")), Err(VaultError::WrongKey)));
    vault.unlock(Some("correct horse")).unwrap();
    assert_eq!(*vault.open(account(1), &sealed).unwrap(), b"token");
    assert!(!desk.file().windows(5).any(|bytes| bytes == b"horse"));
}

#[test]
fn an_open_vault_takes_another_protection_and_the_old_one_opens_nothing() {
    let desk = Desk::new();
    let vault = desk.vault();
    let recovery = vault.create(&Protect::Keyring).unwrap();
    vault.confirm(&recovery).unwrap();
    let sealed = vault.seal(account(1), b"token").unwrap();
    let passphrase = |text: &str| Protect::Passphrase(Zeroizing::new(text.to_owned()));
    assert!(matches!(vault.protect_anew(&passphrase("short")), Err(VaultError::PassphraseLength)));
    assert!(!vault.has_passphrase());
    assert!(vault.protect_anew(&passphrase("correct horse")).unwrap());
    assert_eq!((vault.state(), vault.has_passphrase()), (VaultState::Open, true));
    assert!(desk.keyring.take().is_empty(), "the keyring would open it as well");

    let vault = desk.vault();
    assert!(matches!(vault.protect_anew(&Protect::Keyring), Err(VaultError::Closed(VaultState::NeedsPassphrase))));
    vault.unlock(Some("correct horse")).unwrap();
    desk.keyring.fail(Some(KeyringError::Locked));
    assert!(vault.protect_anew(&passphrase("battery staple")).unwrap(), "the keyring has nothing to do with it");
    desk.keyring.fail(None);
    let vault = desk.vault();
    assert!(matches!(vault.unlock(Some("correct horse")), Err(VaultError::WrongKey)));
    vault.unlock(Some("battery staple")).unwrap();
    vault.protect_anew(&Protect::Keyring).unwrap();

    let vault = desk.vault();
    vault.unlock(None).unwrap();
    assert!(!vault.has_passphrase());
    assert_eq!(*vault.open(account(1), &sealed).unwrap(), b"token");
    vault.recover(&recovery, &Protect::Keyring).unwrap();

    // another keyring than the one that was asked for the key
    let late = desk.keyring.take();
    desk.keyring.fail(Some(KeyringError::NoAnswer));
    assert!(!vault.protect_anew(&passphrase("correct horse")).unwrap(), "it holds the key still");
    desk.keyring.fail(None);
    vault.protect_anew(&Protect::Keyring).unwrap();
    // what it was told before takes effect now
    late.keys().for_each(|entry| desk.keyring.delete(entry).unwrap());
    desk.vault().unlock(None).unwrap();
}

#[test]
fn a_new_recovery_key_ends_the_old_one_only_once_it_was_written_down() {
    let desk = Desk::new();
    let vault = Vault::load(desk.folder.path(), desk.keyring.clone(), Arc::new(Counter(Mutex::new(7)))).unwrap();
    let old = vault.create(&Protect::Keyring).unwrap();
    vault.confirm(&old).unwrap();
    let [_, new] = [(); 2].map(|()| vault.renew_recovery_key().unwrap());
    assert_eq!(vault.state(), VaultState::Open);
    assert!(matches!(desk.vault().create(&Protect::Keyring), Err(VaultError::Exists)), "its sign-ins would be gone");
    // the program ends before anything is confirmed, and the keyring is lost: whichever key is on paper
    let before = desk.file();
    for key in [&old, &new] {
        std::fs::write(desk.folder.path().join("vault.json"), &before).unwrap();
        desk.vault().recover(key, &Protect::Keyring).unwrap();
        desk.vault().recover(key, &Protect::Keyring).unwrap();
    }
    std::fs::write(desk.folder.path().join("vault.json"), &before).unwrap();
    assert!(matches!(vault.confirm(&old), Err(VaultError::WrongKey)), "it says nothing of the new one");
    vault.confirm(&new).unwrap();
    assert!(matches!(desk.vault().recover(&old, &Protect::Keyring), Err(VaultError::WrongKey)));
}

#[test]
fn whoever_sets_a_publishing_server_up_twice_keeps_its_sign_ins() {
    let desk = Desk::new();
    let protect = Protect::Passphrase(Zeroizing::new("correct horse".to_owned()));
    let vault = desk.vault();
    vault.create(&protect).unwrap();
    let sealed = vault.seal(account(1), b"token").unwrap();
    // each command is a process of its own, and nobody typed the recovery key back
    assert!(matches!(desk.vault().create(&protect), Err(VaultError::Exists)));
    let vault = desk.vault();
    vault.unlock(Some("correct horse")).unwrap();
    assert_eq!(*vault.open(account(1), &sealed).unwrap(), b"token");
}

#[test]
fn a_vault_that_stays_closed_is_set_aside_for_a_new_one_and_can_come_back() {
    let desk = Desk::new();
    let (now, path) = (Timestamp::UNIX_EPOCH, desk.folder.path().join("vault.json"));
    assert!(matches!(desk.vault().replace(&Protect::Keyring, now), Err(VaultError::Closed(VaultState::Missing))));
    let vault = desk.vault();
    let recovery = vault.create(&Protect::Keyring).unwrap();
    let sealed = vault.seal(account(1), b"token").unwrap();
    assert!(matches!(vault.replace(&Protect::Keyring, now), Err(VaultError::Exists)), "it is open");

    desk.keyring.take();
    let before = desk.file();
    let vault = Vault::load(desk.folder.path(), desk.keyring.clone(), Arc::new(Counter(Mutex::new(7)))).unwrap();
    desk.keyring.fail(Some(KeyringError::Locked));
    assert!(matches!(vault.replace(&Protect::Keyring, now), Err(VaultError::Keyring(_))));
    assert_eq!(desk.file(), before);
    desk.keyring.fail(None);
    vault.replace(&Protect::Keyring, now).unwrap();
    assert_eq!(vault.state(), VaultState::Unconfirmed);
    assert!(matches!(vault.open(account(1), &sealed), Err(VaultError::DoesNotOpen(_))));

    // somebody finds the recovery key after all
    std::fs::rename(desk.folder.path().join("vault-1970-01-01-000000.json"), path).unwrap();
    let vault = desk.vault();
    vault.recover(&recovery, &Protect::Keyring).unwrap();
    assert_eq!(*vault.open(account(1), &sealed).unwrap(), b"token");
}

#[test]
fn a_vault_is_never_made_over_another() {
    let desk = Desk::new();
    let vault = desk.vault();
    let recovery = vault.create(&Protect::Keyring).unwrap();
    vault.confirm(&recovery).unwrap();
    let before = desk.file();
    assert!(matches!(vault.create(&Protect::Keyring), Err(VaultError::Exists)));
    assert!(matches!(desk.vault().create(&Protect::Keyring), Err(VaultError::Exists)));
    assert_eq!(desk.file(), before);

    for name in ["vault.json", "vault.spare.json"] {
        std::fs::write(desk.folder.path().join(name), b"{").unwrap();
    }
    let damaged = Vault::load(desk.folder.path(), desk.keyring.clone(), Arc::new(Counter::default()));
    assert!(matches!(damaged, Err(VaultError::Damaged)));
}

#[test]
fn nothing_secret_shows() {
    let desk = Desk::new();
    let vault = desk.vault();
    let recovery = vault.create(&Protect::Passphrase(Zeroizing::new("correct horse".to_owned()))).unwrap();
    let shown = format!("{vault:?} {:?}", Protect::Passphrase(Zeroizing::new("correct horse".to_owned())));
    assert!(!shown.contains("horse") && !shown.contains(recovery.as_str()));
}

#[test]
fn a_flipped_bit_anywhere_in_the_file_is_repaired_from_the_spare() {
    let desk = Desk::new();
    desk.vault().create(&Protect::Keyring).unwrap();
    let intact = desk.file();
    for at in 0..intact.len() {
        let mut flipped = intact.clone();
        flipped[at] ^= 1;
        std::fs::write(desk.folder.path().join("vault.json"), flipped).unwrap();
        desk.vault().unlock(None).unwrap();
        assert_eq!(desk.file(), intact, "byte {at}");
    }
}

#[test]
fn a_passphrase_opens_with_composed_or_decomposed_accents() {
    let (nfc, nfd, mixed) = ("crème brûlée", "cre\u{300}me bru\u{302}le\u{301}e", "cre\u{300}me brûlée");
    for (stored, typed) in [(nfc, nfd), (nfc, mixed), (nfd, nfc), (mixed, mixed)] {
        let key = Vault::sealed(&derive(stored, &[1; 16], 64, 1).unwrap(), "vault|passphrase", &[2; 32]).unwrap();
        let wrapped = Wrapped { salt: BASE64.encode([1; 16]), memory_kib: 64, passes: 1, key };
        assert_eq!(Vault::key_of_passphrase(&wrapped, typed).unwrap().bytes(), [2; 32]);
        assert!(matches!(Vault::key_of_passphrase(&wrapped, "creme brulee"), Err(VaultError::WrongKey)));
    }
}

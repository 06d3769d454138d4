//! Upgrades, backups and repair of an encrypted database.

use std::fs;

use encryption::Key;
use serde_json::json;

use super::{Laptop, files_of, now};
use crate::{Form, OpenError, Store};

const MARK: &str = "quokkaembargo";

#[tokio::test]
async fn the_copy_before_an_upgrade_is_encrypted_and_repairs_a_damaged_database() {
    let (laptop, key) = (Laptop::new(), Key::from_bytes([7; 32]));
    let (dir, key, mut older) = (laptop.dir(), Some(&key), migrations::local::migrations());
    older.pop();
    let store = Store::open_keyed(&dir, now(), &older, key).await.unwrap();
    store.put_setting("kept", &json!(MARK)).await.unwrap();
    store.close().await;
    Store::open_with_key(&dir, now(), key).await.unwrap().close().await;
    assert!(matches!(Store::open_keyed(&dir, now(), &older, key).await, Err(OpenError::NewerSchema { .. })));

    let mut bytes = fs::read(laptop.database()).unwrap();
    bytes[5_000] ^= 1;
    fs::write(laptop.database(), bytes).unwrap();
    assert!(matches!(Store::open_with_key(&dir, now(), key).await, Err(OpenError::Corrupt(_))));
    Store::restore_backup_with_key(&dir, now(), key).await.unwrap();
    let store = Store::open_with_key(&dir, now(), key).await.unwrap();
    assert_eq!(store.setting("kept").await.unwrap(), Some(json!(MARK)));
    store.backup(now()).await.unwrap();
    store.close().await;
    assert!(!files_of(&dir).values().any(|bytes| String::from_utf8_lossy(bytes).contains(MARK)));
}

#[tokio::test]
async fn a_conversion_counts_as_a_change_and_bars_older_releases() {
    let (laptop, key) = (Laptop::new(), Key::from_bytes([7; 32]));
    let store = laptop.open().await;
    for form in [Form::Encrypted, Form::Plain] {
        let before = store.change().await.unwrap();
        store.convert(&key, form).await.unwrap();
        assert_ne!(store.change().await.unwrap(), before);
        store.verify().await.unwrap();
        let lock = fs::metadata(laptop.dir().join("store.lock")).unwrap();
        assert_eq!(lock.permissions().readonly(), form == Form::Encrypted);
    }
}

//! The inbox's search index stays equal to the words that it is made from.

use encryption::Key;
use proptest::prelude::*;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use sea_orm::ConnectionTrait as _;

use super::{Laptop, now};
use crate::bulk::{Batch, Table};
use crate::{DumpLoader, Form, Store};

const WORDS: Table<2> = Table::new("inbox_words", ["id", "words"]);

async fn write(store: &Store, rows: &[(&str, &str)]) {
    let mut batch = Batch::default();
    batch.upsert(&WORDS, rows.iter().map(|(id, words)| vec![(*id).into(), (*words).into()]));
    store.bulk_commit(batch).await.unwrap();
}

async fn delete(store: &Store, id: &str) {
    let mut batch = Batch::default();
    batch.delete(&WORDS, "id = ?", vec![id.into()]);
    batch.purge_search();
    store.bulk_commit(batch).await.unwrap();
}

async fn found(store: &Store, word: &str) -> Vec<String> {
    let mut ids = store.inbox_candidates(&[word.to_owned()], 100).await.unwrap().unwrap();
    ids.sort();
    ids
}

async fn run(store: &Store, sql: &str) {
    store.writer.lock().await.connection().await.unwrap().execute_unprepared(sql).await.unwrap();
}

/// SQLite compares every entry with the words.
async fn assert_sound(store: &Store) {
    run(store, "INSERT INTO inbox_fts (inbox_fts, rank) VALUES ('integrity-check', 1)").await;
}

#[tokio::test]
async fn the_index_finds_what_reading_every_text_finds() {
    let (laptop, mut runner) = (Laptop::new(), TestRunner::deterministic());
    let store = laptop.open().await;
    let ids: Vec<String> = ('a'..='t').map(String::from).collect();
    for _ in 0..2 {
        let texts = prop::collection::vec("[abé東🍞\"* ]{0,12}", ids.len()).new_tree(&mut runner).unwrap().current();
        let rows: Vec<(&str, &str)> = ids.iter().zip(&texts).map(|(id, words)| (id.as_str(), words.as_str())).collect();
        write(&store, &rows).await;
        for _ in 0..100 {
            let word: String = "[abé東🍞\"*]{1,4}".new_tree(&mut runner).unwrap().current();
            let expected: Vec<&str> =
                rows.iter().filter(|(_, words)| words.contains(&word)).map(|(id, _)| *id).collect();
            assert_eq!(found(&store, &word).await, expected, "{word} in {rows:?}");
        }
    }
    write(&store, &[("z", "one\0two")]).await;
    assert_eq!([found(&store, "two").await, found(&store, "e").await], [["z"], ["z"]]);
    assert_sound(&store).await;
}

#[tokio::test]
async fn common_words_are_left_to_the_caller_unless_they_are_rare_together() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    write(&store, &[("a", "東京"), ("b", "予約"), ("c", "東京で予約")]).await;
    let words = ["東京", "予約"].map(str::to_owned);
    assert_eq!(store.inbox_candidates(&words[..1], 2).await.unwrap(), None);
    assert_eq!(store.inbox_candidates(&words, 2).await.unwrap().unwrap(), ["c"]);
}

#[tokio::test]
async fn the_index_follows_an_upgrade_encryption_a_backup_and_a_move() {
    let (laptop, key, mut older) = (Laptop::new(), Key::from_bytes([7; 32]), migrations::local::migrations());
    older.truncate(30);
    let store = Store::open_with(&laptop.dir(), now(), &older).await.unwrap();
    write(&store, &[("a", "spelt"), ("b", "sourdough"), ("c", "東京")]).await;
    store.close().await;
    let store = laptop.open().await;
    // leaves a gap in the row numbers, which copies close
    delete(&store, "a").await;
    let backup = store.backup(now()).await.unwrap();
    store.convert(&key, Form::Encrypted).await.unwrap();

    let (restored, (sender, mut chunks)) = (Laptop::new(), tokio::sync::mpsc::channel(1_000));
    store.dump(b"seed", sender).await.unwrap();
    let mut loader = DumpLoader::create(&restored.dir(), None).await.unwrap();
    while let Some(chunk) = chunks.recv().await {
        loader.load(&chunk).await.unwrap();
    }
    loader.finish().await.unwrap();

    let machine = Laptop::new();
    let moved = machine.open().await;
    write(&moved, &[("x", "one"), ("y", "two"), ("z", "three")]).await;
    for _ in 0..2 {
        moved.copy_history(&backup).await.unwrap();
    }

    for store in [&store, &restored.open().await, &moved] {
        assert_eq!([found(store, "dough").await, found(store, "京").await], [["b"], ["c"]]);
        write(store, &[("b", "rye")]).await;
        assert_eq!(found(store, "rye").await, ["b"]);
        assert_eq!([found(store, "dough").await, found(store, "spelt").await].concat(), [""; 0]);
        assert_sound(store).await;
    }
    store.finish_move().await.unwrap();
    assert_eq!(found(&store, "rye").await, [""; 0]);
    assert_sound(&store).await;
}

#[tokio::test]
async fn a_damaged_index_is_rebuilt_by_a_search_and_by_a_write() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let damage = "UPDATE inbox_fts_data SET block = x'00000000ffffffffff' WHERE id > 10";
    write(&store, &[("a", "spelt"), ("b", "sourdough")]).await;
    for word in ["dough", "gh"] {
        run(&store, damage).await;
        assert_eq!(found(&store, word).await, ["b"]);
    }
    run(&store, damage).await;
    delete(&store, "a").await;
    assert_sound(&store).await;
}

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::sync::Arc;

use domain::job::{Job, JobState};
use domain::post::{Post, PostStatus};
use domain::{Key, Record, Step};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::{Laptop, account, ada, commit, job, now, planned, post, post_id};
use crate::{Commit, JobLogEntry, StoreError};

#[tokio::test]
async fn a_rule_sees_what_it_asks_for_and_its_writes_are_there_afterwards() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    store.put([Record::Post(post(1, "rye"))]).await;

    let key = Key::Post(post_id(1));
    let mut asked = 0;
    let committed = store
        .mutate(|set| {
            asked += 1;
            match set.get(key) {
                None => Step::Need(BTreeSet::from([key, Key::Post(post_id(2))])),
                Some(Some(Record::Post(old))) => {
                    assert_eq!(set.get(Key::Post(post_id(2))), Some(None), "an absent record is known to be absent");
                    let changed = Post { version: old.version + 1, ..old.clone() };
                    Step::Done(Ok::<_, Infallible>(commit(vec![Record::Post(changed)])))
                }
                other => panic!("{other:?}"),
            }
        })
        .await
        .unwrap()
        .unwrap();
    assert_eq!((committed.seq, committed.touched, asked), (2, vec![key], 2));
    let Some(Record::Post(stored)) = store.record(key).await.unwrap() else { panic!("gone") };
    assert_eq!(stored.version, 2);
}

#[tokio::test]
async fn a_refusal_leaves_no_trace() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let refused = store.mutate(|_| Step::Done(Err::<Commit, _>("no"))).await.unwrap();
    assert_eq!(refused.unwrap_err(), "no");
    assert_eq!(store.mutations_since(0, 10).await.unwrap(), []);
}

#[tokio::test]
async fn the_number_of_a_change_is_another_after_a_write_and_after_nothing_else() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let first = store.change().await.unwrap();
    store.record(Key::Post(post_id(1))).await.unwrap();
    assert_eq!(store.change().await.unwrap(), first);
    let mut seen = vec![first];
    for words in ["rye", "rye again"] {
        store.put([Record::Post(post(1, words))]).await;
        seen.push(store.change().await.unwrap());
    }
    assert!(seen.is_sorted_by(|before, after| before != after), "{seen:?}");
    assert_eq!(store.change().await.ok(), seen.pop());
}

#[tokio::test]
async fn a_rule_that_never_decides_is_stopped() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let asked = Key::Post(post_id(1));
    let endless = store.mutate(|_| Step::<Result<Commit, Infallible>>::Need(BTreeSet::from([asked]))).await;
    assert!(matches!(endless, Err(StoreError::Undecided { asked: keys }) if keys == [asked]));
    store.put([Record::Post(post(1, "still works"))]).await;
}

#[tokio::test]
async fn all_is_written_or_nothing() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let lost = planned(7, "never stored", now(), &[1]);
    let mut broken = commit(vec![Record::Post(post(1, "rye")), Record::Job(job(&lost, 1, now()))]);
    let refused = store.mutate(|_| Step::Done(Ok::<_, Infallible>(broken.clone()))).await;
    assert!(matches!(refused, Err(StoreError::Contradiction { .. })), "{refused:?}");
    assert_eq!(store.record(Key::Post(post_id(1))).await.unwrap(), None);

    // the order of the records does not matter
    broken.writes = vec![Record::Job(job(&lost, 1, now())), Record::Post(lost), Record::Account(account(1))];
    let committed = store.mutate(|_| Step::Done(Ok::<_, Infallible>(broken.clone()))).await.unwrap().unwrap();
    assert_eq!((committed.seq, committed.touched.len()), (1, 3));
}

#[tokio::test]
async fn many_writers_take_turns_and_the_log_has_no_gap() {
    let laptop = Laptop::new();
    let store = Arc::new(laptop.open().await);
    store.put([Record::Post(post(1, "counter"))]).await;
    let tasks: Vec<_> = (0..8)
        .map(|_| {
            let store = Arc::clone(&store);
            tokio::spawn(async move {
                for turn in 0..10 {
                    let key = Key::Post(post_id(1));
                    let done = store
                        .mutate(|set| match set.get(key) {
                            None => Step::Need(BTreeSet::from([key])),
                            Some(Some(Record::Post(old))) if turn % 3 != 2 => {
                                Step::Done(Ok(commit(vec![Record::Post(Post {
                                    version: old.version + 1,
                                    ..old.clone()
                                })])))
                            }
                            _ => Step::Done(Err("refused")),
                        })
                        .await
                        .unwrap();
                    assert_eq!(done.is_err(), turn % 3 == 2);
                }
            })
        })
        .collect();
    for task in tasks {
        task.await.unwrap();
    }
    let Some(Record::Post(counter)) = store.record(Key::Post(post_id(1))).await.unwrap() else { panic!("gone") };
    assert_eq!(counter.version, 1 + 8 * 7, "no update was lost");
    let log = store.mutations_since(0, 1_000).await.unwrap();
    assert!(log.iter().map(|entry| entry.seq).eq(1..=1 + 8 * 7));
}

#[tokio::test]
async fn a_call_that_is_given_up_neither_writes_nor_blocks() {
    let laptop = Laptop::new();
    let store = Arc::new(laptop.open().await);
    for n in 0..50u128 {
        let store = Arc::clone(&store);
        let task = tokio::spawn(async move { store.put([Record::Post(post(100 + n, "given up"))]).await });
        for _ in 0..n % 7 {
            tokio::task::yield_now().await;
        }
        task.abort();
        let _ = task.await;
    }
    store.put([Record::Post(post(1, "after all that"))]).await;
    let log = store.mutations_since(0, 1_000).await.unwrap();
    assert!(log.iter().map(|entry| entry.seq).eq(1..=log.len() as u64));
    store.verify().await.unwrap();
}

/// Ada types: one entry per keystroke.
fn typed(n: u128, text: &str, at: Timestamp, version: u32) -> Commit {
    let mut commit = commit(vec![Record::Post(Post { version, updated_at: at, ..post(n, text) })]);
    commit.log.name = "edit_draft".to_owned();
    commit.log.at = at;
    commit.log.data = json!({ "text": text });
    commit.log.inverse = Some(json!({ "back to": version - 1 }));
    commit.coalesce = true;
    commit
}

#[tokio::test]
async fn typing_does_not_bloat_the_log_and_one_undo_takes_the_burst_back() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let put = async |commit: Commit| {
        store.mutate(|_| Step::Done(Ok::<_, Infallible>(commit.clone()))).await.unwrap().unwrap().seq
    };
    let second = |n: i64| now() + SignedDuration::from_secs(n);
    assert_eq!(put(typed(1, "r", second(0), 2)).await, 1);
    assert_eq!(put(typed(1, "ry", second(1), 3)).await, 1);
    assert_eq!(put(typed(1, "rye", second(59), 4)).await, 1);
    let burst = store.log_entry(1).await.unwrap().unwrap();
    assert_eq!((burst.began_at, burst.at), (second(0), second(59)));
    assert_eq!((burst.data, burst.inverse), (json!({ "text": "rye" }), Some(json!({ "back to": 1 }))));
    assert_eq!((burst.actor, burst.post), (ada(), Some(post_id(1))));

    assert_eq!(put(typed(1, "rye!", second(60), 5)).await, 2, "a burst ends after a minute");
    assert_eq!(put(typed(2, "other", second(61), 2)).await, 3, "another post");
    assert_eq!(put(typed(1, "rye!!", second(62), 6)).await, 4, "only the last entry is replaced");
    assert_eq!(put(typed(1, "rye", second(-10), 7)).await, 5, "the clock was set back");
    let plain = Commit { coalesce: false, ..typed(1, "rye", second(-9), 8) };
    assert_eq!(put(plain).await, 6, "not asked for");
    let stored = store.record(Key::Post(post_id(1))).await.unwrap();
    assert!(matches!(stored, Some(Record::Post(Post { version: 8, .. }))));
}

#[tokio::test]
async fn a_burst_ends_where_somebody_else_wrote_or_something_was_taken_back() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let put = async |commit: Commit| {
        store.mutate(|_| Step::Done(Ok::<_, Infallible>(commit.clone()))).await.unwrap().unwrap().seq
    };
    let second = |n: i64| now() + SignedDuration::from_secs(n);
    let merged = |base: &str, text: &str, n: i64| {
        let mut commit = typed(1, text, second(n), 2);
        commit.log.data = json!({ "draft": text, "since": { "base": base } });
        commit
    };
    assert_eq!(put(merged("", "a", 0)).await, 1);
    assert_eq!(put(merged("a", "ab", 1)).await, 1);
    assert_eq!(put(merged("ab and what Ben wrote", "abc and what Ben wrote", 2)).await, 2);
    let mut back = merged("abc and what Ben wrote", "and what Ben wrote", 3);
    back.log.undoes = Some(2);
    back.coalesce = false;
    assert_eq!(put(back).await, 3);
    assert_eq!(put(merged("and what Ben wrote", "d and what Ben wrote", 4)).await, 4, "an undo is taken back alone");
}

#[tokio::test]
async fn what_a_save_takes_away_stays_in_the_log() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let put = async |parts: Value, n: i64| {
        let mut commit = typed(1, "rye", now() + SignedDuration::from_secs(n), 2);
        commit.log.data = json!({ "draft": parts });
        store.mutate(|_| Step::Done(Ok::<_, Infallible>(commit.clone()))).await.unwrap().unwrap().seq
    };
    let (rye, early) = ("Rye is back on Friday.", "Come early, because it is always gone by noon.");
    let pasted = json!([format!("{rye} {early}")]);
    assert_eq!(put(json!(["Rye is"]), 0).await, 1);
    assert_eq!(put(pasted.clone(), 1).await, 1);
    assert_eq!(put(json!([rye]), 2).await, 2, "shortened");
    assert_eq!(put(json!(["Rye is here on Friday."]), 3).await, 2, "typed");
    assert_eq!(put(json!([rye, early]), 4).await, 2);
    assert_eq!(put(json!([early, rye]), 5).await, 2, "moved");
    assert_eq!(put(json!([rye]), 6).await, 3, "taken out");
    assert_eq!(store.log_entry(1).await.unwrap().unwrap().data["draft"], pasted);
    assert_eq!(store.log_entry(2).await.unwrap().unwrap().data["draft"], json!([early, rye]));
    assert_eq!(put(json!(["x"]), 7).await, 4, "short, and written over");
    assert_eq!(store.log_entry(3).await.unwrap().unwrap().data["draft"], json!([rye]));
    assert_eq!(put(json!(["Rolls"]), 8).await, 4);
    assert_eq!(put(json!(["R"]), 9).await, 4, "a word is typed anew");
}

#[tokio::test]
async fn what_makes_a_post_and_what_is_typed_into_it_next_is_one_change() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let put = async |n: u128, name: &str, text: &str, at: i64| {
        let mut commit = typed(n, text, now() + SignedDuration::from_secs(at), 2);
        commit.log.name = name.to_owned();
        commit.log.data = json!({ "mutation": name, "draft": { "base": { "parts": [{ "text": text }] } } });
        store.mutate(|_| Step::Done(Ok::<_, Infallible>(commit.clone()))).await.unwrap().unwrap().seq
    };
    assert_eq!(put(1, "create_post", "R", 0).await, 1);
    assert_eq!(put(1, "edit_draft", "Rye is", 1).await, 1);
    assert_eq!(put(1, "edit_draft", "Rye is back", 2).await, 1);
    let made = store.log_entry(1).await.unwrap().unwrap().data;
    assert_eq!(
        (&made["mutation"], &made["draft"]["base"]["parts"][0]["text"]),
        (&json!("create_post"), &json!("Rye is back"))
    );
    assert_eq!(put(1, "edit_draft", "Rye is back!", 61).await, 2, "a minute later");
    assert_eq!(put(2, "create_post", "Fresh rolls", 62).await, 3);
    assert_eq!(put(2, "edit_draft", "Fresh rolls at eight", 63).await, 4, "it came as a whole");
}

#[tokio::test]
async fn the_log_of_a_delivery_keeps_its_order_whatever_the_clock_says() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let planned = planned(1, "rye", now(), &[1]);
    let job = job(&planned, 1, now());
    let entry = |step: &str, seconds: i64| JobLogEntry {
        job: job.id,
        at: now() + SignedDuration::from_secs(seconds),
        step: step.to_owned(),
        detail: String::new(),
    };
    let mut first = commit(vec![Record::Post(planned.clone()), Record::Job(job.clone())]);
    first.job_log = vec![entry("claim", 5), entry("prepare", 3)];
    let mut second = commit(vec![Record::Job(job.clone())]);
    second.job_log = vec![entry("begin_send", 1)];
    for commit in [first, second] {
        store.mutate(|_| Step::Done(Ok::<_, Infallible>(commit.clone()))).await.unwrap().unwrap();
    }
    let steps: Vec<String> = store.job_log(job.id).await.unwrap().into_iter().map(|entry| entry.step).collect();
    assert_eq!(steps, ["claim", "prepare", "begin_send"]);
}

/// Commands run on any thread.
#[test]
fn a_mutation_may_move_between_threads() {
    fn may_move<T: Send>(_: T) {}
    fn check(store: &crate::Store) {
        may_move(store.mutate(|_| Step::Done(Err::<Commit, &str>("no"))));
        may_move(store.posts_page(&crate::PostFilter::default(), crate::Order::Changed, None, 10));
    }
    let _ = check;
}

#[tokio::test]
async fn a_step_of_a_delivery_leaves_the_indexes_of_unchanged_columns_alone() {
    const FRAME: u64 = 4_096 + 24;
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let post = planned(1, "rye", now(), &[1]);
    let records = |status, state, due_at| {
        vec![Record::Job(Job { state, ..job(&post, 1, due_at) }), Record::Post(Post { status, ..post.clone() })]
    };
    let pages = || std::fs::metadata(laptop.dir().join("sendoff.db-wal")).unwrap().len() / FRAME;
    let pages_of = async |writes: Vec<Record>| {
        let before = pages();
        let done = store.mutate(|set| match set.get(Key::Post(post.id)) {
            None => Step::Need(writes.iter().map(Record::key).collect()),
            Some(_) => Step::Done(Ok::<_, Infallible>(commit(writes.clone()))),
        });
        done.await.unwrap().unwrap();
        pages() - before
    };
    store.put(records(PostStatus::Scheduled, JobState::Prepared, now())).await;
    let written = pages_of(records(PostStatus::Publishing, JobState::Sending, now())).await;
    assert!(written <= 14, "{written} pages");
    assert_eq!(store.statuses(&[post.id]).await.unwrap()[&post.id], PostStatus::Publishing);

    let [later, end] = [1, 2].map(|hours| now() + SignedDuration::from_hours(hours));
    pages_of(records(PostStatus::Scheduled, JobState::Scheduled, later)).await;
    assert_eq!(store.jobs_of_account(account(1).id, later, end).await.unwrap().len(), 1, "a new time is indexed");
    store.verify().await.unwrap();
}

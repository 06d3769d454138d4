use domain::post::{Image, Part, Target};
use domain::{Key, Record};
use sea_orm::{DbBackend, QueryTrait};

use super::*;
use crate::PostFilter;
use crate::tests::{Laptop, account_id, now, persona_id, planned, post, post_id};

#[tokio::test]
async fn a_post_comes_back_whole() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let mut post = planned(1, "rye \u{1f956}\u{0} and \"quotes\"", now(), &[3, 1, 2]);
    post.draft.title = "  Inner  ".to_owned();
    post.draft.targets[1].variant = Some(Content::text("shorter"));
    store.put([Record::Post(post.clone())]).await;
    assert_eq!(store.record(Key::Post(post.id)).await.unwrap(), Some(Record::Post(post)));
}

#[test]
fn a_list_knows_the_first_line_and_search_knows_every_word() {
    let image = Image { media: domain::id::MediaId::of(b"x"), alt: "a loaf".to_owned() };
    let mut draft = Draft { base: Content::text("\n \n first line \nsecond"), ..Draft::default() };
    draft.title = "a title is searched on its own".to_owned();
    draft.base.content_warning = "gluten".to_owned();
    draft.base.parts.push(Part { text: "a reply".to_owned(), images: vec![image], ..Part::default() });
    draft.targets.push(Target { account: account_id(1), variant: Some(Content::text("variant")) });
    assert_eq!(first_line(&draft), "first line");
    assert_eq!(body(&draft), "gluten\n\n \n first line \nsecond\na reply\na loaf\nvariant");
}

#[tokio::test]
async fn the_search_index_follows_every_change() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let finds = async |text: &str| {
        store.posts_count(&PostFilter { text: Some(text.to_owned()), ..PostFilter::default() }).await.unwrap()
    };
    let mut rye = post(1, "rye bread");
    store.put([Record::Post(rye.clone()), Record::Post(post(2, "rye rolls"))]).await;
    assert_eq!((finds("rye").await, finds("bread").await), (2, 1));
    rye.draft.base = Content::text("wheat bread");
    store.put([Record::Post(rye.clone())]).await;
    assert_eq!((finds("rye").await, finds("wheat").await), (1, 1));
    rye.draft.title = "Saturday".to_owned();
    rye.status = PostStatus::Scheduled;
    store.put([Record::Post(rye.clone())]).await;
    assert_eq!((finds("saturday wheat").await, finds("bread").await), (1, 1));
    rye.deleted = true;
    store.put([Record::Post(rye.clone())]).await;
    assert_eq!(finds("wheat").await, 0);
    // compares the index with the posts word by word
    let check = "INSERT INTO post_fts (post_fts, rank) VALUES ('integrity-check', 1)";
    store.writer.lock().await.connection().await.unwrap().execute_unprepared(check).await.unwrap();
}

#[tokio::test]
async fn states_are_counted() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let mut gone = post(9, "gone");
    gone.deleted = true;
    let due = planned(3, "planned", now(), &[1]);
    store.put([post(1, "a"), post(2, "b"), due, gone].map(Record::Post)).await;
    let counts = store.counts_by_status().await.unwrap();
    assert_eq!(counts, BTreeMap::from([(PostStatus::Draft, 2), (PostStatus::Scheduled, 1)]));
}

#[tokio::test]
async fn each_persona_s_open_posts_are_counted() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let of = |n: u128, persona: Option<u128>, status: PostStatus| {
        let mut post = post(n, "a");
        post.draft.persona = persona.map(persona_id);
        post.status = status;
        post
    };
    let mut gone = of(5, Some(1), PostStatus::Draft);
    gone.deleted = true;
    let posts = [
        of(1, Some(1), PostStatus::Draft),
        of(2, Some(1), PostStatus::Scheduled),
        of(3, Some(2), PostStatus::Published),
        of(4, None, PostStatus::Draft),
        gone,
    ];
    store.put(posts.map(Record::Post)).await;
    let counts = store.counts_by_persona(&[PostStatus::Draft, PostStatus::Scheduled]).await.unwrap();
    assert_eq!(counts, BTreeMap::from([(persona_id(1), 2)]));
}

#[tokio::test]
async fn due_times_are_found_by_the_calendar_s_index() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let hour = |n: i64| now() + jiff::SignedDuration::from_hours(n);
    let of = |n: u128, due: i64, status: PostStatus| {
        let mut post = planned(n, "a", hour(due), &[1]);
        post.status = status;
        post
    };
    let mut gone = of(5, 1, PostStatus::Published);
    gone.deleted = true;
    let mut timeless = of(6, 1, PostStatus::Published);
    timeless.schedule = None;
    let posts = [
        of(1, 0, PostStatus::Published),
        of(2, 1, PostStatus::Published),
        of(3, 2, PostStatus::Published),
        of(4, 1, PostStatus::Scheduled),
        gone,
        timeless,
    ];
    store.put(posts.map(Record::Post)).await;
    let mut times = store.due_times(PostStatus::Published, hour(0), hour(2)).await.unwrap();
    times.sort_unstable();
    assert_eq!(times, [hour(0), hour(1)]);
    let plan = store.plan(super::due_times(PostStatus::Published, hour(0), hour(2)).build(DbBackend::Sqlite)).await;
    assert!(plan.contains("INDEX post_by_due (deleted=? AND due_sort>? AND due_sort<?)"), "{plan}");
}

#[tokio::test]
async fn what_waits_in_a_series_is_found_by_its_index() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let id = SeriesId::new(uuid::Uuid::from_u128(5));
    let of = |n: u128, hours: i64, status: PostStatus| {
        let mut post = planned(n, "a", now() + jiff::SignedDuration::from_hours(hours), &[1]);
        post.status = status;
        post.place = Some(domain::series::Place { series: id, local: jiff::civil::date(2026, 11, 24).at(9, 0, 0, 0) });
        post
    };
    let mut gone = of(4, 1, PostStatus::Scheduled);
    gone.deleted = true;
    let posts = [
        of(1, 3, PostStatus::Scheduled),
        of(2, 2, PostStatus::InReview),
        of(3, 1, PostStatus::Published),
        gone,
        planned(5, "alone", now(), &[1]),
    ];
    store.put(posts.map(Record::Post)).await;
    let waiting = store.waiting_in_series(id).await.unwrap();
    let numbers: Vec<PostId> = waiting.iter().map(|(post, _)| *post).collect();
    assert_eq!(numbers, [post_id(2), post_id(1)]);
    let plan = store.plan(waiting_in(id).build(DbBackend::Sqlite)).await;
    assert!(plan.contains("INDEX post_by_series (series=?"), "{plan}");
}

#[tokio::test]
async fn what_somebody_was_handed_is_counted_with_what_waits() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    let all = [PostStatus::Scheduled, PostStatus::YourTurn, PostStatus::Published, PostStatus::Draft];
    let posts = (1..).zip(all).map(|(n, status)| Post { status, ..planned(n, "a", now(), &[1]) });
    store.put(posts.map(Record::Post)).await;
    let mut waiting = store.waiting_posts().await.unwrap();
    waiting.sort_unstable();
    assert_eq!(waiting, [post_id(1), post_id(2)]);
}

#[tokio::test]
async fn an_unreadable_post_is_named_and_hides_no_other() {
    let laptop = Laptop::new();
    let store = laptop.open().await;
    store.put([Record::Post(post(1, "a")), Record::Post(post(2, "b"))]).await;
    let broken = "UPDATE post SET data = '{}' WHERE id LIKE '%1'";
    store.writer.lock().await.connection().await.unwrap().execute_unprepared(broken).await.unwrap();
    let error = store.record(Key::Post(post_id(1))).await.unwrap_err();
    assert!(matches!(&error, StoreError::Unreadable { table: "post", id } if *id == post_id(1).to_string()));
    assert!(store.record(Key::Post(post_id(2))).await.unwrap().is_some());
    let page = store.posts_page(&PostFilter::default(), crate::Order::Changed, None, 10).await.unwrap();
    assert_eq!(page.rows.len(), 2);
}

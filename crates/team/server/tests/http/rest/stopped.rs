//! A post that its client rejected, taken through everything on the server that shows it. A route or an agent's tool that shows
//! the post fails here until it has a row.

use std::sync::atomic::Ordering;
use std::time::Duration;

use domain::document::Write;
use domain::document::client_lifts::{ClientLifts, Lift};
use domain::document::client_policy::ClientPolicy;
use domain::document::client_rejections::{ClientRejections, Version};
use domain::document::client_review::{Answer, ClientReview, ShownPost};
use domain::id::{DocumentId, PersonaId};
use domain::people::PersonaText;
use domain::post::Post;
use domain::{Key, Mutation, Record};
use reqwest::Method;
use serde_json::{Value, json};

use super::{Client, apply, mcp, member, tomorrow};
use crate::both;
use crate::client_links::require_approver;
use crate::organisations::id;
use crate::push::Bakery;
use crate::stage::{Browser, Stage};

const CAFE: PersonaId = PersonaId::new(uuid::Uuid::from_u128(70));
const REJECTED: &str = "Brunch costs nine pounds";
const COMMENT: &str = "The price is wrong";
const STOPPED: &str = r#""stopped_by":"client_rejected""#;
const POST_NOW: &str = "Post this on LinkedIn now";

#[derive(Debug, Clone, Copy)]
enum Reader {
    /// It shows the post, with these words.
    Says(&'static str),
    Hides,
    /// It has records or figures, and doesn't say whether a post goes out.
    Neutral,
}
use Reader::{Hides, Neutral, Says};

const PAGES: &[(&str, Reader)] = &[
    ("/phone/{org}/posts/{post}", Says("The client asked for changes")),
    ("/phone/{org}/schedule", Says("Stopped by client")),
    ("/client/{link}", Hides),
    ("/client/{link}/posts/{post}", Hides),
    ("/content", Says(STOPPED)),
    ("/content/{id}", Says(STOPPED)),
    ("/content/{id}/analytics", Neutral),
    ("/me/export", Neutral),
    ("/organizations/{id}/export", Neutral),
    ("/v1/orgs/{org}/audit", Neutral),
    ("/v1/orgs/{org}/bootstrap", Neutral),
    ("/v1/orgs/{org}/newest", Neutral),
    ("/v1/orgs/{org}/posts/{post}/written", Neutral),
];

const TOOLS: &[(&str, Reader)] =
    &[("get_post", Says(STOPPED)), ("find_posts", Says(STOPPED)), ("get_calendar", Says(STOPPED))];

/// Panics unless what was shown fits the reader's row.
fn check(table: &[(&str, Reader)], name: &str, post: &str, shown: &str) {
    let shows_post = shown.contains(REJECTED) || shown.contains(post);
    match table.iter().find(|(listed, _)| *listed == name).map(|(_, reader)| *reader) {
        Some(Says(words)) => {
            assert!(shows_post && shown.contains(words) && !shown.contains(POST_NOW), "{name}: {shown}")
        }
        Some(Hides) => assert!(!shown.contains(REJECTED), "{name}: {shown}"),
        Some(Neutral) => {}
        None => {
            assert!(!shows_post, "{name} shows a rejected post: make it ask `clearance::obstacles`, and add its row")
        }
    }
}

async fn record(stage: &Stage, org: &str, key: Key) -> Record {
    stage.app.ledger.records(org.parse().unwrap(), &[key]).await.unwrap().remove(0)
}

async fn stored_post(stage: &Stage, org: &str, post: &str) -> Post {
    let Record::Post(post) = record(stage, org, Key::Post(post.parse().unwrap())).await else { panic!("not a post") };
    post
}

pub(super) async fn add_client(stage: &Stage, org: &str, account: &str) {
    let text = PersonaText { name: "Café".into(), accounts: vec![account.parse().unwrap()], ..PersonaText::default() };
    apply(stage, org, &Mutation::AddPersona { persona: CAFE, text }).await;
}

pub(super) async fn reject(stage: &Stage, org: &str, post: &str) {
    let shown = ShownPost::of(&stored_post(stage, org, post).await).unwrap();
    let mut review = ClientReview::new(CAFE, "en", vec![shown]);
    review.answers.push(Answer::new(1, false, COMMENT.into(), stage.app.clock.now()));
    apply(stage, org, &Mutation::WriteDocument(Write::add(DocumentId::new(id(80)), &review))).await;
}

async fn lift(stage: &Stage, org: &str, post: &str) {
    let post = stored_post(stage, org, post).await;
    let Record::Document(stored) = record(stage, org, Key::Document(ClientRejections::id_of(CAFE))).await else {
        panic!("not a document")
    };
    let lift = Lift {
        rejection: stored.read::<ClientRejections>().unwrap().text.rejections[0].id,
        of: Version::of(&post),
        by: post.author,
        at: stage.app.clock.now(),
        reason: "Agreed by phone".into(),
        answer_removed: false,
    };
    let write = Write::edit(ClientLifts::id_of(CAFE), &ClientLifts::new(CAFE, vec![lift]), None);
    apply(stage, org, &Mutation::WriteDocument(write)).await;
}

/// Requests every route that needs no other ids than these, with the owner's token and her phone's cookies.
async fn read_every_page(bakery: &Bakery, phone: &mut Browser, link: &str, post: &str) {
    let Bakery { stage, ada, org, .. } = bakery;
    let rows = server::server::rows();
    let routes = rows.iter().flat_map(|row| row.paths()).filter(|(method, _)| method == Method::GET);
    let routes: Vec<String> = routes.map(|(_, route)| route).collect();
    assert!(PAGES.iter().all(|(listed, _)| routes.iter().any(|route| route == listed)), "a row has no route");
    for route in routes.iter().filter(|route| !route.ends_with("/live")) {
        let path = route.replace("/organizations/{id}", "/organizations/{org}").replace("{org}", org);
        let path = path.replace("/content/{id}", "/content/{post}").replace("{post}", post);
        let path = path.replace("/client/{link}", link);
        if !path.contains('{') {
            let request = stage.http.get(format!("{}{path}", stage.origin)).bearer_auth(&ada.token);
            check(PAGES, route, post, &phone.send(request).await.body);
        }
    }
}

async fn call_every_tool(ada: &Client, post: &str) {
    let listed = ada.send("POST /mcp", json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/list" })).await.is(200);
    for tool in listed["result"]["tools"].as_array().unwrap() {
        if tool["annotations"]["readOnlyHint"] != true {
            continue;
        }
        let mut arguments = json!({ "post": post, "text": "Brunch" });
        arguments.as_object_mut().unwrap().retain(|name, _| tool["inputSchema"]["properties"].get(name).is_some());
        let name = tool["name"].as_str().unwrap();
        check(TOOLS, name, post, &mcp::tool(ada, name, arguments).await.unwrap_or_default().to_string());
    }
}

/// Every REST route that changes content replies with it, except `DELETE`.
async fn change_in_every_way(bakery: &Bakery, post: &str) {
    let Bakery { stage, ada, org, account, .. } = bakery;
    let (ben, _) = member(stage, ada, org, "approver").await;
    require_approver(ada, org).await;
    let changes = [
        (ada, "POST /content", json!({ "text": REJECTED, "platform_identity_ids": [account] })),
        (ada, "PUT /content/{id}", json!({ "text": "Brunch costs eight pounds" })),
        (ada, "POST /content/{id}/publish", json!({})),
        (&ben, "POST /content/{id}/request-changes", json!({ "note": "Why?" })),
        (&ben, "POST /content/{id}/reject", json!({})),
        (&ben, "POST /content/{id}/approve", json!({})),
    ];
    for (method, path) in server::server::rows().iter().flat_map(|row| row.paths()) {
        let route = format!("{method} {path}");
        if path.starts_with("/content") && ![Method::GET, Method::DELETE].contains(&method) {
            assert!(changes.iter().any(|(_, listed, _)| *listed == route), "{route} is in no row");
        }
    }
    for (who, route, body) in changes {
        let reply = who.send(&route.replace("{id}", post), body).await.body;
        assert_eq!(reply["stopped_by"], "client_rejected", "{route}: {reply}");
        if let Some(message) = reply["message"].as_str() {
            assert!(message.contains("asked for changes") && !message.contains("has to post"), "{message}");
        }
    }
}

both!(every_reader_obeys_the_clients_rejection_until_a_person_lifts_it, |store| {
    let Some(bakery) = Bakery::new(store).await else { return };
    let Bakery { stage, ada, org, account, .. } = &bakery;
    add_client(stage, org, account).await;
    let link = ada.send(&format!("POST /organizations/{org}/client-links"), json!({ "name": "Café" })).await.is(201);
    let link = link["url"].as_str().unwrap().strip_prefix(&stage.origin).unwrap();
    let mut phone = bakery.phone_of(ada).await;
    let at = jiff::Timestamp::from_second(stage.app.clock.now().as_second() + 120).unwrap();
    let content = |text| json!({ "text": text, "platform_identity_ids": [account], "scheduled_at": at });
    let post = ada.send("POST /content", content(REJECTED)).await.id();
    let other = ada.send("POST /content", content("Rye is back")).await.id();
    // this reply is cached, and the rejection changes none of the post's rows
    assert_eq!(ada.get(&format!("/content/{post}")).await.is(200)["stopped_by"], Value::Null);
    reject(stage, org, &post).await;
    stage.clock.advance(Duration::from_secs(120));

    // only the other post is pushed
    bakery.settles_at(1).await;
    read_every_page(&bakery, &mut phone, link, &post).await;
    call_every_tool(ada, &post).await;
    assert!(phone.get(link).await.says("Rye is back"));
    assert!(phone.get(&format!("/phone/{org}/posts/{other}")).await.says(POST_NOW));
    let page = format!("/phone/{org}/posts/{post}");
    let refused = phone.post(&page, &[("action", "mark_posted"), ("account", account)]).await;
    assert!(refused.status == 200 && refused.says(COMMENT), "{refused:?}");
    change_in_every_way(&bakery, &post).await;

    lift(stage, org, &post).await;
    bakery.settles_at(2).await;
    let lifted = phone.get(&page).await;
    assert!(lifted.says(POST_NOW) && lifted.says("Agreed by phone"), "{lifted:?}");

    let required = Write::edit(ClientPolicy::id_of(CAFE), &ClientPolicy::new(CAFE, true, Vec::new()), None);
    apply(stage, org, &Mutation::WriteDocument(required)).await;
    let waiting = phone.get(&page).await;
    assert!(waiting.says("until the client approves it") && !waiting.says(POST_NOW), "{waiting:?}");
    let reply = ada.send(&format!("POST /content/{post}/publish"), json!({})).await.is(202);
    assert!(reply["message"].as_str().unwrap().contains("until the client approves it"), "{reply}");
});

both!(a_queued_push_is_withdrawn_when_its_post_is_stopped_and_sent_after_the_lift, |store| {
    let Some(bakery) = Bakery::new(store).await else { return };
    let Bakery { stage, ada, org, account, .. } = &bakery;
    add_client(stage, org, account).await;
    bakery.phone_of(ada).await;
    let post = bakery.throttled().await;
    reject(stage, org, &post).await;
    bakery.status.store(201, Ordering::SeqCst);
    stage.clock.advance(Duration::from_secs(120));
    bakery.settles_at(1).await;
    lift(stage, org, &post).await;
    bakery.settles_at(2).await;
});

both!(a_cached_answer_outlasts_other_posts_but_not_a_rejection, |store| {
    let Some(bakery) = Bakery::new(store).await else { return };
    let Bakery { stage, ada, org, account, .. } = &bakery;
    add_client(stage, org, account).await;
    let content = json!({ "text": REJECTED, "platform_identity_ids": [account], "scheduled_at": tomorrow() });
    let post = stored_post(stage, org, &ada.send("POST /content", content.clone()).await.id()).await;
    let ledger = &stage.app.ledger;
    let id = org.parse().unwrap();
    let (_, basis) = ledger::clearance::obstacles(ledger, id, stage.app.clock.now(), &[&post]).await.unwrap();
    let copy = ada.send("POST /content", content).await.id();
    assert!(basis.is_current(ledger, id).await.unwrap());
    reject(stage, org, &copy).await;
    assert!(!basis.is_current(ledger, id).await.unwrap());
});

both!(a_post_whose_days_are_over_is_not_offered_but_can_be_marked_as_posted, |store| {
    let Some(bakery) = Bakery::new(store).await else { return };
    let Bakery { stage, ada, org, account, .. } = &bakery;
    let mut phone = bakery.phone_of(ada).await;
    let content = json!({ "text": "Rye is half price", "platform_identity_ids": [account] });
    let post = ada.send("POST /content", content).await.id();
    let mut stored = stored_post(stage, org, &post).await;
    let seen = Some(stored.seen());
    stored.draft.days.until = Some(stage.app.clock.now().in_tz("UTC").unwrap().date().tomorrow().unwrap());
    let edit = Mutation::RestoreVersion { post: stored.id, read: stored.version, seen, draft: stored.draft };
    apply(stage, org, &edit).await;
    // due at once, because PostgreSQL's ledger reads the database's clock, which a test can't move
    ada.send(&format!("POST /content/{post}/publish"), json!({})).await.is(202);
    let job = domain::id::JobId::of(post.parse().unwrap(), account.parse().unwrap());
    apply(stage, org, &Mutation::HandOver { job }).await;
    stage.clock.advance(Duration::from_hours(49));

    let path = format!("/phone/{org}/posts/{post}");
    let page = phone.get(&path).await;
    assert!(page.says("days are over") && page.says("Mark as posted") && !page.says(POST_NOW), "{}", page.body);
    phone.post(&path, &[("action", "mark_posted"), ("account", account)]).await;
    assert_eq!(stored_post(stage, org, &post).await.status, domain::post::PostStatus::Published);
});

//! A client without an account: asked by mail, let in by a code, and heard under the rules of the organisation.

use domain::Mutation;
use domain::account::{Account, Health, Limits, Profile, SignIn};
use domain::approval::{ChainStep, ChainText, Quorum};
use domain::id::{AccountId, ChainId, PersonId, PostId, StepId};
use domain::mutation::{PartKeys, When};
use domain::network::Network;
use domain::post::{Content, Draft, Target};
use jiff::Timestamp;
use reqwest::Method;
use serde_json::{Value, json};
use server::clock::Clock as _;
use std::time::Duration;

use crate::both;
use crate::organisations::{ORG, found, id, pull, push};
use crate::stage::{Browser, Desktop, Device, Mailbox, PASSWORD, Stage, Store, address, until};

const KEYS: PartKeys = PartKeys { micros: 1, clock_id: 1 };

async fn stage(store: Store) -> Stage {
    Stage::with(store, |config| config.ask_guests_every = Duration::from_millis(100)).await
}

pub fn account() -> Account {
    let profile = Profile {
        remote_id: "did:plc:bakery".into(),
        handle: "bakery.example".into(),
        display_name: "Bakery".into(),
        url: String::new(),
        limits: Limits::Bluesky,
    };
    Account {
        id: AccountId::new(id(30)),
        network: Network::Bluesky,
        server: "https://pds.example".into(),
        sign_in: SignIn::AppPassword,
        profile,
        health: Health::Healthy,
        ends_at: None,
        checked_at: Timestamp::UNIX_EPOCH,
        grace_s: 60,
        remote_scheduling: false,
        removed: false,
        sample: false,
        created_at: Timestamp::UNIX_EPOCH,
        owners: Default::default(),
    }
}

pub fn draft(text: &str) -> Draft {
    let targets = vec![Target { account: AccountId::new(id(30)), variant: None }];
    Draft { base: Content::text(text), targets, ..Draft::default() }
}

const POST: PostId = PostId::new(uuid::Uuid::from_u128(7));

fn schedule(read: u32, seen: &Draft, at: Option<&str>) -> Mutation {
    let seen = domain::hash::ContentHash::of_seen(seen, at.map(|at| at.parse().unwrap()));
    let when = When {
        local: "2030-12-02T09:00:00".parse().unwrap(),
        zone: "UTC".into(),
        fold: domain::schedule::Fold::default(),
    };
    Mutation::SchedulePost { post: POST, read, seen: Some(seen), when, keys: KEYS }
}

pub fn step(client: PersonId) -> ChainStep {
    ChainStep {
        id: StepId::new(id(51)),
        name: "Client".into(),
        people: [client].into(),
        roles: [].into(),
        quorum: Quorum::Any,
        only_if: Vec::new(),
        within_h: None,
        then: [].into(),
    }
}

/// An organisation of Ada's with a client whose word a chain needs, and a post that waits for it.
pub async fn office(stage: &Stage, ada: &str, client: &str) -> Option<(Desktop, PersonId)> {
    let ada = stage.register(ada, PASSWORD).await?;
    found(stage, &ada).await;
    let place = format!("/v1/orgs/{ORG}/guests");
    let guest = json!({ "email": client, "name": "Clara" });
    let (status, added) = stage.call(Method::POST, &place, Some(&ada.access), Some(guest.clone())).await;
    assert_eq!((status, added["email"].as_str()), (200, Some(client)), "{added}");
    assert_eq!(stage.call(Method::POST, &place, Some(&ada.access), Some(guest)).await.0, 422, "twice");
    let clara = PersonId::new(added["person"].as_str().unwrap().parse().unwrap());
    let text = ChainText { name: "Client sign-off".into(), steps: vec![step(clara)], ..ChainText::default() };
    let rye = draft("Rye is back.");
    let begun = [
        Mutation::ConnectAccount { account: Box::new(account()) },
        Mutation::AddChain { chain: ChainId::new(id(50)), text },
        Mutation::CreatePost { post: POST, draft: rye.clone() },
        schedule(1, &rye, None),
    ];
    let (status, reply) = push(stage, &ada, 1, 1, &begun).await;
    let all = reply["results"].as_array().unwrap();
    assert!(status == 200 && all.iter().all(|one| one["s"] == "applied"), "{reply}");
    Some((ada, clara))
}

/// The path of the newest link that came.
pub async fn link(email: &str, known: &[String]) -> String {
    until("a link", async || {
        let mails = Mailbox::shared().unwrap().all(email);
        mails.iter().rev().find_map(|mail| {
            let mail = mail.replace("=\r\n", "").replace("=\n", "");
            let link = mail.split("/review/").nth(1)?.chars().take(47).collect::<String>();
            Some(format!("/review/{link}")).filter(|link| !known.contains(link))
        })
    })
    .await
}

pub async fn prove(browser: &mut Browser, link: &str, email: &str) {
    let before = Mailbox::shared().unwrap().all(email).len();
    assert!(browser.post(&format!("{link}/code"), &[]).await.says("name=\"code\""));
    Mailbox::shared().unwrap().wait(email, before + 1).await;
    let code = Mailbox::shared().unwrap().code(email).await;
    let proven = browser.post(&format!("{link}/prove"), &[("code", &code)]).await;
    assert_eq!((proven.status, proven.headers["location"].to_str().unwrap()), (303, link));
}

async fn status(stage: &Stage, who: &Desktop) -> String {
    let (_, pulled) = pull(stage, who, 1, None).await;
    let post = pulled["rows"].as_array().unwrap().iter().find(|row| row["key"]["kind"] == "post").cloned().unwrap();
    post["d"]["value"]["status"].as_str().unwrap().to_owned()
}

/// Lets time pass, until the server has looked since then whom to ask and whom to remind, and its mails are out.
async fn pass(stage: &Stage, time: Duration) {
    // where there are deadlines it looks every ten minutes, and the second look begins when all of the first round is done
    for time in [time, Duration::from_secs(10 * 60)] {
        let then = stage.clock.millis() + i64::try_from(time.as_millis()).unwrap();
        stage.clock.advance(time);
        until("it was looked whom to ask", async || {
            (stage.count("SELECT coalesce(max(at), 0) FROM guest_look").await >= then).then_some(())
        })
        .await;
    }
    until("all mails are out", async || (stage.count("SELECT count(*) FROM mail").await == 0).then_some(())).await;
}

both!(a_client_is_asked_by_mail_and_what_they_say_counts, |store| {
    let (stage, client) = (stage(store).await, address("clara"));
    let Some((ada, _)) = office(&stage, &address("ada"), &client).await else { return };
    assert_eq!(status(&stage, &ada).await, "in_review");
    let first = link(&client, &[]).await;

    // whoever has the link alone sees nothing of the post and little of the address
    let mut clara = stage.browser();
    let page = clara.get(&first).await;
    assert!(page.status == 200 && page.says("c…@example.com") && !page.says("Rye") && !page.says(&client), "{page:?}");
    assert!(!clara.post(&format!("{first}/decide"), &[("verdict", "approve")]).await.says("Rye"));
    assert!(clara.post(&format!("{first}/code"), &[]).await.says("name=\"code\""));
    Mailbox::shared().unwrap().wait(&client, 2).await;
    assert!(clara.post(&format!("{first}/prove"), &[("code", "0000-0000")]).await.says("role=\"alert\""));
    prove(&mut clara, &first, &client).await;
    let mut times = Vec::new();
    for _ in 0..9 {
        let asked = std::time::Instant::now();
        clara.get(&first).await;
        times.push(asked.elapsed());
    }
    times.sort();
    let page = clara.get(&first).await;
    println!("a guest's page: {} bytes in {:?}, at most {:?}", page.body.len(), times[4], times[8]);
    for said in ["Rye is back.", "Bakery", "@bakery.example", "Monday, 2 December 2030 at 09:00 (UTC)", "Approve"] {
        assert!(page.says(said), "{said}: {}", page.body);
    }
    assert!(page.body.len() < 50_000);
    // a link that was passed on asks the other browser too
    assert!(!stage.browser().get(&first).await.says("Rye"));

    let wants = [("verdict", "request_changes"), ("note", "")];
    assert!(clara.post(&format!("{first}/decide"), &wants).await.says("Describe what needs to change."));
    let wants = [("verdict", "request_changes"), ("note", "Not \"back\":\r\nit was never gone.")];
    assert_eq!(clara.post(&format!("{first}/decide"), &wants).await.status, 303);
    assert!(clara.get(&first).await.says("You requested changes."));
    assert_eq!(status(&stage, &ada).await, "changes_requested");

    // another text is another link; the old one shows neither
    let (rye, fresh) = (draft("Rye is back."), draft("Rye is here."));
    let at = Some("2030-12-02T09:00:00Z");
    let since = Some(Box::new(domain::mutation::Since { base: rye, saves: 1 }));
    let edit = Mutation::EditDraft { post: POST, read: 2, draft: fresh.clone(), since };
    let (_, reply) = push(&stage, &ada, 1, 5, &[edit, schedule(3, &fresh, at)]).await;
    assert!(reply["results"].as_array().unwrap().iter().all(|one| one["s"] == "applied"), "{reply}");
    let second = link(&client, std::slice::from_ref(&first)).await;
    assert_eq!(clara.get(&first).await.status, 404);
    let page = clara.get(&second).await;
    assert!(page.says("<del>back</del>") && page.says("<ins>here</ins>"), "{}", page.body);
    // the browser is known and needs no code: it was read all the same
    let (_, sent) =
        stage.call(Method::GET, &format!("/v1/orgs/{ORG}/posts/{POST}/links"), Some(&ada.access), None).await;
    assert!(sent["links"][0]["opened_at"].is_i64(), "{sent}");
    assert_eq!(clara.post(&format!("{second}/decide"), &[("verdict", "approve")]).await.status, 303);
    assert!(clara.get(&second).await.says("You approved this."));
    assert_eq!(status(&stage, &ada).await, "scheduled");

    let audit = format!("/v1/orgs/{ORG}/audit?topic=approval");
    let told = until("all of it in the log", async || {
        let (status, page) = stage.call(Method::GET, &audit, Some(&ada.access), None).await;
        assert_eq!(status, 200, "{page}");
        let told: Vec<String> =
            page["lines"].as_array().unwrap().iter().map(|line| line["what"].as_str().unwrap().to_owned()).collect();
        ["asked", "opened"]
            .iter()
            .all(|what| told.iter().filter(|told| told.as_str() == *what).count() == 2)
            .then_some(told)
    })
    .await;
    for what in ["approve", "request_changes", "code_sent", "code_refused", "add_chain", "schedule_post"] {
        assert!(told.iter().any(|told| told == what), "{what}: {told:?}");
    }
    let (_, page) = stage.call(Method::GET, &audit, Some(&ada.access), None).await;
    let approved = page["lines"].as_array().unwrap().iter().find(|line| line["what"] == "approve").unwrap();
    assert!(approved["version"].is_u64() && approved["seen"].is_string(), "{approved}");
    stage.clock.advance(std::time::Duration::from_mins(16));
    assert!(clara.get(&second).await.says("You approved this."));
    until("who comes back later stands in the log again", async || {
        let lines = "SELECT count(*) FROM guest_link WHERE opened_at > made_at + 900000";
        (stage.count(lines).await == 1).then_some(())
    })
    .await;
});

both!(a_client_hears_nothing_of_names_and_is_asked_once_by_each_step, |store| {
    let (stage, client) = (stage(store).await, address("clara"));
    let Some((ada, clara)) = office(&stage, &address("ada"), &client).await else { return };
    let first = link(&client, &[]).await;
    let mut browser = stage.browser();
    prove(&mut browser, &first, &client).await;
    let rye = draft("Rye is back.");
    let named = Draft { title: "Clara is slow".into(), labels: ["Urgent".to_owned()].into(), ..rye.clone() };
    let since = Some(Box::new(domain::mutation::Since { base: rye, saves: 1 }));
    let steps = vec![step(clara), ChainStep { id: StepId::new(id(52)), ..step(clara) }];
    let text = ChainText { name: "Client sign-off".into(), steps, ..ChainText::default() };
    let changes = [
        Mutation::EditDraft { post: POST, read: 2, draft: named, since },
        Mutation::EditChain { chain: ChainId::new(id(50)), read: 1, text },
    ];
    let (_, reply) = push(&stage, &ada, 1, 5, &changes).await;
    assert!(reply["results"].as_array().unwrap().iter().all(|one| one["s"] == "applied"), "{reply}");
    let seq = reply["results"][1]["seq"].as_i64().unwrap();
    until("it was looked whom to ask", async || {
        (stage.count("SELECT coalesce(max(seq), 0) FROM guest_look").await >= seq).then_some(())
    })
    .await;
    let page = browser.get(&first).await;
    assert!(page.says("Rye is back.") && page.says("Review this post") && !page.says("slow"), "{page:?}");

    assert_eq!(browser.post(&format!("{first}/decide"), &[("verdict", "approve")]).await.status, 303);
    let second = link(&client, std::slice::from_ref(&first)).await;
    assert!(browser.get(&second).await.says("needs your approval again"));
    assert_eq!(browser.post(&format!("{second}/decide"), &[("verdict", "approve")]).await.status, 303);
    assert!(browser.get(&second).await.says("You approved this."));
    assert_eq!(status(&stage, &ada).await, "scheduled");
});

both!(a_link_ends_with_its_time_its_guest_and_whoever_takes_it_back, |store| {
    let (stage, client, ada_mail) = (stage(store).await, address("clara"), address("ada"));
    let Some((ada, clara)) = office(&stage, &ada_mail, &client).await else { return };
    let ben = stage.register(&address("ben"), PASSWORD).await.unwrap();
    let first = link(&client, &[]).await;
    let mut browser = stage.browser();
    prove(&mut browser, &first, &client).await;
    let place = format!("/v1/orgs/{ORG}/posts/{POST}/links");
    let (_, sent) = stage.call(Method::GET, &place, Some(&ada.access), None).await;
    assert_eq!(sent["links"].as_array().map(Vec::len), Some(1));
    assert!(sent["links"][0]["opened_at"].is_i64(), "{sent}");
    let one = format!("/v1/orgs/{ORG}/links/{}", sent["links"][0]["id"].as_str().unwrap());
    for (method, path, body) in [
        (Method::GET, &place, None),
        (Method::DELETE, &one, None),
        (Method::POST, &place, Some(json!({ "person": clara }))),
    ] {
        assert_eq!(stage.call(method, path, Some(&ben.access), body).await.0, 404, "{path}");
    }
    assert_eq!(stage.call(Method::DELETE, &one, Some(&ada.access), None).await.0, 204);
    assert_eq!(browser.get(&first).await.status, 404);
    let listed = async || stage.call(Method::GET, &place, Some(&ada.access), None).await.1;
    assert_eq!(listed().await, json!({ "links": [], "taken_back": [clara] }));

    let again = Some(json!({ "person": clara }));
    assert_eq!(stage.call(Method::POST, &place, Some(&ada.access), again.clone()).await.0, 204);
    let second = link(&client, std::slice::from_ref(&first)).await;
    assert_eq!(listed().await["taken_back"], json!([]));
    assert!(browser.get(&second).await.says("Rye is back."), "the browser is known for half a day");
    stage.clock.advance(Duration::from_secs(13 * 3600));
    assert!(!browser.get(&second).await.says("Rye is back."));
    stage.clock.advance(Duration::from_secs(14 * 24 * 3600));
    assert_eq!(browser.get(&second).await.status, 404, "two weeks");

    // it is still needed: by itself a new one comes
    let ada = Device::new("Laptop").sign_in(&stage, &ada_mail, PASSWORD).await;
    let third = link(&client, &[first, second]).await;
    assert_eq!(browser.get(&third).await.status, 200);
    push(&stage, &ada, 1, 5, &[Mutation::RemoveMember { person: clara }]).await;
    assert_eq!(browser.get(&third).await.status, 404, "no guest any more");
    assert_eq!(stage.call(Method::POST, &place, Some(&ada.access), again).await.0, 404);
});

both!(who_asks_for_mails_to_an_address_keeps_none_from_guests_and_invited, |store| {
    let stage = Stage::with(store, |config| {
        config.ask_guests_every = Duration::from_millis(100);
        config.quotas.mails = server::limits::Quotas::default().mails;
    })
    .await;
    let client = address("clara");
    let Some((ada, _)) = office(&stage, &address("ada"), &client).await else { return };
    let link = link(&client, &[]).await;
    let mut eve = stage.browser();
    let begun = Device::new("Eve's").begin(&stage, &mut eve).await;
    let mut statuses = Vec::new();
    for _ in 0..4 {
        statuses.push(eve.reset(&begun.flow, &client).await.status);
    }
    assert_eq!(statuses, [200, 200, 200, 429]);
    prove(&mut stage.browser(), &link, &client).await;
    assert_eq!(crate::organisations::invite(&stage, &ada, &client, "creator").await.0, 200);
});

both!(a_client_is_asked_once_others_have_let_their_time_pass, |store| {
    let (stage, client, deputy) = (stage(store).await, address("clara"), address("dora"));
    let Some((ada, clara)) = office(&stage, &address("ada"), &client).await else { return };
    let guest = json!({ "email": deputy, "name": "Dora" });
    let (_, added) = stage.call(Method::POST, &format!("/v1/orgs/{ORG}/guests"), Some(&ada.access), Some(guest)).await;
    let dora = PersonId::new(added["person"].as_str().unwrap().parse().unwrap());
    link(&client, &[]).await;
    let step = ChainStep { within_h: Some(2), then: [dora].into(), ..step(clara) };
    let text = ChainText { name: "Client sign-off".into(), steps: vec![step], ..ChainText::default() };
    let edit = Mutation::EditChain { chain: ChainId::new(id(50)), read: 1, text };
    let (_, reply) = push(&stage, &ada, 1, 5, &[edit]).await;
    assert_eq!(reply["results"][0]["s"], "applied", "{reply}");
    pass(&stage, Duration::from_secs(3600)).await;
    assert!(Mailbox::shared().unwrap().all(&deputy).is_empty(), "there is time left");
    stage.clock.advance(Duration::from_secs(3700));
    link(&deputy, &[]).await;
    assert_eq!(Mailbox::shared().unwrap().all(&client).len(), 1, "nobody is asked twice");
});

both!(a_client_who_does_not_answer_is_reminded_once, |store| {
    let (stage, client) = (stage(store).await, address("clara"));
    let Some((ada, clara)) = office(&stage, &address("ada"), &client).await else { return };
    let first = link(&client, &[]).await;
    // two days from here on
    let text = ChainText {
        name: "Client sign-off".into(),
        steps: vec![ChainStep { within_h: Some(48), ..step(clara) }],
        ..ChainText::default()
    };
    let (rye, fresh) = (draft("Rye is back."), draft("Rye is here."));
    let since = Some(Box::new(domain::mutation::Since { base: rye, saves: 1 }));
    let changes = [
        Mutation::EditChain { chain: ChainId::new(id(50)), read: 1, text },
        Mutation::EditDraft { post: POST, read: 2, draft: fresh.clone(), since },
        schedule(3, &fresh, Some("2030-12-02T09:00:00Z")),
    ];
    let (_, reply) = push(&stage, &ada, 1, 5, &changes).await;
    assert!(reply["results"].as_array().unwrap().iter().all(|one| one["s"] == "applied"), "{reply}");
    let second = link(&client, std::slice::from_ref(&first)).await;
    pass(&stage, Duration::from_secs(35 * 3600)).await;
    assert_eq!(Mailbox::shared().unwrap().all(&client).len(), 2, "there is time left");
    stage.clock.advance(Duration::from_secs(2 * 3600));
    let third = link(&client, &[first, second.clone()]).await;
    let mut browser = stage.browser();
    assert_eq!(browser.get(&second).await.status, 200, "a reminder that got lost takes no link away");
    prove(&mut browser, &third, &client).await;
    assert!(browser.get(&third).await.says("Please respond by"));
    let mails = Mailbox::shared().unwrap().all(&client).len();
    pass(&stage, Duration::from_secs(10 * 3600)).await;
    assert_eq!(Mailbox::shared().unwrap().all(&client).len(), mails, "once");
});

both!(what_a_role_does_not_allow_stands_in_the_log, |store| {
    let stage = stage(store).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    let ben_mail = address("ben");
    let ben = stage.register(&ben_mail, PASSWORD).await.unwrap();
    found(&stage, &ada).await;
    crate::organisations::invite(&stage, &ada, &ben_mail, "creator").await;
    crate::organisations::accept(&stage, &ben, &crate::organisations::code(&stage, &ben_mail).await).await;
    let (_, refused) = push(&stage, &ben, 2, 1, &[Mutation::RenameOrganisation { name: "Ben's".into() }]).await;
    assert_eq!(refused["results"][0]["code"], "not_permitted");
    let audit = format!("/v1/orgs/{ORG}/audit");
    assert_eq!(stage.call(Method::GET, &audit, Some(&ben.access), None).await.0, 403);
    let guest = json!({ "email": "x@example.com", "name": "X" });
    assert_eq!(
        stage.call(Method::POST, &format!("/v1/orgs/{ORG}/guests"), Some(&ben.access), Some(guest)).await.0,
        403
    );
    assert_eq!(crate::organisations::invite(&stage, &ada, &ben_mail, "guest").await.0, 422, "a guest has no account");
    let denied = |page: &Value| -> Vec<String> {
        let lines = page["lines"].as_array().unwrap().iter();
        let denied = lines.filter(|line| line["what"] == "denied" && line["actor"] == ben.person.as_str());
        denied.map(|line| line["words"].as_str().unwrap().to_owned()).collect()
    };
    // whatever else members are refused
    assert_eq!(crate::organisations::invite(&stage, &ben, &ben_mail, "creator").await.0, 403);
    let account = format!("/v1/orgs/{ORG}/entrusted/{}", id(30));
    let entrust = Some(json!({ "publisher": id(31), "sealed": "" }));
    assert_eq!(stage.call(Method::PUT, &account, Some(&ben.access), entrust).await.0, 403);
    let left = format!("/v1/orgs/{ORG}/quarantine");
    assert_eq!(stage.call(Method::GET, &left, Some(&ben.access), None).await.0, 403);
    let exported = Mutation::Witness { what: domain::witness::Witnessed::PostsExported { posts: 412 } };
    assert_eq!(push(&stage, &ben, 2, 2, &[exported]).await.1["results"][0]["s"], "applied");
    until("all refusals", async || {
        let (_, page) = stage.call(Method::GET, &audit, Some(&ada.access), None).await;
        let mut all = denied(&page);
        all.sort();
        let tried = ["entrust", "guests", "invitations", "quarantined", "read_audit", "rename_organisation"];
        (all == tried).then_some(())
    })
    .await;
    let only = async |filter: &str| {
        let (_, page) = stage.call(Method::GET, &format!("{audit}?{filter}"), Some(&ada.access), None).await;
        page["lines"].as_array().unwrap().clone()
    };
    let of_ben = only(&format!("person={}", ben.person)).await;
    assert!(of_ben.iter().all(|line| line["actor"] == ben.person.as_str()), "{of_ben:?}");
    assert!(of_ben.iter().any(|line| line["what"] == "posts_exported" && line["words"] == "412"), "{of_ben:?}");
    assert_eq!(only("since=4000000000000").await, Vec::<Value>::new());
    assert_eq!(only("until=1000").await, Vec::<Value>::new());
    assert_eq!(only("since=1000&until=4000000000000").await, only("").await);
    // page by page there is neither a gap nor a repetition
    let (_, all) = stage.call(Method::GET, &audit, Some(&ada.access), None).await;
    let newest = all["lines"][0]["seq"].as_u64().unwrap();
    let (_, rest) = stage.call(Method::GET, &format!("{audit}?before={newest}"), Some(&ada.access), None).await;
    assert_eq!(rest["lines"].as_array().unwrap()[..], all["lines"].as_array().unwrap()[1..]);
    let waiting = async || stage.count("SELECT count(*) FROM witnessed").await;
    until("what is in the log waits no more", async || (waiting().await == 0).then_some(())).await;
    let organisation = ORG.parse().unwrap();
    let mut tx = stage.app.ledger.store().read(organisation).await.unwrap();
    ledger::replay(organisation, tx.as_mut(), domain::apply).await.unwrap();
});

both!(a_client_asks_something_holds_the_post_and_reads_only_what_answers_them, |store| {
    let (stage, client) = (stage(store).await, address("clara"));
    let Some((ada, guest)) = office(&stage, &address("ada"), &client).await else { return };
    let first = link(&client, &[]).await;
    let (mut clara, decide) = (stage.browser(), format!("{first}/decide"));
    prove(&mut clara, &first, &client).await;
    assert!(clara.post(&decide, &[("verdict", "comment"), ("note", " ")]).await.says("Write your comment first."));
    assert_eq!(clara.post(&decide, &[("verdict", "comment"), ("note", "Which <rye>?")]).await.status, 303);
    assert_eq!(status(&stage, &ada).await, "in_review");

    let question = stage.app.ledger.comments_for(ORG.parse().unwrap(), POST, guest).await.unwrap()[0].id;
    let says = |number, text: &str, reply_to| {
        let comment = domain::id::CommentId::new(id(number));
        Mutation::AddComment { comment, post: POST, text: text.to_owned(), anchor: None, reply_to }
    };
    let (_, reply) =
        push(&stage, &ada, 1, 5, &[says(70, "The dark one.", Some(question)), says(71, "She is fussy.", None)]).await;
    assert!(reply["results"].as_array().unwrap().iter().all(|one| one["s"] == "applied"), "{reply}");
    let page = clara.get(&first).await;
    assert!(page.says("Which &lt;rye&gt;?") && page.says("The dark one.") && !page.says("fussy"), "{page:?}");

    assert_eq!(clara.post(&decide, &[("verdict", "approve")]).await.status, 303);
    assert_eq!(clara.post(&decide, &[("verdict", "hold")]).await.status, 303);
    assert_eq!(status(&stage, &ada).await, "in_review");
    assert!(clara.get(&first).await.says("You put this on hold."));
    // at another time it is still held, and she gets a link by which she can let it go
    let Mutation::SchedulePost { post, read, seen, mut when, keys } =
        schedule(2, &draft("Rye is back."), Some("2030-12-02T09:00:00Z"))
    else {
        unreachable!()
    };
    when.local = "2030-12-03T09:00:00".parse().unwrap();
    let (_, reply) = push(&stage, &ada, 1, 7, &[Mutation::SchedulePost { post, read, seen, when, keys }]).await;
    assert_eq!(reply["results"][0]["s"], "applied", "{reply}");
    let second = link(&client, &[first]).await;
    assert_eq!(clara.post(&format!("{second}/decide"), &[("verdict", "approve")]).await.status, 303);
    assert_eq!(status(&stage, &ada).await, "scheduled");
});

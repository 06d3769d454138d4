//! What checking the plan costs: the rate of pushes in an organisation with a plan, against one without.
//! `cargo test -p server --test http plan_cost -- --ignored --nocapture`

use std::time::Instant;

use domain::Mutation;
use domain::hash::ContentHash;
use domain::id::PostId;
use domain::mutation::{PartKeys, Since, When};
use domain::schedule::Fold;
use fakes::stripe::PLANS;
use reqwest::Method;
use serde_json::json;
use wire::push::{Envelope, Push};

use crate::guests::draft;
use crate::organisations::id;
use crate::plans::{connected, define, operator, scheduled};
use crate::stage::{Desktop, PASSWORD, Stage, Store, address};

const CLIENTS: u128 = 8;
const ROUNDS: u128 = 101;

/// A post is created, saved three times and scheduled.
fn writing(number: u128) -> Vec<Mutation> {
    let (post, text) = (PostId::new(id(number)), |saves| draft(&"A loaf of rye, baked at four. ".repeat(saves)));
    let since = |read: u32| Some(Box::new(Since { base: text(read as usize), saves: 1 }));
    let edit = |read: u32| Mutation::EditDraft { post, read, draft: text(read as usize + 1), since: since(read) };
    let when = When { local: "2036-12-02T09:00:00".parse().unwrap(), zone: "UTC".into(), fold: Fold::First };
    let (seen, keys) = (Some(ContentHash::of_seen(&text(4), None)), PartKeys { micros: 1, clock_id: 1 });
    let schedule = Mutation::SchedulePost { post, read: 4, seen, when, keys };
    vec![Mutation::CreatePost { post, draft: text(1) }, edit(1), edit(2), edit(3), schedule]
}

/// The worst case: every push is counted.
fn scheduling(number: u128) -> Vec<Mutation> {
    (0..5).map(|nth| scheduled(number << 8 | nth)).collect()
}

/// One push for each mutation.
async fn send(stage: &Stage, ada: &Desktop, org: u128, client: u128, mutations: Vec<Mutation>) {
    for (n, mutation) in (1_u64..).zip(mutations) {
        let sealed =
            Envelope::seal(n, id(client << 64 | u128::from(n)), jiff::Timestamp::UNIX_EPOCH, &mutation).unwrap();
        let body = json!(Push { client: id(client), epoch: None, base: None, mutations: vec![sealed] });
        let (_, reply) =
            stage.call(Method::POST, &format!("/v1/orgs/{}/push", id(org)), Some(&ada.access), Some(body)).await;
        assert_eq!(reply["results"][0]["s"], "applied", "{reply}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a benchmark"]
async fn push_rate_with_and_without_a_plan() {
    let stage = Stage::new(Store::Sqlite).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    for org in [1, 2] {
        stage.call(Method::POST, "/v1/orgs", Some(&ada.access), Some(json!({ "id": id(org), "name": "Bakery" }))).await;
        send(&stage, &ada, org, 9, vec![connected()]).await;
    }
    define(&stage, &PLANS.replace("members = 25,", "members = 25, scheduled_posts = 1000000,")).unwrap();
    operator(&stage, &["plan", "assign", &id(2).to_string(), "paid"]).unwrap();
    let loads = [("writing", writing as fn(u128) -> Vec<Mutation>), ("scheduling only", scheduling)];
    for (nth, (name, load)) in (1_u128..).zip(loads) {
        // short rounds in alternating order, so that other load on the machine hits both alike
        let (mut ratios, mut rates) = (Vec::new(), Vec::new());
        for round in 0..ROUNDS {
            let mut seconds = [0.0; 2];
            for side in [round % 2, 1 - round % 2] {
                let clients = (0..CLIENTS).map(|client| nth << 32 | round << 8 | client);
                let began = Instant::now();
                futures::future::join_all(clients.map(|client| send(&stage, &ada, side + 1, client, load(client))))
                    .await;
                seconds[side as usize] = began.elapsed().as_secs_f64();
            }
            ratios.push(seconds[0] / seconds[1]);
            rates.push(5.0 * CLIENTS as f64 / seconds[0]);
        }
        let (rate, change) = (suite::median(rates), (suite::median(ratios) - 1.0) * 100.0);
        println!("{name}: {rate:.0} pushes/s without a plan, {change:+.1}% with one (medians of {ROUNDS} rounds)");
        assert!(change >= -5.0, "a plan may cost at most 5% of the push rate");
    }
}

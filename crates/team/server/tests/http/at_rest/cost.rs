//! What encryption costs: `cargo test --release -p server --test http at_rest::cost -- --ignored --nocapture --test-threads 1`

use std::time::Instant;

use futures::future::join_all;
use ledger::Ledger;
use wire::push::{Answer, Push};

use super::*;

const CLIENTS: u128 = 8;
const PUSHES: u64 = 5;
const ROUNDS: u128 = 101;

async fn pushes(ledger: &Ledger, org: OrganisationId, client: u128) {
    for n in 1..=PUSHES {
        let (mid, text) = (id(client << 8 | u128::from(n)), "A loaf of rye, baked at four. ".repeat(8));
        let create = Mutation::CreatePost { post: PostId::new(mid), draft: draft(&text) };
        let mutations = vec![Envelope::seal(n, mid, Timestamp::UNIX_EPOCH, &create).unwrap()];
        let push = Push { client: id(client), epoch: None, base: None, mutations };
        let reply = ledger.push(org, PersonId::new(id(1)), push).await.unwrap();
        assert!(matches!(reply.results[0].answer, Answer::Applied { .. }));
    }
}

/// Below HTTP, which would add the same time to both sides and lower the ratio.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a benchmark"]
async fn pushes_encrypted_against_plain() {
    let mut worst = 0.0_f64;
    for store in [Some(Store::Sqlite), crate::stage::has_postgres().then_some(Store::Postgres)].into_iter().flatten() {
        let stage = Stage::new(store).await;
        let ledgers = [Ledger::new(stage.app.store.inner().clone()), stage.app.ledger.clone()];
        let orgs = [1, 2].map(|number| OrganisationId::new(id(number)));
        for (ledger, org) in ledgers.iter().zip(orgs) {
            ledger
                .found(org, id(1), PersonId::new(id(1)), "Bakery".into(), "Ada".into(), Timestamp::now())
                .await
                .unwrap();
        }
        // Short rounds in alternating order, so that other load on the machine hits both alike.
        let (mut ratios, mut rates) = (Vec::new(), Vec::new());
        for round in 1..=ROUNDS {
            let mut seconds = [0.0; 2];
            for side in [round as usize % 2, 1 - round as usize % 2] {
                let began = Instant::now();
                join_all((0..CLIENTS).map(|client| pushes(&ledgers[side], orgs[side], round << 8 | client))).await;
                seconds[side] = began.elapsed().as_secs_f64();
            }
            ratios.push(seconds[1] / seconds[0]);
            rates.push(PUSHES as f64 * CLIENTS as f64 / seconds[0]);
        }
        let [ratio, rate] = [ratios, rates].map(suite::median);
        println!("{store:?}: {rate:.0} plain pushes/s; encrypted ones take {ratio:.3} times as long");
        worst = worst.max(ratio);
    }
    assert!(worst <= 1.15);
}

#[cfg(target_os = "linux")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a benchmark"]
async fn memory_for_a_video_of_a_gigabyte() {
    const PARTS: usize = 128;
    let megabytes = |field: &str| -> u64 {
        let status = fs::read_to_string("/proc/self/status").unwrap();
        status.split(field).nth(1).unwrap().split_whitespace().next().unwrap().parse::<u64>().unwrap() / 1024
    };
    let stage = Stage::new(Store::Sqlite).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    found(&stage, &ada).await;
    let mut part = b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom".to_vec();
    part.resize(wire::media::PART_BYTES as usize, 7);
    let hash = (0..PARTS).fold(Sha256::new(), |hash, _| hash.chain_update(&part)).finalize();
    let (name, digest, before) = (wire::Digest(hash.into()).to_string(), Sha256::digest(&part), megabytes("VmRSS:"));

    let offer = json!({ "sha256": name, "size": PARTS * part.len(), "mime": "video/mp4" });
    assert_eq!(call(&stage, &ada, &format!("POST /v1/orgs/{ORG}/media"), Some(offer)).await.0, 200);
    for number in 0..PARTS {
        assert_eq!(put(&stage, &ada, &name, number, &part, &digest).await, 204);
    }
    assert_eq!(complete(&stage, &ada, &name).await.1["state"], "exists");
    let (mut response, mut read) = (get(&stage, &ada, &name, None).await, Sha256::new());
    while let Some(chunk) = response.chunk().await.unwrap() {
        read.update(chunk);
    }
    assert_eq!(read.finalize(), hash);
    let extra = megabytes("VmHWM:") - before;
    println!("uploading and downloading 1 GiB took {extra} MB more memory, server and client together");
    assert!(extra <= 100);
}

//! Nobody can find out who has an account: not by what a page says, not by its status, not by how long it takes.

use std::time::Instant;

use server::people::hashing::Cost;

use crate::both;
use crate::stage::{Device, Mailbox, PASSWORD, Page, Stage, Store, address};

/// What differs between any two requests.
fn plain(page: &Page, email: &str, flow: &str) -> (u16, String) {
    let mut body = page.body.replace(email, "EMAIL").replace(flow, "FLOW");
    if body.contains("name=\"challenge\"") {
        let challenge = page.field("challenge");
        body = body.replace(&challenge, "CHALLENGE");
    }
    (page.status, body)
}

both!(the_pages_say_the_same_of_everybody, |store| {
    let stage = Stage::new(store).await;
    let (known, shut_out, unknown) = (address("ada"), address("ben"), address("cleo"));
    let Some(_) = stage.register(&known, PASSWORD).await else { return };
    stage.register(&shut_out, PASSWORD).await.unwrap();
    stage.execute("UPDATE person SET disabled_at = 1 WHERE email LIKE 'ben.%'").await;
    let mut seen = Vec::new();
    for email in [&known, &shut_out, &unknown] {
        let mut browser = stage.browser();
        let flow = Device::new("Laptop").begin(&stage, &mut browser).await.flow;
        let pages = [
            browser.sign_in(&flow, email, "not the right password").await,
            browser.register(&flow, "Somebody", email, PASSWORD).await,
            browser.reset(&flow, email).await,
        ];
        seen.push(pages.map(|page| plain(&page, email, &flow)));
    }
    assert_eq!(seen[0], seen[1]);
    assert_eq!(seen[0], seen[2]);
    // and each gets what is for them, or nothing
    let mailbox = stage.mailbox();
    let mails = mailbox.wait(&known, 3).await;
    assert!(mails.iter().any(|mail| mail.contains("You already have a Sendoff account")));
    assert!(mails.iter().any(|mail| mail.contains("password reset code")));
    let mails = mailbox.wait(&unknown, 1).await;
    assert!(mails[0].contains("Your Sendoff verification code"));
    crate::stage::until("an empty outbox", async || {
        (stage.count("SELECT count(*) FROM mail").await == 0).then_some(())
    })
    .await;
    assert_eq!(mailbox.all(&unknown).len(), 1, "no mail about a password of nobody");
});

/// In the median of 500 they differ by less than a twentieth. Each is compared with its neighbour in time: on a machine that
/// is busy now and then, the median of a whole series falls among the quick or among the slow by chance.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_pages_take_the_same_time_for_everybody() {
    // the short form stops sooner if the times agree, and otherwise takes as many samples
    let samples = suite::size(40, 500);
    let stage = Stage::with(Store::Sqlite, |config| config.hashing = Cost { parallel: 1, ..Cost::default() }).await;
    if Mailbox::shared().is_none() {
        return;
    }
    let (known, shut_out) = (address("ada"), address("ben"));
    stage.register(&known, PASSWORD).await.unwrap();
    stage.register(&shut_out, PASSWORD).await.unwrap();
    stage.execute("UPDATE person SET disabled_at = 1 WHERE email LIKE 'ben.%'").await;
    let mut browser = stage.browser();
    let flow = Device::new("Laptop").begin(&stage, &mut browser).await.flow;
    let mut rounds = Vec::new();
    // more of them make what the machine does smaller, and leave a real difference as it is
    for _ in 0..2_000 / samples {
        for round in 0..samples {
            let emails = [known.clone(), shut_out.clone(), address("nobody")];
            let mut took = [0.0; 3];
            // nobody is always the first
            for who in (0..3).map(|turn| (round + turn) % 3) {
                let began = Instant::now();
                browser.sign_in(&flow, &emails[who], "not the right password").await;
                took[who] = began.elapsed().as_secs_f64();
            }
            rounds.push(took);
        }
        let ratios = [1, 2].map(|who| suite::median(rounds.iter().map(|took| took[who] / took[0])));
        println!("sign-in of who is shut out and of nobody, to that of somebody, {} times: {ratios:.3?}", rounds.len());
        if ratios.iter().all(|ratio| (ratio - 1.0).abs() < 0.05) {
            return;
        }
    }
    panic!("the time of a sign-in tells who has an account");
}

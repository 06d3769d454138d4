//! A service's own limits: Sendoff objects to what the service would refuse, and the longest text that it allows goes out.

use domain::network::Network;
use domain::publishing_service::Service;
use serde_json::json;

use super::Fixture;
use crate::ada;

#[test]
fn the_longest_text_goes_out_and_a_longer_one_is_refused_before_scheduling() {
    let link = "https://example.com/menu?utm_source=x&utm_medium=social";
    let postiz = [
        (Network::X, link.to_owned(), 280 - link.len() - 4),
        (Network::X, format!("<3 {link}"), 280 - link.len() - 7),
        (Network::LinkedIn, "🍞 >".to_owned(), 3_000 - 7),
    ];
    let buffer = [
        (Network::LinkedIn, "🍞 https://a.co".to_owned(), 3_000 - 27),
        (Network::Instagram, "🍞\n\nRye".to_owned(), 2_196 - 9),
        (Network::Facebook, "🍞".to_owned(), 5_000 - 2),
    ];
    for (service, cases) in [(Service::Postiz, postiz), (Service::Buffer, buffer)] {
        let f = Fixture::new(service);
        f.server.state().channels = service.networks().collect();
        f.ask("save_bucket", f.server.bucket());
        for (network, start, room) in cases {
            let account = f.connect(network);
            let content = |length: usize| {
                let mut content = ada::content(&[&format!("{start} {}", "a".repeat(length - 1))]);
                if network == Network::Instagram {
                    content["parts"][0]["images"] = json!([f.image()]);
                }
                content
            };
            let failure = ada::schedule(&f.app, &ada::write(&f.app, &content(room + 1), &[&account]), 600).unwrap_err();
            let is_explained =
                failure.message.starts_with("1 character over") && failure.message.contains(service.name());
            assert!(is_explained, "{start}: {failure:?}");
            f.ends(&f.send(&account, &content(room)), "published");
        }
    }
}

#[test]
fn a_link_survives_that_postiz_decodes_a_post_for_x_twice() {
    let f = Fixture::new(Service::Postiz);
    for (network, ampersand) in [(Network::X, "&amp;amp;"), (Network::LinkedIn, "&amp;")] {
        f.ends(
            &f.send(&f.connect(network), &ada::content(&["We <3 https://example.com/?id=1&region=eu"])),
            "published",
        );
        let sent = f.server.posts().pop().unwrap().text;
        assert_eq!(sent, format!("<p>We &amp;lt;3 https://example.com/?id=1{ampersand}region=eu</p>"));
    }
}

#[test]
fn an_import_skips_the_rows_that_the_service_would_refuse() {
    let f = Fixture::new(Service::Postiz);
    f.server.state().channels = vec![Network::X, Network::Reddit];
    let problem = |network, text: &str| {
        let table = format!("Text,Date\n{text},2099-03-04 09:00\n");
        let preview =
            f.ask("preview_import", json!({ "table": table, "accounts": [f.connect(network)], "zone": "UTC" }));
        preview["rows"][0]["problems"][0]["violation"].clone()
    };
    assert_eq!(problem(Network::X, "Rye"), json!(null));
    assert_eq!(problem(Network::X, &"&".repeat(58))["measured"], 290);
    assert_eq!(problem(Network::Reddit, "Rye")["key"], "subreddit");
}

//! Short links are made before the sign-off, with the UTM tags inside.

use serde_json::{Value, json};
use testkit::plugin_services::Service;

use super::Laptop;
use crate::ada;

const RYE: &str = "https://bakery.example/rye";

#[test]
fn a_tagged_link_is_shortened_signed_off_and_sent_without_the_shortener() {
    let (shlink, matrix) = (Service::start("shlink"), Service::start("matrix"));
    let Some(laptop) = Laptop::new("matrix", &[&shlink.url, &matrix.url]) else { return };
    let account = laptop.connect(json!({ "plugin": "matrix", "fields": matrix.fields() }));
    let base = ada::content(&[&format!("Rye: {RYE}!")]);
    let draft = json!({ "title": "", "base": base, "targets": [{ "account": account }], "link_tags": { "source": "{network}" } });
    let post = laptop.call("create_post", json!({ "draft": draft }))["post"].take();
    let stored = || laptop.call("get_post", json!({ "post": post }))["post"].take();
    let shorten = || laptop.program.call("shorten_links", json!({ "post": post }));

    assert!(shorten().unwrap_err().message.contains("Install a link shortener"));
    laptop.call("install_plugin", json!({ "plugin": "shlink" }));
    assert_eq!(laptop.call("list_shorteners", json!({})), json!([{ "id": "shlink", "name": "Shlink" }]));
    laptop.call("configure_plugin", json!({ "plugin": "shlink", "values": shlink.fields() }));
    let offline = shlink.proxy.unplug();
    assert_eq!(shorten().unwrap_err().code, "unreachable");
    drop(offline);

    let written = shorten().unwrap();
    let tagged = format!("{RYE}?utm_source=matrix");
    assert_eq!(stored()["draft"]["short_links"], json!({ &tagged: "https://s.example/1" }));
    laptop.call("undo", json!({ "undo": written["undo"] }));
    assert_eq!(stored()["draft"]["short_links"], Value::Null);

    let signed = ada::schedule(&laptop.program, post.as_str().unwrap(), 3600).unwrap();
    assert_ne!(shorten().unwrap()["status"], signed["status"]);
    assert_eq!(shlink.posts(), [json!({ "longUrl": tagged, "findIfExists": true })]);

    laptop.call("remove_plugin", json!({ "plugin": "shlink" }));
    laptop.publish(post.as_str().unwrap());
    assert_eq!(matrix.posts()[0]["body"], "Rye: https://s.example/1!");
}

#[test]
fn bitly_keeps_its_own_links_and_explains_its_monthly_limit() {
    let bitly = Service::start("bitly");
    let Some(laptop) = Laptop::new("bitly", &[&bitly.url]) else { return };
    laptop.call("configure_plugin", json!({ "plugin": "bitly", "values": bitly.fields() }));
    let shorten = |url: &str| laptop.program.call("shorten_link", json!({ "url": url }));
    for url in [RYE, RYE, "https://bit.example/1"] {
        assert_eq!(shorten(url).unwrap()["short_url"], "https://bit.example/1");
    }
    assert_eq!(shorten("two words").unwrap_err().code, "bad_request");
    shorten("https://bakery.example/spelt").unwrap();
    assert!(shorten("https://bakery.example/wheat").unwrap_err().message.contains("no links left this month"));
    bitly.revoke();
    assert!(laptop.program.call("configure_plugin", json!({ "plugin": "bitly", "values": bitly.fields() })).is_err());
}

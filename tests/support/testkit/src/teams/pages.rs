//! A person in front of the pages of a server for teams.

use fakes::mailbox::Mailbox;
use fakes::pages::Browser;
use reqwest::header::LOCATION;
use url::Url;

use crate::http::client;

fn tab_at(url: &Url) -> Browser {
    Browser::new(client(), url.origin().ascii_serialization())
}

/// Follows what the program opened, to the page that asks for address and password; answers the sign-in's id too.
async fn open(authorize: &str) -> (Browser, String) {
    let mut tab = tab_at(&authorize.parse().expect("a URL"));
    let flow = tab.get(authorize).await.target().rsplit_once("flow=").expect("a sign-in").1.to_owned();
    (tab, flow)
}

pub(super) async fn register(
    authorize: &str,
    name: &str,
    email: &str,
    password: &str,
    mailbox: &'static Mailbox,
) -> String {
    let (mut tab, flow) = open(authorize).await;
    let challenge = tab.register(&flow, name, email, password).await.field("challenge");
    tab.register_code(&flow, &challenge, &mailbox.code(email).await).await.target()
}

pub(super) async fn sign_in(authorize: &str, email: &str, password: &str) -> String {
    let (mut tab, flow) = open(authorize).await;
    tab.sign_in(&flow, email, password).await.target()
}

/// Signs in and allows an app, from the URL that it opened. Returns the URL that leads back to it.
pub fn allow_app(authorize: &str, email: &str) -> String {
    crate::block_on(async {
        let (mut tab, flow) = open(authorize).await;
        let path = tab.sign_in(&flow, email, super::PASSWORD).await.target();
        let page = tab.send(client().get(authorize)).await;
        let [proof, org] = ["proof", "organization_id"].map(|name| page.between(&format!("\"{name}\" value=\""), "\""));
        tab.post(&path, &[("proof", &proof), ("organization_id", &org), ("decision", "allow")]).await.target()
    })
}

/// The first link of this kind in the newest mail that has one.
pub(super) fn link(mailbox: &Mailbox, email: &str, kind: &str) -> String {
    mailbox.newest(email, |mail| {
        let mut words = mail.split(|c: char| c.is_whitespace() || "<>\"".contains(c));
        words.find(|word| word.starts_with("http") && word.contains(kind)).map(str::to_owned)
    })
}

pub(super) async fn invitation(mailbox: &Mailbox, email: &str) -> String {
    let link = link(mailbox, email, "/join");
    // what follows # stays in the browser, whose script hands it to the program
    let page = client().get(&link).send().await.expect("the page comes").text().await.expect("a page");
    assert!(page.contains("sendoff://join?"), "{page}");
    link
}

pub(super) async fn review(mailbox: &'static Mailbox, email: &str, verdict: &str) -> String {
    let url: Url = link(mailbox, email, "/review/").parse().expect("an address");
    let mut tab = tab_at(&url);
    let path = url.path();
    tab.post(&format!("{path}/code"), &[]).await;
    tab.post(&format!("{path}/prove"), &[("code", &mailbox.code(email).await)]).await;
    let shown = tab.send(client().get(url.clone())).await.body;
    let page = tab.post(&format!("{path}/decide"), &[("verdict", verdict)]).await;
    assert!(page.headers.contains_key(LOCATION), "{}", page.body);
    shown
}

/// Goes through single sign-on as `login`, from the URL that the program opened. Returns the link that leads back to the program, or
/// the last page if there is none.
pub(super) async fn single_sign_on(start: &str, login: &str) -> String {
    let mut url: Url = start.parse().expect("a URL");
    let mut tab = tab_at(&url);
    let mut page = tab.send(client().get(url.clone())).await;
    for _ in 0..20 {
        let request = if let Some(location) = page.headers.get(LOCATION) {
            url = url.join(location.to_str().expect("a URL")).expect("a URL");
            client().get(url.clone())
        } else if page.body.contains("Continue with ") {
            url = url.join(&page.between("<a class=\"button\" href=\"", "\"")).expect("a URL");
            client().get(url.clone())
        } else if page.body.contains("name=\"prompt\"") {
            let action = url.join(&page.between("action=\"", "\"")).expect("a URL");
            client().post(action).form(&[
                ("prompt", page.field("prompt").as_str()),
                ("login", login),
                ("password", "x"),
            ])
        } else if page.body.contains("action=\"/authorize/provider\"") {
            return tab.post("/authorize/provider", &[("flow", &page.field("flow"))]).await.target();
        } else if page.body.contains("action=\"/account/sso\"") {
            return tab.post("/account/sso", &[("token", &page.field("token"))]).await.body;
        } else {
            return page.body;
        };
        page = tab.send(request).await;
    }
    panic!("the sign-in doesn't come to an end: {}", page.body);
}

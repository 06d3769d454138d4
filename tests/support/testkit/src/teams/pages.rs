//! A person in front of the pages of a server for teams.

use std::collections::BTreeMap;

use reqwest::header::{COOKIE, LOCATION, ORIGIN, SET_COOKIE};
use reqwest::{RequestBuilder, Response};
use url::Url;

use super::mailbox::Mailbox;
use crate::http::client;

/// One tab, with its cookies and no scripts.
struct Tab {
    origin: String,
    cookies: BTreeMap<String, String>,
}

struct Page {
    headers: reqwest::header::HeaderMap,
    body: String,
}

impl Tab {
    /// Follows what the program opened, to the page that asks for address and password; answers the sign-in's id too.
    async fn open(authorize: &str) -> (Self, String) {
        let url: Url = authorize.parse().expect("an address");
        let mut tab = Self { origin: url.origin().ascii_serialization(), cookies: BTreeMap::new() };
        let page = tab.send(client().get(authorize)).await;
        let location = page.headers.get(LOCATION).and_then(|to| to.to_str().ok());
        let location = location.unwrap_or_else(|| panic!("it leads nowhere, and says: {}", page.body));
        let flow = location.rsplit_once("flow=").expect("a sign-in").1.to_owned();
        (tab, flow)
    }

    async fn post(&mut self, path: &str, form: &[(&str, &str)]) -> Page {
        let request = client().post(format!("{}{path}", self.origin)).form(form).header(ORIGIN, &self.origin);
        self.send(request).await
    }

    async fn send(&mut self, request: RequestBuilder) -> Page {
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let response: Response = request.header(COOKIE, cookies.join("; ")).send().await.expect("the server answers");
        for cookie in response.headers().get_all(SET_COOKIE) {
            let (name, rest) = cookie.to_str().expect("text").split_once('=').expect("a cookie");
            let value = rest.split(';').next().unwrap_or_default();
            self.cookies.insert(name.to_owned(), value.to_owned());
        }
        let headers = response.headers().clone();
        Page { headers, body: response.text().await.expect("a page") }
    }
}

impl Page {
    /// The address that leads back to the program, from the redirect or from the page that opens it.
    fn back(&self) -> String {
        if let Some(location) = self.headers.get(LOCATION) {
            return location.to_str().expect("an address").to_owned();
        }
        between(&self.body, "content=\"0;url=", "\"")
    }
}

fn between(text: &str, start: &str, end: &str) -> String {
    let found = text.split_once(start).and_then(|(_, rest)| rest.split_once(end));
    found.unwrap_or_else(|| panic!("no {start} in {text}")).0.replace("&amp;", "&")
}

pub(super) async fn register(authorize: &str, name: &str, email: &str, password: &str, mailbox: &Mailbox) -> String {
    let (mut tab, flow) = Tab::open(authorize).await;
    let form = [("flow", flow.as_str()), ("display_name", name), ("email", email), ("password", password)];
    let page = tab.post("/authorize/register", &form).await;
    let challenge = between(&page.body, "name=\"challenge\" value=\"", "\"");
    let code = code(mailbox, email);
    let form = [("flow", flow.as_str()), ("challenge", &challenge), ("code", &code)];
    tab.post("/authorize/register/code", &form).await.back()
}

/// `ABCD-EFGH`.
fn is_code(line: &str) -> bool {
    line.len() == 9
        && line
            .char_indices()
            .all(|(at, c)| if at == 4 { c == '-' } else { c.is_ascii_uppercase() || c.is_ascii_digit() })
}

/// The newest code in a mail to this address.
pub(super) fn code(mailbox: &Mailbox, email: &str) -> String {
    mailbox.newest(email, |mail| mail.lines().map(str::trim).find(|line| is_code(line)).map(str::to_owned))
}

pub(super) async fn sign_in(authorize: &str, email: &str, password: &str) -> String {
    let (mut tab, flow) = Tab::open(authorize).await;
    let form = [("flow", flow.as_str()), ("email", email), ("password", password)];
    tab.post("/authorize/sign-in", &form).await.back()
}

/// Signs in and allows an app, from the URL that it opened. Returns the URL that leads back to it.
pub fn allow_app(authorize: &str, email: &str) -> String {
    crate::block_on(async {
        let (mut tab, flow) = Tab::open(authorize).await;
        let form = [("flow", flow.as_str()), ("email", email), ("password", super::PASSWORD)];
        let path = tab.post("/authorize/sign-in", &form).await.back();
        let page = tab.send(client().get(authorize)).await;
        let [proof, org] =
            ["proof", "organization_id"].map(|name| between(&page.body, &format!("\"{name}\" value=\""), "\""));
        tab.post(&path, &[("proof", &proof), ("organization_id", &org), ("decision", "allow")]).await.back()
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

pub(super) async fn review(mailbox: &Mailbox, email: &str, verdict: &str) -> String {
    let url: Url = link(mailbox, email, "/review/").parse().expect("an address");
    let mut tab = Tab { origin: url.origin().ascii_serialization(), cookies: BTreeMap::new() };
    let path = url.path();
    tab.post(&format!("{path}/code"), &[]).await;
    tab.post(&format!("{path}/prove"), &[("code", &code(mailbox, email))]).await;
    let shown = tab.send(client().get(url.clone())).await.body;
    let page = tab.post(&format!("{path}/decide"), &[("verdict", verdict)]).await;
    assert!(page.headers.contains_key(LOCATION), "{}", page.body);
    shown
}

/// Goes through single sign-on as `login`, from the URL that the program opened. Returns the link that leads back to the program, or
/// the last page if there is none.
pub(super) async fn single_sign_on(start: &str, login: &str) -> String {
    let mut url: Url = start.parse().expect("a URL");
    let mut tab = Tab { origin: url.origin().ascii_serialization(), cookies: BTreeMap::new() };
    let mut page = tab.send(client().get(url.clone())).await;
    for _ in 0..20 {
        let field = |name: &str| between(&page.body, &format!("name=\"{name}\" value=\""), "\"");
        let request = if let Some(location) = page.headers.get(LOCATION) {
            url = url.join(location.to_str().expect("a URL")).expect("a URL");
            client().get(url.clone())
        } else if page.body.contains("Continue with ") {
            url = url.join(&between(&page.body, "<a class=\"button\" href=\"", "\"")).expect("a URL");
            client().get(url.clone())
        } else if page.body.contains("name=\"prompt\"") {
            let action = url.join(&between(&page.body, "action=\"", "\"")).expect("a URL");
            client().post(action).form(&[("prompt", field("prompt").as_str()), ("login", login), ("password", "x")])
        } else if page.body.contains("action=\"/authorize/provider\"") {
            return tab.post("/authorize/provider", &[("flow", &field("flow"))]).await.back();
        } else if page.body.contains("action=\"/account/sso\"") {
            return tab.post("/account/sso", &[("token", &field("token"))]).await.body;
        } else {
            return page.body;
        };
        page = tab.send(request).await;
    }
    panic!("the sign-in doesn't come to an end: {}", page.body);
}

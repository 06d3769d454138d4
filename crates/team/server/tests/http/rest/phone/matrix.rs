//! Every phone route, tried by every role and by someone who isn't signed in.

use super::{Client, inbox, phone};
use crate::both;
use crate::matrix::seven;
use crate::organisations::{ORG, id};
use crate::stage::Stage;

/// The route, a form, and what is answered to the seven people of the other matrices and to a browser without a session.
fn table() -> Vec<(&'static str, &'static str, [u16; 8])> {
    let members = |status, anonymous| [status, status, status, status, status, status, 404, anonymous];
    let writers = |status, anonymous| [status, status, status, status, 403, 403, 404, anonymous];
    vec![
        ("GET /phone", "", [303; 8]),
        ("GET /phone/join", "", [200, 200, 200, 200, 200, 200, 200, 303]),
        ("POST /phone/join", "invitation=", [200, 200, 200, 200, 200, 200, 200, 303]),
        ("GET /phone/assets/{name}", "", [200; 8]),
        ("GET /phone/{org}/manifest", "", [200; 8]),
        ("GET /phone/{org}/sign-in", "", [303; 8]),
        ("GET /phone/{org}/callback", "", [400; 8]),
        ("GET /phone/{org}/account", "", [303; 8]),
        ("GET /phone/{org}", "", members(200, 303)),
        ("GET /phone/{org}/posts/{post}", "", members(200, 303)),
        // a draft can't be held, so the page comes back
        ("POST /phone/{org}/posts/{post}", "action=hold", writers(200, 401)),
        ("GET /phone/{org}/schedule", "", members(200, 303)),
        ("POST /phone/{org}/schedule", "", writers(303, 401)),
        ("POST /phone/{org}/persona", "persona=", members(303, 401)),
        ("GET /phone/{org}/inbox", "", writers(200, 303)),
        ("GET /phone/{org}/inbox/{id}", "", writers(200, 303)),
        ("POST /phone/{org}/inbox/{id}", "text=", writers(200, 401)),
        ("GET /phone/{org}/ideas", "", writers(200, 303)),
        ("POST /phone/{org}/ideas", "title=Rye", writers(303, 401)),
        ("POST /phone/{org}/media", "", writers(422, 401)),
        ("GET /phone/{org}/media/{media}", "", members(200, 303)),
        ("GET /phone/{org}/settings", "", members(200, 303)),
        ("POST /phone/{org}/push", "", members(415, 401)),
        ("DELETE /phone/{org}/push", "", members(204, 401)),
        ("POST /phone/sign-out", "", [200; 8]),
    ]
}

both!(each_role_is_answered_as_the_table_says, |store| {
    let rows = server::server::rows();
    let served = rows.iter().flat_map(|row| row.paths()).filter(|(_, path)| path.starts_with("/phone"));
    for route in served.map(|(method, path)| format!("{method} {path}")) {
        assert!(table().iter().any(|row| row.0 == route), "{route} is in no row");
    }
    let stage = Stage::new(store).await;
    let Some((people, file)) = seven(&stage).await else { return };
    let people: Vec<Client> = people.iter().map(|one| Client::new(&stage, &one.access)).collect();
    let account = inbox::connected(&stage, &people[0], ORG).await;
    let conversation = inbox::arrives(&stage, &people[0], ORG, account, "rye", "Any rye?").await;
    let mut cookies = vec![String::new(); 8];
    for (cookie, who) in cookies.iter_mut().zip(&people) {
        *cookie = format!("sendoff-session={}", phone(&stage, who, "/phone").await.cookies["sendoff-session"]);
    }
    let mut wrong = Vec::new();
    for (route, form, expected) in table() {
        let (method, path) = route.split_once(' ').unwrap();
        let path = path.replace("{org}", ORG).replace("{post}", &id(40).to_string()).replace("{media}", &file);
        let path = path.replace("{name}", "page.js").replace("/inbox/{id}", &conversation);
        let mut answers = [0; 8];
        for (answer, cookie) in answers.iter_mut().zip(&cookies) {
            let request = stage.http.request(method.parse().unwrap(), format!("{}{path}", stage.origin)).body(form);
            let request = request.header("cookie", cookie).header("content-type", "application/x-www-form-urlencoded");
            *answer = request.send().await.unwrap().status().as_u16();
        }
        wrong.extend((answers != expected).then_some((route, answers)));
    }
    assert!(wrong.is_empty(), "{wrong:?}");
});

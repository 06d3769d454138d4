//! Every route of the table, tried by everybody it is not for. A route that is added is tried without a line here; one of an organisation
//! needs a line that says what each role is answered.

use domain::Mutation;
use domain::id::{PersonId, PostId, PublisherId, RoleId};
use domain::team::{OwnRole, Permission, Role};
use reqwest::Method;
use serde_json::{Value, json};
use server::policy::Policy;
use server::router::Row;
use server::server::rows;

use crate::both;
use crate::organisations::{ORG, accept, code, draft, found, id, invite, push};
use crate::stage::{Desktop, Device, PASSWORD, Stage, Store, address};

fn concrete(path: &str) -> String {
    path.replace("{device}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0000")
        .replace("{name}", "corp")
        .replace("/organizations/{id}", "/organizations/{org}")
        .replace("/erasures/{id}", "/erasures/{org}")
        .replace("{provider}", "corp")
        .replace("{providerId}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0011")
        .replace("{domain_id}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0012")
        .replace("{invitation}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0002")
        .replace("{sha256}", &"ab".repeat(32))
        .replace("{network}", "x")
        .replace("{number}", "0")
        .replace("{automation}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0036")
        .replace("{hook}", "soh_unknown")
        .replace("{post}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0003")
        .replace("{org}/links/{link}", "{org}/links/0199aaaa-bbbb-7ccc-8ddd-eeeeffff0004")
        .replace("{org}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0001")
        .replace("{link}", &format!("sog_{}", "A".repeat(43)))
        .replace("{account}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0005")
        .replace("{publisher}", "0199aaaa-bbbb-7ccc-8ddd-eeeeffff0006")
        .replace("{media}", &"ab".repeat(32))
}

both!(nobody_gets_past_a_policy, always, |store| {
    let stage = Stage::new(store).await;
    let Some(ended) = stage.register(&address("ada"), PASSWORD).await else { return };
    assert_eq!(stage.call(Method::POST, "/v1/sign-out", Some(&ended.access), None).await.0, 204);
    let ben = stage.register(&address("ben"), PASSWORD).await.unwrap();
    let refresh = ben.refresh.clone();
    let cleo = address("cleo");
    let mut signed_in = stage.register(&cleo, PASSWORD).await.unwrap();
    let mut tried = 0;
    for row in rows() {
        for (method, path) in row.paths() {
            let of_an_organisation = path.contains("{org}");
            let path = concrete(&path);
            match row.policy {
                Policy::Signed => {
                    let mut answers = Vec::new();
                    for token in [None, Some("x"), Some(ended.access.as_str()), Some(refresh.as_str())] {
                        // with a body that would be right and one that would not: neither is looked at
                        for body in [None, Some(json!({ "name": "x" }))] {
                            let (status, mut body) = stage.call(method.clone(), &path, token, body).await;
                            assert_eq!(status, 401, "{method} {path}");
                            body["instance"] = Value::Null;
                            answers.push(body);
                            tried += 1;
                        }
                    }
                    assert!(answers.iter().all(|body| *body == answers[0]), "{method} {path}: all the same");
                    // and whoever is signed in is let in; some of these routes end the session
                    if stage.me(&signed_in.access).await.0 != 200 {
                        signed_in = Device::new("Laptop").sign_in(&stage, &cleo, PASSWORD).await;
                    }
                    let (status, _) = stage.call(method.clone(), &path, Some(&signed_in.access), None).await;
                    // of organisations there is none that they belong to
                    let expected = match of_an_organisation {
                        true => [403, 404, 415, 422].contains(&status),
                        false => ![401, 403].contains(&status),
                    };
                    assert!(expected, "{method} {path}: {status}");
                }
                Policy::Browser => {
                    if method == Method::POST {
                        for origin in ["https://eve.example", "null"] {
                            let page = stage.browser().post_from(&path, &[("flow", "x")], Some(origin)).await;
                            assert_eq!(page.status, 403, "{method} {path}");
                            tried += 1;
                        }
                    }
                }
                Policy::Scim => {
                    let unknown = format!("soscim_{}", "A".repeat(43));
                    for token in [None, Some(unknown.as_str()), Some(ben.access.as_str())] {
                        assert_eq!(stage.call(method.clone(), &path, token, None).await.0, 401, "{method} {path}");
                    }
                }
                Policy::Public => {}
            }
        }
    }
    assert!(tried > 60, "{tried}");
});

const POST: u128 = 40;
const PUBLISHER: u128 = 41;

/// Each route of an organisation: what is asked, and what is answered to an owner, an administrator, an approver, a creator, a viewer,
/// somebody whose role the organisation made so that they read who did what, and a member of another organisation. Where those who may are
/// answered 404 or 422, they were let in, and nothing was done.
fn of_organisations() -> Vec<(&'static str, Value, [u16; 7])> {
    let client = id(42);
    let invited = json!({ "email": "nobody", "role": "creator" });
    let file = json!({ "sha256": "ab".repeat(32), "size": 0, "mime": "image/png" });
    let entrusts = json!({ "publisher": id(PUBLISHER), "sealed": "" });
    let none = Value::Null;
    vec![
        ("GET /v1/orgs/{org}/invitations", none.clone(), [200, 200, 403, 403, 403, 403, 404]),
        ("POST /v1/orgs/{org}/invitations", invited, [422, 422, 403, 403, 403, 403, 404]),
        ("DELETE /v1/orgs/{org}/invitations/{invitation}", none.clone(), [404, 404, 403, 403, 403, 403, 404]),
        (
            "POST /v1/orgs/{org}/push",
            json!({ "client": client, "epoch": null, "base": null, "mutations": [] }),
            [200, 200, 200, 200, 200, 200, 403],
        ),
        (
            "POST /v1/orgs/{org}/pull",
            json!({ "client": client, "cursor": null, "seen_n": 0, "limit": 10 }),
            [200, 200, 200, 200, 200, 200, 403],
        ),
        ("GET /v1/orgs/{org}/phone-link", none.clone(), [200, 200, 200, 200, 200, 200, 404]),
        ("GET /v1/orgs/{org}/newest", none.clone(), [200, 200, 200, 200, 200, 200, 403]),
        ("GET /v1/orgs/{org}/posts/{post}/written", none.clone(), [200, 200, 200, 200, 200, 200, 403]),
        (
            "POST /v1/orgs/{org}/quarantine",
            json!({ "client": client, "mutations": [] }),
            [204, 204, 204, 204, 204, 204, 403],
        ),
        ("GET /v1/orgs/{org}/quarantine", none.clone(), [200, 200, 403, 403, 403, 403, 403]),
        ("GET /v1/orgs/{org}/bootstrap", none.clone(), [200, 200, 200, 200, 200, 200, 403]),
        ("GET /v1/orgs/{org}/live", none.clone(), [200, 200, 200, 200, 200, 200, 403]),
        ("PUT /v1/orgs/{org}/presence", json!({ "post": id(POST) }), [204, 204, 204, 204, 204, 204, 403]),
        ("GET /v1/orgs/{org}/audit", none.clone(), [200, 200, 403, 403, 403, 200, 404]),
        ("POST /v1/orgs/{org}/media", file, [422, 422, 422, 422, 403, 403, 404]),
        ("PUT /v1/orgs/{org}/media/{sha256}/parts/{number}", none.clone(), [404, 404, 404, 404, 403, 403, 404]),
        ("POST /v1/orgs/{org}/media/{sha256}/complete", none.clone(), [200, 200, 200, 200, 403, 403, 404]),
        ("GET /v1/orgs/{org}/media/{sha256}", none.clone(), [200, 200, 200, 200, 200, 200, 404]),
        ("POST /v1/orgs/{org}/media/{sha256}/address", none.clone(), [200, 200, 200, 200, 403, 403, 404]),
        ("PUT /v1/orgs/{org}/automations/{automation}/webhook", none.clone(), [404, 404, 404, 404, 403, 403, 404]),
        ("GET /v1/orgs/{org}/automations/{automation}/events", none.clone(), [404, 404, 404, 404, 403, 403, 404]),
        (
            "POST /v1/orgs/{org}/reports/email",
            json!({ "key": id(36), "to": [], "pdf": "" }),
            [422, 422, 422, 422, 403, 403, 404],
        ),
        ("GET /v1/orgs/{org}/apps", none.clone(), [200, 200, 200, 200, 200, 200, 404]),
        ("PUT /v1/orgs/{org}/apps/{network}", json!({ "client_id": "" }), [422, 422, 403, 403, 403, 403, 404]),
        ("DELETE /v1/orgs/{org}/apps/{network}", none.clone(), [204, 204, 403, 403, 403, 403, 404]),
        ("POST /v1/orgs/{org}/apps/{network}/keys", json!({}), [404, 404, 403, 403, 403, 403, 404]),
        ("GET /v1/orgs/{org}/guests", none.clone(), [200, 200, 403, 403, 403, 403, 404]),
        (
            "POST /v1/orgs/{org}/guests",
            json!({ "email": "nobody", "name": "Nobody" }),
            [422, 422, 403, 403, 403, 403, 404],
        ),
        ("GET /v1/orgs/{org}/posts/{post}/links", none.clone(), [200, 200, 200, 200, 403, 403, 404]),
        ("POST /v1/orgs/{org}/posts/{post}/links", json!({ "person": client }), [404, 404, 404, 404, 403, 403, 404]),
        ("DELETE /v1/orgs/{org}/links/{link}", none.clone(), [204, 204, 204, 204, 403, 403, 404]),
        ("POST /v1/orgs/{org}/inbox", json!({ "items": [] }), [200, 200, 200, 200, 403, 403, 404]),
        ("POST /v1/orgs/{org}/inbox/pull", json!({}), [200, 200, 200, 200, 200, 200, 404]),
        ("POST /v1/orgs/{org}/metrics", json!({ "items": [] }), [200, 200, 200, 200, 403, 403, 404]),
        ("POST /v1/orgs/{org}/metrics/pull", json!({}), [200, 200, 200, 200, 200, 200, 404]),
        ("PUT /v1/orgs/{org}/metrics/collectors/{account}", none.clone(), [404, 404, 404, 404, 403, 403, 404]),
        ("PUT /v1/orgs/{org}/entrusted/{account}", entrusts, [204, 204, 403, 403, 403, 403, 404]),
        // the publisher is a program of the owner's
        ("GET /v1/orgs/{org}/publishers/{publisher}/entrusted", none.clone(), [200, 404, 404, 404, 404, 404, 404]),
        ("DELETE /v1/orgs/{org}/publishers/{publisher}/entrusted/{account}", none, [204, 404, 404, 404, 404, 404, 404]),
    ]
}

/// Those people, in that order, and the name of a file that they share.
pub async fn seven(stage: &Stage) -> Option<(Vec<Desktop>, String)> {
    let owner = stage.register(&address("owner"), PASSWORD).await?;
    found(stage, &owner).await;
    let mut people = vec![owner];
    for role in ["administrator", "approver", "creator", "viewer", "creator"] {
        let email = address(role);
        let member = stage.register(&email, PASSWORD).await?;
        assert_eq!(invite(stage, &people[0], &email, role).await.0, 200, "{role}");
        assert_eq!(accept(stage, &member, &code(stage, &email).await).await.0, 200, "{role}");
        people.push(member);
    }
    let reads = OwnRole { id: RoleId::new(id(43)), name: "Legal".into(), permissions: [Permission::Audit].into() };
    let (person, role) = (PersonId::new(people[5].person.parse().unwrap()), Role::Own(reads.id));
    let (publisher, key) = (PublisherId::new(id(PUBLISHER)), "0f".repeat(32));
    let begun = [
        Mutation::PutRole { role: reads },
        Mutation::ChangeRole { person, role },
        Mutation::OfferPublishing { publisher, name: "Office".into(), key },
        Mutation::CreatePost { post: PostId::new(id(POST)), draft: draft("Rye is back.") },
    ];
    let (_, reply) = push(stage, &people[0], 1, 1, &begun).await;
    assert!(reply["results"].as_array().unwrap().iter().all(|one| one["s"] == "applied"), "{reply}");
    let file = crate::media::uploads(stage, &people[0]).await;
    let stranger = stage.register(&address("stranger"), PASSWORD).await?;
    let other = json!({ "id": id(44), "name": "Another bakery" });
    assert_eq!(stage.call(Method::POST, "/v1/orgs", Some(&stranger.access), Some(other)).await.0, 200);
    people.push(stranger);
    Some((people, file))
}

/// The same one anew, for each who is to take it back.
async fn sends_a_link(stage: &Stage) {
    stage.execute("DELETE FROM guest_link").await;
    let sql = "INSERT INTO guest_link (id, organisation_id, person_id, post_id, seen, hash, made_at, expires_at) \
               VALUES ($1, $2, $1, $3, '', $4, 0, 4000000000000)";
    let org: uuid::Uuid = ORG.parse().unwrap();
    let mut tx = stage.app.database.write_in(server::database::Tenant::All).await.unwrap();
    server::on!(&mut tx, c => {
        sqlx::query(sql).bind(id(45)).bind(org).bind(id(POST)).bind(&b"link"[..]).execute(c).await.map(drop).unwrap();
    });
    tx.commit().await.unwrap();
}

both!(each_role_is_answered_as_the_table_says, always, |store| {
    let stage = Stage::new(store).await;
    let Some((people, file)) = seven(&stage).await else { return };
    let mut table = of_organisations();
    let routes = rows().into_iter().filter(|row| row.policy == Policy::Signed).flat_map(|row| row.paths());
    for (method, path) in routes.filter(|(_, path)| path.contains("{org}")) {
        let route = format!("{method} {path}");
        let Some(at) = table.iter().position(|(known, ..)| *known == route) else { panic!("{route} is in no row") };
        let (_, body, expected) = table.swap_remove(at);
        let of = |org: &str| {
            let path = path.replace("{org}", org).replace("{post}", &id(POST).to_string()).replace("{sha256}", &file);
            concrete(&path.replace("{publisher}", &id(PUBLISHER).to_string()).replace("{link}", &id(45).to_string()))
        };
        let asks = async |who: &Desktop, org: &str| {
            let request = stage.http.request(method.clone(), format!("{}{}", stage.origin, of(org)));
            let request = if body.is_null() { request } else { request.json(&body) };
            request.bearer_auth(&who.access).send().await.unwrap()
        };
        let mut answers = [0; 7];
        for (answer, who) in answers.iter_mut().zip(&people) {
            if route.ends_with("/{link}") {
                sends_a_link(&stage).await;
            }
            let response = asks(who, ORG).await;
            *answer = response.status().as_u16();
            // a stream that lasts is not read, and the others are to their end: only so many are open at once
            if !route.ends_with("/live") {
                response.bytes().await.unwrap();
            }
        }
        assert_eq!(answers, expected, "{route}");
        // the organisation of others is like none
        let mut told = Vec::new();
        for org in [ORG, "0199aaaa-0000-7000-8000-00000000000f"] {
            let answer = asks(&people[6], org).await;
            let mut body: Value = serde_json::from_str(&answer.text().await.unwrap()).unwrap();
            body["instance"] = Value::Null;
            told.push(body);
        }
        assert_eq!(told[0], told[1], "{route}");
    }
    assert!(table.is_empty(), "there are no such routes: {table:?}");
});

#[tokio::test]
async fn other_methods_and_addresses_are_not_there() {
    let stage = Stage::new(Store::Sqlite).await;
    let all: Vec<_> = rows().iter().flat_map(Row::paths).collect();
    for (_, path) in &all {
        let there: Vec<_> = all.iter().filter(|(_, other)| other == path).map(|(method, _)| method.clone()).collect();
        for method in [Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE] {
            if !there.contains(&method) {
                let (status, body) = stage.call(method.clone(), &concrete(path), None, None).await;
                let (field, code) =
                    if path.starts_with("/scim/") { ("status", "405") } else { ("code", "method_not_allowed") };
                assert_eq!((status, body[field].as_str()), (405, Some(code)), "{method} {path}");
            }
        }
    }
    for path in ["/v1", "/v1/", "/v1/me/", "/v1/orgs/", "/metrics", "/admin", "//v1/me", "/v1/me%2f", "/.env"] {
        let (status, body) = stage.call(Method::GET, path, None, None).await;
        assert_eq!((status, body["code"].as_str()), (404, Some("not_found")), "{path}");
    }
}

both!(fields_that_are_not_a_clients_cannot_be_set, always, |store| {
    let stage = Stage::new(store).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    for (field, value) in [
        ("id", json!("0199aaaa-bbbb-7ccc-8ddd-eeeeffff0000")),
        ("email", json!("eve@example.com")),
        ("created_at", json!(1)),
        ("disabled_at", json!(null)),
        ("password_hash", json!("x")),
        ("role", json!("owner")),
    ] {
        let before = stage.me(&ada.access).await;
        let mut body = json!({ "display_name": "Changed" });
        body[field] = value.clone();
        assert_eq!(stage.call(Method::PATCH, "/v1/me", Some(&ada.access), Some(body)).await.0, 422, "{field}");
        let mut body = json!({ "current_password": PASSWORD, "new_password": "a wholly different sentence" });
        body[field] = value;
        assert_eq!(stage.call(Method::POST, "/v1/me/password", Some(&ada.access), Some(body)).await.0, 422, "{field}");
        assert_eq!(stage.me(&ada.access).await, before, "{field}");
    }
    let body = json!({ "display_name": "  Ada L. " });
    assert_eq!(stage.call(Method::PATCH, "/v1/me", Some(&ada.access), Some(body)).await.0, 204);
    assert_eq!(stage.me(&ada.access).await.1["display_name"], "Ada L.");
});

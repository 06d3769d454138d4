//! What tokens and repeated requests must not reveal or do.

use serde_json::{Value, json};

use super::{bakery, member, register, signed_in, tomorrow};
use crate::both;
use crate::stage::{PASSWORD, Stage, address};

both!(no_reply_has_text_without_the_scope_to_read_it, |store| {
    let stage = Stage::new(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let (ben, _) = member(&stage, &ada, &org, "approver").await;
    ada.send(&format!("POST /organizations/{org}/approval-chains"), json!({ "name": "Review" })).await.is(201);
    let page = ada.manual_identity("Secret page").await;
    let post = json!({
        "text": "Secret", "title": "Secret", "first_comment": "Secret", "labels": ["Secret"], "platform_identity_ids": [page],
        "variants": [{ "platform_identity_id": page, "text": "Secret too" }],
    });
    let post = ada.send("POST /content", post).await.id();
    for (who, scope, route, body) in [
        (&ada, "content:publish", format!("POST /content/{post}/publish"), json!({ "scheduled_at": tomorrow() })),
        (&ben, "content:approve", format!("POST /content/{post}/approve"), json!({ "note": "Secret" })),
        (&ben, "content:write", format!("PUT /content/{post}"), json!({})),
        (&ada, "identities:write", format!("PUT /platform-identities/{page}"), json!({})),
    ] {
        let reply = who.token_with(&org, &[scope]).await.send(&route, body).await;
        assert!(reply.status < 300 && !reply.body.to_string().contains("Secret"), "{route}: {reply:?}");
    }
    let reads = ada.token_with(&org, &["content:read", "content:write", "organization:admin"]).await;
    assert_eq!(reads.send(&format!("PUT /content/{post}"), json!({})).await.is(200)["text"], "Secret");
    let export = format!("/organizations/{org}/export");
    reads.get(&export).await.is(200);
    ada.token_with(&org, &["organization:admin"]).await.get(&export).await.is(403);
});

both!(only_a_signed_in_owner_changes_the_owners, |store| {
    let stage = Stage::new(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let (ben, bens_id) = member(&stage, &ada, &org, "creator").await;
    let members = format!("/organizations/{org}/members");
    for (who, expected) in [(&ada, [true, true]), (&ben, [false, true])] {
        let listed = who.get(&members).await.is(200);
        assert_eq!([0, 1].map(|at| listed["data"][at]["email"].is_string()), expected);
    }
    let (token, change) = (ada.token_with(&org, &["organization:admin"]).await, format!("PATCH {members}/{bens_id}"));
    token.send(&format!("POST {members}"), json!({ "email": address("eve"), "role": "owner" })).await.is(403);
    token.send(&change, json!({ "role": "owner" })).await.is(403);
    token.send(&change, json!({ "role": "viewer" })).await.is(200);
    ada.send(&change, json!({ "role": "owner" })).await.is(200);
    token.send(&change, json!({ "role": "viewer" })).await.is(403);
    token.send(&format!("DELETE {members}/{bens_id}"), Value::Null).await.is(403);
});

both!(a_stored_reply_needs_the_access_that_its_request_had, |store| {
    let stage = Stage::new(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let (ben, id) = member(&stage, &ada, &org, "creator").await;
    let write = async || ben.with("POST /content", &[("idempotency-key", "rye")], json!({ "text": "Rye" })).await;
    let (post, path) = (write().await.id(), format!("/organizations/{org}/members/{id}"));
    ada.send(&format!("PATCH {path}"), json!({ "role": "administrator" })).await.is(200);
    assert_eq!(write().await.id(), post);
    ada.send(&format!("PATCH {path}"), json!({ "role": "viewer" })).await.is(200);
    write().await.is(403);
    ada.send(&format!("DELETE {path}"), Value::Null).await.is(204);
    write().await.is(404);
});

both!(erasure_reaches_stored_replies_and_the_names_of_tokens, |store| {
    let stage = Stage::new(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let emails = [address("quast"), address("quast")];
    let mut people = Vec::new();
    for email in &emails {
        people.push(signed_in(&stage, &register(&stage, email).await.unwrap()));
    }
    stage.execute("UPDATE person SET display_name = 'Ben Quast' WHERE email LIKE 'quast%'").await;
    let invite = format!("POST /organizations/{org}/members");
    let requests = [
        (invite.clone(), json!({ "email": emails[0] })),
        // this one never joins
        (invite, json!({ "email": emails[1] })),
        ("POST /content".to_owned(), json!({ "text": format!("Ask Ben Quast, {}", emails[0]) })),
        (
            format!("POST /organizations/{org}/api-tokens"),
            json!({ "name": "For Ben Quast", "scopes": ["content:read"] }),
        ),
    ];
    let send_all = async || {
        let mut replies = Vec::new();
        for (key, (route, body)) in ["a", "b", "c", "d"].into_iter().zip(&requests) {
            replies.push(ada.with(route, &[("idempotency-key", key)], body.clone()).await.is(201));
        }
        replies
    };
    let first = send_all().await;
    let code = crate::organisations::code(&stage, &emails[0]).await;
    people[0].send("POST /invitations/accept", json!({ "code": code })).await.is(200);
    for person in &people {
        person.send("POST /me/erasure", json!({ "password": PASSWORD })).await.is(204);
    }
    let names = |reply: &Value| reply.to_string().to_lowercase().contains("quast");
    for (first, again) in first.iter().zip(send_all().await) {
        assert!(names(first) && !names(&again) && first["id"] == again["id"], "{again}");
    }
    assert!(!names(&ada.get(&format!("/organizations/{org}/export")).await.is(200)));
    assert!(!crate::privacy::dump(&stage).await.contains("quast"));
});

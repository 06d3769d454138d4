//! What SCIM and the provider's claims do to memberships and roles.

use domain::Mutation;
use domain::team::Role;
use serde_json::{Value, json};

use super::company::{Company, person, refused};
use super::profiles::Profile;
use super::scim::Directory;
use super::scripted::Reply;
use super::{OTHER, call, is_logged, memberships, reads};
use crate::both;
use crate::organisations::{ORG, accept};
use crate::rest::Client;

/// A group whose members are administrators. Returns its path.
async fn leads(company: &Company, directory: &Directory, members: &[&str]) -> String {
    let roles = json!({ "default_role": "viewer", "role_mappings": [{ "value": "leads", "role": "administrator" }] });
    assert_eq!(company.asks("PATCH scim", Some(roles)).await.0, 200);
    let members: Vec<Value> = members.iter().map(|id| json!({ "value": id })).collect();
    format!(
        "Groups/{}",
        directory.send("POST Groups", json!({ "displayName": "Leads", "members": members })).await.id()
    )
}

both!(deactivation_ends_access_keeps_work_and_can_be_undone, |store| {
    let company = Company::new(store, Profile::Entra).await;
    let (stage, directory) = (&company.stage, Directory::of(&company).await);
    let id = directory.adds("Ben").await;
    let mut ben = company.signs_in("Ben").await.unwrap();
    let token = Client::new(stage, &ben.access).token_with(ORG, &["content:read", "content:write"]).await;
    let post = format!("/content/{}", token.send("POST /content", json!({ "text": "Rye" })).await.id());

    assert_eq!(directory.activates(&id, false).await, 200);
    assert_eq!((stage.me(&ben.access).await.0, ben.renew(stage).await), (401, 400));
    token.get(&post).await.is(401);
    refused(company.signs_in("Ben").await, "deactivated");
    Client::new(stage, &company.owner.access).get(&post).await.is(200);
    is_logged(stage, &company.owner, "member_deactivated").await;

    assert_eq!(directory.activates(&id, true).await, 200);
    assert_eq!(company.members().await.len(), 2);
    token.get(&post).await.is(401);
    assert_eq!(company.signs_in("Ben").await.unwrap().person, ben.person);

    // a disabled duplicate doesn't remove somebody who has an active user
    let duplicate = json!({ "userName": "old-ben", "emails": [{ "value": "ben@bakery.example" }], "active": false });
    directory.send("POST Users", duplicate).await.is(201);
    assert_eq!(company.members().await.len(), 2);

    // an owner's removal outlasts routine updates, but not being provisioned again
    company.removes(&ben).await;
    assert_eq!(directory.activates(&id, true).await, 200);
    assert_eq!(company.joins_as("Ben").await, "");
    directory.send(&format!("DELETE Users/{id}"), Value::Null).await.is(204);
    directory.adds("Ben").await;
    assert_eq!(company.joins_as("Ben").await, "creator");

    let code = company.invites("Cleo", "viewer", true).await;
    directory.activates(&directory.adds("Cleo").await, false).await;
    refused(company.signs_in("Cleo").await, "deactivated");
    assert_eq!(accept(stage, &company.owner, &code).await.0, 404);
    let org = ORG.parse().unwrap();
    ledger::replay(org, stage.app.ledger.store().read(org).await.unwrap().as_mut(), domain::apply).await.unwrap();
});

both!(a_token_reaches_no_account_no_other_organisation_and_not_the_last_owner, |store| {
    let company = Company::new(store, Profile::Okta).await;
    let (stage, directory) = (&company.stage, Directory::of(&company).await);
    let (ben, _) = company.hires("Ben", "approver").await;
    call(stage, &ben, "POST /v1/orgs", Some(json!({ "id": OTHER, "name": "Mill" }))).await;
    let mill =
        Directory::with(&company, &call(stage, &ben, &format!("POST /organizations/{OTHER}/scim/token"), None).await.1);
    let token = Client::new(stage, &ben.access).token_with(OTHER, &["content:read"]).await;
    let (id, account) = (directory.adds("Ben").await, stage.me(&ben.access).await);
    assert_eq!(mill.activates(&id, false).await, 404);
    assert_eq!(mill.send("GET Users", Value::Null).await.is(200)["totalResults"], 0);
    assert_eq!(mill.activates(&mill.adds("Ada").await, false).await, 200);
    assert_eq!(company.role(&company.owner).await, "owner");
    directory.0.get("/organizations").await.is(401);
    token.get("/scim/v2/Users").await.is(401);

    let renamed = json!({ "userName": "eve@bakery.example", "displayName": "Eve", "password": "hers" });
    directory.send(&format!("PUT Users/{id}"), renamed).await.is(200);
    let eve = company.signs_in("Eve").await.unwrap();
    assert_ne!(eve.person, ben.person);
    assert_eq!(directory.activates(&id, false).await, 200);
    assert_eq!((reads(stage, &ben, ORG).await.0, memberships(stage, &ben).await), (403, vec!["Mill owner".to_owned()]));
    assert_eq!(stage.me(&ben.access).await, account);
    token.get("/content").await.is(200);

    let ada = directory.adds("Ada").await;
    assert_eq!(directory.activates(&ada, false).await, 409);
    let cleo = company.signs_in("Cleo").await.unwrap();
    company.pushes(&company.owner, &[Mutation::ChangeRole { person: person(&cleo), role: Role::Owner }]).await;
    directory.send(&format!("DELETE Users/{ada}"), Value::Null).await.is(409);
    assert_eq!(directory.send(&format!("GET Users/{ada}"), Value::Null).await.is(200)["active"], true);
    let second_owner = directory.adds("Cleo").await;
    for active in [false, true] {
        assert_eq!(directory.activates(&second_owner, active).await, 200);
    }
    assert_eq!(company.joins_as("Cleo").await, "creator");

    let newer = Directory::of(&company).await;
    directory.send("GET Users", Value::Null).await.is(401);
    company.asks("DELETE scim/token", None).await;
    newer.send("GET Users", Value::Null).await.is(401);
});

both!(groups_give_roles_and_go_before_claims, |store| {
    let company = Company::new(store, Profile::Okta).await;
    let directory = Directory::of(&company).await;
    let ((ben, _), (dan, _)) = (company.hires("Ben", "creator").await, company.hires("Dan", "approver").await);
    let mut ids = Vec::new();
    for user in ["Dan", "Ada", "Ben", "Vera", "Cleo", "Finn"] {
        ids.push(directory.adds(user).await);
    }
    let group = leads(&company, &directory, &ids[1..].iter().map(String::as_str).collect::<Vec<_>>()).await;
    let (finn, _) = company.hires("Finn", "viewer").await;
    for (who, role) in
        [(&company.owner, "owner"), (&ben, "administrator"), (&finn, "administrator"), (&dan, "approver")]
    {
        assert_eq!(company.role(who).await, role);
    }
    let unverified = |reply: &mut Reply| reply.info["email_verified"] = json!(false);
    for _ in 0..2 {
        assert_eq!(company.joins_as("Vera").await, "administrator");
        assert_eq!(company.role(&company.signs_in_but("Cleo", &unverified).await.unwrap()).await, "creator");
    }
    directory.activates(&ids[4], false).await;
    refused(company.signs_in_but("Cleo", &unverified).await, "deactivated");

    directory.activates(&ids[2], false).await;
    directory.send(&format!("DELETE {group}"), Value::Null).await.is(204);
    assert_eq!([company.role(&ben).await, company.role(&finn).await], ["", "viewer"]);
    directory.activates(&ids[2], true).await;
    assert_eq!(company.role(&ben).await, "viewer");
});

both!(roles_follow_the_claims_at_every_sign_in, |store| {
    let mut company = Company::new(store, Profile::Okta).await;
    let mappings = json!([{ "value": "leads", "role": "administrator" }, { "value": "readers", "role": "viewer" }]);
    company.edits(Profile::Okta, json!({ "role_mappings": mappings })).await;
    let ben = company.signs_in("Ben").await.unwrap();
    for (chosen, groups, expected) in [
        (None, json!(["leads"]), "administrator"),
        (None, json!({ "unreadable": 1 }), "administrator"),
        (None, json!(["readers"]), "viewer"),
        (None, json!([]), "creator"),
        (Some(Role::Viewer), json!([]), "viewer"),
        (Some(Role::Approver), json!([]), "approver"),
        (Some(Role::Administrator), json!([]), "creator"),
        (Some(Role::Owner), json!(["readers"]), "owner"),
    ] {
        if let Some(role) = chosen {
            assert_eq!(
                company.pushes(&company.owner, &[Mutation::ChangeRole { person: person(&ben), role }]).await,
                None
            );
        }
        company.signs_in_but("Ben", &|reply| reply.info["groups"] = groups.clone()).await.unwrap();
        assert_eq!(company.role(&ben).await, expected, "{chosen:?} {groups}");
    }
});

both!(a_user_who_never_signed_in_stays_out_when_deleted_or_renamed, |store| {
    let company = Company::new(store, Profile::Okta).await;
    let directory = Directory::of(&company).await;
    let [ben, cleo, dan] = [directory.adds("Ben").await, directory.adds("Cleo").await, directory.adds("Dan").await];
    directory.activates(&ben, false).await;
    for id in [ben, cleo] {
        directory.send(&format!("DELETE Users/{id}"), Value::Null).await.is(204);
    }
    directory.send(&format!("PUT Users/{dan}"), json!({ "userName": "left-7", "active": false })).await.is(200);
    for user in ["Ben", "Cleo", "Dan"] {
        refused(company.signs_in(user).await, "removed");
    }
    directory.adds("Ben").await;
    company.invites("Cleo", "viewer", false).await;
    assert_eq!([company.joins_as("Ben").await, company.joins_as("Cleo").await], ["creator", "viewer"]);
    company.asks("DELETE scim/token", None).await;
    refused(company.signs_in("Dan").await, "removed");
});

//! Which personas people get from their groups.

use std::collections::BTreeSet;

use domain::Mutation;
use domain::id::PersonaId;
use domain::people::PersonaText;
use domain::team::Personas;
use serde_json::{Value, json};
use uuid::Uuid;

use super::company::{Company, person};
use super::is_logged;
use super::profiles::Profile;
use super::scim::Directory;
use super::scripted::Reply;
use crate::both;
use crate::organisations::ORG;
use crate::rest::Client;
use crate::stage::{Desktop, Store};

const CAFE: PersonaId = PersonaId::new(Uuid::from_u128(1));
const GYM: PersonaId = PersonaId::new(Uuid::from_u128(2));

fn only(personas: &[PersonaId]) -> Personas {
    Personas::Only(personas.iter().copied().collect())
}

fn mappings() -> Value {
    json!([{ "value": "cafe", "personas": only(&[CAFE]) }, { "value": "gym", "personas": only(&[GYM]) }, { "value": "heads", "personas": "all" }])
}

fn unverified(reply: &mut Reply) {
    reply.info["email_verified"] = json!(false);
}

async fn agency(store: Store) -> Company {
    let company = Company::new(store, Profile::Okta).await;
    let add = |persona| Mutation::AddPersona {
        persona,
        text: PersonaText { name: "Client".into(), ..PersonaText::default() },
    };
    assert_eq!(company.pushes(&company.owner, &[add(CAFE), add(GYM)]).await, None);
    company
}

impl Company {
    async fn personas(&self, who: &Desktop) -> Personas {
        self.stage.app.ledger.member(ORG.parse().unwrap(), person(who)).await.unwrap().personas
    }

    async fn grants(&self, who: &Desktop, personas: Personas) {
        let grant = Mutation::GrantPersonas { person: person(who), personas, view_only: BTreeSet::new() };
        assert_eq!(self.pushes(&self.owner, &[grant]).await, None);
    }
}

#[tokio::test]
async fn once_a_member_is_limited_newcomers_wait_for_a_persona() {
    let company = agency(Store::Sqlite).await;
    let owner = Client::new(&company.stage, &company.owner.access);
    let post = owner.send("POST /content", json!({ "text": "Rye", "persona_id": GYM })).await.id();
    let reads =
        async |who: &Desktop| Client::new(&company.stage, &who.access).get(&format!("/content/{post}")).await.status;
    let ben = company.signs_in("Ben").await.unwrap();
    assert_eq!(company.personas(&ben).await, Personas::All);
    company.grants(&ben, only(&[CAFE])).await;

    Directory::of(&company).await.adds("Dan").await;
    for user in ["Cleo", "Dan"] {
        let who = company.signs_in(user).await.unwrap();
        assert_eq!((company.personas(&who).await, reads(&who).await), (Personas::NONE, 404));
        company.grants(&who, only(&[GYM])).await;
        assert_eq!(reads(&company.signs_in(user).await.unwrap()).await, 200);
    }
    // an invitation is a decision, but not about somebody who only claims its address
    for user in ["Eve", "Finn"] {
        company.invites(user, "creator", false).await;
    }
    assert_eq!(company.personas(&company.signs_in("Finn").await.unwrap()).await, Personas::All);
    assert_eq!(company.personas(&company.signs_in_but("Eve", &unverified).await.unwrap()).await, Personas::NONE);
}

both!(personas_follow_the_claims_at_every_sign_in, |store| {
    let mut company = agency(store).await;
    company.edits(Profile::Okta, json!({ "persona_mappings": mappings() })).await;
    // an older program leaves them out
    company.edits(Profile::Okta, json!({ "role_mappings": [] })).await;
    let ben = company.signs_in("Ben").await.unwrap();
    assert_eq!(company.personas(&ben).await, Personas::NONE);
    for (chosen, groups, expected) in [
        (None, json!(["cafe", "gym"]), only(&[CAFE, GYM])),
        (None, json!(["gym"]), only(&[GYM])),
        (None, json!({ "unreadable": 1 }), only(&[GYM])),
        (None, json!(["gym", "heads"]), Personas::All),
        (None, json!([]), Personas::NONE),
        (Some(GYM), json!(["other"]), only(&[GYM])),
        (Some(GYM), json!(["cafe"]), only(&[CAFE])),
    ] {
        if let Some(persona) = chosen {
            company.grants(&ben, only(&[persona])).await;
        }
        company.signs_in_but("Ben", &|reply| reply.info["groups"] = groups.clone()).await.unwrap();
        assert_eq!(company.personas(&ben).await, expected, "{groups}");
    }
    is_logged(&company.stage, &company.owner, "personas_provisioned").await;
    let (org, ledger) = (ORG.parse().unwrap(), company.stage.app.ledger.store());
    ledger::replay(org, ledger.read(org).await.unwrap().as_mut(), domain::apply).await.unwrap();
});

both!(personas_follow_scim_groups_at_once, |store| {
    let mut company = agency(store).await;
    let directory = Directory::of(&company).await;
    for (value, personas) in
        [(" ", only(&[GYM])), ("gym", Personas::NONE), ("gym", only(&[PersonaId::new(Uuid::max())]))]
    {
        let wrong = json!({ "persona_mappings": [{ "value": value, "personas": personas }] });
        assert_eq!(company.asks("PATCH scim", Some(wrong)).await.1["field"], "persona_mappings");
    }
    company.asks("PATCH scim", Some(json!({ "persona_mappings": mappings() }))).await;
    assert_eq!(
        company.asks("PATCH scim", Some(json!({ "role_mappings": [] }))).await.1["persona_mappings"],
        mappings()
    );
    company.edits(Profile::Okta, json!({ "persona_mappings": mappings() })).await;
    let ids = [directory.adds("Ben").await, directory.adds("Ada").await, directory.adds("Eve").await];
    let group = async |name: &str| {
        let body = json!({ "displayName": name, "members": ids.each_ref().map(|id| json!({ "value": id })) });
        format!("Groups/{}", directory.send("POST Groups", body).await.id())
    };
    let cafe = group("Cafe").await;
    let ben = company.signs_in_but("Ben", &|reply| reply.info["groups"] = json!(["heads"])).await.unwrap();
    assert_eq!(company.personas(&ben).await, only(&[CAFE]), "SCIM goes before the claims");
    let eve = company.signs_in_but("Eve", &unverified).await.unwrap();
    let gym = group("Gym").await;
    for (who, expected) in [(&ben, only(&[CAFE, GYM])), (&eve, Personas::NONE), (&company.owner, Personas::All)] {
        assert_eq!(company.personas(who).await, expected);
    }

    directory.activates(&ids[0], false).await;
    directory.send(&format!("DELETE {cafe}"), Value::Null).await.is(204);
    directory.activates(&ids[0], true).await;
    assert_eq!(company.personas(&ben).await, only(&[GYM]));
    directory.patch(&gym, json!([{ "op": "remove", "path": format!("members[value eq {}]", ids[0]) }])).await.is(200);
    assert_eq!(company.personas(&ben).await, Personas::NONE);
    company.grants(&ben, only(&[CAFE])).await;
    directory.activates(&ids[0], true).await;
    assert_eq!(company.personas(&company.signs_in("Ben").await.unwrap()).await, only(&[CAFE]));
});

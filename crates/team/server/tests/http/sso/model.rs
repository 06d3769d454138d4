//! Seeded histories of invitations, removals, role changes and provider edits. After every step, nobody removed is back
//! uninvited, no sign-in has doubled a member, and an owner has a password. `SENDOFF_SEED=n` repeats one.

use std::collections::{BTreeMap, BTreeSet};

use domain::Mutation;
use domain::team::Role;
use serde_json::json;

use super::company::Company;
use super::profiles::{Profile, email};
use super::{adds, call};
use crate::both;
use crate::organisations::{ORG, accept};
use crate::stage::{Desktop, Device, Store};

/// Ada and Ben also have a password.
const USERS: [&str; 5] = ["Ada", "Ben", "Cleo", "Dan", "Vera"];
const SEEDS: u64 = 40;
const STEPS: usize = 70;

#[derive(Default)]
struct User {
    password: Option<String>,
    session: Option<Desktop>,
    code: Option<String>,
    /// Removed, and not invited since.
    barred: bool,
}

/// Runs one history, and adds what happened in it to `seen`.
async fn run(store: Store, seed: u64, seen: &mut BTreeSet<&'static str>) {
    let mut state = seed;
    let mut next = |below: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % below
    };
    let mut company = Company::new(store, Profile::ALL[next(8)]).await;
    let mut users: BTreeMap<&str, User> = USERS.into_iter().map(|name| (name, User::default())).collect();
    let (ben, password) = company.hires("Ben", "viewer").await;
    let with_password = [("Ada", company.owner.person.clone()), ("Ben", ben.person.clone())];
    users.insert("Ada", User { password: Some(company.owner_password.clone()), ..User::default() });
    users.insert("Ben", User { password: Some(password), session: Some(ben), ..User::default() });
    let (mut members, mut history) = (company.members().await, Vec::new());

    for done in 1..=STEPS {
        let (name, step) = (USERS[next(USERS.len())], next(20));
        history.push((name, step));
        let (user, full_name) = (users.get_mut(name).unwrap(), format!("{name} Baker"));
        let accounts: Vec<_> = members.iter().filter(|member| member["name"] == full_name).cloned().collect();
        let member = accounts.first().map(|member| member["id"].as_str().unwrap().parse().unwrap());
        let mut rejection = None;
        match (step, member, &user.session) {
            (0..=1, ..) => {
                let role = ["viewer", "creator", "approver", "owner"][next(4)];
                seen.extend(user.barred.then_some("a removed member is invited"));
                (user.code, user.barred) = (Some(company.invites(name, role, next(2) == 0).await), false);
            }
            (2..=3, None, Some(session)) => {
                drop(accept(&company.stage, session, user.code.as_deref().unwrap_or("")).await)
            }
            (4..=6, Some(person), _) => {
                rejection = company.pushes(&company.owner, &[Mutation::RemoveMember { person }]).await;
                user.barred = rejection.is_none();
            }
            (7..=10, Some(person), _) => {
                let role = if accounts[0]["role"] == "owner" { Role::Viewer } else { Role::Owner };
                rejection = company.pushes(&company.owner, &[Mutation::ChangeRole { person, role }]).await;
            }
            (11, ..) => company.edits(company.profile, json!({ "client_id": format!("client-{}", next(3)) })).await,
            (12, ..) => company.edits(Profile::ALL[next(8)], json!({ "default_role": "administrator" })).await,
            (13, ..) if next(2) == 0 => company.as_stored_by_0_2_0().await,
            (13, ..) => {
                assert_eq!(company.asks(&format!("DELETE identity-providers/{}", company.provider), None).await.0, 204);
                let settings = company.profile.settings(&company.scripted.origin);
                company.provider = adds(&company.stage, &company.owner, ORG, settings).await;
            }
            (14, None, Some(session)) if user.barred && user.password.is_none() => {
                call(&company.stage, session, "POST /me/erasure", Some(json!({}))).await;
            }
            _ => {
                seen.extend(user.barred.then_some("a removed member tries"));
                match company.signs_in(name).await {
                    Ok(session) => user.session = Some(session),
                    Err(page) => assert_eq!(page.status, 403, "seed {seed}: {}", page.body),
                }
            }
        }
        seen.extend((rejection.as_deref() == Some("last_password_owner")).then_some("the last password owner is kept"));

        let owners = company.stage.app.ledger.organisation(ORG.parse().unwrap()).await.unwrap().owners;
        let owner = with_password.iter().find(|(_, id)| owners.contains(&id.parse().unwrap()));
        let (owner, id) = owner.unwrap_or_else(|| panic!("seed {seed}: no owner has a password after {history:?}"));
        if *id != company.owner.person || done.is_multiple_of(suite::size(10, 1)) {
            let (password, laptop) = (users[owner].password.as_ref().unwrap(), company.owner.device);
            company.owner = Device::sign_in(laptop, &company.stage, &email(owner), password).await;
        }
        members = company.members().await;
        for (name, user) in &users {
            let count = members.iter().filter(|member| member["name"] == format!("{name} Baker")).count();
            assert!(
                count <= usize::from(!user.barred),
                "seed {seed}: {name} is a member {count} times after {history:?}"
            );
        }
        let is_member = members.iter().any(|member| member["name"] == full_name);
        seen.extend((member.is_none() && is_member).then_some("somebody joins"));
    }
}

both!(nobody_removed_gets_in_uninvited_and_an_owner_can_always_sign_in, |store| {
    let (mut seen, chosen) = (BTreeSet::new(), std::env::var("SENDOFF_SEED").ok().map(|seed| seed.parse().unwrap()));
    for seed in chosen.map_or(1..=SEEDS, |seed| seed..=seed) {
        run(store, seed, &mut seen).await;
        if seen.len() == 4 && seed >= suite::size(1, SEEDS) {
            break;
        }
    }
    assert!(chosen.is_some() || seen.len() == 4, "the histories only reached {seen:?}");
});

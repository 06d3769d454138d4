//! Why a post won't go out, and what its client said.

use std::collections::BTreeSet;

use domain::clearance::{Client, Obstacle, Obstacles, Standing};
use domain::document::Document;
use domain::document::client_decisions::{ClientDecisions, ClientState};
use domain::id::{DocumentId, PersonaId};
use domain::post::{Post, PostStatus};
use domain::team::Member;
use domain::{Key, Record};
use jiff::Timestamp;
use maud::{Html, html};

use super::frame;
use super::list::account;
use super::post_page::name;
use super::visit::Visit;
use crate::base::Result;
use crate::base::texts::current;

/// A post that its client stops keeps its status, so the badge can't follow that alone.
pub(super) fn badge(post: &Post, obstacles: &Obstacles) -> Html {
    let t = current().phone;
    match obstacles.of_post(post.id) {
        Some(Obstacle::ClientRejected { .. }) => html! { span.badge.bad { (t.client_rejected()) } },
        Some(Obstacle::ClientAwaited { .. }) => html! { span.badge.waiting { (t.client_awaited()) } },
        Some(Obstacle::OutsideDays(_)) => html! { span.badge.bad { (t.stopped()) } },
        _ => frame::badge(post.status),
    }
}

/// `None` where the post's status says as much.
fn sentence(obstacle: Obstacle, status: PostStatus) -> Option<&'static str> {
    let t = current().phone;
    match obstacle {
        Obstacle::ClientRejected { .. } => Some(t.stop_client_rejected()),
        Obstacle::ClientAwaited { .. } => Some(t.stop_client_awaited()),
        Obstacle::NotSignedOff | Obstacle::MergeUnread | Obstacle::ChangedAfterSignOff | Obstacle::Deleted => {
            (status != PostStatus::Draft).then(|| t.stop_unconfirmed())
        }
        Obstacle::Team(_) => (!status.is_in_review() && status != PostStatus::Held).then(|| t.stop_team()),
        Obstacle::Held => (status != PostStatus::Held).then(|| t.stop_held()),
        Obstacle::OutsideDays(_) => Some(t.stop_outside_days()),
    }
}

/// Each reason once, with its accounts unless it applies to all.
pub(super) fn reasons(post: &Post, obstacles: &Obstacles, known: &[Record]) -> Html {
    let mut reasons: Vec<(&str, Vec<String>)> = Vec::new();
    for target in &post.draft.targets {
        let Some(reason) = obstacles.of(post.id, target.account).and_then(|one| sentence(one, post.status)) else {
            continue;
        };
        let handle = match account(known, target.account) {
            Some(account) => format!("{} ({})", account.full_handle(), account.network.name()),
            None => current().phone.other_account().to_owned(),
        };
        match reasons.iter_mut().find(|(listed, _)| *listed == reason) {
            Some((_, handles)) => handles.push(handle),
            None => reasons.push((reason, vec![handle])),
        }
    }
    html! {
        @for (reason, handles) in &reasons {
            p.wrong {
                (reason)
                @if handles.len() < post.draft.targets.len() { " " (current().phone.stop_accounts(&handles.join(", "))) }
            }
        }
    }
}

/// Only of the clients that the member may see.
pub(super) async fn standings(visit: &Visit, post: &Post, known: &[Record]) -> Result<Vec<Standing>> {
    let accounts = post.draft.targets.iter().filter_map(|target| account(known, target.account));
    let clients: BTreeSet<PersonaId> = accounts.flat_map(|account| ClientDecisions::clients(post, account)).collect();
    let mut standings = Vec::new();
    for persona in visit.personas.iter().filter(|persona| clients.contains(&persona.id)) {
        let of_post = ClientDecisions::id_of(post.id, persona.id);
        let ids = Client::documents(persona.id).into_iter().chain([of_post]);
        let records = visit.records(&Vec::from_iter(ids.map(Key::Document))).await?;
        let client = Client::read(persona.id, Some(persona), |id| document(&records, id));
        let decisions = document(&records, of_post).and_then(Document::read::<ClientDecisions>);
        standings.push(client.standing(post, &decisions.map(|typed| typed.text).unwrap_or_default()));
    }
    Ok(standings)
}

fn document(records: &[Record], id: DocumentId) -> Option<&Document> {
    records.iter().find_map(|record| match record {
        Record::Document(document) if document.id == id => Some(document),
        _ => None,
    })
}

/// The client's approval, their rejections that still count, and who lifted one.
pub(super) fn answers(visit: &Visit, standings: &[Standing], members: &[Member]) -> Html {
    let t = current().phone;
    let mut entries: Vec<(Timestamp, Html)> = Vec::new();
    for standing in standings {
        for rejection in &standing.rejections {
            let verdict = frame::badge(PostStatus::ChangesRequested);
            entries.push(visit.entry(t.client(), rejection.at, false, &rejection.comment, &verdict));
        }
        if let Some(lift) = standing.shown_lift() {
            let is_own = lift.by == visit.caller.person();
            let verdict = html! { span.badge { (t.client_lifted()) } };
            entries.push(visit.entry(name(members, lift.by), lift.at, is_own, &lift.reason, &verdict));
        }
    }
    let is_approved = !standings.is_empty() && standings.iter().all(|one| one.state == ClientState::Approved);
    html! {
        @if is_approved { p.said { (t.client_approved()) } }
        @if !entries.is_empty() { (frame::history(entries)) }
    }
}

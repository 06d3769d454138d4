//! JSON that this program exported: what had not gone out yet comes back as it was, and with its time if nothing stood in its way.

use std::collections::BTreeMap;

use contract::import::{Layout, RowProblem};
use contract::{ApiError, BadInput};
use domain::account::Account;
use domain::id::{AccountId, MediaId, PersonaId, PostId};
use domain::media::{Media, MediaType};
use domain::mutation::When;
use domain::people::Persona;
use domain::post::{Draft, Post, PostStatus, Target};
use serde::Deserialize;

use super::clients::{ExportedClients, Rejected};
use super::files::{Files, Source};
use super::{Carried, Known, Plan, Planned, comes_as_draft, one_of, shortened};

/// What is read of it.
#[derive(Deserialize)]
struct Document {
    format: String,
    accounts: Vec<Account>,
    personas: Vec<Persona>,
    media: Vec<Media>,
    posts: Vec<Post>,
    #[serde(default)]
    documents: Vec<domain::document::Document>,
}

const FORMAT: &str = "sendoff/export/";

pub(super) fn read(text: &str, known: Known<'_>) -> Result<Plan, ApiError> {
    let document: Document =
        serde_json::from_str(text).map_err(|error| ApiError::from(BadInput::NoTable).with_detail(error.to_string()))?;
    if !document.format.starts_with(FORMAT) {
        return Err(BadInput::NoTable.into());
    }
    let accounts: BTreeMap<AccountId, Account> =
        document.accounts.into_iter().map(|account| (account.id, account)).collect();
    let personas: BTreeMap<PersonaId, Persona> =
        document.personas.into_iter().map(|persona| (persona.id, persona)).collect();
    let media: BTreeMap<MediaId, Media> = document.media.into_iter().map(|media| (media.id, media)).collect();
    let is_out = |post: &Post| matches!(post.status, PostStatus::Publishing | PostStatus::Published);
    // a repost or a follow-up names a post of the other workspace
    let is_wanted = |post: &Post| !is_out(post) && !post.deleted && post.id.is_standalone() && !post.draft.is_repost();
    let (posts, others): (Vec<Post>, Vec<Post>) = document.posts.into_iter().partition(is_wanted);
    let others: BTreeMap<PostId, Post> = others.into_iter().map(|post| (post.id, post)).collect();
    if posts.len() > tabular::ROWS_MAX {
        return Err(BadInput::ManyPosts.into());
    }
    let (mut files, mut rows) = (Files::new(), Vec::new());
    let clients = ExportedClients::read(&accounts, &personas, &document.documents);
    for post in posts {
        let stopping = clients.stopping(&post);
        let mut plan = post.draft.repost_plan();
        if let Some(plan) = &mut plan {
            plan.accounts.retain(|account| still_reposts(&post, *account, &others));
        }
        let Post { mut draft, schedule, held, status, .. } = post;
        if let Some(plan) = plan {
            let here =
                |id: &AccountId| Some((account_here(*id, &accounts, known.accounts).ok()?, accounts.get(id)?.network));
            draft.plan_reposts(&plan.accounts.iter().filter_map(here).collect::<Vec<_>>(), plan.minutes);
        }
        for id in draft.images() {
            let about = media.get(&id).cloned().map(Box::new);
            let kind = about.as_ref().map_or(MediaType::Jpeg, |media| media.kind);
            files.entry(id).or_insert(Source::Exported { kind, about });
        }
        let mut problems = Vec::new();
        let mut targets = Vec::new();
        for target in draft.targets {
            match account_here(target.account, &accounts, known.accounts) {
                Ok(account) => targets.push(Target { account, ..target }),
                Err(found) => problems.push(RowProblem::UnknownAccount { found }),
            }
        }
        let persona = match persona_here(draft.persona, &personas, known.personas) {
            Ok(persona) => persona,
            Err(found) => {
                problems.push(RowProblem::UnknownPersona { found });
                None
            }
        };
        let schedule = schedule.filter(|_| !held && !comes_as_draft(status) && stopping.is_empty());
        let when = schedule.map(|schedule| When { local: schedule.local, zone: schedule.zone, fold: schedule.fold });
        let rejection = stopping.into_iter().flat_map(|standing| standing.rejections).max_by_key(|one| one.at);
        let rejected = rejection.map(|rejection| Rejected { at: rejection.at, comment: rejection.comment });
        let row = Planned::new(0, Draft { targets, persona, ..draft }, when, problems, known.now);
        rows.push(Planned { rejected, ..row });
    }
    let here = |id| persona_here(Some(id), &personas, known.personas).ok().flatten();
    let carried = Carried::read(&media, &document.documents, here);
    Ok(Plan { rows, files, carried, ..Plan::empty(Layout::Sendoff) })
}

/// A scheduled post's plan outlasts a repost that the user deleted, unscheduled or held, so the repost itself decides.
fn still_reposts(post: &Post, account: AccountId, others: &BTreeMap<PostId, Post>) -> bool {
    if post.schedule.is_none() || !post.is_signed() {
        return true;
    }
    let waits = post.held || post.status != PostStatus::Scheduled;
    let mut reposts = post.deliveries.iter().filter_map(|source| others.get(&post.id.planned_repost(*source)));
    reposts.any(|repost| {
        let is_stopped = repost.deleted || repost.schedule.is_none() || (repost.held && !waits);
        !is_stopped && repost.draft.content_for(account).is_some()
    })
}

/// The same account of this profile, or the one that is called the same; else what it is called.
fn account_here(
    id: AccountId,
    there: &BTreeMap<AccountId, Account>,
    here: &BTreeMap<AccountId, Account>,
) -> Result<AccountId, String> {
    if here.get(&id).is_some_and(|account| !account.removed) {
        return Ok(id);
    }
    let there = there.get(&id).ok_or_else(String::new)?;
    let (network, handle) = (there.network, there.full_handle());
    let same = |account: &&Account| !account.removed && account.network == network && account.full_handle() == handle;
    here.values().find(same).map(|account| account.id).ok_or_else(|| shortened(&handle))
}

/// As [`account_here`].
fn persona_here(
    id: Option<PersonaId>,
    there: &BTreeMap<PersonaId, Persona>,
    here: &[Persona],
) -> Result<Option<PersonaId>, String> {
    let Some(id) = id else { return Ok(None) };
    if here.iter().any(|persona| persona.id == id && !persona.deleted) {
        return Ok(Some(id));
    }
    let name = there.get(&id).map(|persona| persona.text.name.trim()).unwrap_or_default();
    Ok(one_of(here, name)?.map(|persona| persona.id))
}

//! Publishing. The server never posts anything itself: it schedules the post and says which computer will send it.

use domain::account::Account;
use domain::api::ApiScope;
use domain::approval::Approval;
use domain::clearance::Obstacle;
use domain::id::PostId;
use domain::post::PostStatus;
use domain::{Key, Mutation, Record};
use http::StatusCode;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::access::Caller;
use crate::base::{App, Code, Error, Problem, Result};
use crate::usecases::content::view::ContentView;
use crate::usecases::content::{change, part_keys, read, when};
use crate::usecases::publishers;
use crate::usecases::shapes::{IfMatch, Time};
use crate::web::kit::{OptionalJson, Path};

#[derive(Debug, Default, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PublishRequest {
    /// Default: now.
    scheduled_at: Option<Time>,
    /// The IANA time zone that the app shows the time in. Default: UTC.
    timezone: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SenderKind {
    /// A computer that is always on.
    TeamPublisher,
    /// The member's computer that connected the account.
    Desktop,
    /// A person posts it on the network.
    Manual,
}

/// Who will publish to one platform identity.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct ContentSender {
    platform_identity_id: Uuid,
    kind: SenderKind,
    /// Of a team publisher.
    publisher_id: Option<Uuid>,
    name: String,
    /// `null` for manual posting, and if the server has never heard from that computer.
    online: Option<bool>,
    last_seen_at: Option<Time>,
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct PublishReply {
    #[serde(flatten)]
    content: ContentView,
    publishers: Vec<ContentSender>,
    /// What happens next, in words.
    message: String,
}

/// Publish content
///
/// Schedules it for now or for `scheduled_at`. If it needs approval, its status becomes `in_review` and it waits. `stopped_by` also says
/// if a client stops it. The reply says who will publish it and whether they are online. Follow its `status`, or use a webhook.
#[utoipa::path(post, path = "/content/{id}/publish", tag = "Content", request_body = Option<PublishRequest>, params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 202, body = PublishReply), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn publish_content(
    app: App,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    OptionalJson(asked): OptionalJson<PublishRequest>,
) -> Result<(StatusCode, axum::Json<PublishReply>)> {
    change(&app, &caller, id, &if_match, |loaded| {
        let post = &loaded.post;
        if post.status == PostStatus::Published {
            return Err(Error::with(Code::Conflict, "This content is already published."));
        }
        let zone = asked.timezone.as_deref().or(post.schedule.as_ref().map(|due| due.zone.as_str()));
        let when = when(asked.scheduled_at.map_or_else(|| app.clock.now(), |at| at.0), zone)?;
        let (read, seen) = (post.version, Some(post.seen()));
        Ok(vec![Mutation::SchedulePost { post: id, read, seen, when, keys: part_keys(&app)? }])
    })
    .await?;
    let loaded = read::load(&app, &caller, id).await?;
    let membership = caller.member_of(&app, loaded.org).await?;
    let seen = publishers::seen(&app, loaded.org).await?;
    let keys: Vec<Key> = loaded.post.draft.targets.iter().map(|target| Key::Account(target.account)).collect();
    let obstacles = loaded.obstacles(&app).await?;
    let mut sentences = Vec::from_iter(obstacles.of_post(id).map(|obstacle| waiting_for(obstacle).to_owned()));
    if membership.organisation.is_paused() {
        sentences
            .push("Publishing is paused, so nothing goes out until an owner or administrator resumes it.".to_owned());
    }
    let mut publishers = Vec::new();
    for record in membership.records(&app, &keys).await? {
        let Record::Account(account) = record else { continue };
        let assigned = membership.organisation.publisher_of(account.id);
        let (kind, name) = match assigned {
            _ if loaded.post.is_manual_for(&account) => (SenderKind::Manual, "A member"),
            Some(publisher) => (SenderKind::TeamPublisher, publisher.name.as_str()),
            None => (SenderKind::Desktop, "The computer that connected the account"),
        };
        let publisher_id = assigned.map(|publisher| publisher.id.uuid());
        let seen = seen.get(&publisher_id.unwrap_or(account.id.uuid())).filter(|_| kind != SenderKind::Manual);
        let sender = ContentSender {
            platform_identity_id: account.id.uuid(),
            kind,
            publisher_id,
            name: name.to_owned(),
            online: seen.map(|seen| seen.online),
            last_seen_at: seen.map(|seen| seen.at),
        };
        sentences.push(sender.sentence(&account, &caller, obstacles.of_client(id, account.id)));
        publishers.push(sender);
    }
    let reply =
        PublishReply { content: loaded.view_for(&caller, &obstacles), publishers, message: sentences.join(" ") };
    Ok((StatusCode::ACCEPTED, axum::Json(reply)))
}

const fn waiting_for(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::Deleted => "Something that it needs was deleted, so it won't be published as it is.",
        Obstacle::ClientRejected { .. } => "The client asked for changes.",
        Obstacle::NotSignedOff | Obstacle::MergeUnread | Obstacle::ChangedAfterSignOff => {
            "It has changed, and waits until someone publishes it again."
        }
        Obstacle::Team(Approval::ChangesRequested) => {
            "A reviewer requested changes, so it won't be published as it is."
        }
        Obstacle::Team(Approval::Rejected) => "A reviewer rejected it, so it won't be published as it is.",
        Obstacle::Team(Approval::Held) | Obstacle::Held => "It is on hold until someone resumes it in the app.",
        Obstacle::Team(_) => "It is waiting for approval.",
        Obstacle::OutsideDays(_) => "It isn't true on the day on which it would go out.",
        Obstacle::ClientAwaited { .. } => "It is waiting for the client's approval.",
    }
}

impl ContentSender {
    fn sentence(&self, account: &Account, caller: &Caller, of_client: Option<Obstacle>) -> String {
        let name = &self.name;
        let handle = if caller.has(ApiScope::IdentitiesRead) { account.full_handle() } else { account.id.to_string() };
        match self.online {
            _ if matches!(of_client, Some(Obstacle::ClientRejected { .. })) => format!(
                "It won't go to {handle} until the client approves a changed version, or a person lifts the stop in the app."
            ),
            _ if of_client.is_some() => format!("It won't go to {handle} until the client approves it."),
            _ if self.kind == SenderKind::Manual => format!("A member has to post it to {handle} manually."),
            _ if !account.can_publish() => format!("{handle} must be reconnected before anything is published there."),
            Some(true) => format!("{name} will publish it to {handle}."),
            Some(false) => format!("Nobody is online to publish to {handle}. {name} has to come online first."),
            None => format!("{name} publishes to {handle}, but isn't known to be online."),
        }
    }
}

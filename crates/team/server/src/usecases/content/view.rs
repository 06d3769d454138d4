//! A post as the API shows it.

use domain::approval::Verdict;
use domain::clearance::{Obstacle, Obstacles};
use domain::id::{OrganisationId, PersonaId};
use domain::job::{Job, JobState, Reason};
use domain::language::LanguageCode;
use domain::network::options::Options;
use domain::post::{Part, Post, PostStatus, Visibility};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::usecases::shapes::{ContentStatus, ContentVisibility, Time};

#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = Content)]
pub(crate) struct ContentView {
    id: Uuid,
    organization_id: Uuid,
    creator_id: Uuid,
    #[schema(value_type = ContentStatus)]
    status: PostStatus,
    /// Why it won't go out as it is, even if it is `scheduled`: `client_rejected`, `client_approval`, `team_approval`, `held`,
    /// `changed_after_sign_off`, `merge_unread` or `outside_days`. More may be added.
    stopped_by: Option<&'static str>,
    /// An internal name; it is never published.
    title: String,
    text: String,
    media: Vec<Attachment>,
    /// The posts that follow the first one.
    thread: Vec<ThreadPost>,
    first_comment: String,
    content_warning: String,
    #[schema(value_type = ContentVisibility)]
    visibility: Visibility,
    language: Option<&'static str>,
    labels: Vec<String>,
    /// Each network's own fields.
    #[schema(value_type = Object)]
    options: Options,
    persona_id: Option<Uuid>,
    platform_identity_ids: Vec<Uuid>,
    variants: Vec<Variant>,
    scheduled_at: Option<Time>,
    timezone: Option<String>,
    /// When it first appeared on a network.
    published_at: Option<Time>,
    /// One for each platform identity, once it is scheduled.
    deliveries: Vec<Delivery>,
    /// Each reviewer's latest decision.
    reviews: Vec<ContentReview>,
    /// Grows with every edit or new time. It is also the `ETag`.
    version: u32,
    created_at: Time,
    updated_at: Time,
}

#[derive(Debug, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Attachment {
    /// From `POST /media`.
    #[schema(value_type = String, pattern = "^[0-9a-f]{64}$")]
    pub id: domain::id::MediaId,
    /// Default: the file's own alt text.
    pub alt_text: Option<String>,
}

#[derive(Debug, Default, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct ThreadPost {
    pub text: String,
    pub media: Vec<Attachment>,
    /// The wait after the previous post.
    pub delay_seconds: u32,
}

/// A different text or different options for one platform identity.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Variant {
    platform_identity_id: Uuid,
    text: String,
    /// Only if they differ from the content's.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    options: Option<Options>,
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct Delivery {
    platform_identity_id: Uuid,
    /// `scheduled`, `held`, `publishing`, `published`, `your_turn`, `unsure`, `failed`, `missed` or `skipped`.
    status: &'static str,
    /// Absent if nothing stops this delivery.
    #[serde(skip_serializing_if = "Option::is_none")]
    stopped_by: Option<&'static str>,
    /// The post on the network.
    url: Option<String>,
    /// The network's id for it.
    remote_id: Option<String>,
    published_at: Option<Time>,
    /// Why it isn't published, such as `refused_by_network`, `not_approved` or `reconnect_needed`.
    error: Option<String>,
    /// The network's own explanation, if it gave one.
    error_detail: Option<String>,
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct ContentReview {
    member_id: Uuid,
    #[schema(value_type = String, example = "approve")]
    decision: Verdict,
    note: String,
    /// The version that they reviewed.
    version: u32,
    created_at: Time,
}

impl Delivery {
    pub(crate) fn with_obstacle(job: &Job, obstacles: &Obstacles) -> Option<Self> {
        Some(Self { stopped_by: obstacles.of(job.post, job.account).and_then(Obstacle::wire), ..Self::of(job)? })
    }

    /// `None` for a delivery that was called off.
    pub(crate) fn of(job: &Job) -> Option<Self> {
        let status = match job.state {
            JobState::Cancelled => return None,
            JobState::Scheduled | JobState::Claimed | JobState::Prepared => "scheduled",
            JobState::Sending | JobState::Reconciling => "publishing",
            JobState::Handed => "your_turn",
            JobState::Refused => "failed",
            other => other.wire(),
        };
        let published = job.state == JobState::Published;
        let reason: Option<&Reason> = job.reason.as_ref().filter(|_| !published);
        let reason = reason.and_then(|reason| serde_json::to_value(reason).ok());
        let said = |key: &str| Some(reason.as_ref()?.get(key)?.as_str()?.to_owned());
        let filled = |text: &String| (!text.is_empty()).then(|| text.clone());
        Some(Self {
            platform_identity_id: job.account.uuid(),
            status,
            stopped_by: None,
            url: job.remote().and_then(|remote| filled(&remote.url)),
            remote_id: job.remote().and_then(|remote| filled(&remote.id)),
            published_at: job.finished_at.filter(|_| published).map(Time),
            error: said("reason"),
            error_detail: said("detail"),
        })
    }
}

impl From<Part> for ThreadPost {
    fn from(part: Part) -> Self {
        let media = part.images.into_iter().map(|image| Attachment { id: image.media, alt_text: Some(image.alt) });
        Self { text: part.text, media: media.collect(), delay_seconds: part.wait_s }
    }
}

impl ContentView {
    /// Keeps the ids, statuses and times.
    pub(super) fn without_texts(mut self) -> Self {
        (self.title, self.text, self.first_comment, self.content_warning) = Default::default();
        (self.media, self.thread, self.labels, self.variants, self.options) = Default::default();
        self.reviews.iter_mut().for_each(|review| review.note.clear());
        self.deliveries.iter_mut().for_each(|delivery| delivery.error_detail = None);
        self
    }

    pub(crate) fn of(org: OrganisationId, post: Post, jobs: &[Job], obstacles: &Obstacles) -> Self {
        let deliveries: Vec<Delivery> = jobs.iter().filter_map(|job| Delivery::with_obstacle(job, obstacles)).collect();
        let reviews = post.votes().iter().map(|vote| ContentReview {
            member_id: vote.by.uuid(),
            decision: vote.verdict,
            note: vote.note.clone(),
            version: vote.version,
            created_at: Time(vote.at),
        });
        let reviews = reviews.collect();
        let draft = post.draft;
        let platform_identity_ids = draft.targets.iter().map(|target| target.account.uuid()).collect();
        let variants = draft.targets.into_iter().filter_map(|target| {
            let variant = target.variant?;
            let options = Some(variant.options).filter(|own| *own != draft.base.options);
            let text = variant.parts.into_iter().next()?.text;
            Some(Variant { platform_identity_id: target.account.uuid(), text, options })
        });
        let mut parts = draft.base.parts.into_iter().map(ThreadPost::from);
        let first = parts.next().unwrap_or_default();
        Self {
            id: post.id.uuid(),
            organization_id: org.uuid(),
            creator_id: post.author.uuid(),
            status: post.status,
            stopped_by: obstacles.of_post(post.id).and_then(Obstacle::wire),
            title: draft.title,
            text: first.text,
            media: first.media,
            thread: parts.collect(),
            first_comment: draft.base.first_comment,
            content_warning: draft.base.content_warning,
            visibility: draft.base.visibility,
            language: draft.base.language.map(LanguageCode::as_str),
            labels: draft.labels.into_iter().collect(),
            persona_id: draft.persona.map(PersonaId::uuid),
            platform_identity_ids,
            variants: variants.collect(),
            options: draft.base.options,
            scheduled_at: post.schedule.as_ref().map(|schedule| Time(schedule.at)),
            timezone: post.schedule.map(|schedule| schedule.zone),
            published_at: deliveries.iter().filter_map(|delivery| delivery.published_at).min_by_key(|time| time.0),
            deliveries,
            reviews,
            version: post.version,
            created_at: Time(post.created_at),
            updated_at: Time(post.updated_at),
        }
    }
}

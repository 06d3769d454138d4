//! Reads and writes planned drafts: each is a post, and a document beside it.

use std::collections::BTreeSet;

use assistant::lessons::current;
use contract::ApiError;
use contract::plan_warnings::LookedAt;
use contract::program::Language;
use domain::document::campaign::Campaign;
use domain::document::chosen_picture::ChosenPicture;
use domain::document::client_decisions::ClientDecisions;
use domain::document::draft_checks::{DraftChecks, Finding, Note};
use domain::document::planned_draft::{Format, PictureKind, PlannedDraft, Proposal, Topic};
use domain::document::post_story::PostStory;
use domain::document::post_wish::Rewrite;
use domain::document::reel::Reel;
use domain::document::reserved_draft::ReservedDraft;
use domain::document::{Document, Typed};
use domain::hash::ContentHash;
use domain::id::{AccountId, MediaId, PersonaId, PostId};
use domain::job::{DAY_S, plus};
use domain::mutation::When;
use domain::post::{Draft, Image, Post, PostStatus};
use domain::schedule::Schedule;
use domain::{Key, Mutation, Record, Reject};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_insights::best_times::format_label;
use jiff::Timestamp;
use jiff::civil::DateTime;

use super::reel;

const TIMES: &str = "SELECT DISTINCT data ->> '$.body.when.local' FROM document INDEXED BY planned_draft_by_time \
    WHERE type = 'planned_draft' AND deleted = 0 AND data ->> '$.body.persona' = ?1";

/// Every time that a persona has had a planned draft for.
#[derive(Debug, Clone, Default)]
pub(super) struct Times(BTreeSet<DateTime>);

impl Times {
    #[boxed::boxed]
    pub(super) async fn read(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        let rows = engine.store.bulk_query(TIMES, vec![persona.to_string().into()]).await.map_err(storage)?;
        Ok(Self(rows.iter().filter_map(|row| row.get::<String>(0).ok()?.parse().ok()).collect()))
    }

    /// Adds times that are about to get a draft.
    pub(super) fn extend(&mut self, times: impl IntoIterator<Item = DateTime>) {
        self.0.extend(times);
    }

    /// The variation of a card at this time. It counts the earlier times, so neighbours differ and a slot keeps its own.
    pub(super) fn variation(&self, time: DateTime) -> u16 {
        u16::try_from(self.0.range(..time).count() % usize::from(u16::MAX)).unwrap_or_default()
    }
}

#[derive(Debug, Clone)]
pub(super) struct Entry {
    pub planned: PlannedDraft,
    pub planned_at: Timestamp,
    pub persona: PersonaId,
    pub time: Schedule,
    pub post: Post,
    /// The one that the draft is, or was edited from.
    pub proposal: Proposal,
    /// The user gave it another design or photo, which is no edit of its words.
    pub has_chosen_picture: bool,
    /// It was sent to the client, whatever they answered.
    pub was_sent: bool,
    /// Somebody commented on it, or restored it from the trash.
    reserved: Option<ReservedDraft>,
    /// Somebody gave it another title or a label, which is no edit of the post either.
    pub is_renamed: bool,
    /// About any of its proposals.
    pub notes: Vec<Note>,
    own_photos: Vec<Image>,
    /// The one whose video it shows.
    pub reel: Option<Reel>,
    /// The post that it is the Story of.
    pub story_of: Option<PostId>,
}

impl Entry {
    /// `None` if the post was given to another persona.
    fn new(document: Typed<PlannedDraft>, post: Post) -> Option<Self> {
        let planned = document.text;
        Some(Self {
            planned_at: document.created_at,
            persona: planned.persona.filter(|persona| post.draft.persona == Some(*persona))?,
            time: planned.time()?,
            proposal: current(&planned.proposals, &post.draft)?.clone(),
            planned,
            post,
            has_chosen_picture: false,
            was_sent: false,
            reserved: None,
            is_renamed: false,
            notes: Vec::new(),
            own_photos: Vec::new(),
            reel: None,
            story_of: None,
        })
    }

    pub(super) fn is_open(&self) -> bool {
        !self.post.deleted && self.post.status == PostStatus::Draft && self.post.schedule.is_none()
    }

    /// A Story takes no slot, and doesn't count towards the posts a week.
    pub(super) fn is_story(&self) -> bool {
        self.post.draft.is_story()
    }

    pub(super) const fn is_discarded(&self) -> bool {
        self.post.deleted && self.post.schedule.is_none()
    }

    /// Its words, pictures or accounts are no longer the proposed ones.
    pub(super) fn is_changed(&self) -> bool {
        self.proposal.hash != Proposal::hash_of(&self.post.draft)
    }

    /// It is changed by more than added accounts. Those are the last of its targets, and have no text of their own.
    pub(super) fn is_edited(&self) -> bool {
        let mut draft = self.post.draft.clone();
        while self.proposal.hash != Proposal::hash_of(&draft) {
            if draft.targets.pop_if(|last| last.variant.is_none()).is_none() {
                return true;
            }
        }
        false
    }

    /// It was sent to the client, commented on, restored or once scheduled.
    pub(super) const fn is_reserved(&self) -> bool {
        self.was_sent || self.reserved.is_some() || !self.post.deliveries.is_empty()
    }

    /// What is known about its proposal beyond the problems.
    pub(super) fn findings(&self) -> impl Iterator<Item = &Finding> {
        let proposal = ChosenPicture::text_of(&self.proposal);
        self.notes.iter().filter(move |note| note.proposal == proposal).map(|note| &note.finding)
    }

    /// A writer wrote it, and it has had no last look.
    pub(super) fn is_unread(&self) -> bool {
        !self.proposal.model.is_empty() && self.last_look().is_none()
    }

    pub(super) fn last_look(&self) -> Option<LookedAt> {
        let has = |wanted: Finding| self.findings().any(|finding| *finding == wanted);
        has(Finding::Read).then(|| if has(Finding::Seen) { LookedAt::WordsAndPictures } else { LookedAt::Words })
    }

    pub(super) fn was_stopped_for_review(&self) -> bool {
        self.findings().any(|finding| *finding == Finding::ReviewGone { was_scheduled: true })
    }

    /// It is a rewrite that a person asked for.
    pub(super) fn is_wished(&self) -> bool {
        self.findings().any(|finding| *finding == Finding::Wished)
    }

    /// As it would be once the rewrite has replaced it.
    pub(super) fn with_rewrite(&self, rewrite: &Rewrite) -> Self {
        let mut entry = Self { proposal: rewrite.proposal.clone(), ..self.clone() };
        entry.post.draft.clone_from(&rewrite.draft);
        entry.planned.kept = false;
        let proposal = ChosenPicture::text_of(&rewrite.proposal);
        entry.notes.extend(rewrite.findings.iter().cloned().map(|finding| Note { proposal, finding }));
        entry
    }

    /// Nobody has kept, reserved, changed, renamed or discarded it, chosen its picture or settled one of its warnings.
    pub(super) fn is_untouched(&self) -> bool {
        let is_changed = self.is_changed() || self.has_chosen_picture || self.is_renamed || self.is_wished();
        let is_settled = self.findings().any(|finding| matches!(finding, Finding::Confirmed { .. }));
        self.is_open() && !self.planned.kept && !is_changed && !is_settled && !self.is_reserved()
    }

    pub(super) fn is_unwritten(&self) -> bool {
        self.is_untouched() && self.proposal.model.is_empty() && !self.is_story()
    }

    /// What the user handed in for it, after what it answers or is a part of. A writer may polish that, but not replace it.
    pub(super) fn own_words(&self) -> Option<Topic> {
        let current = Some(&self.proposal.topic).filter(|topic| topic.is_own())?;
        // the list may also have a colleague's words, which lost this slot
        let is_its_source = |topic: &&Topic| {
            let is_quoted = |line: &str| topic.source.text.contains(line) || topic.origin.contains(line);
            topic.is_own() && topic.origin == current.origin && current.source.text.lines().any(is_quoted)
        };
        let mut topics = self.planned.proposals.iter().map(|one| &one.topic);
        let mut topic = topics.find(is_its_source).unwrap_or(current).clone();
        topic.source.text = format!("{}\n{}", topic.origin, topic.source.text).trim().to_owned();
        topic.reason = topic.reason.lines().next().unwrap_or_default().to_owned();
        Some(topic)
    }

    /// The photos that belong to its [own words](Self::own_words), until it is published.
    pub(super) fn own_photos(&self) -> &[Image] {
        &self.own_photos
    }

    /// Those of the account that has the most, in order. A Reel stands for those that it replaced.
    pub(super) fn images(&self) -> &[Image] {
        let draft = &self.post.draft;
        let contents = draft.targets.iter().filter_map(|target| target.variant.as_ref()).chain([&draft.base]);
        let most = contents.filter_map(|content| content.parts.first()).max_by_key(|part| part.images.len());
        let replaced = self.reel.as_ref().map(|reel| &reel.replaced);
        replaced.or(most.map(|part| &part.images)).map_or(&[], Vec::as_slice)
    }

    /// The files of its [images](Self::images).
    pub(super) fn pictures(&self) -> Vec<MediaId> {
        self.images().iter().map(|image| image.media).collect()
    }

    pub(super) fn when(&self) -> When {
        When { local: self.time.local, zone: self.time.zone.clone(), fold: self.time.fold }
    }

    pub(super) fn accounts(&self) -> Vec<AccountId> {
        self.post.draft.targets.iter().map(|target| target.account).collect()
    }

    /// The same as [`Post::seen`] will be once it is scheduled.
    pub(super) fn seen(&self) -> ContentHash {
        ContentHash::of_seen(&self.post.draft, Some(self.time.at))
    }

    /// Saves a change of the document, and returns its undo.
    pub(super) async fn save(&self, engine: &Engine, changed: PlannedDraft) -> Result<Option<u64>, ApiError> {
        let id = PlannedDraft::id(self.post.id);
        Ok(engine.save_document(Some(id), &changed, Some(&self.planned)).await?.1)
    }

    /// Saves a change that is no edit, such as another account. Returns each step's undo, oldest first.
    #[boxed::boxed]
    pub(super) async fn adjust(&self, engine: &Engine, draft: Draft) -> Result<Vec<u64>, ApiError> {
        let mut undo = Vec::new();
        if !self.is_edited() {
            // as a proposal, it still counts as the plan's own words
            let mut planned = self.planned.clone();
            planned.proposals.push(Proposal { hash: Proposal::hash_of(&draft), ..self.proposal.clone() });
            undo.extend(self.save(engine, planned).await?);
        }
        let edit = Mutation::EditDraft { post: self.post.id, read: self.post.version, draft, since: None };
        undo.extend(engine.mutate(edit).await?.undo());
        Ok(undo)
    }

    /// Call it before the draft is changed: a proposal that no draft became does no harm.
    pub(super) async fn propose(&self, engine: &Engine, proposal: Proposal) -> Result<(), ApiError> {
        let mut planned = PlannedDraft { kept: false, ..self.planned.clone() };
        planned.proposals.retain(|earlier| *earlier != proposal);
        planned.proposals.push(proposal);
        self.save(engine, planned).await.map(drop)
    }
}

/// Whether its title or one of its labels isn't the plan's own.
#[boxed::boxed]
async fn is_renamed(engine: &Engine, entry: &Entry) -> Result<bool, ApiError> {
    let draft = &entry.post.draft;
    let topic = &entry.proposal.topic;
    let mut planned = vec![agent_tools::MARK.to_owned()];
    if let Some(idea) = topic.idea
        && let Some(Record::Idea(idea)) = engine.store.record(Key::Idea(idea)).await.map_err(storage)?
    {
        planned.extend(idea.text.tags);
    }
    if let Some(campaign) = topic.campaign {
        planned.extend(engine.document::<Campaign>(campaign).await?.map(|campaign| campaign.text.label));
    }
    let has_own_label = draft.labels.iter().any(|label| !planned.contains(label) && !is_format(label));
    Ok(has_own_label || draft.title != topic.source.title)
}

/// Its images, with each card's photo in its place, if the owner handed them in.
#[boxed::boxed]
pub(super) async fn own_photos_of(engine: &Engine, entry: &Entry) -> Result<Vec<Image>, ApiError> {
    if !entry.proposal.topic.is_own() || entry.proposal.picture != Some(PictureKind::Photo) {
        return Ok(Vec::new());
    }
    let mut images = entry.images().to_vec();
    let files = BTreeSet::from_iter(images.iter().map(|image| image.media));
    for found in engine_cards::cards_shown_by(engine, &files).await? {
        for (file, slide) in found.shown {
            let photo = found.card.text.slides.get(slide).and_then(|slide| slide.photo);
            if let Some((image, media)) = images.iter_mut().find(|image| image.media == file).zip(photo) {
                *image = Image { media, alt: String::new() };
            }
        }
    }
    Ok(images)
}

/// A colleague may plan in another language.
fn is_format(label: &str) -> bool {
    Language::all().any(|language| Format::ALL.iter().any(|format| format_label(language, *format) == label))
}

async fn with_posts(engine: &Engine, documents: Vec<Typed<PlannedDraft>>) -> Result<Vec<Entry>, ApiError> {
    let ids: Vec<PostId> = documents.iter().filter_map(|document| document.text.post).collect();
    let mut posts = engine.store.posts(&ids).await.map_err(storage)?;
    let entry = |document: Typed<PlannedDraft>| {
        let post = posts.remove(&document.text.post?)?;
        Entry::new(document, post)
    };
    let mut entries: Vec<Entry> = documents.into_iter().filter_map(entry).collect();
    let files = Vec::from_iter(entries.iter().flat_map(|entry| entry.post.draft.images()));
    let reels = reel::with_files(engine, &files).await?;
    for entry in &mut entries {
        let shown = entry.post.draft.images();
        entry.reel = reels.iter().find(|reel| reel.video.is_some_and(|video| shown.contains(&video))).cloned();
        if entry.post.status != PostStatus::Published {
            entry.own_photos = own_photos_of(engine, entry).await?;
        }
        if entry.is_story() {
            let link = engine.document::<PostStory>(PostStory::id_of(entry.post.id)).await?;
            entry.story_of = link.and_then(|link| link.text.post);
        }
        if entry.is_open() {
            entry.is_renamed = is_renamed(engine, entry).await?;
        }
    }
    add_marks(engine, &mut entries).await?;
    Ok(entries)
}

/// Reads the documents beside the unpublished ones, with one query for each type.
#[boxed::boxed]
async fn add_marks(engine: &Engine, entries: &mut [Entry]) -> Result<(), ApiError> {
    let mut open = Vec::from_iter(entries.iter_mut().filter(|entry| entry.is_open()));
    let picture_ids = Vec::from_iter(open.iter().map(|entry| ChosenPicture::id_of(entry.post.id)));
    let decision_ids = Vec::from_iter(open.iter().map(|entry| ClientDecisions::id_of(entry.post.id, entry.persona)));
    let reserved_ids = Vec::from_iter(open.iter().map(|entry| ReservedDraft::id_of(entry.post.id)));
    let pictures = engine.documents_by_id::<ChosenPicture>(&picture_ids).await?;
    let decisions = engine.documents_by_id::<ClientDecisions>(&decision_ids).await?;
    let mut reserved = engine.documents_by_id::<ReservedDraft>(&reserved_ids).await?;
    for (entry, id) in open.iter_mut().zip(&picture_ids) {
        entry.has_chosen_picture =
            pictures.get(id).is_some_and(|one| engine_cards::is_chosen_for(one, &entry.proposal));
    }
    for (entry, id) in open.iter_mut().zip(&decision_ids) {
        entry.was_sent = decisions.get(id).is_some_and(|one| !one.entries.is_empty());
    }
    for (entry, id) in open.into_iter().zip(&reserved_ids) {
        entry.reserved = reserved.remove(id);
    }

    let unpublished = Vec::from_iter(
        entries.iter_mut().filter(|entry| !entry.post.deleted && entry.post.status != PostStatus::Published),
    );
    let check_ids = Vec::from_iter(unpublished.iter().map(|entry| DraftChecks::id_of(entry.post.id)));
    let mut checks = engine.documents_by_id::<DraftChecks>(&check_ids).await?;
    for (entry, id) in unpublished.into_iter().zip(&check_ids) {
        entry.notes = checks.remove(id).map(|one| one.notes).unwrap_or_default();
    }
    Ok(())
}

/// Those that are planned for this day or later, by time, whatever became of them. A post's Story is left out: it only
/// repeats that post, and follows it.
pub(super) async fn since(
    engine: &Engine,
    persona: Option<PersonaId>,
    from: Timestamp,
) -> Result<Vec<Entry>, ApiError> {
    let mut entries = all_since(engine, persona, from).await?;
    entries.retain(|entry| entry.story_of.is_none());
    Ok(entries)
}

#[boxed::boxed]
async fn all_since(engine: &Engine, persona: Option<PersonaId>, from: Timestamp) -> Result<Vec<Entry>, ApiError> {
    let day = from.to_zoned_datetime(jiff::tz::TimeZone::UTC).date();
    let stored = engine.store.planned_drafts(persona, day).await.map_err(storage)?;
    let mut entries = with_posts(engine, stored.iter().filter_map(Document::read).collect()).await?;
    entries.sort_by_key(|entry| (entry.time.at, entry.post.id));
    Ok(entries)
}

/// Those that are planned for the past week or later, whatever became of them.
pub(super) async fn recent(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<Entry>, ApiError> {
    all_since(engine, persona, plus(engine.now(), -7 * DAY_S)).await
}

/// Those that the plan shows. One whose time has passed stays for another week.
pub(super) async fn listed(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<Entry>, ApiError> {
    let mut entries = recent(engine, persona).await?;
    entries.retain(Entry::is_open);
    Ok(entries)
}

/// Those of the `posts` that aren't in the trash, in the order of their times.
pub(super) async fn by_time(engine: &Engine, persona: PersonaId, posts: &[PostId]) -> Result<Vec<PostId>, ApiError> {
    let entries = since(engine, Some(persona), plus(engine.now(), -DAY_S)).await?;
    let present = entries.iter().filter(|entry| !entry.post.deleted).map(|entry| entry.post.id);
    Ok(present.filter(|post| posts.contains(post)).collect())
}

#[boxed::boxed]
pub(super) async fn find(engine: &Engine, post: PostId) -> Result<Option<Entry>, ApiError> {
    let document = engine.document::<PlannedDraft>(PlannedDraft::id(post)).await?;
    Ok(with_posts(engine, Vec::from_iter(document)).await?.pop())
}

/// Fails unless it is a planned draft that is neither scheduled nor discarded.
pub(super) async fn open(engine: &Engine, post: PostId) -> Result<Entry, ApiError> {
    Ok(find(engine, post).await?.filter(Entry::is_open).ok_or(Reject::NotFound)?)
}

/// The id that every computer gives the next draft of this slot.
pub(super) async fn next_id(engine: &Engine, persona: PersonaId, at: Timestamp) -> Result<PostId, ApiError> {
    let mut round = 0;
    loop {
        let post = PostId::for_slot(persona, at, round);
        if engine.store.posts(&[post]).await.map_err(storage)?.is_empty() {
            return Ok(post);
        }
        round += 1;
    }
}

/// Stores a new planned draft, and returns its undo. `None` if another process was first.
#[boxed::boxed]
pub(super) async fn add(
    engine: &Engine,
    post: PostId,
    when: When,
    (draft, proposal): (Draft, Proposal),
) -> Result<Option<Option<u64>>, ApiError> {
    let idea = proposal.topic.idea;
    // as an edit of an empty list, it merges with what another computer has planned for this slot
    let base = PlannedDraft { persona: draft.persona, post: Some(post), when: Some(when), ..PlannedDraft::default() };
    let planned = PlannedDraft { proposals: vec![proposal], ..base.clone() };
    engine.save_document(Some(PlannedDraft::id(post)), &planned, Some(&base)).await?;
    let mutation = match idea {
        Some(idea) => Mutation::DraftIdea { idea, post, draft },
        None => Mutation::CreatePost { post, draft },
    };
    match engine.mutate(mutation).await {
        Err(error) if error.reject.as_deref() == Some(&Reject::Exists) => Ok(None),
        done => done.map(|done| Some(done.undo())),
    }
}

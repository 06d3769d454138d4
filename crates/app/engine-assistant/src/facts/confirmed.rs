//! "This is true" and a planned post's own quotation settle a contradiction in one post, wherever that post is checked.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use assistant::lessons::current;
use assistant::week::recheck::{overlap, shows, words_of};
use contract::ApiError;
use contract::facts::{Contradiction, ContradictionKind};
use domain::document::draft_checks::{DraftChecks, Finding};
use domain::document::fact::Fact;
use domain::document::news::News;
use domain::document::planned_draft::{PlannedDraft, Proposal};
use domain::document::{Document, Typed};
use domain::id::{MediaId, PersonaId, PostId};
use domain::post::Draft;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::Timestamp;
use jiff::civil::Date;

use super::{fact_conflicts_on, stored};

/// Most drafts have notes, and few have one about a contradiction.
const WITH_CONTRADICTIONS: &str = "SELECT data FROM document WHERE type = 'draft_checks' AND deleted = 0 \
    AND data ->> '$.body.persona' = ?1 AND EXISTS (SELECT 1 FROM json_each(data, '$.body.notes') note \
    WHERE note.value ->> '$.finding.against' IS NOT NULL)";
const UNPUBLISHED_PLANS: &str = "SELECT data FROM document WHERE type = 'planned_draft' AND deleted = 0 \
    AND data ->> '$.body.persona' = ?1 AND EXISTS (SELECT 1 FROM post \
    WHERE post.id = document.data ->> '$.body.post' AND post.deleted = 0 AND post.status != 'published')";

/// Whether the finding confirms these words against this very fact. A claim to avoid may well be true, so it stays.
pub fn settles(finding: &Finding, found: &Contradiction) -> bool {
    let Finding::Confirmed { words, against: Some(against) } = finding else { return false };
    found.kind != ContradictionKind::Avoid && *against == found.expected && shows(words, &found.found)
}

/// What a planned post was written from.
#[derive(Debug)]
pub struct Quotation {
    proposal: Proposal,
    planned_at: Timestamp,
    /// As it is now.
    caption: String,
}

impl Quotation {
    pub fn new(proposal: &Proposal, planned_at: Timestamp, draft: &Draft) -> Self {
        Self { proposal: proposal.clone(), planned_at, caption: draft.base.words() }
    }

    /// The facts' index only guesses what a statement is about, so the post's own source comes first.
    pub fn excuses(&self, found: &Contradiction, facts: &[Typed<Fact>]) -> bool {
        self.agrees(found) && !self.is_outranked(found, facts)
    }

    /// Whether it has the words, and the checks found them in their place.
    fn agrees(&self, found: &Contradiction) -> bool {
        let proposal = &self.proposal;
        let is_proposed = proposal.text.contains(&found.statement) || !self.caption.contains(&found.statement);
        found.kind != ContradictionKind::Avoid
            && found.change.is_none()
            && is_proposed
            && shows(&proposal.topic.source.text, &found.found)
            && !proposal.problems.iter().filter_map(words_of).any(|words| overlap(words, &found.found))
    }

    /// News outranks it, and so does a fact that was changed after the post was planned, or one that is all that is left.
    fn is_outranked(&self, found: &Contradiction, facts: &[Typed<Fact>]) -> bool {
        let is_older = |fact: &Typed<Fact>| {
            fact.id == found.passage.fact && fact.updated_at <= self.planned_at && News::of(&fact.text).is_none()
        };
        let mut lines = self.proposal.topic.source.text.lines().filter(|line| shows(line, &found.found));
        let is_given = |line: &str| facts.iter().any(|fact| fact.text.text.contains(line));
        !facts.iter().any(is_older) || !lines.any(is_given)
    }
}

fn document(row: &store::bulk::Row) -> Option<Document> {
    serde_json::from_str(&row.get::<String>(0).ok()?).ok()
}

/// Of a persona's planned posts that are still to go out.
#[boxed::boxed]
async fn quotations(engine: &Engine, persona: PersonaId) -> Result<BTreeMap<PostId, Quotation>, ApiError> {
    let rows = engine.store.bulk_query(UNPUBLISHED_PLANS, vec![persona.to_string().into()]).await.map_err(storage)?;
    let plans: Vec<Typed<PlannedDraft>> = rows.iter().filter_map(|row| document(row)?.read()).collect();
    let ids: Vec<PostId> = plans.iter().filter_map(|plan| plan.text.post).collect();
    let posts = engine.store.posts(&ids).await.map_err(storage)?;
    let quotation = |plan: &Typed<PlannedDraft>| {
        let post = posts.get(&plan.text.post?)?;
        let proposal = current(&plan.text.proposals, &post.draft)?;
        Some((post.id, Quotation::new(proposal, plan.created_at, &post.draft)))
    };
    Ok(plans.iter().filter_map(quotation).collect())
}

/// Checks any number of posts, and reads each persona's confirmations at most once. It must not outlast a command.
#[derive(Debug, Default)]
pub struct Confirmations(BTreeMap<PersonaId, Confirmed>);

impl Confirmations {
    /// As [`fact_conflicts_on`], without what is settled in this post.
    pub async fn unconfirmed_conflicts(
        &mut self,
        engine: &Engine,
        (persona, post): (PersonaId, PostId),
        text: &str,
        day: Date,
    ) -> Result<Vec<Contradiction>, ApiError> {
        let mut found = fact_conflicts_on(engine, persona, text, day).await?;
        if !found.is_empty() {
            let confirmed = match self.0.entry(persona) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(unread) => unread.insert(Confirmed::read(engine, persona).await?),
            };
            confirmed.settle(post, &mut found);
        }
        Ok(found)
    }
}

/// What people have confirmed in a persona's posts, and what those posts quote.
#[derive(Debug, Default)]
pub(super) struct Confirmed {
    findings: BTreeMap<PostId, Vec<Finding>>,
    quotations: BTreeMap<PostId, Quotation>,
    facts: Vec<Typed<Fact>>,
}

impl Confirmed {
    #[boxed::boxed]
    pub(super) async fn read(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        let values = vec![persona.to_string().into()];
        let rows = engine.store.bulk_query(WITH_CONTRADICTIONS, values).await.map_err(storage)?;
        let read = |row: &store::bulk::Row| {
            let DraftChecks { post, notes, .. } = document(row)?.read::<DraftChecks>()?.text;
            Some((post?, notes.into_iter().map(|note| note.finding).collect()))
        };
        let findings = rows.iter().filter_map(read).collect();
        let quotations = quotations(engine, persona).await?;
        let facts = if quotations.is_empty() { Vec::new() } else { stored(engine, persona).await? };
        Ok(Self { findings, quotations, facts })
    }

    /// Removes what is settled in this post.
    pub(super) fn settle(&self, post: PostId, found: &mut Vec<Contradiction>) {
        let findings = self.findings.get(&post).map_or(&[][..], Vec::as_slice);
        found.retain(|one| !findings.iter().any(|finding| settles(finding, one)));
        if let Some(quotation) = self.quotations.get(&post) {
            found.retain(|one| !quotation.excuses(one, &self.facts));
        }
    }

    /// These posts with their pictures.
    pub(super) async fn pictures(&self, engine: &Engine) -> Result<Vec<(PostId, BTreeSet<MediaId>)>, ApiError> {
        let ids = Vec::from_iter(self.findings.keys().chain(self.quotations.keys()).copied());
        let posts = engine.store.posts(&ids).await.map_err(storage)?.into_values();
        Ok(posts.filter(|post| !post.deleted).map(|post| (post.id, post.draft.images())).collect())
    }
}

//! Gathers the topics that a persona could post about, and what it has posted lately.

use assistant::by_rules::{FactText, Recent, choose, related, topics_of_facts};
use assistant::shortened;
use assistant::topics::{Candidate, SoldOut, last_day};
use contract::ApiError;
use contract::analytics::Filter;
use contract::assistant::Source;
use contract::ideas::{GetIdeas, ListDatedIdeas};
use contract::recommendations::Subject;
use contract::week_plan::{Topic, TopicKind};
use domain::document::audience::Audience;
use domain::document::campaign::Campaign;
use domain::document::fact::{Fact, FactKind};
use domain::document::website::Website;
use domain::document::{Type, Typed};
use domain::id::DocumentId;
use domain::job::plus;
use domain::post::{Card, Draft};
use engine_assistant::ai::topics;
use engine_assistant::facts::news::{CurrentNews, business_name};
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_insights::recommendations::results::good_posts;
use engine_metrics::query::post_results;
use jiff::ToSpan as _;
use jiff::civil::{Date, DateTime};

use super::{DAY_S, HISTORY_S, Planner, REST_S};

/// A discarded topic isn't proposed again for this long.
pub(super) const DISCARDED_REST_S: i64 = 60 * DAY_S;
/// A campaign gets a post in each of its weeks.
const CAMPAIGN_REST_S: i64 = 3 * DAY_S;
/// What a topic loses for having had a post, however long ago.
const USED_PENALTY: i32 = 40;
const TREND_DAYS: i64 = 3;
const TOP_POSTS_MAX: usize = 5;
const COLLECTED_MAX: u32 = 200;
/// A text's language is told from its longest lines.
const LINES_MAX: usize = 12;

async fn facts(call: &Call) -> Result<Vec<Typed<Fact>>, ApiError> {
    let Some(persona) = call.persona() else { return Ok(Vec::new()) };
    let stored = call.engine.store.documents_of(Type::Fact.wire(), persona).await.map_err(storage)?;
    Ok(stored.iter().filter_map(|document| document.read()).collect())
}

/// Sentences tell it better than headings and the names of dishes.
pub(super) fn language_of(text: &str) -> Option<String> {
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_by_key(|line| std::cmp::Reverse(line.len()));
    lines.truncate(LINES_MAX);
    networks::language::detect(&lines.join("\n")).map(|code| code.as_str().to_owned())
}

/// The audience's, unless the persona's facts are all in others.
pub(crate) async fn language(call: &Call, audiences: &[Audience]) -> Result<String, ApiError> {
    let facts = facts(call).await?;
    let found: Vec<String> = facts.iter().take(5).filter_map(|fact| language_of(&fact.text.text)).collect();
    let of_audience = audiences.iter().filter_map(|one| one.language.split('-').next()).find(|code| !code.is_empty());
    let spoken = of_audience.filter(|code| found.is_empty() || found.iter().any(|one| one == code));
    let most_used = found.iter().rev().max_by_key(|code| found.iter().filter(|one| one == code).count());
    Ok(spoken.or(most_used.map(String::as_str)).unwrap_or("en").to_owned())
}

pub(super) fn campaign_topic(engine: &Engine, id: DocumentId, campaign: Campaign) -> Topic {
    let reason = engine.texts().week_plan.reason_campaign(&campaign.name);
    let source = Source { title: campaign.name, text: campaign.brief, link: String::new() };
    Topic { campaign: Some(id), ..to_write(TopicKind::Campaign, source, reason) }
}

/// A topic whose words are no post yet. Its texts are cut to what is stored.
pub(super) fn to_write(kind: TopicKind, Source { title, text, link }: Source, reason: impl Into<String>) -> Topic {
    let is_link = (link.starts_with("https://") || link.starts_with("http://"))
        && link.len() <= Card::URL_MAX
        && !link.contains(char::is_whitespace);
    let link = if is_link { link } else { String::new() };
    let (title, text) = (shortened(&title, Draft::TITLE_MAX), text.chars().take(Topic::TEXT_MAX).collect());
    let source = Source { title, text, link: link.clone() };
    Topic { kind, source, url: link, reason: reason.into(), needs_writing: true, ..Topic::default() }
}

/// A topic that news contradicts on `day` waits until the news is over.
fn postpone_contradicted(topics: &mut [Candidate], news: &CurrentNews, day: Date) {
    for reading in news.0.iter().map(|item| &item.reading) {
        for Candidate { topic, first, .. } in &mut *topics {
            let text = format!("{}\n{}", topic.source.title, topic.source.text);
            if !reading.conflicts(&text, day).is_empty() {
                *first = (*first).max(reading.news.item.days.until.and_then(|until| until.tomorrow().ok()));
            }
        }
    }
}

impl Planner {
    /// A topic for each of these local times, as far as there are new ones.
    pub(super) async fn topics(&self, times: Vec<DateTime>) -> Result<Vec<Option<Topic>>, ApiError> {
        let Some(first) = times.first() else { return Ok(Vec::new()) };
        let candidates = self.candidates(first.date()).await?;
        self.choose(times, candidates).await
    }

    pub(super) fn has_draft_at(&self, at: jiff::Timestamp) -> bool {
        self.history.iter().any(|entry| entry.is_open() && entry.time.at == at)
    }

    #[boxed::boxed]
    pub(super) async fn choose(
        &self,
        times: Vec<DateTime>,
        candidates: Vec<Candidate>,
    ) -> Result<Vec<Option<Topic>>, ApiError> {
        let (recent, lessons, language) = (self.recent().await?, self.lessons.clone(), self.language.clone());
        let days: Vec<Date> = times.iter().map(|time| time.date()).collect();
        let chosen = blocking(move || choose(&times, candidates, &recent, &lessons, &language)).await?;
        let t = self.call.engine.texts().week_plan;
        let topic = |(chosen, day): (Option<Candidate>, Date)| {
            let chosen = chosen?;
            let reason = match chosen.days_left(day) {
                Some(days) => t.reason_soon(days.unsigned_abs()),
                None if !chosen.topic.reason.is_empty() => chosen.topic.reason.clone(),
                None if chosen.mentioned => t.reason_mentioned().to_owned(),
                None => t.reason_fresh().to_owned(),
            };
            // a writer's post about an article has the same candidate
            let is_passage = chosen.topic.is_passage || chosen.topic.kind == TopicKind::Article;
            Some(Topic { reason, is_passage, ..chosen.topic })
        };
        Ok(chosen.into_iter().zip(days).map(topic).collect())
    }

    /// Everything that could be posted from `day` on.
    #[boxed::boxed]
    pub(super) async fn candidates(&self, day: Date) -> Result<Vec<Candidate>, ApiError> {
        if self.piece.is_some() {
            return Ok(Vec::new());
        }
        let (facts, articles) = tokio::join!(Box::pin(self.fact_topics(day)), Box::pin(self.articles()));
        let (mut all, sold_out) = facts?;
        Box::pin(self.add_top_posts(&mut all, day)).await?;
        self.add_audience_topics(&mut all);
        all.retain(|Candidate { topic: Topic { origin, source, .. }, .. }| {
            [origin, &source.title, &source.text].into_iter().all(|text| sold_out.named_in(text).is_none())
        });
        all.extend(articles);
        all.extend(Box::pin(self.ideas()).await?);
        all.extend(Box::pin(self.campaigns_and_trends()).await?);
        for candidate in &mut all {
            let topic = &candidate.topic;
            let is_used = topic.kind == TopicKind::Fact
                && self.history.iter().any(|entry| entry.proposal.topic.source.title == topic.source.title);
            candidate.quality += self.photo_bonus(topic) - if is_used { USED_PENALTY } else { 0 };
        }
        Ok(all)
    }

    async fn fact_topics(&self, day: Date) -> Result<(Vec<Candidate>, SoldOut), ApiError> {
        let Some(persona) = self.call.persona() else { return Ok(Default::default()) };
        let (engine, language) = (&*self.call.engine, self.language.clone());
        let zone = engine.time_zone();
        let today = zone.to_datetime(engine.now()).date();
        let (mut stored, home) = (facts(&self.call).await?, self.website.url.clone());
        let events = super::events::take_topics(engine, persona, &mut stored, &language, day).await?;
        stored.retain(|fact| fact.text.kind != FactKind::Avoid);
        let business = business_name(engine, persona).await?;
        let find = move || {
            // news has a draft of its own
            let news = CurrentNews::take(&mut stored, today, &business);
            let sold_out = SoldOut::of(stored.iter().map(|fact| fact.text.text.as_str()));
            stored.retain(|fact| language_of(&fact.text.text).is_none_or(|found| found == language));
            let texts = stored.iter().map(|Typed { id, text: fact, updated_at, .. }| {
                let page = if fact.source.starts_with("http") { fact.source.as_str() } else { "" };
                let url = if *id == Website::description_id(persona) { home.as_str() } else { page };
                FactText {
                    title: &fact.title,
                    url,
                    is_typed: fact.source.is_empty() && url.is_empty(),
                    stored: zone.to_datetime(*updated_at).date(),
                    text: &fact.text,
                }
            });
            let mut topics = topics_of_facts(&texts.collect::<Vec<_>>(), &language, day);
            topics.extend(events);
            postpone_contradicted(&mut topics, &news, day);
            (topics, sold_out)
        };
        blocking(find).await
    }

    /// An old post that did well is told anew. A recent one leads to the fact that it was about.
    async fn add_top_posts(&self, all: &mut Vec<Candidate>, day: Date) -> Result<(), ApiError> {
        let t = self.call.engine.texts().week_plan;
        let (old, recent) = good_posts(&self.call).await?;
        for found in recent.into_iter().take(TOP_POSTS_MAX).chain(old.into_iter().take(TOP_POSTS_MAX)) {
            match found.subject {
                Subject::MoreLikeThis { text, .. } => {
                    let at = related(&[&text], all, &self.language).pop().flatten();
                    if let Some(Candidate { topic, .. }) = at.and_then(|at| all.get_mut(at)) {
                        (topic.kind, topic.reason) = (TopicKind::TopPost, t.reason_like_top_post(&found.reason));
                    }
                }
                // its dates are over
                Subject::PostAgain { text, .. } if last_day(&text, &self.language, day).is_none() => {
                    let source = Source { title: shortened(&text, 70), text, link: String::new() };
                    all.push(Candidate::new(to_write(TopicKind::TopPost, source, t.reason_top_post(&found.reason))));
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// A topic moves the fact about it up. One without a fact comes last, because there is little to say.
    fn add_audience_topics(&self, all: &mut Vec<Candidate>) {
        let names: Vec<&str> = self.audiences.iter().flat_map(|one| &one.topics).map(String::as_str).collect();
        for (name, at) in names.iter().zip(related(&names, all, &self.language)) {
            let reason = self.call.engine.texts().week_plan.reason_audience(name);
            if let Some(Candidate { topic, quality, .. }) = at.and_then(|at| all.get_mut(at)) {
                (*quality, topic.reason) = (*quality + 6, reason);
            } else {
                let source = Source { title: (*name).to_owned(), ..Source::default() };
                all.push(Candidate { quality: -150, ..Candidate::new(to_write(TopicKind::Audience, source, reason)) });
            }
        }
    }

    /// Those without a post, the ones furthest along the board first. A dated one is only for its day.
    pub(super) async fn ideas(&self) -> Result<Vec<Candidate>, ApiError> {
        let t = self.call.engine.texts().week_plan;
        let dated = self.call.run(ListDatedIdeas { from: None, to: None }).await?;
        let since = plus(self.around, -DISCARDED_REST_S);
        let lately = self.history.iter().filter(|entry| entry.time.at >= since);
        let proposed: Vec<_> = lately.flat_map(|entry| &entry.planned.proposals).map(|one| one.topic.idea).collect();
        let views = self.call.run(GetIdeas {}).await?.columns.into_iter().rev().flat_map(|column| column.ideas);
        let unused = views.filter(|view| view.status.is_none() && !proposed.contains(&Some(view.idea.id)));
        // of a suggested idea, only the note is the owner's
        let owners = unused.filter(|view| view.suggested.is_none() || !view.idea.text.note.trim().is_empty());
        let ideas = owners.map(|view| {
            let (id, mut text) = (view.idea.id, view.idea.text);
            if view.suggested.is_some() {
                text.title = shortened(&text.note, 70);
            }
            let dated = dated.iter().find(|dated| dated.idea == id);
            let reason = if dated.is_some() { t.reason_dated_idea() } else { t.reason_idea() };
            let topic =
                to_write(TopicKind::Idea, Source { title: text.title, text: text.note, link: text.link }, reason);
            let (day, time) = (dated.map(|dated| dated.day), dated.and_then(|dated| dated.time));
            let topic = Topic { idea: Some(id), ..topic };
            Candidate { first: day, last: day, pinned: day.is_some(), time, ..Candidate::new(topic) }
        });
        Ok(ideas.collect())
    }

    async fn campaigns_and_trends(&self) -> Result<Vec<Candidate>, ApiError> {
        let (engine, mut found) = (&*self.call.engine, Vec::new());
        let t = engine.texts().week_plan;
        for Typed { id, text: campaign, .. } in self.call.documents::<Campaign>().await? {
            if campaign.is_for(self.call.persona()) {
                let first = Some(campaign.from);
                let last = Some(campaign.to);
                found.push(Candidate { first, last, ..Candidate::new(campaign_topic(engine, id, campaign)) });
            }
        }
        if let Some(persona) = self.call.persona() {
            let last = Some(engine.time_zone().to_datetime(engine.now()).date().saturating_add(TREND_DAYS.days()));
            for (source, evidence) in topics::rising(engine, persona).await? {
                let topic = to_write(TopicKind::Trend, source, t.reason_trend(&evidence));
                found.push(Candidate { last, ..Candidate::new(topic) });
            }
        }
        Ok(found)
    }

    /// What was proposed, scheduled or published lately, here or in other apps.
    async fn recent(&self) -> Result<Vec<Recent>, ApiError> {
        let (engine, mut recent) = (&*self.call.engine, Vec::<Recent>::new());
        for entry in &self.history {
            for topic in entry.planned.proposals.iter().map(|proposal| &proposal.topic) {
                let is_discarded = entry.is_discarded() || topic.source.title != entry.proposal.topic.source.title;
                let rest_s = match topic.kind {
                    // it may have been news
                    _ if topic.is_own() => HISTORY_S,
                    TopicKind::Campaign => CAMPAIGN_REST_S,
                    TopicKind::Article | TopicKind::TopPost => DISCARDED_REST_S,
                    _ if is_discarded => DISCARDED_REST_S,
                    _ => REST_S,
                };
                let Source { title, text, link } = &topic.source;
                let is_near = entry.time.at.as_second().abs_diff(self.around.as_second()) <= rest_s.unsigned_abs()
                    || (self.around..plus(self.around, 7 * DAY_S)).contains(&entry.time.at);
                if is_near && recent.last().is_none_or(|last| last.title != *title) {
                    recent.push(Recent { title: title.clone(), text: format!("{text}\n{link}"), is_scheduled: false });
                }
            }
        }
        let post = |text: String, is_scheduled| Recent { title: String::new(), text, is_scheduled };
        recent.extend(self.posts.iter().map(|one| post(one.draft.base.words(), one.status.is_ahead())));
        let filter = Filter { persona: self.call.persona(), ..Filter::default() };
        let collected = post_results(engine, &filter, Some(plus(self.around, -REST_S)), None, COLLECTED_MAX).await?;
        let elsewhere = collected.into_iter().filter(|result| result.measured.post.is_none());
        recent.extend(elsewhere.map(|result| post(result.measured.text, false)));
        Ok(recent)
    }
}

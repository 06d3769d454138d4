//! Plans a week as drafts in the calendar (ADR 187). [`Planner`] holds what is known about the persona.
//!
//! A writer gets a [`brief`], and its answer takes the five [`steps`]. The answer is pasted ([`import`]) or comes from the
//! connected model ([`capable`]). Without a writer, the rules [`fill`] the week.

mod articles;
mod brief;
mod capable;
mod changes;
mod commands;
mod compose;
mod correct;
mod customer_question;
mod customers;
mod details;
mod doubts;
mod events;
mod feedback;
mod fill;
mod findings;
mod frequency;
mod google;
mod import;
mod last_look;
mod lessons;
mod missed;
mod name;
mod new_account;
mod news;
mod news_amendment;
mod news_correction;
mod news_hold;
mod news_import;
mod news_items;
mod news_notes;
mod news_reminder;
mod notes;
mod own;
mod period;
mod photos;
mod pictures;
mod piece;
mod plan_photos;
mod preview;
mod promotions;
mod reel;
mod reminder;
mod replace;
mod reviews;
mod runs;
mod schedule;
mod settings;
mod shots;
mod slots;
pub(crate) mod sources;
mod steps;
mod stock;
mod stored;
pub mod stories;
mod true_days;
mod warnings;

use assistant::lessons::preferences;
use contract::ApiError;
use contract::week_plan::{Lesson, Topic, TopicKind};
use domain::account::Account;
use domain::document::Typed;
use domain::document::audience::Audience;
use domain::document::campaign::Campaign;
use domain::document::fact::Fact;
use domain::document::instruction::Instruction;
use domain::document::planned_draft::{Format, PictureKind, Proposal};
use domain::document::website::{Website, WebsitePhoto};
use domain::id::{AccountId, MediaId, PersonaId};
use domain::job::{DAY_S, plus};
use domain::network::options::{self, OptionProblem, Options};
use domain::post::{Content, Draft, Post, Target};
use domain::text::Rule;
use domain::{Key, Record, Reject};
use engine_assistant::ai::jobs::Job;
use engine_assistant::ai::model::Model;
use engine_assistant::ai::told;
use engine_assistant::ai::writer::{Writer, Written};
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_planning::campaigns::tag_for_campaign;
use engine_planning::ideas::draft_of;
use jiff::Timestamp;
use jiff::civil::Date;

pub use self::import::import_plan;
pub use self::own::{OwnKind, OwnWords, draft_own_words};
pub(crate) use self::photos::used_photos;
pub use self::reminder::remind;
pub use self::reviews::{follow_reviews, forget_reviews};
use self::stored::{Entry, Times};
use crate::persona::persona_of;

/// A topic or a photo is used again only after this long.
const REST_S: i64 = 21 * DAY_S;
/// How far back the plan remembers what it proposed.
const HISTORY_S: i64 = 180 * DAY_S;
/// Of a busy persona's posts, the nearest ones are compared.
const POSTS_MAX: usize = 300;
/// Four weeks, and a day on either side for the queues of other time zones.
const AHEAD_S: i64 = 30 * DAY_S;
const WEEK_S: i64 = 7 * DAY_S;

/// Everything that is known about a persona for planning around one time.
struct Planner {
    /// Limited to the persona.
    call: Call,
    around: Timestamp,
    /// An empty draft with the accounts, the audience and the link tags.
    blank: Draft,
    accounts: Vec<Account>,
    /// Beside those, the ones that take only videos. They get only the Reel.
    video_accounts: Vec<Account>,
    /// The persona's answers to the networks' required options.
    choices: Options,
    audiences: Vec<Audience>,
    website: Website,
    /// An ISO 639-1 code, for comparing words.
    language: String,
    history: Vec<Entry>,
    /// Where the `history` begins.
    history_from: Timestamp,
    /// The scheduled and published posts around that time.
    posts: Vec<Post>,
    lessons: Vec<Lesson>,
    /// Those that aren't over, oldest first.
    instructions: Vec<Instruction>,
    /// The photos that the rules may still choose.
    library: Vec<WebsitePhoto>,
    times: Times,
    /// The one long piece that it plans from.
    piece: Option<Typed<Fact>>,
}

impl Planner {
    /// Without `accounts`, it plans for the persona's.
    #[boxed::boxed]
    async fn new(
        call: &Call,
        persona: Option<PersonaId>,
        accounts: &[AccountId],
        around: Timestamp,
    ) -> Result<Self, ApiError> {
        let mut planner = Self::read(call, persona, accounts, around, plus(call.engine.now(), -HISTORY_S)).await?;
        let call = &planner.call;
        let engine = &*call.engine;
        if let Some(id) = persona {
            planner.choices = reel::remembered(engine, id).await?;
            planner.times = Times::read(engine, id).await?;
            planner.website =
                engine.document::<Website>(Website::id_of(id)).await?.map(|one| one.text).unwrap_or_default();
        }
        planner.language = sources::language(call, &planner.audiences).await?;
        let learned = lessons::learned(call, &planner.history, &planner.language).await?.0;
        planner.lessons = learned.into_iter().map(|one| one.lesson).collect();
        let in_use = photos::in_use(&planner.posts, &planner.history, around..=around, &[]);
        planner.library = photos::for_rules(call, &planner.website, in_use).await?;
        Ok(planner)
    }

    /// Only for finding free slots and places. It lacks what drafts are written and illustrated with.
    #[boxed::boxed]
    async fn for_slots(call: &Call, persona: PersonaId, around: Timestamp) -> Result<Self, ApiError> {
        // a slot's time zone may be another
        let history_from = plus(around.min(call.engine.now()), -sources::DISCARDED_REST_S - DAY_S);
        Self::read(call, Some(persona), &[], around, history_from).await
    }

    /// The accounts, the instructions and the posts.
    #[boxed::boxed]
    async fn read(
        call: &Call,
        persona: Option<PersonaId>,
        accounts: &[AccountId],
        around: Timestamp,
        history_from: Timestamp,
    ) -> Result<Self, ApiError> {
        let call = call.for_persona(persona).await?;
        let engine = &call.engine;
        let mut blank = draft_of(&call, persona).await?;
        let own: Vec<AccountId> = blank.targets.iter().map(|target| target.account).collect();
        let mut known = engine.accounts().await?;
        let wanted = if accounts.is_empty() { own.as_slice() } else { accounts };
        let mut chosen: Vec<Account> = wanted.iter().filter_map(|id| known.remove(id)).collect();
        chosen.retain(|account| !account.removed);
        let mut video_accounts = Vec::new();
        if chosen.iter().any(takes_planned_posts) {
            video_accounts.extend(chosen.extract_if(.., |account| reel::takes_only_videos(account)));
            chosen.retain(|account| !accounts.is_empty() || takes_planned_posts(account));
        }
        blank.targets = chosen.iter().map(|account| Target { account: account.id, variant: None }).collect();

        let mut audiences = engine.documents::<Audience>().await?;
        audiences.retain(|audience| persona.is_some_and(|persona| audience.text.personas.contains(&persona)));
        blank.audience = audiences.first().map(|audience| audience.id);
        let audiences: Vec<Audience> = audiences.into_iter().map(|audience| audience.text).collect();
        let mut history = Vec::new();
        let mut instructions = Vec::new();
        if let Some(id) = persona {
            instructions.extend(told::instructions(engine, id).await?.into_iter().map(|one| one.text));
            history = stored::since(engine, persona, history_from).await?;
        }
        let language = engine.texts().language.code().to_owned();
        let posts = posts_around(&call, around).await?;
        Ok(Self {
            call,
            around,
            blank,
            accounts: chosen,
            video_accounts,
            choices: Options::default(),
            audiences,
            website: Website::default(),
            language,
            history,
            history_from,
            posts,
            lessons: Vec::new(),
            instructions,
            library: Vec::new(),
            times: Times::default(),
            piece: None,
        })
    }

    fn account_ids(&self) -> Vec<AccountId> {
        self.accounts.iter().map(|account| account.id).collect()
    }

    /// Has the accounts that take only videos get every draft, because a person named them.
    fn include_video_accounts(&mut self) {
        let targets = self.video_accounts.iter().map(|account| Target { account: account.id, variant: None });
        self.blank.targets.extend(targets);
        self.accounts.append(&mut self.video_accounts);
    }

    async fn writer(&self) -> Result<Writer, ApiError> {
        Writer::new(&self.call.engine, self.call.persona(), &self.account_ids(), preferences(&self.lessons)).await
    }

    /// A whole draft about a topic, with its picture. With `only`, it goes to no other accounts.
    #[boxed::boxed]
    async fn draft(
        &self,
        mut topic: Topic,
        mut written: Written,
        photo: Option<MediaId>,
        variation: u16,
        only: &[AccountId],
    ) -> Result<(Draft, Proposal), ApiError> {
        if written.text.trim().is_empty() {
            (topic.needs_writing, written.text) = (true, starting_text(&topic));
        }
        let mut draft = self.empty_draft(&topic, only).await?;
        self.set_text(&mut draft, &written);
        let mut picture = self.picture_by_rules(&draft, &topic, photo, &written.headline).await?;
        picture.design.variation = variation;
        let shown = self.illustrate(&mut draft, &picture, &topic.source.title).await;
        topic.shot = self.shot(None, None).filter(|_| shown.photos.is_empty());
        self.fill_in_choices(&mut draft);
        self.fit_for_google(&mut draft, &topic, &written.headline).await?;
        let proposal = proposal(&draft, topic, written, shown.kind);
        Ok((draft, proposal))
    }

    /// With the topic's title and labels. With `only`, it goes to no other accounts.
    async fn empty_draft(&self, topic: &Topic, only: &[AccountId]) -> Result<Draft, ApiError> {
        let mut draft = Draft { title: topic.source.title.clone(), ..self.blank.clone() };
        draft.targets.retain(|target| only.is_empty() || only.contains(&target.account));
        let engine = &self.call.engine;
        if let Some(idea) = topic.idea
            && let Record::Idea(idea) = engine.record(Key::Idea(idea)).await?
        {
            draft.labels.extend(idea.text.tags.into_iter().take(Draft::LABELS_MAX));
        }
        if let Some(campaign) = topic.campaign {
            draft.labels.extend(engine.document::<Campaign>(campaign).await?.map(|campaign| campaign.text.label));
        }
        tag_for_campaign(engine, None, &mut draft).await?;
        Ok(draft)
    }

    fn label(&self, draft: &mut Draft, format: Option<Format>) {
        let format = format.filter(|_| draft.labels.len() < Draft::LABELS_MAX - 1);
        draft.labels.extend(format.map(|format| format_name(&self.call.engine, format).to_owned()));
    }

    /// Replaces the text for each account, keeps the pictures, and marks the draft if a model wrote it.
    fn set_text(&self, draft: &mut Draft, written: &Written) {
        let is_carousel = draft.labels.contains(format_name(&self.call.engine, Format::Steps));
        let set = |content: &mut Content, text: &str| {
            if let Some(part) = content.parts.first_mut() {
                text.clone_into(&mut part.text);
            }
            // only a carousel's thread says more than the text
            if !is_carousel {
                content.parts.truncate(1);
            }
        };
        set(&mut draft.base, &written.text);
        for target in &mut draft.targets {
            let network = self.accounts.iter().find(|one| one.id == target.account).map(|one| one.network);
            let version = written.versions.iter().find(|(of, _)| Some(*of) == network);
            let text = version.map_or(&written.text, |(_, text)| text);
            engine_cards::reel::edit_content(target, &draft.base, |content| set(content, text));
        }
        self.tidy_for_google(draft);
        if !written.model.is_empty() {
            draft.note_model(&written.model);
        }
    }

    /// The texts that a new one must not resemble: what the model wrote for the open drafts.
    fn other_texts(&self) -> Vec<String> {
        let open = self.history.iter().filter(|entry| entry.is_open() && !entry.proposal.model.is_empty());
        open.map(|entry| entry.proposal.text.clone()).collect()
    }

    /// Has the model write one post.
    #[boxed::boxed]
    async fn write(&self, writer: &Writer, topic: &Topic, day: Date, others: &[String]) -> Result<Written, ApiError> {
        let engine = &*self.call.engine;
        let job = Job::begin(engine, None)?;
        let model = job.run(Box::pin(Model::open(engine, self.call.persona()))).await?;
        Box::pin(writer.write(engine, &model, topic, day, others, &job)).await
    }

    /// As [`Planner::write`]. Without a model that works, the text is the source's own words.
    async fn write_or_quote(&self, topic: &Topic, day: Date) -> Result<Written, ApiError> {
        let writer = self.writer().await?;
        Ok(self.write(&writer, topic, day, &self.other_texts()).await.unwrap_or_else(|_| writer.plain(topic)))
    }
}

/// One draft, which isn't stored, about `topic` or else about the best unused one. `None` if there is no such topic, or
/// if `topic` needs writing and no model wrote it.
///
/// # Errors
/// The persona doesn't exist, or the workspace can't be read. A model that is missing or fails is no error.
#[boxed::boxed]
pub async fn draft_about(
    call: &Call,
    persona: Option<PersonaId>,
    accounts: &[AccountId],
    topic: Option<Topic>,
) -> Result<Option<Draft>, ApiError> {
    let now = call.engine.now();
    let local = call.engine.time_zone().to_datetime(now);
    let mut planner = Planner::new(call, persona, accounts, now).await?;
    if !accounts.is_empty() {
        planner.include_video_accounts();
    }
    let is_given = topic.is_some();
    let topic = match topic {
        Some(topic) => Some(topic),
        None => planner.topics(vec![local]).await?.pop().flatten(),
    };
    let Some(mut topic) = topic else { return Ok(None) };
    topic.source.title = assistant::shortened(&topic.source.title, Draft::TITLE_MAX);
    let written = planner.write_or_quote(&topic, local.date()).await?;
    if is_given && written.text.is_empty() {
        return Ok(None);
    }
    let photo = planner.take_photo(&topic);
    // it has no slot
    let variation = local.date().day_of_year().unsigned_abs();
    Ok(Some(planner.draft(topic, written, photo, variation, &[]).await?.0))
}

fn check_accounts(call: &Call, accounts: &[AccountId]) -> Result<(), ApiError> {
    match accounts.iter().find(|account| !call.has_account(**account)) {
        Some(account) => Err(Reject::AccountOfOtherPersona { account: *account }.into()),
        None => Ok(()),
    }
}

/// The label of a format's drafts.
fn format_name(engine: &Engine, format: Format) -> &'static str {
    engine_insights::best_times::format_label(engine.texts().language, format)
}

/// An account that needs a video, or a choice such as a board, would keep every post from being scheduled.
fn takes_planned_posts(account: &Account) -> bool {
    let violations = options::violations_for(account, &Content::text("Text"));
    account.rules().row(Rule::VideoNeeded).is_none()
        && (reel::has_questions(account) || violations.iter().all(|one| one.problem != OptionProblem::Missing))
}

async fn posts_around(call: &Call, around: Timestamp) -> Result<Vec<Post>, ApiError> {
    let (store, filter) = (&call.engine.store, call.post_filter());
    let rows = store.posts_between(plus(around, -REST_S), plus(around, AHEAD_S), &filter).await;
    let mut rows = rows.map_err(storage)?;
    rows.sort_by_key(|row| row.due_at.map(|at| at.as_second().abs_diff(around.as_second())));
    let ids: Vec<_> = rows.iter().take(POSTS_MAX).map(|row| row.id).collect();
    Ok(store.posts(&ids).await.map_err(storage)?.into_values().collect())
}

/// Where the user starts if nobody has written the post. A campaign's brief and other people's headlines stay out of it.
fn starting_text(topic: &Topic) -> String {
    let source = &topic.source;
    let is_own = matches!(topic.kind, TopicKind::Idea | TopicKind::TopPost) && !source.text.trim().is_empty();
    let text = if is_own { source.text.trim() } else { source.title.as_str() };
    if text.contains(&source.link) { text.to_owned() } else { format!("{text}\n\n{}", source.link) }
}

fn proposal(draft: &Draft, topic: Topic, written: Written, picture: Option<PictureKind>) -> Proposal {
    Proposal {
        topic,
        text: written.text.chars().take(Proposal::TEXT_MAX).collect(),
        hash: Proposal::hash_of(draft),
        picture,
        model: written.model.chars().take(Draft::MODEL_MAX).collect(),
        problems: written.problems,
        warnings: written.warnings,
    }
}

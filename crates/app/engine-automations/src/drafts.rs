//! The steps that write a post. Its accounts, persona and link come from the rule, never from an item's text or a model.

use automation::template::{fill_to_fit, has_foreign_link};
use contract::ApiError;
use contract::image_cards::RenderCard;
use domain::account::Account;
use domain::approval::Reach;
use domain::automation::{Effect, Item, Outcome, Step, Trigger, Why};
use domain::document::automation::Automation;
use domain::id::{ChainId, PostId};
use domain::network::options;
use domain::post::{Card, Content, Draft, Post, PostStatus, Target, Visibility};
use domain::text::phrases::Words;
use domain::text::{PartText, Rule, check};
use domain::{Key, Record, Reject};
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_planning::audiences::voice;
use jiff::Timestamp;
use store::{Order, PostFilter};

use crate::run::{Halt, Turn};
use crate::{Runner, accounts, cut, date, features, persona};

/// Characters of a card's headline. No template has room for more.
const HEADLINE_MAX: usize = 1_000;

pub(crate) async fn post(engine: &Engine, id: Option<PostId>) -> Result<Option<Post>, ApiError> {
    let Some(id) = id else { return Ok(None) };
    Ok(match engine.store.record(Key::Post(id)).await.map_err(storage)? {
        Some(Record::Post(post)) if !post.deleted => Some(post),
        _ => None,
    })
}

/// The rule's draft for these accounts, still without a text.
pub(crate) async fn blank(engine: &Engine, rule: &Automation, accounts: &[Account]) -> Result<Draft, ApiError> {
    let link_tags = persona(engine, rule.persona).await?.and_then(|persona| persona.text.link_tags);
    let targets = accounts.iter().map(|account| Target { account: account.id, variant: None }).collect();
    Ok(Draft { persona: rule.persona, link_tags, targets, ..Draft::default() })
}

/// Writes the template's text for this item, shortened to fit all of these accounts. Returns whether it has a foreign link.
pub(crate) fn write(engine: &Engine, draft: &mut Draft, template: &str, item: &Item, accounts: &[Account]) -> bool {
    let broken = |account: &Account, text: &str| {
        let tagged = draft.link_tags.as_ref().map(|tags| tags.tagged_text(text, account.network));
        check(account.rules(), PartText { text: tagged.as_deref().unwrap_or(text), ..PartText::default() }).len()
    };
    // a network that needs an image doesn't make the text too long
    let fits = |text: &str| accounts.iter().all(|account| broken(account, text) <= broken(account, "Text"));
    let text = fill_to_fit(template, item, &date(engine, item.at), fits);
    // the user wrote every link and mention of their own posts
    let is_foreign = item.post.is_none() && has_foreign_link(&text, &format!("{template} {}", item.link));
    draft.base = Content::text(text);
    is_foreign
}

/// Why a draft without media couldn't be scheduled for this account. The sign-off makes the same checks.
pub(crate) fn refusal(rule: &Automation, draft: &Draft, account: &Account) -> Option<String> {
    let content = draft.sent_to(account)?;
    let reject = if let Some(violation) = options::violations_for(account, &content).into_iter().next() {
        Reject::BadOption { account: account.id, violation }
    } else {
        let mut found = domain::content_violations(account, &content, |_| None);
        for (_, violations) in &mut found {
            violations.retain(|violation| !(rule.adds_card() && violation.rule == Rule::ImagesNeeded));
        }
        let (part, violations) = found.into_iter().find(|(_, violations)| !violations.is_empty())?;
        Reject::BreaksRules { account: account.id, part, violations }
    };
    Some(ApiError::from(reject).message)
}

/// Those of the accounts on which this post can get a reply.
pub(crate) async fn repliable(engine: &Engine, post: PostId, accounts: &[Account]) -> Result<Vec<Account>, ApiError> {
    let mut jobs = engine.store.jobs_of_post(post).await.map_err(storage)?;
    jobs.retain(|job| job.taken_down_at.is_none() && job.remote().is_some_and(|remote| !remote.id.is_empty()));
    let has_it = |account: &&Account| !account.is_by_hand() && jobs.iter().any(|job| job.account == account.id);
    Ok(accounts.iter().filter(has_it).cloned().collect())
}

/// Those of the accounts that can repost this post, and don't already.
pub(crate) async fn repostable(engine: &Engine, id: PostId, accounts: &[Account]) -> Result<Vec<Account>, ApiError> {
    let Some(original) = post(engine, Some(id)).await? else { return Ok(Vec::new()) };
    let obstacles = engine_delivery::reposts::obstacles(engine, &original).await?;
    Ok(accounts.iter().filter(|account| obstacles.get(&account.id) == Some(&None)).cloned().collect())
}

/// The persona's published posts with this label, and when they went out.
pub(crate) async fn recyclable(
    engine: &Engine,
    rule: &Automation,
    label: &str,
) -> Result<Vec<(PostId, Timestamp)>, ApiError> {
    let filter = PostFilter {
        statuses: vec![PostStatus::Published],
        personas: rule.persona.into_iter().collect(),
        labels: vec![label.to_owned()],
        ..PostFilter::default()
    };
    let page = engine.store.posts_page(&filter, Order::DueFirst, None, 1_000).await.map_err(storage)?;
    let ids = Vec::from_iter(page.rows.iter().map(|row| row.id).filter(|id| id.is_original()));
    let posts = engine.store.posts(&ids).await.map_err(storage)?;
    let is_true = |id: PostId| posts.get(&id).is_some_and(|post| post.is_true_at(engine.now()));
    Ok(page.rows.iter().filter(|row| is_true(row.id)).filter_map(|row| Some((row.id, row.due_at?))).collect())
}

#[boxed::boxed]
pub(crate) async fn uses_banned_words(engine: &Engine, rule: &Automation, draft: &Draft) -> Result<bool, ApiError> {
    let Some(persona) = rule.persona else { return Ok(false) };
    let (banned, files) = (voice(engine, persona).await?.banned, engine.file_texts(&draft.images()).await?);
    let mut texts = domain::shown::texts(draft, &files).into_iter().map(|text| Words::of(&text));
    Ok(texts.any(|words| banned.iter().any(|phrase| words.contains(phrase))))
}

pub(crate) async fn make(turn: Turn<'_>, step: &Step) -> Result<Effect, Halt> {
    let Turn { engine, rule, run, .. } = turn;
    let (item, mut accounts) = (&run.item, accounts(engine, &rule.text).await?);
    let (mut source, mut title) = (None, String::new());
    let mut limited = None;
    if let Step::FollowUp { .. } = step {
        let parent = post(engine, run.parent()).await?.ok_or(Halt::Ends(Outcome::Stopped, Why::NotPublished))?;
        if parent.status.is_ahead() || parent.status == PostStatus::Publishing {
            return Err(Halt::Waits(Why::NotPublished));
        }
        accounts = repliable(engine, parent.id, &accounts).await?;
        title = cut(&format!("↳ {}", parent.draft.shown_title()), Draft::TITLE_MAX);
        source = Some(parent.id);
        let contents = accounts.iter().filter_map(|account| parent.draft.content_for(account.id));
        limited = contents.map(|content| content.visibility).filter(|chosen| *chosen > Visibility::Public).max();
    }
    if let (Step::Repost, Some(original)) = (step, item.post) {
        // the rules copy its content
        accounts = repostable(engine, original, &accounts).await?;
        source = Some(original);
    }
    if accounts.is_empty() {
        return Err(Halt::Ends(Outcome::Stopped, Why::NoAccounts));
    }
    let mut draft = Draft { title, ..blank(engine, &rule.text, &accounts).await? };
    let mut doubt = false;
    match step {
        Step::Draft { template } | Step::FollowUp { template } => {
            doubt = write(engine, &mut draft, template, item, &accounts);
            // a follow-up doesn't show a limited post's thread to everybody
            draft.base.visibility = limited.unwrap_or(Visibility::AccountDefault);
        }
        Step::DraftWithAssistant { instruction } => {
            doubt = !Box::pin(features::model::draft(turn, instruction, &mut draft)).await?;
            if has_foreign_link(&draft.base.words(), &format!("{instruction} {}", item.link)) {
                return Err(Halt::Ends(Outcome::Failed, Why::ForeignLink));
            }
        }
        Step::Recycle { label, .. } => {
            let published = recyclable(engine, &rule.text, label).await?;
            source = automation::recycle::choose(step, &published, &rule.state.recycled, engine.now());
            let old = post(engine, source).await?.ok_or(Halt::Ends(Outcome::Skipped, Why::NothingToRecycle))?;
            // where it went before, with its text for each account
            let mut targets = old.draft.targets.clone();
            targets.retain(|target| accounts.iter().any(|account| account.id == target.account));
            draft = Draft { targets: if targets.is_empty() { draft.targets } else { targets }, ..old.draft };
            draft.plan_reposts(&[], 0);
            draft.remove_waivers();
        }
        _ => {}
    }
    if let (Trigger::Feed { .. }, None, Some(part)) = (&rule.text.when, source, draft.base.parts.first_mut())
        && !item.link.is_empty()
        && part.text.contains(&item.link)
    {
        let (title, description) = (cut(&item.title, Card::TITLE_MAX), cut(&item.summary, 300));
        part.card = Some(Card { url: item.link.clone(), title, description, picture: None });
    }
    doubt |= uses_banned_words(engine, &rule.text, &draft).await?;
    Ok(Effect::Draft { draft, source, doubt })
}

pub(crate) async fn edit(runner: &Runner, turn: Turn<'_>, step: &Step) -> Result<Effect, Halt> {
    let found = post(turn.engine, turn.run.post).await?.filter(|post| Some(post.seen()) == turn.run.seen);
    let old = found.ok_or(Halt::Ends(Outcome::Stopped, Why::PostChanged))?;
    let (seen, mut draft, mut doubt) = (old.seen(), old.draft, false);
    match step {
        Step::Label { label } => drop(draft.labels.insert(label.clone())),
        Step::AskApproval { chain: Some(chain) } => route(turn.engine, *chain, &mut draft).await?,
        // a repost has no content of its own
        Step::AddCard { .. } | Step::Adapt if draft.is_repost() => return Ok(Effect::Pass { notice: String::new() }),
        Step::AddCard { template, headline } => {
            let (words, item) = (cut(&turn.fill(headline), HEADLINE_MAX), &turn.run.item);
            if words.trim().is_empty() {
                return Ok(Effect::Pass { notice: String::new() });
            }
            // computers have different fonts, so two would draw different files
            turn.claim().await?;
            let call = Call::background(runner.host.clone(), runner.engine.clone());
            let fields = [("headline".to_owned(), words.clone())].into();
            let card = RenderCard { template: Some(template.clone()), fields, ..RenderCard::default() };
            doubt = !engine_cards::add_card(&call, &mut draft, card).await?.warnings.is_empty();
            doubt |= item.post.is_none() && has_foreign_link(&words, &format!("{headline} {}", item.link));
            doubt |= uses_banned_words(turn.engine, &turn.rule.text, &draft).await?;
        }
        Step::Adapt => {
            doubt = !Box::pin(features::model::adapt(turn, &mut draft)).await?;
            let texts: Vec<String> =
                draft.targets.iter().filter_map(|target| Some(target.variant.as_ref()?.words())).collect();
            let texts = texts.join("\n");
            if has_foreign_link(&texts, &draft.base.words()) {
                return Err(Halt::Ends(Outcome::Failed, Why::ForeignLink));
            }
            doubt |= uses_banned_words(turn.engine, &turn.rule.text, &draft).await?;
        }
        _ => return Ok(Effect::Pass { notice: String::new() }),
    }
    Ok(Effect::Edit { seen, draft, doubt })
}

/// Makes sure that the chain covers the draft, by one of its labels if it doesn't already.
pub(crate) async fn route(engine: &Engine, chain: ChainId, draft: &mut Draft) -> Result<(), Halt> {
    let no_chain = || Halt::Ends(Outcome::Failed, Why::NoChain);
    let chains = engine.organisation().await.map(|organisation| organisation.chains).unwrap_or_default();
    let covers = &chains.iter().find(|known| known.id == chain).ok_or_else(no_chain)?.text.covers;
    let accounts = engine.accounts().await?;
    let networks =
        draft.targets.iter().filter_map(|target| accounts.get(&target.account)).map(|account| account.network);
    let reach = Reach { networks: networks.collect(), ..Reach::default() };
    if !covers.matches(draft, &reach) {
        draft.labels.insert(covers.labels.first().ok_or_else(no_chain)?.clone());
    }
    Ok(())
}

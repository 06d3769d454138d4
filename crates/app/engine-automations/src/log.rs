//! The run log, and what Today shows.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::automations::{
    BlockedRule, GetAutomationInbox, Inbox, InboxNotice, InboxPost, InboxTrouble, ListAutomationRuns, RunView, Trouble,
};
use domain::automation::{Outcome, Run, Step, Timing, Why};
use domain::id::{DocumentId, PostId};
use domain::post::Post;
use engine_assistant::ai::model::has_model;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage as stored;
use engine_core::texts::AutomationsTexts;

use crate::features::model::cause;
use crate::storage::{self, StoredRun};
use crate::{Rule, outside, retry, timing, views};

/// Failures in a row before a rule appears on Today.
const REPEATED: u32 = 3;
const INBOX_POSTS: usize = 100;
const INBOX_NOTICES: usize = 5;
const INBOX_STOPPED: usize = 5;

#[handler]
async fn list_automation_runs(call: &Call, command: ListAutomationRuns) -> Result<Vec<RunView>, ApiError> {
    let limit = command.limit.unwrap_or(100).clamp(1, 1_000);
    let rules = views::shown_rules(call).await?;
    let wanted = match (command.automation, call.persona()) {
        (None, Some(_)) => rules.iter().map(|rule| Some(rule.id)).collect(),
        (one_or_all, _) => vec![one_or_all],
    };
    let (mut runs, mut skipped) = (Vec::new(), Vec::new());
    for rule in wanted {
        runs.extend(storage::newest_runs(&call.engine, rule, limit).await?);
        skipped.extend(storage::skipped(&call.engine, rule, limit).await?);
    }
    let ran: BTreeSet<DocumentId> = runs.iter().map(|stored| stored.id).collect();
    skipped.retain(|(key, skipped)| !ran.contains(&Run::id_of(skipped.line.automation, key)));
    let mut lines = lines(&call.engine, &rules, runs).await?;
    for (key, storage::Skipped { line, item }) in skipped {
        let rule = rules.iter().find(|rule| rule.id == line.automation && rule.text.enabled);
        let can_retry = item.is_some() && rule.is_some_and(|rule| line.at >= rule.state.started_at);
        lines.push(RunView { key, can_retry, ..line });
    }
    lines.sort_by_key(|line| std::cmp::Reverse(line.at));
    lines.truncate(limit as usize);
    Ok(lines)
}

#[boxed::boxed]
pub(crate) async fn lines(engine: &Engine, rules: &[Rule], runs: Vec<StoredRun>) -> Result<Vec<RunView>, ApiError> {
    let ids: Vec<PostId> = runs.iter().filter_map(|stored| stored.run.post).collect();
    let posts = engine.store.posts(&ids).await.map_err(stored)?;
    let mut lines = Vec::new();
    for one in runs {
        let continues_at = one.run.not_before.filter(|at| one.run.open && *at > engine.now());
        let (mut can_retry, mut awaited) = (false, None);
        if let Some(rule) = rules.iter().find(|rule| rule.id == one.run.rule && rule.text.enabled) {
            can_retry = retry::operation(engine, rule, &one).await?.is_some() && rule.runs_here(engine).await;
            if one.run.open && continues_at.is_none() && !one.run.why.is_cap() {
                awaited = awaited_computer(engine, rule, &one.run).await?;
            }
        }
        let StoredRun { run, created_at, .. } = one;
        let waits = awaited.is_some() || (run.why == Why::Matched && run.open && run.not_before.is_some());
        let why = if waits { Why::Waits } else { run.why };
        lines.push(RunView {
            automation: run.rule,
            at: created_at,
            key: run.item.key().to_owned(),
            title: run.item.title,
            link: run.item.link,
            outcome: run.outcome,
            why,
            reason: why.sentence(),
            detail: awaited.unwrap_or(if run.detail.is_empty() { run.notice } else { run.detail }),
            next_step: run.open.then_some(run.step),
            continues_at,
            post: run.post,
            idea: run.idea,
            can_retry,
            post_status: run.post.and_then(|id| posts.get(&id)).filter(|post| !post.deleted).map(|post| post.status),
        });
    }
    Ok(lines)
}

/// Says which computer a team's run waits for, if this one can't do its next step.
async fn awaited_computer(engine: &Engine, rule: &Rule, run: &Run) -> Result<Option<String>, ApiError> {
    if engine.team.is_none() || !rule.is_current(run) {
        return Ok(None);
    }
    let sentence = match rule.text.steps.get(run.step as usize) {
        Some(Step::CallWebhook { secret, .. }) if outside::sealed(engine, *secret).await?.is_none() => {
            AutomationsTexts::awaits_webhook_computer
        }
        Some(Step::EmailReport { to, .. }) if to.is_empty() && rule.state.owner != engine.person => {
            AutomationsTexts::awaits_report_computer
        }
        Some(Step::PlanWeek) if rule.state.owner != engine.person => AutomationsTexts::awaits_plan_computer,
        Some(step)
            if step.uses_model()
                && run.detail.is_empty()
                && run.lease.is_none()
                && !cause(engine, &rule.text, rule.state.owner).scope(has_model(engine, rule.text.persona)).await =>
        {
            AutomationsTexts::awaits_assistant_computer
        }
        _ => return Ok(None),
    };
    let owner = engine.name_of(rule.state.owner).await?.unwrap_or_default();
    Ok(Some(sentence(&engine.texts().automations, &owner)))
}

/// The posts that rules made and that haven't gone out, by their time.
pub(crate) async fn open_posts(engine: &Engine) -> Result<Vec<(Run, Post)>, ApiError> {
    let runs = storage::runs_with_open_posts(engine).await?;
    let ids: Vec<PostId> = runs.iter().filter_map(|stored| stored.run.post).collect();
    let mut posts = engine.store.posts(&ids).await.map_err(stored)?;
    let pair = |stored: StoredRun| posts.remove(&stored.run.post?).map(|post| (stored.run, post));
    let mut all: Vec<(Run, Post)> = runs.into_iter().filter_map(pair).collect();
    all.sort_by_key(|(_, post)| post.schedule.as_ref().map_or(jiff::Timestamp::MAX, |schedule| schedule.at));
    Ok(all)
}

/// It goes out under the standing sign-off: no person has touched it since.
pub(crate) fn is_on_autopilot(run: &Run, post: &Post) -> bool {
    run.outcome == Outcome::Scheduled && post.is_signed() && run.seen == Some(post.seen())
}

#[handler]
async fn get_automation_inbox(call: &Call, _: GetAutomationInbox) -> Result<Inbox, ApiError> {
    let engine = &*call.engine;
    let rules = views::shown_rules(call).await?;
    let accounts = engine.accounts().await?;
    let mut inbox = Inbox::default();
    for (run, post) in open_posts(engine).await? {
        let autopilot = is_on_autopilot(&run, &post);
        // a draft whose run is still writing it, or that a person stopped, isn't listed
        let waits =
            post.sign_off.is_none() && run.outcome != Outcome::Scheduled && (!run.open || post.schedule.is_some());
        if !(autopilot || waits) || !call.owns(post.draft.persona, &post.owners) || inbox.posts.len() >= INBOX_POSTS {
            continue;
        }
        let rule = rules.iter().find(|rule| rule.id == run.rule).map(|rule| &rule.text);
        let wants_slot = rule.is_some_and(|rule| rule.steps.contains(&Step::Schedule { timing: Timing::Queue }));
        let ids: Vec<_> = post.draft.targets.iter().map(|target| target.account).collect();
        let no_queue = wants_slot
            && post.schedule.is_some()
            && run.seen == Some(post.seen())
            && timing::queues(engine, post.draft.persona, &ids).await?.is_empty();
        let mut texts: Vec<String> = Vec::new();
        for content in post.draft.targets.iter().filter_map(|target| post.draft.content_for(target.account)) {
            // a link preview is sent too, and its words come from the feed
            let cards = content.outgoing().filter_map(|part| part.card);
            let cards = cards.map(|card| format!("↗ {}\n{}", card.title, card.description).trim().to_owned());
            for text in std::iter::once(content.words()).chain(cards) {
                if !texts.contains(&text) {
                    texts.push(text);
                }
            }
        }
        let targets = post.draft.targets.iter().filter_map(|target| accounts.get(&target.account));
        inbox.posts.push(InboxPost {
            post: post.id,
            version: post.version,
            rule: rule.map(|rule| rule.name.clone()).unwrap_or_default(),
            no_queue,
            title: post.draft.shown_title(),
            texts,
            accounts: targets.map(domain::account::Account::full_handle).collect(),
            due_at: post.schedule.as_ref().map(|schedule| schedule.at),
            status: post.status,
            autopilot,
            why: run.why,
        });
    }
    if rules.is_empty() {
        return Ok(inbox);
    }
    for StoredRun { run, updated_at, .. } in storage::recent_runs(engine).await? {
        let rule = rules.iter().find(|rule| rule.id == run.rule && rule.state.owner == engine.person);
        if let Some(rule) = rule.filter(|_| !run.notice.is_empty() && inbox.notices.len() < INBOX_NOTICES) {
            inbox.notices.push(InboxNotice { rule: rule.text.name.clone(), text: run.notice, at: updated_at });
        }
    }
    let mut stopped = storage::stopped_runs(engine).await?;
    // a person stopped these
    stopped.retain(|stored| !matches!(stored.run.why, Why::RuleChanged | Why::PostChanged));
    let stopped = lines(engine, &rules, stopped).await?;
    inbox.stopped = stopped.into_iter().filter(|line| line.can_retry).take(INBOX_STOPPED).collect();
    for view in views::views(engine, rules).await?.into_iter().filter(|view| view.text.enabled) {
        if let Some(problem) = view.problems.into_iter().find(|problem| problem.blocks) {
            inbox.blocked.push(BlockedRule { automation: view.id, rule: view.text.name.clone(), problem });
        }
        match view.trouble {
            Some(Trouble::Check { failures, feed: None, .. } | Trouble::Runs { failures, .. })
                if failures < REPEATED => {}
            // another of the owner's computers may have it
            Some(Trouble::WebhookMissing) if engine.team.is_some() => {}
            None => {}
            Some(trouble) => inbox.troubles.push(InboxTrouble { automation: view.id, rule: view.text.name, trouble }),
        }
    }
    Ok(inbox)
}

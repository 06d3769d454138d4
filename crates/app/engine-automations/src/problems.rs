//! What keeps a rule from doing what it says. The editor, the dry run, the rule's card and Today all show this one list.

use automation::matching::drafts_with;
use contract::ApiError;
use contract::automations::{ListAutomationProblems, ProblemKind as Kind, RuleProblem};
use domain::account::{Account, Health};
use domain::automation::{Condition, Item, Level, Step, Timing, Trigger};
use domain::document::audience::Audience;
use domain::document::automation::Automation;
use domain::document::report_preset::ReportPreset;
use domain::document::trend_source::TrendSource;
use domain::id::DocumentId;
use domain::network::inbox::{Action, MessageKind};
use domain::post::{Content, Draft};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::texts::AutomationsTexts;

use crate::features::{inbox, model};
use crate::{accounts, drafts, level, outside, persona, timing};

#[handler]
async fn list_automation_problems(call: &Call, command: ListAutomationProblems) -> Result<Vec<RuleProblem>, ApiError> {
    let level = level(&call.engine, command.text.persona, command.level).await?;
    Box::pin(find(&call.engine, &command.text, level, !call.engine.sample)).await
}

/// Those that block the rule come first. The rule may be unfinished.
#[boxed::boxed]
pub(crate) async fn find(
    engine: &Engine,
    rule: &Automation,
    level: Level,
    runs_here: bool,
) -> Result<Vec<RuleProblem>, ApiError> {
    let t = engine.texts().automations;
    let mut review =
        Review { engine, t, rule, level, runs_here, accounts: accounts(engine, rule).await?, found: Vec::new() };
    if rule.persona.is_some() && persona(engine, rule.persona).await?.is_none() {
        review.block(Kind::NoPersona, t.persona_deleted());
        return Ok(review.found);
    }
    review.check_level();
    review.check_accounts();
    review.check_trigger().await?;
    review.check_source().await?;
    review.check_inbox().await?;
    review.check_queue().await?;
    let mut draft = drafts::blank(engine, rule, &review.accounts).await?;
    for step in rule.steps.iter().take(Automation::STEPS_MAX) {
        if level >= Level::Draft || !(step.makes_post() || step.needs_draft()) {
            review.check_step(step, &mut draft).await?;
        }
    }
    review.found.sort_by_key(|problem| !problem.blocks);
    Ok(review.found)
}

struct Review<'a> {
    engine: &'a Engine,
    t: AutomationsTexts,
    rule: &'a Automation,
    level: Level,
    runs_here: bool,
    accounts: Vec<Account>,
    found: Vec<RuleProblem>,
}

fn name(account: &Account) -> String {
    format!("{} ({})", account.network.name(), account.full_handle())
}

impl Review<'_> {
    fn add(&mut self, kind: Kind, blocks: bool, sentence: &str) {
        let problem = RuleProblem { kind, blocks, sentence: sentence.to_owned() };
        if !self.found.contains(&problem) {
            self.found.push(problem);
        }
    }

    fn block(&mut self, kind: Kind, sentence: &str) {
        self.add(kind, true, sentence);
    }

    fn note(&mut self, kind: Kind, sentence: &str) {
        self.add(kind, false, sentence);
    }

    fn check_level(&mut self) {
        match self.level {
            Level::Off => self.block(Kind::Level, self.t.level_off()),
            Level::Suggest if self.rule.writes_drafts() && self.rule.persona.is_none() => {
                self.block(Kind::NoPersona, self.t.choose_persona())
            }
            Level::Suggest if self.rule.plans_week() => self.block(Kind::Level, self.t.plan_needs_level()),
            Level::Suggest if self.rule.makes_posts() => self.note(Kind::Level, self.t.level_suggest()),
            Level::Draft if self.rule.schedules() => self.note(Kind::Level, self.t.level_draft()),
            _ => {}
        }
    }

    fn check_accounts(&mut self) {
        if !self.rule.writes_drafts() || self.level < Level::Draft {
            return;
        }
        if self.accounts.is_empty() {
            self.block(Kind::NoAccounts, self.t.no_accounts());
        }
        let expired = self.accounts.iter().filter(|account| matches!(account.health, Health::ReconnectNeeded { .. }));
        let names = expired.map(name).collect::<Vec<_>>().join(", ");
        if !names.is_empty() {
            self.note(Kind::Reconnect, &self.t.reconnect(&names));
        }
    }

    async fn check_trigger(&mut self) -> Result<(), ApiError> {
        let (engine, rule) = (self.engine, self.rule);
        if matches!(rule.when, Trigger::Webhook { .. } | Trigger::PostApproved) && engine.organisation().await.is_none()
        {
            self.block(Kind::NeedsTeam, self.t.needs_team());
        }
        if rule.when.is_timed() && (drafts_with(rule, "{link}") || drafts_with(rule, "{summary}")) {
            self.note(Kind::WrongTrigger, self.t.empty_placeholders());
        }
        for condition in rule.conditions.iter().take(Automation::CONDITIONS_MAX) {
            let is_possible = match condition {
                Condition::Network { .. } => rule.when.is_about_posts() || rule.when.is_about_messages(),
                Condition::Label { .. } => rule.when.is_about_posts() || matches!(rule.when, Trigger::Feed { .. }),
                Condition::Audience { .. } | Condition::Language { .. } => !rule.when.is_timed(),
                _ => true,
            };
            if !is_possible {
                self.block(Kind::WrongTrigger, self.t.impossible_condition());
            }
            if let Condition::Audience { audience } = condition
                && engine.document::<Audience>(*audience).await?.is_none()
            {
                self.block(Kind::NoAudience, self.t.audience_deleted());
            }
        }
        Ok(())
    }

    async fn check_source(&mut self) -> Result<(), ApiError> {
        let (engine, rule) = (self.engine, self.rule);
        if rule.when == Trigger::Trend {
            let mut audiences = engine.documents::<Audience>().await?;
            audiences.retain(|audience| rule.persona.is_some_and(|id| audience.text.personas.contains(&id)));
            let is_watched = |source: &TrendSource| {
                rule.persona.is_none()
                    || source.audiences.is_empty()
                    || audiences.iter().any(|one| source.is_for(one.id))
            };
            let mut sources = engine.documents::<TrendSource>().await?;
            let viewpoint = engine.viewpoint(rule.persona).await?;
            sources.retain(|source| viewpoint.shows(None, &source.owners));
            if !sources.iter().any(|source| !source.text.paused && is_watched(&source.text)) {
                self.block(Kind::NoSource, self.t.no_trend_source());
            }
        }
        if matches!(rule.when, Trigger::Engagement { .. }) && self.is_all_manual() {
            self.note(Kind::NoSource, self.t.manual_figures());
        }
        Ok(())
    }

    async fn check_inbox(&mut self) -> Result<(), ApiError> {
        let (engine, rule, t) = (self.engine, self.rule, self.engine.texts().sorting);
        if rule.plans_week() && !rule.when.allows(&Step::PlanWeek) {
            self.block(Kind::WrongTrigger, self.t.plan_needs_schedule());
        } else if !rule.steps.iter().all(|step| rule.when.allows(step)) {
            self.block(
                Kind::WrongTrigger,
                if rule.when.is_about_messages() { t.message_steps() } else { t.needs_message() },
            );
        }
        if !rule.when.is_about_messages() {
            return Ok(());
        }
        let accounts = inbox::watched(engine, rule).await?;
        if self.runs_here && accounts.iter().all(Account::is_by_hand) {
            self.block(Kind::NoSource, t.no_inbox());
        }
        let hides = |account: &Account| {
            account.network.inbox().is_some_and(|inbox| inbox.allows(Action::Hide, MessageKind::Reply))
        };
        let unable = accounts
            .iter()
            .filter(|account| !account.is_by_hand() && !hides(account))
            .map(name)
            .collect::<Vec<_>>()
            .join(", ");
        for step in rule.steps.iter().take(Automation::STEPS_MAX) {
            match step {
                Step::Hide if !unable.is_empty() => self.note(Kind::NetworkRules, &t.cannot_hide(&unable)),
                Step::Assign { .. } if engine.organisation().await.is_none() => {
                    self.note(Kind::NeedsTeam, t.nobody_to_assign())
                }
                Step::Assign { to: Some(person) } if !inbox::rights(engine, *person).await?.inbox => {
                    self.block(Kind::NeedsTeam, t.assignee_lacks_inbox())
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn is_all_manual(&self) -> bool {
        !self.accounts.is_empty() && self.accounts.iter().all(Account::is_by_hand)
    }

    async fn check_queue(&mut self) -> Result<(), ApiError> {
        let fills_slots = matches!(self.rule.when, Trigger::EmptySlot { .. });
        let sets_time = self.level >= Level::Prepare && !self.accounts.is_empty();
        let asks = |timing| sets_time && self.rule.steps.contains(&Step::Schedule { timing });
        let (wants_slot, wants_best) = (asks(Timing::Queue), asks(Timing::BestTime));
        let ids: Vec<_> = self.accounts.iter().map(|account| account.id).collect();
        if !(fills_slots || wants_slot || wants_best)
            || !timing::queues(self.engine, self.rule.persona, &ids).await?.is_empty()
        {
            return Ok(());
        }
        if fills_slots {
            self.block(Kind::NoQueue, self.t.no_queue_to_fill());
        } else if wants_slot {
            self.note(Kind::NoQueue, self.t.no_queue());
        } else {
            self.note(Kind::NoQueue, self.t.no_queue_for_best_time());
        }
        Ok(())
    }

    /// `draft` stands for the post that the earlier steps made.
    async fn check_step(&mut self, step: &Step, draft: &mut Draft) -> Result<(), ApiError> {
        let (engine, rule) = (self.engine, self.rule);
        let cause = model::cause(engine, rule, engine.person);
        if step.uses_model()
            && self.runs_here
            && let Some(sentence) = cause.scope(model::why_missing(engine, rule.persona, self.t.no_model())).await
        {
            // in a team, another computer may have one
            self.add(Kind::NoModel, engine.team.is_none(), sentence);
        }
        match step {
            Step::Draft { template } => {
                let word = || "Text".to_owned();
                let item = Item { title: word(), summary: word(), link: word(), count: Some(1), ..Item::default() };
                drafts::write(engine, draft, template, &item, &self.accounts);
                self.check_networks(draft);
            }
            Step::DraftWithAssistant { .. } => {
                draft.base = Content::text("Text");
                self.check_networks(draft);
            }
            Step::FollowUp { .. } if self.is_all_manual() => self.block(Kind::NoAccounts, self.t.manual_replies()),
            Step::Repost
                if !self.accounts.is_empty()
                    && self.accounts.iter().all(|account| account.repost_obstacle().is_some()) =>
            {
                self.block(Kind::NoAccounts, engine.texts().reposts.no_accounts());
            }
            Step::Recycle { label, .. } if drafts::recyclable(engine, rule, label).await?.is_empty() => {
                self.block(Kind::NothingToRecycle, &self.t.nothing_to_recycle(label))
            }
            Step::Label { label } => drop(draft.labels.insert(label.clone())),
            Step::AskApproval { chain: Some(chain) } => {
                let routed = drafts::route(engine, *chain, draft).await;
                if routed.is_err() {
                    self.block(Kind::NoChain, self.t.no_chain());
                }
            }
            Step::EmailReport { preset: Some(id), .. } if engine.document::<ReportPreset>(*id).await?.is_some() => {}
            Step::EmailReport { .. } => self.block(Kind::NoReport, self.t.no_report_preset()),
            Step::RunPlugin { plugin, fields } if self.runs_here => self.check_plugin(plugin, fields).await,
            Step::CallWebhook { url, secret, .. } => self.check_webhook(url, *secret).await?,
            _ => {}
        }
        Ok(())
    }

    async fn check_plugin(&mut self, id: &str, values: &std::collections::BTreeMap<String, String>) {
        let (engine, texts) = (self.engine, self.engine.texts());
        let (plugin, _) = match engine.ready_plugin(id, plugin_host::sdk::manifest::Kind::Step).await {
            Ok(ready) => ready,
            // in a team, another computer may have it
            Err(error) => return self.add(Kind::NoPlugin, engine.team.is_none(), &error.message),
        };
        for field in &plugin.manifest().fields {
            if field.required && values.get(&field.key).is_none_or(|value| value.trim().is_empty()) {
                self.block(Kind::NoPlugin, &texts.catalogue.bad_setting(field.label.get(texts.language.code())));
            }
        }
    }

    async fn check_webhook(&mut self, url: &str, secret: Option<DocumentId>) -> Result<(), ApiError> {
        let engine = self.engine;
        let calls_it = self.runs_here && (secret.is_none() || outside::sealed(engine, secret).await?.is_some());
        if calls_it && engine.ports.networks.forbids_webhook(url) {
            self.block(Kind::PrivateWebhook, self.t.private_webhook());
        }
        if engine.organisation().await.is_some_and(|organisation| !organisation.publishers.is_empty()) {
            self.note(Kind::OneComputer, self.t.one_computer());
        }
        Ok(())
    }

    fn check_networks(&mut self, draft: &Draft) {
        let blocks = self.level >= Level::Prepare && self.rule.schedules();
        let refused: Vec<_> = self
            .accounts
            .iter()
            .filter_map(|account| Some((name(account), drafts::refusal(self.rule, draft, account)?)))
            .collect();
        for (name, reason) in refused {
            self.add(Kind::NetworkRules, blocks, &self.t.breaks_network_rules(&name, &reason));
        }
    }
}

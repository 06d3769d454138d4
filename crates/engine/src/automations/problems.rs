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
use domain::post::{Content, Draft};

use super::{accounts, drafts, level, outside, persona, say, timing};
use crate::dispatch::{Call, Handle};
use crate::engine::Engine;

impl Handle<ListAutomationProblems> for Call {
    async fn handle(&self, command: ListAutomationProblems) -> Result<Vec<RuleProblem>, ApiError> {
        let level = level(&self.engine, command.text.persona, command.level).await?;
        Box::pin(find(&self.engine, &command.text, level, !self.engine.sample)).await
    }
}

/// Those that block the rule come first. The rule may be unfinished.
pub(super) async fn find(
    engine: &Engine,
    rule: &Automation,
    level: Level,
    runs_here: bool,
) -> Result<Vec<RuleProblem>, ApiError> {
    let mut review =
        Review { engine, rule, level, runs_here, accounts: accounts(engine, rule).await?, found: Vec::new() };
    if rule.persona.is_some() && persona(engine, rule.persona).await?.is_none() {
        review.block(
            Kind::NoPersona,
            "This rule’s persona was deleted. Choose another one.",
            "Die Persona dieser Regel wurde gelöscht. Wählen Sie eine andere.",
        );
        return Ok(review.found);
    }
    review.check_level();
    review.check_accounts();
    review.check_trigger().await?;
    review.check_source().await?;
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
    fn add(&mut self, kind: Kind, blocks: bool, english: &str, german: &str) {
        let problem = RuleProblem { kind, blocks, sentence: say(self.engine, english, german) };
        if !self.found.contains(&problem) {
            self.found.push(problem);
        }
    }

    fn block(&mut self, kind: Kind, english: &str, german: &str) {
        self.add(kind, true, english, german);
    }

    fn note(&mut self, kind: Kind, english: &str, german: &str) {
        self.add(kind, false, english, german);
    }

    fn check_level(&mut self) {
        match self.level {
            Level::Off => self.block(
                Kind::Level,
                "The automation level is Off, so this rule does nothing.",
                "Die Automatisierungsstufe ist „Aus“, daher tut diese Regel nichts.",
            ),
            Level::Suggest if self.rule.makes_posts() && self.rule.persona.is_none() => self.block(
                Kind::NoPersona,
                "Choose the persona that these posts are for.",
                "Wählen Sie die Persona für diese Beiträge.",
            ),
            Level::Suggest if self.rule.makes_posts() => self.note(
                Kind::Level,
                "At the Suggest level, this rule saves ideas instead of writing posts.",
                "Auf der Stufe „Vorschlagen“ speichert diese Regel Ideen, statt Beiträge zu schreiben.",
            ),
            Level::Draft if self.rule.schedules() => self.note(
                Kind::Level,
                "At the Draft level, this rule writes drafts but doesn’t give them a time.",
                "Auf der Stufe „Entwerfen“ schreibt diese Regel Entwürfe, setzt aber keine Zeit.",
            ),
            _ => {}
        }
    }

    fn check_accounts(&mut self) {
        if !self.rule.makes_posts() || self.level < Level::Draft {
            return;
        }
        if self.accounts.is_empty() {
            self.block(
                Kind::NoAccounts,
                "This rule has no account to post to.",
                "Diese Regel hat kein Konto, auf dem sie posten kann.",
            );
        }
        let expired = self.accounts.iter().filter(|account| matches!(account.health, Health::ReconnectNeeded { .. }));
        let names = expired.map(name).collect::<Vec<_>>().join(", ");
        if !names.is_empty() {
            self.note(
                Kind::Reconnect,
                &format!("Reconnect {names}, or this rule’s posts won’t go out there."),
                &format!("Verbinden Sie {names} neu, sonst gehen die Beiträge dort nicht hinaus."),
            );
        }
    }

    async fn check_trigger(&mut self) -> Result<(), ApiError> {
        let (engine, rule) = (self.engine, self.rule);
        if matches!(rule.when, Trigger::Webhook { .. } | Trigger::PostApproved) && engine.organisation().await.is_none()
        {
            self.block(
                Kind::NeedsTeam,
                "This trigger needs an organisation on a team server.",
                "Dieser Auslöser braucht eine Organisation auf einem Team-Server.",
            );
        }
        if rule.when.is_timed() && (drafts_with(rule, "{link}") || drafts_with(rule, "{summary}")) {
            self.note(
                Kind::WrongTrigger,
                "This trigger has no link or summary, so those placeholders stay empty.",
                "Dieser Auslöser hat weder Link noch Zusammenfassung, daher bleiben diese Platzhalter leer.",
            );
        }
        for condition in rule.conditions.iter().take(Automation::CONDITIONS_MAX) {
            let is_possible = match condition {
                Condition::Network { .. } => rule.when.is_about_posts(),
                Condition::Label { .. } => rule.when.is_about_posts() || matches!(rule.when, Trigger::Feed { .. }),
                Condition::Audience { .. } | Condition::Language { .. } => !rule.when.is_timed(),
                _ => true,
            };
            if !is_possible {
                self.block(
                    Kind::WrongTrigger,
                    "A condition asks for a network, label, audience or language that this trigger never has.",
                    "Eine Bedingung verlangt etwas, das dieser Auslöser nie hat: \
                     Netzwerk, Etikett, Zielgruppe oder Sprache.",
                );
            }
            if let Condition::Audience { audience } = condition
                && engine.document::<Audience>(*audience).await?.is_none()
            {
                self.block(
                    Kind::NoAudience,
                    "The audience in this rule’s condition was deleted. Choose another one.",
                    "Die Zielgruppe in der Bedingung wurde gelöscht. Wählen Sie eine andere.",
                );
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
            let sources = engine.documents::<TrendSource>().await?;
            if !sources.iter().any(|source| !source.text.paused && is_watched(&source.text)) {
                self.block(
                    Kind::NoSource,
                    "This rule has no trend source to watch. Add or resume one in Trends.",
                    "Diese Regel hat keine aktive Trendquelle. Fügen Sie unter „Trends“ eine hinzu.",
                );
            }
        }
        if matches!(rule.when, Trigger::Engagement { .. }) && self.is_all_manual() {
            self.note(
                Kind::NoSource,
                "Manual accounts report no figures, so this rule sees only those that you import.",
                "Manuelle Konten melden keine Zahlen. Diese Regel sieht nur die, die Sie importieren.",
            );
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
            self.block(
                Kind::NoQueue,
                "There’s no queue for this rule, so it has no slots to fill.",
                "Für diese Regel gibt es keine Warteschlange, also auch keine freien Plätze.",
            );
        } else if wants_slot {
            self.note(
                Kind::NoQueue,
                "There’s no queue for these posts, so each gets a time about an hour ahead, day or night.",
                "Für diese Beiträge gibt es keine Warteschlange. \
                 Jeder wird etwa eine Stunde später geplant, auch nachts.",
            );
        } else {
            self.note(
                Kind::NoQueue,
                "There’s no queue to fall back on. While your figures show no best time, \
                 each post gets a time about an hour ahead, day or night.",
                "Es gibt keine Warteschlange. Solange Ihre Zahlen keine beste Zeit zeigen, \
                 wird jeder Beitrag etwa eine Stunde später geplant, auch nachts.",
            );
        }
        Ok(())
    }

    /// `draft` stands for the post that the earlier steps made.
    async fn check_step(&mut self, step: &Step, draft: &mut Draft) -> Result<(), ApiError> {
        let (engine, rule) = (self.engine, self.rule);
        if step.uses_model() && self.runs_here && !engine.has_model(rule.persona).await {
            // in a team, another computer may have one
            self.add(
                Kind::NoModel,
                engine.team.is_none(),
                "This computer has no model that this rule may use. Set up the assistant in Settings.",
                "Dieser Rechner hat kein Modell, das die Regel nutzen darf. \
                 Richten Sie den Assistenten in den Einstellungen ein.",
            );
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
            Step::FollowUp { .. } if self.is_all_manual() => self.block(
                Kind::NoAccounts,
                "Sendoff can’t reply on manual accounts, and this rule has no other.",
                "Auf manuellen Konten kann Sendoff nicht antworten, und die Regel hat kein anderes.",
            ),
            Step::Recycle { label, .. } if drafts::recyclable(engine, rule, label).await?.is_empty() => self.block(
                Kind::NothingToRecycle,
                &format!("This persona has no published post with the label “{label}” to recycle."),
                &format!("Diese Persona hat keinen veröffentlichten Beitrag mit dem Etikett „{label}“."),
            ),
            Step::Label { label } => drop(draft.labels.insert(label.clone())),
            Step::AskApproval { chain: Some(chain) } => {
                let routed = drafts::route(engine, *chain, draft).await;
                if routed.is_err() {
                    self.block(
                        Kind::NoChain,
                        "The approval chain was deleted or doesn’t cover these posts. Choose another one.",
                        "Die Genehmigungskette wurde gelöscht oder gilt nicht für diese Beiträge. \
                         Wählen Sie eine andere.",
                    );
                }
            }
            Step::EmailReport { preset: Some(id), .. } if engine.document::<ReportPreset>(*id).await?.is_some() => {}
            Step::EmailReport { .. } => self.block(
                Kind::NoReport,
                "This rule needs a report preset. Save one in Insights, then choose it in the rule.",
                "Diese Regel braucht eine Berichtsvorlage. \
                 Speichern Sie eine in der Auswertung und wählen Sie sie in der Regel.",
            ),
            Step::CallWebhook { url, secret, .. } => self.check_webhook(url, *secret).await?,
            _ => {}
        }
        Ok(())
    }

    async fn check_webhook(&mut self, url: &str, secret: Option<DocumentId>) -> Result<(), ApiError> {
        let engine = self.engine;
        let calls_it = self.runs_here && (secret.is_none() || outside::sealed(engine, secret).await?.is_some());
        if calls_it && engine.ports.networks.forbids_webhook(url) {
            self.block(
                Kind::PrivateWebhook,
                "The webhook needs a public https:// URL, or a private server that you have allowed in Settings.",
                "Der Webhook braucht eine öffentliche https://-URL oder einen privaten Server, \
                 den Sie in den Einstellungen erlaubt haben.",
            );
        }
        if engine.organisation().await.is_some_and(|organisation| !organisation.publishers.is_empty()) {
            self.note(
                Kind::OneComputer,
                "Only the computer where the webhook’s URL is entered calls it. While it is off, calls wait.",
                "Nur der Rechner, auf dem die URL des Webhooks eingegeben wird, ruft ihn auf. \
                 Solange er aus ist, warten die Aufrufe.",
            );
        }
        Ok(())
    }

    fn check_networks(&mut self, draft: &Draft) {
        let blocks = self.level >= Level::Prepare && self.rule.schedules();
        let refused: Vec<_> = self
            .accounts
            .iter()
            .filter_map(|account| Some((name(account), drafts::refusal(draft, account)?)))
            .collect();
        for (name, reason) in refused {
            self.add(
                Kind::NetworkRules,
                blocks,
                &format!(
                    "These posts can’t be scheduled for {name}. {reason} \
                     Leave the account out, or finish each draft yourself."
                ),
                &format!(
                    "Für {name} fehlt diesen Beiträgen ein Bild oder eine Angabe, oder sie sind zu lang. \
                     Lassen Sie das Konto weg, oder ergänzen Sie jeden Entwurf selbst."
                ),
            );
        }
    }
}

//! The assistant's part in a rule. The model gets one item as data, has no tools, and returns only text.

use contract::assistant::{Source, SuggestText, Suggestions, Task};
use contract::models::ModelFault;
use domain::automation::Trigger;
use domain::document::automation::Automation;
use domain::id::{PersonId, PersonaId};
use domain::post::{Content, Draft};
use engine_assistant::ai::cause::Cause;
use engine_assistant::ai::model::{has_model, require_model};
use engine_assistant::ai::suggest::suggest;
use engine_core::engine::Engine;

use crate::run::{Halt, Turn};

pub(crate) async fn is_set_up(engine: &Engine) -> bool {
    has_model(engine, None).await
}

/// Who causes the requests of a rule that `owner` switched on.
pub(crate) fn cause(engine: &Engine, rule: &Automation, owner: PersonId) -> Cause {
    let is_own_doing = match rule.when {
        Trigger::Schedule { .. } | Trigger::EmptySlot { .. } | Trigger::Trend => true,
        Trigger::Feed { own, .. } => own,
        // in a team, it may be a colleague's post
        Trigger::PostApproved | Trigger::PostPublished | Trigger::PostFailed => engine.team.is_none(),
        Trigger::Engagement { .. } | Trigger::Message { .. } | Trigger::Webhook { .. } => false,
    };
    if is_own_doing && owner == engine.person { Cause::Background } else { Cause::Other }
}

/// Why the current [`Cause`] has no model, if it has none. `not_set_up` is the sentence for the usual reason.
pub(crate) async fn why_missing(
    engine: &Engine,
    persona: Option<PersonaId>,
    not_set_up: &'static str,
) -> Option<&'static str> {
    Some(match require_model(engine, persona).await.err()?.model {
        Some(ModelFault::NoBackgroundUse) => engine.texts().automations.model_needs_consent(),
        Some(ModelFault::NotYourRequest) => engine.texts().automations.model_not_for_others(),
        _ => not_set_up,
    })
}

async fn ask(turn: Turn<'_>, draft: &mut Draft, request: SuggestText) -> Result<Suggestions, Halt> {
    let not_set_up = turn.engine.texts().automations.model_not_set_up();
    if let Some(sentence) = why_missing(turn.engine, draft.persona, not_set_up).await {
        return Err(Halt::NotHere(sentence));
    }
    turn.claim().await?;
    let accounts = draft.targets.iter().map(|target| target.account).collect();
    let answer = suggest(
        turn.engine,
        SuggestText { persona: draft.persona, accounts, link_tags: draft.link_tags.clone(), ..request },
    )
    .await?;
    draft.note_model(&answer.model);
    Ok(answer)
}

/// Writes the draft's text. Returns whether it passed every check without a warning.
pub(crate) async fn draft(turn: Turn<'_>, instruction: &str, draft: &mut Draft) -> Result<bool, Halt> {
    let item = &turn.run.item;
    // a time has nothing to write about
    let is_blank = item.title.is_empty() && item.summary.is_empty();
    let has_text = !(turn.rule.text.when.is_timed() || is_blank);
    let source =
        has_text.then(|| Source { title: item.title.clone(), text: item.summary.clone(), link: item.link.clone() });
    let request =
        SuggestText { task: Task::Draft, instruction: instruction.to_owned(), source, ..SuggestText::default() };
    let best = ask(turn, draft, request).await?.suggestions.into_iter().next();
    Ok(best.is_some_and(|best| {
        draft.base = Content::text(best.text.clone());
        best.is_clean()
    }))
}

/// Gives each account its network's version of the first part. Returns whether all of them passed every check without a warning.
pub(crate) async fn adapt(turn: Turn<'_>, draft: &mut Draft) -> Result<bool, Halt> {
    let text = draft.base.parts.first().map(|part| part.text.clone()).unwrap_or_default();
    let answer = ask(turn, draft, SuggestText { task: Task::Variants, text, ..SuggestText::default() }).await?;
    let accounts = turn.engine.accounts().await?;
    for target in &mut draft.targets {
        let network = accounts.get(&target.account).map(|account| account.network);
        let Some(version) = answer.suggestions.iter().find(|one| one.network == network) else { continue };
        let content = target.variant.get_or_insert_with(|| draft.base.clone());
        if let Some(part) = content.parts.first_mut() {
            part.text.clone_from(&version.text);
        }
    }
    Ok(answer.suggestions.iter().all(|one| one.is_clean()))
}

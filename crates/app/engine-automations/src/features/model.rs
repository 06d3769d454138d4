//! The assistant's part in a rule. The model gets one item as data, has no tools, and returns only text.

use contract::assistant::{Source, SuggestText, Suggestions, Task};
use domain::post::{Content, Draft};
use engine_assistant::ai::model::has_model;
use engine_assistant::ai::suggest::suggest;
use engine_core::engine::Engine;

use crate::run::{Halt, Turn};

pub(crate) async fn is_set_up(engine: &Engine) -> bool {
    has_model(engine, None).await
}

async fn ask(turn: Turn<'_>, draft: &mut Draft, request: SuggestText) -> Result<Suggestions, Halt> {
    if !has_model(turn.engine, draft.persona).await {
        return Err(Halt::NotHere(turn.engine.texts().automations.model_not_set_up()));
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

//! What the plan's Reels need from the user: the networks' required options, which are asked once, and ffmpeg.

use std::collections::BTreeMap;

use contract::ApiError;
use contract::ffmpeg::GetFfmpeg;
use contract::week_schedule::{
    AnswerReelQuestion, DismissFfmpegHint, GetWeekReels, ReelQuestion, ReelQuestionAnswered, WeekReels,
};
use domain::account::Account;
use domain::document::reel_choices::ReelChoices;
use domain::id::{AccountId, PersonaId, PostId};
use domain::network::Network;
use domain::network::options::{OptionKind, OptionValue, Options};
use domain::post::{Content, Draft};
use engine_cards::reel::{edit_content, rendering};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::bad_field;
use serde::{Deserialize, Serialize};

use super::accounts::{has_questions, missing_options, takes_only_videos};
use crate::planner::persona_of;
use crate::planner::stored::{self, Entry};

/// A setting, because each computer has its own ffmpeg.
const HINT: &str = "ffmpeg_hint";

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
struct Hint {
    /// The latest draft that would have been a Reel.
    post: Option<PostId>,
    is_dismissed: bool,
}

impl Hint {
    async fn read(engine: &Engine) -> Result<Self, ApiError> {
        Ok(engine.setting(HINT).await?.unwrap_or_default())
    }
}

pub(super) async fn note_missing_ffmpeg(engine: &Engine, post: PostId) -> Result<(), ApiError> {
    let hint = Hint { post: Some(post), ..Hint::read(engine).await? };
    engine.put_setting(HINT, &hint).await
}

#[handler]
async fn dismiss_ffmpeg_hint(call: &Call, _: DismissFfmpegHint) -> Result<(), ApiError> {
    call.engine.put_setting(HINT, &Hint { post: None, is_dismissed: true }).await
}

async fn lacks_ffmpeg(call: &Call, entries: &[Entry]) -> Result<Option<PostId>, ApiError> {
    let hint = Hint::read(&call.engine).await?;
    let is_waiting = |post: &PostId| entries.iter().any(|entry| entry.post.id == *post && entry.reel.is_none());
    let Some(post) = hint.post.filter(|post| !hint.is_dismissed && is_waiting(post)) else { return Ok(None) };
    Ok(call.run(GetFfmpeg {}).await?.path.is_none().then_some(post))
}

/// The persona's answers so far.
#[boxed::boxed]
pub(in crate::planner) async fn remembered(engine: &Engine, persona: PersonaId) -> Result<Options, ApiError> {
    let stored = engine.document::<ReelChoices>(ReelChoices::id_of(persona)).await?;
    Ok(stored.map(|stored| stored.text.options).unwrap_or_default())
}

/// The keys of the options that each planned post for this account must have.
fn required(account: &Account) -> Vec<String> {
    if has_questions(account) { missing_options(account, &Content::text("Text")) } else { Vec::new() }
}

#[handler]
async fn get_week_reels(call: &Call, command: GetWeekReels) -> Result<WeekReels, ApiError> {
    let engine = &*call.engine;
    let persona = persona_of(call, command.persona).await?;
    let accounts = engine.accounts().await?;
    if !accounts.values().any(has_questions) && Hint::read(engine).await?.post.is_none() {
        return Ok(WeekReels { questions: Vec::new(), lacks_ffmpeg: None });
    }
    let entries = stored::listed(engine, Some(persona)).await?;
    // an answer changes the drafts, which a running render would then have to leave alone
    let rendering = rendering(engine).await?;
    let is_busy = entries.iter().any(|entry| rendering.contains(&entry.post.id));
    let questions = if is_busy { Vec::new() } else { questions(&entries, &accounts) };
    Ok(WeekReels { questions, lacks_ffmpeg: lacks_ffmpeg(call, &entries).await? })
}

/// A question is answered only if every draft that the account can take has its option.
fn questions(entries: &[Entry], accounts: &BTreeMap<AccountId, Account>) -> Vec<ReelQuestion> {
    let mut answers: BTreeMap<(Network, String), Option<String>> = BTreeMap::new();
    for entry in entries {
        for account in accounts.values().filter(|account| entry.reel.is_some() || !takes_only_videos(account)) {
            let Some(content) = entry.post.draft.content_for(account.id) else { continue };
            for key in required(account) {
                let given = content.options.effective(account.network, &key).and_then(OptionValue::text);
                let answer = answers.entry((account.network, key)).or_insert_with(|| given.map(str::to_owned));
                if given.is_none() {
                    *answer = None;
                }
            }
        }
    }
    answers.into_iter().map(|((network, key), answer)| ReelQuestion { network, key, answer }).collect()
}

/// The draft with this option for each of its accounts that needs it. A choice of the draft's own stays, unless it is one of the
/// `earlier` answers.
fn answered(
    draft: &Draft,
    accounts: &BTreeMap<AccountId, Account>,
    (network, key): (Network, &str),
    value: &OptionValue,
    earlier: &[&str],
) -> Draft {
    let is_asked = |account: &Account| account.network == network && !required(account).is_empty();
    let mut answered = draft.clone();
    for target in answered.targets.iter_mut().filter(|target| accounts.get(&target.account).is_some_and(is_asked)) {
        let options = &target.variant.as_ref().unwrap_or(&draft.base).options;
        let given = options.effective(network, key).and_then(OptionValue::text);
        if given.is_none_or(|given| earlier.contains(&given)) {
            edit_content(target, &draft.base, |content| {
                content.options.set(network, key, Some(value.clone()));
            });
        }
    }
    answered
}

fn check(network: Network, key: &str, answer: &str) -> Result<(), ApiError> {
    let kind = network.option(key).filter(|spec| spec.required).map(|spec| &spec.kind);
    let Some(OptionKind::Choice { choices, .. }) = kind else {
        return Err(bad_field("key", "This network asks no such question. `get_week_reels` lists the questions."));
    };
    let values: Vec<&str> = choices.iter().map(|(value, _)| *value).collect();
    if values.contains(&answer) {
        return Ok(());
    }
    Err(bad_field("answer", format!("Answer with one of these: {}.", values.join(", "))))
}

#[handler]
async fn answer_reel_question(call: &Call, command: AnswerReelQuestion) -> Result<ReelQuestionAnswered, ApiError> {
    let engine = &*call.engine;
    let AnswerReelQuestion { persona, network, key, answer } = command;
    let persona = persona_of(call, persona).await?;
    check(network, &key, &answer)?;
    let value = OptionValue::Text(answer);
    let base = ReelChoices { persona: Some(persona), options: remembered(engine, persona).await? };
    let mut changed = base.clone();
    changed.options.set(network, &key, Some(value.clone()));
    let mut undo = Vec::new();
    if changed != base {
        undo.extend(engine.save_document(Some(ReelChoices::id_of(persona)), &changed, Some(&base)).await?.1);
    }

    let accounts = engine.accounts().await?;
    let entries = stored::listed(engine, Some(persona)).await?;
    let last_answer = base.options.get(network, &key).and_then(OptionValue::text);
    // where the Reels have an answer, the week shows it, and that is the one that the user changes
    let asked = questions(&entries, &accounts).into_iter().find(|one| one.network == network && one.key == key);
    let shown = asked.and_then(|question| question.answer);
    for entry in entries {
        let of_reel = shown.as_deref().filter(|_| entry.reel.is_some());
        let earlier: Vec<&str> = last_answer.into_iter().chain(of_reel).collect();
        let draft = answered(&entry.post.draft, &accounts, (network, &key), &value, &earlier);
        if draft != entry.post.draft && !rendering(engine).await?.contains(&entry.post.id) {
            undo.extend(entry.adjust(engine, draft).await?);
        }
    }
    undo.reverse();
    Ok(ReelQuestionAnswered { undo })
}

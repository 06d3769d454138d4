//! `import_week_plan`: takes an answer through the five [`steps`], and says what to ask its writer next.

use assistant::week::form::SHORT_SLOTS_MAX;
use assistant::week::span::Span;
use assistant::week::{corrections, follow_up};
use contract::ApiError;
use contract::week_brief::{ImportWeekPlan, NextWeek, WeekImported};
use domain::id::{AccountId, PersonaId};
use engine_assistant::ai::bad_request;
use engine_core::dispatch::{Call, handler};
use jiff::civil::DateTime;

use super::brief::SLOTS_MAX;
use super::news_import::store_items;
use super::period::Period;
use super::runs::Run;
use super::steps::{self, Answer, Assigned};
use super::stored::Entry;
use super::{Planner, changes, check_accounts, notes, persona_of, slots};
use crate::undo::one_undo;

#[handler]
async fn import_week_plan(call: &Call, command: ImportWeekPlan) -> Result<WeekImported, ApiError> {
    import_plan(call, command, None).await
}

/// Its drafts get `label`.
///
/// # Errors
/// The answer has no whole post or item or is for another persona, or the workspace can't be read or written.
#[boxed::boxed]
pub async fn import_plan(call: &Call, command: ImportWeekPlan, label: Option<&str>) -> Result<WeekImported, ApiError> {
    let engine = &*call.engine;
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let ImportWeekPlan { text, accounts, model, .. } = command;
    check_accounts(call, &accounts)?;

    let mut answer = steps::parse(engine, persona, text, &model).await?;
    let mut result = import_answer(call, persona, &accounts, &mut answer, label).await?;
    if answer.plan.is_about_changes() {
        result.undo = one_undo(engine, &result.undo).await?;
    }
    if !result.added.is_empty() {
        Run::of(engine, persona).settle();
    }
    Ok(result)
}

/// The connected writer's answer comes here again with each post that arrives, so every part must be safe to repeat.
#[boxed::boxed]
pub(super) async fn import_answer(
    call: &Call,
    persona: PersonaId,
    accounts: &[AccountId],
    answer: &mut Answer,
    label: Option<&str>,
) -> Result<WeekImported, ApiError> {
    let engine = &*call.engine;
    let is_pasted = answer.asked.is_none();
    let run = Run::of(engine, persona);
    let _choosing = run.choosing.lock().await;
    let mut result = WeekImported::default();
    let items = store_items(call, persona, &answer.plan.items, &mut result).await?;
    if answer.plan.is_about_changes() {
        changes::take(call, persona, answer, &mut result).await?;
        if answer.plan.posts.is_empty() || !items.are_own {
            result.notes.extend(answer.plan.is_incomplete.then(|| notes::incomplete(engine, 0)));
            let is_unused = answer.plan.rewrites.is_empty();
            result
                .notes
                .extend(answer.plan.posts.iter().filter(|_| is_unused).map(|post| notes::left_out(engine, post)));
            result.left_over = std::mem::take(&mut answer.plan.left_over);
            return Ok(result);
        }
    }
    // a chat may go on with only its ideas, and then only the code shows whose they are
    let has_ideas = !answer.plan.ideas.is_empty() && answer.code().is_some();
    if is_pasted && answer.plan.posts.is_empty() && !items.are_own && !has_ideas {
        return Err(bad_request(engine.texts().week_plan.answer_no_plan()));
    }
    // only now, because an instruction may have changed the queues and removed drafts
    let mut planner = Planner::new(call, Some(persona), accounts, answer.start(engine)?).await?;
    if let Some(piece) = answer.piece() {
        planner.choose_piece(piece).await?;
    }
    answer.leave_touched(&planner.history);
    let Assigned { week, posts, missing } = steps::assign(&planner, answer, &mut result).await?;

    let mut checked = steps::check(week, answer.remarks(), posts).await?;
    if let Some(asked) = &answer.asked {
        asked.keep_sound_drafts(&mut checked);
    }
    // without a code, only its quotations and its earlier drafts show whose plan it is
    if is_pasted && answer.plan.code.is_none() && checked.quotes_no_source() && result.unchanged == 0 && !items.are_own
    {
        return Err(steps::for_other_persona(engine));
    }
    if answer.asked.as_mut().is_some_and(|asked| !asked.accepts(&checked)) {
        return Ok(result);
    }
    result.notes.extend(checked.left_out.iter().map(|post| notes::left_out(engine, post)));
    result.notes.extend(answer.plan.superseded.iter().map(|post| notes::superseded(engine, post)));
    let returned = checked.returned();
    result.follow_up = follow_up(answer.code().unwrap_or(&checked.week.code), &missing, &returned);
    result.missing = (!missing.is_empty()).then_some(missing.len());

    super::shots::keep(engine, persona, &answer.plan.shots).await?;
    let designed = steps::design(&planner, checked, answer, &mut result).await?;

    let for_reels = steps::store(&planner, designed, label, &mut result).await?;
    if answer.piece().is_none() && answer.asked.as_ref().is_none_or(|asked| asked.round != steps::Round::Arriving) {
        result.undo.splice(0..0, crate::ideas::store(call, persona, &answer.plan.ideas).await?);
    }
    let week_start = slots::week(engine, answer.first_day).map_or(planner.around, |week| week.start);
    planner.make_reels(week_start, &for_reels).await;

    if let Some(span) = week_to_go_on(answer) {
        ask_for_next(call, accounts, span, &returned, &mut result).await?;
    }
    if is_pasted && answer.plan.is_incomplete {
        result.notes.push(notes::incomplete(engine, result.missing.unwrap_or_default()));
    }
    result.left_over = std::mem::take(&mut answer.plan.left_over);
    Ok(result)
}

/// A whole answer with a post for its week settles that week, even if it leaves a slot out. So the plan always moves on, unless
/// the answer was cut off or its request may have had no room for all of the week's slots.
fn week_to_go_on(answer: &Answer) -> Option<Span> {
    let span = answer.span()?;
    let posts = &answer.plan.posts;
    let has_begun = posts.iter().any(|post| post.day.is_none_or(|day| span.at(day).week >= span.week));
    let may_lack_posts = !has_begun || answer.plan.is_incomplete || posts.len() >= SHORT_SLOTS_MAX;
    if may_lack_posts { Some(span) } else { span.following() }
}

/// Has the follow-up ask for the first week that lacks posts, from the current one of `span` on.
#[boxed::boxed]
async fn ask_for_next(
    call: &Call,
    accounts: &[AccountId],
    span: Span,
    returned: &[(DateTime, Vec<String>)],
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    let engine = &*call.engine;
    let Some(rest) = Period::rest_of(engine, span) else { return Ok(()) };
    let mut planner = Planner::new(call, call.persona(), accounts, rest.days.start).await?;
    let candidates = planner.candidates(planner.first_day()).await?;
    let places = planner.places(&rest.days, &candidates, Entry::is_unwritten).await?;
    let batch = rest.batch(engine, places, SLOTS_MAX);
    let Some(Span { first, weeks, week }) = batch.period.span.filter(|_| !batch.places.is_empty()) else {
        return Ok(());
    };
    result.follow_up = Some(planner.week_for(&batch, candidates).await?.next_request(&corrections(returned)));
    result.missing = Some(batch.places.len());
    result.next = Some(NextWeek { from: first, weeks, week, missing: batch.count() });
    Ok(())
}

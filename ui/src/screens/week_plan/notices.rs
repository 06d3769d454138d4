//! What stands above the drafts: progress, a missing account, and drafts that can't be scheduled.

use contract::ApiError;
use contract::accounts::ListAccounts;
use contract::week_plan::{PlanRun, PlanStep, PlannedDraftView};
use contract::week_schedule::{Hold, WeekReels};
use domain::id::{PersonaId, PostId};
use ui_state::screens::week_plan::STOP;
use ui_state::screens::week_plan::calendar::title;
use yew::prelude::*;

use super::answer::refusal;
use super::reels::waits_for_answer;
use super::scheduling::Scheduling;
use crate::backend::use_query_for;
use crate::components::{Button, Empty, Icon, Look, Notice, NoticeTone, To};
use crate::frame::context::Clock;
use crate::i18n::{Texts, use_texts};
use crate::route::Route;
use crate::screens::accounts::{Connect, ConnectDialog};
use crate::state::keys::Cmd;

/// `waiting` is said while there is nothing to count.
pub fn progress(run: Option<&PlanRun>, waiting: &str, onstop: Option<&Callback<()>>, texts: &'static Texts) -> Html {
    let t = texts.week_plan;
    let run = run.filter(|run| run.running);
    let after_writing = run.and_then(|run| match run.step? {
        PlanStep::Writing => None,
        PlanStep::Correcting => Some(texts.unwritten_week.correcting()),
        PlanStep::LastLook => Some(texts.unwritten_week.last_look()),
    });
    let waiting = after_writing.unwrap_or(waiting);
    let counts = run.filter(|run| run.total > 0 && after_writing.is_none()).map(|run| (run.done, run.total));
    let label = counts.map_or_else(|| waiting.to_owned(), |(done, total)| t.progress(total.min(done + 1), total));
    html! {
        <div class="row plan-progress">
            <p class="sm" role="status">{ &label }</p>
            if let Some((done, total)) = counts {
                <progress class="grow" max={total.to_string()} value={done.to_string()} aria-label={label.clone()} />
            } else {
                <progress class="grow" aria-label={label.clone()} />
            }
            if let Some(onstop) = onstop {
                <Button id="plan-stop" keys={Cmd::Own(&STOP)} onclick={onstop.reform(|_: MouseEvent| ())}>{ t.stop() }</Button>
            }
        </div>
    }
}

/// One sentence for each thing that happened.
pub fn summary(scheduled: usize, in_review: usize, left: usize, texts: &'static Texts) -> String {
    let t = texts.week_plan;
    let sentences = [
        (scheduled > 0).then(|| t.scheduled(scheduled)),
        (in_review > 0).then(|| t.in_review(in_review)),
        (left > 0).then(|| t.left(left)),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Explains the posts that a rule keeps from being scheduled or confirmed. A tile shows the other reasons itself.
pub fn refused(
    scheduling: &Scheduling,
    reels: &WeekReels,
    onopen: &Callback<PostId>,
    texts: &'static Texts,
    clock: &Clock,
) -> Html {
    let row = |draft: &PlannedDraftView, why: &ApiError| {
        let post = draft.post;
        let day = texts.time.short_day(clock.local(draft.at).date(), clock.today());
        html! {
            <li>
                <button type="button" class="text-link" onclick={onopen.reform(move |_: MouseEvent| post)}>{ day }{ " · " }<bdi>{ title(draft) }</bdi></button>
                { ": " }{ refusal(why, texts) }
            </li>
        }
    };
    let unexplained = scheduling.held.iter().filter(|(draft, held)| held.hold == Hold::Rule && draft.at > clock.now);
    let drafts = unexplained.filter(|(draft, _)| !waits_for_answer(draft, reels));
    let mut rows: Vec<Html> = drafts.map(|(draft, held)| row(draft, &held.why)).collect();
    rows.extend(scheduling.refused.iter().map(|(post, why)| row(post, why)));
    html! {
        if !rows.is_empty() {
            <div id="plan-refused"><Notice tone={NoticeTone::Warn}><ul class="plan-left">{ rows.into_iter().collect::<Html>() }</ul></Notice></div>
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct NoAccountProps {
    pub onconnect: Callback<()>,
}

#[component]
pub fn NoAccount(props: &NoAccountProps) -> Html {
    let texts = use_texts();
    let t = texts.week_plan;
    let has_others = use_query_for(None, ListAccounts {}).data.is_some_and(|all| !all.is_empty());
    html! {
        <Empty icon={Icon::Accounts} title={t.no_account()} text={t.no_account_text()}>
            <div class="row wrap">
                <Button id="plan-connect" look={Look::Go} onclick={props.onconnect.reform(|_: MouseEvent| ())}>{ texts.insights.connect() }</Button>
                if has_others { <To route={Route::Personas} class="btn">{ t.choose_accounts() }</To> }
            </div>
        </Empty>
    }
}

/// A callback that opens the dialog for the persona's first account, and that dialog while it is open.
#[hook]
pub fn use_connect(persona: PersonaId) -> (Callback<()>, Html) {
    let open = use_state_eq(|| false);
    let set = open.setter().to_callback();
    let dialog = html! { if *open { <ConnectDialog start={Connect::new()} persona={Some(persona)} onclose={set.reform(|_| false)} /> } };
    (set.reform(|()| true), dialog)
}

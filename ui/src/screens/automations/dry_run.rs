//! The result of a dry run.

use std::rc::Rc;

use contract::automations::{DryRun, DryRunAutomation, ProblemKind, RuleProblem};
use contract::{ApiError, Code};
use domain::automation::Outcome;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::components::{Button, ErrorPanel, Look, Notice, NoticeTone, Skeleton};
use crate::frame::context::use_frame;
use crate::i18n::AutomationsTexts;

/// Rows that are drawn.
const SHOWN: usize = 30;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub request: DryRunAutomation,
    /// The problems that the editor shows. The dry run is repeated when they change.
    #[prop_or_default]
    pub problems: Option<Vec<RuleProblem>>,
    /// Takes the feed that a web page names.
    #[prop_or_default]
    pub onfeed: Option<Callback<String>>,
    /// The rule wasn't saved because of its feed.
    #[prop_or_default]
    pub unsaved: bool,
}

const FEED_ACTION: &str = "rule-feed-action";

fn feed_error(error: &ApiError, props: &Props, retry: &Callback<()>, t: AutomationsTexts) -> Html {
    let heading = match error.code {
        Code::BadRequest => t.not_a_feed(),
        _ => t.feed_failed(),
    };
    let actions = match props.onfeed.as_ref().zip(error.detail.clone()) {
        Some((onfeed, feed)) => html! {
            <Button id={FEED_ACTION} look={Look::Go} onclick={onfeed.reform(move |_: MouseEvent| feed.clone())}>{ t.use_this_feed() }</Button>
        },
        None => {
            html! { <Button id={FEED_ACTION} onclick={retry.reform(|_: MouseEvent| ())}>{ t.try_again() }</Button> }
        }
    };
    html! {
        <Notice tone={NoticeTone::Bad} {actions}>
            <p><b>{ heading }</b></p>
            <p class="rule-run-title">{ &error.message }</p>
            if props.unsaved { <p>{ t.not_saved_yet() }</p> }
        </Notice>
    }
}

#[component]
pub fn DryRunResult(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.automations;
    // not a query: it reads a feed, so it is neither cached nor repeated with every change
    let answer = use_state(|| None::<Result<DryRun, Rc<ApiError>>>);
    let tries = use_state_eq(|| 0_u32);
    {
        let answer = answer.setter();
        use_effect_with((props.request.clone(), props.problems.clone(), *tries), move |(request, ..)| {
            let request = request.clone();
            answer.set(None);
            spawn_local(async move { answer.set(Some(call(request).await.map_err(Rc::new))) });
        });
    }
    // Save may have been pressed with this part of the dialog out of sight
    use_effect_with(props.unsaved && matches!(*answer, Some(Err(_))), |shows| {
        if *shows {
            crate::platform::focus_when_drawn(FEED_ACTION);
        }
    });
    let retry = Callback::from(move |()| tries.set(*tries + 1));
    let result = match &*answer {
        Some(Err(error)) if error.path.as_deref() == Some("when.url") => return feed_error(error, props, &retry, t),
        None => return html! { <Skeleton rows=2 /> },
        Some(Err(error)) => {
            return html! { <ErrorPanel error={error.clone()} {retry} /> };
        }
        Some(Ok(result)) => result,
    };
    let items = t.item_count(result.items);
    let made = match (result.posts, result.ideas) {
        (0, 0) if !result.rows.iter().any(|row| row.outcome == Outcome::Done) => t.nothing().to_owned(),
        (0, 0) => t.run_count(result.matched),
        (0, ideas) => t.idea_count(ideas),
        (posts, _) => t.post_count(posts),
    };
    let summary = match result.items {
        0 => t.dry_run_empty().to_owned(),
        _ => t.dry_run_summary(&made, &items),
    };
    let rows = result.rows.iter().take(SHOWN).map(|row| {
        html! {
            <li class="rule-run">
                { super::words::outcome(t, row.outcome) }
                <div class="grow">
                    <p class="rule-run-title"><bdi>{ &row.title }</bdi></p>
                    if !row.text.is_empty() { <p class="rule-text sm" dir="auto">{ &row.text }</p> }
                    <p class="sm muted">{ t.why(row.why) }{ " " }{ &row.detail }</p>
                </div>
                <time class="sm muted">{ clock.moment(row.at) }</time>
            </li>
        }
    });
    let more = (result.items as usize).saturating_sub(SHOWN);
    html! {
        <div class="stack dry-run">
            <p role="status"><b>{ summary }</b></p>
            if let Some(time) = result.next_time.map(|at| clock.moment(at)) {
                <p class="sm muted">
                    if props.problems.iter().flatten().any(|problem| problem.kind == ProblemKind::NoQueue) {
                        { t.no_queue() }
                    }
                    { t.next_time(&time) }
                </p>
            }
            { for result.problems.iter().filter(|_| props.problems.is_none()).map(|problem| html! {
                <Notice tone={if problem.blocks { NoticeTone::Warn } else { NoticeTone::Info }}>{ problem.sentence.clone() }</Notice>
            }) }
            if result.items > 0 { <ul class="card list">{ for rows }</ul> }
            if more > 0 { <p class="sm muted">{ t.older_runs(more) }</p> }
        </div>
    }
}

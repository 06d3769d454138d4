//! The result of a dry run.

use std::rc::Rc;

use contract::automations::{DryRun, DryRunAutomation, ProblemKind, RuleProblem};
use contract::{ApiError, Code};
use domain::automation::Outcome;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::words::Say;
use crate::backend::call;
use crate::components::{Button, ErrorPanel, Look, Notice, NoticeTone, Skeleton};
use crate::frame::context::use_frame;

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

fn feed_error(error: &ApiError, props: &Props, retry: &Callback<()>, say: Say) -> Html {
    let heading = match error.code {
        Code::BadRequest => say.t("This URL isn’t a working feed", "Diese URL ist kein lesbarer Feed"),
        _ => say.t("The feed couldn’t be loaded", "Der Feed ließ sich nicht laden"),
    };
    let actions = match props.onfeed.as_ref().zip(error.detail.clone()) {
        Some((onfeed, feed)) => html! {
            <Button id={FEED_ACTION} look={Look::Go} onclick={onfeed.reform(move |_: MouseEvent| feed.clone())}>{ say.t("Use this feed", "Feed dieser Seite verwenden") }</Button>
        },
        None => {
            html! { <Button id={FEED_ACTION} onclick={retry.reform(|_: MouseEvent| ())}>{ say.t("Try again", "Erneut versuchen") }</Button> }
        }
    };
    html! {
        <Notice tone={NoticeTone::Bad} {actions}>
            <p><b>{ heading }</b></p>
            <p class="rule-run-title">{ &error.message }</p>
            if props.unsaved { <p>{ say.t("The rule isn’t saved yet. To keep the URL that you entered, save again.", "Die Regel ist noch nicht gespeichert. Speichern Sie erneut, um die eingegebene URL zu behalten.") }</p> }
        </Notice>
    }
}

#[component]
pub fn DryRunResult(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let say = Say::of(texts);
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
        Some(Err(error)) if error.path.as_deref() == Some("when.url") => return feed_error(error, props, &retry, say),
        None => return html! { <Skeleton rows=2 /> },
        Some(Err(error)) => {
            return html! { <ErrorPanel error={error.clone()} {retry} /> };
        }
        Some(Ok(result)) => result,
    };
    let count = |number: u32, one: [&'static str; 2], many: [&'static str; 2]| {
        format!("{number} {}", say.pair(if number == 1 { one } else { many }))
    };
    let items = count(result.items, ["item", "Eintrag"], ["items", "Einträge"]);
    let made = match (result.posts, result.ideas) {
        (0, 0) if !result.rows.iter().any(|row| row.outcome == Outcome::Done) => say.t("nothing", "nichts").to_owned(),
        (0, 0) => count(result.matched, ["run", "Lauf"], ["runs", "Läufe"]),
        (0, ideas) => count(ideas, ["idea", "Idee"], ["ideas", "Ideen"]),
        (posts, _) => count(posts, ["post", "Beitrag"], ["posts", "Beiträge"]),
    };
    let summary = match result.items {
        0 => say
            .t(
                "Nothing in the last 30 days would have started this rule.",
                "Nichts in den letzten 30 Tagen hätte diese Regel ausgelöst.",
            )
            .to_owned(),
        _ => say.t(
            format!("In the last 30 days, this rule would have made {made} from {items}."),
            format!("In den letzten 30 Tagen gab es {items}. Ergebnis dieser Regel: {made}."),
        ),
    };
    let rows = result.rows.iter().take(SHOWN).map(|row| {
        html! {
            <li class="rule-run">
                { say.outcome(row.outcome) }
                <div class="grow">
                    <p class="rule-run-title"><bdi>{ &row.title }</bdi></p>
                    if !row.text.is_empty() { <p class="rule-text sm" dir="auto">{ &row.text }</p> }
                    <p class="sm muted">{ say.why(row.why) }{ " " }{ &row.detail }</p>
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
                        { say.t("There’s no queue. ", "Es gibt keine Warteschlange. ") }
                    }
                    { say.t(format!("A post made now would get this time: {time}."), format!("Ein Beitrag bekäme jetzt diese Zeit: {time}.")) }
                </p>
            }
            { for result.problems.iter().filter(|_| props.problems.is_none()).map(|problem| html! {
                <Notice tone={if problem.blocks { NoticeTone::Warn } else { NoticeTone::Info }}>{ problem.sentence.clone() }</Notice>
            }) }
            if result.items > 0 { <ul class="card list">{ for rows }</ul> }
            if more > 0 { <p class="sm muted">{ say.t(format!("And {more} older ones."), format!("Und {more} ältere.")) }</p> }
        </div>
    }
}

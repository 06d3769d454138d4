//! "Plan my week": a draft for each free slot. They are written one after the other, and each is accepted by itself.

use std::rc::Rc;

use contract::ApiError;
use contract::assistant::{AcceptPlannedPost, PlanWeek, PlannedPost, Suggestions, WeekPlan};
use contract::models::GetAssistant;
use contract::personas::ListPersonas;
use domain::id::PersonaId;
pub use ui_state::screens::assistant::plan::PLAN_WEEK;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::job::Streaming;
use super::suggestion::{SetUpNotice, destination, failure, is_usable, verdict};
use crate::backend::{call, use_query};
use crate::components::{Button, Dialog, Field, Glyph, Icon, Look, Notice, Select, Skeleton};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::frame::persona::use_persona;
use crate::state::keys::Cmd;

#[component]
pub fn PlanWeekButton() -> Html {
    let (texts, ..) = use_frame();
    let open = use_state_eq(|| false);
    let show = |shown: bool| {
        let open = open.setter();
        Callback::from(move |()| open.set(shown))
    };
    use_commands(vec![Bound { cmd: Cmd::Own(&PLAN_WEEK), run: show(true), title: None }]);
    html! {
        <>
            <Button id="plan-week" icon={Icon::Sparkle} keys={Cmd::Own(&PLAN_WEEK)} onclick={show(true).reform(|_: MouseEvent| ())}>{ texts.assistant.plan_week() }</Button>
            if *open { <PlanDialog onclose={show(false)} /> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct DialogProps {
    onclose: Callback<()>,
}

#[component]
fn PlanDialog(props: &DialogProps) -> Html {
    let (texts, ..) = use_frame();
    let t = texts.assistant;
    let personas = use_query(ListPersonas {}).data;
    let shown = use_persona();
    let chosen = use_state_eq(|| shown);
    let persona = chosen.or_else(|| Some(personas.as_ref()?.first()?.persona.id));
    let options = personas.iter().flat_map(|list| list.iter());
    let options: Vec<(AttrValue, AttrValue)> =
        options.map(|view| (view.persona.id.to_string().into(), view.persona.text.name.clone().into())).collect();
    let onchange = Callback::from(move |id: AttrValue| chosen.set(id.parse().ok()));
    let unsaved = use_state_eq(|| false);
    let onunsaved = use_callback(unsaved.setter(), |has_drafts: bool, unsaved| unsaved.set(has_drafts));
    let footer = html! { <Button onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.close() }</Button> };
    html! {
        <Dialog open=true wide=true sticky={*unsaved} title={texts.assistant.plan_week()} onclose={props.onclose.clone()} {footer}>
            <div class="stack">
                if let Some(persona) = persona {
                    <Field id="plan-persona" label={t.persona()} hint={t.plan_hint()}>
                        <Select id="plan-persona" {options} value={persona.to_string()} {onchange} />
                    </Field>
                    <Week key={persona.to_string()} {persona} {onunsaved} />
                } else if personas.is_some() {
                    <Notice>{ t.no_persona() }</Notice>
                }
            </div>
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct WeekProps {
    /// Whether there are drafts that closing would lose.
    onunsaved: Callback<bool>,
    persona: PersonaId,
}

#[component]
fn Week(props: &WeekProps) -> Html {
    let (texts, ..) = use_frame();
    let t = texts.assistant;
    let assistant = use_query(GetAssistant {}).data;
    let plan = use_state(|| None::<Result<WeekPlan, ApiError>>);
    // the post that is being written; those before it are done
    let turn = use_state_eq(|| 0_usize);
    let writing = use_state_eq(|| false);
    let saved = use_state_eq(|| 0_usize);
    use_effect_with((*turn > *saved, props.onunsaved.clone()), |(has_drafts, report)| report.emit(*has_drafts));
    let onsaved = Callback::from(move |()| saved.set(*saved + 1));
    {
        let plan = plan.setter();
        use_effect_with(props.persona, move |persona| {
            let command = PlanWeek { persona: Some(*persona), outline_only: true };
            spawn_local(async move { plan.set(Some(call(command).await)) });
        });
    }
    let (plan, model) = match (&*plan, &assistant) {
        (Some(Ok(plan)), Some(assistant)) => (plan, assistant.model.as_ref()),
        (Some(Err(error)), _) => return failure(error, texts),
        _ => return html! { <Skeleton /> },
    };
    if plan.posts.is_empty() {
        return html! { <Notice>{ if plan.free_slots == 0 { t.no_slots() } else { t.no_topics() } }</Notice> };
    }
    let onwritten = {
        let (turn, writing) = (turn.clone(), writing.setter());
        Callback::from(move |answered: bool| if answered { turn.set(*turn + 1) } else { writing.set(false) })
    };
    let posts = plan.posts.iter().enumerate().map(|(place, post)| {
        html! { <Planned post={Rc::new(post.clone())} persona={plan.persona} is_writing={*writing && place == *turn} onwritten={onwritten.clone()} onsaved={onsaved.clone()} /> }
    });
    let toggle = {
        let writing = writing.clone();
        move |_: MouseEvent| writing.set(!*writing)
    };
    html! {
        <>
            if let Some(model) = model {
                <div class="row wrap">
                    <p class="grow sm muted">{ t.plan_summary(plan.posts.len(), plan.free_slots) }{ " " }{ destination(model, texts) }</p>
                    if *turn < plan.posts.len() {
                        <Button id="write-week" look={if *writing { Look::Plain } else { Look::Go }} onclick={toggle}>{ if *writing { t.stop() } else { t.write_drafts() } }</Button>
                    }
                </div>
            } else {
                <SetUpNotice />
            }
            <ul class="stack assistant-plan">{ for posts }</ul>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct PlannedProps {
    post: Rc<PlannedPost>,
    persona: PersonaId,
    is_writing: bool,
    /// False if the model failed, which pauses the plan.
    onwritten: Callback<bool>,
    onsaved: Callback<()>,
}

#[component]
fn Planned(props: &PlannedProps) -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.assistant;
    let post = &props.post;
    let result = use_state(|| None::<Suggestions>);
    let error = use_state_eq(|| None::<ApiError>);
    let rewriting = use_state_eq(|| false);
    let saving = use_state_eq(|| false);
    let outcome = use_state_eq(|| None::<&'static str>);
    let ondone = {
        let (result, error, rewriting) = (result.setter(), error.setter(), rewriting.setter());
        let onwritten = props.is_writing.then(|| props.onwritten.clone());
        Callback::from(move |done: Result<Suggestions, ApiError>| {
            let answered = done.is_ok();
            error.set(done.as_ref().err().cloned());
            if let Ok(written) = done {
                result.set(Some(written));
            }
            rewriting.set(false);
            onwritten.iter().for_each(|onwritten| onwritten.emit(answered));
        })
    };
    let accept = |text: &str, model: &str, schedules: bool| {
        let (text, model, when) = (text.to_owned(), model.to_owned(), schedules.then(|| post.when.clone()));
        let command =
            AcceptPlannedPost { persona: props.persona, text, model, accounts: Vec::new(), idea: post.idea, when };
        let (saving, outcome, error) = (saving.setter(), outcome.setter(), error.setter());
        let onsaved = props.onsaved.clone();
        Callback::from(move |_: MouseEvent| {
            let (command, saving, outcome, error) = (command.clone(), saving.clone(), outcome.clone(), error.clone());
            let onsaved = onsaved.clone();
            saving.set(true);
            spawn_local(async move {
                match call(command).await {
                    Ok(accepted) => {
                        let status = accepted.written.status;
                        outcome.set(Some(if schedules && accepted.not_scheduled.is_none() {
                            texts.status(status)
                        } else {
                            t.saved_as_draft()
                        }));
                        onsaved.emit(());
                        error.set(accepted.not_scheduled);
                    }
                    Err(refused) => error.set(Some(refused)),
                }
                saving.set(false);
            });
        })
    };
    let again = {
        let rewriting = rewriting.setter();
        move |_: MouseEvent| rewriting.set(true)
    };
    let written = result.as_ref().and_then(|result| Some((result.suggestions.first()?, &result.model)));
    let body = match (written, *outcome) {
        _ if props.is_writing || *rewriting => html! { <Streaming request={Rc::new(post.request.clone())} {ondone} /> },
        (None, _) => Html::default(),
        (Some((suggestion, _)), Some(outcome)) => html! {
            <>
                <p class="assistant-text muted" dir="auto">{ &suggestion.text }</p>
                <p class="row sm assistant-passed" role="status"><Glyph icon={Icon::Check} />{ outcome }</p>
            </>
        },
        (Some((suggestion, model)), None) => html! {
            <>
                if is_usable(suggestion) { <p class="assistant-text" dir="auto">{ &suggestion.text }</p> }
                { verdict(suggestion, texts) }
                <div class="row wrap">
                    if suggestion.ok { <Button look={Look::Go} disabled={*saving} onclick={accept(&suggestion.text, model, true)}>{ t.schedule() }</Button> }
                    if is_usable(suggestion) { <Button disabled={*saving} onclick={accept(&suggestion.text, model, false)}>{ t.save_as_draft() }</Button> }
                    <Button look={Look::Quiet} icon={Icon::Refresh} onclick={again}>{ t.again() }</Button>
                </div>
            </>
        },
    };
    html! {
        <li class="card stack assistant-card">
            <div class="row">
                <b class="num">{ clock.moment(post.at) }</b>
                <bdi class="grow cut" title={post.topic.clone()}>{ &post.topic }</bdi>
                <span class="row sm muted"><Glyph icon={if post.idea.is_some() { Icon::Idea } else { Icon::Rising }} />{ if post.idea.is_some() { t.idea() } else { t.trend() } }</span>
            </div>
            { body }
            if let Some(error) = &*error { { failure(error, texts) } }
        </li>
    }
}

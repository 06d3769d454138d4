//! The dialog that makes a review's files.

use std::collections::BTreeMap;

use contract::Code;
use contract::client_reviews::{ClientPost, ExportReview, ExportedReview, PreviewReview};
use contract::facts::{ListOutdatedPosts, OutdatedPost};
use contract::personas::ListPersonas;
use contract::program::Language;
use contract::reports::{OpenReport, SaveReportAs};
use contract::week_plan::{ListPlannedDrafts, PlannedDraftView};
use domain::document::client_decisions::ClientState;
use domain::id::{PersonaId, PostId};
use jiff::civil::Date;
use yew::prelude::*;

use super::marks::badge;
use super::{ClientRequirement, title};
use crate::backend::{call, use_action, use_query, use_query_if};
use crate::components::{
    Button, DateField, Dialog, Empty, Field, Glyph, Icon, Look, Notice, NoticeTone, Select, Skeleton, TextArea, To,
    view,
};
use crate::frame::context::use_frame;
use crate::frame::persona::use_persona;
use crate::i18n::Texts;
use crate::later::OnDemand;
use crate::platform;
use crate::route::Route;
use crate::screens::export::progress::{Progress, stop};
use crate::state::browser::is_in_browser;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub persona: Option<PersonaId>,
    pub from: Date,
    pub to: Date,
    pub onanswer: Callback<()>,
    pub onclose: Callback<()>,
}

/// The posts that should be corrected before a client sees them, each with the reason. `None` while they are checked.
#[hook]
fn use_doubts() -> Option<BTreeMap<PostId, &'static str>> {
    let (texts, _, _) = use_frame();
    let (planned, outdated) = (use_query(ListPlannedDrafts::default()), use_query(ListOutdatedPosts {}));
    if (planned.data.is_none() && planned.error.is_none()) || (outdated.data.is_none() && outdated.error.is_none()) {
        return None;
    }
    Some(doubts(&planned.data.unwrap_or_default().drafts, &outdated.data.unwrap_or_default(), texts))
}

pub(super) fn doubts(
    drafts: &[PlannedDraftView],
    outdated: &[OutdatedPost],
    texts: &'static Texts,
) -> BTreeMap<PostId, &'static str> {
    let t = texts.client_review;
    let mut doubts = BTreeMap::new();
    for draft in drafts {
        if !draft.contradictions.is_empty() {
            doubts.insert(draft.post, t.contradicts_facts());
        } else if draft.needs_review() || draft.is_starting_point() || !draft.problems.is_empty() {
            doubts.insert(draft.post, t.needs_review());
        }
    }
    for post in outdated.iter().filter_map(|one| one.post) {
        doubts.insert(post, t.contradicts_facts());
    }
    doubts
}

pub(super) fn is_answered(one: &ClientPost) -> bool {
    // a rejected post without a review was changed or copied since
    let is_rejected_as_it_is = one.state == ClientState::ChangesRequested && one.review.is_some();
    one.state == ClientState::Approved || is_rejected_as_it_is
}

pub type SendDialog = OnDemand<LoadedSendDialog>;

#[component]
pub fn LoadedSendDialog(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.client_review;
    let (shown, personas) = (use_persona(), use_query(ListPersonas {}).data);
    let (picked, language) = (use_state_eq(|| props.persona), use_state_eq(|| None::<Language>));
    let (from, to) = (use_state_eq(|| props.from.to_string()), use_state_eq(|| props.to.to_string()));
    let (note, ticks) = (use_state_eq(String::new), use_state_eq(BTreeMap::<PostId, bool>::new));
    let (action, done) = (use_action(), use_state_eq(|| None::<ExportedReview>));
    let clients = || {
        personas
            .iter()
            .flat_map(|all| all.iter())
            .map(|view| &view.persona)
            .filter(|one| shown.is_none_or(|id| id == one.id))
    };
    let persona = (*picked).or(shown).or(clients().next().map(|first| first.id));
    let preview =
        use_query_if(persona.map(|_| PreviewReview { persona, from: from.parse().ok(), to: to.parse().ok() }));
    let doubts = use_doubts();
    let onclose = props.onclose.clone();
    if let Some(files) = &*done {
        return html! { <Files files={files.clone()} {onclose} /> };
    }
    let Some(client) = persona else {
        return html! {
            <Dialog open=true title={t.send()} {onclose}>
                if personas.is_some() {
                    <Empty icon={Icon::Personas} title={t.no_client()} text={t.no_client_hint()}>
                        <To route={Route::Personas} class="btn go">{ t.open_personas() }</To>
                    </Empty>
                }
            </Dialog>
        };
    };
    let current = preview.data.as_ref().filter(|_| !preview.previous && preview.error.is_none());
    let is_chosen = |one: &ClientPost| {
        let passed = doubts.as_ref().is_some_and(|all| !all.contains_key(&one.post));
        ticks.get(&one.post).copied().unwrap_or(passed && !is_answered(one))
    };
    let posts: Vec<PostId> =
        current.iter().flat_map(|found| &found.posts).filter(|one| is_chosen(one)).map(|one| one.post).collect();
    let (count, spoken) = (posts.len(), (*language).or(current.map(|found| found.language)).unwrap_or(texts.language));
    let export = {
        let request = ExportReview {
            persona,
            posts: Some(posts),
            language: Some(spoken),
            note: (*note).clone(),
            from: None,
            to: None,
        };
        let (action, done) = (action.clone(), done.setter());
        Callback::from(move |_: MouseEvent| {
            let done = done.clone();
            action.run(request.clone(), move |files| {
                done.set(Some(files));
                platform::focus_when_drawn("client-done");
            });
        })
    };
    let row = |one: &ClientPost| {
        let (ticks, post, checked) = (ticks.clone(), one.post, is_chosen(one));
        let onchange = move |_: Event| {
            let mut changed = (*ticks).clone();
            changed.insert(post, !checked);
            ticks.set(changed);
        };
        html! {
            <label class="row" key={post.to_string()}>
                <input type="checkbox" {checked} {onchange} />
                <bdi class="grow">{ title(&one.title, texts) }</bdi>
                if let Some(doubt) = doubts.as_ref().and_then(|all| all.get(&post)) {
                    <span class="row sm client-warning"><Glyph icon={Icon::Warning} />{ *doubt }</span>
                }
                if one.state != ClientState::NotSent { { badge(one, texts) } }
                if let Some(at) = one.due_at { <time class="sm muted num">{ clock.moment(at) }</time> }
            </label>
        }
    };
    let footer = html! {
        <>
            if action.is_busy() {
                <Progress />
                <Button onclick={Callback::from(|_: MouseEvent| stop())}>{ texts.frame.cancel() }</Button>
            } else {
                <span class="grow"><Button id="client-to-answer" look={Look::Quiet} onclick={props.onanswer.reform(|_: MouseEvent| ())}>{ t.record() }</Button></span>
                <Button onclick={onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            }
            <Button id="client-export" look={Look::Go} icon={Icon::Download} disabled={count == 0} busy={action.is_busy()} onclick={export}>{ t.create(count) }</Button>
        </>
    };
    let names: Vec<(AttrValue, AttrValue)> =
        clients().map(|one| (one.id.to_string().into(), one.text.name.clone().into())).collect();
    let languages: Vec<(AttrValue, AttrValue)> =
        Language::offered().map(|one| (one.code().into(), one.name().into())).collect();
    html! {
        <Dialog open=true title={t.send()} wide=true sticky={action.is_busy() || !note.is_empty()} {onclose} {footer}>
            <div class="stack">
                if let Some(error) = action.error().filter(|error| error.code != Code::Stopped) { <Notice tone={NoticeTone::Bad}><p>{ &error.message }</p></Notice> }
                <div class="client-fields">
                    <Field id="client-persona" label={t.client()}>
                        <Select id="client-persona" options={names} value={client.to_string()} onchange={picked.setter().to_callback().reform(|key: AttrValue| key.parse().ok())} />
                    </Field>
                    <Field id="client-language" label={t.file_language()}>
                        <Select id="client-language" options={languages} value={spoken.code()} onchange={language.setter().to_callback().reform(|key: AttrValue| Language::from_tag(&key))} />
                    </Field>
                    <Field id="client-from" label={t.first_day()}><DateField id="client-from" value={(*from).clone()} onchange={from.setter().to_callback()} /></Field>
                    <Field id="client-to" label={t.last_day()}><DateField id="client-to" value={(*to).clone()} onchange={to.setter().to_callback()} /></Field>
                </div>
                { view(&preview, html! { <Skeleton /> }, |found| html! {
                    <div class="client-posts">
                        if found.posts.is_empty() { <p class="muted">{ t.no_posts() }</p> }
                        { for found.posts.iter().map(row) }
                    </div>
                }) }
                <p class="hint">{ t.only_scheduled() }</p>
                <TextArea id="client-message" rows={2} label={t.note()} placeholder={t.note()} value={(*note).clone()} oninput={note.setter().to_callback()} />
                <ClientRequirement persona={client} />
            </div>
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct FilesProps {
    pub files: ExportedReview,
    pub onclose: Callback<()>,
}

#[component]
pub(super) fn Files(props: &FilesProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let action = use_action();
    let (t, files) = (texts.client_review, &props.files);
    let file = |name: &'static str, path: &String| {
        let open = {
            let (toaster, path) = (toaster.clone(), path.clone());
            Callback::from(move |_: MouseEvent| toaster.run_quietly(OpenReport { path: path.clone() }))
        };
        let (toaster, action, request) = (toaster.clone(), action.clone(), SaveReportAs { path: path.clone() });
        let save = Callback::from(move |_: MouseEvent| {
            let (toaster, request) = (toaster.clone(), request.clone());
            action.spawn(async move {
                match call(request).await {
                    Ok(Some(copy)) => toaster.say(texts.reports.saved_as(&copy)),
                    Ok(None) => {}
                    Err(error) => toaster.fail(&error),
                }
            });
        });
        html! {
            <div class="row" role="group" aria-label={name}>
                <b class="grow">{ name }</b>
                <Button icon={Icon::Eye} onclick={open}>{ texts.reports.open() }</Button>
                <Button icon={Icon::Download} onclick={save}>{ texts.reports.save_as() }</Button>
            </div>
        }
    };
    let footer = html! { <Button id="client-done" look={Look::Go} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.done() }</Button> };
    html! {
        <Dialog open=true title={t.ready()} wide=true onclose={props.onclose.clone()} {footer}>
            <div class="stack">
                if is_in_browser() { <p>{ t.ready_zip() }</p> }
                <p>{ t.ready_hint() }</p>
                <p>{ t.ready_waits() }</p>
                if !is_in_browser() { <div class="client-posts">{ file(t.web_page(), &files.path) }{ file("PDF", &files.pdf) }</div> }
                <p id="client-path" class="sm muted files-path">{ &files.path }</p>
                { for files.warnings.iter().map(|warning| html! { <Notice tone={NoticeTone::Warn}><p>{ warning }</p></Notice> }) }
            </div>
        </Dialog>
    }
}

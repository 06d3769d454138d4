//! Ideas in the calendar: on their days, and on their way to becoming posts.

use std::rc::Rc;

use contract::ApiError;
use contract::ideas::{DatedIdea, DraftIdea, GetIdeas, ListDatedIdeas, SaveIdea, SetIdeaDay};
use contract::personas::ListPersonas;
use domain::id::IdeaId;
use domain::idea::{Idea, IdeaText};
use domain::post::PostStatus;
use jiff::Timestamp;
use jiff::civil::Date;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::grid::Acts;
use super::panel::Panel;
use super::timing::{time_on, when};
use crate::backend::{call, use_action, use_query};
use crate::components::{Button, DateField, Dialog, Field, Glyph, Icon, Look, TextInput, use_steady};
use crate::frame::context::{Clock, use_frame};
use crate::platform;
use crate::screens::compose::desk::{wish_for, write_in};
use crate::state::calendar::Action;
use crate::state::month::moved;

/// What a dragged idea is called among dragged posts.
const DRAGGED: &str = "idea ";

pub fn dropped(text: &str) -> Option<IdeaId> {
    text.strip_prefix(DRAGGED)?.parse().ok()
}

pub fn drag(text: String) -> Callback<DragEvent> {
    Callback::from(move |event: DragEvent| {
        if let Some(data) = event.data_transfer() {
            data.clear_data().ok();
            data.set_data("text/plain", &text).ok();
            data.set_effect_allowed("move");
        }
    })
}

pub fn drag_idea(idea: IdeaId) -> Callback<DragEvent> {
    drag(format!("{DRAGGED}{idea}"))
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdeaAction {
    /// Asks for the title of a new one.
    Add(Date),
    /// Shows it, and asks for its day.
    Show(IdeaId),
    SetDay(IdeaId, Option<Date>),
    /// Opens its draft in the panel, and creates that first if needed. A time is kept with the idea.
    Write(IdeaId, Option<Timestamp>),
}

pub struct Ideas {
    /// Those with a day. Once an idea's post is scheduled, that takes its place.
    pub dated: Rc<Vec<DatedIdea>>,
    pub run: Callback<IdeaAction>,
    pub dialog: Html,
}

/// The instant of an idea that has a time of day.
pub fn time_of(idea: &DatedIdea, clock: &Clock) -> Option<Timestamp> {
    clock.zone.to_timestamp(idea.day.to_datetime(idea.time?)).ok()
}

#[hook]
pub fn use_ideas(panel: &Panel) -> Ideas {
    let (t, clock, toaster) = use_frame();
    let all = use_query(ListDatedIdeas::default()).data;
    let dated = use_memo(all, |all| {
        let is_open = |idea: &&DatedIdea| idea.status.is_none_or(|status| status == PostStatus::Draft);
        all.iter().flat_map(|all| all.iter()).filter(is_open).cloned().collect::<Vec<_>>()
    });
    // as on the board, the only persona is the obvious one
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let persona = personas.first().filter(|_| personas.len() == 1).map(|view| view.persona.id);
    let asked = use_state_eq(|| None::<(Option<IdeaId>, Option<Date>)>);
    let (known, open, ask) = (dated.clone(), panel.open.clone(), asked.setter());
    let run = use_steady(Callback::from(move |action: IdeaAction| {
        let find = |idea: IdeaId| known.iter().find(|known| known.idea == idea);
        match action {
            IdeaAction::Add(day) => ask.set(Some((None, Some(day)))),
            IdeaAction::Show(idea) => ask.set(Some((Some(idea), find(idea).map(|known| known.day)))),
            IdeaAction::SetDay(idea, day) if find(idea).map(|known| known.day) == day => {}
            IdeaAction::SetDay(idea, day) => {
                let planned = day.map(|day| t.planner.idea_planned(&t.time.short_day(day, clock.today())));
                let said = planned.unwrap_or_else(|| t.planner.idea_unplanned().to_owned());
                toaster.run(SetIdeaDay { idea, day, time: find(idea).and_then(|known| known.time) }, said);
            }
            IdeaAction::Write(idea, chosen) => {
                let (known, clock, toaster, open) = (find(idea).cloned(), clock.clone(), toaster.clone(), open.clone());
                let at = chosen.or_else(|| time_of(known.as_ref()?, &clock).filter(|at| *at > clock.now));
                let at = at.or_else(|| time_on(known.as_ref()?.day, &clock));
                spawn_local(async move {
                    let drafted = async {
                        if let Some(local) = chosen.map(|at| clock.local(at)) {
                            call(SetIdeaDay { idea, day: Some(local.date()), time: Some(local.time()) }).await?;
                        }
                        if let Some(post) = known.and_then(|known| known.post) {
                            return Ok(post);
                        }
                        let written = call(DraftIdea { idea, persona }).await?;
                        toaster.done(t.ideas.written(), &written);
                        Ok::<_, ApiError>(written.post)
                    };
                    match drafted.await {
                        Ok(post) => {
                            at.and_then(|at| when(at, &clock.zone_name)).into_iter().for_each(|at| wish_for(post, at));
                            write_in(post);
                            open.emit(post);
                        }
                        Err(error) => toaster.fail(&error),
                    }
                });
            }
        }
    }));
    let onclose = asked.setter().to_callback().reform(|()| None);
    let dialog =
        html! { if let Some((idea, day)) = *asked { <IdeaDialog {idea} {day} run={run.clone()} {onclose} /> } };
    Ideas { dated, run, dialog }
}

thread_local! {
    /// The idea that keys moved to another day, where its element is a new one.
    static MOVED: std::cell::Cell<Option<IdeaId>> = const { std::cell::Cell::new(None) };
}

#[derive(Properties, PartialEq)]
pub struct ChipProps {
    pub idea: DatedIdea,
    pub acts: Rc<Acts>,
}

/// An idea on its day, or the draft that it became.
#[component]
pub fn IdeaChip(props: &ChipProps) -> Html {
    let (t, clock, _) = use_frame();
    let DatedIdea { idea, day, post, .. } = props.idea;
    let (acts, node) = (props.acts.clone(), use_node_ref());
    {
        let node = node.clone();
        use_effect_with(day, move |_| {
            if let Some(element) = node.cast::<web_sys::Element>().filter(|_| MOVED.get() == Some(idea)) {
                MOVED.set(None);
                platform::focus(&element);
            }
        });
    }
    let (icon, kind, action) = match post {
        Some(_) => (Icon::Compose, t.status(PostStatus::Draft), IdeaAction::Write(idea, None)),
        None => (Icon::Idea, t.ideas.idea(), IdeaAction::Show(idea)),
    };
    let onclick = acts.idea.reform(move |_: MouseEvent| action);
    // Delete and the other keys must not reach a post that was selected before
    let dispatch = acts.dispatch.clone();
    let onfocus = move |_: FocusEvent| dispatch.dispatch(Action::Select(None));
    let today = clock.today();
    let onkeydown = move |event: KeyboardEvent| {
        let to = match (platform::press(&event).printed(platform::is_mac()), event.shift_key()) {
            ("ArrowLeft", true) => Some(moved(day, -1)),
            ("ArrowRight", true) => Some(moved(day, 1)),
            ("Delete", false) => None,
            _ => return,
        };
        event.prevent_default();
        MOVED.set(to.and(Some(idea)));
        acts.idea.emit(IdeaAction::SetDay(idea, to));
        to.into_iter().for_each(|day| acts.dispatch.dispatch(Action::Reveal { day, today }));
    };
    html! {
        <button type="button" ref={node} class="strip idea-chip" draggable="true" data-idea={idea.to_string()}
            title={format!("{kind}: {}", props.idea.title)} ondragstart={drag_idea(idea)} {onclick} {onfocus} {onkeydown}>
            <Glyph {icon} />
            <span class="visually-hidden">{ format!("{kind}: ") }</span>
            if let Some(at) = time_of(&props.idea, &clock) { <time>{ clock.time(at) }</time> }
            <bdi class="cut">{ &props.idea.title }</bdi>
        </button>
    }
}

pub fn chip(idea: &DatedIdea, acts: &Rc<Acts>) -> Html {
    html! { <IdeaChip key={idea.idea.to_string()} idea={idea.clone()} acts={acts.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct DialogProps {
    /// `None` for a new one.
    idea: Option<IdeaId>,
    day: Option<Date>,
    run: Callback<IdeaAction>,
    onclose: Callback<()>,
}

#[component]
fn IdeaDialog(props: &DialogProps) -> Html {
    let (t, clock, toaster) = use_frame();
    let board = use_query(GetIdeas {}).data;
    let mut all = board.iter().flat_map(|board| &board.columns).flat_map(|column| &column.ideas);
    let text = all.find(|view| Some(view.idea.id) == props.idea).map(|view| view.idea.text.clone());
    let (title, action) = (use_state_eq(String::new), use_action());
    let typed = use_state_eq(|| props.day.unwrap_or(clock.today()).to_string());
    let day = typed.parse::<Date>().ok();
    let is_complete = day.is_some() && (props.idea.is_some() || !title.trim().is_empty());
    let then = |action: IdeaAction| {
        let (run, onclose) = (props.run.clone(), props.onclose.clone());
        Callback::from(move |()| {
            onclose.emit(());
            run.emit(action);
        })
    };
    let save = match (props.idea, day.filter(|_| is_complete)) {
        (_, None) => Callback::noop(),
        (Some(idea), day) => then(IdeaAction::SetDay(idea, day)),
        (None, day) => {
            let (title, run, onclose, action) =
                (title.clone(), props.run.clone(), props.onclose.clone(), action.clone());
            Callback::from(move |()| {
                let text = IdeaText { title: title.trim().to_owned(), ..IdeaText::default() };
                let (run, onclose, toaster) = (run.clone(), onclose.clone(), toaster.clone());
                action.spawn(async move {
                    match call(SaveIdea { idea: None, text, column: None, base: None }).await {
                        Ok(saved) => {
                            onclose.emit(());
                            run.emit(IdeaAction::SetDay(saved.idea, day));
                        }
                        Err(error) => toaster.fail(&error),
                    }
                });
            })
        }
    };
    let click = |run: Callback<()>| run.reform(|_: MouseEvent| ());
    let write = props.idea.map(|idea| {
        let at = day.filter(|day| Some(*day) != props.day).and_then(|day| time_on(day, &clock));
        click(then(IdeaAction::Write(idea, at)))
    });
    let footer = html! {
        <>
            if let Some(onclick) = write { <Button id="write-idea" icon={Icon::Compose} {onclick}>{ t.ideas.write() }</Button> }
            <span class="grow"></span>
            <Button look={Look::Quiet} onclick={click(props.onclose.clone())}>{ t.frame.cancel() }</Button>
            <Button id="save-idea-day" look={Look::Go} disabled={!is_complete} busy={action.is_busy()} onclick={click(save.clone())}>{ t.frame.save() }</Button>
        </>
    };
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
            save.emit(());
        }
    };
    let heading = match (&text, props.idea) {
        (Some(text), _) => text.title.clone(),
        (None, Some(_)) => t.ideas.idea().to_owned(),
        (None, None) => t.planner.add_idea().to_owned(),
    };
    html! {
        <Dialog open=true title={heading} sticky={!title.is_empty()} onclose={props.onclose.clone()} {footer}>
            <div class="stack idea-dialog" {onkeydown}>
                if props.idea.is_none() {
                    <Field id="idea-title" label={t.ideas.idea()}>
                        <TextInput id="idea-title" value={(*title).clone()} oninput={title.setter().to_callback()} autofocus=true maxlength={u32::try_from(Idea::TITLE_MAX).ok()} />
                    </Field>
                }
                if let Some(text) = text.filter(|text| !text.note.trim().is_empty()) { <p class="muted idea-dialog-note"><bdi>{ text.note }</bdi></p> }
                <Field id="idea-day" label={t.planner.day()}>
                    <DateField id="idea-day" value={(*typed).clone()} onchange={typed.setter().to_callback()} />
                </Field>
            </div>
        </Dialog>
    }
}

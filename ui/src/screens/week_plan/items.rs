//! The owner's notes and items as chips, and the row on Today for those that have a question.

use std::rc::Rc;

use contract::facts::OutdatedPost;
use contract::news::{
    CorrectItem, DeleteNote, ItemKind, ItemView, ListItemQuestions, NotesAndItems, OpenNote, PostAsTyped,
};
use contract::personas::ListPersonas;
use contract::promotions::{ListPromotions, PartView, Subject};
use contract::upcoming_check::CheckUpcomingPosts;
use domain::days::Days;
use domain::id::{DocumentId, PersonaId};
use yew::prelude::*;

use super::item_form::{ItemDialog, say_corrected};
use super::note_form::NoteDialog;
use crate::backend::{Action, use_action, use_query, use_query_if};
use crate::components::{Button, Glyph, Icon, IconButton, Look, Row, To, Urgency};
use crate::frame::context::{Toaster, use_frame};
use crate::frame::team::use_team;
use crate::i18n::{Texts, use_texts};
use crate::platform;
use crate::route::Route;
use crate::screens::questions::refusal;

/// Of the soonest posts that contradict any fact, so many are looked at. Today lists them all.
const OUTDATED_MAX: u32 = 100;
/// Characters of a chip's words in the name of its button.
const NAMED_MAX: usize = 60;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub told: Rc<NotesAndItems>,
    pub may_change: bool,
    /// A writer is at work.
    pub is_reading: bool,
    /// The id of what gets the focus when a chip or its button goes. It is no field, where Z wouldn't undo.
    pub beside: &'static str,
}

/// Questions come first, then the notes, and then the other items.
#[component]
pub fn Chips(props: &Props) -> Html {
    let t = use_texts().owner_notes;
    let Props { persona, may_change, is_reading, beside, .. } = *props;
    let NotesAndItems { notes, items } = &*props.told;
    let check = use_query_if((!items.is_empty()).then_some(CheckUpcomingPosts { limit: Some(OUTDATED_MAX) }));
    let check = check.data.unwrap_or_default();
    let promotions = ListPromotions { persona: Some(persona), ..ListPromotions::default() };
    let promotions = use_query_if((!items.is_empty()).then_some(promotions)).data.unwrap_or_default();
    let ondone = Callback::from(move |()| platform::focus_id(beside));
    let item_chip = |item: &ItemView| {
        let is_its = |post: &&OutdatedPost| post.contradictions.iter().any(|found| found.passage.fact == item.id);
        let contradicted: Vec<OutdatedPost> = check.outdated.iter().filter(is_its).cloned().collect();
        let promotion = promotions.iter().find(|promotion| promotion.subject == Subject::Item(item.id));
        let parts = promotion.map(|promotion| promotion.parts.clone()).unwrap_or_default();
        html! { <ItemChip key={item.id.to_string()} item={item.clone()} {parts} {contradicted} {may_change} ondone={ondone.clone()} /> }
    };
    let note_chip = |note: &OpenNote| {
        html! { <NoteChip key={format!("note-{}", note.id)} {persona} note={note.clone()} {may_change} {is_reading} ondone={ondone.clone()} /> }
    };
    let (asked, settled): (Vec<&ItemView>, Vec<&ItemView>) = items.iter().partition(|item| item.question.is_some());
    let mut chips: Vec<Html> = asked.into_iter().map(&item_chip).collect();
    chips.extend(notes.iter().map(note_chip));
    chips.extend(settled.into_iter().map(&item_chip));
    html! {
        if !chips.is_empty() { <ul class="note-chips" aria-label={t.list()} data-own-keys="">{ for chips }</ul> }
    }
}

/// What is said once the item is removed.
pub fn removal(item: &ItemView, texts: &'static Texts) -> &'static str {
    if item.sets.is_empty() { texts.owner_notes.removed() } else { texts.owner_notes.removed_setting_stays() }
}

/// A chip's buttons that run a command at once.
struct Buttons<'a> {
    id: DocumentId,
    action: &'a Action,
    toaster: &'a Toaster,
    ondone: &'a Callback<()>,
}

impl Buttons<'_> {
    fn remove(&self, words: &str, removed: &'static str) -> Html {
        let t = self.toaster.texts.owner_notes;
        let id = self.id;
        let action = self.action.clone();
        let toaster = self.toaster.clone();
        let ondone = self.ondone.clone();
        let onclick = move |_: MouseEvent| {
            let toaster = toaster.clone();
            let ondone = ondone.clone();
            action.run(DeleteNote { id }, move |deleted| {
                let said = if deleted.remaining.is_some() { t.removed_post_stays() } else { removed };
                toaster.done_in_steps(said, &deleted.undo);
                ondone.emit(());
            });
        };
        let label = t.remove(&words.chars().take(NAMED_MAX).collect::<String>());
        html! { <IconButton class={classes!("note-remove")} icon={Icon::Cross} {label} {onclick} /> }
    }

    fn post_as_typed(&self) -> Html {
        let t = self.toaster.texts.owner_notes;
        let id = self.id;
        let action = self.action.clone();
        let toaster = self.toaster.clone();
        let ondone = self.ondone.clone();
        let onclick = move |_: MouseEvent| {
            let toaster = toaster.clone();
            let ondone = ondone.clone();
            action.run(PostAsTyped { id }, move |saved| {
                toaster.done_in_steps(t.posted(), &saved.undo);
                ondone.emit(());
            });
        };
        html! { <Button busy={self.action.is_busy()} {onclick}>{ t.post_as_typed() }</Button> }
    }
}

#[derive(Properties, PartialEq)]
struct NoteProps {
    persona: PersonaId,
    note: OpenNote,
    may_change: bool,
    is_reading: bool,
    ondone: Callback<()>,
}

#[component]
fn NoteChip(props: &NoteProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.owner_notes;
    let note = &props.note;
    let action = use_action();
    let buttons = Buttons { id: note.id, action: &action, toaster: &toaster, ondone: &props.ondone };
    let is_posting = use_state_eq(|| false);
    let show = is_posting.setter().to_callback();
    let state = match (note.is_read, props.is_reading) {
        (true, _) => t.unused(),
        (false, true) => t.reading(),
        (false, false) => t.unread(),
    };
    html! {
        <li class="note-chip message">
            <div class="note-text">
                <span class="row sm note-kind"><Glyph icon={Icon::Comment} />{ state }</span>
                <span class="note-words" dir="auto" title={note.text.clone()}>{ &note.text }</span>
            </div>
            if props.may_change {
                <div class="row wrap sm"><Button onclick={show.reform(|_: MouseEvent| true)}>{ t.post_as_typed() }</Button></div>
                { buttons.remove(&note.text, t.removed()) }
            }
            if let Some(error) = action.error() { { refusal(error, texts) } }
            if *is_posting {
                <NoteDialog persona={props.persona} note={note.clone()} onclose={show.reform(|()| false)} ondone={props.ondone.clone()} />
            }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct ItemProps {
    item: ItemView,
    may_change: bool,
    /// The name of its business, where several are shown.
    #[prop_or_default]
    owner: AttrValue,
    #[prop_or_default]
    contradicted: Vec<OutdatedPost>,
    #[prop_or_default]
    parts: Vec<PartView>,
    #[prop_or_default]
    ondone: Callback<()>,
}

#[component]
fn ItemChip(props: &ItemProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = texts.owner_notes;
    let item = &props.item;
    let today = clock.today();
    let action = use_action();
    let is_editing = use_state_eq(|| false);
    let edit = is_editing.setter().to_callback().reform(|_: MouseEvent| true);
    let buttons = Buttons { id: item.id, action: &action, toaster: &toaster, ondone: &props.ondone };
    let disabled = !props.may_change;
    let (icon, kind) = t.item_kind(item.kind);
    let choice = |days: &Days| {
        let request = CorrectItem { days: Some(*days), ..CorrectItem::of(item.id) };
        let action = action.clone();
        let toaster = toaster.clone();
        let ondone = props.ondone.clone();
        let busy = action.is_busy();
        let onclick = move |_: MouseEvent| {
            let toaster = toaster.clone();
            let ondone = ondone.clone();
            action.run(request.clone(), move |done| {
                say_corrected(&done, &toaster);
                ondone.emit(());
            });
        };
        html! { <Button {disabled} {busy} {onclick}>{ t.item_days(*days, item.kind, today) }</Button> }
    };
    let days = match &item.question {
        Some(question) => {
            let asked = t.item_question(question, item.read_by);
            let (look, other) = match question.choices.is_empty() {
                true => (Look::Plain, t.choose_days()),
                false => (Look::Quiet, t.another_day()),
            };
            html! {
                <>
                    <b dir="auto">{ asked.clone() }</b>
                    <div class="row wrap sm" role="group" aria-label={asked}>
                        { for question.choices.iter().map(choice) }
                        <Button {look} {disabled} onclick={edit.clone()}>{ other }</Button>
                    </div>
                </>
            }
        }
        None => html! {
            <>
                if let Some(closed) = t.item_closed(item, today) { <p class="sm">{ closed }</p> }
                <div class="row wrap sm">
                    <Button icon={Icon::Calendar} title={t.correct()} {disabled} onclick={edit.clone()}>{ t.item_period(item, today) }</Button>
                    <span class="note-kind">{ t.item_posts(item) }</span>
                    if props.may_change && item.posts == 0 && item.kind != ItemKind::Instruction { { buttons.post_as_typed() } }
                </div>
                if let Some(coming) = t.coming_parts(&props.parts, today) { <p class="sm note-kind">{ coming }</p> }
            </>
        },
    };
    let posts = props.contradicted.iter().map(|outdated| {
        let route = outdated.post.map_or(Route::Calendar, |post| Route::Post { post });
        html! { <To {route} class="text-link cut"><bdi>{ &outdated.title }</bdi></To> }
    });
    let is_asked = item.question.is_some();
    html! {
        <li class={classes!("note-chip", is_asked.then_some("asked"))}>
            <button type="button" class="note-text" title={t.correct()} aria-haspopup="dialog" {disabled} onclick={edit}>
                <span class="row sm note-kind">
                    <Glyph icon={if is_asked { Icon::Help } else { icon }} />{ kind }
                    if !props.owner.is_empty() { <bdi class="cut">{ format!("· {}", props.owner) }</bdi> }
                </span>
                <span class="note-words" dir="auto">{ &item.text }</span>
            </button>
            { days }
            if !props.contradicted.is_empty() { <p class="row wrap sm">{ texts.questions.news_contradicts() }{ for posts }</p> }
            if props.may_change { { buttons.remove(&item.text, removal(item, texts)) } }
            if let Some(error) = action.error() { { refusal(error, texts) } }
            if *is_editing { <ItemDialog item={item.clone()} onclose={is_editing.setter().to_callback().reform(|()| false)} /> }
        </li>
    }
}

#[hook]
pub fn use_item_questions() -> Option<Row> {
    let t = use_texts().owner_notes;
    let may_change = use_team().is_none_or(|team| team.role.may_manage_personas());
    let items = use_query_if(may_change.then_some(ListItemQuestions {})).data.unwrap_or_default();
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    if items.is_empty() {
        return None;
    }
    let chips = items.iter().map(|item| {
        let owner = personas.iter().find(|view| personas.len() > 1 && view.persona.id == item.persona);
        let owner = owner.map(|view| view.persona.text.name.clone()).unwrap_or_default();
        html! { <ItemChip key={item.id.to_string()} item={item.clone()} {may_change} {owner} /> }
    });
    let children = html! { <ul class="note-chips" data-own-keys="">{ for chips }</ul> };
    Some(Row { children, ..Row::with_id("item-questions", t.questions(items.len()), Urgency::Due, Icon::Help) })
}

//! Internal notes.

use std::cell::RefCell;
use std::collections::BTreeMap;

use contract::inbox::{AddConversationNote, DeleteConversationNote, Note};
use domain::id::ConversationId;
use yew::prelude::*;

use super::keys::{self, bind};
use super::{clicked, setter};
use crate::components::{Button, Icon, IconButton, Look, TextArea};
use crate::frame::context::{Clock, Toaster, use_commands, use_frame};

pub const NOTE_FIELD: &str = "inbox-note";

thread_local! {
    /// Unfinished notes, kept while the window is open.
    static UNFINISHED: RefCell<BTreeMap<ConversationId, String>> = RefCell::default();
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub conversation: ConversationId,
}

#[component]
pub fn NoteBox(&Props { conversation }: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.inbox_reply;
    let typed = move || UNFINISHED.with_borrow(|notes| notes.get(&conversation).cloned().unwrap_or_default());
    let text = use_state_eq(typed);
    let oninput = setter(&text).reform(move |text: String| {
        UNFINISHED.with_borrow_mut(|notes| notes.insert(conversation, text.clone()));
        let is_any = || UNFINISHED.with_borrow(|notes| notes.values().any(|note| !note.is_empty()));
        crate::frame::unload::prevent_while("inbox notes", is_any);
        text
    });
    let set = oninput.clone();
    let add = Callback::from(move |()| {
        let (text, set) = (typed(), set.clone());
        if !text.trim().is_empty() {
            set.emit(String::new());
            toaster.run_then(AddConversationNote { conversation, text: text.clone() }, t.note_added(), move |added| {
                if added.is_none() {
                    set.emit(text + &typed());
                }
            });
        }
    });
    use_commands(vec![bind(keys::SEND, add.clone()).titled(t.add_note())]);
    html! {
        <>
            <TextArea id={NOTE_FIELD} label={t.note()} value={(*text).clone()} {oninput} />
            <div class="row">
                <p class="grow sm muted">{ t.note_hint() }</p>
                <Button look={Look::Go} keys={keys::SEND} disabled={text.trim().is_empty()} onclick={clicked(&add)}>{ t.add_note() }</Button>
            </div>
        </>
    }
}

pub fn note_card(conversation: ConversationId, note: &Note, clock: &Clock, toaster: &Toaster) -> Html {
    let (t, toaster, id) = (&clock.texts.inbox_reply, toaster.clone(), note.id);
    let onclick = move |_: MouseEvent| toaster.run(DeleteConversationNote { conversation, note: id }, t.note_deleted());
    html! {
        <li key={id.to_string()} class="inbox-card internal">
            <div class="row sm">
                <b class="cut"><bdi>{ if note.mine { clock.texts.inbox.you() } else { note.name.as_str() } }</bdi></b>
                <time title={clock.full(note.at)}>{ clock.moment(note.at) }</time>
                <span class="badge">{ t.note() }</span>
                if note.mine { <span class="inbox-actions"><IconButton icon={Icon::Trash} label={t.delete_note()} {onclick} /></span> }
            </div>
            <p class="inbox-text" dir="auto">{ &note.text }</p>
        </li>
    }
}

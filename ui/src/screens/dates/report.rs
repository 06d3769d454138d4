//! What an import changed or left out.

use contract::dates::CalendarSaved;
use contract::notes::ImportNoteKind;
use yew::prelude::*;

use crate::components::{Button, Look, Notice, NoticeTone};
use crate::i18n::use_texts;

const SHOWN_FIRST: usize = 8;
const SHOWN_NEXT: usize = 100;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub saved: Option<CalendarSaved>,
    pub onclose: Callback<()>,
}

/// Nothing for a new calendar that was read whole.
#[component]
pub fn Report(props: &Props) -> Html {
    let texts = use_texts();
    let t = texts.dates;
    let shown = use_state_eq(|| SHOWN_FIRST);
    let more = use_callback((shown.setter(), *shown), |_: MouseEvent, (shown, count)| shown.set(count + SHOWN_NEXT));
    let Some(saved) = props.saved.as_ref().filter(|saved| saved.updated || !saved.notes.is_empty()) else {
        return Html::default();
    };
    let name = &saved.calendar.name;
    let has_lost_events =
        saved.notes.iter().any(|note| matches!(note.kind, ImportNoteKind::Unreadable | ImportNoteKind::Removed));
    let tone = if has_lost_events { NoticeTone::Warn } else { NoticeTone::Info };
    let close = props.onclose.reform(|_: MouseEvent| ());
    let actions = html! { <Button look={Look::Quiet} onclick={close}>{ texts.frame.close() }</Button> };
    html! {
        <Notice {tone} {actions}>
            <p><b>{ if saved.updated { t.import_updated(name) } else { t.imported(name) } }</b></p>
            if saved.notes.is_empty() { <p>{ t.no_changes() }</p> }
            <>{ for saved.notes.iter().take(*shown).map(|note| html! { <p class="date-note">{ &note.message }</p> }) }</>
            if saved.notes.len() > *shown { <Button look={Look::Quiet} onclick={more}>{ t.show_more() }</Button> }
        </Notice>
    }
}

use contract::entries::{DeleteEntry, EntrySaved, SaveEntry};
use domain::Key;
use domain::entry::EntryKind;
use domain::owners::Owners;
use domain::people::PersonaColor;
use ui_state::screens::calendar::entry_form::Fault;
pub use ui_state::screens::calendar::entry_form::Form;
use yew::prelude::*;

use crate::components::{
    Button, DateField, Dialog, Field, Icon, Look, OwnerMenu, Segmented, Swatches, TextArea, TextInput, save_keys,
};
use crate::frame::context::{Undoable, use_frame};

impl Undoable for EntrySaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

#[derive(Properties, PartialEq)]
pub struct EntryFormProps {
    /// Open while there is one.
    pub start: Option<Form>,
    pub owners: Option<Owners>,
    pub onclose: Callback<()>,
}

/// A holiday, a launch or a note of the calendar: written, moved, deleted.
#[component]
pub fn EntryForm(props: &EntryFormProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.calendar;
    let form = use_state_eq(|| None::<Form>);
    let tried = use_state_eq(|| false);
    {
        let (form, tried) = (form.setter(), tried.setter());
        use_effect_with(props.start.clone(), move |start| {
            form.set(start.clone());
            tried.set(false);
        });
    }
    let Some(now) = (*form).clone().filter(|_| props.start.is_some()) else {
        return html! { <Dialog open=false title={t.entry_new()} onclose={props.onclose.clone()} /> };
    };
    let fault = now.text().err().filter(|_| *tried);
    let change = |change: fn(&mut Form, String)| {
        let (form, now) = (form.setter(), now.clone());
        Callback::from(move |text: String| {
            let mut next = now.clone();
            change(&mut next, text);
            form.set(Some(next));
        })
    };
    let save = {
        let (now, tried, toaster, onclose) = (now.clone(), tried.setter(), toaster.clone(), props.onclose.clone());
        let base = props.start.as_ref().and_then(|start| start.text().ok());
        Callback::from(move |()| match now.text() {
            Ok(text) => {
                let (onclose, said) = (onclose.clone(), t.entry_saved(&text.title));
                let save = SaveEntry { entry: now.entry, text, base: base.clone() };
                toaster.run_then(save, said, move |saved: Option<&EntrySaved>| {
                    if saved.is_some() {
                        onclose.emit(());
                    }
                });
            }
            Err(_) => tried.set(true),
        })
    };
    let delete = now.entry.map(|entry| {
        let (toaster, onclose, said) = (toaster.clone(), props.onclose.clone(), t.deleted(&now.title));
        Callback::from(move |_: MouseEvent| {
            toaster.run(DeleteEntry { entry }, said.clone());
            onclose.emit(());
        })
    });
    let onkeydown = save_keys(save.clone());
    let kinds = EntryKind::ALL.into_iter().map(|kind| (kind.wire().into(), t.entry_kind(kind).into()));
    let on_kind = {
        let (form, now) = (form.setter(), now.clone());
        Callback::from(move |key: AttrValue| {
            let kind = EntryKind::ALL.into_iter().find(|kind| kind.wire() == key.as_str()).unwrap_or_default();
            form.set(Some(Form { kind, ..now.clone() }));
        })
    };
    let on_color = {
        let (form, now) = (form.setter(), now.clone());
        Callback::from(move |color: PersonaColor| form.set(Some(Form { color, ..now.clone() })))
    };
    let title = if now.entry.is_some() { t.entry_edit() } else { t.entry_new() };
    let footer = html! {
        <>
            if let Some(delete) = delete {
                <Button id="delete-entry" look={Look::Quiet} icon={Icon::Trash} onclick={delete}>{ texts.frame.delete() }</Button>
                <span class="grow"></span>
            }
            <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="save-entry" look={Look::Go} onclick={save.reform(|_: MouseEvent| ())}>{ t.entry_save() }</Button>
        </>
    };
    let no_title = (fault == Some(Fault::NoTitle)).then(|| AttrValue::from(t.entry_no_title()));
    html! {
        <Dialog open=true {title} sticky={Some(&now) != props.start.as_ref()} onclose={props.onclose.clone()} {footer}>
            <div class="stack entry-form" {onkeydown}>
                <Segmented label={t.entry_what()} options={kinds.collect::<Vec<_>>()} value={now.kind.wire()} onchange={on_kind} />
                <Field id="entry-title" label={t.entry_title()} error={no_title.clone()}>
                    <TextInput id="entry-title" value={now.title.clone()} oninput={change(|form, text| form.title = text)} autofocus=true wrong={no_title.is_some()} maxlength={200} onenter={save.clone()} />
                </Field>
                <div class="fields">
                    <label>{ t.entry_from() }<DateField id="entry-from" value={now.from.clone()} onchange={change(Form::set_from)} /></label>
                    <label>{ t.entry_to() }<DateField id="entry-to" value={now.to.clone()} onchange={change(Form::set_to)} /></label>
                </div>
                if fault == Some(Fault::Days) { <p class="field-error" role="alert">{ t.entry_days_wrong() }</p> }
                <Swatches value={now.color} onchange={on_color} />
                <Field id="entry-note" label={t.entry_note()} optional=true>
                    <TextArea id="entry-note" value={now.note.clone()} oninput={change(|form, text| form.note = text)} />
                </Field>
                if let Some(entry) = now.entry { <OwnerMenu labelled=true items={vec![Key::Entry(entry)]} owners={props.owners.clone()} /> }
            </div>
        </Dialog>
    }
}

//! Photos and clips from the phone.

use contract::personas::ListPersonas;
use contract::phone_page::{OpenPhoneUpload, Received};
use domain::id::PersonaId;
use yew::prelude::*;

use super::page::{PhonePanel, Purpose, use_served};
use super::phone_glyph;
use crate::backend::use_query;
use crate::components::{Button, Dialog, Look, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::frame::dialogs::use_door;
use crate::frame::persona::use_persona;
use crate::i18n::{Texts, use_texts};
use crate::later::OnDemand;
use crate::screens::alarms::failure_sentence;

#[derive(Properties, PartialEq)]
pub struct ButtonProps {
    #[prop_or_default]
    pub persona: Option<PersonaId>,
}

#[component]
pub fn UploadButton(props: &ButtonProps) -> Html {
    let label = use_texts().manual.from_phone();
    let dialog = use_door();
    html! {
        <>
            <Button class="from-phone" onclick={dialog.open.reform(|_: MouseEvent| ())}>{ phone_glyph() }{ label }</Button>
            if dialog.is_open { <UploadDialog persona={props.persona} onclose={dialog.close} /> }
        </>
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// By default the chosen or only one. Otherwise the dialog asks.
    #[prop_or_default]
    pub persona: Option<PersonaId>,
    /// The phone's page lists the photos to take.
    #[prop_or_default]
    pub shots: bool,
    /// Stands below what has arrived.
    #[prop_or_default]
    pub children: Html,
    pub onclose: Callback<()>,
}

pub type UploadDialog = OnDemand<LoadedUploadDialog>;

#[component]
pub fn LoadedUploadDialog(props: &Props) -> Html {
    let texts = use_texts();
    let current = use_persona();
    let picked = use_state_eq(|| None::<PersonaId>);
    let personas = use_query(ListPersonas {});
    let persona = props.persona.or(current).or(*picked);
    if persona.is_none() && personas.data.is_none() && personas.error.is_none() {
        return Html::default();
    }
    let personas = personas.data.unwrap_or_default();
    if persona.is_some() || personas.len() < 2 {
        return html! { <Receiving {persona} shots={props.shots} onclose={props.onclose.clone()}>{ props.children.clone() }</Receiving> };
    }
    let choices = personas.iter().map(|view| {
        let id = view.persona.id;
        let onclick = picked.setter().to_callback().reform(move |_: MouseEvent| Some(id));
        html! { <Button {onclick}><bdi>{ &view.persona.text.name }</bdi></Button> }
    });
    html! {
        <Dialog open=true title={texts.manual.upload_title()} onclose={props.onclose.clone()}>
            <p>{ texts.manual.upload_whose() }</p>
            <div class="row wrap">{ for choices }</div>
        </Dialog>
    }
}

#[component]
fn Receiving(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.manual;
    let request = OpenPhoneUpload { persona: props.persona, shots: props.shots, ..OpenPhoneUpload::default() };
    let served = use_served(Purpose::Upload(request), true);
    let received = served.page().map(|page| page.received.clone()).unwrap_or_default();
    let added = received.photos + received.videos.len();
    let is_arriving = received.arriving.is_some();
    let onclose = {
        let onclose = props.onclose.clone();
        let undo = received.undo.clone();
        Callback::from(move |()| {
            if added > 0 {
                toaster.done_in_steps(t.upload_added(added), &undo);
            }
            onclose.emit(());
        })
    };
    let footer = html! {
        <Button id="upload-done" look={Look::Go} busy={is_arriving} onclick={onclose.reform(|_: MouseEvent| ())}>{ t.finish() }</Button>
    };
    let first_step = if props.shots { texts.shots.step_take() } else { t.step_choose() };
    let steps = vec![first_step.to_owned(), t.step_wait().to_owned()];
    html! {
        <Dialog open=true class="phone-dialog" title={t.upload_title()} sticky={is_arriving} warning={t.upload_running()} {onclose} {footer}>
            <PhonePanel {served} title={t.from_phone()} {steps} />
            { arrivals(texts, &received) }
            { props.children.clone() }
        </Dialog>
    }
}

fn arrivals(texts: &Texts, received: &Received) -> Html {
    let added = received.photos + received.videos.len();
    let problems = received.problems.iter().map(|problem| {
        html! {
            <Notice tone={NoticeTone::Warn}>
                <p><b>{ texts.photos.failed(problem.files, &problem.names.join(", ")) }</b></p>
                <p>{ failure_sentence(&problem.error, texts) }</p>
            </Notice>
        }
    });
    html! {
        <>
            if let Some(file) = &received.arriving {
                <div class="row">
                    <progress class="grow" max={file.bytes.to_string()} value={file.bytes_done.to_string()} aria-label={file.name.clone()} />
                    <bdi class="sm cut">{ &file.name }</bdi>
                </div>
            }
            <p class="sm" role="status">{ if added > 0 { texts.manual.upload_added(added) } else { texts.manual.upload_limits().to_owned() } }</p>
            if received.known > 0 { <p class="sm muted">{ texts.photos.known(received.known) }</p> }
            { for problems }
        </>
    }
}

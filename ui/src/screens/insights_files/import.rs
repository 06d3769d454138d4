//! Imports a network's analytics export: choose the file, check its columns and what would change, then import.

mod history;
mod preview;

use std::rc::Rc;

use contract::metrics_import::{ImportMetrics, MetricsImported};
use contract::{ApiError, Code};
use yew::platform::spawn_local;
use yew::prelude::*;

use self::history::History;
use self::preview::{Preview, summary};
use crate::backend::call;
use crate::components::{Button, Dialog, Icon, Look, Notice, NoticeTone, Skeleton};
use crate::frame::context::use_frame;
use crate::later::OnDemand;
use crate::screens::export::progress::{Progress, stop};
use crate::screens::import::file::{Choose, Table};

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub onimported: Callback<MetricsImported>,
    pub onclose: Callback<()>,
}

pub type ImportDialog = OnDemand<LoadedImportDialog>;

#[component]
pub fn LoadedImportDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.metrics_import;
    let request = use_state(|| None::<Rc<ImportMetrics>>);
    let preview = use_state(|| None::<Result<Rc<MetricsImported>, ApiError>>);
    let busy = use_state_eq(|| false);
    let done = use_state(|| None::<MetricsImported>);
    {
        let (preview, busy, turn) = (preview.setter(), busy.setter(), use_mut_ref(|| 0_u32));
        use_effect_with((*request).clone(), move |request| {
            let Some(request) = request.as_deref().cloned() else { return };
            *turn.borrow_mut() += 1;
            let mine = *turn.borrow();
            busy.set(true);
            spawn_local(async move {
                let answer = call(request).await.map(Rc::new);
                // the answer to an earlier request is dropped
                if *turn.borrow() == mine {
                    preview.set(Some(answer));
                    busy.set(false);
                }
            });
        });
    }
    let onchange = use_callback(request.setter(), |next: ImportMetrics, request| request.set(Some(Rc::new(next))));
    let on_table = {
        let (done, preview, current) = (done.setter(), preview.setter(), (*request).clone());
        onchange.reform(move |file: Table| {
            let (name, data) = (file.name, Some(file.data.to_string()));
            let next =
                ImportMetrics { name, data, preview: true, accept_suggestions: true, ..ImportMetrics::default() };
            if current.as_deref() != Some(&next) {
                preview.set(None);
            }
            done.set(None);
            next
        })
    };
    let shown = preview.as_ref().and_then(|answer| answer.as_ref().ok());
    let changes = shown.map_or(0, |shown| {
        [shown.posts, shown.days, shown.demographics].iter().map(|count| count.new + count.changed).sum::<u64>()
            + shown.replies_removed
    });
    let import = {
        let (request, busy, done) = (request.clone(), busy.setter(), done.setter());
        let onimported = props.onimported.clone();
        Callback::from(move |_: MouseEvent| {
            let Some(previewed) = request.as_deref().cloned() else { return };
            let (request, busy, done, toaster) = (request.setter(), busy.clone(), done.clone(), toaster.clone());
            let onimported = onimported.clone();
            busy.set(true);
            spawn_local(async move {
                match call(ImportMetrics { preview: false, ..previewed }).await {
                    Ok(imported) => {
                        toaster.say(t.imported());
                        onimported.emit(imported.clone());
                        done.set(Some(imported));
                        request.set(None);
                    }
                    Err(error) if error.code == Code::Stopped => toaster.say(t.cancelled()),
                    Err(error) => toaster.fail(&error),
                }
                busy.set(false);
            });
        })
    };
    let is_busy = *busy;
    let onclose = props.onclose.reform(move |()| {
        if is_busy {
            stop();
        }
    });
    let close = onclose.reform(|_: MouseEvent| ());
    // Import turns into Done, so the focus stays on it
    let footer = html! {
        <>
            if is_busy { <div class="row grow"><Progress percent=true /></div> }
            if done.is_none() { <Button id="import-metrics-cancel" onclick={close.clone()}>{ texts.frame.cancel() }</Button> }
            if request.is_some() || done.is_some() {
                <Button id="import-metrics-go" look={Look::Go} icon={Icon::Check} busy={is_busy} disabled={changes == 0_u64}
                    onclick={if done.is_some() { close } else { import }}>{ if done.is_some() { t.done() } else { t.go() } }</Button>
            }
        </>
    };
    let body = match &*request {
        None => html! {
            <div class="stack import">
                if let Some(imported) = &*done {
                    <div class="row wrap"><b class="grow">{ t.imported() }</b><Choose again=true {on_table} what={t.what()} /></div>
                    { summary(t, imported) }
                } else {
                    <Choose {on_table} what={t.what()} known={t.known()} />
                }
                <History onundone={props.onclose.clone()} />
            </div>
        },
        Some(request) => html! {
            <div class="stack import">
                <div class="row wrap">
                    <b class="cut grow"><bdi>{ &request.name }</bdi></b>
                    <Choose again=true {on_table} what={t.what()} />
                </div>
                { match &*preview {
                    Some(Ok(preview)) => html! { <Preview request={request.clone()} preview={preview.clone()} {onchange} /> },
                    Some(Err(error)) => html! { <Notice tone={NoticeTone::Bad}><p>{ texts.error(error) }</p></Notice> },
                    None => html! { <Skeleton rows=4 /> },
                } }
            </div>
        },
    };
    html! { <Dialog open=true title={t.title()} {onclose} wide=true sticky={request.is_some()} {footer}>{ body }</Dialog> }
}

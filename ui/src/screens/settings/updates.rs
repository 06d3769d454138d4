//! Settings, Updates: the daily check, and an update's way from found to installed.

use contract::updates::{AdvanceUpdate, GetUpdate, UpdateFault, UpdateState, UpdateStep};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::PartProps;
use crate::backend::use_query;
use crate::components::{Button, Look, Notice, NoticeTone, Switch};
use crate::frame::context::{use_frame, use_program};
use crate::frame::team::put_down;

#[component]
pub fn Updates(props: &PartProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let program = use_program();
    let query = use_query(GetUpdate {});
    let t = &texts.updates;
    let note = |text: &str| html! { <div class="setting"><p class="hint">{ text.to_owned() }</p></div> };
    let Some(status) = query.data.clone() else {
        return note(&query.error.as_ref().map(|error| texts.error(error)).unwrap_or_default());
    };
    let (current, new) = (program.version.as_str(), status.version.as_str());
    let (sentence, label, step) = match status.state {
        UpdateState::Unsupported => return note(t.unsupported()),
        _ if program.sample => return note(t.sample()),
        UpdateState::NotChecked => (t.current(current), t.check(), UpdateStep::Check),
        UpdateState::Checking => (t.checking().to_owned(), t.check(), UpdateStep::Check),
        UpdateState::UpToDate => (t.up_to_date(current), t.check(), UpdateStep::Check),
        // the release may have been replaced since the download failed
        UpdateState::Available if status.failure.is_some() => (t.current(current), t.check(), UpdateStep::Check),
        UpdateState::Available => (t.available(new), t.download(), UpdateStep::Download),
        UpdateState::Downloading { .. } => (t.downloading(new), t.cancel(), UpdateStep::CancelDownload),
        UpdateState::Ready => (t.ready(new), t.install(), UpdateStep::Install),
        UpdateState::Installing => (t.installing(new), t.install(), UpdateStep::Install),
        UpdateState::Installed => (t.installed(new), t.restart(), UpdateStep::Install),
    };
    let look = if matches!(step, UpdateStep::Download | UpdateStep::Install) { Look::Go } else { Look::Plain };
    let busy = matches!(status.state, UpdateState::Checking | UpdateState::Installing);
    let onclick = Callback::from(move |_: MouseEvent| {
        let toaster = toaster.clone();
        spawn_local(async move {
            if step == UpdateStep::Install && !put_down().await {
                return toaster.complain(t.not_saved());
            }
            toaster.run_quietly(AdvanceUpdate { step });
        });
    });
    let onchange = {
        let change = props.change.clone();
        Callback::from(move |on| change.set(move |settings| settings.check_for_updates = on))
    };
    let on = props.settings.check_for_updates;
    let failure = status.failure.as_ref().map(|failure| {
        let tone = if failure.fault == UpdateFault::Publishing { NoticeTone::Warn } else { NoticeTone::Bad };
        html! {
            <Notice {tone}>
                <p>{ t.fault(failure.fault) }</p>
                if !failure.detail.is_empty() {
                    <details class="sm"><summary>{ t.details() }</summary><p class="path" lang="en">{ failure.detail.clone() }</p></details>
                }
            </Notice>
        }
    });
    html! {
        <>
            <div class="setting"><Switch id="check-for-updates" label={t.daily()} hint={t.daily_hint()} {on} {onchange} /></div>
            <div class="setting stack">
                <div class="row wrap">
                    <div class="grow">
                        <p role="status">{ sentence.clone() }</p>
                        if step == UpdateStep::Install && program.passphrase { <p class="hint">{ t.passphrase() }</p> }
                    </div>
                    if let UpdateState::Downloading { percent } = status.state {
                        if let Some(percent) = percent {
                            <progress max="100" value={percent.to_string()} aria-label={sentence.clone()} />
                        } else {
                            <progress aria-label={sentence.clone()} />
                        }
                    }
                    <Button id="update-step" {look} {busy} {onclick}>{ label }</Button>
                </div>
                { failure.unwrap_or_default() }
            </div>
        </>
    }
}

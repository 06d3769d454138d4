//! Everything that is the person's own, written at once. A dialog stands there only if it takes long.

use contract::Code;
use contract::program::ExportAll;
use gloo_timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::Props;
use super::progress::{Progress, SHOWN_AFTER_MS, stop};
use crate::backend::call;
use crate::components::{Button, Dialog};
use crate::frame::context::use_frame;

#[component]
pub fn EverythingDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.export;
    let shown = use_state_eq(|| false);
    {
        let (shown, onclose) = (shown.setter(), props.onclose.clone());
        use_effect_with((), move |()| {
            let waiting = Timeout::new(SHOWN_AFTER_MS, move || shown.set(true));
            spawn_local(async move {
                match call(ExportAll {}).await {
                    Ok(all) => {
                        let posts = u32::try_from(all.posts).unwrap_or(u32::MAX);
                        toaster.say(t.exported(posts, all.missing, &all.path));
                    }
                    Err(error) if error.code == Code::Stopped => {}
                    Err(error) => toaster.fail(&error),
                }
                onclose.emit(());
            });
            move || drop(waiting)
        });
    }
    let footer = html! {
        <>
            <Progress at_once=true />
            <Button id="export-stop" onclick={Callback::from(|_: MouseEvent| stop())}>{ texts.frame.cancel() }</Button>
        </>
    };
    html! {
        <Dialog open={*shown} title={texts.settings.export_do()} onclose={Callback::from(|()| stop())} sticky=true warning={texts.frame.close_running()} {footer}>
            <p>{ texts.settings.export_hint() }</p>
        </Dialog>
    }
}

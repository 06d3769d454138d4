//! The step in which the chat gets photos or finished pictures, as one numbered image.

use ui_state::clipboard::copy_image;
use web_sys::HtmlImageElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::components::{Button, Dialog, Icon};
use crate::frame::context::use_frame;
use crate::platform;

pub const COPY_PHOTOS: &str = "plan-copy-photos";

#[derive(Properties, PartialEq)]
pub struct Props {
    /// A `data:` URL.
    pub image: AttrValue,
    /// What it shows.
    pub name: &'static str,
    /// What to do with it.
    pub step: &'static str,
    /// The id of the field for the chat's answer.
    pub answer_field: &'static str,
}

#[component]
pub fn ContactSheet(Props { image, name, step, answer_field }: &Props) -> Html {
    let answer_field = *answer_field;
    let (texts, _, toaster) = use_frame();
    let t = texts.week_plan;
    let node = use_node_ref();
    let is_enlarged = use_state_eq(|| false);
    let enlarge = is_enlarged.setter().to_callback();
    let copy = {
        let node = node.clone();
        move |_: MouseEvent| {
            let Some(image) = node.cast::<HtmlImageElement>() else { return };
            let toaster = toaster.clone();
            spawn_local(async move {
                if copy_image(&image).await.is_err() {
                    return toaster.complain(t.chat_photos_failed());
                }
                toaster.say(t.chat_photos_copied());
                platform::focus_id(answer_field);
            });
        }
    };
    html! {
        <>
            <div class="card row plan-sheet-row">
                <button type="button" id="plan-photos" class="plan-sheet-button" title={*name} onclick={enlarge.reform(|_: MouseEvent| true)}>
                    <img ref={node} src={image.clone()} alt={*name} draggable="true" />
                </button>
                <b class="grow">{ *step }</b>
                <Button id={COPY_PHOTOS} icon={Icon::Copy} onclick={copy}>{ texts.unwritten_week.copy_photos() }</Button>
            </div>
            <p class="hint">{ texts.unwritten_week.sheet_hint() }</p>
            <Dialog open={*is_enlarged} title={*name} wide=true reading=true onclose={enlarge.reform(|()| false)}>
                <img class="plan-sheet" src={image.clone()} alt={*name} />
            </Dialog>
        </>
    }
}

//! The two ways on for a draft whose edit didn't reach every network's version.

use std::rc::Rc;

use contract::posts::{EditDraft, PostView};
use contract::week_plan::KeepPlannedDraft;
use ui_state::screens::week_plan::caption::share_caption;
use yew::prelude::*;

use crate::components::Button;
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub stored: Rc<PostView>,
}

#[component]
pub fn SettleVersions(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.post_tile;
    let post = props.stored.post.id;
    let share = {
        let stored = props.stored.clone();
        let toaster = toaster.clone();
        move |_: MouseEvent| {
            let base = stored.post.draft.clone();
            let mut draft = base.clone();
            share_caption(&mut draft);
            let edit = EditDraft { post, read: stored.post.version, draft, base: Some(Box::new(base)) };
            toaster.run(edit, t.caption_shared());
        }
    };
    let keep = move |_: MouseEvent| toaster.run_quietly(KeepPlannedDraft { post, kept: true });
    html! {
        <>
            <p><b>{ t.waits_for_versions() }</b></p>
            <div class="row wrap">
                <Button class="planned-share" onclick={share}>{ t.share_caption() }</Button>
                <Button class="planned-keep-versions" onclick={keep}>{ t.keep_versions() }</Button>
            </div>
        </>
    }
}

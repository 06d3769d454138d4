//! The optional reason for a discard.

use contract::plan_feedback::{DiscardReason, ExplainDiscard};
use domain::id::PostId;
use yew::prelude::*;

use crate::components::{Button, Icon, IconButton, Notice};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub title: AttrValue,
    /// The user has answered, or doesn't want to.
    pub onclose: Callback<()>,
}

#[component]
pub fn WhyDiscarded(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.week_plan;
    let button = |reason: DiscardReason| {
        let label = match reason {
            DiscardReason::WrongTopic => t.why_topic(),
            DiscardReason::NotOurVoice => t.why_voice(),
            DiscardReason::Untrue => t.why_untrue(),
            DiscardReason::BadPicture => t.why_picture(),
        };
        let toaster = toaster.clone();
        let post = props.post;
        let onclick = props.onclose.reform(move |_: MouseEvent| {
            toaster.run(ExplainDiscard { post, reason }, t.why_noted());
        });
        html! { <Button {onclick}>{ label }</Button> }
    };
    let actions = html! {
        <span id="plan-why" class="row wrap">
            { DiscardReason::ALL.into_iter().map(button).collect::<Html>() }
            <IconButton icon={Icon::Cross} label={texts.frame.close()} onclick={props.onclose.reform(|_: MouseEvent| ())} />
        </span>
    };
    html! { <Notice {actions}>{ t.why_discarded(props.title.as_str()) }</Notice> }
}

//! Keeps the month's days while another screen is shown, so that coming back renders only what changed (ADR 201).
//!
//! [`RetainedHost`] renders them into an element that is out of the page, except while [`Retained`] places it.
//! They get the frame's contexts, not those of their screen. Events bubble through the page as usual.

use std::cell::RefCell;

use web_sys::Element;
use yew::prelude::*;

use super::context::use_program;
use super::persona::use_persona;
use crate::platform;

thread_local! {
    static HOST: RefCell<Option<(NodeRef, UseStateSetter<Html>)>> = const { RefCell::new(None) };
}

#[component]
pub fn RetainedHost() -> Html {
    let (node, content) = (use_node_ref(), use_state_eq(Html::default));
    HOST.set(Some((node.clone(), content.setter())));
    let whose = (use_program().profile.clone(), use_persona());
    {
        // one workspace's or persona's posts never stand in for another's
        let (node, content) = (node.clone(), content.setter());
        use_effect_with(whose, move |_| {
            if node.get().is_some_and(|node| !node.is_connected()) {
                content.set(Html::default());
            }
        });
    }
    html! { <div hidden=true><div class="retained" ref={node}>{ (*content).clone() }</div></div> }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub children: Html,
}

/// Shows its children, and leaves them mounted when it goes. Only one can be shown at a time.
#[component]
pub fn Retained(props: &Props) -> Html {
    let host = HOST.with_borrow(Clone::clone).and_then(|(node, content)| Some((node.get()?, content)));
    let Some((node, content)) = host else { return props.children.clone() };
    content.set(props.children.clone());
    Html::VRef(node)
}

#[derive(Properties, PartialEq)]
pub struct UnmountLaterProps {
    pub content: Option<Html>,
}

/// Takes its content out of the page at once, and unmounts it after the frame that shows what comes instead.
/// Only for a screen that does nothing when it is left.
#[component]
pub fn UnmountLater(props: &UnmountLaterProps) -> Html {
    let (node, redraw) = (use_node_ref(), use_force_update());
    // each stay gets an element of its own
    let stay = use_mut_ref(|| (0_u32, None::<Html>));
    let was_shown = use_mut_ref(|| false).replace(props.content.is_some());
    if let Some(content) = &props.content {
        let key = stay.borrow().0.wrapping_add(u32::from(!was_shown));
        stay.replace((key, Some(content.clone())));
    } else if was_shown {
        node.cast::<Element>().iter().for_each(Element::remove);
        let (stay, left) = (stay.clone(), stay.borrow().0);
        platform::after_frame(move || {
            if stay.borrow().0 == left {
                stay.replace((left, None));
                redraw.force_update();
            }
        });
    }
    let (key, content) = stay.borrow().clone();
    html! {
        <div class="retained">
            if let Some(content) = content { <div {key} class="retained" ref={node}>{ content }</div> }
        </div>
    }
}

//! Who else is viewing or answering a conversation.

use contract::inbox::{AttendConversation, ListConversationViewers};
use domain::id::ConversationId;
use gloo_timers::callback::Interval;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_query};
use crate::i18n::use_texts;

const REPEAT_MS: u32 = 10_000;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub conversation: ConversationId,
    pub typing: bool,
}

/// Also announces this member for as long as it is shown.
#[component]
pub fn Presence(&Props { conversation, typing }: &Props) -> Html {
    let t = &use_texts().inbox_reply;
    // a lost announcement is repeated, or expires
    let announce =
        move |open| spawn_local(async move { drop(call(AttendConversation { conversation, open, typing }).await) });
    use_effect_with((conversation, typing), move |_| {
        announce(true);
        let timer = Interval::new(REPEAT_MS, move || announce(true));
        move || drop(timer)
    });
    use_effect_with(conversation, move |_| move || announce(false));
    let viewers = use_query(ListConversationViewers { conversation }).data.unwrap_or_default();
    let tags = viewers.iter().map(|viewer| match viewer.typing {
        true => html! { <bdi class="badge">{ t.is_replying(&viewer.name) }</bdi> },
        false => html! { <bdi class="inbox-tag">{ t.is_viewing(&viewer.name) }</bdi> },
    });
    html! { <span class="row wrap" role="status">{ for tags }</span> }
}

//! What the search finds besides the calendar's posts: drafts, campaigns and queues.

use contract::campaigns::ListCampaigns;
use contract::posts::{Filter, ListPosts};
use contract::queues::ListQueues;
use domain::post::PostStatus;
use yew::prelude::*;

use super::planning::use_run;
use super::{use_calendar, use_paced_filter};
use crate::backend::{use_query, use_query_if};
use crate::components::{Button, Icon, Look};
use crate::i18n::use_texts;
use crate::screens::campaigns::Editing;
use crate::state::calendar::{Action, View};
use crate::state::keys::Cmd;

/// Of each kind.
const SHOWN_MAX: usize = 2;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub oncampaign: Callback<Editing>,
}

#[component]
pub fn Matches(props: &Props) -> Html {
    let (texts, state, run) = (use_texts(), use_calendar(), use_run());
    let filter = use_paced_filter(&state.filter);
    let typed = filter.text.trim().to_lowercase();
    let drafts = ListPosts { filter: Filter { statuses: vec![PostStatus::Draft], ..filter }, after: None, limit: 1 };
    let drafts = use_query_if((state.view != View::Drafts).then_some(drafts)).data.map_or(0, |page| page.total);
    let campaigns = use_query(ListCampaigns {}).data.unwrap_or_default();
    let queues = use_query(ListQueues {}).data.unwrap_or_default();

    let matches = |name: &str| name.to_lowercase().contains(&typed);
    let link = |icon: Icon, title: &'static str, name: &str, onclick: Callback<MouseEvent>| {
        html! { <Button look={Look::Quiet} class="calendar-match" {icon} {title} {onclick}><bdi class="cut">{ name }</bdi></Button> }
    };
    let mut links = Vec::new();
    if drafts > 0 {
        let show = Callback::from(move |_| state.dispatch(Action::Show(View::Drafts)));
        links.push(link(Icon::Compose, texts.calendar.drafts(), &texts.switcher.matching_drafts(drafts), show));
    }
    for campaign in campaigns.iter().filter(|campaign| matches(&campaign.text.name)).take(SHOWN_MAX) {
        let editing = Editing::of(campaign);
        let open = props.oncampaign.reform(move |_| editing.clone());
        links.push(link(Icon::Target, texts.campaigns.title(), &campaign.text.name, open));
    }
    for queue in queues.iter().filter(|queue| matches(&queue.text.name)).take(SHOWN_MAX) {
        links.push(link(Icon::Queue, texts.queues.title(), &queue.text.name, run.reform(|_| Cmd::ShowQueues)));
    }
    links.into_iter().collect()
}

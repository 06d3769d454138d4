//! What a published post went out without, such as its cover.

use contract::publishing::{GetJobLog, INCOMPLETE};
use domain::id::JobId;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Notice, NoticeTone};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub job: JobId,
}

#[component]
pub fn Incomplete(props: &Props) -> Html {
    let log = use_query(GetJobLog { job: props.job });
    let entries = log.data.iter().flat_map(|log| &log.entries).filter(|entry| entry.step == INCOMPLETE);
    entries
        .map(|entry| {
            html! {
                <Notice tone={NoticeTone::Warn}>
                    <p>{ &entry.sentence }</p>
                    if !entry.detail.is_empty() { <p class="sm" dir="auto">{ &entry.detail }</p> }
                </Notice>
            }
        })
        .collect()
}

//! All campaigns, in a dialog that opens over any screen.

use contract::campaigns::ListCampaigns;
use yew::prelude::*;

use super::{CampaignForm, Editing};
use crate::backend::use_query;
use crate::components::{Button, Dialog, Dot, Empty, Icon, IconButton, Look, Skeleton, view};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub onclose: Callback<()>,
}

#[component]
pub fn CampaignsDialog(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.campaigns;
    let all = use_query(ListCampaigns {});
    let editing = use_state_eq(|| None::<Editing>);
    let edit = editing.setter().to_callback();
    if let Some(start) = (*editing).clone() {
        return html! { <CampaignForm {start} onclose={edit.reform(|()| None)} /> };
    }
    let open = |start: Editing| edit.reform(move |_: MouseEvent| Some(start.clone()));
    let body = view(&all, html! { <Skeleton /> }, |all| {
        let rows = all.iter().map(|campaign| {
            let text = &campaign.text;
            html! {
                <li key={campaign.id.to_string()}>
                    <Dot color={text.color} />
                    <b class="grow cut"><bdi>{ &text.name }</bdi></b>
                    <span class="sm muted">{ texts.time.days(text.from, text.to) }</span>
                    <IconButton icon={Icon::Compose} label={format!("{}: {}", t.edit(), text.name)} onclick={open(Editing::of(campaign))} />
                </li>
            }
        });
        html! { if all.is_empty() { <Empty icon={Icon::Target} title={t.none_yet()} text={t.none_yet_text()} /> } else { <ul class="series">{ for rows }</ul> } }
    });
    let footer = html! { <Button look={Look::Go} icon={Icon::Plus} onclick={open(Editing::starting(clock.today()))}>{ t.add() }</Button> };
    html! { <Dialog open=true title={t.title()} wide=true onclose={props.onclose.clone()} {footer}>{ body }</Dialog> }
}

//! Campaigns in the calendar: their bars, and the menu that lists them.

use contract::calendar::Calendar;
use contract::campaigns::ListCampaigns;
use domain::document::Typed;
use domain::document::campaign::Campaign;
use jiff::civil::Date;
use yew::prelude::*;

use super::entries::Pressed;
use super::use_calendar;
use crate::backend::use_query;
use crate::components::{Dot, Glyph, Icon, Menu, MenuItem};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::screens::campaigns::Editing;
use crate::state::month::week_start;

/// The menu lists the latest ones. Older ones open from their bars.
const LISTED_MAX: usize = 12;

/// A day's campaigns by lane. Each keeps its lane for the week, so that its bar is straight.
pub fn lanes(calendar: &Calendar, day: Date) -> Vec<Option<&Typed<Campaign>>> {
    let mut lanes: Vec<&Typed<Campaign>> = Vec::new();
    for campaign in calendar.campaigns.iter().filter(|campaign| campaign.text.overlaps(week_start(day), day)) {
        match lanes.iter_mut().find(|last| last.text.to < campaign.text.from) {
            Some(free) => *free = campaign,
            None => lanes.push(campaign),
        }
    }
    while lanes.pop_if(|last| last.text.to < day).is_some() {}
    lanes.into_iter().map(|campaign| (campaign.text.to >= day).then_some(campaign)).collect()
}

/// One day of a bar, or the gap in its lane. The first day in each week has the name and the tab stop.
pub fn segment(campaign: Option<&Typed<Campaign>>, day: Date, pressed: &Callback<Pressed>, texts: &Texts) -> Html {
    let Some(campaign) = campaign else { return html! { <span class="strip campaign-gap" /> } };
    let text = &campaign.text;
    let shape = classes!((text.from == day).then_some("begins"), (text.to == day).then_some("ends"));
    let is_named = text.from == day || week_start(day) == day;
    bar(campaign, shape, is_named.then(|| html! { <bdi class="cut">{ &text.name }</bdi> }), pressed, texts)
}

/// A campaign as a row of a list.
pub fn row(campaign: &Typed<Campaign>, pressed: &Callback<Pressed>, texts: &Texts) -> Html {
    let text = &campaign.text;
    let name = html! { <><bdi class="cut">{ &text.name }</bdi><span class="muted cut">{ texts.time.days(text.from, text.to) }</span></> };
    html! { <ul class="list-strip"><li>{ bar(campaign, classes!("begins", "whole"), Some(name), pressed, texts) }</li></ul> }
}

fn bar(
    campaign: &Typed<Campaign>,
    shape: Classes,
    name: Option<Html>,
    pressed: &Callback<Pressed>,
    texts: &Texts,
) -> Html {
    let (text, editing) = (&campaign.text, Box::new(Editing::of(campaign)));
    let title = texts.campaigns.bar(&text.name, &texts.time.days(text.from, text.to));
    let class = classes!("strip", "campaign-bar", format!("persona-{}", text.color.wire()), shape);
    let onclick = pressed.reform(move |_: MouseEvent| Pressed::Campaign(editing.clone()));
    match name {
        Some(name) => {
            html! { <button type="button" {class} {title} {onclick}><Glyph icon={Icon::Target} />{ name }</button> }
        }
        None => html! { <span {class} {title} aria-hidden="true" {onclick} /> },
    }
}

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub onopen: Callback<Editing>,
}

#[component]
pub fn CampaignsMenu(props: &MenuProps) -> Html {
    let (texts, clock, _) = use_frame();
    let (t, day) = (&texts.campaigns, use_calendar().day(clock.today()));
    let all = use_query(ListCampaigns {}).data.unwrap_or_default();
    let item = |name: &str, editing: Editing| {
        let onopen = props.onopen.clone();
        MenuItem::new(name.to_owned(), move || onopen.emit(editing.clone()))
    };
    let mut items = vec![item(t.add(), Editing::starting(day)).icon(Icon::Plus)];
    for campaign in all.iter().take(LISTED_MAX) {
        items
            .push(item(&campaign.text.name, Editing::of(campaign)).mark(html! { <Dot color={campaign.text.color} /> }));
    }
    html! { <Menu label={t.title()} trigger={Html::from(t.title())} {items} class={classes!("btn", "quiet")} end=true /> }
}

use std::rc::Rc;

use contract::accounts::ListAccounts;
use contract::personas::PersonaView;
use contract::posts::CountPosts;
use domain::post::PostStatus;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::by_audience::AudienceFilter;
use super::campaigns::CampaignsMenu;
use super::focus::VIEW;
use super::use_calendar;
use crate::backend::use_query;
use crate::components::{
    Avatar, Button, Dot, Glyph, Icon, IconButton, Keys, Look, Menu, MenuItem, StatusSign, use_labels,
};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::platform;
use crate::screens::campaigns::Editing;
use crate::screens::instagram_grid::GridButton;
use crate::state::calendar::{Action, View};
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct FiltersProps {
    /// How many posts are shown, once that is known.
    pub count: Option<usize>,
    pub personas: Option<Rc<Vec<PersonaView>>>,
    /// Explains the signs.
    pub onlegend: Callback<()>,
    pub oncampaign: Callback<Editing>,
    /// Shows what comes again.
    pub onseries: Callback<()>,
    pub ontrash: Callback<()>,
}

/// What opens each menu, and the class by which its button is found.
const MENUS: [(Cmd, &str); 3] = [
    (Cmd::CalendarFilterPersonas, "by-persona"),
    (Cmd::CalendarFilterAccounts, "by-account"),
    (Cmd::CalendarFilterStates, "by-state"),
];

/// The strip below the header: what is shown of all there is.
#[component]
pub fn Filters(props: &FiltersProps) -> Html {
    let (t, ..) = use_frame();
    let state = use_calendar();
    let accounts = use_query(ListAccounts {}).data;
    let labels = use_labels(state.filter.labels.iter().cloned());
    let counts = use_query(CountPosts {}).data;
    let menus = MENUS.into_iter().filter(|(cmd, _)| *cmd != Cmd::CalendarFilterStates || state.view != View::Drafts);
    let has_personas = !state.filter.personas.is_empty() || props.personas.as_ref().is_some_and(|all| !all.is_empty());
    let menus = menus.filter(|(cmd, _)| *cmd != Cmd::CalendarFilterPersonas || has_personas);
    use_commands(menus.map(|(cmd, menu)| Bound::new(cmd, move || platform::click(&format!(".{menu}")))).collect());
    let dispatch = |action: Action| {
        let state = state.dispatcher();
        move || state.dispatch(action.clone())
    };
    let filter = &state.filter;
    let mut persona_items = vec![
        MenuItem::new(t.calendar.all_personas(), dispatch(Action::AnyPersona)).checked(filter.personas.is_empty()),
    ];
    persona_items.extend(props.personas.iter().flat_map(|list| list.iter()).map(|view| {
        let id = view.persona.id;
        MenuItem::new(view.persona.text.name.clone(), dispatch(Action::Persona(id)))
            .checked(filter.personas.contains(&id))
            .count(u64::from(view.open_posts))
            .mark(html! { <Dot color={view.persona.text.color} /> })
    }));
    let mut account_items = vec![
        MenuItem::new(t.calendar.all_accounts(), dispatch(Action::AnyAccount)).checked(filter.accounts.is_empty()),
    ];
    account_items.extend(accounts.iter().flat_map(|list| list.iter()).map(|view| {
        let id = view.account.id;
        let name = view.account.profile.display_name.clone();
        MenuItem::new(view.account.full_handle(), dispatch(Action::Account(id)))
            .checked(filter.accounts.contains(&id))
            .count(u64::from(view.waiting))
            .mark(html! { <Avatar account={view.account.id} labelled=true {name} network={view.account.network} /> })
    }));
    let mut state_items =
        vec![MenuItem::new(t.calendar.all_states(), dispatch(Action::AnyStatus)).checked(filter.statuses.is_empty())];
    state_items.extend(PostStatus::ALL.into_iter().filter(|status| *status != PostStatus::Draft).map(|status| {
        MenuItem::new(t.status(status), dispatch(Action::Status(status)))
            .checked(filter.statuses.contains(&status))
            .count(counts.as_ref().map(|counts| counts.get(&status).copied().unwrap_or(0)))
            .mark(html! { <StatusSign {status} /> })
    }));
    let mut label_items =
        vec![MenuItem::new(t.calendar.all_labels(), dispatch(Action::AnyLabel)).checked(filter.labels.is_empty())];
    label_items.extend(labels.into_iter().map(|name| {
        let on = filter.labels.contains(&name);
        MenuItem::new(name.clone(), dispatch(Action::Label(name))).checked(on)
    }));
    let oninput = {
        let state = state.dispatcher();
        Callback::from(move |event: InputEvent| {
            state.dispatch(Action::Text(event.target_unchecked_into::<HtmlInputElement>().value()));
        })
    };
    let onkeydown = {
        let state = state.dispatcher();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                let input = event.target_unchecked_into::<HtmlInputElement>();
                if input.value().is_empty() {
                    // from where the screen takes it to the current post
                    platform::focus_id(VIEW);
                    state.dispatch(Action::Stay);
                } else {
                    state.dispatch(Action::Text(String::new()));
                }
            }
        })
    };
    let clear = {
        let state = state.dispatcher();
        Callback::from(move |_: MouseEvent| {
            state.dispatch(Action::Clear);
            // the button goes
            platform::focus_id(VIEW);
        })
    };
    let persona_text = match filter.personas.as_slice() {
        [] => t.calendar.all_personas().to_owned(),
        [only] => props
            .personas
            .iter()
            .flat_map(|list| list.iter())
            .find(|view| view.persona.id == *only)
            .map_or_else(|| t.calendar.personas_n(1), |view| view.persona.text.name.clone()),
        several => t.calendar.personas_n(several.len()),
    };
    let account_text = match filter.accounts.as_slice() {
        [] => t.calendar.all_accounts().to_owned(),
        [only] => accounts
            .iter()
            .flat_map(|list| list.iter())
            .find(|view| view.account.id == *only)
            .map_or_else(|| t.calendar.accounts_n(1), |view| view.account.full_handle()),
        several => t.calendar.accounts_n(several.len()),
    };
    let state_text = match filter.statuses.as_slice() {
        [] => t.calendar.all_states().to_owned(),
        [only] => t.status(*only).to_owned(),
        several => t.calendar.states_n(several.len()),
    };
    let label_text = match filter.labels.as_slice() {
        [] => t.calendar.all_labels().to_owned(),
        [only] => only.clone(),
        several => t.calendar.labels_n(several.len()),
    };
    let chip = |on: bool| classes!("chip", "filter-chip", on.then_some("on"));
    let [by_persona, by_account, by_state] = MENUS.map(|(_, menu)| menu);
    let trigger = |text: String| html! { <><bdi class="cut">{ text }</bdi><Glyph icon={Icon::Down} /></> };
    html! {
        <div class="filters" role="search">
            <span class="filter-text">
                <Glyph icon={Icon::Search} />
                <input
                    id="calendar-filter"
                    type="text"
                    dir="auto"
                    autocomplete="off"
                    spellcheck="false"
                    aria-label={t.calendar.filter()}
                    placeholder={t.calendar.filter()}
                    value={filter.text.clone()}
                    {oninput}
                    {onkeydown}
                />
                <Keys cmd={Cmd::CalendarFilter} />
            </span>
            if has_personas {
                <Menu label={t.calendar.all_personas()} trigger={trigger(persona_text)} items={persona_items} class={classes!(chip(!filter.personas.is_empty()), by_persona)} many=true />
            }
            <Menu label={t.calendar.all_accounts()} trigger={trigger(account_text)} items={account_items} class={classes!(chip(!filter.accounts.is_empty()), by_account)} many=true />
            if state.view != View::Drafts {
                <Menu label={t.calendar.all_states()} trigger={trigger(state_text)} items={state_items} class={classes!(chip(!filter.statuses.is_empty()), by_state)} many=true />
            }
            <AudienceFilter />
            if label_items.len() > 1 {
                <Menu label={t.calendar.all_labels()} trigger={trigger(label_text)} items={label_items} class={chip(!filter.labels.is_empty())} many=true />
            }
            if state.is_filtered() {
                <Button look={Look::Quiet} icon={Icon::Cross} onclick={clear}>{ t.calendar.clear() }</Button>
            }
            <span class="row filters-end">
                if let Some(count) = props.count {
                    <span class="muted sm num" role="status">{ t.calendar.count(count) }</span>
                }
                <GridButton />
                <CampaignsMenu onopen={props.oncampaign.clone()} />
                <IconButton icon={Icon::Trash} label={t.trash.title()} onclick={props.ontrash.reform(|_: MouseEvent| ())} />
                <IconButton icon={Icon::Repeat} label={t.series.title()} onclick={props.onseries.reform(|_: MouseEvent| ())} />
                <IconButton icon={Icon::Help} label={t.calendar.legend()} onclick={props.onlegend.reform(|_: MouseEvent| ())} />
            </span>
        </div>
    }
}

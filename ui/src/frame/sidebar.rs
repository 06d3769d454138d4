use contract::inbox::GetInboxSummary;
use contract::personas::ListPersonas;
use yew::prelude::*;
use yew_router::prelude::*;

use super::context::use_program;
use super::kept::use_calendar;
use super::state_line::StateLine;
use super::switcher::Switcher;
use super::sync_chip::SyncChip;
use super::team::{use_has_chains, use_to_approve};
use crate::backend::use_query;
use crate::components::{Dot, Glyph, Icon, IconButton, Keys, To, use_wide};
use crate::i18n::{Texts, use_texts};
use crate::platform;
use crate::route::{Route, use_go};
use crate::screen::{Entry, Group, Workspace};
use crate::state::calendar::Action;
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct SidebarProps {
    pub collapsed: bool,
    pub toggle: Callback<()>,
    pub ask: Callback<()>,
}

/// Navigation, the personas, and how the program is doing.
#[component]
pub fn Sidebar(props: &SidebarProps) -> Html {
    let t = use_texts();
    let program = use_program();
    let route = use_route::<Route>().unwrap_or(Route::Today);
    let go = use_go();
    let has_chains = use_has_chains();
    let waiting = use_to_approve().count;
    let unread = use_query(GetInboxSummary {}).data.map_or(0, |inbox| inbox.badge);
    let badge = |to: Route| match to {
        Route::Approvals if waiting > 0 => Some((waiting.to_string(), t.approvals.waits_for_me(waiting))),
        Route::Inbox if unread > 0 => Some((t.inbox.capped(unread), t.inbox.badge_count(unread))),
        _ => None,
    };
    let list = |group: Group| {
        let offered = Entry::offered(Workspace { is_sample: program.sample, has_chains });
        let entries = offered
            .filter(|(_, item)| item.group == group)
            .map(|(to, item)| entry(to, item, t, route, badge(to), props.collapsed));
        html! { <ul class="nav">{ for entries }</ul> }
    };
    let toggle_label = if props.collapsed { t.frame.expand() } else { t.frame.collapse() };
    html! {
        <nav class={classes!("side", props.collapsed.then_some("collapsed"))} aria-label={t.frame.main_navigation()}>
            <div class="org">
                <Switcher />
                <IconButton icon={Icon::Sidebar} label={toggle_label} onclick={props.toggle.reform(|_| ())} />
            </div>
            <div class="side-actions">
                <button
                    type="button"
                    class="new"
                    onclick={ let go = go.clone(); move |_: MouseEvent| go.emit(Route::Compose) }
                    title={props.collapsed.then_some(t.frame.new_post())}
                >
                    <Glyph icon={Icon::Plus} /><span>{ t.frame.new_post() }</span><Keys cmd={Cmd::NewPost} />
                </button>
                <IconButton id="open-ask" icon={Icon::Sparkle} label={t.ask.command()} onclick={props.ask.reform(|_| ())} />
            </div>
            <div class="side-scroll">
                { list(Group::Daily) }
                <div class="side-group"><h2 class="cap">{ t.frame.group_content() }</h2>{ list(Group::Content) }</div>
                <div class="side-group"><h2 class="cap">{ t.frame.group_workspace() }</h2>{ list(Group::Workspace) }</div>
                // below the screens, so that none of them moves from under the pointer when a persona comes or goes
                <Personas collapsed={props.collapsed} />
            </div>
            <div class="side-foot">{ list(Group::Footer) }</div>
            <SyncChip />
            <StateLine />
        </nav>
    }
}

/// `badge`: a count, and how it is read aloud.
fn entry(
    to: Route,
    item: &Entry,
    t: &'static Texts,
    route: Route,
    badge: Option<(String, String)>,
    collapsed: bool,
) -> Html {
    let here = match route {
        Route::Post { .. } => to == Route::Compose,
        Route::Plugins => to == Route::Settings,
        Route::InstagramGrid => to == Route::Calendar,
        Route::Audit | Route::Plan | Route::SingleSignOn | Route::Privacy => to == Route::Team,
        other => to == other,
    };
    html! {
        <li key={to.to_path()}>
            <To route={to} class={classes!("nav-link", here.then_some("on"))} {here} title={collapsed.then(|| AttrValue::Static((item.title)(t)))}>
                <Glyph icon={item.icon} />
                <span class="grow">{ (item.title)(t) }</span>
                if let Some((count, spoken)) = badge {
                    // in the place of its keys: there is no room for both
                    <span class="badge"><span aria-hidden="true">{ count }</span><span class="visually-hidden">{ spoken }</span></span>
                } else {
                    <Keys cmd={Cmd::Go(to)} />
                }
            </To>
        </li>
    }
}

/// A longer name may be cut off, so it gets a tooltip.
const NAME_FITS: usize = 20;

#[derive(Properties, PartialEq)]
struct PersonasProps {
    collapsed: bool,
}

/// The personas with their colours and how much of theirs is open.
#[component]
fn Personas(props: &PersonasProps) -> Html {
    let t = use_texts();
    let personas = use_query(ListPersonas {});
    let calendar = use_calendar();
    let list = personas.data.clone().filter(|list| !list.is_empty());
    let Some(list) = list else { return Html::default() };
    html! {
        <div class="side-group side-personas">
            <h2 class="cap">{ t.frame.by_persona() }</h2>
            <ul class="nav">
                { for list.iter().map(|view| {
                    let id = view.persona.id;
                    let name = &view.persona.text.name;
                    let title = (props.collapsed || name.chars().count() > NAME_FITS).then(|| AttrValue::from(name.clone()));
                    let choose = { let calendar = calendar.dispatcher(); Callback::from(move |()| calendar.dispatch(Action::OnlyPersona(id))) };
                    html! {
                        <li key={id.to_string()}>
                            <To route={Route::Calendar} class="nav-link" onclick={choose} {title}>
                                <Dot color={view.persona.text.color} />
                                <bdi class="cut grow">{ name }</bdi>
                                if view.open_posts > 0 {
                                    <span class="n" aria-label={t.frame.open_posts(view.open_posts)}>{ view.open_posts }</span>
                                }
                            </To>
                        </li>
                    }
                }) }
            </ul>
        </div>
    }
}

const REMEMBERED: &str = "sendoff.sidebar";

/// Below so many `rem` there is no room for names beside the screen.
const ROOM_REM: f64 = 51.25;

/// Whether the window is narrow, whether the sidebar is collapsed, and what changes that. It is as this window remembers
/// it, and always collapsed where there is no room.
#[hook]
pub fn use_collapsed() -> (bool, bool, Callback<()>) {
    let wide = use_wide(ROOM_REM);
    let collapsed = use_state_eq(|| platform::recall(REMEMBERED).as_deref() == Some("collapsed"));
    let toggle = {
        let collapsed = collapsed.clone();
        Callback::from(move |()| {
            let next = !*collapsed;
            platform::remember(REMEMBERED, if next { "collapsed" } else { "open" });
            collapsed.set(next);
        })
    };
    (!wide, *collapsed || !wide, toggle)
}

//! Settings: short pages, on which each change is saved at once.

mod browser;
mod change;
mod choices;
mod data;
mod formats;
mod language;
mod licences;
mod person;
mod publishing;
mod servers;
mod stay_awake;
mod updates;
mod zoom;

use contract::program::Settings;
use contract::vault::VaultState;
use domain::people::Persona;
use yew::prelude::*;

use self::data::{About, Data, Sample};
use self::formats::Formats;
use self::person::PersonName;
use self::publishing::PublishingSection;
use self::servers::Servers;
use crate::components::{Bar, Section, Switch, To};
use crate::frame::context::{use_frame, use_program};
use crate::frame::simple_view::{Action, use_change_view, use_simple_view};
use crate::frame::team::{use_team, use_teams};
use crate::i18n::Texts;
use crate::route::Route;
use crate::screen::Entry;
use crate::screens::alarms::{AlarmPart, AlarmSettings};
use crate::screens::assistant;
use crate::screens::networks::hosting;
use crate::state::browser::is_in_browser;

pub use self::change::{Change, use_settings};
pub use self::choices::{ThemeChoice, ZoneChoice};
pub use self::language::{LanguageChoice, use_system_language};
pub use self::servers::AddServer;

/// The longest name of a person; the same as a persona's.
const NAME_MAX: usize = Persona::NAME_MAX;

#[derive(Properties, PartialEq)]
pub struct PartProps {
    pub settings: Settings,
    pub change: Change,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub page: Route,
}

fn card(rows: Html) -> Html {
    html! { <div class="card settings-card">{ rows }</div> }
}

fn page(route: Route, is_in_team: bool, body: Html, t: &'static Texts) -> Html {
    let title = Entry::of(route).map_or("", |entry| (entry.label)(t));
    html! {
        <>
            <Bar {title} sub={if is_in_team && route != Route::Data { Html::from(t.settings.all_workspaces()) } else { Html::default() }} />
            <div class="settings" key={format!("{route:?}")}><div class="settings-column">{ body }</div></div>
        </>
    }
}

/// The first page, which loads without the code of the others.
#[component]
pub fn GeneralSettings() -> Html {
    let (t, ..) = use_frame();
    let (settings, change) = use_settings();
    let team = use_team().is_some_and(|team| !team.is_sample());
    page(Route::Settings, team, card(html! { <You {settings} {change} /> }), t)
}

#[component]
pub fn SettingsScreen(props: &Props) -> Html {
    let (t, ..) = use_frame();
    let (settings, change) = use_settings();
    let words = &t.settings;
    let team = use_team().is_some_and(|team| !team.is_sample());
    let section = |title: &'static str, rows: Html| html! { <Section {title}>{ card(rows) }</Section> };
    let body = match props.page {
        Route::Publishing => card(html! { <PublishingSection {settings} {change} /> }),
        Route::Notifications => html! { <>
            { card(html! { <Notifications {settings} {change} /> }) }
            { section(t.alarms.title(), html! { <AlarmSettings part={AlarmPart::Alarms} /> }) }
        </> },
        Route::Ai => card(html! { <assistant::AiSettings /> }),
        Route::Data => card(html! { <Data /> }),
        Route::Security => card(html! { <Vault /> }),
        Route::Advanced => html! { <>
            { section(t.proxy.title(), html! { <crate::screens::proxy::ProxySetting /> }) }
            { section(t.hosting.section(), html! { <hosting::BucketSettings /> }) }
            { section(words.servers(), html! { <Servers {settings} {change} /> }) }
            { section(t.video_editor.videos(), html! { <crate::screens::video_editor::FfmpegSetting /> }) }
            { section(t.alarms.heartbeat(), html! { <AlarmSettings part={AlarmPart::Heartbeat} /> }) }
            if !team { { section(t.privacy.retention(), html! { <crate::screens::privacy::PersonalRetention /> }) } }
        </> },
        _ => html! { <>
            { card(html! { <About /> }) }
            if !is_in_browser() { { section(t.updates.title(), html! { <updates::Updates {settings} {change} /> }) } }
            // it is opened beside the own profile
            if !team { { section(words.sample(), html! { <Sample /> }) } }
        </> },
    };
    page(props.page, team, body, t)
}

#[component]
fn You(props: &PartProps) -> Html {
    let (t, ..) = use_frame();
    let PartProps { settings, change } = props;
    let (team, sample) = (use_team(), use_program().sample);
    let (simple, on_simple) = (use_simple_view().is_some(), use_change_view().reform(Action::Switch));
    let on_theme = {
        let change = change.clone();
        Callback::from(move |theme| change.set(move |settings| settings.theme = theme))
    };
    let on_language = {
        let change = change.clone();
        Callback::from(move |language| change.set(move |settings| settings.language = language))
    };
    let on_zone = {
        let change = change.clone();
        Callback::from(move |zone: AttrValue| change.set(move |settings| settings.zone = zone.to_string()))
    };
    html! {
        <>
            <PersonName />
            <div class="setting across"><span class="label" aria-hidden="true">{ t.settings.theme() }</span><ThemeChoice value={settings.theme} onchange={on_theme} /></div>
            if !is_in_browser() { <zoom::Zoom /> }
            <div class="setting across"><span class="label" aria-hidden="true">{ t.settings.language() }</span><LanguageChoice value={settings.language} onchange={on_language} /></div>
            <div class="setting field">
                <label for="settings-zone">{ t.settings.zone() }</label>
                <ZoneChoice id="settings-zone" value={settings.zone.clone()} onchange={on_zone} />
                <p class="hint">{ t.settings.zone_hint() }</p>
            </div>
            <Formats settings={settings.clone()} change={change.clone()} />
            if team.is_none() && !sample {
                <div class="setting"><Switch id="simple-view" label={t.settings.simple_view()} hint={t.settings.simple_view_hint()} on={simple} onchange={on_simple} /></div>
            }
        </>
    }
}

#[component]
fn Notifications(props: &PartProps) -> Html {
    let (t, ..) = use_frame();
    let PartProps { settings, change } = props;
    let has_teams = use_teams().is_some_and(|known| !known.teams.is_empty());
    let published = {
        let change = change.clone();
        Callback::from(move |on| change.set(move |settings| settings.notify_published = on))
    };
    let trouble = {
        let change = change.clone();
        Callback::from(move |on| change.set(move |settings| settings.notify_trouble = on))
    };
    let titles = {
        let change = change.clone();
        Callback::from(move |on| change.set(move |settings| settings.notify_titles = on))
    };
    let words = {
        let change = change.clone();
        Callback::from(move |on| change.set(move |settings| settings.notify_words = on))
    };
    html! {
        <>
            if is_in_browser() { <browser::BrowserNotifications /> }
            <div class="setting"><Switch id="notify-published" label={t.settings.notify_published()} on={settings.notify_published} onchange={published} /></div>
            <div class="setting"><Switch id="notify-trouble" label={t.settings.notify_trouble()} hint={t.settings.notify_trouble_hint()} on={settings.notify_trouble} onchange={trouble} /></div>
            <div class="setting"><Switch id="notify-titles" label={t.settings.notify_titles()} hint={t.settings.notify_titles_hint()} on={settings.notify_titles} onchange={titles} /></div>
            if has_teams { <div class="setting"><Switch id="notify-words" label={t.settings.notify_words()} hint={t.settings.notify_words_hint()} on={settings.notify_words} onchange={words} /></div> }
            <div class="setting"><crate::screens::inbox::InboxNotifications /></div>
        </>
    }
}

#[component]
fn Vault() -> Html {
    let (t, ..) = use_frame();
    let program = use_program();
    let words = &t.settings;
    let (text, action) = match program.vault {
        VaultState::Open => (words.vault_open(), Some(words.vault_manage())),
        VaultState::Sample => (words.vault_sample(), None),
        VaultState::Unconfirmed => (words.vault_unconfirmed(), Some(words.vault_confirm())),
        VaultState::Missing => (words.vault_missing(), Some(words.vault_make())),
        VaultState::Asking => (t.vault.asking_text(), None),
        _ => (words.vault_closed(), Some(words.vault_go())),
    };
    let go = (!matches!(program.vault, VaultState::Open | VaultState::Missing)).then_some("go");
    html! {
        <>
            <div class="setting across">
                <div class="grow"><span class="label">{ t.vault.title() }</span><p class="hint">{ text }</p></div>
                if let Some(action) = action {
                    <To route={Route::Vault} class={classes!("btn", go)}>{ action }</To>
                }
            </div>
            if !program.sample { <crate::screens::vault::EncryptionSetting /> }
        </>
    }
}

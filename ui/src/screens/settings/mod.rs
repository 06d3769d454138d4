//! Settings: all on one page, each change saved at once.

mod change;
mod choices;
mod data;
mod formats;
mod language;
mod person;
mod publishing;
mod servers;
mod updates;

use contract::program::Settings;
use contract::vault::VaultState;
use domain::people::Persona;
use yew::prelude::*;

use self::data::{About, Data, Sample};
use self::formats::Formats;
use self::person::PersonName;
use self::publishing::PublishingSection;
use self::servers::Servers;
use crate::components::{Bar, Switch, To};
use crate::frame::context::{use_frame, use_program};
use crate::frame::simple_view::{Action, use_change_view, use_simple_view};
use crate::frame::team::use_team;
use crate::platform;
use crate::route::Route;
use crate::screens::assistant;
use crate::screens::networks::hosting;
use crate::screens::plan;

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

#[component]
pub fn SettingsScreen() -> Html {
    let (t, ..) = use_frame();
    let (settings, change) = use_settings();
    let words = &t.settings;
    let team = use_team().is_some_and(|team| !team.is_sample());
    let groups = [
        (
            words.group_basics(),
            vec![
                ("you", words.appearance()),
                ("publishing", words.publishing()),
                ("notifications", words.notifications()),
            ],
        ),
        (
            words.group_data(),
            vec![("data", words.data()), ("vault", words.vault()), ("retention", t.privacy.retention())],
        ),
        (
            words.group_advanced(),
            vec![
                ("plugins", t.catalogue.title()),
                ("bucket", t.hosting.section()),
                ("servers", words.servers()),
                ("ai", t.assistant.section()),
                ("plan", t.plan.group()),
            ],
        ),
        ("Sendoff", vec![("sample", words.sample()), ("updates", t.updates.title()), ("about", words.about())]),
    ];
    let jump = |id: &'static str| {
        Callback::from(move |event: MouseEvent| {
            // the address behind # is the route's
            event.prevent_default();
            platform::reveal_id(&format!("settings-{id}"));
        })
    };
    html! {
        <>
            <Bar title={t.frame.settings()} sub={html! { if team { { t.team.settings_shared() } } else { { words.saved() } } }} />
            <div class="settings">
                <nav class="settings-nav" aria-label={words.sections()}>
                    { for groups.into_iter().map(|(group, sections)| html! { <>
                        <p class="cap" aria-hidden="true">{ group }</p>
                        <ul aria-label={group}>
                            { for sections.into_iter().filter(|(id, _)| !(team && matches!(*id, "retention" | "sample"))).map(|(id, name)| html! {
                                <li key={id}><a href={format!("#settings-{id}")} class="nav-link" onclick={jump(id)}>{ name }</a></li>
                            }) }
                        </ul>
                    </> }) }
                </nav>
                <div class="settings-column">
                    <Group id="you" title={words.appearance()}><You settings={settings.clone()} change={change.clone()} /></Group>
                    <Group id="publishing" title={words.publishing()}>
                        <PublishingSection settings={settings.clone()} change={change.clone()} />
                    </Group>
                    <Group id="notifications" title={words.notifications()}>
                        <Notifications settings={settings.clone()} change={change.clone()} />
                    </Group>
                    <Group id="data" title={words.data()}><Data /></Group>
                    <Group id="vault" title={words.vault()}><Vault /></Group>
                    if !team { <Group id="retention" title={t.privacy.retention()}><crate::screens::privacy::PersonalRetention /></Group> }
                    <Group id="plugins" title={t.catalogue.title()}><crate::screens::plugins::PluginsRow /></Group>
                    <Group id="bucket" title={t.hosting.title()}><hosting::BucketSettings /></Group>
                    <Group id="servers" title={words.servers()}><Servers settings={settings.clone()} change={change.clone()} /></Group>
                    <Group id="ai" title={t.assistant.section()}><assistant::AiSettings /></Group>
                    <Group id="plan" title={t.plan.group()}><plan::PlanRows /></Group>
                    // it is opened beside the own profile
                    if !team { <Group id="sample" title={words.sample()}><Sample /></Group> }
                    <Group id="updates" title={t.updates.title()}><updates::Updates {settings} {change} /></Group>
                    <Group id="about" title={words.about()}><About /></Group>
                </div>
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct GroupProps {
    id: &'static str,
    title: &'static str,
    children: Html,
}

#[component]
fn Group(props: &GroupProps) -> Html {
    let id = format!("settings-{}", props.id);
    html! {
        <section aria-labelledby={id.clone()}>
            <h2 {id} tabindex="-1">{ props.title }</h2>
            <div class="card settings-card">{ props.children.clone() }</div>
        </section>
    }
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
            <div class="setting"><PersonName /></div>
            <div class="setting across"><span class="label" aria-hidden="true">{ t.settings.theme() }</span><ThemeChoice value={settings.theme} onchange={on_theme} /></div>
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
            <div class="setting"><Switch id="notify-published" label={t.settings.notify_published()} hint={t.settings.notify_published_hint()} on={settings.notify_published} onchange={published} /></div>
            <div class="setting"><Switch id="notify-trouble" label={t.settings.notify_trouble()} hint={t.settings.notify_trouble_hint()} on={settings.notify_trouble} onchange={trouble} /></div>
            <div class="setting"><Switch id="notify-titles" label={t.settings.notify_titles()} hint={t.settings.notify_titles_hint()} on={settings.notify_titles} onchange={titles} /></div>
            <div class="setting"><Switch id="notify-words" label={t.settings.notify_words()} hint={t.settings.notify_words_hint()} on={settings.notify_words} onchange={words} /></div>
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
                <p class="grow">{ text }</p>
                if let Some(action) = action {
                    <To route={Route::Vault} class={classes!("btn", go)}>{ action }</To>
                }
            </div>
            if !program.sample { <crate::screens::vault::EncryptionSetting /> }
            <div class="setting"><p class="hint">{ if program.encrypted { t.encryption.vault_holds() } else { t.vault.what() } }</p></div>
        </>
    }
}

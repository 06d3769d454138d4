//! The two menus in the week's header: posts a week, and languages.

use contract::plan_settings::{GetPlanSettings, SetPlanSettings};
use domain::document::instruction::Settings;
use domain::id::PersonaId;
use domain::language::LanguageCode;
use ui_state::screens::week_plan::settings::{counts, language_choices};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_query};
use crate::components::{Glyph, Icon, Menu, MenuItem};
use crate::frame::context::{Toaster, use_frame};
use crate::platform::language_names;

/// Those that the web view has a name for, by name.
fn named_languages(shown_in: &str) -> Vec<(AttrValue, LanguageCode)> {
    let name = language_names(shown_in);
    let mut all = Vec::from_iter(LanguageCode::all().map(|code| (name(code.as_str()), code)));
    all.retain(|(name, code)| name != code.as_str());
    all.sort();
    all.dedup_by(|(name, _), (before, _)| name == before);
    all.into_iter().map(|(name, code)| (name.into(), code)).collect()
}

async fn save(toaster: Toaster, persona: PersonaId, settings: Settings) {
    let t = toaster.texts.week_bar;
    let words = t.settings(&settings);
    let Settings { posts_per_week, languages } = settings;
    match call(SetPlanSettings { persona: Some(persona), posts_per_week, languages }).await {
        Ok(done) if done.removed.is_empty() => toaster.done_in_steps(t.setting_saved(&words), &done.undo),
        Ok(done) => toaster.done_in_steps(t.setting_removed_drafts(&words, done.removed.len()), &done.undo),
        Err(error) => toaster.fail(&error),
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
}

#[component]
pub fn SettingsMenus(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.week_bar;
    let persona = props.persona;
    let named = use_memo(texts.language.code(), |shown_in| named_languages(shown_in));
    let Some(current) = use_query(GetPlanSettings { persona: Some(persona) }).data else { return Html::default() };

    let set = Callback::from(move |settings: Settings| spawn_local(save(toaster.clone(), persona, settings)));
    let count_item = |count: u8| {
        let run = set.reform(move |()| Settings { posts_per_week: Some(count), ..Settings::default() });
        let count = usize::from(count);
        MenuItem::emitting(t.posts_a_week(count), run).checked(count == current.posts_per_week)
    };
    let language_item = |text: AttrValue, languages: Vec<LanguageCode>| {
        let is_current = languages == current.languages;
        let run = set.reform(move |()| Settings { languages: languages.clone(), ..Settings::default() });
        MenuItem::emitting(text, run).checked(is_current)
    };
    let usual = language_choices(&current.languages).into_iter();
    let mut languages = Vec::from_iter(usual.map(|choice| language_item(t.languages(&choice).into(), choice)));
    let alone = named.iter().map(|(name, code)| language_item(name.clone(), vec![*code]));
    languages.push(MenuItem::submenu(t.other_language(), alone.collect()));
    if let Some(first) = current.languages.first() {
        let others = named.iter().filter(|(_, code)| code != first);
        let pairs = others.map(|(name, code)| language_item(name.clone(), vec![*first, *code]));
        languages.push(MenuItem::submenu(t.second_language(), pairs.collect()));
    }

    let menu = |id: &'static str, shown: String, items: Vec<MenuItem>| {
        let label = t.change_setting(&shown);
        let trigger = html! { <>{ shown }<Glyph icon={Icon::Down} /></> };
        html! { <Menu {id} {label} {trigger} {items} class={classes!("btn", "quiet")} /> }
    };
    html! {
        <>
            { menu("plan-frequency", t.posts_a_week(current.posts_per_week), counts(&current).into_iter().map(count_item).collect()) }
            { menu("plan-languages", t.languages(&current.languages), languages) }
        </>
    }
}

use contract::program::Theme;
use yew::prelude::*;

use crate::components::{Segmented, ZonePicker};
use crate::frame::context::use_program;
use crate::i18n::use_texts;
use crate::platform;

#[derive(Properties, PartialEq)]
pub struct ThemeChoiceProps {
    pub value: Theme,
    pub onchange: Callback<Theme>,
}

/// Light, dark, or as the system says.
#[component]
pub fn ThemeChoice(props: &ThemeChoiceProps) -> Html {
    let t = use_texts();
    let key = |theme: Theme| match theme {
        Theme::System => "system",
        Theme::Light => "light",
        Theme::Dark => "dark",
    };
    let options = [
        (Theme::System, t.settings.theme_system()),
        (Theme::Light, t.settings.theme_light()),
        (Theme::Dark, t.settings.theme_dark()),
    ]
    .map(|(theme, text)| (AttrValue::from(key(theme)), AttrValue::from(text)))
    .to_vec();
    let onchange = props.onchange.reform(|key: AttrValue| match key.as_str() {
        "light" => Theme::Light,
        "dark" => Theme::Dark,
        _ => Theme::System,
    });
    html! { <Segmented label={t.settings.theme()} {options} value={key(props.value)} {onchange} /> }
}

#[derive(Properties, PartialEq)]
pub struct ZoneChoiceProps {
    pub id: AttrValue,
    /// As the settings have it.
    pub value: AttrValue,
    pub onchange: Callback<AttrValue>,
}

/// The zone that times are shown in.
#[component]
pub fn ZoneChoice(props: &ZoneChoiceProps) -> Html {
    let program = use_program();
    // the zone of the program is the computer's own as long as none is chosen
    let own = if props.value.is_empty() { program.zone.clone() } else { platform::own_zone().unwrap_or_default() };
    html! {
        <ZonePicker id={props.id.clone()} value={props.value.clone()} onchange={props.onchange.clone()} own={Some(AttrValue::from(own))} />
    }
}

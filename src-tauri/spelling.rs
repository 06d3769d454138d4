//! Spell checking on Linux. WebKitGTK has it switched off; the web views of Windows and macOS check by themselves.

use std::time::Duration;

use webkit2gtk::{WebContextExt as _, WebView, WebViewExt as _, glib};

/// Dictionaries are loaded on the main thread, so the first screen goes first.
const DELAY: Duration = Duration::from_secs(1);

/// Checks against every installed dictionary for the system's languages and the interface's.
pub fn switch_on(view: &WebView) {
    let Some(context) = view.context() else { return };
    glib::timeout_add_local_once(DELAY, move || {
        let system = glib::language_names();
        context.set_spell_checking_languages(&languages(system.iter().map(|name| name.as_str())));
        context.set_spell_checking_enabled(true);
    });
}

/// Locale names as dictionaries are called: `nb_NO`, without an encoding.
fn languages<'a>(system: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut names: Vec<&str> = system.filter(|name| name.contains('_') && !name.contains(['.', '@'])).collect();
    for (language, usual) in [("en_", "en_US"), ("de_", "de_DE"), ("es_", "es_ES"), ("fr_", "fr_FR"), ("pt_", "pt_BR")]
    {
        if !names.iter().any(|name| name.starts_with(language)) {
            names.push(usual);
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_system_languages_come_first_and_keep_their_region() {
        assert_eq!(languages(["C.UTF-8", "C"].into_iter()), ["en_US", "de_DE", "es_ES", "fr_FR", "pt_BR"]);
        assert_eq!(
            languages(["en_GB.UTF-8", "en_GB", "en", "nb_NO", "C"].into_iter()),
            ["en_GB", "nb_NO", "de_DE", "es_ES", "fr_FR", "pt_BR"]
        );
    }
}

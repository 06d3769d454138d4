//! Spell checking on Linux. WebKitGTK has it switched off; the web views of Windows and macOS check by themselves.

use webkit2gtk::{
    UserContentInjectedFrames, UserContentManagerExt as _, UserScript, UserScriptInjectionTime, WebContextExt as _,
    WebView, WebViewExt as _, glib,
};

/// The name of the script's world and of its message.
const NAME: &str = "spelling";
const SCRIPT: &str = "addEventListener('focusin', function tell({ target }) {
  if (!target.spellcheck || !target.matches(':read-write')) return
  removeEventListener('focusin', tell, true)
  webkit.messageHandlers.spelling.postMessage('')
}, true)";

/// Checks against every installed dictionary for the system's languages and the interface's. Each takes megabytes and blocks the
/// main thread while it loads, so they wait for the first text field.
pub fn switch_on(view: &WebView) {
    let (Some(context), Some(manager)) = (view.context(), view.user_content_manager()) else { return };
    let (frames, time) = (UserContentInjectedFrames::TopFrame, UserScriptInjectionTime::Start);
    manager.add_script(&UserScript::for_world(SCRIPT, frames, time, NAME, &[], &[]));
    manager.register_script_message_handler_in_world(NAME, NAME);
    let context = std::cell::Cell::new(Some(glib::prelude::ObjectExt::downgrade(&context)));
    manager.connect_script_message_received(Some(NAME), move |_, _| {
        let Some(context) = context.take().and_then(|context| context.upgrade()) else { return };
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

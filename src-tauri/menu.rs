//! The menu bar on macOS. Tauri's default is in English, and its Quit ends the app at once.
//!
//! Edit's items must stay: without them, the keys for copying and pasting do nothing in a web view.

use std::sync::{Mutex, PoisonError};

use contract::program::Language;
use tauri::menu::{AboutMetadata, Menu, MenuEvent, MenuItem, SubmenuBuilder, WINDOW_SUBMENU_ID};
use tauri::{AppHandle, Manager, Wry};

use crate::shell::Shell;
use crate::texts::MenuTexts;

/// Every listener hears every menu's events, so this differs from the tray's ids.
const QUIT: &str = "menu-quit";

/// Shows the menu bar in the current language. For any thread.
pub fn refresh(app: &AppHandle) {
    static SHOWN: Mutex<Option<Language>> = Mutex::new(None);
    if !cfg!(target_os = "macos") {
        return;
    }
    let handle = app.clone();
    // the program is ending if this fails
    let _ = app.run_on_main_thread(move || {
        let language = handle.state::<Shell>().language();
        if SHOWN.lock().unwrap_or_else(PoisonError::into_inner).replace(language) != Some(language)
            && let Err(error) =
                build(&handle, crate::texts::texts(language).menu).and_then(|menu| handle.set_menu(menu))
        {
            tracing::warn!(error.message = %error, "the menu bar was not changed");
        }
    });
}

pub fn chosen(app: &AppHandle, event: MenuEvent) {
    if event.id().as_ref() == QUIT {
        crate::stop::once_stored(app);
    }
}

fn build(app: &AppHandle, words: MenuTexts) -> tauri::Result<Menu<Wry>> {
    let version = Some(app.package_info().version.to_string());
    let about = AboutMetadata { name: Some("Sendoff".to_owned()), version, ..AboutMetadata::default() };
    let sendoff = SubmenuBuilder::new(app, "Sendoff")
        .about_with_text(words.about(), Some(about))
        .separator()
        .services_with_text(words.services())
        .separator()
        .hide_with_text(words.hide())
        .hide_others_with_text(words.hide_others())
        .show_all_with_text(words.show_all())
        .separator()
        .item(&MenuItem::with_id(app, QUIT, words.quit(), true, Some("CmdOrCtrl+Q"))?)
        .build()?;
    let edit = SubmenuBuilder::new(app, words.edit())
        .undo_with_text(words.undo())
        .redo_with_text(words.redo())
        .separator()
        .cut_with_text(words.cut())
        .copy_with_text(words.copy())
        .paste_with_text(words.paste())
        .select_all_with_text(words.select_all())
        .build()?;
    let window = SubmenuBuilder::with_id(app, WINDOW_SUBMENU_ID, words.window())
        .minimize_with_text(words.minimise())
        .maximize_with_text(words.zoom())
        .fullscreen_with_text(words.full_screen())
        .separator()
        .close_window_with_text(words.close())
        .build()?;
    Menu::with_items(app, &[&sendoff, &edit, &window])
}

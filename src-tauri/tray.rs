//! The icon that stays when the window is closed: open, pause or resume publishing, quit.

mod look;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Mutex, PoisonError};

use contract::program::Publishing;
use contract::status::GetProgram;
use contract::vault::VaultState;
use tauri::menu::{Menu, MenuItem, PredefinedMenuItem};
use tauri::tray::{MouseButton, MouseButtonState, TrayIcon, TrayIconBuilder, TrayIconEvent};
use tauri::{AppHandle, Manager, Wry};

use self::look::Look;
use crate::shell::Shell;
use crate::texts::TrayTexts;

const OPEN: &str = "open";
const PAUSE: &str = "pause";
const QUIT: &str = "quit";

/// The icon and the entries that change.
pub struct Tray {
    icon: TrayIcon,
    open: MenuItem<Wry>,
    pause: MenuItem<Wry>,
    quit: MenuItem<Wry>,
    /// The tooltip that is shown, and whether pausing is offered. Together they tell the state and the language.
    shown: Mutex<(&'static str, bool)>,
}

/// Puts the icon up. A desktop without a place for it is no error: starting the program again opens the window.
pub fn put_up(app: &AppHandle) {
    // the library that speaks to the desktop is loaded at run time, and its absence is a panic
    match catch_unwind(AssertUnwindSafe(|| make(app))) {
        Ok(Ok(tray)) => {
            drop(app.state::<Shell>().tray.set(tray));
            refresh(app);
        }
        Ok(Err(error)) => tracing::warn!(error.message = %error, "there is no tray icon"),
        Err(_) => tracing::warn!("there is no tray icon: the library for it is not installed"),
    }
}

fn make(app: &AppHandle) -> tauri::Result<Tray> {
    let words = app.state::<Shell>().texts().tray;
    let first = Look::of(Some((Publishing::Running, VaultState::Open)), words);
    let open = MenuItem::with_id(app, OPEN, words.open(), true, None::<&str>)?;
    let pause = MenuItem::with_id(app, PAUSE, words.pause(), false, None::<&str>)?;
    let quit = MenuItem::with_id(app, QUIT, words.quit(), true, None::<&str>)?;
    let menu = Menu::with_items(app, &[&open, &pause, &PredefinedMenuItem::separator(app)?, &quit])?;
    let icon = TrayIconBuilder::with_id("main")
        .icon(first.icon)
        .tooltip(first.tooltip)
        .menu(&menu)
        .show_menu_on_left_click(false)
        .on_menu_event(|app, event| match event.id().as_ref() {
            OPEN => crate::window::open(app),
            PAUSE => pause_or_resume(app),
            QUIT => crate::stop::once_stored(app),
            _ => {}
        })
        .on_tray_icon_event(|icon, event| {
            if let TrayIconEvent::Click { button: MouseButton::Left, button_state: MouseButtonState::Up, .. } = event {
                crate::window::open(icon.app_handle());
            }
        })
        .build(app)?;
    Ok(Tray { icon, open, pause, quit, shown: Mutex::new(("", false)) })
}

fn pause_or_resume(app: &AppHandle) {
    let app = app.clone();
    tauri::async_runtime::spawn(async move {
        let Some(host) = app.state::<Shell>().program.running() else { return };
        if let Err(error) = host.pause(host.publishing() == Publishing::Running).await {
            tracing::warn!(error.code = ?error.code, "publishing was neither paused nor resumed");
        }
        refresh(&app);
    });
}

/// Shows what the engine says, as soon as it is known whether it started.
pub fn refresh(app: &AppHandle) {
    let app = app.clone();
    tauri::async_runtime::spawn(async move {
        let shell = app.state::<Shell>();
        let host = shell.program.host().await.ok();
        if let Some(host) = &host {
            crate::updates::follow_setting(&app, host);
        }
        if let Some(host) = &host
            && let Ok(program) = host.run(GetProgram {}).await
        {
            shell.speak(program.settings.language);
            crate::menu::refresh(&app);
            // the sample has settings of its own
            if !program.sample {
                crate::autostart::follow(&app, program.settings.start_at_login);
            }
        }
        let Some(tray) = shell.tray.get() else { return };
        // the icon is of the program and not of the profile that is shown
        let has_overdue = match &host {
            Some(host) => host.has_overdue().await,
            None => false,
        };
        let state = host.map(|host| (host.publishing(), host.vault()));
        let mut look = Look::of(state, shell.texts().tray);
        if has_overdue {
            look = look.with_overdue(shell.texts().tray);
        }
        if shell.program.is_locked().await {
            look.tooltip = shell.texts().tray.workspace_locked();
        }
        if let Err(error) = tray.show(look, shell.texts().tray) {
            tracing::warn!(error.message = %error, "the tray icon does not show the state of publishing");
        }
    });
}

impl Tray {
    fn show(&self, look: Look, words: TrayTexts) -> tauri::Result<()> {
        let mut shown = self.shown.lock().unwrap_or_else(PoisonError::into_inner);
        if *shown == (look.tooltip, look.choice) {
            return Ok(());
        }
        self.icon.set_icon(Some(look.icon))?;
        self.icon.set_tooltip(Some(look.tooltip))?;
        self.open.set_text(words.open())?;
        self.quit.set_text(words.quit())?;
        self.pause.set_text(if look.resume { words.resume() } else { words.pause() })?;
        self.pause.set_enabled(look.choice)?;
        *shown = (look.tooltip, look.choice);
        Ok(())
    }
}

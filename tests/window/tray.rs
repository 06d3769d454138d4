//! Ada works the program by its icon, and finds her window where she left it.

use serde_json::json;
use testkit::until;
use testkit::window::{Screen, choose_in_the_tray};

use crate::desk::{Desk, PATIENCE};

#[test]
#[ignore = "full suite"]
fn the_tray_pauses_opens_and_quits_and_the_window_comes_back_where_it_was() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let screen = Screen::with_the_window_of("sendoff-desktop");
    let publishing = |state: &str| {
        until(state, PATIENCE, || {
            (window.call("get_program", &json!({}))["publishing"]["state"] == state).then_some(())
        });
    };

    screen.press_the_cross();
    screen.wait_until_shown(false);
    choose_in_the_tray("Pause publishing", PATIENCE);
    choose_in_the_tray("Open Sendoff", PATIENCE);
    screen.wait_until_shown(true);
    publishing("paused");
    choose_in_the_tray("Resume publishing", PATIENCE);
    publishing("running");

    let place = (40, 70, 1_000, 700);
    screen.put(place);
    until("the page is as wide", PATIENCE, || (window.script("return innerWidth", &[]) == place.2).then_some(()));
    choose_in_the_tray("Quit", PATIENCE);
    until("the program has ended", PATIENCE, || screen.place().is_none().then_some(()));
    drop(window);

    let _window = desk.open();
    let screen = Screen::with_the_window_of("sendoff-desktop");
    until("the window is where it was", PATIENCE, || screen.place().filter(|now| *now == place));
}

//! By keyboard alone: whatever was done, the focus stays in the page, at the place where one goes on.

use std::time::Duration;

use serde_json::json;
use testkit::until;
use testkit::window::{Window, key};

use crate::desk::{Desk, create_post};

#[test]
fn the_first_start_needs_no_pointer() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    let hands = Hands { window: &window };
    hands.are_at("INPUT#welcome-url");

    hands.press("Connect an account");
    hands.are_at("BUTTON#choose-bluesky");
    window.press(&[key::ENTER]);
    hands.are_at("INPUT#connect-handle");
    window.press(&[key::ENTER]);
    window.find("//dialog//*[contains(@class, 'field-error')]");
    hands.are_at("INPUT#connect-handle");
    // a local server that isn't allowed, so the sign-in fails without a request to Bluesky
    let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    window.set("connect-server", &format!("https://{}", server.local_addr().unwrap()));
    window.type_keys("ada.example.invalid");
    window.press(&[key::ENTER]);
    hands.are_at("INPUT#connect-password");
    window.type_keys("abcd-efgh-ijkl-mnop");
    window.press(&[key::ENTER]);
    hands.are_at("BUTTON#connect-again");
    window.press(&[key::ESCAPE]);
    hands.are_at("BUTTON#welcome-connect");

    hands.press("Import posts");
    window.find("//dialog[@open][contains(@aria-label, 'Import')]");
    window.press(&[key::ESCAPE]);
    window.find("//nav//a[@aria-current='page'][contains(., 'Today')]");
    hands.are_at("MAIN#screen");

    // the attempt to sign in created the vault
    window.find("//*[@id='save-key']");
    hands.press("Save the key");
    hands.press("Show recovery key");
    let recovery = window.find("//*[@class='recovery-key']").read();
    hands.are_at("H2# Save your recovery key");

    // a key that was written down earlier is kept by entering it
    window.press(&["g"]);
    window.press(&["t"]);
    window.find("//*[@id='save-key']");
    hands.press("Save the key");
    hands.press("I already have a key");
    window.press(&[key::TAB]);
    hands.are_at("INPUT#recovery-key");
    window.type_keys("wrong");
    window.press(&[key::ENTER]);
    window.find("//*[contains(@class, 'field-error')]");
    hands.are_at("INPUT#recovery-key");
    window.press(&[key::CONTROL, "a"]);
    window.type_keys(&recovery.split_whitespace().collect::<Vec<_>>().join("-").to_lowercase());
    window.press(&[key::ENTER]);
    window.see("Recovery key confirmed");
    hands.are_somewhere();
}

#[test]
#[ignore = "full suite"]
fn what_is_done_leaves_the_focus_in_the_page() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    window.call("open_sample", &json!({ "kind": "stress" }));
    window.see("Sample workspace");
    let hands = Hands { window: &window };

    window.show("#/personas", ".persona-editor");
    hands.press("Delete");
    window.see("deleted");
    hands.are_somewhere();
    window.press(&["z"]);
    window.see("Undone");
    hands.are_somewhere();

    window.show("#/accounts", ".account");
    hands.press("Connect an account");
    hands.are_at("BUTTON#choose-bluesky");
    window.press(&[key::ESCAPE]);
    hands.are_at("BUTTON#connect-account");

    window.press(&[key::CONTROL, "k"]);
    hands.are_at("INPUT#");
    window.press(&[key::ESCAPE]);
    hands.are_at("BUTTON#connect-account");
}

#[test]
fn a_key_counts_from_the_moment_its_screen_is_there() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let post = create_post(&window, "Rye", &[])["post"].take();
    // every look at the clock finds it later, as on a slow machine: Yew then shows what it has drawn before it runs the effects
    let quick = "const now = Date.now; let looks = 0; Date.now = () => now() + 20 * looks++
        new MutationObserver((_, observer) => {
            if (!document.querySelector('textarea')) return
            observer.disconnect()
            Date.now = now
            const history = { key: 'h', code: 'KeyH', altKey: true, bubbles: true, cancelable: true }
            history.ctrlKey = navigator.platform.startsWith('Mac')
            document.body.dispatchEvent(new KeyboardEvent('keydown', history))
        }).observe(document.body, { subtree: true, childList: true })
        location.hash = `#/compose/${arguments[0]}`";
    window.script(quick, &[post]);
    window.find("//dialog[@open]//h3[contains(., 'Version 1')]");
}

struct Hands<'a> {
    window: &'a Window,
}

impl Hands<'_> {
    /// Goes with Tab to the link or button of that name, and presses it.
    fn press(&self, name: &str) {
        let mut seen = Vec::new();
        for _ in 0..80 {
            let at = self.window.focus();
            if at.ends_with(name) && ["BUTTON", "A", "SUMMARY"].iter().any(|tag| at.starts_with(tag)) {
                return self.window.press(&[key::ENTER]);
            }
            seen.push(at);
            self.window.press(&[key::TAB]);
        }
        panic!("Tab does not lead to {name:?}{}: {seen:#?}", self.window.fault());
    }

    fn are_at(&self, place: &str) {
        let mut last = String::new();
        let begun = std::time::Instant::now();
        while begun.elapsed() < Duration::from_secs(20) {
            last = self.window.focus();
            if last.starts_with(place) {
                return;
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        panic!("the focus is at {last:?}, not at {place:?}");
    }

    fn are_somewhere(&self) {
        until("the focus is in the page", Duration::from_secs(5), || (self.window.focus() != "BODY").then_some(()));
    }
}

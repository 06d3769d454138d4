//! Nobody is shut out: axe-core finds nothing to complain about on any screen, light or dark, nothing moves for whoever asked for that,
//! and at twice the size nothing lies beyond the edge.

use serde_json::json;
use testkit::window::{Axe, Engine, Window, key};

use crate::desk::{Desk, choose, go};

#[test]
fn no_screen_shuts_anybody_out() {
    check_screens(|look| {
        look.first_start();
        look.nothing_yet();
    });
}

/// In the default suite, the sample's tour and the features' own journeys check screens with content.
#[test]
#[ignore = "full suite"]
fn screens_with_content_are_accessible() {
    check_screens(|look| {
        look.window.button("Start writing").click();
        look.window.field("Text of part 1");
        look.sample();
        look.commands();
    });
}

fn check_screens(visit: impl FnOnce(&mut Look<'_>)) {
    let (Some(axe), Some(mut desk)) = (Axe::installed(), Desk::new()) else { return };
    desk.without_motion();
    let window = desk.open();
    if window.engine() != Engine::Window {
        let features = json!([{ "name": "prefers-reduced-motion", "value": "reduce" }]);
        window.devtools("Emulation.setEmulatedMedia", &json!({ "features": features }));
    }
    window.resize(1280, 800);
    assert_eq!(window.script("return matchMedia('(prefers-reduced-motion: reduce)').matches", &[]), true);
    let mut look = Look { window: &window, axe, found: Vec::new(), places: 0 };
    visit(&mut look);
    let found = look.found;
    assert!(found.is_empty(), "{} violations:\n\n{}", found.len(), found.join("\n\n"));
}

/// The screens that need a team server are also checked with content, by their own tests.
#[test]
#[ignore = "full suite"]
fn every_row_of_the_screen_table_is_accessible_with_each_of_its_tabs() {
    let (Some(axe), Some(mut desk)) = (Axe::installed(), Desk::new()) else { return };
    let rows = include_str!("../../ui/state/src/screens/mod.rs").lines();
    let rows = rows.skip_while(|row| *row != "screens! {").take_while(|row| *row != "}");
    let paths: Vec<&str> = rows.filter_map(|row| row.split('"').nth(1).filter(|path| path.starts_with('/'))).collect();
    assert!(paths.contains(&"/") && paths.contains(&"/vault"), "{paths:?}");
    desk.without_motion();
    let window = desk.open();
    window.resize(1280, 800);
    window.button("Start writing").click();
    window.field("Text of part 1");
    let mut look = Look { window: &window, axe, found: Vec::new(), places: 0 };
    paths.iter().for_each(|path| look.tabs("empty", path));
    window.call("open_sample", &json!({}));
    window.see("Sample workspace");
    paths.iter().for_each(|path| look.tabs("sample", path));
    assert!(look.places >= 2 * (paths.len() + 9), "the tabs of Calendar and Insights were not found");
    assert!(look.found.is_empty(), "{}", look.found.join("\n\n"));
}

struct Look<'a> {
    window: &'a Window,
    axe: Axe,
    found: Vec<String>,
    places: usize,
}

impl Look<'_> {
    /// Judges what is shown now by all rules. The default suite checks the dark theme's contrast at every fourth place.
    fn at(&mut self, place: &str) {
        let found = if self.places.is_multiple_of(testkit::suite::size(4, 1)) {
            self.axe.in_both_themes(self.window)
        } else {
            self.window.settle();
            self.axe.violations(self.window)
        };
        self.places += 1;
        self.found.extend(found.into_iter().map(|violation| format!("{place}, {violation}")));
    }

    fn screen(&mut self, route: &str) {
        self.window.show(route, ".bar h1");
        self.at(route);
        self.stands_still(route);
        self.fits_twice_as_large(route);
    }

    /// A screen's tabs are its first segmented control, unless that is a setting.
    fn tabs(&mut self, workspace: &str, path: &str) {
        let route = format!("#{path}");
        self.window.show(&route, "main h1");
        self.at(&format!("{workspace} {path}"));
        let others = "const tabs = document.querySelector('main .segmented:not(.setting *, dialog *)'); \
            return [...tabs?.querySelectorAll('input:not(:checked)') ?? []].map((tab) => tab.value)";
        for tab in self.window.script(others, &[]).as_array().unwrap() {
            self.window.find(&format!("//main//fieldset/label[input[@value={tab}]]")).click();
            self.window.show(&route, &format!(".segmented .on [value={tab}]"));
            self.at(&format!("{workspace} {path} {tab}"));
        }
        // these are tabs only while they are shown
        let by_key: &[(&str, &str)] = match path {
            "/calendar" => &[("4", "drafts")],
            "/insights" => &[("5", "Audience"), ("6", "Inbox"), ("7", "Competitors")],
            _ => &[],
        };
        for &(digit, tab) in by_key {
            self.window.press(&[digit]);
            self.window.show(&route, &format!(".segmented .on [value={tab}]"));
            self.at(&format!("{workspace} {path} {tab}"));
        }
    }

    fn stands_still(&mut self, place: &str) {
        let code = "return [...document.querySelectorAll('*')].filter((e) => { const style = getComputedStyle(e); \
            return parseFloat(style.transitionDuration) > 0 || parseFloat(style.animationDuration) > 0.001 })\
            .map((e) => `${e.tagName}.${e.className}`).slice(0, 9)";
        let moving = self.window.script(code, &[]);
        if moving != json!([]) {
            self.found.push(format!("{place}, moves: {moving}"));
        }
    }

    /// The days of a month or a week and the columns of the board or a table stand side by side, and are scrolled to; nothing else is.
    fn fits_twice_as_large(&mut self, place: &str) {
        self.window.zoom(2);
        self.window.settle();
        let code = "const scrolls = (e) => ['auto', 'scroll'].includes(getComputedStyle(e).overflowX); \
            return [...document.querySelectorAll('#screen, #screen *')]\
            .filter((e) => e.scrollWidth > e.clientWidth + 1 && (e.id === 'screen' || scrolls(e) && !e.querySelector('.month, .week-grid, .idea, :scope > .data-table')))\
            .map((e) => `${e.tagName}.${e.className}: ${e.scrollWidth} in ${e.clientWidth}`)";
        let beyond = self.window.script(code, &[]);
        if beyond != json!([]) {
            self.found.push(format!("{place}, beyond the edge at 200 %: {beyond}"));
        }
        self.window.zoom(1);
    }

    /// The welcome and the vault, with the mistakes that people make.
    fn first_start(&mut self) {
        let window = self.window;
        window.see("Welcome to Sendoff");
        self.at("welcome");
        self.connecting();
        window.button("Start writing").click();
        window.field("Text of part 1");
        window.show("#/vault", ".vault-fold");
        window.find("//summary[.='Change passphrase or keyring']").click();
        window.find("//label[starts-with(normalize-space(.), 'Passphrase')]").click();
        window.find("//input[@id='passphrase']").write("short");
        window.find("//summary[.='I already have a key']").click();
        window.field("Recovery key").write("wrong");
        window.button("Confirm").click();
        window.find("//*[contains(@class, 'field-error')]");
        self.at("the vault with a mistyped recovery key");
        window.button("Show recovery key").click();
        window.find("//*[@class='recovery-key']");
        self.at("the recovery key");
    }

    fn connecting(&mut self) {
        let window = self.window;
        window.find("//button[contains(@class, 'way')][contains(., 'Connect an account')]").click();
        self.at("which network");
        window.find("//*[@id='choose-bluesky']").click();
        choose(window, "App password");
        window.button("Sign in").click();
        window.find("//*[contains(@class, 'field-error')]");
        self.at("signing in with nothing typed");
        // without a server, the handle would be looked up at Bluesky
        let forbidden = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        window.set("connect-server", &format!("https://{}", forbidden.local_addr().unwrap()));
        window.field("Handle").write("ada.example.invalid");
        window.find("//input[@id='connect-password']").write("abcd-efgh-ijkl-mnop");
        window.button("Sign in").click();
        window.find("//dialog[@open]//*[contains(@class, 'notice')]");
        self.at("signing in at a server that is not allowed");
        window.find("//dialog[@open]//button[@aria-label='Close']").click();
    }

    /// Every screen before anything is there.
    fn nothing_yet(&mut self) {
        for route in [
            "#/",
            "#/insights",
            "#/calendar",
            "#/inbox",
            "#/accounts",
            "#/personas",
            "#/audiences",
            "#/facts",
            "#/automations",
            "#/settings",
            "#/settings/data",
            "#/settings/advanced",
            "#/vault",
            "#/help",
        ] {
            self.screen(route);
        }
        self.window.show("#/compose", "textarea");
        self.at("an empty post");
    }

    /// Every screen with a year of posts.
    fn sample(&mut self) {
        let window = self.window;
        window.call("open_sample", &json!({ "kind": "stress" }));
        window.see("Sample workspace");
        for route in ["#/", "#/inbox", "#/insights", "#/accounts", "#/personas", "#/settings", "#/vault"] {
            self.screen(route);
        }
        window.show("#/calendar", ".bar h1");
        for (key, view) in [("1", "Month"), ("2", "Cards"), ("6", "Hours"), ("3", "List"), ("4", "Drafts")] {
            window.press(&[key]);
            window.find(&format!("//label[@class='on'][span='{view}']"));
            self.at(&format!("calendar: {view}"));
            self.fits_twice_as_large(view);
        }
        choose(window, "Month");
        window.find("//*[contains(@class, 'month')]//*[contains(@class, 'ev ')]");
        window.press(&["j"]);
        window.press(&["x"]);
        window.press(&[key::SHIFT, "j"]);
        window.see("2 selected");
        self.at("calendar: several posts picked");
        window.press(&["e"]);
        window.find("//*[@id='entry-title']");
        self.at("a note in the calendar");
        window.press(&[key::ESCAPE]);
        window.press(&["s"]);
        window.find("//*[@id='move-date']");
        self.at("moving several posts");
        window.press(&[key::ESCAPE]);
        window.press(&[key::ESCAPE]);
        self.posts();
        go(window, "Accounts");
        window.button("Connect an account").click();
        window.find("//*[@id='choose-mastodon']").click();
        self.at("connecting Mastodon");
        window.press(&[key::ESCAPE]);
        window.button("Connect an account").click();
        window.find("//*[@id='choose-x']").click();
        self.at("connecting X");
        window.find("//*[@id='connect-manually']").click();
        self.at("adding an account by hand");
        window.press(&[key::ESCAPE]);
        self.importing();
    }

    fn importing(&mut self) {
        let window = self.window;
        go(window, "Settings > Your data");
        window.find("//*[@id='import']").click();
        self.at("choosing a table");
        window.choose_file("import-file", "plan.csv", "Text,Posting Time,Tags\nRye,2099-05-04 08:00,\n,one day,\n");
        window.see("2 rows have problems");
        self.at("a table before it comes in");
        window.press(&[key::ESCAPE]);
        window.find("//*[@id='export']").click();
        self.at("what to export");
        window.press(&[key::ESCAPE]);
    }

    fn posts(&mut self) {
        let window = self.window;
        for status in ["draft", "scheduled", "held", "published", "your_turn", "unsure", "missed", "failed"] {
            let Some(post) = window.richest_post(status) else { continue };
            window.show(&format!("#/compose/{post}"), "textarea");
            let place = format!("a post: {status}");
            self.at(&place);
            self.fits_twice_as_large(&place);
        }
        let draft = window.richest_post("draft").expect("the sample has drafts");
        window.show(&format!("#/compose/{draft}"), "textarea");
        window.button("Pick a time").click();
        self.at("the time picker");
        window.set("repeat", "rule");
        window.set("repeat-rule", "FREQ=HOURLY");
        self.at("a rule that is not understood");
        window.set("repeat", "week");
        window.set("repeat-ends", "after");
        self.at("how often it comes again");
        window.press(&[key::ESCAPE]);
        let repeated = window.repeated_post();
        window.show(&format!("#/compose/{repeated}"), "textarea");
        self.at("a post of a series");
        window.show("#/calendar", ".bar h1");
        window.find("//*[@id='calendar-more']").click();
        window.button("Recurring posts").click();
        window.see("more are added automatically");
        self.at("all recurring posts");
        window.press(&[key::ESCAPE]);
        window.button("Posting times").click();
        window.see("From the oven");
        self.at("all queues");
        window.button("New queue").click();
        window.find("//*[@id='queue-name']");
        self.at("a new queue");
        window.button("Cancel").click();
        window.see("From the oven");
        window.press(&[key::ESCAPE]);
        window.command("all snippets");
        window.see("Fresh from the oven");
        self.at("all snippets");
        window.button("New snippet").click();
        window.find("//*[@id='snippet-name']");
        self.at("a new snippet");
        window.button("Cancel").click();
        window.see("Fresh from the oven");
        window.press(&[key::ESCAPE]);
        window.show("#/ideas", ".idea");
        self.at("the board of ideas");
        self.stands_still("the board of ideas");
        self.fits_twice_as_large("the board of ideas");
        window.press(&["j"]);
        window.press(&["e"]);
        window.find("//*[@id='idea-note']");
        self.at("an idea");
        window.press(&[key::ESCAPE]);
        if let Some(review) = window.richest_post("in_review") {
            window.show(&format!("#/compose/{review}"), "textarea");
            window.see("Is this right now?");
            self.at("a post with comments");
            window.press(&[key::ALT, "c"]);
            window.find("//*[@id='comment-text']");
            self.at("a comment");
            window.press(&[key::ESCAPE]);
        }
        window.show("#/library", ".media-tile");
        self.at("the library");
        self.stands_still("the library");
        self.fits_twice_as_large("the library");
        window.press(&["j"]);
        window.find("//*[@id='media-alt']");
        self.at("a file of the library");
        window.press(&[key::CONTROL, "a"]);
        window.find("//*[@id='media-tag']");
        self.at("several files of the library");
        window.press(&["n"]);
        window.find("//*[@id='add-choose']");
        self.at("files that come in");
        window.press(&[key::ESCAPE]);
        window.show(&format!("#/compose/{draft}"), "textarea");
        window.press(&[key::ALT, "i"]);
        window.find("//dialog[@open]//*[contains(@class, 'media-tile')]");
        self.at("images from the library");
        window.press(&[key::ESCAPE]);
        window.press(&[key::ALT, "h"]);
        self.at("the version history");
        window.press(&[key::ESCAPE]);
        window.press(&[key::CONTROL, "j"]);
        window.find("//*[@id='finder']");
        self.at("choosing a snippet");
        window.press(&[key::ESCAPE]);
        window.press(&[key::CONTROL, "e"]);
        window.find("//*[@id='emoji-0']");
        self.at("the emoji picker");
        window.press(&[key::ESCAPE]);
        if let Some(image) = window.look_for("//button[contains(., 'Alt text') or contains(., 'alt text')]") {
            image.click();
            window.settle();
            // axe takes a button that is half scrolled out of view for a small one
            window.script("document.querySelector('.tile').scrollIntoView({ block: 'center' })", &[]);
            self.at("the alt text");
            window.press(&[key::ESCAPE]);
        }
    }

    /// What lies over the screens.
    fn commands(&mut self) {
        let window = self.window;
        window.show("#/", ".bar h1");
        window.press(&[key::CONTROL, "k"]);
        self.at("the palette");
        // the last line has its name from the beginning, and is drawn when the keys come to it
        let last = "(//dialog[@open]//*[@role='option'])[last()]";
        let name = window.find(last).attribute("aria-label");
        window.press(&[key::UP]);
        // the rest of its name changes when the last change has loaded
        let word = name.split(|letter: char| !letter.is_alphabetic()).find(|word| !word.is_empty()).unwrap();
        window.find(&format!("{last}[@aria-selected='true'][contains(., '{word}')]"));
        window.find("//dialog[@open]//*[@role='option'][contains(., 'Undo')]");
        window.type_keys("cal");
        self.at("the palette with something typed");
        // it has no veil, and keeps the focus all the same
        window.press(&[key::TAB]);
        window.script("document.getElementById('screen').focus()", &[]);
        window.settle();
        assert_eq!(window.script("return document.activeElement.value", &[]), "cal", "{}", window.fault());
        let here = window.script("return location.hash", &[]);
        window.find("//nav//a[not(@aria-current)][contains(., 'Calendar') or contains(., 'Ideas')]").click();
        window.find("//body[not(.//dialog[@open])]");
        assert_eq!(window.script("return location.hash", &[]), here, "a click beside it only closes it");
        window.press(&["?"]);
        self.at("the shortcuts");
        window.press(&[key::ESCAPE]);
    }
}

//! The page as a whole: which screen it shows, in which theme, and whether anything on it still moves.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::{Window, key};
use crate::wait::{Backoff, until};

const PATIENCE: Duration = Duration::from_secs(20);

impl Window {
    /// Saves a screenshot in each theme, if `SENDOFF_SHOTS` names a folder.
    ///
    /// # Panics
    /// It can't be saved.
    pub fn shot(&self, name: &str) {
        let Some(folder) = std::env::var_os("SENDOFF_SHOTS").map(std::path::PathBuf::from) else { return };
        for theme in ["dark", "light"] {
            self.script("document.documentElement.dataset.theme = arguments[0]", &[json!(theme)]);
            self.settle();
            std::fs::write(folder.join(format!("{name}-{theme}.png")), self.picture()).expect("a writable folder");
        }
    }

    /// Goes to an address of the page, and waits until what `ready` selects is there and nothing is being loaded.
    ///
    /// # Panics
    /// It does not come.
    pub fn show(&self, route: &str, ready: &str) {
        self.script("location.hash = arguments[0]", &[json!(route)]);
        let (begun, mut backoff) = (Instant::now(), Backoff::default());
        let there = "return !!document.querySelector(arguments[0]) && !document.querySelector('.skeleton')";
        while self.script(there, &[json!(ready)]) != true {
            if begun.elapsed() > PATIENCE {
                let at = self.script("return [location.hash, document.querySelectorAll('.skeleton').length]", &[]);
                panic!("{route} does not come; the page is at {at}{}\n{}", self.fault(), self.text());
            }
            backoff.pause();
        }
        // the first lets the page hear of the new address; the effects put the focus into the screen
        self.script_until_done("setTimeout(arguments[0])", &[]);
        self.wait_for_effects();
    }

    /// Runs the command that these words find in the palette.
    ///
    /// # Panics
    /// The palette does not open.
    pub fn command(&self, words: &str) {
        self.ask_the_palette(words);
        self.press(&[key::ENTER]);
    }

    /// Chooses a persona, or "All businesses", in the sidebar.
    pub fn switch_persona(&self, name: &str) {
        // with one business it has no box, so its parent is looked for
        self.find("//*[*[contains(@class, 'persona-choice')][@data-personas!='0']]");
        // one business has no switcher
        match self.look_for("//*[@id='persona-switcher']") {
            Some(switcher) => switcher.click(),
            None => self.press(&[key::CONTROL, "p"]),
        }
        self.find(&format!("//*[@id='finder-list']//*[@role='option'][.//bdi[.='{name}']]")).click();
        self.find(&format!("//*[@id='persona-switcher'][bdi[.='{name}']]"));
    }

    /// Turns a filter on or off. `path` names its submenu, if it has one, and then the filter.
    pub fn filter(&self, path: &[&str]) {
        self.find("//*[@id='filter']").click();
        for item in path {
            self.find(&format!("//*[starts-with(@role, 'menuitem')][contains(., '{item}')]")).click();
        }
    }

    /// Closes the open dialog, if there is one, and discards its edits.
    pub fn discard(&self) {
        self.press(&[key::ESCAPE]);
        if let Some(button) = self.look_for("//*[@id='dialog-discard']") {
            button.click();
        }
    }

    /// Opens the palette and types these words into it.
    ///
    /// # Panics
    /// It does not open.
    pub fn ask_the_palette(&self, words: &str) {
        self.press(&[key::CONTROL, "k"]);
        // before it is open, the screen would take the keys
        self.find("//dialog[@open]//input[@role='combobox']");
        self.type_keys(words);
    }

    /// Draws the page `light` or `dark`, as the person's settings say from now on.
    ///
    /// # Panics
    /// It is not drawn so.
    pub fn wear(&self, theme: &str) {
        let mut settings = self.call("get_program", &json!({}))["settings"].take();
        if let Some(fields) = settings.as_object_mut() {
            fields.insert("theme".to_owned(), json!(theme));
        }
        self.call("change_settings", &json!({ "settings": settings }));
        // the call was the script's, not the page's own: it hears of it as of any other window's
        let (begun, mut backoff) = (Instant::now(), Backoff::default());
        while self.script("return document.documentElement.dataset.theme", &[]) != theme {
            if begun.elapsed() > PATIENCE {
                let kept = self.call("get_program", &json!({}))["settings"]["theme"].take();
                self.script("location.hash = '#/settings'", &[]);
                std::thread::sleep(Duration::from_secs(3));
                let alive = self.script("return document.querySelector('.bar h1')?.textContent", &[]);
                let fault = self.fault();
                panic!("the page is not drawn {theme}; the program says {kept}, and the page goes to {alive}{fault}");
            }
            backoff.pause();
        }
    }

    /// What the interface said when it stopped by a fault of its own; empty if it did not.
    pub fn fault(&self) -> String {
        let [at, fault] =
            ["fault-at", "fault"].map(|name| self.script("return localStorage.getItem(arguments[0])", &[json!(name)]));
        if at.is_null() { String::new() } else { format!("; it had a fault at {at}: {fault}") }
    }

    /// Waits until nothing moves, loads or is drawn any more.
    ///
    /// # Panics
    /// The page does not answer.
    pub fn settle(&self) {
        // what turns while something is waited for, or counts down, would be waited for itself
        let code = "const moving = document.getAnimations().filter((a) => a.effect.getComputedTiming().endTime < 2000 \
                    && a.playState === 'running').map((a) => `${a.effect.target?.className} ${a.animationName ?? a.transitionProperty}`); \
                    const loading = [...document.images].filter((i) => !i.complete).map((i) => i.src); \
                    return [...moving, ...loading, ...(document.fonts.status === 'loaded' ? [] : ['fonts'])]";
        let mut last = Value::Null;
        let (begun, mut backoff) = (Instant::now(), Backoff::default());
        while begun.elapsed() < PATIENCE {
            last = self.script(code, &[]);
            if last == json!([]) {
                let drawn = "requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(arguments[0], 250)))";
                self.script_until_done(drawn, &[]);
                return;
            }
            backoff.pause();
        }
        panic!("the page does not come to rest: {last}");
    }

    /// What has the focus, as a person would name it: tag, id and words. `BODY` if nothing has.
    pub fn focus(&self) -> String {
        let code = "const e = document.activeElement; \
                    if (!e || e === document.body) return 'BODY'; \
                    const words = e.getAttribute('aria-label') || e.innerText || e.placeholder || ''; \
                    return `${e.tagName}#${e.id} ${words.trim().split('\\n')[0].slice(0, 60)}`";
        let Value::String(name) = self.script(code, &[]) else { return "BODY".to_owned() };
        name
    }

    /// Chooses a text file in a file field, as its dialog would.
    ///
    /// # Panics
    /// There is no such field.
    pub fn choose_file(&self, field: &str, name: &str, text: &str) {
        let code = "const field = document.getElementById(arguments[0]), files = new DataTransfer();
            files.items.add(new File([arguments[2]], arguments[1]));
            field.files = files.files;
            field.dispatchEvent(new Event('change', { bubbles: true }))";
        until("the field for a file is there", PATIENCE, || {
            (self.script("return !!document.getElementById(arguments[0])", &[json!(field)]) == true).then_some(())
        });
        self.script(code, &[json!(field), json!(name), json!(text)]);
    }

    /// Chooses in a list, or writes into a field, as the platform's own controls report it.
    ///
    /// # Panics
    /// There is no such control.
    pub fn set(&self, id: &str, value: &str) {
        self.find(&format!("//*[@id='{id}']"));
        let code = "const field = document.getElementById(arguments[0]); \
            const proto = field.tagName === 'SELECT' ? HTMLSelectElement.prototype : HTMLInputElement.prototype; \
            Object.getOwnPropertyDescriptor(proto, 'value').set.call(field, arguments[1]); \
            for (const told of ['input', 'change']) field.dispatchEvent(new Event(told, { bubbles: true }))";
        self.script(code, &[json!(id), json!(value)]);
    }

    /// A post like one that is scheduled, every week from a time on: its first.
    ///
    /// # Panics
    /// Nothing is scheduled.
    pub fn repeated_post(&self) -> String {
        let like = self.richest_post("scheduled").expect("a scheduled post");
        let draft = self.call("get_post", &json!({ "post": like }))["post"]["draft"].take();
        let copy = self.call("create_post", &json!({ "draft": draft }));
        let when = json!({ "local": "2099-01-06T09:00:00", "zone": "Europe/Oslo" });
        let weekly = json!({ "post": copy["post"], "read": 1, "rule": "FREQ=WEEKLY;BYDAY=TU", "when": when });
        self.call("repeat_post", &weekly);
        copy["post"].as_str().expect("an id").to_owned()
    }

    /// The post of a state that shows most: parts, images, variants.
    pub fn richest_post(&self, status: &str) -> Option<String> {
        let filter = json!({ "text": "", "statuses": [status], "personas": [], "accounts": [] });
        let page = self.call("list_posts", &json!({ "filter": filter, "after": null, "limit": 200 }));
        let posts = page["lines"].as_array()?.iter().filter_map(|line| line["post"].as_str());
        let weight = |post: &str| {
            let view = self.call("get_post", &json!({ "post": post }));
            let draft = &view["post"]["draft"];
            let count = |value: &Value| value.as_array().map_or(0, Vec::len);
            let variants =
                draft["targets"].as_array().into_iter().flatten().filter(|target| !target["variant"].is_null());
            count(&draft["base"]["parts"]) + 3 * count(&view["media"]) + variants.count()
        };
        posts.max_by_key(|post| weight(post)).map(str::to_owned)
    }
}

//! Further dialogs, and the parts of long screens that are out of view at first.

use serde_json::json;

use crate::{READY, SIZES, Shots, click};

/// A screen, and the id of a button on it that opens a dialog.
const DIALOGS: [(&str, &str); 5] = [
    ("#/automations", "new-rule"),
    ("#/trends", "new-source"),
    ("#/insights", "open-report"),
    ("#/settings/ai", "sent-prompts"),
    ("#/settings/data", "backups"),
];

const PAGES: [&str; 10] = [
    "personas/queues",
    "personas/brand",
    "personas/shared",
    "settings/publishing",
    "settings/notifications",
    "settings/ai",
    "settings/data",
    "settings/security",
    "settings/advanced",
    "settings/about",
];

/// Scrolls the screen to one of its pages, and returns whether it has that many.
const SCROLL: &str = "const box = [...document.querySelectorAll('main, main *')] \
    .find((box) => box.scrollHeight > box.clientHeight && /auto|scroll/.test(getComputedStyle(box).overflowY)); \
    const top = box?.clientHeight * arguments[0]; box?.scrollTo({ top, behavior: 'instant' }); return top < box?.scrollHeight";

impl Shots {
    pub fn details(&self) {
        let window = &self.window;
        let take = |name: &str| self.of_size(name, &SIZES[..1], || {});
        window.call("change_assistant", &json!({ "in_sample": true }));
        window.command("deleted posts");
        take("trash");
        window.discard();
        window.command("all campaigns");
        take("campaigns");
        window.discard();
        for page in PAGES {
            self.of_size(&page.replace('/', "-"), &SIZES[..1], || window.show(&format!("#/{page}"), READY));
        }
        for (name, route) in [("today", "#/"), ("settings-ai", "#/settings/ai")] {
            window.show(route, READY);
            for page in (1..).take_while(|page| window.script(SCROLL, &[json!(page)]) == true) {
                take(&format!("{name}-page-{}", page + 1));
            }
        }
        for (route, id) in DIALOGS {
            self.dialog(route, id);
        }
        window.show("#/insights", "#insights-more");
        click(window, "#insights-more");
        window.find("//*[@role='menuitem'][contains(., 'Import')]").click();
        take("import-metrics");
        window.discard();
    }

    pub fn dialog(&self, route: &str, button: &str) {
        let selector = format!("#{button}");
        self.window.show(route, &selector);
        click(&self.window, &selector);
        self.of_size(button, &SIZES[..1], || {});
        self.window.discard();
    }
}

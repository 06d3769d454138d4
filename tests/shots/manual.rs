//! The README's pictures: the sample workspace, and a real model's answer in the assistant.

use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::json;
use testkit::until;

use crate::{READY, SIZES, Shots, insights, save};

const WORDY_POST: &str = "We are really happy to finally be able to tell you all that our home brewing class is back on \
    Saturday at 10 am. Tickets cost just £25, and you will also get to take home a bag of fresh coffee.";
/// Enough for a local model without a graphics card.
const PATIENCE: Duration = Duration::from_secs(400);

impl Shots {
    pub fn manual(&self, model: &[String]) -> Result<()> {
        let (window, [(width, height), _]) = (&self.window, SIZES);
        window.see("Welcome to Sendoff");
        window.resize(width, height);
        window.call("finish_welcome", &json!({}));
        window.show("#/", READY);
        window.command("Open the sample workspace");
        window.see_within("nothing here is real", PATIENCE);

        window.show("#/", READY);
        window.see("Guji is here");
        self.take("today", "light");
        window.show("#/calendar", ".day .ev");
        self.take("calendar", "dark");
        window.show("#/calendar/plan", ".planned-post img");
        self.take("week-plan", "light");
        window.show("#/approvals", "#approve");
        self.take("approvals", "light");
        window.show("#/insights", ".insights");
        insights(window, "1", "metrics");
        self.take("insights", "light");
        let post = window.richest_post("scheduled").context("the sample has no scheduled post")?;
        window.show(&format!("#/compose/{post}"), "textarea");
        self.take("compose", "light");

        window.show("#/inbox", ".inbox-card");
        window.find("//button[@class='inbox-open'][contains(., '4817')]").click();
        window.see("1 other conversation with this person");
        window.find("//*[@id='inbox-reply']").write("A new bag is on its way today, Daniel. Sorry again!");
        self.take("inbox", "light");

        if let [url, name] = model {
            self.assistant(url, name);
        }
        Ok(())
    }

    #[expect(clippy::indexing_slicing, reason = "a missing field of an answer ends the run")]
    fn assistant(&self, url: &str, model: &str) {
        let window = &self.window;
        window.call("change_assistant", &json!({ "in_sample": true }));
        window.call("choose_model", &json!({ "url": url, "model": model }));
        let accounts = window.call("list_accounts", &json!({}));
        let accounts = accounts.as_array().into_iter().flatten().map(|view| &view["account"]);
        let bluesky = accounts.filter(|account| account["network"] == "bluesky").take(1);
        let targets: Vec<_> = bluesky.map(|account| json!({ "account": account["id"], "variant": null })).collect();
        let part = json!({ "text": WORDY_POST, "images": [] });
        let base = json!({ "parts": [part], "content_warning": "", "visibility": "public" });
        let draft = json!({ "title": "Brewing class", "persona": null, "base": base, "targets": targets });
        let post = window.call("create_post", &json!({ "draft": draft }))["post"].take();
        window.show(&format!("#/compose/{}", post.as_str().unwrap_or_default()), ".compose textarea");
        window.command("Assistant: Shorten");
        until("the model answers", PATIENCE, || window.look_for("//*[@id='assistant-results']").map(drop));
        window.script("document.getElementById('assistant').scrollIntoView({ block: 'end' })", &[]);
        self.take("assistant", "light");
    }

    fn take(&self, name: &str, theme: &str) {
        self.window.wear(theme);
        self.window.settle();
        save(&self.folder.join(format!("{name}-{theme}.png")), &self.window.picture());
    }
}

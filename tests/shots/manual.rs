//! The pictures of the README and the guide. Help reserves a shape of 8:5 for each.

use std::time::Duration;

use anyhow::{Context, Result};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};
use serde_json::{Value, json};
use testkit::model::ScriptedModel;
use testkit::sites::Site;
use testkit::window::key;

use crate::{READY, SIZES, Shots, click, connect, insights, roastery, save};

const WORDY_POST: &str = "We are really happy to finally be able to tell you all that our home brewing class is back on \
    Saturday at 10 am. Tickets cost just £25, and you will also get to take home a bag of fresh coffee.";
/// What this model (`Q4_0`, in llama.cpp) made of that post. It is replayed, so that the pictures need no model.
const RECORDED: (&str, &str) = (
    "SmolLM2-1.7B-Instruct",
    "Our home brewing class is back on Saturday at 10 am. Tickets cost £25, and you will take home a bag of fresh coffee.",
);
/// Claude's unedited answer to the brief for the roastery. Its posts name weekdays.
const WEEK: &str = include_str!("week-answer.txt");
/// The numbers in that answer, and a word of each photo's description. A number changes with the photo's stored bytes.
const WEEK_PHOTOS: [(u32, &str); 9] = [
    (3747, "shopfront"),
    (7292, "steaming"),
    (6505, "drum"),
    (4507, "cherries"),
    (8495, "bushes"),
    (2092, "bags"),
    (6504, "kettle"),
    (1045, "bowls"),
    (2036, "tulip"),
];
/// Shown in place of the local address that serves the roastery.
const HOST: &str = "kestrellane.example";
const PATIENCE: Duration = Duration::from_secs(400);

impl Shots {
    pub fn manual(&self) -> Result<()> {
        let window = &self.window;
        let [(width, height), _] = SIZES;
        window.see("Welcome to Sendoff");
        window.resize(width, height);
        self.first_steps(&roastery::site()?)?;
        window.show("#/", READY);
        window.command("Open the sample workspace");
        window.see_within("nothing here is real", PATIENCE);
        window.find("//*[@id='planned-posts']");
        self.screens();
        self.writing()
    }

    fn first_steps(&self, site: &Site) -> Result<()> {
        let window = &self.window;
        window.call("change_settings", &json!({ "settings": { "private_servers": [site.exception()] } }));
        window.wear("light");
        self.take("welcome");
        window.find("//*[@id='welcome-url']").write(&site.url());
        window.press(&[key::ENTER]);
        window.see_within("Here’s what Sendoff found", PATIENCE);
        window.find("//*[@id='looks'][count(.//img) = 5][.//*[@class='tag']]");
        let show_host = "const text = document.querySelector('.website-head p').firstChild; \
            text.data = text.data.replace(/127[.0-9]+:[0-9]+/, arguments[0])";
        window.script(show_host, &[json!(HOST)]);
        self.take("website");

        let made = window.call("renew_recovery_key", &json!({}));
        window.call("confirm_recovery_key", &json!({ "key": made.get("key") }));
        window.show("#/accounts", READY);
        connect(window);
        window.find("//*[@id='choose-instagram']").click();
        self.take("connect-ways");
        window.discard();
        window.show("#/settings/publishing", READY);
        self.take("publishing");
        // Settings > Your data would show a temporary folder behind the dialog
        window.command("Backups: back up");
        window.find("//*[@id='backup-folder']");
        self.take("backups");
        window.discard();
        self.week(site)
    }

    fn week(&self, site: &Site) -> Result<()> {
        let window = &self.window;
        let [(width, height), _] = SIZES;
        for network in ["instagram", "linkedin", "x"] {
            let account =
                json!({ "network": network, "handle": "kestrellane", "url": "", "premium": false, "account": null });
            window.call("add_by_hand", &account);
        }
        let mut proposed = window.call("propose_persona", &json!({ "url": site.url() }));
        // the posts link to these
        let facts = proposed.pointer_mut("/proposal/facts").and_then(Value::as_array_mut).into_iter().flatten();
        for url in facts.filter_map(|fact| fact.get_mut("url")) {
            *url = json!(url.as_str().unwrap_or_default().replace(&site.url(), &format!("https://{HOST}/")));
        }
        window.call("accept_persona", &json!({ "proposal": proposed.get("proposal") }));
        let program = window.call("get_program", &json!({}));
        let now: Timestamp = program.get("now").and_then(Value::as_str).context("a time")?.parse()?;
        let tomorrow = now.to_zoned_datetime(TimeZone::UTC).date().tomorrow()?;
        // without its code, it is for this workspace
        let lines = WEEK.lines().filter(|line| !line.contains("\"plan\":"));
        let numbers = self.photo_numbers()?;
        let renumbered = |line: &str| match numbers.iter().find(|(recorded, _)| line.contains(recorded)) {
            Some((recorded, current)) => line.replace(recorded, current),
            None => line.to_owned(),
        };
        let lines = lines.map(|line| in_week_from(tomorrow, &renumbered(line))).collect::<Result<Vec<_>>>()?;
        window.call("import_week_plan", &json!({ "text": lines.join("\n") }));
        // the largest size that the virtual screen holds
        window.resize(1600, 1000);
        window.show("#/calendar/plan", ".planned-post img");
        // takes the pointer off the posts, whose buttons would cover a picture
        window.find("//h1[contains(., 'Your week')]").click();
        self.take("week-plan");
        window.resize(width, height);
        Ok(())
    }

    /// Each photo of [`WEEK`] as the answer names it, and as today's brief does.
    fn photo_numbers(&self) -> Result<Vec<(String, String)>> {
        let brief = self.window.call("get_week_brief", &json!({}));
        let text = brief.get("text").and_then(Value::as_str).context("a brief")?;
        let photos = text.lines().filter_map(|line| line.strip_prefix("- ")?.split_once(": "));
        let photos = photos.filter(|(number, _)| number.parse::<u32>().is_ok());
        let descriptions =
            Vec::from_iter(photos.filter_map(|(number, about)| Some((number, about.split("; beside it").next()?))));
        let pair = |(recorded, word): (u32, &str)| {
            let found = descriptions.iter().find(|(_, description)| description.contains(word));
            let (current, _) = found.with_context(|| format!("the brief has no photo with \"{word}\""))?;
            Ok((format!("\"photo\": {recorded}"), format!("\"photo\": {current}")))
        };
        WEEK_PHOTOS.into_iter().map(pair).collect()
    }

    fn screens(&self) {
        let window = &self.window;
        window.show("#/", READY);
        window.wear("light");
        window.see("posts need your approval");
        self.take("today");
        window.find("//article[contains(@class, 'failed')]//button[contains(@class, 'task-opener')]").click();
        window.button("History").click();
        window.find("//dialog[@open]");
        self.take("history");
        window.discard();
        for (name, route, ready) in [
            ("calendar", "#/calendar", ".day .ev"),
            ("approvals", "#/approvals", "#approve"),
            ("team", "#/team", READY),
            ("personas", "#/personas", "#edit-voice"),
            ("facts", "#/facts", ".card.fact"),
            ("automations", "#/automations", ".run-log"),
        ] {
            window.show(route, ready);
            self.take(name);
        }
        window.press(&["e"]);
        window.find("//dialog[@open]");
        self.take("rule");
        window.discard();

        window.show("#/insights", ".insights");
        insights(window, "1", "customer-figures");
        self.take("insights");
        click(window, "#open-report");
        window.see("Page 1 of");
        self.take("report");
        window.discard();

        window.show("#/inbox", ".inbox-card");
        window.find("//button[@class='inbox-open'][contains(., '4817')]").click();
        window.see("1 other conversation with this person");
        window.find("//*[@id='inbox-reply']").write("A new bag is on its way today, Daniel. Sorry again!");
        self.take("inbox");
    }

    fn writing(&self) -> Result<()> {
        let window = &self.window;
        // a draft like the first post in Approvals, which has three accounts
        window.show("#/approvals", "#approve");
        window.find("//*[self::a or self::button][contains(., 'Open in Compose')]").click();
        window.find("//*[contains(@class, 'compose')]//textarea");
        let post = window.script("return location.hash.split('/').pop()", &[]);
        let stored = window.call("get_post", &json!({ "post": post }));
        let launch = stored.pointer("/post/draft").context("the post has no draft")?;
        self.open(launch);
        self.take("compose");

        let text = "Guji is here. It tastes of peach and jasmine.";
        self.open(&draft("", text, launch.get("persona"), launch.pointer("/targets/0/account")));
        window.press(&[key::CONTROL, "g"]);
        window.find("//img[@id='card-preview']");
        window.find(
            "//*[@role='radiogroup'][contains(@class, 'designer-gallery')][not(.//span[@class='designer-thumbnail'])]",
        );
        self.take("card");
        window.discard();

        let model = ScriptedModel::start();
        let (name, answer) = RECORDED;
        model.will_say(&[answer]);
        window.call("change_assistant", &json!({ "in_sample": true }));
        window.call("choose_model", &json!({ "url": model.url(), "model": name }));
        let accounts = window.call("list_accounts", &json!({}));
        let mut accounts = accounts.as_array().into_iter().flatten().filter_map(|view| view.get("account"));
        let bluesky = accounts.find(|account| account.get("network").is_some_and(|network| network == "bluesky"));
        self.open(&draft("Brewing class", WORDY_POST, None, bluesky.and_then(|account| account.get("id"))));
        window.command("Assistant: Shorten");
        window.find("//*[@id='assistant-results']");
        window.script("document.getElementById('assistant').scrollIntoView({ block: 'end' })", &[]);
        self.take("assistant");
        Ok(())
    }

    fn open(&self, draft: &Value) {
        let made = self.window.call("create_post", &json!({ "draft": draft }));
        let post = made.get("post").and_then(Value::as_str).unwrap_or_default();
        // so that the editor that is waited for is this post's
        self.window.show("#/", ".bar h1");
        self.window.show(&format!("#/compose/{post}"), ".compose textarea");
    }

    fn take(&self, name: &str) {
        let is_loaded = "return !document.querySelector('.skeleton, [aria-busy=true]')";
        testkit::until("the screen has loaded", Duration::from_secs(60), || {
            (self.window.script(is_loaded, &[]) == true).then_some(())
        });
        self.window.settle();
        save(&self.folder.join(format!("{name}.png")), &self.window.picture());
    }
}

/// Moves a line's slot, if it has one, to the same weekday in the seven days from `first`.
fn in_week_from(first: Date, line: &str) -> Result<String> {
    let slot = line.trim().strip_prefix("\"slot\": \"").and_then(|slot| slot.split_once(' '));
    let Some((day, _)) = slot else { return Ok(line.to_owned()) };
    let days_later = day.parse::<Date>()?.weekday().since(first.weekday());
    Ok(line.replace(day, &first.checked_add(Span::new().days(days_later))?.to_string()))
}

fn draft(title: &str, text: &str, persona: Option<&Value>, account: Option<&Value>) -> Value {
    let base = json!({ "parts": [{ "text": text, "images": [] }], "content_warning": "", "visibility": "public" });
    json!({ "title": title, "persona": persona, "base": base, "targets": [{ "account": account, "variant": null }] })
}

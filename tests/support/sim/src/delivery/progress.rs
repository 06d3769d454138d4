//! Progress: once faults stop, every due post is out within a minute, or `list_overdue` gives its true cause.

use anyhow::{Result, bail};
use serde_json::{Value, json};

use super::item::{Mark, Role};
use super::site::{list, text};
use super::time::{MINUTE, SECOND, parse};
use super::traffic::Event;
use super::world::{ADA, World};

/// Late posts of one account keep this far apart.
const LATE_DISTANCE: i64 = 5 * MINUTE;

impl World {
    /// Lets time pass until `problem` finds none. The minute starts when the last delayed request that somebody waits for has ended.
    pub fn within_a_minute(&mut self, problem: impl Fn(&mut Self) -> Result<Option<String>>) -> Result<()> {
        let began = self.time.now();
        let awaited = self.under_way.iter().filter(|(.., event)| !matches!(event, Event::Arrival(_, None)));
        let end = awaited.map(|(at, ..)| *at).fold(began, i64::max) + MINUTE;
        while let Some(problem) = problem(self)? {
            let now = self.time.now();
            if now > end {
                bail!("after a minute, {problem}");
            }
            self.step_to((end + 1).min(now + (now - began).clamp(SECOND, 5 * SECOND)))?;
        }
        Ok(())
    }

    fn is_out(&self, item: usize) -> bool {
        (0..self.items[item].parts).all(|part| self.copies(item, part).next().is_some())
    }

    pub fn expect_out(&mut self, item: usize) -> Result<()> {
        self.within_a_minute(|world| Ok((!world.is_out(item)).then(|| format!("m{item} isn't out"))))?;
        self.count("out despite an obstacle");
        Ok(())
    }

    pub fn expect_cause(&mut self, item: usize, expected: &str) -> Result<()> {
        self.within_a_minute(|world| {
            let cause = world.reported_cause(ADA, item)?;
            Ok((cause != expected).then(|| format!("m{item} is reported as {cause:?}, not as {expected:?}")))
        })
    }

    /// Empty if there is none. By a clock that is behind nothing is overdue, and only the stop itself is reported.
    fn reported_cause(&mut self, who: usize, item: usize) -> Result<String> {
        let overdue = self.read(who, "list_overdue", json!({}))?;
        let listed = list(&overdue["deliveries"]).iter().find(|one| one["job"]["post"] == self.items[item].id);
        let stopped = Some(&overdue["stopped"]).filter(|cause| *cause == "clock");
        Ok(listed.map(|one| &one["cause"]).or(stopped).map_or("", text).to_owned())
    }

    /// For everything that is due now. No fault may be left.
    pub fn expect_progress(&mut self) -> Result<()> {
        let now = self.time.now();
        self.within_a_minute(|world| {
            (0..world.items.len()).find_map(|item| world.unexplained(item, now).transpose()).transpose()
        })
    }

    fn unexplained(&mut self, item: usize, due_by: i64) -> Result<Option<String>> {
        if self.is_out(item) || self.items[item].id.is_null() {
            return Ok(None);
        }
        let mut who = ADA;
        loop {
            let view = self.view(who, item)?;
            let (job, state) = (&view["jobs"][0], text(&view["jobs"][0]["state"]));
            let is_due = parse(text(&job["due_at"])).is_some_and(|due| due <= due_by);
            // the verdict checks a claim that it is published
            if !is_due || view["post"]["deleted"] == true || matches!(state, "published" | "cancelled" | "skipped") {
                return Ok(None);
            }
            let cause = self.reported_cause(who, item)?;
            if self.is_true(&cause, who, item, &view) {
                self.note(format!("m{item} is overdue: {cause}"));
                self.count("overdue with a true cause");
                return Ok(None);
            }
            who += 1;
            if cause != "other_computer" || who == self.computers.len() {
                return Ok(Some(format!("m{item} is {state} and reported as {cause:?} ({})", job["reason"])));
            }
        }
    }

    /// A delivery that waits needs a cause that still holds. One that has ended may name anything that did happen.
    fn is_true(&self, cause: &str, who: usize, item: usize, view: &Value) -> bool {
        let happened = |events: &[&str]| events.iter().any(|event| self.happened.contains(event));
        let job = &view["jobs"][0];
        let has_ended = matches!(text(&job["state"]), "missed" | "refused");
        let is_ours = |words: &str| Mark::find(words).is_some_and(|mark| mark.item == item);
        let (role, now) = (self.items[item].role, self.time.now());
        match cause {
            "paused" => self.computers[who].is_paused || (has_ended && happened(&["set_publishing"])),
            "held" => happened(&["change_posts", "review_posts"]),
            "edited" => happened(&["edit_draft", "restore_version", "undo"]) && (has_ended || view["signed"] != true),
            "awaiting_approval" => self.needs_approval || (has_ended && self.approval_ended.is_some()),
            "account_disconnected" => self.account_removed,
            "manual" => happened(&["switch_to_manual"]),
            "at_scheduler" => self.writes.iter().any(|write| is_ours(&write.first_text())),
            "unconfirmed" => {
                happened(&["unconfirmed"]) || self.site.entries.iter().any(|entry| is_ours(&entry.parts[0].text))
            }
            "rate_limited" => {
                happened(&[cause]) && (has_ended || parse(text(&job["not_before"])).is_some_and(|until| until > now))
            }
            "original_not_out" => matches!(role, Role::Repost { of: Some(of), .. } if !self.is_out(of)),
            "queued" => self.writes.iter().any(|write| {
                let is_recent = now < write.sent_at + LATE_DISTANCE;
                !is_ours(&write.first_text()) && (is_recent || !self.items[item].is_post())
            }),
            // Sendoff itself refuses a reply, an edit or a repost whose subject has changed
            "rejected" => has_ended && (happened(&[cause]) || role != Role::Post),
            _ => has_ended && happened(&[cause]),
        }
    }
}

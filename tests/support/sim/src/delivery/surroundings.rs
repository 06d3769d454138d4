//! What happens around the posts: time, outages, restarts, settings, and changes made in other apps.

use anyhow::{Result, ensure};
use serde_json::json;

use super::item::{Ban, Item, Mark};
use super::site::PUBLISHING_TAKES;
use super::time::{MINUTE, NEVER, SECOND};
use super::traffic::UNCONFIRMED;
use super::world::{ADA, BEN, Outcome, World};

/// Later times belong to the next day's posts, which no scenario waits for.
pub const HORIZON: i64 = 12 * 60 * MINUTE;
const PAUSE: &str = "set_publishing";

impl World {
    pub fn wait(&mut self, _: usize, _: usize) -> Result<()> {
        let by = self.choose(&[2 * SECOND, 11 * SECOND, 11 * SECOND, 35 * SECOND, 65 * SECOND, 6 * MINUTE]);
        self.step(by)
    }

    /// The times for which something was scheduled, and that are still to come.
    pub fn due_times(&self) -> Vec<i64> {
        let asked = self.items.iter().flat_map(|item| &item.bans).map(|ban| ban.until);
        let waiting = self.site.entries.iter().filter(|entry| entry.is_waiting()).map(|entry| entry.due);
        asked.chain(waiting).filter(|due| (self.time.now()..HORIZON).contains(due)).collect()
    }

    pub fn wait_until_due(&mut self, who: usize, item: usize) -> Result<()> {
        let Some(due) = self.due_times().into_iter().min() else { return self.wait(who, item) };
        self.step_to(due + self.choose(&[-39 * SECOND, -SECOND, 0, 0, 2 * PUBLISHING_TAKES, 6 * MINUTE]))
    }

    /// The computer is off until somebody uses it.
    pub fn switch_off(&mut self, who: usize, _: usize) -> Result<()> {
        self.kill(who);
        if self.random.percent(50) { self.start(who) } else { Ok(()) }
    }

    pub fn set_connections(&mut self, who: usize, server: bool, network: bool) {
        let computer = &mut self.computers[who];
        (computer.without_server, computer.without_network) = (!server, !network);
        let line = format!("{} reaches the team's server: {server}, the network: {network}", computer.name);
        self.note(line);
    }

    pub fn change_connections(&mut self, who: usize, _: usize) -> Result<()> {
        let is_online = !self.computers[who].without_server && !self.computers[who].without_network;
        let (server, network) =
            if is_online { self.choose(&[(false, false), (true, false), (false, true)]) } else { (true, true) };
        self.set_connections(who, server, network);
        Ok(())
    }

    pub fn spoil_next_write(&mut self, _: usize, _: usize) -> Result<()> {
        self.next_writes.push_back(self.choose(UNCONFIRMED));
        Ok(())
    }

    pub fn sync_now(&mut self, who: usize, _: usize) -> Result<()> {
        if self.is_team() {
            self.command(who, "sync_now", "", json!({}))?;
        }
        self.sync(who).map(drop)
    }

    pub fn sync_scheduler(&mut self, who: usize, _: usize) -> Result<()> {
        self.command(who, "sync_remote_schedule", "", json!({})).map(drop)
    }

    pub fn set_remote_scheduling(&mut self, who: usize, enabled: bool) -> Result<()> {
        let body = json!({ "account": self.account, "enabled": enabled });
        self.command(who, "set_remote_scheduling", &enabled.to_string(), body).map(drop)
    }

    pub fn change_account(&mut self, who: usize, _: usize) -> Result<()> {
        let name = match self.random.below(10) {
            8 | 9 => return self.command(who, "check_account", "", json!({ "account": self.account })).map(drop),
            0 => "remove_account",
            1 => "switch_to_manual",
            2 | 3 => {
                let body = json!({ "account": self.account, "grace_s": self.choose(&[60, 7_200]) });
                return self.command(who, "set_grace", "", body).map(drop);
            }
            other => return self.set_remote_scheduling(who, self.hands_over && other % 2 == 0),
        };
        let outcome = self.command(who, name, "", json!({ "account": self.account }))?;
        self.account_removed |= !matches!(outcome, Outcome::Refused);
        // in a team, the other computer may go on
        if matches!(outcome, Outcome::Done(_)) && !self.is_team() {
            self.ban_everything(name);
        }
        Ok(())
    }

    pub fn toggle_pause(&mut self, who: usize, _: usize) -> Result<()> {
        self.set_paused(who, !self.computers[who].is_paused)
    }

    /// The owner's pause counts for every computer once she has synced. Ben may not be an administrator at the time.
    pub fn set_paused(&mut self, who: usize, paused: bool) -> Result<()> {
        let began = self.time.now();
        let outcome = self.command(who, PAUSE, if paused { "pause" } else { "resume" }, json!({ "paused": paused }))?;
        // until his computer hears that he is an administrator again, Ben can't end the team's pause
        let lacks_right = matches!(&outcome, Outcome::Done(status) if status["may_pause_everyone"] == false);
        self.computers[who].is_paused = paused || (who == BEN && lacks_right);
        self.items.iter_mut().for_each(|item| item.lift(began, |ban| ban.cause == PAUSE));
        if paused && who == ADA && matches!(outcome, Outcome::Done(_)) && self.sync(who)? {
            self.ban_everything(PAUSE);
        }
        Ok(())
    }

    /// Ends this person's pause. No fault may be left.
    pub fn resume(&mut self, who: usize) -> Result<()> {
        self.set_paused(who, false)?;
        if self.computers[who].is_paused {
            self.sync_now(ADA, 0)?;
            self.sync_now(who, 0)?;
            self.set_paused(who, false)?;
        }
        ensure!(!self.computers[who].is_paused, "{} can't resume publishing", self.computers[who].name);
        Ok(())
    }

    fn ban_everything(&mut self, cause: &'static str) {
        let ban = Ban { cause, since: self.stop_counts_from(), until: NEVER, is_final: false, before_version: None };
        self.items.iter_mut().for_each(|item: &mut Item| item.bans.push(ban));
    }

    /// The user changes a published or waiting post in the network's own app.
    pub fn use_other_app(&mut self, _: usize, item: usize) -> Result<()> {
        let (now, deletes) = (self.time.tick(), self.random.percent(35));
        self.site.catch_up(now);
        let is_ours = |text: &str| Mark::find(text).is_some_and(|mark| mark.item == item);
        let can_edit = self.site.kind.has_mastodon_api();
        let waiting = self.site.entries.iter_mut().find(|one| one.is_waiting() && is_ours(&one.parts[0].text));
        let live = self.site.statuses.iter_mut().rfind(|one| one.is_live() && is_ours(&one.first().text));
        let what = match (waiting, live) {
            (Some(entry), _) if deletes => {
                entry.is_deleted = true;
                "deleted from the queue"
            }
            (Some(entry), _) if (now + 6 * MINUTE..HORIZON).contains(&entry.due) => {
                (entry.due, entry.origin.was_moved) = ((now / SECOND) * SECOND + 6 * MINUTE, true);
                "moved earlier"
            }
            (_, Some(status)) if deletes => {
                status.deleted_at = now;
                "deleted"
            }
            (_, Some(status)) if can_edit => {
                status.edit(format!("{} (sic)", status.content.text), now, None);
                "edited"
            }
            _ => return Ok(()),
        };
        self.note(format!("m{item} is {what} in another app"));
        self.count("changes in another app");
        Ok(())
    }
}

//! Posts that resemble an unconfirmed one, and what a user who knows their own post says about them.

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::item::{Effect, Mark};
use super::posts::Shape;
use super::site::{Content, Kind, Origin, SHOP, list, text};
use super::time::{MINUTE, SECOND};
use super::traffic::Fate;
use super::world::{ADA, World};

impl World {
    /// An opening: a request gets no answer, and the network has a similar post that may or may not be its own.
    pub fn meet_a_similar_post(&mut self, who: usize) -> Result<()> {
        let is_direct = !self.site.kind.is_service();
        let is_own = is_direct && self.random.percent(35);
        self.site.adds_footer = is_own;
        self.next_writes.push_back(if is_own { Fate::GatewayTimeout } else { Fate::Lost });
        if is_direct && self.random.percent(30) {
            self.message_arrives(&["public", "private", "direct"])?;
            self.collect(who, 0)?;
            self.reply(who, 0)?;
        } else {
            let item = self.write(who, self.choose(&[Shape::Text, Shape::Text, Shape::Thread]))?;
            self.publish_now(who, item)?;
            self.approve(who, item)?;
        }
        self.step(SECOND)?;
        if self.writes.is_empty() {
            return Ok(());
        }
        for _ in 0..usize::from(!is_own) + self.random.below(2) {
            self.similar_post_appears(who, 0)?;
        }
        self.step(MINUTE)?;
        self.wait_until_asked(ADA, 0)?;
        self.step(SECOND)?;
        // another answer in its conversation stops a reply
        if self.site.kind == Kind::Mastodon && self.items[0].is_post() {
            ensure!(self.copies(0, 0).count() == 1, "a similar post stopped the repeat under its key");
        } else if self.random.percent(60) {
            self.sync_now(who, 0)?;
            self.decide_on_similar(who, 0)?;
            self.sync_now(ADA, 0)?;
            self.step(11 * SECOND)?;
            self.step(11 * SECOND)?;
            ensure!(self.copies(0, 0).count() == 1, "m0 isn't out once after the user's decision");
        }
        Ok(())
    }

    /// Another workspace with the same account posts nearly what was last sent of this item.
    pub fn similar_post_appears(&mut self, _: usize, item: usize) -> Result<()> {
        let mut marked = self.writes.iter().filter_map(|write| Some((write, Mark::find(&write.first_text())?)));
        let Some((write, mark)) = marked.rfind(|(_, mark)| mark.item == item) else { return Ok(()) };
        let (body, now) = (write.json(), self.time.tick());
        let content = Content {
            visibility: body["visibility"].as_str().unwrap_or("public").to_owned(),
            parent: text(&body["in_reply_to_id"]).parse().ok(),
            ..Content::public(&write.first_text().replace(&mark.to_string(), "Again"))
        };
        let (due, origin) = (write.due_at(), Origin { sent_at: now, arrived_at: now, ..Origin::default() });
        self.site.catch_up(now);
        if self.site.kind.is_service() || due.is_some() {
            self.site.enqueue(vec![content], due.unwrap_or(now).max(now), origin);
        } else {
            self.site.post(SHOP, content, now, Some(origin));
        }
        self.note(format!("another workspace sends a post like {mark}"));
        Ok(())
    }

    /// The user answers for the posts that this computer shows.
    pub fn decide_on_similar(&mut self, who: usize, item: usize) -> Result<()> {
        let job = self.view(who, item)?["jobs"][0].clone();
        let part = list(&job["parts"]).iter().position(|part| part["remote"].is_null());
        let is_own = |post: &&Value| {
            Mark::find(text(&post["excerpt"])).is_some_and(|mark| (mark.item, Some(mark.part)) == (item, part))
        };
        let shown = list(&job["similar"]);
        let decision = match shown.iter().find(is_own) {
            _ if shown.is_empty() => return Ok(()),
            Some(own) => {
                self.count("similar post: this is it");
                json!({ "decision": "it_is_there", "url": own["remote"]["url"] })
            }
            None => {
                self.count("similar post: send anyway");
                let despite: Vec<_> = shown.iter().map(|post| &post["remote"]["id"]).collect();
                json!({ "decision": "send_anyway", "despite": despite })
            }
        };
        self.act(who, item, "decide_job", json!({ "job": job["id"], "decision": decision }), Effect::Send(0)).map(drop)
    }

    /// The user rules out every shown post but their own, which must still stop the request.
    pub fn rule_out_others(&mut self, who: usize, item: usize) -> Result<()> {
        let job = self.view(who, item)?["jobs"][0].clone();
        let others = list(&job["similar"]).iter().filter(|post| Mark::find(text(&post["excerpt"])).is_none());
        let despite: Vec<_> = others.map(|post| &post["remote"]["id"]).collect();
        let body = json!({ "job": job["id"], "decision": { "decision": "send_anyway", "despite": despite } });
        self.act(who, item, "decide_job", body, Effect::Send(0)).map(drop)
    }
}

//! Reposts: what users do about one, and how the network stores it. A scenario has at most one.
//!
//! On the [`Site`], a repost is a status whose text is its item's mark, so every rule of the verdict applies to it.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::item::{Effect, Item, Mark, Role};
use super::mastodon;
use super::posts::{LEADS, Shape, when};
use super::site::{Content, Kind, Origin, SHOP, Site, Status};
use super::time::{MINUTE, SECOND};
use super::traffic::{Fate, UNCONFIRMED};
use super::world::{Outcome, World};

/// A valid record key, for a post that was made in another app.
const OTHER_KEY: &str = "3jzfcijpj2z2a";

impl Site {
    /// Returns the new status. Whatever the original is, the verdict checks that it is the right one.
    pub fn add_repost(&mut self, original: usize, origin: Origin) -> usize {
        let content = Content { repost_of: Some(original), ..Content::public(&self.repost_mark) };
        self.post(SHOP, content, origin.arrived_at, Some(origin))
    }

    pub fn repost_of(&self, original: usize) -> Option<&Status> {
        self.statuses.iter().find(|status| status.is_live() && status.content.repost_of == Some(original))
    }

    /// Boosting twice leaves one boost.
    pub fn boost(&mut self, original: usize, on: bool, origin: Origin) {
        match self.repost_of(original).map(|boost| boost.id) {
            None if on => drop(self.add_repost(original, origin)),
            Some(boost) if !on => {
                self.status_mut(boost).into_iter().for_each(|boost| boost.deleted_at = origin.arrived_at)
            }
            _ => {}
        }
    }

    /// Boosts go with their status. A Bluesky repost stays in its repository.
    pub fn drop_orphaned_boosts(&mut self) {
        let deleted = self.statuses.iter().filter(|status| !status.is_live() && self.kind.has_mastodon_api());
        for (original, arrived_at) in deleted.map(|status| (status.id, status.deleted_at)).collect::<Vec<_>>() {
            self.boost(original, false, Origin { arrived_at, ..Origin::default() });
        }
    }
}

impl World {
    /// Reposts a link or a published post, or plans a repost with a new post.
    pub fn open_repost(&mut self, who: usize) -> Result<()> {
        let (is_spoilt, way) = (self.random.percent(65), self.random.below(3));
        let fate = if is_spoilt { self.choose(UNCONFIRMED) } else { Fate::Answered };
        let item = match way {
            0 => {
                let (status, link) = self.post_elsewhere();
                self.next_writes.push_back(fate);
                self.repost(
                    who,
                    Role::Repost { of: None, status: Some(status), is_planned: false },
                    json!({ "link": link }),
                )?
            }
            1 => {
                let of = self.write(who, self.choose(&[Shape::Text, Shape::Image, Shape::Thread]))?;
                self.publish_now(who, of)?;
                self.approve(who, of)?;
                [SECOND, 35 * SECOND, 6 * SECOND].into_iter().try_for_each(|by| self.step(by))?;
                if self.items[of].visibility == "private" {
                    let body = json!({ "post": self.items[of].id, "accounts": [self.account], "when": null });
                    let outcome = self.command(who, "schedule_repost", "of a private post", body)?;
                    ensure!(!matches!(outcome, Outcome::Done(_)), "a private post is to be reposted");
                    return Ok(());
                }
                // a teammate's computer may have published it
                self.sync_now(who, of)?;
                self.next_writes.push_back(fate);
                let role = Role::Repost { of: Some(of), status: None, is_planned: false };
                self.repost(who, role, json!({ "post": self.items[of].id }))?
            }
            _ => {
                self.next_writes
                    .extend([self.choose(&[Fate::Answered, Fate::Answered, Fate::Lost, Fate::Refused(422)]), fate]);
                self.plan_repost(who)?
            }
        };
        if self.random.percent(70) {
            self.approve(who, item)?;
        }
        [SECOND, 6 * SECOND, 35 * SECOND].into_iter().try_for_each(|by| self.step(by))
    }

    fn post_elsewhere(&mut self) -> (usize, String) {
        let author = if self.site.kind == Kind::Bluesky { SHOP } else { "sam" };
        let id = self.site.post(author, Content::public("The best rye in town"), self.time.tick(), None);
        if self.site.kind == Kind::Bluesky {
            self.site.keys.push((OTHER_KEY.to_owned(), id));
            return (id, self.site.bluesky_link(id));
        }
        (id, self.site.status(id).map(mastodon::link).unwrap_or_default())
    }

    fn add_repost_item(&mut self, role: Role) -> usize {
        let item = self.items.len();
        self.site.repost_mark = Mark { item, part: 0, version: 0 }.to_string();
        self.items.push(Item::new(role, self.time.now()));
        item
    }

    /// Sometimes twice, as a script does that doesn't know whether it worked.
    fn repost(&mut self, who: usize, role: Role, mut body: Value) -> Result<usize> {
        let item = self.add_repost_item(role);
        let due = if self.random.percent(50) { 0 } else { self.in_whole_seconds(self.choose(LEADS)) };
        (body["accounts"], body["when"]) = (json!([self.account]), if due == 0 { Value::Null } else { when(due) });
        for _ in 0..=self.random.below(2) {
            self.act(who, item, "schedule_repost", body.clone(), Effect::Send(due))?;
        }
        self.find_repost(who, item, json!({ "post": body["post"], "link": body["link"] }))
    }

    fn plan_repost(&mut self, who: usize) -> Result<usize> {
        let of = self.write(who, Shape::Text)?;
        let item = self.add_repost_item(Role::Repost { of: Some(of), status: None, is_planned: true });
        let (mut body, network) =
            (self.as_read(who, of)?, if self.site.kind == Kind::Bluesky { "bluesky" } else { "mastodon" });
        body["draft"] = self.view(who, of)?["post"]["draft"].take();
        body["draft"]["base"]["visibility"] = json!("public");
        body["draft"]["base"]["options"] = json!({ network: { "repost_by": [self.account], "repost_minutes": 5 } });
        self.items[of].visibility = "public";
        self.act(who, of, "edit_draft", body, Effect::None)?;
        self.schedule_in(who, of, self.choose(&[20 * SECOND, 90 * SECOND, 12 * MINUTE]))?;
        self.approve(who, of)?;
        self.find_repost(who, item, json!({ "post": self.items[of].id }))
    }

    fn find_repost(&mut self, who: usize, item: usize, original: Value) -> Result<usize> {
        let listed = self.read(who, "list_reposts", original)?;
        self.items[item].id = listed.pointer("/reposts/0/post").context("the repost isn't listed")?.clone();
        Ok(item)
    }

    /// A command on a post also applies to the repost that it plans, but never approves it in another's name.
    pub fn pass_on_to_repost(&mut self, original: usize, at: i64, is_approver: bool) {
        let follows = Role::Repost { of: Some(original), status: None, is_planned: true };
        for repost in self.items.iter_mut().filter(|item| item.role == follows) {
            repost.lift(at, |_| true);
            repost.permits.push(at);
            repost.approvals.extend(is_approver.then_some(at));
        }
    }

    pub fn delete_original(&mut self, _: usize, item: usize) -> Result<()> {
        let Role::Repost { of, status, .. } = self.items[item].role else { return Ok(()) };
        let original = status.or_else(|| Some(self.copies(of?, 0).next()?.id));
        let now = self.time.tick();
        if let Some(original) = original.and_then(|id| self.site.status_mut(id)).filter(|status| status.is_live()) {
            original.deleted_at = now;
            self.note("the original is deleted in another app");
        }
        Ok(())
    }

    /// It shares the first post of its item, or the linked one, and nothing else is a repost.
    pub fn shares_the_right_post(&self, mark: Mark, status: &Status) -> bool {
        let shared = status.content.repost_of.and_then(|id| self.site.status(id));
        match self.items[mark.item].role {
            Role::Repost { of: Some(of), .. } => {
                shared.is_some_and(|shared| self.copies(of, 0).any(|copy| copy.id == shared.id))
            }
            Role::Repost { status: linked, .. } => shared.map(|shared| shared.id) == linked,
            _ => shared.is_none(),
        }
    }
}

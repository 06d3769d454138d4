//! Changes of who may publish or must approve, while posts are on their way.

use anyhow::Result;
use serde_json::json;

use super::item::Effect;
use super::site::list;
use super::world::{ADA, BEN, Outcome, World};
use crate::office::{self, person};

impl World {
    /// Ben's computer becomes the account's only publisher, or withdraws its offer.
    pub fn assign_publisher(&mut self, _: usize, _: usize) -> Result<()> {
        self.command(BEN, "offer_publishing", "", json!({ "name": "Office" }))?;
        self.sync(BEN)?;
        self.sync_now(ADA, 0)?;
        let publisher = self.read(ADA, "list_publishers", json!({}))?[0]["id"].clone();
        if self.random.percent(30) {
            return self.command(ADA, "end_publishing", "", json!({ "publisher": publisher })).map(drop);
        }
        self.computers[BEN].has_login = true;
        self.command(ADA, "entrust_account", "", json!({ "account": self.account, "publisher": publisher })).map(drop)
    }

    /// Ben loses his rights for a while.
    pub fn demote(&mut self, who: usize, item: usize) -> Result<()> {
        let body = |role| json!({ "person": person(office::BEN), "role": role, "personas": "all" });
        self.command(ADA, "change_member", "ben is a viewer", body("viewer"))?;
        // a publisher that loses its rights takes the only login with it
        self.account_removed |= self.seen.contains_key("entrust_account");
        self.sync(ADA)?;
        self.wait(who, item)?;
        self.command(ADA, "change_member", "ben is an administrator", body("administrator")).map(drop)
    }

    /// From now on nothing needs approval.
    pub fn delete_chain(&mut self, who: usize, _: usize) -> Result<()> {
        let (chain, began) = (self.read(who, "list_chains", json!({}))?["chains"][0].clone(), self.time.now());
        let body = json!({ "chain": chain["id"], "read": chain["version"] });
        if !matches!(self.command(who, "delete_chain", "", body)?, Outcome::Refused) {
            (self.needs_approval, self.approval_ended) = (false, Some(began));
            for item in &mut self.items {
                item.lift(began, |ban| matches!(ban.cause, "review_posts" | "withdraw_review"));
            }
        }
        Ok(())
    }

    /// Both rewrite a draft at once, and one of them reads the merged text.
    pub fn merge(&mut self, who: usize, item: usize) -> Result<()> {
        self.set_connections(who, false, true);
        self.rewrite(who, item)?;
        self.rewrite(1 - who, item)?;
        self.set_connections(who, true, true);
        self.sync_now(who, item)?;
        for refused in list(&self.read(who, "get_team", json!({}))?["attention"]) {
            self.command(who, "settle_refused", "", json!({ "id": refused["id"], "how": "discard" }))?;
        }
        let body = self.as_read(who, item)?;
        self.act(who, item, "settle_merge", body, Effect::None).map(drop)
    }
}

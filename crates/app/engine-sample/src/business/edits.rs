//! A published sample post that was edited afterwards.

use domain::edit::{EditChange, NewEdit, revision};
use domain::id::PostId;
use domain::job::plus;
use domain::mutation::PartKeys;
use domain::{Mutation, Reject};

use super::accounts::Channel;
use super::posts::{ALL, Post, State};
use super::team::Person;
use super::{Both, Builder};
use crate::HOUR_S;

const ADDITION: Both = ["Questions? Send us a message.", "Fragen? Schreiben Sie uns."];

impl Builder {
    /// Edits the latest post that went only to the company's LinkedIn page.
    pub(super) fn edit_if_chosen(&mut self, id: PostId, post: &Post) -> Result<(), Reject> {
        let fits = |one: &&Post| {
            one.day < -1
                && one.channels == [Channel::LinkedIn]
                && one.state == State::Approved
                && one.label != Some(super::team::OFFER)
        };
        if ALL.iter().filter(fits).max_by_key(|one| one.day).is_none_or(|chosen| chosen.title != post.title) {
            return Ok(());
        }
        let (at, account) = (plus(self.time_of(post)?.1, HOUR_S), Channel::LinkedIn.account(self.language, self.now));
        let edit = NewEdit {
            post: id,
            after: revision(None),
            accounts: [account.id].into(),
            part: 0,
            text: format!("{}\n\n{}", self.text(post.text), self.text(ADDITION)),
            mentions: Vec::new(),
            at,
            keys: PartKeys { micros: at.as_microsecond().unsigned_abs(), clock_id: 0 },
        };
        self.act_as(Person::Writer);
        self.history.step(at, Mutation::EditPublished(EditChange::Write(Box::new(edit))))?;
        self.approve(id.edit(0), Person::Me, plus(at, HOUR_S / 4), ["", ""])?;
        self.history.deliver_edit(id, &account, plus(at, HOUR_S / 4))
    }
}

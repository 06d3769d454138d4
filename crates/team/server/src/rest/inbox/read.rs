//! The inbox as one member sees it.

use domain::account::Account;
use domain::id::{AccountId, ConversationId, JobId, PostId};
use domain::inbox::{History, Mark, Rights};
use domain::{Key, Record};

use super::view::Conversation;
use super::{ConversationList, InboxFilter};
use crate::app::App;
use crate::error::{Code, Error};
use crate::inbox::index;
use crate::inbox::thread::Thread;
use crate::organisations::refused;
use crate::rest::caller::{Caller, Membership, records};
use crate::rest::content::list::{read_cursor, write_cursor};
use crate::rest::shapes::{Paging, bad_cursor};

/// Replies that are looked up at once.
const TURNS: u16 = 32;

pub(crate) struct Inbox<'a> {
    pub(super) app: &'a App,
    pub(super) caller: &'a Caller,
    pub(super) membership: &'a Membership,
    rights: Rights,
}

/// A conversation that the member may see.
pub(crate) struct Opened {
    pub conversation: Conversation,
    pub account: Account,
    pub history: History,
    /// With their versions.
    pub marks: Vec<(i64, Mark)>,
    pub may_change: bool,
    pub(super) incoming: u32,
}

impl<'a> Inbox<'a> {
    pub(crate) async fn of(app: &'a App, caller: &'a Caller, membership: &'a Membership) -> Result<Self, Error> {
        let rights =
            crate::inbox::rights(app, membership.id(), caller.person()).await.map_err(|fault| refused(&fault))?;
        if rights.inbox { Ok(Self { app, caller, membership, rights }) } else { Err(Code::Forbidden.into()) }
    }

    pub(crate) async fn list(&self, filter: &InboxFilter) -> Result<ConversationList, Error> {
        let (app, org) = (self.app, self.membership.id());
        let limit = Paging { limit: filter.limit, cursor: None }.limit()?;
        let after = filter.cursor.as_deref().map(|cursor| read_cursor(cursor).ok_or_else(bad_cursor)).transpose()?;
        let persona = self.membership.persona(app, filter.persona_id).await?;
        let keep = |account: AccountId, id: ConversationId| {
            self.rights.sees(account, Some(id))
                && filter.platform_identity_id.is_none_or(|only| only == account.uuid())
                && persona.as_ref().is_none_or(|persona| persona.text.accounts.contains(&account))
        };
        let mut places = index::list(app, org, filter.state, after, limit + 1, &keep).await?;
        let more = places.len() > limit;
        places.truncate(limit);
        let keyring = app.store.keyring(org).await?;
        let (mut tx, mut data) = (app.database.read_in(org).await?, Vec::new());
        for (_, id) in &places {
            let thread = Thread::load(&mut tx, &keyring, org, ConversationId::new(*id)).await?;
            data.extend(thread.progress(app.clock.now()).map(|progress| Conversation::of(org, &thread, &progress)));
        }
        Ok(ConversationList { data, next_cursor: places.last().copied().filter(|_| more).map(write_cursor) })
    }

    /// A conversation that the member can't see looks like one that doesn't exist.
    pub(crate) async fn open(&self, id: ConversationId) -> Result<Opened, Error> {
        let (app, org) = (self.app, self.membership.id());
        let keyring = app.store.keyring(org).await?;
        let thread = Thread::load(&mut app.database.read_in(org).await?, &keyring, org, id).await?;
        let progress = thread.progress(app.clock.now()).filter(|one| self.rights.sees(one.last.account, Some(id)));
        let progress = progress.ok_or(Code::NotFound)?;
        let Some(Record::Account(account)) = records(app, org, &[Key::Account(progress.last.account)]).await?.pop()
        else {
            return Err(Code::NotFound.into());
        };
        let (conversation, incoming) = (Conversation::of(org, &thread, &progress), progress.incoming);
        let mut history = History { id, messages: thread.messages, replies: Vec::new(), jobs: Vec::new() };
        self.add_replies(&mut history, account.id).await?;
        let may_change = self.rights.changes(account.id, Some(id));
        Ok(Opened { conversation, account, history, marks: thread.marks, may_change, incoming })
    }

    async fn add_replies(&self, history: &mut History, account: AccountId) -> Result<(), Error> {
        let Membership { organisation, member } = self.membership;
        for first in (0..=u16::MAX).step_by(TURNS.into()) {
            let keys: Vec<Key> = (0..TURNS)
                .map(|offset| PostId::reply(history.id, first + offset))
                .flat_map(|id| [Key::Post(id), Key::Job(JobId::of(id, account))])
                .collect();
            let found = records(self.app, organisation.id, &keys).await?;
            if found.is_empty() {
                break;
            }
            for record in found {
                match record {
                    Record::Post(reply) if member.holds_with(reply.scope(), &organisation.roles) => {
                        history.replies.push(reply)
                    }
                    Record::Job(job) => history.jobs.push(job),
                    _ => {}
                }
            }
        }
        history.replies.sort_by_key(|reply| reply.id);
        Ok(())
    }
}

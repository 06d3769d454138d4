//! What is on the phone, and whether it may still be posted. Nothing that the user wrote is stored here.

use std::collections::BTreeMap;

use contract::ApiError;
use domain::hash::ContentHash;
use domain::id::JobId;
use engine_core::engine::Engine;
pub(super) use engine_delivery::manual::Delivery;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::alarms::find::local_time;

pub(super) const SETTING: &str = "phone_copies";

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Copies {
    channel: Option<Uuid>,
    pub by_job: BTreeMap<JobId, PhoneCopy>,
    /// Deliveries that the user sent ahead. A new version follows at once if it is due by this time.
    pub requested: BTreeMap<JobId, Timestamp>,
    /// Messages that are still to be removed.
    pub obsolete: Vec<String>,
    pub problem: Option<String>,
    /// The channel had no room for a file, so those that wait aren't tried before this time.
    pub full_until: Option<Timestamp>,
}

impl Copies {
    pub(super) async fn read(own: &Engine, channel: Option<Uuid>) -> Result<Self, ApiError> {
        let stored = own.setting::<Self>(SETTING).await?.filter(|stored| stored.channel == channel);
        Ok(stored.unwrap_or_else(|| Self { channel, ..Self::default() }))
    }
}

/// One version of a delivery. It is stored before its first message, and after each.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct PhoneCopy {
    pub hash: ContentHash,
    pub due_at: Timestamp,
    pub network: String,
    /// The secret of its button.
    pub code: String,
    pub stage: Stage,
    /// The ids of the messages that have arrived.
    pub messages: Vec<String>,
    /// Any of these marks it as posted.
    pub taps: Vec<String>,
    /// The numbers of the files that the channel had no room for. Each replaces its notice once it is sent.
    #[serde(default)]
    pub waiting: Vec<usize>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Stage {
    /// The next message has failed this often.
    Sending {
        failures: u8,
    },
    /// The reminder at its time is still to be sent.
    Ahead,
    Asked,
    /// It is marked as posted once it is due.
    Tapped,
}

impl PhoneCopy {
    pub(super) fn new(own: &Engine, one: &Delivery) -> Result<Self, ApiError> {
        Ok(Self {
            hash: one.job.hash,
            due_at: one.job.due_at,
            network: one.post.draft.destination(&one.account),
            code: own.random_text()?,
            stage: Stage::Sending { failures: 0 },
            messages: Vec::new(),
            taps: Vec::new(),
            waiting: Vec::new(),
        })
    }

    pub(super) const fn is_on_phone(&self) -> bool {
        !matches!(self.stage, Stage::Sending { .. })
    }

    pub(super) fn is_of(&self, one: &Delivery) -> bool {
        one.refusal.is_none() && (self.hash, self.due_at) == (one.job.hash, one.job.due_at)
    }

    pub(super) fn key(&self, name: impl std::fmt::Display) -> String {
        format!("{:.12}-{name}", self.code)
    }

    /// Heads each message, so that the user can tell which post it belongs to.
    pub(super) fn title(&self, own: &Engine, one: Option<&Delivery>) -> String {
        let handle = one.map(|one| format!(" {:.60}", one.account.full_handle())).unwrap_or_default();
        format!("{}{handle} · {}", self.network, local_time(own, self.due_at))
    }
}

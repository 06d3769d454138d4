//! The parts of a rule: when, if, then.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use jiff::civil::{Date, Time};
use serde::{Deserialize, Serialize};

use crate::document::allowed_plugin::AllowedPlugin;
use crate::document::{FieldError, Problem, field};
use crate::id::{ChainId, DocumentId, PersonId};
use crate::language::LanguageCode;
use crate::network::Network;
use crate::post::Draft;
use crate::queue::Day;
use crate::schedule::Schedule;
use crate::sorting::Category;

const URL_MAX: usize = 2_000;
const TEXT_MAX: usize = 3_000;

/// What starts a rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "on", rename_all = "snake_case", deny_unknown_fields)]
pub enum Trigger {
    /// A new item in an RSS, Atom or JSON feed.
    Feed {
        url: String,
        /// The user publishes this feed. Autopilot needs that.
        #[serde(default)]
        own: bool,
    },
    /// A topic starts to rise among the persona's audiences.
    Trend,
    /// A time on some weekdays, or on one day of each month.
    Schedule {
        time: Time,
        /// An IANA time zone.
        zone: String,
        /// Empty means every day.
        #[serde(default)]
        days: BTreeSet<Day>,
        /// 1 to 31, instead of `days`. A shorter month uses its last day.
        #[serde(default)]
        month_day: Option<u32>,
    },
    /// A queue slot is still empty this many hours before its time.
    EmptySlot {
        hours: u32,
    },
    PostApproved,
    PostPublished,
    /// A network refused a post, or its time was missed.
    PostFailed,
    /// A post's likes, replies and shares add up to more than this.
    Engagement {
        above: u32,
    },
    /// A message arrives in the inbox.
    Message {
        /// Only messages that are sorted into this category.
        #[serde(default)]
        category: Option<Category>,
    },
    /// A request to the rule's URL on the team server.
    Webhook {
        /// The sender is the user's own system. Autopilot needs that.
        #[serde(default)]
        own: bool,
    },
}

impl Default for Trigger {
    fn default() -> Self {
        Self::Feed { url: String::new(), own: false }
    }
}

impl Trigger {
    /// Whether its items are the user's own material.
    pub const fn is_own(&self) -> bool {
        match self {
            Self::Feed { own, .. } | Self::Webhook { own } => *own,
            Self::Trend | Self::Message { .. } => false,
            _ => true,
        }
    }

    /// Whether each of its items is a post of the workspace.
    pub const fn is_about_posts(&self) -> bool {
        matches!(self, Self::PostApproved | Self::PostPublished | Self::PostFailed | Self::Engagement { .. })
    }

    pub const fn is_about_messages(&self) -> bool {
        matches!(self, Self::Message { .. })
    }

    /// Whether a rule with this trigger can have the step. A message never becomes a post or an idea.
    pub const fn allows(&self, step: &Step) -> bool {
        match step {
            Step::Notify { .. } | Step::Label { .. } | Step::Wait { .. } | Step::CallWebhook { .. } => true,
            Step::Assign { .. } | Step::Hide => self.is_about_messages(),
            Step::Repost => matches!(self, Self::PostPublished | Self::Engagement { .. }),
            Step::PlanWeek => matches!(self, Self::Schedule { .. }),
            _ => !self.is_about_messages(),
        }
    }

    /// Whether its items are only times, without a text.
    pub const fn is_timed(&self) -> bool {
        matches!(self, Self::Schedule { .. } | Self::EmptySlot { .. })
    }

    /// `complete`: a rule that is off may still lack its feed.
    pub(crate) fn checked(self, complete: bool) -> Result<Self, FieldError> {
        Ok(match self {
            Self::Feed { url, own } => Self::Feed { url: web_url("when.url", &url, complete)?, own },
            Self::Schedule { time, zone, days, month_day } => {
                within("when.month_day", month_day.unwrap_or(1), 1, 31)?;
                Self::Schedule { time, zone: time_zone("when.zone", &zone)?, days, month_day }
            }
            Self::EmptySlot { hours } => Self::EmptySlot { hours: within("when.hours", hours, 2, 14 * 24)? },
            other => other,
        })
    }
}

/// What an item must meet. A rule needs all of its conditions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "if", rename_all = "snake_case", deny_unknown_fields)]
pub enum Condition {
    /// Its title or text has one of these words or phrases.
    Words {
        any: Vec<String>,
    },
    /// It has none of them.
    WithoutWords {
        any: Vec<String>,
    },
    Language {
        language: LanguageCode,
    },
    /// A post's label, or a feed item's category.
    Label {
        label: String,
    },
    Network {
        network: Network,
    },
    /// A post is written for this audience, a trend rises in it, or an item mentions one of its topics.
    Audience {
        audience: DocumentId,
    },
    /// It is at most this old.
    Age {
        hours: u32,
    },
    /// It happened between these times of day. They may span midnight.
    Hours {
        from: Time,
        to: Time,
        zone: String,
    },
}

impl Condition {
    pub(crate) fn checked(self, at: &str) -> Result<Self, FieldError> {
        let words = |any: &[String]| match field::list(at, any, 50, 100)? {
            words if words.is_empty() => Err(FieldError::new(at, Problem::Empty)),
            words => Ok(words),
        };
        Ok(match self {
            Self::Words { any } => Self::Words { any: words(&any)? },
            Self::WithoutWords { any } => Self::WithoutWords { any: words(&any)? },
            Self::Label { label } => Self::Label { label: field::required(at, &label, 100)? },
            Self::Age { hours } => Self::Age { hours: within(at, hours, 1, 30 * 24)? },
            Self::Hours { from, to, .. } if from == to => return Err(FieldError::new(at, Problem::Invalid)),
            Self::Hours { from, to, zone } => Self::Hours { from, to, zone: time_zone(at, &zone)? },
            other => other,
        })
    }
}

/// How a rule chooses a post's time. It is always at least an hour ahead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Timing {
    /// The next free queue slot; without a queue, as `soon`.
    #[default]
    Queue,
    /// The accounts' next best time; without enough data, as `queue`.
    BestTime,
    Soon,
}

/// One thing that a rule does. Texts may use the placeholders `{title}`, `{summary}`, `{link}`, `{count}` and `{date}`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case", deny_unknown_fields)]
pub enum Step {
    Notify {
        text: String,
    },
    SaveIdea,
    Draft {
        template: String,
    },
    DraftWithAssistant {
        #[serde(default)]
        instruction: String,
    },
    /// Drafts a copy of the published post with this label that has rested longest.
    Recycle {
        label: String,
        /// Days since the post or its last copy went out.
        rest_days: u32,
        /// How often one post is recycled at most.
        times: u32,
        /// The last day on which anything is recycled (UTC).
        #[serde(default)]
        until: Option<Date>,
    },
    /// Drafts a reply to the rule's own post, or else to the post that started the rule.
    FollowUp {
        template: String,
    },
    /// Drafts a repost of the post that started the rule, from each of the rule's accounts that can repost it.
    Repost,
    /// The assistant rewrites the draft for each network.
    Adapt,
    /// Adds a card to the draft, in the persona's brand and in each account's size.
    AddCard {
        /// A built-in card template's id, or a saved one's name or id.
        template: String,
        headline: String,
    },
    /// Labels the draft, or the message's conversation.
    Label {
        label: String,
    },
    /// Assigns the message's conversation, unless it has an assignee.
    Assign {
        /// Without it, the rule's owner.
        #[serde(default)]
        to: Option<PersonId>,
    },
    /// Hides the message on its network.
    Hide,
    /// Sends the post through a chain. Without one, it waits for a person's sign-off, even on Autopilot.
    AskApproval {
        #[serde(default)]
        chain: Option<ChainId>,
    },
    Schedule {
        #[serde(default)]
        timing: Timing,
    },
    Wait {
        minutes: u32,
    },
    /// Emails a report to members and guests of the organisation. Without recipients, it is saved in the documents folder.
    EmailReport {
        #[serde(default)]
        preset: Option<DocumentId>,
        #[serde(default)]
        to: Vec<PersonId>,
    },
    /// Posts JSON to a URL. Saving moves the URL into this computer's vault and leaves only its origin here.
    CallWebhook {
        #[serde(default)]
        url: String,
        /// Names the URL in the vault. Leave it out to set a new URL.
        #[serde(default)]
        secret: Option<DocumentId>,
        text: String,
    },
    /// Hands the item to an installed plug-in, which may replace its summary or skip it.
    RunPlugin {
        plugin: String,
        /// The plug-in's own fields.
        #[serde(default)]
        fields: BTreeMap<String, String>,
    },
    /// Fills next week's free slots with planned drafts. It schedules nothing, and later steps don't work on its drafts.
    PlanWeek,
}

impl Step {
    /// Minutes of one wait: 30 days.
    pub const WAIT_MAX: u32 = 30 * 24 * 60;

    pub const fn makes_post(&self) -> bool {
        matches!(
            self,
            Self::Draft { .. }
                | Self::DraftWithAssistant { .. }
                | Self::Recycle { .. }
                | Self::FollowUp { .. }
                | Self::Repost
        )
    }

    /// It works on the draft of an earlier step.
    pub const fn needs_draft(&self) -> bool {
        matches!(
            self,
            Self::Adapt | Self::AddCard { .. } | Self::Label { .. } | Self::AskApproval { .. } | Self::Schedule { .. }
        )
    }

    pub const fn uses_model(&self) -> bool {
        matches!(self, Self::DraftWithAssistant { .. } | Self::Adapt)
    }

    pub(crate) fn checked(self, at: &str, complete: bool) -> Result<Self, FieldError> {
        let required = |text: &str| field::required(at, text, TEXT_MAX);
        let label = |text: &str| field::required(at, text, Draft::LABEL_MAX);
        Ok(match self {
            Self::Notify { text } => Self::Notify { text: required(&text)? },
            Self::Draft { template } => Self::Draft { template: required(&template)? },
            Self::FollowUp { template } => Self::FollowUp { template: required(&template)? },
            Self::DraftWithAssistant { instruction } => {
                Self::DraftWithAssistant { instruction: field::text(at, &instruction, 1_000)? }
            }
            Self::Recycle { label: name, rest_days, times, until } => Self::Recycle {
                label: label(&name)?,
                rest_days: within(at, rest_days, 1, 3_650)?,
                times: within(at, times, 1, 100)?,
                until,
            },
            Self::AddCard { template, headline } => {
                Self::AddCard { template: field::required(at, &template, 100)?, headline: required(&headline)? }
            }
            Self::Label { label: name } => Self::Label { label: label(&name)? },
            Self::Wait { minutes } => Self::Wait { minutes: within(at, minutes, 1, Self::WAIT_MAX)? },
            Self::EmailReport { preset: None, .. } if complete => return Err(FieldError::new(at, Problem::Empty)),
            Self::EmailReport { to, .. } if to.len() > 20 => {
                return Err(FieldError::new(at, Problem::TooMany { limit: 20 }));
            }
            Self::RunPlugin { fields, .. } if fields.len() > 50 => {
                return Err(FieldError::new(at, Problem::TooMany { limit: 50 }));
            }
            Self::RunPlugin { plugin, fields } => {
                for (key, value) in &fields {
                    field::required(at, key, 100).and(field::text(at, value, TEXT_MAX))?;
                }
                Self::RunPlugin { plugin: field::required(at, &plugin, AllowedPlugin::ID_MAX)?, fields }
            }
            Self::CallWebhook { url, secret, text } => {
                Self::CallWebhook { url: web_url(at, &url, complete)?, secret, text: required(&text)? }
            }
            other => other,
        })
    }
}

/// The limits of one rule. An item that meets one waits until there is room.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Caps {
    /// Posts in any 24 hours.
    pub per_day: u32,
    /// Posts that nobody has signed off yet.
    pub waiting: u32,
}

impl Caps {
    pub const MAX: u32 = 500;

    pub(crate) fn checked(self) -> Result<Self, FieldError> {
        within("caps.per_day", self.per_day, 1, Self::MAX)?;
        within("caps.waiting", self.waiting, 1, Self::MAX)?;
        Ok(self)
    }
}

impl Default for Caps {
    fn default() -> Self {
        Self { per_day: 3, waiting: 10 }
    }
}

fn within(at: &str, number: u32, least: u32, most: u32) -> Result<u32, FieldError> {
    if (least..=most).contains(&number) { Ok(number) } else { Err(FieldError::new(at, Problem::Invalid)) }
}

fn time_zone(at: &str, zone: &str) -> Result<String, FieldError> {
    let zone = field::required(at, zone, 80)?;
    Schedule::at_instant(Timestamp::UNIX_EPOCH, &zone).map_err(|_| FieldError::new(at, Problem::Invalid))?;
    Ok(zone)
}

fn web_url(at: &str, url: &str, required: bool) -> Result<String, FieldError> {
    let url = if required { field::required(at, url, URL_MAX)? } else { field::text(at, url, URL_MAX)? };
    let valid = url.is_empty() || url::Url::parse(&url).is_ok_and(|url| matches!(url.scheme(), "http" | "https"));
    if valid { Ok(url) } else { Err(FieldError::new(at, Problem::Invalid)) }
}

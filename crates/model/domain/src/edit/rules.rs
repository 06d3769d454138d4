//! Which published posts the networks let an app edit.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::account::{Account, Limits};
use crate::job::{Job, plus};
use crate::network::Network;
use crate::post::Content;
use crate::publishing_service::Service;
use crate::text::NetworkRules;
use crate::text::rulebook::{Placement, first_line};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EditRules {
    /// Seconds after publishing. The adapter also asks the network, which may allow less.
    pub window_s: Option<i64>,
    pub needs_premium: bool,
    /// Each edit is a new version with its own id, so its request is never repeated automatically.
    pub changes_id: bool,
    /// A post with this option can't be edited.
    pub not_with: Option<&'static str>,
    /// The first line is a title that stays, and a link post has nothing else to edit.
    pub fixed_title: bool,
    /// Whether the parts below the first can be edited.
    pub follow_ups: bool,
}

const USUAL: EditRules = EditRules {
    window_s: None,
    needs_premium: false,
    changes_id: false,
    not_with: None,
    fixed_title: false,
    follow_ups: true,
};

const RULES: &[(Network, EditRules)] = &[
    (Network::Mastodon, USUAL),
    // X's documentation names both 30 and 60 minutes
    (
        Network::X,
        EditRules { window_s: Some(60 * 60), needs_premium: true, changes_id: true, not_with: Some("poll"), ..USUAL },
    ),
    (Network::LinkedIn, EditRules { follow_ups: false, ..USUAL }),
    (Network::Facebook, USUAL),
    (Network::YouTube, USUAL),
    (Network::Reddit, EditRules { fixed_title: true, ..USUAL }),
    (Network::Telegram, USUAL),
    (Network::Discord, USUAL),
];

impl Network {
    /// `None` if its API can't edit a post.
    pub fn edit_rules(self) -> Option<EditRules> {
        RULES.iter().find(|(network, _)| *network == self).map(|(_, rules)| *rules)
    }
}

/// Why a post can't be edited on an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    #[error("it isn't published there")]
    NotPublished,
    #[error("the network doesn't let apps edit posts")]
    NotSupported,
    #[error("it was posted manually")]
    Manual,
    #[error("it was published through a service")]
    Service,
    #[error("Sendoff doesn't know which post it is")]
    NotIdentified,
    #[error("editing needs a paid subscription")]
    NeedsPremium,
    #[error("the time for edits is over")]
    WindowClosed,
    #[error("this kind of post can't be edited")]
    KindOfPost,
    #[error("its title can't be changed")]
    FixedTitle,
    #[error("an earlier edit is still being applied")]
    EditInProgress,
    #[error("it already has this text")]
    Unchanged,
}

impl Obstacle {
    /// Whether taking the post down and publishing it again would get around it.
    pub const fn allows_republishing(self) -> bool {
        !matches!(self, Self::NotPublished | Self::EditInProgress | Self::Unchanged)
    }
}

/// What prevents any edit of a part that `job` has published as `content`.
pub fn obstacle(account: &Account, job: &Job, content: &Content, part: u16, now: Timestamp) -> Option<Obstacle> {
    let sent = job.parts.get(usize::from(part)).filter(|_| job.can_be_taken_down() && !account.removed);
    let remote = sent.and_then(|sent| sent.remote.as_ref());
    let (Some(sent), Some(remote), Some(outgoing)) = (sent, remote, content.outgoing().nth(part.into())) else {
        return Some(Obstacle::NotPublished);
    };
    let Some(rules) = account.network.edit_rules() else { return Some(Obstacle::NotSupported) };
    let is_fixed = if outgoing.is_reply {
        !rules.follow_ups
    } else {
        let body = first_line(outgoing.text).1;
        let is_link = outgoing.images.is_empty() && body.starts_with("http") && !body.contains(char::is_whitespace);
        (rules.fixed_title && is_link)
            || rules.not_with.is_some_and(|key| content.options.effective(account.network, key).is_some())
            || matches!(
                account.rules().placed(&content.options),
                NetworkRules::Placed { placement: Placement::Story, .. }
            )
    };
    let published_at = sent.first_ticket_at.unwrap_or(job.due_at);
    let checks = [
        (account.is_by_hand() && !account.sample, Obstacle::Manual),
        (Service::of(account).or_else(|| Service::of_id(&remote.id)).is_some(), Obstacle::Service),
        (remote.id.is_empty() && !account.sample, Obstacle::NotIdentified),
        (rules.needs_premium && account.profile.limits != Limits::Book { premium: true }, Obstacle::NeedsPremium),
        (rules.window_s.is_some_and(|window_s| now > plus(published_at, window_s)), Obstacle::WindowClosed),
        (is_fixed, Obstacle::KindOfPost),
    ];
    checks.into_iter().find_map(|(applies, obstacle)| applies.then_some(obstacle))
}

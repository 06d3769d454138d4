//! Judges what a network reported, and says what to do about it.

use std::collections::BTreeMap;

use contract::connection_check::{ConnectionCheck, Finding, Status, Topic};
use contract::{ApiError, Code};
use domain::account::{Account, SignIn};
use domain::publishing_service::Service;
use engine_core::texts::ConnectionCheckTexts;
use jiff::Timestamp;
use networks::inspection::{AppMode, Inspection, Permissions, Purpose, Quota, Unit};

pub(super) struct Findings<'a> {
    t: ConnectionCheckTexts,
    /// Whom Sendoff talks to: the network, or the service that posts there.
    pub name: &'a str,
    /// A bot gets its permissions in the channel, not at sign-in.
    is_bot: bool,
    /// Its permissions and accounts are chosen in Meta's dashboard.
    has_unified_login: bool,
    pub check: ConnectionCheck,
}

impl<'a> Findings<'a> {
    pub fn new(t: ConnectionCheckTexts, account: &'a Account) -> Self {
        Self {
            t,
            name: Service::of(account).map_or(account.network.name(), |service| service.name()),
            is_bot: account.sign_in == SignIn::AppPassword
                && account.network.descriptor().is_some_and(|it| it.ways_back.is_empty()),
            has_unified_login: account.has_unified_login(),
            check: ConnectionCheck {
                status: Status::Unknown,
                findings: Vec::new(),
                needs_reconnect: false,
                can_delete: false,
            },
        }
    }

    pub fn add(&mut self, topic: Topic, status: Status, message: impl Into<String>) {
        self.add_with(topic, status, message, None);
    }

    /// Each topic has one finding.
    pub fn add_with(&mut self, topic: Topic, status: Status, message: impl Into<String>, detail: Option<String>) {
        self.check.status = self.check.status.max(status);
        let detail = detail.filter(|detail| !detail.is_empty());
        let new = Finding { topic, status, message: message.into(), detail };
        match self.check.findings.iter_mut().find(|known| known.topic == topic) {
            Some(known) => *known = merged(known.clone(), new),
            None => self.check.findings.push(new),
        }
    }

    pub fn login_works(&mut self, account: &Account, now: Timestamp) {
        let Some(ends_at) = account.ends_at else {
            // Meta doesn't tell every token when it ends
            let message = if self.has_unified_login {
                self.t.login_end_unknown(self.name)
            } else {
                self.t.login_works(self.name)
            };
            return self.add(Topic::Token, Status::Ok, message);
        };
        self.check.needs_reconnect = account.ends_soon(now).is_some();
        let status = if self.check.needs_reconnect { Status::Warning } else { Status::Ok };
        let days = (ends_at.duration_since(now).as_hours() / 24).max(0);
        self.add(Topic::Token, status, self.t.login_expires(days, self.name));
    }

    /// An error that says nothing about the connection, such as a locked vault, is passed on.
    pub fn login_failed(&mut self, error: ApiError) -> Result<(), ApiError> {
        let (t, name) = (self.t, self.name);
        let (topic, message) = match error.code {
            Code::WrongCredentials | Code::NetworkRefused if self.has_unified_login => {
                (Topic::Token, t.token_ended().to_owned())
            }
            Code::WrongCredentials => (Topic::Token, t.signed_out(name)),
            Code::Unreachable => (Topic::Token, t.unreachable(name)),
            Code::AddressNotAllowed => (Topic::Token, t.blocked().to_owned()),
            Code::NetworkRefused => (Topic::Token, t.refused(name)),
            Code::RateLimited => (Topic::Quota, t.rate_limited(name)),
            _ => return Err(error),
        };
        self.check.needs_reconnect = error.code == Code::WrongCredentials;
        self.add_with(topic, Status::Failed, message, error.detail);
        Ok(())
    }

    pub fn not_inspected(&mut self, error: ApiError) {
        self.add_with(Topic::Permissions, Status::Warning, self.t.not_inspected(self.name), error.detail);
    }

    pub fn inspected(&mut self, found: &Inspection) {
        let (t, name) = (self.t, self.name);
        self.check.can_delete =
            !found.cannot_delete && found.missing.iter().all(|(_, purpose)| *purpose != Purpose::Deleting);
        if found.missing.is_empty() {
            self.permissions(found.permissions);
        } else {
            self.missing(&found.missing);
        }
        if let Some(mode) = found.app_mode {
            self.app_mode(mode);
        }
        match (&found.refusal, found.quota) {
            (Some(why), _) => {
                self.add_with(Topic::Quota, Status::Failed, t.takes_no_posts(name), Some(why.to_string()))
            }
            (None, Some(quota)) => self.quota(quota),
            (None, None) => self.add(Topic::Quota, Status::Unknown, t.quota_unknown(name)),
        }
        if let Some(why) = &found.video_refusal {
            self.add_with(Topic::Media, Status::Warning, t.takes_no_videos(name), Some(why.to_string()));
        }
    }

    fn permissions(&mut self, known: Permissions) {
        let (t, name) = (self.t, self.name);
        let (status, message) = match known {
            Permissions::Unknown => (Status::Unknown, t.permissions_unknown(name)),
            Permissions::Current => (Status::Ok, t.permissions_granted().to_owned()),
            Permissions::AtSignIn => (Status::Ok, t.permissions_at_sign_in(name)),
            Permissions::PublishingOnly => (Status::Ok, t.publishing_allowed(name)),
            Permissions::Unrestricted => (Status::Ok, t.unrestricted().to_owned()),
        };
        self.add(Topic::Permissions, status, message);
    }

    fn missing(&mut self, missing: &[(String, Purpose)]) {
        let t = self.t;
        let mut by_purpose: BTreeMap<Purpose, Vec<&str>> = BTreeMap::new();
        for (permission, purpose) in missing {
            by_purpose.entry(*purpose).or_default().push(permission);
        }
        self.check.needs_reconnect |= !self.is_bot;
        for (purpose, names) in by_purpose {
            let (status, effect) = match purpose {
                Purpose::Publishing => (Status::Failed, t.cannot_publish()),
                Purpose::DirectPosts => (Status::Warning, t.cannot_post_directly()),
                Purpose::Media => (Status::Warning, t.cannot_attach()),
                Purpose::Replies => (Status::Warning, t.cannot_reply()),
                Purpose::Figures => (Status::Warning, t.cannot_measure()),
                Purpose::Deleting => (Status::Warning, t.cannot_delete()),
            };
            let names = names.join(", ");
            let message = if self.is_bot {
                t.grant_to_bot(effect, &names)
            } else if self.has_unified_login {
                t.grant_in_configuration(effect, &names)
            } else {
                t.grant_at_sign_in(effect, &names)
            };
            self.add(Topic::Permissions, status, message);
        }
    }

    fn app_mode(&mut self, mode: AppMode) {
        let (t, name) = (self.t, self.name);
        let (status, message) = match mode {
            AppMode::Sandbox => (Status::Warning, t.sandbox(name)),
            AppMode::DraftsOnly => (Status::Ok, t.drafts_only(name)),
            AppMode::NeedsLive => (Status::Unknown, t.needs_live(name)),
            AppMode::NeedsAudit => (Status::Unknown, t.needs_audit(name)),
            AppMode::NeedsProductionAndAudit => (Status::Unknown, t.needs_production_and_audit(name)),
            AppMode::NeedsStandardAccess => (Status::Unknown, t.needs_standard_access(name)),
            AppMode::NeedsCredits => (Status::Unknown, t.needs_credits(name)),
        };
        self.add(Topic::AppMode, status, message);
    }

    fn quota(&mut self, Quota { unit, remaining, limit }: Quota) {
        let t = self.t;
        let amount = limit.map_or_else(|| t.root().language.number(remaining), |limit| t.amount_of(remaining, limit));
        let left = match unit {
            Unit::Posts => t.posts_left(&amount),
            Unit::Videos => t.videos_left(&amount),
            Unit::Requests => t.requests_left(&amount),
        };
        let status = match remaining {
            0 if unit != Unit::Videos => Status::Failed,
            _ if remaining <= limit.unwrap_or(0) / 10 => Status::Warning,
            _ => Status::Ok,
        };
        self.add(Topic::Quota, status, if status == Status::Ok { left } else { t.quota_low(&left) });
    }
}

/// A problem replaces an all-clear. Otherwise both are kept, each on its own line and the worse one first.
fn merged(old: Finding, new: Finding) -> Finding {
    let (worse, other) = if new.status > old.status { (new, old) } else { (old, new) };
    if other.status == Status::Ok && worse.status > Status::Ok {
        return worse;
    }
    Finding {
        topic: worse.topic,
        status: worse.status,
        message: format!("{}\n{}", worse.message, other.message),
        detail: worse.detail.into_iter().chain(other.detail).reduce(|first, second| format!("{first}\n{second}")),
    }
}

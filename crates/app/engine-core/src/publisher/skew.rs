//! A clock that was wrong before the program started never jumps: it shows only beside the clocks of the accounts' servers.

use std::collections::BTreeSet;
use std::time::Duration;

use contract::program::Publishing;
use futures::future::join_all;

use super::team;
use crate::engine::Engine;

/// Clocks that are further apart than this do not tell the same minute.
const APART_S: u64 = 2 * 60;
/// One server may be wrong itself: where there are more, up to so many are asked.
const SERVERS_MAX: usize = 3;
const AGAIN: Duration = Duration::from_secs(60 * 60);
/// Where none answered nothing is sent either, but may be soon.
const AGAIN_UNANSWERED: Duration = Duration::from_secs(30);

#[derive(Debug, Default)]
pub(super) struct Skew {
    /// The uptime from which on servers are asked again.
    due: Duration,
    /// What a person was told, in seconds: if they resumed, they know better.
    told_s: i64,
}

impl Skew {
    /// By how many seconds the clock of this computer is ahead, if that is too much and news.
    pub(super) async fn look(&mut self, engine: &Engine) -> Option<i64> {
        let asked = engine.ports.clock.uptime();
        if asked < self.due || matches!(engine.publishing(), Publishing::Paused { .. }) {
            return None;
        }
        let servers = servers(engine).await.filter(|servers| !servers.is_empty())?;
        let ask = servers.iter().take(SERVERS_MAX).map(|server| engine.ports.networks.clock_ahead_s(server));
        let answers = join_all(ask).await;
        // a machine that slept in between has compared two different moments
        let awake = engine.ports.clock.uptime().saturating_sub(asked) < AGAIN_UNANSWERED;
        self.judge(asked, answers.into_iter().flatten().filter(|_| awake))
    }

    fn judge(&mut self, uptime: Duration, servers_ahead_s: impl IntoIterator<Item = i64>) -> Option<i64> {
        let nearest = servers_ahead_s.into_iter().min_by_key(|ahead| ahead.unsigned_abs());
        self.due = uptime.saturating_add(if nearest.is_some() { AGAIN } else { AGAIN_UNANSWERED });
        let by_s = nearest?.saturating_neg();
        if by_s.unsigned_abs() <= APART_S {
            self.told_s = 0;
        }
        (by_s.abs_diff(self.told_s) > APART_S).then(|| {
            self.told_s = by_s;
            by_s
        })
    }
}

/// Those that this computer publishes to.
async fn servers(engine: &Engine) -> Option<BTreeSet<String>> {
    let here = team::accounts(engine).await;
    let accounts = engine.accounts().await.ok()?.into_values();
    let own =
        accounts.filter(|account| account.can_publish() && here.as_ref().is_none_or(|here| here.contains(&account.id)));
    Some(own.map(|account| account.server).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_server_that_agrees_is_enough_and_the_same_is_told_once() {
        let mut skew = Skew::default();
        let mut judge = |ahead: &[i64]| skew.judge(Duration::ZERO, ahead.iter().copied());
        assert_eq!(judge(&[]), None);
        assert_eq!(judge(&[3_600, -120]), None);
        assert_eq!(judge(&[3_601, 3_600]), Some(-3_600));
        assert_eq!(judge(&[3_610]), None);
        assert_eq!(judge(&[1]), None);
        assert_eq!(judge(&[3_600]), Some(-3_600), "it was right in between");
    }
}

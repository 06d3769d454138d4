//! What every adapter must do, tested with real `sendoff` processes. A network joins with one file and one name below.

mod bluesky;
mod cases;
mod mastodon;
mod x;

use domain::network::Network;
use testkit::{Device, Proxy};

/// A network's test server with one account.
trait Subject {
    /// The path of the request that publishes.
    fn send_path(&self) -> &'static str;
    /// In front of the server. Other tests may share it.
    fn proxy(&self) -> &Proxy;
    /// Connects the account on a device that has a vault. Returns the account's id.
    fn connect(&self, device: &mut Device) -> String;
    /// How many posts on the network contain `words`.
    fn count(&self, words: &str) -> usize;
    /// Ends the sign-in, at the latest for the post that contains `words`.
    fn revoke(&self, words: &str);
    /// Secrets other than the token in the `Authorization` header.
    fn secrets(&self) -> Vec<String>;
}

macro_rules! suite {
    ($($module:ident),+) => {
        const COVERED: &[Network] = &[$($module::NETWORK),+];
        suite!(@each [$($module),+] lost_answer lost_request killed_at_each_step revoked_sign_in rate_limit secrets_stay_in_the_vault);
    };
    (@each $modules:tt $($case:ident)+) => { $(suite!(@case $case $modules);)+ };
    (@case $case:ident [$($module:ident),+]) => {
        mod $case {
            $(#[test]
            fn $module() {
                let Some(subject) = super::$module::start() else { return };
                super::cases::$case(&mut super::cases::Scene::new(super::$module::NETWORK, Box::new(subject)));
            })+
        }
    };
}

suite!(bluesky, mastodon, x);

#[test]
fn every_network_that_publishes_is_covered() {
    assert_eq!(COVERED, Network::PUBLISHED);
}

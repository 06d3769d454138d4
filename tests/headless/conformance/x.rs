use domain::network::Network;
use serde_json::json;
use testkit::x::X;
use testkit::{Device, Proxy};

use super::Subject;
use crate::ada;

pub(super) const NETWORK: Network = Network::X;
const CLIENT_SECRET: &str = "scripted-client-secret";

pub(super) fn start() -> Option<X> {
    let x = X::start();
    x.state().client_secret = Some(CLIENT_SECRET.to_owned());
    Some(x)
}

impl Subject for X {
    fn send_path(&self) -> &'static str {
        "/2/tweets"
    }

    fn proxy(&self) -> &Proxy {
        &self.proxy
    }

    fn connect(&self, device: &mut Device) -> String {
        crate::x::set_up(device, self);
        ada::browser(device, "ada", "");
        ada::connect_from_the_command_line(device, &json!({ "network": "x" }))
    }

    fn count(&self, words: &str) -> usize {
        self.posts_with(words).len()
    }

    fn revoke(&self, _words: &str) {
        self.state().revoke();
    }

    fn secrets(&self) -> Vec<String> {
        let keys = [CLIENT_SECRET, testkit::x::CLIENT_ID].map(str::to_owned);
        self.state().issued.iter().cloned().chain(keys).collect()
    }
}

use domain::network::Network;
use testkit::{BlueskyPerson, Device, Fault, Pds, Proxy};

use super::Subject;
use crate::ada;

pub(super) const NETWORK: Network = Network::Bluesky;

pub(super) struct Bluesky {
    pds: &'static Pds,
    person: BlueskyPerson,
    password: String,
}

pub(super) fn start() -> Option<Bluesky> {
    let (pds, _) = testkit::servers::servers()?;
    let person = BlueskyPerson::new(pds, "ada");
    Some(Bluesky { pds, password: person.app_password("sendoff"), person })
}

impl Subject for Bluesky {
    fn send_path(&self) -> &'static str {
        "/xrpc/com.atproto.repo.putRecord"
    }

    fn proxy(&self) -> &Proxy {
        &self.pds.proxy
    }

    fn connect(&self, device: &mut Device) -> String {
        ada::allow(device, self.pds, &self.pds.url);
        ada::sign_in(device, &self.person, &self.password, None).unwrap()["account"].as_str().unwrap().to_owned()
    }

    fn count(&self, words: &str) -> usize {
        self.person.posts_with(words).len()
    }

    fn revoke(&self, words: &str) {
        self.person.revoke_app_password("sendoff");
        // the server accepts the access token until it expires
        let expired =
            Fault::Instead { status: 401, kind: "application/json", body: r#"{"error":"ExpiredToken"}"#.into() };
        let words = words.to_owned();
        self.pds.proxy.fault(expired, u32::MAX, move |asked| asked.text.contains(&words));
    }

    fn secrets(&self) -> Vec<String> {
        vec![self.password.clone()]
    }
}

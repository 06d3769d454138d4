//! The adapter of all plug-ins, with the one for dev.to.

use domain::network::Network;
use domain::network::descriptor::DeliveryClass;
use serde_json::{Value, json};
use testkit::plugin_services::Service;
use testkit::proxy::Asked;
use testkit::{Device, Proxy};

use super::Subject;
use crate::ada;
use crate::plugin_accounts::article;

pub(super) fn scene() -> Option<super::cases::Scene> {
    testkit::catalogue::built_in_files("devto")?;
    Some(super::cases::Scene::new(Network::parse("plugin:devto").unwrap(), Box::new(Service::start("devto"))))
}

impl Subject for Service {
    fn class(&self, _: Network) -> DeliveryClass {
        DeliveryClass::ReadBack
    }

    fn send_path(&self) -> &'static str {
        "POST /api/articles"
    }

    fn proxy(&self) -> &Proxy {
        &self.proxy
    }

    fn connect(&self, device: &mut Device) -> String {
        ada::also_allow(device, &self.url);
        device.call("install_plugin", json!({ "plugin": "devto" })).unwrap();
        let connected = device.call("connect_plugin", json!({ "plugin": "devto", "fields": self.fields() })).unwrap();
        connected["account"].as_str().unwrap().to_owned()
    }

    fn content(&self, _: &Device, text: &str) -> Value {
        article(text)
    }

    fn count(&self, words: &str) -> usize {
        self.posts().iter().filter(|post| post.to_string().contains(words)).count()
    }

    fn revoke(&self, _words: &str) {
        Service::revoke(self);
    }

    fn secrets(&self) -> Vec<String> {
        Vec::new()
    }

    fn token(&self, _: &Asked) -> String {
        self.fields()["api_key"].as_str().unwrap().to_owned()
    }
}

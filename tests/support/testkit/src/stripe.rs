//! [`fakes::stripe`], with the settings that connect a team server to it.

pub use fakes::stripe::{FAILING_CARD, GOOD_CARD, KEY, PLANS, WEBHOOK_SECRET};

#[derive(Debug)]
pub struct Stripe(fakes::stripe::Stripe);

impl Stripe {
    pub fn start() -> Option<Self> {
        fakes::stripe::Stripe::start().map(Self)
    }

    pub fn settings(&self) -> server::config::Stripe {
        let url = self.url.parse().expect("a URL");
        server::config::Stripe::new(Some(&url), KEY.into(), WEBHOOK_SECRET.into()).expect("valid settings")
    }
}

impl std::ops::Deref for Stripe {
    type Target = fakes::stripe::Stripe;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

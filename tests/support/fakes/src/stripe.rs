//! localstripe, with the additions in `tests/counterparts/stripe/start.py`.

use std::process::Command;

use reqwest::Client;
use serde_json::{Value, json};

use crate::process::Process;
use crate::servers::{installed, source, start_on_any_port};

pub const KEY: &str = "sk_test_for_tests_alone";
pub const WEBHOOK_SECRET: &str = "whsec_for_tests_alone";
pub const GOOD_CARD: &str = "4242424242424242";
/// Stripe accepts it, and declines every charge.
pub const FAILING_CARD: &str = "4000000000000341";

pub const PLANS: &str = r#"
default = "free"

[[plan]]
id = "free"
name = "Free"
description = "For a small team that is getting started."
features = ["assistant"]
limits = { members = 2, accounts = 1, scheduled_posts = 2, storage_mb = 1, automations = 0, ai_requests = 2 }

[[plan]]
id = "paid"
name = "Paid"
description = "Everything, for teams that publish every day."
features = ["assistant", "trends", "automations", "approval_chains", "reports", "single_sign_on", "api", "branding"]
limits = { members = 25, accounts = 50, storage_mb = 20000, automations = 50, ai_requests = 2000 }

[plan.price]
currency = "USD"
monthly = 1200
yearly = 12000
per_seat = true
stripe_monthly = "price_paid_month"
stripe_yearly = "price_paid_year"
"#;

/// It ends with its value.
#[derive(Debug)]
pub struct Stripe {
    pub url: String,
    _process: Process,
}

impl Stripe {
    /// `None` where it isn't installed.
    ///
    /// # Panics
    /// It doesn't start, or is missing in continuous integration.
    pub fn start() -> Option<Self> {
        let mut command = Command::new(installed("stripe-venv/bin/python")?);
        command.arg(source("stripe/start.py"));
        let (process, port) = start_on_any_port(command);
        Some(Self { url: format!("http://127.0.0.1:{port}"), _process: process })
    }

    /// From now on localstripe signs each event and sends it to this server, a second later.
    ///
    /// # Panics
    /// It refuses.
    pub async fn sends_webhooks(&self, client: &Client, origin: &str) {
        let webhook = json!({ "url": format!("{origin}/billing/stripe"), "secret": WEBHOOK_SECRET });
        let request = client.post(format!("{}/_config/webhooks/sendoff", self.url)).json(&webhook);
        assert!(request.send().await.expect("an answer").status().is_success());
    }

    /// The customer acts on a page of Checkout or of the portal. `false` if that page is over.
    ///
    /// # Panics
    /// The page isn't this Stripe's.
    pub async fn submits(&self, client: &Client, page: &str, form: Value) -> bool {
        assert!(page.starts_with(&self.url), "{page}");
        client.post(page).json(&form).send().await.expect("an answer").status().is_success()
    }
}

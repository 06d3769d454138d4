//! The server's part in automations: incoming webhooks, and reports by email.

use domain::id::{DocumentId, OrganisationId, PersonId};
use egress::Request;
use jiff::Timestamp;
use secrecy::SecretString;
use serde::Deserialize;
use serde_json::json;
use uuid::Uuid;

use crate::{Failure, Server, patient};

/// A request to a rule's webhook. Its texts come from outside.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct AutomationEvent {
    pub key: String,
    pub title: String,
    pub text: String,
    pub link: String,
    pub at: Timestamp,
}

#[derive(Deserialize)]
struct Events {
    events: Vec<AutomationEvent>,
    /// Where the next page starts.
    after: Option<i64>,
}

#[derive(Deserialize)]
struct Webhook {
    url: String,
}

/// The server keeps fewer events than these pages hold.
const PAGES_MAX: usize = 40;

impl Server {
    /// Creates a rule's secret URL, in place of an earlier one.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn create_automation_webhook(
        &self,
        access: &SecretString,
        org: OrganisationId,
        rule: DocumentId,
    ) -> Result<String, Failure> {
        let request = Request::put(self.at(&format!("/v1/orgs/{org}/automations/{rule}/webhook")));
        self.answer::<Webhook>(self.send_signed(request, access).await?).map(|webhook| webhook.url)
    }

    /// What a rule's webhook received since this time, oldest first.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn automation_events(
        &self,
        access: &SecretString,
        org: OrganisationId,
        rule: DocumentId,
        since: Timestamp,
    ) -> Result<Vec<AutomationEvent>, Failure> {
        let (mut all, mut after) = (Vec::new(), since.as_millisecond().saturating_sub(1));
        for _ in 0..PAGES_MAX {
            let request = Request::get(self.at(&format!("/v1/orgs/{org}/automations/{rule}/events?after={after}")));
            let page: Events = self.answer(self.send_signed(request, access).await?)?;
            all.extend(page.events);
            let Some(next) = page.after else { break };
            after = next;
        }
        Ok(all)
    }

    /// Emails a PDF, in base64, to members and guests. A repeat with the same `key` sends nothing.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn email_report(
        &self,
        access: &SecretString,
        org: OrganisationId,
        key: Uuid,
        to: &[PersonId],
        pdf: &str,
    ) -> Result<(), Failure> {
        let request = Request::post(self.at(&format!("/v1/orgs/{org}/reports/email")));
        let request = patient(request.json(&json!({ "key": key, "to": to, "pdf": pdf })));
        self.done(&self.send_signed(request, access).await?)
    }
}

//! An organisation's shared inbox.

use domain::id::OrganisationId;
use egress::Request;
use secrecy::{ExposeSecret, SecretString};
use wire::inbox::{InboxPage, InboxPushed, PAGE_BYTES, PullInbox, PushInbox};

use crate::{Failure, Server, TIME_MAX, patient};

impl Server {
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn push_inbox(
        &self,
        access: &SecretString,
        org: OrganisationId,
        push: &PushInbox,
    ) -> Result<InboxPushed, Failure> {
        let request = Request::post(self.at(&format!("/v1/orgs/{org}/inbox"))).json(push);
        self.answer(self.send_signed(patient(request), access).await?)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn pull_inbox(
        &self,
        access: &SecretString,
        org: OrganisationId,
        pull: &PullInbox,
    ) -> Result<InboxPage, Failure> {
        let request = Request::post(self.at(&format!("/v1/orgs/{org}/inbox/pull"))).json(pull);
        let request = request.bearer(access.expose_secret()).redirects(0).max_response_bytes(4 * PAGE_BYTES);
        let request = request.timeout(TIME_MAX.saturating_add(wire::time_for(PAGE_BYTES as u64)));
        self.answer(self.egress.send(request).await?)
    }
}

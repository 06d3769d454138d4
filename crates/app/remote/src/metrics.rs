//! An organisation's shared figures.

use domain::id::{AccountId, OrganisationId};
use egress::Request;
use secrecy::{ExposeSecret, SecretString};
use wire::metrics::{ITEM_BYTES, MetricsPage, MetricsPushed, PAGE_BYTES, PullMetrics, PushMetrics};

use crate::{Failure, Server, TIME_MAX, patient};

const ANSWER_BYTES: usize = 2 * PAGE_BYTES + ITEM_BYTES;

impl Server {
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn push_metrics(
        &self,
        access: &SecretString,
        org: OrganisationId,
        push: &PushMetrics,
    ) -> Result<MetricsPushed, Failure> {
        let request = Request::post(self.at(&format!("/v1/orgs/{org}/metrics"))).json(push);
        self.answer(self.send_signed(patient(request), access).await?)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn pull_metrics(
        &self,
        access: &SecretString,
        org: OrganisationId,
        pull: &PullMetrics,
    ) -> Result<MetricsPage, Failure> {
        let request = Request::post(self.at(&format!("/v1/orgs/{org}/metrics/pull"))).json(pull);
        let request = request.bearer(access.expose_secret()).redirects(0).max_response_bytes(ANSWER_BYTES);
        let request = request.timeout(TIME_MAX.saturating_add(wire::time_for(PAGE_BYTES as u64)));
        self.answer(self.egress.send(request).await?)
    }

    /// Whether this device may collect the account's figures now. False while another one does.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn claim_collection(
        &self,
        access: &SecretString,
        org: OrganisationId,
        account: AccountId,
    ) -> Result<bool, Failure> {
        let url = self.at(&format!("/v1/orgs/{org}/metrics/collectors/{account}"));
        match self.done(&self.send_signed(Request::new(egress::Method::PUT, url), access).await?) {
            Err(Failure::Refused { status: 409, .. }) => Ok(false),
            done => done.map(|()| true),
        }
    }
}

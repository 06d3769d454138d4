//! The sync API.

use domain::id::{OrganisationId, PersonId, PostId};
use egress::{Request, Response};
use jiff::Timestamp;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use uuid::Uuid;
use wire::newest::Newest;
use wire::pull::{Pull, PullReply};
use wire::push::{Push, PushReply};
use wire::quarantine::Quarantine;
use wire::written::Line;

use crate::{Failure, PAGE_MAX, Server, TIME_MAX, patient};

/// What somebody had not sent when their membership ended.
#[derive(Debug, Clone, Deserialize)]
pub struct Unsent {
    pub id: Uuid,
    pub person: PersonId,
    pub received_at: Timestamp,
    /// `None` if the server cannot read it any more.
    pub upload: Option<Quarantine>,
}

impl Server {
    /// # Errors
    /// [`Failure`]; after [`Failure::Unreachable`] nobody knows whether it arrived: the same again is safe.
    #[boxed::boxed]
    pub async fn push(&self, access: &SecretString, org: OrganisationId, push: &Push) -> Result<PushReply, Failure> {
        self.synced(self.exchange(access, org, "push", push).await?)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn pull(&self, access: &SecretString, org: OrganisationId, pull: &Pull) -> Result<PullReply, Failure> {
        self.synced(self.exchange(access, org, "pull", pull).await?)
    }

    /// What was written last, for a profile that has nothing yet.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn newest(&self, access: &SecretString, org: OrganisationId) -> Result<Newest, Failure> {
        self.synced(self.read(access, org, "newest").await?)
    }

    /// Who wrote what into a post, the oldest first.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn written(
        &self,
        access: &SecretString,
        org: OrganisationId,
        post: PostId,
    ) -> Result<Vec<Line>, Failure> {
        self.synced(self.read(access, org, &format!("posts/{post}/written")).await?)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn quarantine(
        &self,
        access: &SecretString,
        org: OrganisationId,
        upload: &Quarantine,
    ) -> Result<(), Failure> {
        self.in_sync(&self.exchange(access, org, "quarantine", upload).await?)
    }

    /// What is kept for those who manage members, oldest first: the next behind `after`, and none behind the last.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn unsent(
        &self,
        access: &SecretString,
        org: OrganisationId,
        after: Option<Uuid>,
    ) -> Result<Vec<Unsent>, Failure> {
        let behind = after.map(|after| format!("?after={after}")).unwrap_or_default();
        self.synced(self.read(access, org, &format!("quarantine{behind}")).await?)
    }

    async fn read(&self, access: &SecretString, org: OrganisationId, what: &str) -> Result<Response, Failure> {
        let request = Request::get(self.at(&format!("/v1/orgs/{org}/{what}"))).timeout(TIME_MAX);
        self.ask(access, request).await
    }

    async fn exchange(
        &self,
        access: &SecretString,
        org: OrganisationId,
        what: &str,
        body: &impl Serialize,
    ) -> Result<Response, Failure> {
        let request = Request::post(self.at(&format!("/v1/orgs/{org}/{what}"))).json(body);
        let request = request.header(wire::pull::VERSION_HEADER, wire::MUTATION_VERSION.to_string());
        self.ask(access, patient(request)).await
    }

    async fn ask(&self, access: &SecretString, request: Request) -> Result<Response, Failure> {
        let request = self.authorized(request, access).redirects(0).max_response_bytes(PAGE_MAX);
        Ok(self.egress.send(request).await?)
    }
}

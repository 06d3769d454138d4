//! The link to the phone pages. The server makes it, because an organisation can have its own domain.

use contract::ApiError;
use contract::phone::{GetPhoneLink, PhoneLink};

use crate::dispatch::{Call, Handle};

impl Handle<GetPhoneLink> for Call {
    async fn handle(&self, _: GetPhoneLink) -> Result<PhoneLink, ApiError> {
        let team = self.engine.require_team()?;
        team.link.request("GET", &format!("/v1/orgs/{}/phone-link", team.organisation), None).await
    }
}

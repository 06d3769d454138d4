//! The custom domain, the email sender and client links. The team server stores and checks everything.

use contract::ApiError;
use contract::white_label::{
    ClientLink, ClientLinkCreated, CreateClientLink, GetWhiteLabel, ListClientLinks, RevokeClientLink, SaveWhiteLabel,
    WhiteLabel,
};
use serde_json::json;

use crate::dispatch::{Call, Handle};

impl Handle<GetWhiteLabel> for Call {
    async fn handle(&self, _: GetWhiteLabel) -> Result<WhiteLabel, ApiError> {
        self.engine.organisation_request("GET", "/white-label", None).await
    }
}

impl Handle<SaveWhiteLabel> for Call {
    async fn handle(&self, command: SaveWhiteLabel) -> Result<WhiteLabel, ApiError> {
        self.engine.organisation_request("PATCH", "/white-label", Some(json!(command))).await
    }
}

impl Handle<ListClientLinks> for Call {
    async fn handle(&self, _: ListClientLinks) -> Result<Vec<ClientLink>, ApiError> {
        self.first_page("/client-links").await
    }
}

impl Handle<CreateClientLink> for Call {
    async fn handle(&self, mut command: CreateClientLink) -> Result<ClientLinkCreated, ApiError> {
        command.time_zone.get_or_insert_with(|| self.engine.zone());
        self.engine.organisation_request("POST", "/client-links", Some(json!(command))).await
    }
}

impl Handle<RevokeClientLink> for Call {
    async fn handle(&self, command: RevokeClientLink) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", &format!("/client-links/{}", command.id), None).await
    }
}

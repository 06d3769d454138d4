//! The custom domain, the email sender and client links. The team server stores and checks everything.

use contract::ApiError;
use contract::white_label::{
    ClientLink, ClientLinkCreated, CreateClientLink, GetWhiteLabel, ListClientLinks, RevokeClientLink, SaveWhiteLabel,
    WhiteLabel,
};
use engine_core::dispatch::{Call, handler};
use serde_json::json;

#[handler]
async fn get_white_label(call: &Call, _: GetWhiteLabel) -> Result<WhiteLabel, ApiError> {
    call.engine.organisation_request("GET", "/white-label", None).await
}

#[handler]
async fn save_white_label(call: &Call, command: SaveWhiteLabel) -> Result<WhiteLabel, ApiError> {
    call.engine.organisation_request("PATCH", "/white-label", Some(json!(command))).await
}

#[handler]
async fn list_client_links(call: &Call, _: ListClientLinks) -> Result<Vec<ClientLink>, ApiError> {
    call.first_page("/client-links").await
}

#[handler]
async fn create_client_link(call: &Call, mut command: CreateClientLink) -> Result<ClientLinkCreated, ApiError> {
    command.time_zone.get_or_insert_with(|| call.engine.zone());
    call.engine.organisation_request("POST", "/client-links", Some(json!(command))).await
}

#[handler]
async fn revoke_client_link(call: &Call, command: RevokeClientLink) -> Result<(), ApiError> {
    call.engine.organisation_request("DELETE", &format!("/client-links/{}", command.id), None).await
}

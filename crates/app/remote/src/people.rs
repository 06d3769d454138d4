//! The person who is signed in, and their devices.

use domain::id::PersonId;
use egress::Request;
use secrecy::SecretString;
use serde::Deserialize;
use serde_json::json;
use uuid::Uuid;

use crate::{Failure, Server};

/// Who is signed in.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct Me {
    pub id: PersonId,
    pub email: Option<String>,
    pub display_name: String,
}

/// Times are milliseconds since 1970.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct Device {
    pub id: Uuid,
    pub name: String,
    pub enrolled_at: i64,
    pub last_seen_at: i64,
    /// The one that asks.
    pub current: bool,
}

#[derive(Deserialize)]
struct Devices {
    devices: Vec<Device>,
}

#[derive(Deserialize)]
struct AccountPage {
    path: String,
}

impl Server {
    /// Where the person looks after their account in the browser: good once, for a minute.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn account_page(&self, access: &SecretString) -> Result<String, Failure> {
        self.page(access, "/v1/me/account-page").await
    }

    /// Where the person proves their second factor in the browser, after [`Failure::FactorNeeded`]: good once, for a minute.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn factor_page(&self, access: &SecretString) -> Result<String, Failure> {
        self.page(access, "/v1/me/factor-page").await
    }

    async fn page(&self, access: &SecretString, ticket: &str) -> Result<String, Failure> {
        let request = Request::post(self.at(ticket)).json(&json!({}));
        let page: AccountPage = self.answer(self.send_signed(request, access).await?)?;
        // nothing but a path of this very server is opened
        if !page.path.starts_with("/account/") {
            return Err(Failure::BadAnswer { detail: "the page of the account lies elsewhere".to_owned() });
        }
        Ok(self.at(&page.path))
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn me(&self, access: &SecretString) -> Result<Me, Failure> {
        self.answer(self.send_signed(Request::get(self.at("/v1/me")), access).await?)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn devices(&self, access: &SecretString) -> Result<Vec<Device>, Failure> {
        let response = self.send_signed(Request::get(self.at("/v1/devices")), access).await?;
        self.answer::<Devices>(response).map(|list| list.devices)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn rename_device(&self, access: &SecretString, device: Uuid, name: &str) -> Result<(), Failure> {
        let request = Request::new(egress::Method::PATCH, self.at(&format!("/v1/devices/{device}")));
        self.done(&self.send_signed(request.json(&json!({ "name": name })), access).await?)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn revoke_device(&self, access: &SecretString, device: Uuid) -> Result<(), Failure> {
        let request = Request::delete(self.at(&format!("/v1/devices/{device}")));
        self.done(&self.send_signed(request, access).await?)
    }
}

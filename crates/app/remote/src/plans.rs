//! An organisation's plan, usage and billing.

use domain::id::OrganisationId;
use domain::plan::{Billing, Interval, Meter, Plan};
use egress::Request;
use secrecy::SecretString;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{Failure, Server};

#[derive(Deserialize)]
struct List<T> {
    data: Vec<T>,
}

#[derive(Deserialize)]
struct Changed {
    checkout_url: Option<String>,
}

#[derive(Deserialize)]
struct Portal {
    url: String,
}

impl Server {
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn plans(&self, access: &SecretString) -> Result<Vec<Plan>, Failure> {
        let response = self.send_signed(Request::get(self.at("/plans")), access).await?;
        self.answer::<List<Plan>>(response).map(|list| list.data)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn billing(&self, access: &SecretString, org: OrganisationId) -> Result<Billing, Failure> {
        self.answer(self.send_signed(Request::get(self.at(&format!("/organizations/{org}/plan"))), access).await?)
    }

    /// Limits that this build doesn't know are left out.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn usage(&self, access: &SecretString, org: OrganisationId) -> Result<Vec<Meter>, Failure> {
        let request = Request::get(self.at(&format!("/organizations/{org}/usage")));
        let list = self.answer::<List<Value>>(self.send_signed(request, access).await?)?;
        Ok(list.data.into_iter().filter_map(|meter| serde_json::from_value(meter).ok()).collect())
    }

    /// Returns the URL of Checkout if the plan has to be paid for first.
    ///
    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn change_plan(
        &self,
        access: &SecretString,
        org: OrganisationId,
        plan: &str,
        interval: Interval,
    ) -> Result<Option<String>, Failure> {
        let request = Request::put(self.at(&format!("/organizations/{org}/plan")));
        let request = request.json(&json!({ "plan_id": plan, "interval": interval }));
        self.answer::<Changed>(self.send_signed(request, access).await?).map(|changed| changed.checkout_url)
    }

    /// # Errors
    /// [`Failure`].
    #[boxed::boxed]
    pub async fn billing_portal(&self, access: &SecretString, org: OrganisationId) -> Result<String, Failure> {
        let request = Request::post(self.at(&format!("/organizations/{org}/billing-portal")));
        self.answer::<Portal>(self.send_signed(request, access).await?).map(|portal| portal.url)
    }
}

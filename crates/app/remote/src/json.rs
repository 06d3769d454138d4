//! Routes that take and return plain JSON, whose types the caller knows.

use egress::{Method, Request};
use secrecy::{ExposeSecret as _, SecretString};
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::{Failure, PAGE_MAX, Server, patient};

impl Server {
    /// Calls a route with an access token, or without one. An empty reply is read as `null`.
    ///
    /// # Errors
    /// [`Failure`].
    pub async fn json<T: DeserializeOwned>(
        &self,
        access: Option<&SecretString>,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> Result<T, Failure> {
        let unreadable = |error: &dyn std::fmt::Display| Failure::BadAnswer { detail: error.to_string() };
        let method: Method = method.parse().map_err(|error| unreadable(&error))?;
        let mut request = Request::new(method, self.at(path)).redirects(0).max_response_bytes(PAGE_MAX);
        if let Some(access) = access {
            request = request.bearer(access.expose_secret());
        }
        if let Some(body) = body {
            request = request.json(body);
        }
        let response = self.egress.send(patient(request)).await?;
        self.succeeded(&response)?;
        let body = if response.body.is_empty() { b"null".as_slice() } else { response.body.as_slice() };
        serde_json::from_slice(body).map_err(|error| unreadable(&error))
    }
}

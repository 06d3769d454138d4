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
        serde_json::from_slice(&self.json_bytes(access, method, path, body).await?).map_err(unreadable)
    }

    #[boxed::boxed]
    async fn json_bytes(
        &self,
        access: Option<&SecretString>,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Vec<u8>, Failure> {
        let method: Method = method.parse().map_err(unreadable)?;
        let mut request = Request::new(method, self.at(path)).redirects(0).max_response_bytes(PAGE_MAX);
        if let Some(access) = access {
            request = request.bearer(access.expose_secret());
        }
        if let Some(body) = body {
            request = request.json(body);
        }
        let response = self.egress.send(patient(request)).await?;
        self.succeeded(&response)?;
        Ok(if response.body.is_empty() { b"null".to_vec() } else { response.body })
    }
}

fn unreadable(error: impl std::fmt::Display) -> Failure {
    Failure::BadAnswer { detail: error.to_string() }
}

//! Runs the token requests of the `oauth2` crate through the guard.
//!
//! That crate's errors drop the status and headers, and its parse errors carry the raw body, which can hold tokens. So they never
//! leave this module: a caller gets the [`Response`] instead, whose `Debug` shows no body.

use std::pin::Pin;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use oauth2::{AsyncHttpClient, ErrorResponse, HttpRequest, HttpResponse, RequestTokenError};
use url::form_urlencoded;

use crate::{Egress, EgressError, Request, Response};

pub(crate) const NOT_BUILT: EgressError = EgressError::BadRequest { reason: "the token request cannot be built" };

/// The HTTP client for one token request.
#[derive(Debug)]
pub struct TokenCall {
    egress: Egress,
    timeout: Duration,
    answer: Mutex<Option<Response>>,
}

#[derive(Debug)]
pub enum TokenError {
    NoAnswer(EgressError),
    /// A refusal, or a success without usable tokens.
    Answer(Box<Response>),
}

impl TokenCall {
    #[must_use]
    pub fn new(egress: &Egress, timeout: Duration) -> TokenCall {
        TokenCall { egress: egress.clone(), timeout, answer: Mutex::default() }
    }

    /// Converts the result of `request_async(&call)`.
    ///
    /// # Errors
    /// See [`TokenError`].
    pub fn finish<T, E: ErrorResponse>(
        &self,
        result: Result<T, RequestTokenError<EgressError, E>>,
    ) -> Result<T, TokenError> {
        let answer = self.answer.lock().unwrap_or_else(PoisonError::into_inner).take();
        result.map_err(|error| match (error, answer) {
            (RequestTokenError::Request(error), _) => TokenError::NoAnswer(error),
            (_, Some(response)) => TokenError::Answer(Box::new(response)),
            (_, None) => TokenError::NoAnswer(NOT_BUILT),
        })
    }

    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, EgressError> {
        let response = send(&self.egress, self.timeout, request).await?;
        // without headers, so that JSON under another content type is accepted too
        let mut plain = HttpResponse::new(response.body.clone());
        if !response.is_success() {
            *plain.status_mut() = oauth2::http::StatusCode::BAD_REQUEST;
        }
        *self.answer.lock().unwrap_or_else(PoisonError::into_inner) = Some(response);
        Ok(plain)
    }
}

pub(crate) async fn send(egress: &Egress, timeout: Duration, request: HttpRequest) -> Result<Response, EgressError> {
    // RFC 6749 section 3.2 treats an empty parameter as absent, so a caller omits `client_id` by leaving it empty
    let form = form_urlencoded::parse(request.body()).filter(|(name, value)| name != "client_id" || !value.is_empty());
    let mut guarded = Request::post(request.uri().to_string()).form(form);
    for (name, value) in request.headers() {
        guarded = guarded.header(name, value.to_str().unwrap_or_default());
    }
    // codes and refresh tokens work once: don't risk one on a pooled connection that the server has closed
    egress.send(guarded.timeout(timeout).fresh_connection()).await
}

impl<'c> AsyncHttpClient<'c> for TokenCall {
    type Error = EgressError;
    type Future = Pin<Box<dyn Future<Output = Result<HttpResponse, EgressError>> + Send + 'c>>;

    fn call(&'c self, request: HttpRequest) -> Self::Future {
        Box::pin(self.send(request))
    }
}

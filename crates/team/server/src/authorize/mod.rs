//! Signing in, in the browser: OAuth 2.0 with authorization code and PKCE, for the desktop as a native client (RFC 8252).
//!
//! A sign-in is a *flow*: begun by `/authorize`, tied to the browser by a cookie, finished once by a password, a mailed code
//! or an identity provider. It ignores a [`browser_session`], so nothing is ever silently confirmed.

pub(crate) mod browser_session;
pub(crate) mod challenge;
pub(crate) mod cookie;
pub(crate) mod flow;
pub(crate) mod id_token;
pub(crate) mod oidc;
pub(crate) mod pages;
pub(crate) mod register;
pub mod request;
pub(crate) mod reset;
pub(crate) mod sign_in;

/// The paths that these types have in 0.2.0.
pub mod provider {
    pub use crate::sso::login::ProviderAnswer;
    pub use crate::sso::sign_in::ConfirmForm;
}

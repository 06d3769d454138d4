//! How a browser comes back to the program: by its link scheme, or by a listener that lives for one sign-in.

use std::time::Duration;

use contract::accounts::ComeBack;
use contract::{ApiError, Code};
use domain::job::plus;
use tokio::task::AbortHandle;

use super::loopback::Listener;
use crate::blocking::spawn;
use crate::deep_link::Return;
use crate::engine::Engine;
use crate::errors::internal;

/// A browser sign-in that takes longer is given up; the loopback listener lives no longer either.
pub(crate) const PATIENCE_S: i64 = 5 * 60;

/// A way back that is open, and the secret that opens it.
#[derive(Debug)]
pub struct WayBack {
    /// The address that the browser is sent to.
    pub redirect: String,
    /// 256 random bits: the `state` of the request.
    pub secret: String,
    listener: Option<Listener>,
}

impl WayBack {
    /// `scheme`: the address of the program's own scheme.
    pub async fn open(engine: &Engine, come_back: ComeBack, scheme: &str) -> Result<Self, ApiError> {
        let secret = engine.random_text()?;
        let (redirect, listener) = match come_back {
            ComeBack::DeepLink => (scheme.to_owned(), None),
            ComeBack::Loopback => {
                let listener = Listener::bind(0).await.map_err(|error| internal(&error))?;
                (listener.redirect(), Some(listener))
            }
        };
        Ok(Self { redirect, secret, listener })
    }

    /// A listener on the port that the user's own app is registered with.
    pub async fn open_at(engine: &Engine, port: u16, is_localhost: bool) -> Result<Self, ApiError> {
        let mut bound = Listener::bind(port).await;
        for _ in 0..10 {
            if bound.is_ok() {
                break;
            }
            // the listener of a sign-in that was just cancelled takes a moment to close
            engine.ports.clock.sleep(Duration::from_millis(50)).await;
            bound = Listener::bind(port).await;
        }
        let listener = bound.map_err(|error| {
            let sentence = format!(
                "Another program is using port {port}. Close it, or save your keys with another port and register that callback URL."
            );
            ApiError::new(Code::PortInUse, sentence).with_detail(error.to_string())
        })?;
        let listener = if is_localhost { listener.named_localhost() } else { listener };
        Ok(Self { redirect: listener.redirect(), secret: engine.random_text()?, listener: Some(listener) })
    }

    /// A listener on a free port, for a service that prescribes the path.
    pub async fn open_at_path(engine: &Engine, path: &'static str) -> Result<Self, ApiError> {
        let listener = Listener::bind(0).await.map_err(|error| internal(&error))?.at_path(path);
        Ok(Self { redirect: listener.redirect(), secret: engine.random_text()?, listener: Some(listener) })
    }

    /// A listener at `localhost` whose path ends with the secret, for a service that returns no `state`.
    pub async fn open_at_secret_path(engine: &Engine) -> Result<Self, ApiError> {
        let listener = Listener::bind(0).await.map_err(|error| internal(&error))?;
        let listener = listener.named_localhost().with_secret_in_path();
        let secret = engine.random_text()?;
        Ok(Self { redirect: format!("{}/{secret}", listener.redirect()), secret, listener: Some(listener) })
    }

    /// Listens, if this way needs it, and does `finish` with what comes back.
    pub fn listen<F>(
        &mut self,
        engine: &Engine,
        finish: impl FnOnce(Return) -> F + Send + 'static,
    ) -> Option<AbortHandle>
    where
        F: Future<Output = ()> + Send + 'static,
    {
        let t = engine.texts().connect;
        let listener = self.listener.take()?;
        let (clock, secret) = (std::sync::Arc::clone(&engine.ports.clock), self.secret.clone());
        let serve = async move {
            let back = tokio::select! {
                () = clock.sleep(Duration::from_secs(PATIENCE_S.unsigned_abs())) => return,
                back = listener.one_return(&secret, t) => back,
            };
            finish(back).await;
        };
        Some(spawn(serve).abort_handle())
    }
}

impl Engine {
    /// When a sign-in that begins now is given up.
    pub fn sign_in_ends(&self) -> jiff::Timestamp {
        plus(self.now(), PATIENCE_S)
    }

    /// Sends the system's browser somewhere. One that does not open is no end: the window shows the address too.
    pub fn browse(&self, url: &url::Url) {
        if let Err(error) = self.ports.opener.open(url.as_str()) {
            tracing::warn!(error, "the browser could not be opened");
        }
    }
}

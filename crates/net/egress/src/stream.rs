//! An answer that is read piece by piece, for downloads that don't fit in memory and for progress reports.

use std::fmt;
use std::time::Duration;

use bytes::Bytes;

use crate::error::EgressError;
use crate::failure;
use crate::target::Target;

/// An answer of any status whose body is still arriving. Dropping it closes the connection. The caller limits its size.
pub struct ByteStream {
    pub(crate) response: reqwest::Response,
    pub(crate) target: Target,
    pub(crate) idle_max: Duration,
}

impl ByteStream {
    #[must_use]
    pub fn status(&self) -> u16 {
        self.response.status().as_u16()
    }

    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.response.headers().get(name).and_then(|value| value.to_str().ok())
    }

    /// The next piece of the body; `None` at its end.
    ///
    /// # Errors
    /// The connection failed, or nothing came within the request's timeout.
    #[boxed::boxed]
    pub async fn next(&mut self) -> Result<Option<Bytes>, EgressError> {
        match tokio::time::timeout(self.idle_max, self.response.chunk()).await {
            Ok(chunk) => chunk.map_err(|error| failure::in_response(&error, &self.target)),
            Err(_) => Err(EgressError::Timeout { host: self.target.host.clone(), sent: true }),
        }
    }
}

impl fmt::Debug for ByteStream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ByteStream").field("host", &self.target.host).finish_non_exhaustive()
    }
}

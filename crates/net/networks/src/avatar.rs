//! Downloads a profile picture from the URL that a network names.

use egress::Egress;
use jiff::Timestamp;
use url::Url;

use crate::error::{CallError, Detail};
use crate::fetch::{Fetched, Get, Validators, fetch};
use crate::page::read_file;
use crate::server::Server;

/// Mastodon's limit for an uploaded picture, the largest of the networks.
const BYTES_MAX: usize = 8 * 1024 * 1024;

/// The request carries no login. An exception for a private network applies only to `home`, the account's own server.
pub(crate) async fn download(
    egress: &Egress,
    home: &Server,
    url: Option<&str>,
    now: Timestamp,
) -> Result<Option<Vec<u8>>, CallError> {
    let Some(url) = url.filter(|url| !url.is_empty()) else { return Ok(None) };
    // the cause is dropped because it can quote the URL, which holds the bot's token on Telegram
    let failed = || CallError::NoAnswer { detail: Detail::new("the picture could not be downloaded", &[]) };
    if !Url::parse(url).is_ok_and(|url| home.owns(&url)) {
        return read_file(egress, url, BYTES_MAX).await.map(Some).map_err(|_| failed());
    }
    let get = Get { url, accept: "image/*", known: &Validators::default(), contact: "", max_bytes: BYTES_MAX, now };
    match fetch(egress, get).await {
        Ok(Fetched::Document { body, .. }) => Ok(Some(body)),
        Ok(Fetched::Unchanged) | Err(_) => Err(failed()),
    }
}

//! The user's own S3 bucket, for backups and for the files that Instagram and Threads download. Objects stay private: they are read by a signed URL.

use std::time::Duration;

use egress::{Egress, Request, Upload};
use rusty_s3::{Credentials, S3Action as _, UrlStyle};
use secrecy::{ExposeSecret as _, SecretString};

use crate::error::{CallError, Detail};
use crate::wire;

/// Enough to upload a large video, and for the network to fetch it.
const SIGNED_FOR: Duration = Duration::from_secs(60 * 60);

#[derive(Debug, Clone)]
pub struct Bucket {
    /// Such as `https://s3.eu-central-1.amazonaws.com`.
    pub endpoint: String,
    pub region: String,
    pub name: String,
    pub key_id: String,
    pub secret: SecretString,
}

#[derive(Debug, Clone, Copy)]
pub enum Action<'a> {
    Put {
        bytes: &'a Upload,
        mime: &'a str,
    },
    /// Downloads a small object by its signed URL, as a network would.
    Get,
    Delete,
    /// Asks for the headers of this unsigned URL, without the bucket's keys.
    CheckPublic(&'a str),
    /// Downloads an object of up to this many bytes.
    Download(usize),
    /// One [`Page`] of the objects whose names begin with the given name.
    List {
        token: Option<&'a str>,
    },
}

/// A response of `ListObjectsV2`.
#[derive(Debug, PartialEq, Eq)]
pub struct Page {
    /// Names and sizes.
    pub objects: Vec<(String, u64)>,
    /// The token of the next page.
    pub next: Option<String>,
}

impl Page {
    /// `None` unless it is a complete listing: a captive portal's page must not look like an empty bucket.
    #[must_use]
    pub fn parse(xml: &str) -> Option<Self> {
        let (xml, _) = xml.split_once("</ListBucketResult>")?;
        let object = |entry| Some((element(entry, "Key")?, element(entry, "Size")?.parse().ok()?));
        let objects = xml.split("<Contents>").skip(1).map(object).collect::<Option<_>>()?;
        let has_more = element(xml, "IsTruncated").is_some_and(|value| value == "true");
        Some(Self { objects, next: if has_more { Some(element(xml, "NextContinuationToken")?) } else { None } })
    }
}

fn element(xml: &str, name: &str) -> Option<String> {
    let text = xml.split_once(&format!("<{name}>"))?.1.split_once('<')?.0;
    Some(text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"))
}

/// Returns the signed URL at which the object can be read. It allows nothing else, but don't log it.
///
/// # Errors
/// The bucket can't be reached, or refuses.
#[boxed::boxed]
pub async fn run(egress: &Egress, bucket: &Bucket, object: &str, action: Action<'_>) -> Result<String, CallError> {
    Ok(send(egress, bucket, object, action).await?.0)
}

/// As [`run`], but returns the response's body.
///
/// # Errors
/// The bucket can't be reached, or refuses.
#[boxed::boxed]
pub async fn fetch(egress: &Egress, bucket: &Bucket, object: &str, action: Action<'_>) -> Result<Vec<u8>, CallError> {
    Ok(send(egress, bucket, object, action).await?.1)
}

async fn send(
    egress: &Egress,
    bucket: &Bucket,
    object: &str,
    action: Action<'_>,
) -> Result<(String, Vec<u8>), CallError> {
    let secrets = [bucket.secret.expose_secret(), &bucket.key_id];
    let refused = |status, text: &str| CallError::Refused { status, detail: Detail::new(text, &secrets) };
    let endpoint = bucket.endpoint.parse().ok();
    let s3 = endpoint
        .and_then(|url| rusty_s3::Bucket::new(url, UrlStyle::Path, bucket.name.clone(), bucket.region.clone()).ok());
    let s3 = s3.ok_or_else(|| refused(400, "The endpoint isn't a URL."))?;
    let keys = Credentials::new(&bucket.key_id, bucket.secret.expose_secret());
    let url = s3.get_object(Some(&keys), object).sign(SIGNED_FOR);
    let request = match action {
        Action::Put { bytes, mime } => {
            let request = Request::put(s3.put_object(Some(&keys), object).sign(SIGNED_FOR));
            request.body(mime, bytes.clone()).timeout(wire::upload_timeout(bytes.len()))
        }
        Action::Download(most) => Request::get(&url).max_response_bytes(most).timeout(wire::upload_timeout(most)),
        Action::List { token } => {
            // a listing is a GET of the bucket itself
            let mut list = s3.get_object(Some(&keys), "");
            list.query_mut().insert("list-type", "2");
            list.query_mut().insert("prefix", object);
            if let Some(token) = token {
                list.query_mut().insert("continuation-token", token);
            }
            Request::get(list.sign(SIGNED_FOR)).timeout(Duration::from_secs(30))
        }
        Action::Get => Request::get(&url),
        Action::CheckPublic(url) => Request::head(url),
        Action::Delete => Request::delete(s3.delete_object(Some(&keys), object).sign(SIGNED_FOR)),
    };
    let response = egress.send(request).await?;
    if response.is_success() {
        return Ok((url.into(), response.body));
    }
    // only the error's code is kept: the rest of the XML repeats the signed request
    let code = element(&response.text(), "Code").unwrap_or_default();
    match response.status {
        status @ 300..=499 => Err(refused(
            status,
            &format!("The bucket answered {status} {code}. Check its endpoint, region, name and keys."),
        )),
        status => {
            Err(CallError::NoAnswer { detail: Detail::new(&format!("The bucket answered {status} {code}."), &secrets) })
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listing_is_read_whole_or_not_at_all() {
        let xml = "<ListBucketResult><KeyCount>1</KeyCount><IsTruncated>true</IsTruncated><Contents><Key>a/b</Key>\
            <Size>7</Size></Contents><NextContinuationToken>x&amp;y</NextContinuationToken></ListBucketResult>";
        assert_eq!(Page::parse(xml), Some(Page { objects: vec![("a/b".into(), 7)], next: Some("x&y".into()) }));
        for end in 0..xml.len() {
            assert_eq!(Page::parse(xml.get(..end).unwrap()), None);
        }
    }
}

//! A person in front of a browser, scripted: walks through the consent pages of the real servers.

use std::collections::BTreeMap;

use fakes::browser::{Visitor, walk};
use networks::Callback;
use url::Url;

use crate::people::{PASSWORD, secret};

/// Signs in on the server's own page and allows what is asked. Returns the URL that leads back to the program.
pub async fn consent(authorize_url: &Url, name: &str) -> Url {
    walk(authorize_url, &Visitor { name: name.into(), password: PASSWORD.into(), declines: false }).await.unwrap()
}

pub async fn decline(authorize_url: &Url, name: &str) -> Url {
    walk(authorize_url, &Visitor { name: name.into(), password: PASSWORD.into(), declines: true }).await.unwrap()
}

/// What the listener on the loopback address makes of the request.
pub fn callback(back: &Url) -> Callback {
    let mut query: BTreeMap<String, String> = back.query_pairs().into_owned().collect();
    Callback {
        code: query.remove("code").map(|code| secret(&code)),
        state: query.remove("state").unwrap_or_default(),
        iss: query.remove("iss"),
        error: query.remove("error"),
    }
}

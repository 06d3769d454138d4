//! A subscription's URL and login. Whoever has the URL can read the calendar, so both stay in this computer's vault.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::dates::ImportCalendar;
use contract::{ApiError, Code};
use domain::document::Typed;
use domain::document::event_calendar::EventCalendar;
use domain::id::{AccountId, DocumentId};
use engine_core::engine::Engine;
use engine_core::errors::{storage, vault};
use engine_core::feed::FeedFailure;
use engine_core::vault::VaultError;
use jiff::Timestamp;
use networks::fetch::{FetchError, Fetched, Get, Validators, fetch_authorized};
use percent_encoding::percent_decode_str;
use serde::{Deserialize, Serialize};
use url::Url;
use zeroize::Zeroizing;

pub(super) const CHECKS: &str = "calendar_checks";
const FIELD_BYTES_MAX: usize = 4_000;

/// This computer's last attempt to read a subscription.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Check {
    pub slot: AccountId,
    pub at: Timestamp,
    pub read_at: Option<Timestamp>,
    pub problem: Option<String>,
    /// The titles of the events whose dates couldn't be read at `read_at`.
    #[serde(default)]
    pub unreadable: Vec<String>,
}

pub(super) async fn checks(engine: &Engine) -> Result<BTreeMap<DocumentId, Check>, ApiError> {
    Ok(engine.setting(CHECKS).await?.unwrap_or_default())
}

/// The row of the credential table. It depends on the persona, so a colleague's edit can't send the events to another one.
pub(super) fn slot(calendar: &Typed<EventCalendar>) -> AccountId {
    let persona = calendar.text.persona.map(|id| id.to_string()).unwrap_or_default();
    AccountId::new(DocumentId::of(&format!("calendar_url/{persona}"), calendar.id.uuid()).uuid())
}

pub(super) async fn sealed(
    engine: &Engine,
    calendar: &Typed<EventCalendar>,
) -> Result<Option<store::Credential>, ApiError> {
    let row = engine.keeper().store.credential(slot(calendar)).await.map_err(storage)?;
    Ok(row.filter(|_| calendar.text.subscribed))
}

pub(super) struct Subscription {
    pub url: Url,
    /// The header's value. Empty without a login.
    authorization: Zeroizing<String>,
}

impl Subscription {
    pub fn typed(engine: &Engine, request: &ImportCalendar) -> Result<Self, ApiError> {
        let bad = || ApiError::new(Code::BadRequest, dates::texts(engine.texts().language).dates.bad_url());
        let typed = request.url.trim();
        let (scheme, rest) = typed.split_once("://").unwrap_or(("https", typed));
        let is_short = [typed, &request.username, &request.password].iter().all(|text| text.len() <= FIELD_BYTES_MAX);
        let scheme = match scheme.to_ascii_lowercase().as_str() {
            "http" if is_short => "http",
            "https" | "webcal" | "webcals" if is_short => "https",
            _ => return Err(bad()),
        };
        let mut url = Url::parse(&format!("{scheme}://{rest}")).map_err(|_| bad())?;
        let either = |given: &str, in_url: &str| match given {
            "" => percent_decode_str(in_url).decode_utf8_lossy().into_owned(),
            given => given.to_owned(),
        };
        let (username, password) = (
            either(request.username.trim(), url.username()),
            either(&request.password, url.password().unwrap_or_default()),
        );
        let login = Zeroizing::new(format!("{username}:{password}"));
        url.set_username("").and(url.set_password(None)).map_err(|()| bad())?;
        let authorization =
            if *login == ":" { String::new() } else { format!("Basic {}", BASE64.encode(login.as_bytes())) };
        Ok(Self { url, authorization: Zeroizing::new(authorization) })
    }

    pub async fn stored(engine: &Engine, calendar: &Typed<EventCalendar>) -> Result<Self, ApiError> {
        let t = dates::texts(engine.texts().language).dates;
        let missing = || ApiError::new(Code::BadRequest, t.no_url());
        let row = sealed(engine, calendar).await?.ok_or_else(missing)?;
        let plain = engine.keeper().vault.open(row.account, &row.sealed).map_err(|error| match error {
            VaultError::DoesNotOpen(_) => missing(),
            _ => ApiError::new(Code::VaultLocked, t.vault_locked()),
        })?;
        let (url, authorization) =
            std::str::from_utf8(&plain).ok().and_then(|text| text.split_once('\n')).ok_or_else(missing)?;
        // a colleague may have moved it to another server
        let url =
            Url::parse(url).ok().filter(|url| url.host_str() == Some(&calendar.text.source)).ok_or_else(missing)?;
        Ok(Self { url, authorization: Zeroizing::new(authorization.to_owned()) })
    }

    pub async fn store(&self, engine: &Engine, calendar: &Typed<EventCalendar>) -> Result<(), ApiError> {
        let (keeper, account) = (engine.keeper(), slot(calendar));
        let plain = Zeroizing::new(format!("{}\n{}", self.url, *self.authorization));
        let sealed = keeper.vault.seal(account, plain.as_bytes()).map_err(vault)?;
        let row = store::Credential { account, sealed, key_version: 1, updated_at: keeper.now() };
        keeper.store.put_credential(&row).await.map_err(storage)
    }

    /// An error is in the user's language, and names only the server.
    pub async fn download(&self, engine: &Engine) -> Result<Vec<u8>, ApiError> {
        let (language, known) = (engine.texts().language, Validators::default());
        let t = dates::texts(language).dates;
        let (url, accept, max_bytes) = (self.url.as_str(), "text/calendar, */*;q=0.5", dates::ical::BYTES_MAX);
        let get = Get { url, accept, known: &known, contact: "", max_bytes, now: engine.now() };
        let fetched = match engine.ports.networks.egress().filter(|_| !self.authorization.is_empty()) {
            Some(egress) => fetch_authorized(egress, get, Some(self.authorization.as_str())).await,
            None => engine.ports.networks.fetch(get).await,
        };
        match fetched {
            Ok(Fetched::Document { body, .. }) => Ok(body),
            Ok(Fetched::Unchanged) => Err(ApiError::new(Code::BadAnswer, t.damaged())),
            Err(FetchError::TooLarge { .. }) => Err(ApiError::new(Code::BadAnswer, t.too_large())),
            Err(FetchError::Forbidden(_)) => Err(ApiError::new(Code::WrongCredentials, t.refused())),
            Err(error) => {
                let code =
                    if matches!(error, FetchError::Blocked(_)) { Code::AddressNotAllowed } else { Code::Unreachable };
                Err(ApiError::new(code, FeedFailure::Fetch(error).sentence(language)))
            }
        }
    }
}

//! Single sign-on with an organisation's own identity providers.
//!
//! Any owner can add a provider, so the server trusts it only within that organisation (ADR 95): identities are stored per
//! organisation, an email address never selects an account, and a session that a provider starts reaches nothing else.

mod admission;
mod claims;
pub(crate) mod domains;
mod github;
mod guard;
mod identities;
mod link;
pub(crate) mod login;
mod members;
mod owners;
mod pages;
mod personas;
mod policy;
mod providers;
mod report;
mod requirements;
mod roles;
mod server_providers;
pub(crate) mod sign_in;
mod sign_in_policy;
mod source;
mod stored;

use std::time::Duration;

use domain::admin::Action;
use domain::id::{OrganisationId, PersonId};
use domain::team::Role;
use domain::witness::Witnessed;
use egress::{Egress, EgressError};

pub(crate) use admission::lesser;
pub(crate) use claims::Identity;
pub use guard::confined_to;
pub(crate) use guard::{carry_to_code, carry_to_session, confined, guard};
pub(crate) use identities::{address_removed_since, erased_at, invitable_addresses, remember_erased, remember_former};
pub(crate) use members::{Account, rename};
pub(crate) use owners::{may_erase_owner, push};
pub(crate) use personas::check_personas;
pub(crate) use requirements::admitted;
pub use requirements::{admit, must_use};
pub(crate) use roles::{member_record, provision};
pub use stored::has_provider;
pub(crate) use stored::secret_place;

use crate::app::App;
use crate::cache::{self, Cache};
use crate::config::Config;
use crate::database::{Migration, Tx, migration};
use crate::error::Error;
use crate::handler::routes;
use crate::id::SessionId;
use crate::organisations::refused;
use crate::policy::Policy;
use crate::router::Row;
use crate::witness;

pub const MIGRATIONS: &[Migration] = &[
    migration!(11_001, "single_sign_on"),
    migration!(15_001, "sso_admission"),
    migration!(20_004, "identity"),
    migration!(21_001, "persona_mappings"),
    migration!(21_002, "agent_tokens"),
];

/// How long another replica may take to notice a change of what an organisation requires.
const POLICY_CACHED: Duration = Duration::from_secs(3);
/// For a request that makes several calls to a provider.
const PROVIDER_TIME: Duration = Duration::from_secs(45);

/// What the handlers of single sign-on share.
#[derive(Debug)]
pub(crate) struct Shared {
    egress: Egress,
    /// A session's confinement never changes.
    sessions: cache::Loading<SessionId, Option<guard::Confinement>>,
    required: cache::Loading<OrganisationId, requirements::Requirements>,
    providers: server_providers::Providers,
}

impl Shared {
    pub(crate) fn new(config: &Config) -> Result<Self, EgressError> {
        Ok(Self {
            egress: Egress::new(config.outbound.policy_with(config.sso_allow.clone()))?,
            providers: server_providers::Providers::new(config)?,
            sessions: Cache::new(cache::capacity(100_000)),
            required: Cache::new(cache::capacity(100_000).time_to_live(POLICY_CACHED)),
        })
    }
}

pub fn rows() -> Vec<Row> {
    use Policy::{Browser, Signed};
    let patient = |policy, routes| Row { time_max: Some(PROVIDER_TIME), ..Row::new(policy, routes) };
    vec![
        Row::new(Signed, routes!(providers::list_identity_providers, providers::add_identity_provider)),
        Row::new(Signed, routes!(providers::change_identity_provider, providers::remove_identity_provider)),
        patient(Signed, routes!(link::start_provider_sign_in)),
        Row::new(Signed, routes!(policy::read_single_sign_on, policy::change_single_sign_on)),
        Row::new(Signed, routes!(sign_in_policy::read_sign_in_policy, sign_in_policy::change_sign_in_policy)),
        Row::new(Signed, routes!(domains::add_domain)),
        Row::new(Signed, routes!(domains::remove_domain)),
        Row::new(Signed, routes!(domains::verify_domain)),
        Row::new(Browser, routes!(sign_in::sso_page, sign_in::find_sso)),
        patient(Browser, routes!(sign_in::begin_sso)),
        Row::new(Browser, routes!(sign_in::sso_link_page)),
        patient(Browser, routes!(sign_in::begin)),
        patient(Browser, routes!(login::callback)),
        Row::new(Browser, routes!(sign_in::finish)),
        patient(Browser, routes!(login::sso_callback)),
        patient(Browser, routes!(link::enter_provider, link::confirm_link)),
    ]
}

/// Lets only an owner pass. The audit log records other members' attempts under the name `what`.
pub(crate) async fn owner(app: &App, org: OrganisationId, person: PersonId, what: &str) -> Result<(), Error> {
    let member = app.ledger.member(org, person).await.map_err(|fault| refused(&fault))?;
    if member.role == Role::Owner { Ok(()) } else { Err(witness::denied(app, org, person, what).await) }
}

/// Writes a change of settings to the audit log, in the transaction that makes it.
pub(crate) async fn record(
    tx: &mut Tx,
    app: &App,
    org: OrganisationId,
    person: PersonId,
    action: Action,
    name: &str,
) -> Result<(), Error> {
    witness::put(tx, app, org, person, &Witnessed::Administered { action, name: name.to_owned() }).await?;
    app.witnessed.notify_one();
    Ok(())
}

/// A stored time, as RFC 3339.
pub(crate) fn time(millis: i64) -> String {
    jiff::Timestamp::from_millisecond(millis).unwrap_or_default().to_string()
}

/// All providers of an organisation return here. The path keeps one organisation's provider from passing for another's.
fn redirect_uri(app: &App, org: OrganisationId) -> String {
    format!("{}/sso/{org}/callback", app.origin())
}

/// What the audit log calls a denied request for these routes.
const DENIED: &str = "single_sign_on";

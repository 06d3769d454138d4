//! Who joins an organisation through a provider, and as what. No I/O: `members` gathers the facts and acts on the decision.
//!
//! An email address can keep somebody out or lower their role, but it never selects an account (ADR 114).

use domain::id::PersonId;
use domain::sso::{ProviderSettings, UNNAMED};
use domain::team::{Personas, Role};
use uuid::Uuid;

use super::claims::{Identity, tenant_claim};

/// An invitation that is still open.
pub(super) struct Invitation {
    pub id: Uuid,
    pub email: String,
    pub role: Role,
    pub personas: Personas,
    pub anyone_with_link: bool,
    pub by: PersonId,
    pub at: i64,
}

/// What the organisation knows about an identity.
#[derive(Default)]
pub(super) struct Facts {
    /// Its address is in one of the organisation's verified domains.
    pub in_verified_domain: bool,
    /// Whether its own account is an active member. `None` if it has no account, or never was a member.
    pub active: Option<bool>,
    /// An active member with another account shares an address or an ID with it.
    pub twin: Option<Twin>,
    /// When its own account, or one that shares an address or an ID with it, last left or was removed.
    pub removed_at: Option<i64>,
    /// There is a present or former member with whom it can't be compared.
    pub ambiguous: bool,
    pub invitations: Vec<Invitation>,
}

#[derive(Clone, Copy)]
pub(super) enum Twin {
    WithPassword,
    WithoutPassword,
}

pub(super) enum Decision<'a> {
    Member,
    Join(Role, Personas),
    Accept(&'a Invitation),
    /// They may sign in, which following an invitation's link takes, but they don't join. Holds what they are told.
    Outside(&'static str),
}

const REMOVED: &str = "You were removed from this organisation, or left it. You need a new invitation to come back.";
const AMBIGUOUS: &str = "The provider's claims don't tell you apart from a present or former member, because an email address \
                         is missing or the provider's registration changed. You need an invitation to join.";
const OPEN_THE_LINK: &str = "To join the organisation, sign in and then open the link in your invitation.";
const ASK_FOR_A_LINK: &str =
    "Your provider doesn't verify your email address, so ask for an invitation that works for anyone with the link.";

/// Applies the provider's restrictions. They hold at every sign-in, not only the first.
pub(super) fn restrict(
    settings: &ProviderSettings,
    identity: &Identity,
    in_verified_domain: bool,
) -> Result<(), String> {
    if !settings.tenants.is_empty() && identity.tenant.as_ref().is_none_or(|tenant| !settings.tenants.contains(tenant))
    {
        let (claim, tenants) = tenant_claim(settings);
        return Err(format!(
            "Your account isn't in one of the {tenants} that may sign in to this organisation (claim {claim})."
        ));
    }
    let why =
        identity.unverified.as_deref().or((!in_verified_domain).then_some("Your address is from another domain."));
    match why.filter(|_| settings.verified_domains_only) {
        Some(why) => Err(format!(
            "This organisation admits only verified email addresses from its verified domains. {why} An owner can also turn off “Only verified domains”."
        )),
        None => Ok(()),
    }
}

/// The role that the provider's settings give. A claim that couldn't be read never gives the default role.
fn mapped_role(settings: &ProviderSettings, identity: &Identity) -> Result<Role, String> {
    let role = match &identity.groups {
        _ if settings.role_mappings.is_empty() => settings.default_role,
        Ok(groups) => settings.role_for(groups),
        Err(why) => {
            return Err(format!(
                "Your role depends on the claim {}, which couldn't be read. {why}",
                settings.role_claim
            ));
        }
    };
    role.ok_or_else(|| {
        "You don't have a role in this organisation. Ask an owner to check the provider's role mappings.".to_owned()
    })
}

/// The role that allows nothing beyond the other, if one does.
fn lesser(one: Role, other: Role) -> Option<Role> {
    let within = |low, high| {
        low == high || low == Role::Viewer || high == Role::Owner || high == Role::Administrator && low != Role::Owner
    };
    within(one, other).then_some(one).or(within(other, one).then_some(other))
}

/// Decides one sign-in. The error is what the person is told.
pub(super) fn decide<'a>(
    settings: &ProviderSettings,
    identity: &Identity,
    facts: &'a Facts,
) -> Result<Decision<'a>, String> {
    restrict(settings, identity, facts.in_verified_domain)?;
    if facts.active == Some(true) {
        return Ok(Decision::Member);
    }
    if let Some(why) = identity.unread.as_ref().filter(|_| identity.email.is_none() || identity.name == UNNAMED) {
        return Err(format!("Your name or email address couldn't be read. {why}"));
    }
    if let Some(twin) = facts.twin {
        let way = match twin {
            Twin::WithPassword => "sign in with your password, then link your account in Team, under Single sign-on",
            Twin::WithoutPassword => {
                "the provider now knows you by a new ID. On a computer where you're still signed in, link your account \
                 in Team, under Single sign-on. Or ask an owner to remove the old member and invite you"
            }
        };
        return Err(format!(
            "A member of this organisation already has an account with your email address or ID. If that's you, {way}."
        ));
    }

    let was_member = facts.active == Some(false);
    let uninvited = match (was_member || facts.removed_at.is_some(), facts.ambiguous) {
        (true, _) => Err(REMOVED.to_owned()),
        (_, true) => Err(AMBIGUOUS.to_owned()),
        _ => mapped_role(settings, identity),
    };
    let valid = || facts.invitations.iter().filter(|one| facts.removed_at.is_none_or(|removed| one.at > removed));
    let Some(invitation) = identity.addresses().find_map(|address| valid().find(|one| one.email == address)) else {
        let may_have_link = identity.addresses().next().is_none() && valid().any(|one| one.anyone_with_link);
        return match uninvited {
            Ok(role) => Ok(Decision::Join(role, Personas::All)),
            Err(_) if was_member => Ok(Decision::Outside(REMOVED)),
            Err(_) if may_have_link => Ok(Decision::Outside(OPEN_THE_LINK)),
            Err(why) => Err(why),
        };
    };

    let proven = identity.verified_email() == Some(invitation.email.as_str());
    // anybody could claim an unverified address, so its invitation only narrows what they would get without it
    let narrowed = uninvited.ok().and_then(|role| lesser(role, invitation.role));
    // a provider's word alone never makes an owner
    if (proven || narrowed == Some(invitation.role)) && invitation.role != Role::Owner {
        return Ok(Decision::Accept(invitation));
    }
    match (&identity.unread, narrowed) {
        _ if proven || invitation.anyone_with_link => Ok(Decision::Outside(OPEN_THE_LINK)),
        (Some(why), _) => Err(format!("Your email address couldn't be checked against your invitation. {why}")),
        (None, Some(role)) => Ok(Decision::Join(role, invitation.personas.clone())),
        (None, None) if was_member => Ok(Decision::Outside(ASK_FOR_A_LINK)),
        (None, None) => Err(ASK_FOR_A_LINK.to_owned()),
    }
}

//! Writes through the ledger, and turns its rejections into problems.

use std::borrow::Cow;

use domain::id::OrganisationId;
use domain::publishing_service::option_key;
use domain::record::ReadSet;
use domain::reject::Field;
use domain::{Context, Mutation, Reject, Step, WorkingSet};
use wire::push::{Answer, Envelope, Push};

use crate::access::{Caller, last_owner, step_up};
use crate::base::ledgers::{personas, records};
use crate::base::{App, Code, Error, Result, id, refused, witness};

/// How often a rule may ask for more records.
const ROUNDS_MAX: usize = 64;

/// A rejection by the rules, or any other failure.
#[derive(Debug)]
pub(crate) enum Failure {
    Rejected(Box<Reject>),
    Other(Error),
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self::Other(error)
    }
}

impl From<Failure> for Error {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Rejected(reject) => problem(&reject),
            Failure::Other(error) => error,
        }
    }
}

impl Failure {
    /// Someone else changed the record between our read and our write.
    pub(super) fn is_stale(&self) -> bool {
        matches!(self, Self::Rejected(reject) if matches!(**reject, Reject::Stale { .. } | Reject::NotAsRead))
    }
}

/// Applies mutations in the caller's name. The ledger judges each on its own, so several are tried on a copy first: a request
/// that is invalid changes nothing.
pub(crate) async fn apply(
    app: &App,
    caller: &Caller,
    org: OrganisationId,
    mutations: &[Mutation],
) -> Result<(), Failure> {
    if mutations.is_empty() {
        return Ok(());
    }
    let owned = with_default_owners(app, caller, org, mutations).await?;
    let mutations: &[Mutation] = &owned;
    let proved = is_proved(app, caller, mutations).await?;
    if mutations.len() > 1 {
        rehearse(app, caller, org, mutations).await?;
    }
    // like an invitation, each request is a client of its own
    let fresh = || id::fresh(&*app.clock).map_err(Error::from);
    let mut push = Push { client: fresh()?, epoch: None, base: None, mutations: Vec::new() };
    for (n, mutation) in (1..).zip(mutations) {
        let sealed = Envelope::seal(n, fresh()?, app.clock.now(), mutation);
        push.mutations.push(sealed.map_err(|error| Error::internal("mutation", &error))?);
    }
    let reply = last_owner::push(app, org, caller.person(), push, proved).await;
    let reply = reply.map_err(|fault| match fault {
        wire::Fault::TooLarge { .. } => Code::TooLarge.into(),
        other => refused(&other),
    })?;
    for outcome in reply.results {
        match outcome.answer {
            Answer::Applied { .. } => {}
            Answer::RetryLater => return Err(Error::from(Code::Busy).into()),
            Answer::Rejected { detail, .. } => {
                let reject = serde_json::from_value(detail).map_err(|error| Error::internal("rejection", &error))?;
                return Err(Failure::Rejected(reject));
            }
        }
    }
    Ok(())
}

/// The rules give a limited member's items to their personas.
async fn with_default_owners<'a>(
    app: &App,
    caller: &Caller,
    org: OrganisationId,
    mutations: &'a [Mutation],
) -> Result<Cow<'a, [Mutation]>> {
    if !mutations.iter().any(Mutation::lacks_owner) || !app.ledger.member(org, caller.person()).await?.holds_all() {
        return Ok(Cow::Borrowed(mutations));
    }
    let personas = personas(app, org).await?;
    Ok(Cow::Owned(mutations.iter().map(|one| one.clone().with_default_owner(&personas)).collect()))
}

/// Whether the caller has just confirmed their second factor, for the mutations that ask for it.
async fn is_proved(app: &App, caller: &Caller, mutations: &[Mutation]) -> Result<bool> {
    if !mutations.iter().any(|one| matches!(one, Mutation::ChangeRole { .. } | Mutation::DeleteChain { .. })) {
        return Ok(false);
    }
    match step_up::fresh(app, &caller.signed).await {
        Err(error) if error.code == Code::FactorNeeded => Ok(false),
        other => other.map(|()| true),
    }
}

/// Runs the rules without writing anything.
async fn rehearse(app: &App, caller: &Caller, org: OrganisationId, mutations: &[Mutation]) -> Result<(), Failure> {
    let context = Context::team(org, caller.person(), app.clock.now());
    let mut set = WorkingSet::default();
    for mutation in mutations {
        let mut rounds = 0..ROUNDS_MAX;
        let decided = loop {
            rounds.next().ok_or(Error::from(Code::Busy))?;
            match domain::apply(&context, &set, mutation) {
                Step::Done(decided) => break decided,
                Step::Need(keys) => load(app, org, &mut set, keys).await?,
            }
        };
        match decided {
            Ok(writes) => set.overlay(&writes),
            Err(Reject::NotPermitted) => {
                return Err(witness::denied(app, org, caller.person(), mutation.name()).await.into());
            }
            Err(reject) => return Err(Failure::Rejected(Box::new(reject))),
        }
    }
    Ok(())
}

async fn load(app: &App, org: OrganisationId, set: &mut WorkingSet, keys: ReadSet) -> Result<()> {
    let keys: Vec<_> = keys.into_iter().filter(|key| set.get(*key).is_none()).collect();
    let found = records(app, org, &keys).await?;
    keys.into_iter().for_each(|key| set.load(key, None));
    found.into_iter().for_each(|record| set.load(record.key(), Some(record)));
    Ok(())
}

pub(super) fn problem(reject: &Reject) -> Error {
    let error = |code| Error::with(code, sentence(&network_texts::reject_message(reject)));
    let invalid = |field: &str| error(Code::Malformed).at(field);
    match reject {
        Reject::NotFound | Reject::NotMember => Code::NotFound.into(),
        Reject::NotPermitted | Reject::OwnRole | Reject::NotYours | Reject::NotAsked | Reject::OwnWork => {
            error(Code::Forbidden)
        }
        Reject::AccountOutOfReach { .. } => error(Code::Forbidden).at("platform_identity_ids"),
        Reject::LabelAsked => error(Code::Forbidden).at("labels"),
        Reject::Plan { refusal } => (**refusal).clone().into(),
        Reject::FactorNeeded => Code::FactorNeeded.into(),
        Reject::Empty { field } | Reject::TooLong { field, .. } => match name_of(*field) {
            Some(name) => invalid(name),
            None => error(Code::Malformed),
        },
        Reject::Repeated { .. } | Reject::AccountUnavailable { .. } | Reject::NoAccounts => {
            invalid("platform_identity_ids")
        }
        Reject::BreaksRules { account, part, .. } => {
            let sentence = format!(
                "{} (Platform identity {account}, part {}.)",
                sentence(&network_texts::reject_message(reject)),
                part + 1
            );
            Error::field(if *part == 0 { "text" } else { "thread" }, sentence)
        }
        // 409 and not 422, as 0.2.0 answered
        Reject::BadOption { violation, .. } if violation.network.option(option_key(violation)).is_some() => {
            error(Code::Conflict).at(format!("options.{}.{}", violation.network, option_key(violation)))
        }
        Reject::MediaMissing => invalid("media"),
        Reject::Schedule { .. } | Reject::InThePast | Reject::OutsideDays { .. } => invalid("scheduled_at"),
        Reject::OtherAccount => invalid("credentials"),
        Reject::NotSignedOff => Error::with(Code::Conflict, "This content hasn't been submitted. Publish it first."),
        _ => error(Code::Conflict),
    }
}

/// The request field behind one of the rules' fields.
const fn name_of(field: Field) -> Option<&'static str> {
    Some(match field {
        Field::Name => "name",
        Field::Title => "title",
        Field::Text => "text",
        Field::Accounts => "platform_identity_ids",
        Field::Parts | Field::Wait => "thread",
        Field::Images | Field::AltText => "media",
        Field::ContentWarning => "content_warning",
        Field::Tags | Field::Tag => "labels",
        Field::Grace => "grace_period_seconds",
        Field::Note => "note",
        Field::Steps | Field::Approvers | Field::Quorum => "steps",
        _ => return None,
    })
}

fn sentence(text: &str) -> String {
    let mut letters = text.trim_end_matches('.').chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).chain(['.']).collect()
}

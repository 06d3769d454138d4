//! Who did what, for those who may know.

use axum::extract::State;
use domain::Mutation;
use domain::id::OrganisationId;
use domain::team::Permission;
use domain::witness::{Topic, Witnessed};
use serde::Deserialize;
use uuid::Uuid;
use wire::audit::{Line, Page};

use super::refused;
use crate::app::App;
use crate::error::{Error, Problem};
use crate::extract::{Path, Query};
use crate::policy::Signed;
use crate::{factor, witness};

/// Lines of the log that one request looks at: where a filter leaves most out, an answer may be empty and go on.
const LOOKED_MAX: usize = 5_000;
/// Without a filter: those without a topic are few.
const LOOKED: usize = 4 * Page::LINES_MAX;
/// So many lines in a row from before a time end the list: a clock that was set back mixes only neighbours.
const OLDER_MAX: usize = 100;

/// What to list.
#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
pub struct Asked {
    /// Lines before this number; absent: the newest.
    before: Option<u64>,
    /// `access`, `approval`, `publishing` or `content`; absent: all of them.
    #[param(value_type = Option<String>)]
    topic: Option<Topic>,
    /// What this person did; absent: everybody.
    person: Option<Uuid>,
    /// Milliseconds since 1970: from then on.
    since: Option<i64>,
    /// Milliseconds since 1970: before that.
    until: Option<i64>,
    /// It is for a copy, which is written down.
    export: bool,
}

/// Lists who did what, newest first.
#[utoipa::path(get, path = "/v1/orgs/{org}/audit", tag = "organisations", params(("org" = Uuid, Path), Asked), responses(
    (status = 200, body = Page),
    (status = 403, body = Problem), (status = 404, body = Problem),
))]
pub(crate) async fn read(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
    Query(asked): Query<Asked>,
) -> Result<axum::Json<Page>, Error> {
    let member = app.ledger.member(org, signed.person).await.map_err(|fault| refused(&fault))?;
    let organisation = app.ledger.organisation(org).await.map_err(|fault| refused(&fault))?;
    if !member.role.permits(Permission::Audit, &organisation.roles) {
        return Err(witness::denied(&app, org, signed.person, "read_audit").await);
    }
    let newest = asked.before.is_none() && asked.person.is_none() && asked.until.is_none();
    if asked.export && asked.before.is_none() {
        // once for each copy, and not for each page of it
        factor::fresh(&app, &signed).await?;
        witness::note(&app, org, signed.person, &Witnessed::AuditExported).await?;
    } else if !newest {
        // whoever reads on, or day by day, has a copy in the end, whatever they say that it is for
        factor::lately(&app, &signed).await?;
    }
    let filters = asked.topic.is_some() || asked.person.is_some() || asked.until.is_some();
    let looked = if filters { LOOKED_MAX } else { LOOKED };
    let rows = app.ledger.lines(org, asked.before, looked).await.map_err(|fault| refused(&fault))?;
    let (mut lines, mut last, mut older) = (Vec::new(), None, 0);
    for row in rows {
        let at = row.at.as_millisecond();
        last = Some(row.seq);
        if asked.since.is_some_and(|since| at < since) {
            older += 1;
            if older == OLDER_MAX {
                last = None;
                break;
            }
            continue;
        }
        older = 0;
        if asked.until.is_some_and(|until| at >= until) || asked.person.is_some_and(|who| who != row.actor.uuid()) {
            continue;
        }
        // a line of a newer server says nothing to this one
        let mutation: Option<Mutation> = serde_json::from_str(&row.body).ok();
        let line = mutation.and_then(|mutation| Line::of(row.seq, row.at, row.actor, row.chain, &mutation));
        lines.extend(line.filter(|line| asked.topic.is_none_or(|topic| topic == line.topic)));
        if lines.len() >= Page::LINES_MAX {
            break;
        }
    }
    Ok(axum::Json(Page { lines, before: last.filter(|last| *last > 1) }))
}

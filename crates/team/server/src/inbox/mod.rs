//! The shared inbox. It is stored beside the ledger, and filtered by the member's rights on every pull (ADR 128).

pub(crate) mod index;
pub(crate) mod labels;
mod pull;
pub(crate) mod push;
pub(crate) mod thread;

use std::collections::BTreeSet;

use domain::id::{AccountId, ConversationId, OrganisationId, PersonId, PostId};
use domain::inbox::Rights;
use domain::{Record, Scope};
use uuid::Uuid;
use wire::Fault;
use wire::hash::Kind;
use wire::inbox::PAGE_BYTES;

use crate::app::App;
use crate::database::{Migration, Tx, migration};
use crate::handler::routes;
use crate::organisations::compressed;
use crate::policy::Policy;
use crate::router::Row;

pub const MIGRATIONS: &[Migration] = &[migration!(18_001, "inbox")];

const PERSONAS_MAX: usize = 100_000;

pub fn rows() -> Vec<Row> {
    vec![
        Row { body_max: 2 * PAGE_BYTES, ..Row::new(Policy::Signed, routes!(push::push_inbox)) },
        Row::new(Policy::Signed, compressed(routes!(pull::pull_inbox))),
    ]
}

pub(crate) async fn rights(app: &App, org: OrganisationId, person: PersonId) -> Result<Rights, Fault> {
    let (member, roles) = (app.ledger.member(org, person).await?, app.ledger.organisation(org).await?.roles);
    let mut personas = Vec::new();
    if !member.holds_all() {
        let mut tx = app.ledger.store().read(org).await?;
        let keys = tx.newest(&[Scope::Organisation], &[Kind::Persona as u8], PERSONAS_MAX).await?;
        for row in tx.rows(&keys).await? {
            if let Record::Persona(persona) = row.record()? {
                personas.push(persona);
            }
        }
    }
    Ok(Rights::of(&member, &roles, &personas))
}

/// The account that a conversation belongs to, if it is stored.
async fn account_of(tx: &mut Tx, org: OrganisationId, subject: Uuid) -> Result<Option<AccountId>, sqlx::Error> {
    let sql = "SELECT account_id FROM inbox_item WHERE organisation_id = $1 AND subject_id = $2 LIMIT 1";
    let row: Option<(Uuid,)> = tx.fetch_optional(sql, &[&org.uuid(), &subject]).await?;
    Ok(row.map(|(account,)| AccountId::new(account)))
}

/// Who may see what they have open. Presence names a conversation in the place of a post.
pub(crate) async fn seeing(
    app: &App,
    org: OrganisationId,
    asked: &BTreeSet<(PersonId, PostId)>,
) -> Result<BTreeSet<(PersonId, PostId)>, Fault> {
    let mut seeing = app.ledger.seeing(org, asked).await?;
    for (person, open) in asked - &seeing {
        let account = async { account_of(&mut app.database.read_in(org).await?, org, open.uuid()).await };
        let Some(account) = account.await.map_err(|_| Fault::Unavailable { retry_after_s: 5 })? else { continue };
        let conversation = Some(ConversationId::new(open.uuid()));
        if rights(app, org, person).await.is_ok_and(|rights| rights.sees(account, conversation)) {
            seeing.insert((person, open));
        }
    }
    Ok(seeing)
}

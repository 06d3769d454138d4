//! Whether the session of a request still lives. Every request asks the database, so that a revocation counts at once on every replica;
//! those that come while it answers ask together next, as writes share a commit. Nothing is cached.

use std::sync::{Arc, LazyLock};
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};
use uuid::Uuid;

use crate::clock::Clock;
use crate::database::Database;
use crate::database::statement::Param;
use crate::error::{Code, Error};
use crate::policy::Signed;

/// Sessions of one question. Its text is always the same, so that it is prepared once.
const AT_ONCE: usize = 32;
/// A connection that went silent must not keep everybody out.
const PATIENCE: Duration = Duration::from_secs(10);

static LIVING: LazyLock<String> = LazyLock::new(|| {
    let places: Vec<String> = (2..).take(AT_ONCE).map(|place| format!("${place}")).collect();
    format!(
        "SELECT id, person_id, device_id FROM session WHERE expires_at > $1 AND ended_at IS NULL AND id IN ({}) \
         AND (SELECT revoked_at IS NULL FROM device WHERE device.id = session.device_id) \
         AND (SELECT disabled_at IS NULL FROM person WHERE person.id = session.person_id)",
        places.join(", ")
    )
});

type Question = (Signed, oneshot::Sender<Result<bool, Error>>);

#[derive(Debug)]
pub(crate) struct Living(mpsc::Sender<Question>);

impl Living {
    /// Answers until it is dropped.
    pub(crate) fn start(database: Database, clock: Arc<dyn Clock>) -> Self {
        let (asks, mut asked) = mpsc::channel::<Question>(8 * AT_ONCE);
        tokio::spawn(async move {
            let mut questions = Vec::new();
            while asked.recv_many(&mut questions, AT_ONCE).await > 0 {
                let found = tokio::time::timeout(PATIENCE, among(&database, &questions, clock.millis())).await;
                let found = found.unwrap_or_else(|_| Err(Code::Busy.into()));
                for (signed, answer) in questions.drain(..) {
                    let row = (signed.session.uuid(), signed.person.uuid(), signed.device.uuid());
                    // whoever asked has gone if this fails
                    let _ = answer.send(found.as_ref().map(|rows| rows.contains(&row)).map_err(Error::clone));
                }
            }
        });
        Self(asks)
    }

    /// Whether the session, its device and its person are still what they were when the token was made.
    pub(crate) async fn has(&self, signed: Signed) -> Result<bool, Error> {
        let (answer, answered) = oneshot::channel();
        self.0.send((signed, answer)).await.map_err(|_| Code::Busy)?;
        answered.await.map_err(|_| Code::Busy)?
    }
}

async fn among(database: &Database, questions: &[Question], now_ms: i64) -> Result<Vec<(Uuid, Uuid, Uuid)>, Error> {
    let sessions: [_; AT_ONCE] = std::array::from_fn(|at| questions.get(at).map(|(signed, _)| signed.session.uuid()));
    let mut params: Vec<&dyn Param> = vec![&now_ms];
    params.extend(sessions.iter().map(|id| id as &dyn Param));
    Ok(database.fetch_all(LIVING.as_str(), &params).await?)
}

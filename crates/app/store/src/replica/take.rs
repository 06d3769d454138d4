use std::collections::{BTreeMap, BTreeSet};

use domain::{Key, Mutation, Record, Reject, Step, WorkingSet, WriteSet};
use jiff::Timestamp;
use sea_orm::{ConnectionTrait, DatabaseConnection, DatabaseTransaction, QueryResult, Statement};
use uuid::Uuid;

use super::displaced::Claims;
use super::pending;
use super::replay::replay;
use super::{Replica, shadow, signed, statement};
use crate::error::StoreError;
use crate::mutate;
use crate::store::Store;
use crate::table::many::{execute_all, upsert};
use crate::table::{self, from_json, to_json};
use crate::time::micros;

/// Everything that a pull brought, from all its pages.
#[derive(Debug, Clone, Default)]
pub struct Pulled {
    /// In the server's order; of a record the last one counts.
    pub rows: Vec<PulledRow>,
    /// Records that left a scope; one that is in another scope by now stays.
    pub exits: Vec<Exit>,
    /// Scopes that the member no longer holds, as text.
    pub dropped: Vec<String>,
    /// Everything that is not among `rows` goes: the server told all that there is.
    pub whole: bool,
    /// What became of pending changes.
    pub answers: Vec<Answer>,
    /// The number of the last change that the server has decided on.
    pub last_n: u64,
    /// Which history it is of.
    pub epoch: Uuid,
    /// Where the next pull begins.
    pub cursor: String,
}

impl Pulled {
    /// Whether taking it would change nothing of what `replica` stands for.
    pub fn tells_nothing(&self, replica: &Replica) -> bool {
        let Self { rows, exits, dropped, whole, answers, last_n, epoch, cursor } = self;
        let empty = rows.is_empty() && exits.is_empty() && dropped.is_empty() && answers.is_empty() && !whole;
        empty && *last_n <= replica.last_n && replica.epoch == Some(*epoch) && replica.cursor.as_ref() == Some(cursor)
    }
}

#[derive(Debug, Clone)]
pub struct PulledRow {
    pub record: Record,
    pub scope: String,
    pub row_seq: u64,
    /// Of the exact bytes that came.
    pub hash: Vec<u8>,
    /// What it adds to the sum of its scope, modulo 2^128.
    pub sum: u128,
}

#[derive(Debug, Clone)]
pub struct Exit {
    pub scope: String,
    pub key: Key,
    pub row_seq: u64,
}

/// What the server decided about one change.
#[derive(Debug, Clone)]
pub struct Answer {
    pub mid: Uuid,
    /// Under which number it was done, or the refusal as JSON.
    pub decided: Result<u64, String>,
}

/// What is known of a record that the server has told.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfirmedRow {
    pub key: Key,
    pub scope: String,
    pub row_seq: u64,
    pub hash: Vec<u8>,
}

/// What a pull changed.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Taken {
    /// The records that may look different now.
    pub touched: BTreeSet<Key>,
    /// So many changes were refused and wait for a person.
    pub refused: u32,
}

impl Store {
    /// What the records of each scope add up to, modulo 2^128; none of a scope without any. Reads one row for each scope.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn scope_sums(&self) -> Result<BTreeMap<String, u128>, StoreError> {
        sums(&self.readers).await
    }

    /// Everything that the server has told, to be held against its checksums; in no order.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn confirmed(&self) -> Result<Vec<ConfirmedRow>, StoreError> {
        let rows = self.readers.query_all_raw(statement("SELECT key, scope, row_seq, hash FROM confirmed", [])).await?;
        let read = |row: &QueryResult| {
            let name: String = row.try_get_by_index(0)?;
            Ok(ConfirmedRow {
                key: from_json("confirmed", &name, &name)?,
                scope: row.try_get_by_index(1)?,
                row_seq: super::unsigned(row.try_get_by_index(2)?),
                hash: row.try_get_by_index(3)?,
            })
        };
        rows.iter().map(read).collect()
    }

    /// Brings what a pull told into the profile, all of it or nothing: the server's state as it was, what it told on top, and
    /// what is still pending on top of that, decided anew by `decide`.
    ///
    /// # Errors
    /// Nothing was changed.
    pub async fn take<F>(&self, pulled: &Pulled, now: Timestamp, mut decide: F) -> Result<Taken, StoreError>
    where
        F: FnMut(&WorkingSet, &Mutation, Timestamp) -> Step<Result<WriteSet, Reject>>,
    {
        let mut writer = self.writer.lock().await;
        let connection = writer.connection().await?;
        let taken = run(&connection, pulled, now, &mut decide).await;
        drop(connection);
        writer.after(taken, "what came from the server was not stored").await
    }

    /// Takes records before the first pull has told everything, these once more. Nothing is taken once there was a pull, or while
    /// something waits to be sent: only a pull knows what that stands on.
    ///
    /// # Errors
    /// Nothing was changed.
    #[boxed::boxed]
    pub async fn take_ahead(&self, rows: &[PulledRow]) -> Result<(), StoreError> {
        let mut writer = self.writer.lock().await;
        let connection = writer.connection().await?;
        let taken = ahead(&connection, rows).await;
        drop(connection);
        writer.after(taken, "what came from the server was not stored").await
    }
}

async fn ahead(connection: &DatabaseConnection, rows: &[PulledRow]) -> Result<(), StoreError> {
    let db = mutate::begin(connection).await?;
    let fresh = "SELECT 1 FROM replica WHERE epoch IS NULL AND NOT EXISTS (SELECT 1 FROM pending)";
    if db.query_one_raw(statement(fresh, [])).await?.is_some() {
        let mut sums = Sums::default();
        bring(&db, rows, &mut sums).await?;
        sums.store(&db).await?;
    }
    Ok(db.commit().await?)
}

async fn run<F>(
    connection: &DatabaseConnection,
    pulled: &Pulled,
    now: Timestamp,
    decide: &mut F,
) -> Result<Taken, StoreError>
where
    F: FnMut(&WorkingSet, &Mutation, Timestamp) -> Step<Result<WriteSet, Reject>>,
{
    let db = mutate::begin(connection).await?;
    let claims = Claims::read(&db).await?;
    let mut taken = take_confirmed(&db, pulled, now).await?;
    taken.touched.extend(replay(&db, &undecided(&db, pulled).await?, decide).await?);
    if let Some(settled) = claims.keep_displaced(&db, now).await? {
        taken.refused = taken.refused.saturating_sub(settled);
        shadow::lift(&db, &BTreeSet::new()).await?;
        taken.touched.extend(replay(&db, &undecided(&db, pulled).await?, decide).await?);
    }
    // refused here, and taken from a copy of this profile: the id of a post is that of its beginning alone
    let taken_elsewhere =
        "DELETE FROM attention WHERE name = 'create_post' AND body ->> '$.post' IN (SELECT id FROM post)";
    db.execute_unprepared(taken_elsewhere).await?;
    let values = [pulled.cursor.clone().into(), pulled.epoch.to_string().into(), signed(pulled.last_n).into()];
    db.execute_raw(statement("UPDATE replica SET cursor = ?, epoch = ?, last_n = max(last_n, ?)", values)).await?;
    db.commit().await?;
    Ok(taken)
}

async fn undecided(db: &DatabaseTransaction, pulled: &Pulled) -> Result<Vec<pending::Pending>, StoreError> {
    let mut waiting = pending::all(db).await?;
    // what the server has decided on is in what came, or was refused: it waits here until the answer comes, which got lost
    waiting.retain(|pending| pending.n > pulled.last_n);
    Ok(waiting)
}

/// Replaces the results of pending changes with the server's state.
#[boxed::boxed]
async fn take_confirmed(db: &DatabaseTransaction, pulled: &Pulled, now: Timestamp) -> Result<Taken, StoreError> {
    let coming = pulled.rows.iter().map(|row| row.record.key()).collect();
    let mut taken = Taken { touched: shadow::lift(db, &coming).await?.into_iter().collect(), refused: 0 };
    let mut sums = Sums::default();
    if pulled.whole {
        forget(db, "1 = 1", None, &coming, &mut taken.touched).await?;
        db.execute_unprepared("DELETE FROM scope_sum").await?;
    }
    for scope in &pulled.dropped {
        sums.leave(db, "scope = ?", Some(scope.clone())).await?;
        forget(db, "scope = ?", Some(scope.clone()), &coming, &mut taken.touched).await?;
    }
    taken.touched.extend(bring(db, &pulled.rows, &mut sums).await?);
    for exit in &pulled.exits {
        #[cfg(feature = "planted")]
        if domain::planted::is(domain::planted::Planted::ExitNotTaken) {
            continue;
        }
        let sql = "SELECT 1 FROM confirmed WHERE key = ? AND scope = ? AND row_seq <= ?";
        let name = shadow::text(exit.key)?;
        let values = [name.clone().into(), exit.scope.clone().into(), signed(exit.row_seq).into()];
        if db.query_one_raw(statement(sql, values)).await?.is_some() {
            sums.leave(db, "key = ?", Some(name.clone())).await?;
            forget(db, "key = ?", Some(name), &BTreeSet::new(), &mut taken.touched).await?;
        }
    }
    sums.store(db).await?;
    taken.refused = settle(db, &pulled.answers, now).await?;
    Ok(taken)
}

/// Stores records as the server has them, and answers which.
async fn bring(db: &impl ConnectionTrait, rows: &[PulledRow], sums: &mut Sums) -> Result<Vec<Key>, StoreError> {
    let rows: BTreeMap<Key, &PulledRow> = rows.iter().map(|row| (row.record.key(), row)).collect();
    table::save_all(db, rows.values().map(|row| &row.record)).await?;
    confirm(db, &rows, sums).await?;
    Ok(rows.into_keys().collect())
}

/// Rows of one statement.
const AT_ONCE: usize = 500;

/// Notes what the server told of each record, in place of what it told before.
async fn confirm(
    db: &impl ConnectionTrait,
    rows: &BTreeMap<Key, &PulledRow>,
    sums: &mut Sums,
) -> Result<(), StoreError> {
    if rows.is_empty() {
        return Ok(());
    }
    let names = rows.keys().map(|key| shadow::text(*key)).collect::<Result<Vec<_>, _>>()?;
    sums.leave(db, "key IN (SELECT value FROM json_each(?))", Some(to_json("confirmed", "", &names)?)).await?;
    for row in rows.values() {
        sums.add(&row.scope, row.sum);
    }
    let rows: Vec<(&String, &&PulledRow)> = names.iter().zip(rows.values()).collect();
    execute_all(db, rows.chunks(AT_ONCE).map(confirming)).await
}

fn confirming(rows: &[(&String, &&PulledRow)]) -> Result<Statement, StoreError> {
    let rows = rows.iter().map(|(name, row)| {
        let sum = row.sum.to_le_bytes().to_vec();
        [(*name).into(), row.scope.clone().into(), signed(row.row_seq).into(), row.hash.clone().into(), sum.into()]
    });
    Ok(upsert("confirmed", ["key", "scope", "row_seq", "hash", "sum"], rows))
}

async fn sums(db: &impl ConnectionTrait) -> Result<BTreeMap<String, u128>, StoreError> {
    let rows = db.query_all_raw(statement("SELECT scope, sum FROM scope_sum", [])).await?;
    let read = |row: &QueryResult| {
        let scope: String = row.try_get_by_index(0)?;
        let sum = number("scope_sum", &scope, row.try_get_by_index(1)?)?;
        Ok((scope, sum))
    };
    rows.iter().map(read).filter(|row| !matches!(row, Ok((_, 0)))).collect()
}

fn number(table: &'static str, id: &str, bytes: Vec<u8>) -> Result<u128, StoreError> {
    let bytes = bytes.try_into().map_err(|_| StoreError::Unreadable { table, id: id.to_owned() })?;
    Ok(u128::from_le_bytes(bytes))
}

/// How much the sum of each scope changes in one pull, modulo 2^128.
#[derive(Default)]
struct Sums(BTreeMap<String, u128>);

impl Sums {
    fn add(&mut self, scope: &str, sum: u128) {
        let of_scope = self.0.entry(scope.to_owned()).or_default();
        *of_scope = of_scope.wrapping_add(sum);
    }

    /// Takes out what these confirmed records had added.
    async fn leave(&mut self, db: &impl ConnectionTrait, which: &str, value: Option<String>) -> Result<(), StoreError> {
        let sql = format!("SELECT key, scope, sum FROM confirmed WHERE {which}");
        for row in db.query_all_raw(statement(&sql, value.map(Into::into))).await? {
            let (key, scope): (String, String) = (row.try_get_by_index(0)?, row.try_get_by_index(1)?);
            let sum = number("confirmed", &key, row.try_get_by_index(2)?)?;
            self.add(&scope, sum.wrapping_neg());
        }
        Ok(())
    }

    async fn store(self, db: &impl ConnectionTrait) -> Result<(), StoreError> {
        if self.0.is_empty() {
            return Ok(());
        }
        let old = sums(db).await?;
        for (scope, change) in self.0 {
            let sum = old.get(&scope).copied().unwrap_or_default().wrapping_add(change);
            let sql =
                "INSERT INTO scope_sum (scope, sum) VALUES (?, ?) ON CONFLICT (scope) DO UPDATE SET sum = excluded.sum";
            db.execute_raw(statement(sql, [scope.into(), sum.to_le_bytes().to_vec().into()])).await?;
        }
        Ok(())
    }
}

/// Removes confirmed records. Those that are `coming` again stay in their tables, so that a delivery keeps its log.
async fn forget(
    db: &impl ConnectionTrait,
    which: &str,
    value: Option<String>,
    coming: &BTreeSet<Key>,
    touched: &mut BTreeSet<Key>,
) -> Result<(), StoreError> {
    let values = || value.clone().map(Into::into);
    let rows = db.query_all_raw(statement(&format!("SELECT key FROM confirmed WHERE {which}"), values())).await?;
    for row in rows {
        let name: String = row.try_get_by_index(0)?;
        let key: Key = from_json("confirmed", &name, &name)?;
        if !coming.contains(&key) {
            table::delete(db, key).await?;
        }
        touched.insert(key);
    }
    db.execute_raw(statement(&format!("DELETE FROM confirmed WHERE {which}"), values())).await?;
    Ok(())
}

/// Takes the changes that were decided on out of those that wait. Answers how many need a person.
async fn settle(db: &impl ConnectionTrait, answers: &[Answer], now: Timestamp) -> Result<u32, StoreError> {
    let (mut done, mut refused) = (Vec::new(), 0);
    for Answer { mid, decided } in answers {
        match decided {
            Ok(seq) => done.push((mid, signed(*seq))),
            Err(reject) => {
                if let Some(pending) = pending::one(db, "mid", mid.to_string().into()).await? {
                    refused += u32::from(pending::refuse(db, &pending, reject, now).await?);
                }
            }
        }
    }
    if !done.is_empty() {
        let done = to_json("acked", "", &done)?;
        keep_acked(db, &done, now).await?;
        let sql = "DELETE FROM pending WHERE mid IN (SELECT value ->> 0 FROM json_each(?))";
        db.execute_raw(statement(sql, [done.into()])).await?;
    }
    Ok(refused)
}

/// `done`: pairs of a change's id and its number at the server, as JSON.
async fn keep_acked(db: &impl ConnectionTrait, done: &str, now: Timestamp) -> Result<(), StoreError> {
    #[cfg(feature = "planted")]
    if domain::planted::is(domain::planted::Planted::AckedIsDropped) {
        return Ok(());
    }
    let sql = "INSERT OR IGNORE INTO acked (n, mid, v, name, post, body, made_at, seq, acked_at) \
               SELECT n, mid, v, name, post, body, made_at, value ->> 1, ? FROM json_each(?) CROSS JOIN pending ON mid = value ->> 0";
    db.execute_raw(statement(sql, [micros(now).into(), done.into()])).await?;
    Ok(())
}

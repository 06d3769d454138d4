//! PostgreSQL: the lock of an organisation is its row, and row-level security is the second layer.
//!
//! `READ COMMITTED` for writing on purpose: behind the wait for the lock each statement sees what the one before it committed;
//! a stricter level would refuse every push that had to wait.
//!
//! A key is looked up as `BETWEEN k AND k ORDER BY`, which only its own index answers without sorting. With `=` the planner takes any index
//! that begins with the organisation while its statistics know that as small, and goes through all its rows for each key from then on.

mod flush;

use async_trait::async_trait;
use domain::id::{OrganisationId, PersonId, PostId};
use domain::{Key, Scope};
use jiff::Timestamp;
use sqlx::postgres::{PgConnectOptions, PgPool, PgRow};
use sqlx::{AssertSqlSafe, Postgres, Row as _, Transaction};
use uuid::Uuid;
use wire::hash::{Digest, key_bytes, kind_of};

use super::pool::postgres_pool;
use super::{
    After, BatchWrite, ClientRow, ExitRow, Found, Head, Known, LogRow, OrgStore, OrgTx, Page, QuarantineRow, ScopeSum,
    Stored, StoredRow, column, found, guarded,
};
use crate::error::StoreError;

#[derive(Debug, Clone)]
pub struct PgStore {
    pool: PgPool,
}

impl PgStore {
    /// Connects as a role that row-level security binds ([`crate::migrations::grant_postgres`]). The tables are there already.
    ///
    /// # Errors
    /// The database cannot be reached; [`StoreError::UnsafeRole`].
    pub async fn connect(options: PgConnectOptions, connections: u32) -> Stored<Self> {
        Self::over(postgres_pool(options, connections).await?).await
    }

    /// A ledger over a [`postgres_pool`].
    ///
    /// # Errors
    /// As [`PgStore::connect`].
    pub async fn over(pool: PgPool) -> Stored<Self> {
        guarded::check(&pool).await?;
        Ok(Self { pool })
    }

    pub async fn close(&self) {
        self.pool.close().await;
    }

    /// Begins, and names the organisation for the rest of the transaction, in one trip.
    async fn transaction(&self, begin: &str, id: OrganisationId) -> Stored<Transaction<'static, Postgres>> {
        // an id is hexadecimal digits and hyphens
        let begin = format!("{begin}; SET LOCAL sendoff.org = '{id}'");
        Ok(self.pool.begin_with(AssertSqlSafe(begin)).await?)
    }

    async fn begin(
        mut transaction: Transaction<'static, Postgres>,
        id: OrganisationId,
        writes: bool,
    ) -> Stored<Box<dyn OrgTx>> {
        // the clock outside: inside it would be read before the wait for the lock
        let locked = "SELECT o.*, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint FROM (SELECT seq, epoch, chain, floor FROM ledger_org \
                      WHERE org_id = $1 FOR UPDATE) o";
        let read = "SELECT seq, epoch, chain, floor, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint FROM ledger_org WHERE org_id = $1";
        let found =
            sqlx::query(if writes { locked } else { read }).bind(id.uuid()).fetch_optional(&mut *transaction).await?;
        let row = found.ok_or(StoreError::Unknown)?;
        let head = Head {
            seq: column::number(row.try_get(0)?)?,
            epoch: row.try_get(1)?,
            chain: column::digest(row.try_get(2)?)?,
            floor: column::number(row.try_get(3)?)?,
            now: column::instant(row.try_get(4)?)?,
        };
        Ok(Box::new(PgTx { org: id.uuid(), head, transaction, writes }))
    }
}

#[async_trait]
impl OrgStore for PgStore {
    async fn create(&self, organisation: OrganisationId, epoch: Uuid) -> Stored<bool> {
        let mut transaction = self.transaction("BEGIN", organisation).await?;
        let done = sqlx::query(
            "INSERT INTO ledger_org (org_id, seq, epoch, chain, floor) VALUES ($1, 0, $2, $3, 0) \
             ON CONFLICT (org_id) DO NOTHING",
        )
        .bind(organisation.uuid())
        .bind(epoch)
        .bind(Digest::default().0.to_vec())
        .execute(&mut *transaction)
        .await?;
        transaction.commit().await?;
        Ok(done.rows_affected() == 1)
    }

    async fn write(&self, organisation: OrganisationId) -> Stored<Box<dyn OrgTx>> {
        Self::begin(self.transaction("BEGIN", organisation).await?, organisation, true).await
    }

    async fn read(&self, organisation: OrganisationId) -> Stored<Box<dyn OrgTx>> {
        let begin = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY";
        let transaction = self.transaction(begin, organisation).await?;
        Self::begin(transaction, organisation, false).await
    }

    async fn heads(&self, organisations: &[OrganisationId]) -> Stored<Vec<(OrganisationId, u64)>> {
        let names: Vec<String> = organisations.iter().map(OrganisationId::to_string).collect();
        let ids: Vec<Uuid> = organisations.iter().map(|id| id.uuid()).collect();
        let mut transaction = self.pool.begin().await?;
        sqlx::query("SELECT set_config('sendoff.orgs', $1, true)")
            .bind(names.join(","))
            .execute(&mut *transaction)
            .await?;
        let rows = sqlx::query("SELECT org_id, seq FROM ledger_org WHERE org_id = ANY($1)")
            .bind(ids)
            .fetch_all(&mut *transaction)
            .await?;
        transaction.commit().await?;
        rows.iter().map(|row| Ok((OrganisationId::new(row.try_get(0)?), column::number(row.try_get(1)?)?))).collect()
    }
}

struct PgTx {
    org: Uuid,
    head: Head,
    transaction: Transaction<'static, Postgres>,
    writes: bool,
}

fn limited(limit: usize) -> i64 {
    i64::try_from(limit).unwrap_or(i64::MAX)
}

fn keys(keys: impl Iterator<Item = Key>) -> (Vec<i16>, Vec<Vec<u8>>) {
    keys.map(|key| (i16::from(kind_of(key)), key_bytes(key))).unzip()
}

type Places = (Vec<String>, Vec<i64>, Vec<i16>, Vec<Vec<u8>>);

fn places(places: &[(Scope, After)]) -> Places {
    let mut all = Places::default();
    for (scope, after) in places {
        let (q, kind, id) = column::after(*after);
        all.0.push(scope.to_string());
        all.1.push(q);
        all.2.push(kind);
        all.3.push(id);
    }
    all
}

/// Columns: kind, id, scope, q, hash, post, data.
fn stored_row(row: &PgRow) -> Stored<StoredRow> {
    Ok(StoredRow {
        key: column::key(row.try_get(0)?, row.try_get(1)?)?,
        scope: column::scope(row.try_get(2)?)?,
        q: column::number(row.try_get(3)?)?,
        hash: column::digest(row.try_get(4)?)?,
        post: row.try_get::<Option<Uuid>, _>(5)?.map(PostId::new),
        data: row.try_get(6)?,
    })
}

/// Columns: all of [`LogRow`], in its order.
fn log_row(row: &PgRow) -> Stored<LogRow> {
    Ok(LogRow {
        seq: column::number(row.try_get(0)?)?,
        client: row.try_get(1)?,
        n: column::number(row.try_get(2)?)?,
        mid: row.try_get(3)?,
        h: column::short(row.try_get(4)?)?,
        v: u16::try_from(row.try_get::<i16, _>(5)?).map_err(|_| StoreError::Damaged)?,
        kind: row.try_get(6)?,
        actor: PersonId::new(row.try_get(7)?),
        claimed_at: column::instant(row.try_get(8)?)?,
        at: column::instant(row.try_get(9)?)?,
        body: row.try_get(10)?,
        result: column::digest(row.try_get(11)?)?,
        chain: column::digest(row.try_get(12)?)?,
    })
}

#[async_trait]
impl OrgTx for PgTx {
    fn head(&self) -> &Head {
        &self.head
    }

    async fn rows(&mut self, wanted: &[Key]) -> Stored<Vec<StoredRow>> {
        let (kinds, ids) = keys(wanted.iter().copied());
        let rows = sqlx::query(
            "SELECT r.kind, r.id, r.scope, r.q, r.hash, r.post, r.data FROM unnest($2::smallint[], $3::bytea[]) w (kind, id) \
             CROSS JOIN LATERAL (SELECT * FROM ledger_row WHERE org_id = $1 AND kind = w.kind AND id BETWEEN w.id AND w.id ORDER BY id LIMIT 1) r",
        )
        .bind(self.org)
        .bind(kinds)
        .bind(ids)
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter().map(stored_row).collect()
    }

    async fn with_posts(&mut self, posts: &[PostId]) -> Stored<Vec<StoredRow>> {
        let posts: Vec<Uuid> = posts.iter().map(|post| post.uuid()).collect();
        let rows = sqlx::query(
            "SELECT r.kind, r.id, r.scope, r.q, r.hash, r.post, r.data FROM unnest($2::uuid[]) w (post) CROSS JOIN LATERAL (\
             SELECT * FROM ledger_row WHERE org_id = $1 AND post BETWEEN w.post AND w.post ORDER BY post) r ORDER BY r.kind, r.id",
        )
        .bind(self.org)
        .bind(posts)
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter().map(stored_row).collect()
    }

    async fn clients(&mut self, clients: &[Uuid]) -> Stored<Vec<ClientRow>> {
        let rows =
            sqlx::query("SELECT client, person, last_n FROM ledger_client WHERE org_id = $1 AND client = ANY($2)")
                .bind(self.org)
                .bind(clients.to_vec())
                .fetch_all(&mut *self.transaction)
                .await?;
        rows.iter()
            .map(|row| {
                Ok(ClientRow {
                    client: row.try_get(0)?,
                    person: PersonId::new(row.try_get(1)?),
                    last_n: column::number(row.try_get(2)?)?,
                })
            })
            .collect()
    }

    async fn known(&mut self, client: Uuid, from: u64, to: u64, limit: usize) -> Stored<Vec<Known>> {
        let rows = sqlx::query(
            "SELECT n, h, seq, NULL::text FROM ledger_log WHERE org_id = $1 AND client = $2 AND n BETWEEN $3 AND $4 \
             UNION ALL SELECT n, h, NULL, answer FROM ledger_receipt WHERE org_id = $1 AND client = $2 AND n BETWEEN $3 AND $4 \
             ORDER BY n LIMIT $5",
        )
        .bind(self.org)
        .bind(client)
        .bind(column::signed(from))
        .bind(column::signed(to))
        .bind(limited(limit))
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter()
            .map(|row| {
                Ok(Known {
                    n: column::number(row.try_get(0)?)?,
                    h: column::short(row.try_get(1)?)?,
                    answer: super::answer(row.try_get(2)?, row.try_get(3)?)?,
                })
            })
            .collect()
    }

    async fn look_up(&mut self, clients: &[Uuid], mids: &[Uuid], wanted: &[Key]) -> Stored<Found> {
        let (kinds, ids) = keys(wanted.iter().copied());
        let asked = sqlx::query(found::POSTGRES).bind(self.org).bind(clients).bind(mids).bind(kinds).bind(ids);
        found::read(&asked.fetch_all(&mut *self.transaction).await?, stored_row)
    }

    async fn chain_at(&mut self, seq: u64) -> Stored<Option<Digest>> {
        let row = sqlx::query("SELECT chain FROM ledger_log WHERE org_id = $1 AND seq BETWEEN $2 AND $2 ORDER BY seq")
            .bind(self.org)
            .bind(column::signed(seq))
            .fetch_optional(&mut *self.transaction)
            .await?;
        row.map(|row| column::digest(row.try_get(0)?)).transpose()
    }

    async fn sums(&mut self) -> Stored<Vec<(Scope, ScopeSum)>> {
        let rows = sqlx::query("SELECT scope, sum, live FROM ledger_scope WHERE org_id = $1 ORDER BY scope")
            .bind(self.org)
            .fetch_all(&mut *self.transaction)
            .await?;
        rows.iter()
            .map(|row| {
                let sum = column::short(row.try_get(1)?)?;
                let rows = column::number(row.try_get(2)?)?;
                Ok((column::scope(row.try_get(0)?)?, ScopeSum { sum: u128::from_le_bytes(sum.0), rows }))
            })
            .collect()
    }

    async fn rows_after(&mut self, after: &[(Scope, After)], page: Page) -> Stored<Vec<StoredRow>> {
        let (scopes, qs, kinds, ids) = places(after);
        let rows = sqlx::query(
            "WITH keys AS MATERIALIZED (\
                SELECT x.q, x.kind, x.id FROM unnest($2::text[], $3::bigint[], $4::smallint[], $5::bytea[]) p (scope, q, kind, id) \
                CROSS JOIN LATERAL (SELECT s.q, s.kind, s.id FROM ledger_row s WHERE s.org_id = $1 AND s.scope = p.scope \
                AND (s.q, s.kind, s.id) > (p.q, p.kind, p.id) ORDER BY s.q, s.kind, s.id LIMIT $6) x \
                ORDER BY x.q, x.kind, x.id LIMIT $6) \
             SELECT kind, id, scope, q, hash, post, data FROM (\
                SELECT r.*, sum(octet_length(r.data)) OVER (ORDER BY w.q, w.kind, w.id) - octet_length(r.data) AS before FROM keys w \
                CROSS JOIN LATERAL (SELECT * FROM ledger_row WHERE org_id = $1 AND kind = w.kind AND id BETWEEN w.id AND w.id ORDER BY id LIMIT 1) r) f \
             WHERE before <= $7 ORDER BY q, kind, id",
        )
        .bind(self.org)
        .bind(scopes)
        .bind(qs)
        .bind(kinds)
        .bind(ids)
        .bind(limited(page.rows))
        .bind(limited(page.bytes))
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter().map(stored_row).collect()
    }

    async fn exits_after(&mut self, after: &[(Scope, After)], limit: usize) -> Stored<Vec<ExitRow>> {
        let (scopes, qs, kinds, ids) = places(after);
        let rows = sqlx::query(
            "SELECT x.kind, x.id, x.scope, x.q FROM unnest($2::text[], $3::bigint[], $4::smallint[], $5::bytea[]) p (scope, q, kind, id) \
             CROSS JOIN LATERAL (SELECT s.kind, s.id, s.scope, s.q FROM ledger_exit s WHERE s.org_id = $1 AND s.scope = p.scope \
             AND (s.q, s.kind, s.id) > (p.q, p.kind, p.id) ORDER BY s.q, s.kind, s.id LIMIT $6) x \
             ORDER BY x.q, x.kind, x.id LIMIT $6",
        )
        .bind(self.org)
        .bind(scopes)
        .bind(qs)
        .bind(kinds)
        .bind(ids)
        .bind(limited(limit))
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter()
            .map(|row| {
                Ok(ExitRow {
                    key: column::key(row.try_get(0)?, row.try_get(1)?)?,
                    scope: column::scope(row.try_get(2)?)?,
                    q: column::number(row.try_get(3)?)?,
                })
            })
            .collect()
    }

    async fn rows_by_key(&mut self, scopes: &[Scope], after: Option<Key>, page: Page) -> Stored<Vec<StoredRow>> {
        let (kind, id) = after.map_or((0, Vec::new()), |key| (i16::from(kind_of(key)), key_bytes(key)));
        let scopes: Vec<String> = scopes.iter().map(Scope::to_string).collect();
        let rows = sqlx::query(
            "SELECT kind, id, scope, q, hash, post, data FROM (\
                SELECT r.*, sum(octet_length(data)) OVER (ORDER BY kind, id) - octet_length(data) AS before FROM (\
                SELECT * FROM ledger_row WHERE org_id = $1 AND (kind, id) > ($2, $3) AND scope = ANY($4) ORDER BY kind, id LIMIT $5) r) f \
             WHERE before <= $6 ORDER BY kind, id",
        )
        .bind(self.org)
        .bind(kind)
        .bind(id)
        .bind(scopes)
        .bind(limited(page.rows))
        .bind(limited(page.bytes))
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter().map(stored_row).collect()
    }

    async fn newest(&mut self, scopes: &[Scope], kinds: &[u8], limit: usize) -> Stored<Vec<Key>> {
        let scopes: Vec<String> = scopes.iter().map(Scope::to_string).collect();
        let kinds: Vec<i16> = kinds.iter().copied().map(i16::from).collect();
        let rows = sqlx::query(
            "SELECT x.kind, x.id FROM unnest($2::text[]) p (scope) CROSS JOIN LATERAL (\
             SELECT s.q, s.kind, s.id FROM ledger_row s WHERE s.org_id = $1 AND s.scope = p.scope AND s.kind = ANY($3) \
             ORDER BY s.q DESC, s.kind DESC, s.id DESC LIMIT $4) x ORDER BY x.q DESC, x.kind DESC, x.id DESC LIMIT $4",
        )
        .bind(self.org)
        .bind(scopes)
        .bind(kinds)
        .bind(limited(limit))
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter().map(|row| column::key(row.try_get(0)?, row.try_get(1)?)).collect()
    }

    async fn log(&mut self, after: u64, page: Page) -> Stored<Vec<LogRow>> {
        let rows = sqlx::query(
            "SELECT f.seq, f.client, f.n, f.mid, f.h, f.v, f.kind, f.actor, f.claimed_at, f.at, f.body, f.result, f.chain FROM (\
                SELECT l.*, sum(octet_length(l.body)) OVER (ORDER BY l.seq) - octet_length(l.body) AS before FROM (\
                SELECT * FROM ledger_log WHERE org_id = $1 AND seq > $2 ORDER BY seq LIMIT $3) l) f \
             WHERE f.before <= $4 ORDER BY f.seq",
        )
        .bind(self.org)
        .bind(column::signed(after))
        .bind(limited(page.rows))
        .bind(limited(page.bytes))
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter().map(log_row).collect()
    }

    async fn log_of(&mut self, post: PostId, limit: usize) -> Stored<Vec<LogRow>> {
        let asked = sqlx::query(
            "SELECT seq, client, n, mid, h, v, kind, actor, claimed_at, at, body, result, chain FROM ledger_log \
             WHERE org_id = $1 AND post = $2 ORDER BY seq DESC LIMIT $3",
        );
        let asked = asked.bind(self.org).bind(post.to_string()).bind(limited(limit));
        asked.fetch_all(&mut *self.transaction).await?.iter().map(log_row).collect()
    }

    async fn flush(&mut self, write: BatchWrite) -> Stored<()> {
        if !self.writes {
            return Err(StoreError::ReadOnly);
        }
        flush::all(&mut self.transaction, self.org, write).await
    }

    async fn sweep(&mut self, before: Timestamp) -> Stored<u64> {
        let row = sqlx::query(
            "SELECT coalesce(max(e.q), 0) FROM ledger_exit e JOIN ledger_log l ON l.org_id = e.org_id AND l.seq = e.q \
             WHERE e.org_id = $1 AND l.at < $2",
        )
        .bind(self.org)
        .bind(before.as_microsecond())
        .fetch_one(&mut *self.transaction)
        .await?;
        let floor: i64 = row.try_get(0)?;
        if floor == 0 {
            return Ok(0);
        }
        let swept = sqlx::query("DELETE FROM ledger_exit WHERE org_id = $1 AND q <= $2")
            .bind(self.org)
            .bind(floor)
            .execute(&mut *self.transaction)
            .await?;
        sqlx::query("UPDATE ledger_org SET floor = greatest(floor, $2) WHERE org_id = $1")
            .bind(self.org)
            .bind(floor)
            .execute(&mut *self.transaction)
            .await?;
        Ok(swept.rows_affected())
    }

    async fn set_epoch(&mut self, epoch: Uuid) -> Stored<()> {
        sqlx::query("UPDATE ledger_org SET epoch = $2 WHERE org_id = $1")
            .bind(self.org)
            .bind(epoch)
            .execute(&mut *self.transaction)
            .await?;
        Ok(())
    }

    async fn quarantine(&mut self, row: QuarantineRow, drop_before: Timestamp) -> Stored<()> {
        sqlx::query("DELETE FROM ledger_quarantine WHERE org_id = $1 AND received_at < $2")
            .bind(self.org)
            .bind(drop_before.as_microsecond())
            .execute(&mut *self.transaction)
            .await?;
        let kept = sqlx::query("SELECT count(*) FROM ledger_quarantine WHERE org_id = $1 AND person = $2")
            .bind(self.org)
            .bind(row.person.uuid())
            .fetch_one(&mut *self.transaction)
            .await?;
        if column::number(kept.try_get(0)?)? >= wire::quarantine::UPLOADS_MAX {
            return Err(StoreError::Full);
        }
        sqlx::query(
            "INSERT INTO ledger_quarantine (org_id, id, client, person, received_at, body) VALUES ($1, $2, $3, $4, $5, $6) \
             ON CONFLICT (org_id, id) DO NOTHING",
        )
        .bind(self.org)
        .bind(row.id)
        .bind(row.client)
        .bind(row.person.uuid())
        .bind(row.received_at.as_microsecond())
        .bind(row.body)
        .execute(&mut *self.transaction)
        .await?;
        Ok(())
    }

    async fn quarantined(&mut self, after: Option<Uuid>, page: Page) -> Stored<Vec<QuarantineRow>> {
        let rows = sqlx::query(
            "WITH sized AS MATERIALIZED (\
                SELECT k.*, sum(k.size) OVER (ORDER BY k.received_at, k.id) - k.size AS before FROM (\
                SELECT id, received_at, octet_length(body) AS size FROM ledger_quarantine WHERE org_id = $1 AND ($2::uuid IS NULL \
                OR (received_at, id) > (SELECT received_at, id FROM ledger_quarantine WHERE org_id = $1 AND id = $2)) \
                ORDER BY received_at, id LIMIT $3) k) \
             SELECT q.id, q.client, q.person, q.received_at, q.body FROM sized f JOIN ledger_quarantine q \
             ON q.org_id = $1 AND q.id = f.id WHERE f.before <= $4 ORDER BY q.received_at, q.id",
        )
        .bind(self.org)
        .bind(after)
        .bind(limited(page.rows))
        .bind(limited(page.bytes))
        .fetch_all(&mut *self.transaction)
        .await?;
        rows.iter()
            .map(|row| {
                Ok(QuarantineRow {
                    id: row.try_get(0)?,
                    client: row.try_get(1)?,
                    person: PersonId::new(row.try_get(2)?),
                    received_at: column::instant(row.try_get(3)?)?,
                    body: row.try_get(4)?,
                })
            })
            .collect()
    }

    async fn commit(self: Box<Self>) -> Stored<()> {
        Ok(self.transaction.commit().await?)
    }
}

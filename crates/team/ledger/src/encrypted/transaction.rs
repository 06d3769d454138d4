//! A transaction that encrypts and decrypts around another one. Hashes always cover the plain text.

use std::mem::take;

use domain::id::{PersonId, PostId};
use domain::{Key, Scope};
use jiff::Timestamp;
use uuid::Uuid;
use wire::hash::Digest;

use super::Keyring;
use super::values::{
    decrypt_answer, encrypt_answer, log_body, log_place, log_value, quarantine_place, receipt_place, row_place,
};
use crate::error::StoreError;
use crate::store::{
    After, BatchWrite, ExitRow, Found, Head, Known, LogRow, OrgTx, Page, QuarantineRow, ScopeSum, Stored, StoredRow,
    post_in,
};

/// At most so many bytes are added to a value, besides the third that base64 adds.
const OVERHEAD: usize = 140;
/// No plain value is shorter.
const SHORTEST: usize = 16;

pub(super) struct EncryptedTx {
    pub keyring: Keyring,
    pub inner: Box<dyn OrgTx>,
}

/// A page of stored values that holds at least `page` of plain ones. Callers take a short page for the last.
fn widen(page: Page) -> Page {
    let overhead = page.rows.min(page.bytes / SHORTEST + 1).saturating_mul(OVERHEAD);
    Page { rows: page.rows, bytes: page.bytes.saturating_add(page.bytes / 3).saturating_add(overhead) }
}

/// Cuts decrypted values back to `page`.
fn cut<T>(mut values: Vec<T>, page: Page, bytes: impl Fn(&T) -> usize) -> Vec<T> {
    let mut before = 0_usize;
    values.retain(|value| {
        let fits = before <= page.bytes;
        before = before.saturating_add(bytes(value));
        fits
    });
    values
}

impl EncryptedTx {
    fn decrypt_rows(&self, mut rows: Vec<StoredRow>, page: Page) -> Stored<Vec<StoredRow>> {
        for row in &mut rows {
            row.data = self.keyring.decrypt(&row_place(row.key), &row.data)?;
        }
        Ok(cut(rows, page, |row| row.data.len()))
    }

    fn decrypt_log(&self, mut lines: Vec<LogRow>, page: Page) -> Stored<Vec<LogRow>> {
        for line in &mut lines {
            let plain = self.keyring.decrypt(&log_place(line.seq), log_value(&line.body));
            line.body = plain.map_err(|_| StoreError::DamagedEntry { seq: line.seq })?;
        }
        Ok(cut(lines, page, |line| line.body.len()))
    }

    fn encrypt_entry(&self, seq: u64, body: &str, post: Option<PostId>) -> Stored<String> {
        Ok(log_body(&self.keyring.encrypt(&log_place(seq), body)?, post))
    }
}

#[boxed::async_impl]
impl OrgTx for EncryptedTx {
    fn head(&self) -> &Head {
        self.inner.head()
    }

    async fn with_posts(&mut self, posts: &[PostId]) -> Stored<Vec<StoredRow>> {
        let rows = self.inner.with_posts(posts).await?;
        self.decrypt_rows(rows, Page::ALL)
    }

    async fn known(&mut self, client: Uuid, from: u64, to: u64, limit: usize) -> Stored<Vec<Known>> {
        let mut known = self.inner.known(client, from, to, limit).await?;
        for one in &mut known {
            decrypt_answer(&self.keyring, &receipt_place(client, one.n), &mut one.answer)?;
        }
        Ok(known)
    }

    async fn look_up(&mut self, clients: &[Uuid], mids: &[Uuid], keys: &[Key]) -> Stored<Found> {
        let mut found = self.inner.look_up(clients, mids, keys).await?;
        found.rows = self.decrypt_rows(take(&mut found.rows), Page::ALL)?;
        Ok(found)
    }

    async fn rows_after(&mut self, places: &[(Scope, After)], page: Page) -> Stored<Vec<StoredRow>> {
        let rows = self.inner.rows_after(places, widen(page)).await?;
        self.decrypt_rows(rows, page)
    }

    async fn rows_by_key(&mut self, scopes: &[Scope], after: Option<Key>, page: Page) -> Stored<Vec<StoredRow>> {
        let rows = self.inner.rows_by_key(scopes, after, widen(page)).await?;
        self.decrypt_rows(rows, page)
    }

    async fn log(&mut self, after: u64, page: Page) -> Stored<Vec<LogRow>> {
        let lines = self.inner.log(after, widen(page)).await?;
        self.decrypt_log(lines, page)
    }

    async fn log_of(&mut self, post: PostId, limit: usize) -> Stored<Vec<LogRow>> {
        let lines = self.inner.log_of(post, limit).await?;
        self.decrypt_log(lines, Page::ALL)
    }

    async fn flush(&mut self, mut write: BatchWrite) -> Stored<()> {
        for row in &mut write.rows {
            row.data = self.keyring.encrypt(&row_place(row.key), &row.data)?;
        }
        for line in &mut write.log {
            line.body = self.encrypt_entry(line.seq, &line.body, line.post())?;
        }
        for receipt in &mut write.receipts {
            encrypt_answer(&self.keyring, &receipt_place(receipt.client, receipt.n), &mut receipt.answer)?;
        }
        self.inner.flush(write).await
    }

    async fn quarantine(&mut self, mut row: QuarantineRow, drop_before: Timestamp) -> Stored<()> {
        row.body = self.keyring.encrypt(&quarantine_place(row.id), &row.body)?;
        self.inner.quarantine(row, drop_before).await
    }

    async fn quarantined(&mut self, after: Option<Uuid>, page: Page) -> Stored<Vec<QuarantineRow>> {
        let mut rows = self.inner.quarantined(after, widen(page)).await?;
        for row in &mut rows {
            row.body = self.keyring.decrypt(&quarantine_place(row.id), &row.body)?;
        }
        Ok(cut(rows, page, |row| row.body.len()))
    }

    async fn erase(&mut self, rows: &[Key], lines: &[(u64, String)], person: Option<PersonId>) -> Stored<()> {
        let mut encrypted = Vec::new();
        for (seq, body) in lines {
            encrypted.push((*seq, self.encrypt_entry(*seq, body, post_in(body))?));
        }
        self.inner.erase(rows, &encrypted, person).await
    }

    fn prefetch(&mut self, sums: bool, seqs: Vec<u64>) {
        self.inner.prefetch(sums, seqs);
    }

    async fn chain_at(&mut self, seq: u64) -> Stored<Option<Digest>> {
        self.inner.chain_at(seq).await
    }

    async fn sums(&mut self) -> Stored<Vec<(Scope, ScopeSum)>> {
        self.inner.sums().await
    }

    async fn exits_after(&mut self, places: &[(Scope, After)], limit: usize) -> Stored<Vec<ExitRow>> {
        self.inner.exits_after(places, limit).await
    }

    async fn newest(&mut self, scopes: &[Scope], kinds: &[u8], limit: usize) -> Stored<Vec<Key>> {
        self.inner.newest(scopes, kinds, limit).await
    }

    async fn sweep(&mut self, before: Timestamp) -> Stored<u64> {
        self.inner.sweep(before).await
    }

    async fn set_epoch(&mut self, epoch: Uuid) -> Stored<()> {
        self.inner.set_epoch(epoch).await
    }

    async fn destroy(&mut self) -> Stored<()> {
        self.inner.destroy().await
    }

    async fn commit(self: Box<Self>) -> Stored<()> {
        self.inner.commit().await
    }
}

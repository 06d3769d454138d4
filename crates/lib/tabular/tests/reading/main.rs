//! Files, dates and numbers as people and their programs write them.
#![expect(clippy::unwrap_used, reason = "a test fails by it")]

mod bundles;
mod spreadsheets;
mod text_files;
mod values;

use proptest::test_runner::{Config, RngSeed};
use tabular::Sheet;

fn seeded(cases: u32) -> Config {
    Config { cases, rng_seed: RngSeed::Fixed(73), failure_persistence: None, ..Config::default() }
}

fn sheet(bytes: impl AsRef<[u8]>) -> Sheet {
    tabular::read(bytes.as_ref(), None).unwrap().sheets.remove(0)
}

fn cells(sheet: &Sheet) -> Vec<Vec<&str>> {
    sheet.rows.iter().map(|row| row.cells().collect()).collect()
}

fn lines(sheet: &Sheet) -> Vec<u32> {
    sheet.rows.iter().map(|row| row.line).collect()
}

//! Facts: reading, searching and checking.
#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

mod checking;
mod page_state;
mod reading;

use facts::{Index, Source};
use proptest::test_runner::{Config, RngSeed};

fn index(text: &str) -> Index {
    Index::new(&[Source { text, ..Source::default() }])
}

/// The post with brackets around what contradicts the facts. Brackets that it already has are removed first.
fn marked(index: &Index, post: &str) -> String {
    let mut text = post.replace(['[', ']'], "");
    for conflict in index.check(&text).iter().rev() {
        text.insert(conflict.span.end, ']');
        text.insert(conflict.span.start, '[');
    }
    text
}

fn seeded() -> Config {
    Config { cases: 200, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() }
}

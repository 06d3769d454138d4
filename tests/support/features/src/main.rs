//! One set of cargo features for every development build.
//!
//! Cargo chooses a dependency's features from the packages that a command selects, so `-p domain` and `--workspace` would compile
//! the same dependencies twice. `cargo xtask` selects this package in addition. It depends on everything, which fixes the
//! features, and no command selects its empty program, so nothing is built for it. Release builds leave it out.

fn main() {}

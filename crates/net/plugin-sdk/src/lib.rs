//! Write a plug-in for Sendoff: implement [`Destination`], [`Shortener`], [`TrendSource`] or [`Step`], name the type in [`export!`],
//! and build for `wasm32-unknown-unknown`. `sendoff plugin new` creates a working project.
//!
//! Every call starts with fresh memory. A plug-in has no files, clock or secrets; Sendoff sends its [`Request`]s and adds the login.
//!
//! Unlike the rest of Sendoff, this crate is licensed under MIT OR Apache-2.0.

pub mod abi;
mod context;
mod destination;
mod error;
mod fields;
pub mod html;
mod http;
pub mod manifest;
mod tools;

pub use context::{Context, Styled, Values, format_time, is_same, markdown_to_html, parse_time, styles};
pub use destination::{Account, Choice, Destination, Figures, Media, Post, PostFigures, Remote, Sent};
pub use error::{Error, Result};
pub use fields::Json;
pub use http::{Body, Method, Part, Request, Response, encode};
pub use serde_json::{self, Value, json};
pub use tools::{Item, Shortener, Step, StepResult, Trend, TrendQuery, TrendSource};

/// The version of the interface. Within a version, only optional fields are added.
pub const INTERFACE: u32 = 1;

/// Makes a type the module's plug-in: `export!(destination: Blog)`. The other kinds are `shortener`, `trend_source` and `step`.
#[macro_export]
macro_rules! export {
    ($kind:ident: $plugin:ty) => {
        #[allow(unsafe_code)]
        #[unsafe(no_mangle)]
        pub extern "C" fn sendoff_v1(input_len: usize) {
            $crate::abi::run(input_len, $crate::abi::$kind::<$plugin>);
        }
    };
}

//! The tests of the `website` crate, in one program.
#![expect(clippy::unwrap_used, reason = "it fails the test")]

mod any_input;
mod brand;
mod choice;
mod corrections;
mod looks;
mod name;
mod page_state;
mod pages;
mod photos;
mod robots;
mod structured;
mod text;

use url::Url;
use website::Page;

fn url(path: &str) -> Url {
    Url::parse("https://www.mill.example/").unwrap().join(path).unwrap()
}

fn page(path: &str, html: &str) -> Page {
    Page::read(html, &url(path))
}

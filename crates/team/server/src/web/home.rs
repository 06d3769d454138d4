//! The page at the server's own address.

use maud::html;

use crate::base::texts::{SLOT, current, strong};
use crate::base::{App, Result, machine};
use crate::web::kit::Page;
use crate::web::kit::page::page;

/// Says what this server is, and where to go with a browser, an invitation or the desktop app.
#[utoipa::path(get, path = "/", tag = "server", responses(
    (status = 200, content_type = "text/html"), (status = 409, description = "This is an always-on machine (a page)"),
))]
pub(super) async fn home_page(app: App) -> Result<Page> {
    machine::require_public_url(&app)?;
    let t = current();
    let body = html! {
        p { (t.pages.home_what()) }
        p { a.button.first href="/phone" { (t.sign_in.sign_in()) } }
        p { a.button href="/phone/join" { (t.pages.home_invited()) } }
        p.hint { (t.pages.join_in_browser_hint()) }
        @if app.config.mail.is_none() { p.said { (t.sign_in.accounts_without_email()) } }
        h2 { (t.pages.join_with_app()) }
        p { (strong(&t.pages.home_app(SLOT), app.origin())) }
        p.hint { a href="/docs" { (t.pages.home_api()) } }
    };
    Ok(page(t.pages.home_title(), &html! {}, &body, None))
}

//! One post of a client's calendar. Its versions for other accounts, their files, its title and its comments stay hidden.

use std::collections::BTreeSet;

use axum::response::Response;
use domain::account::Account;
use domain::id::{MediaId, PostId};
use domain::post::{Content, Post};
use domain::{Key, Record};
use http::HeaderMap;
use maud::html;

use super::{Link, Tab, status};
use crate::base::ledgers::records;
use crate::base::texts::current;
use crate::base::{App, Code, Result};
use crate::usecases::content::clearance;
use crate::usecases::content::review_state::ReviewState;
use crate::usecases::media;
use crate::web::kit::preview::Preview;
use crate::web::kit::{Page, Path2, Path3};

struct SharedPost {
    post: Post,
    accounts: Vec<Account>,
    files: BTreeSet<MediaId>,
    status: &'static str,
}

async fn load(app: &App, link: &Link, id: PostId) -> Result<SharedPost> {
    let mut state = ReviewState::load(app, link.org, vec![id.uuid()]).await?;
    // replies and edits are posts too, but aren't listed
    let post = state.posts.pop().filter(|_| link.settings.calendar && id.is_listed()).ok_or(Code::NotFound)?;
    let obstacles = clearance::obstacles(app, link.org, &[&post]).await?;
    let deliveries = link.deliveries(&state, &obstacles, &post);
    if deliveries.is_empty() {
        return Err(Code::NotFound.into());
    }
    let accounts: Vec<Account> = deliveries.iter().map(|(account, _)| *account).cloned().collect();
    let files =
        accounts.iter().filter_map(|account| post.draft.content_for(account.id)).flat_map(Content::media).collect();
    Ok(SharedPost { post, accounts, files, status: status(&deliveries) })
}

/// Shows a post of a client's calendar.
#[utoipa::path(get, path = "/client/{link}/posts/{post}", tag = "White label",
    params(("link" = String, Path), ("post" = Uuid, Path)), responses((status = 200, content_type = "text/html")))]
pub(super) async fn client_post(app: App, Path2(token, id): Path2<String, PostId>) -> Result<Page> {
    let link = Link::open(&app, &token).await?;
    let SharedPost { post, accounts, files, status } = load(&app, &link, id).await?;
    let keys: Vec<Key> = files.into_iter().map(Key::Media).collect();
    let mut known = records(&app, link.org, &keys).await?;
    known.extend(accounts.into_iter().map(Record::Account));
    let at = link.local(post.schedule.as_ref().ok_or(Code::NotFound)?.at);
    let preview = Preview { post: &post, known: &known, media: &format!("{}/posts/{id}/media", link.path) }.versions();
    let body = html! {
        p { a href=(format!("{}?month={}", link.path, at.strftime("%Y-%m"))) { (current().pages.back()) } }
        p { strong { (status) } " · " (current().dates.moment(&at)) }
        (preview)
    };
    Ok(link.page(Tab::Calendar, &body).with_media())
}

/// Returns an image or a video of such a post.
#[utoipa::path(get, path = "/client/{link}/posts/{post}/media/{media}", tag = "White label",
    params(("link" = String, Path), ("post" = Uuid, Path), ("media" = String, Path), ("range" = Option<String>, Header)),
    responses(
    (status = 200, content_type = "application/octet-stream", body = String),
    (status = 206, content_type = "application/octet-stream", body = String),
    (status = 416, description = "It has no such range"),
))]
pub(super) async fn client_media(
    app: App,
    headers: HeaderMap,
    Path3(token, id, media): Path3<String, PostId, MediaId>,
) -> Result<Response> {
    let link = Link::open(&app, &token).await?;
    let digest = load(&app, &link, id).await?.files.get(&media).and_then(|media| media.to_string().parse().ok());
    media::give(&app, link.org, digest.ok_or(Code::NotFound)?, &headers).await
}

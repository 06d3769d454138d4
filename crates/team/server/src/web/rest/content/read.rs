//! Routes that list and read posts.

use std::sync::Arc;

use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use domain::id::PostId;
use http::{HeaderValue, header};

use crate::access::Caller;
use crate::base::{App, Code, Error, Result};
use crate::usecases::content::list::{ContentFilter, load_page};
use crate::usecases::content::read::{CachedReply, RowHashes, locate, parse};
use crate::usecases::content::view::ContentView;
use crate::usecases::content::{Reader, clearance};
use crate::usecases::shapes::{Paging, bad_cursor, page, read_cursor, write_cursor};
use crate::web::kit::{Path, Query};

page!(ContentList of ContentView);

/// List content
///
/// Newest first.
#[utoipa::path(get, path = "/content", tag = "Content", params(ContentFilter), responses((status = 200, body = ContentList)))]
pub(crate) async fn list_content(
    app: App,
    caller: Caller,
    Query(filter): Query<ContentFilter>,
) -> Result<axum::Json<ContentList>> {
    let limit = Paging { limit: filter.limit, cursor: None }.limit()?;
    let after = filter.cursor.as_deref().map(|cursor| read_cursor(cursor).ok_or_else(bad_cursor)).transpose()?;
    let membership = caller.choose(&app, filter.organization_id).await?;
    let (posts, next) = load_page(&app, &membership, &filter, after, limit).await?;
    let listed = Vec::from_iter(posts.iter().map(|loaded| &loaded.post));
    let obstacles = clearance::obstacles(&app, membership.id(), &listed).await?;
    Ok(axum::Json(ContentList {
        data: posts.into_iter().map(|loaded| loaded.view(&obstacles)).collect(),
        next_cursor: next.map(write_cursor),
    }))
}

/// Get content
#[utoipa::path(get, path = "/content/{id}", tag = "Content", params(("id" = Uuid, Path)),
    responses((status = 200, body = ContentView, headers(("ETag" = String, description = "For `If-Match`")))))]
pub(crate) async fn get_content(app: App, caller: Caller, Path(id): Path<PostId>) -> Result<Response> {
    let (org, found) = locate(&app, &caller, id).await?;
    let key: RowHashes = (org, found.rows.iter().map(|row| row.hash).collect());
    let reply = match app.state::<Reader>().replies.get(&key) {
        Some(reply) if reply.is_current(&app, org, found.seq).await? => reply,
        _ => {
            let loaded = parse(org, &found.rows)?.ok_or(Code::NotFound)?;
            let etag = HeaderValue::from_str(&format!("\"{}\"", loaded.post.version));
            let etag = etag.map_err(|error| Error::internal("content", &error))?;
            let (obstacles, basis) = clearance::with_basis(&app, org, &[&loaded.post]).await?;
            let body =
                serde_json::to_vec(&loaded.view(&obstacles)).map_err(|error| Error::internal("content", &error))?;
            let reply = Arc::new(CachedReply { etag, body: Bytes::from(body), basis, checked_at: found.seq.into() });
            app.state::<Reader>().replies.insert(key, Arc::clone(&reply));
            reply
        }
    };
    let headers =
        [(header::CONTENT_TYPE, HeaderValue::from_static("application/json")), (header::ETAG, reply.etag.clone())];
    Ok((headers, reply.body.clone()).into_response())
}

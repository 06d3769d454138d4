//! Saving an idea, with a photo.

use axum::extract::Request;
use axum::response::Response;
use domain::document::Write;
use domain::document::idea_photo::IdeaPhoto;
use domain::id::{IdeaId, MediaId};
use domain::idea::{Board, Column, Idea, IdeaText};
use domain::team::Right;
use domain::{Key, Mutation, Record, Reject};
use http::StatusCode;
use maud::{Markup, html};
use serde::Deserialize;
use uuid::Uuid;

use super::frame::{Done, PageQuery, Tab};
use super::list::excerpt;
use super::visit::{Visit, explain, typed};
use crate::authorize::pages::wrong;
use crate::error::{Code, Error};
use crate::extract::{Form, Query};
use crate::texts::current;

/// Ideas shown below the form.
const LATEST: usize = 3;

#[derive(Debug, Default, Deserialize, utoipa::ToSchema)]
#[serde(default, deny_unknown_fields)]
pub(super) struct IdeaForm {
    /// Identifies the form, so that sending it twice saves one idea.
    idea: Option<Uuid>,
    title: String,
    note: String,
    /// The id of an uploaded image, or empty.
    photo: String,
}

/// The form for a new idea.
#[utoipa::path(get, path = "/phone/{org}/ideas", tag = "phone", params(("org" = Uuid, Path), PageQuery),
    responses((status = 200, content_type = "text/html"), (status = 303, description = "To the sign-in")))]
pub(super) async fn phone_ideas(visit: Visit, Query(query): Query<PageQuery>) -> Result<Response, Error> {
    if !visit.membership.may(Right::Content) {
        return Err(Code::Forbidden.into());
    }
    show(&visit, &IdeaForm::default(), &query.notice()).await
}

/// Saves an idea at the top of the board's first column.
#[utoipa::path(post, path = "/phone/{org}/ideas", tag = "phone", params(("org" = Uuid, Path)),
    request_body(content = IdeaForm, content_type = "application/x-www-form-urlencoded"), responses(
    (status = 303, description = "Saved"), (status = 200, description = "The page again, with what is wrong", content_type = "text/html"),
    (status = 401, description = "Not signed in (a page)"),
))]
pub(super) async fn phone_save_idea(visit: Visit, Form(form): Form<IdeaForm>) -> Result<Response, Error> {
    visit.membership.require(&visit.app, Right::Content, "add_idea").await?;
    let idea = IdeaId::new(visit.id_for(form.idea, &format!("{}\n{}\n{}", form.title, form.photo, form.note))?);
    let text = IdeaText { title: form.title.clone(), note: typed(&form.note), ..IdeaText::default() };
    let mut mutations = vec![Mutation::AddIdea { idea, text, column: first_column(&visit).await?.id }];
    if !form.photo.is_empty() {
        let media: MediaId = form.photo.parse().map_err(|_| Code::Malformed)?;
        let found = visit.records(&[Key::Media(media)]).await?.pop();
        if !matches!(found, Some(Record::Media(file)) if !file.kind.is_attachment()) {
            let form = IdeaForm { photo: String::new(), ..form };
            return show(&visit, &form, &wrong(Some(current().phone.photo_failed()))).await;
        }
        let photo = IdeaPhoto { idea: Some(idea), media: Some(media) };
        mutations.push(Mutation::WriteDocument(Write::edit(IdeaPhoto::id(idea), &photo, None)));
    }
    match visit.apply(&mutations).await? {
        None | Some(Reject::Exists) => Ok(visit.confirm("/ideas", Done::IdeaSaved)),
        Some(reject) => show(&visit, &form, &wrong(Some(explain(&reject)))).await,
    }
}

/// Adds a photo to the library, without its location and camera data, and returns its id.
#[utoipa::path(post, path = "/phone/{org}/media", tag = "phone", params(("org" = Uuid, Path)),
    request_body(content = String, content_type = "application/octet-stream"), responses(
    (status = 201, content_type = "text/plain", body = String), (status = 401, description = "Not signed in (a page)"),
))]
pub(super) async fn phone_upload(visit: Visit, request: Request) -> Result<(StatusCode, String), Error> {
    visit.membership.require(&visit.app, Right::Content, "add_media").await?;
    let t = current();
    let name = t.phone.photo_name(&t.dates.moment(&visit.local(visit.app.clock.now())));
    let media =
        crate::rest::add_upload(&visit.app, &visit.caller, visit.org(), Some(name), String::new(), request).await?;
    Ok((StatusCode::CREATED, media.id.to_string()))
}

async fn first_column(visit: &Visit) -> Result<Column, Error> {
    let board = match visit.records(&[Key::Board(Board::ID)]).await?.pop() {
        Some(Record::Board(board)) => board,
        _ => Board::blank(),
    };
    board.columns.into_iter().next().ok_or(Code::NotFound.into())
}

async fn latest(visit: &Visit) -> Result<Vec<(IdeaText, Option<MediaId>)>, Error> {
    let mut latest = Vec::new();
    for id in first_column(visit).await?.ideas.into_iter().take(LATEST) {
        let (mut text, mut photo) = (None, None);
        for record in visit.records(&[Key::Idea(id), Key::Document(IdeaPhoto::id(id))]).await? {
            match record {
                Record::Idea(idea) => text = Some(idea.text),
                Record::Document(document) => photo = document.read::<IdeaPhoto>().and_then(|photo| photo.text.media),
                _ => {}
            }
        }
        latest.extend(text.map(|text| (text, photo)));
    }
    Ok(latest)
}

async fn show(visit: &Visit, form: &IdeaForm, notice: &Markup) -> Result<Response, Error> {
    let (t, latest, id) = (current().phone, latest(visit).await?, crate::id::fresh(&*visit.app.clock)?);
    let image = |media: MediaId| visit.url(&format!("/media/{media}"));
    let uploaded = form.photo.parse().ok().map(image);
    let body = html! {
        (notice)
        form method="post" action=(visit.url("/ideas")) {
            input type="hidden" name="idea" value=(id);
            input #photo-id type="hidden" name="photo" value=(form.photo);
            label for="title" { (t.idea_title()) }
            input #title name="title" dir="auto" autocomplete="off" required maxlength=(Idea::TITLE_MAX) value=(form.title);
            label for="note" { (t.idea_note()) }
            textarea #note name="note" rows="3" dir="auto" maxlength=(Idea::NOTE_MAX) { (form.note) }
            label for="photo" { (t.idea_photo()) }
            // iOS converts HEIC to JPEG when HEIC isn't listed
            input #photo type="file" accept="image/jpeg,image/png,image/webp,image/gif" disabled
                data-url=(visit.url("/media")) data-busy=(t.photo_uploading()) data-failed=(t.photo_failed());
            p #photo-status .hint role="status" { (t.photo_hint()) }
            img #photo-preview alt="" hidden[uploaded.is_none()] src=[uploaded.as_ref()];
            button #save { (t.save_idea()) }
        }
        @if !latest.is_empty() {
            h2 { (t.latest_ideas()) }
            ul.rows {
                @for (text, photo) in &latest {
                    li.idea {
                        div { strong dir="auto" { (text.title) } span.hint dir="auto" { (excerpt(&text.note)) } }
                        @if let Some(photo) = photo { img src=(image(*photo)) alt="" loading="lazy"; }
                    }
                }
            }
        }
    };
    Ok(visit.page(Tab::Ideas, t.new_idea(), &body))
}

//! What a phone reaches of manual posts. Every request checks again that its post may go out.

use std::collections::BTreeSet;
use std::sync::Arc;

use contract::ApiError;
use contract::phone_page::MarkPosted;
use domain::Reject;
use domain::id::JobId;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_delivery::manual::Delivery;
use futures::future::BoxFuture;
use nearby::{Request, Response};

use crate::offers::{self, Standing};
use crate::session::Page;
use crate::{contents, html};

pub(crate) fn answer(call: Call, page: Arc<Page>, request: Request) -> BoxFuture<'static, Response> {
    Box::pin(async move {
        let engine = &*call.engine;
        let t = engine.texts().phone;
        let jobs = page.with_view(|view| view.jobs.clone());
        let is_post = request.is_post;
        let path = request.path;
        let (first, rest) = path.split_once('/').unwrap_or((&path, ""));
        let job = first.parse::<JobId>().ok().filter(|job| jobs.contains(job));
        match (is_post, job) {
            (false, None) if path.is_empty() => {
                list(&call, &jobs).await.unwrap_or_else(|_| html::refusal(t.try_on_computer()))
            }
            (false, None) if path == html::CAPTIONS => {
                captions(engine, &jobs).await.unwrap_or_else(|_| Response::not_found())
            }
            (false, Some(job)) => file(engine, job, rest).await.unwrap_or_else(|_| Response::not_found()),
            (true, Some(job)) if rest == "posted" || rest == "not-posted" => {
                match mark(&call, &page, job, rest == "posted").await {
                    Ok(()) => html::sentence(if rest == "posted" { t.posted() } else { "" }),
                    Err(_) => html::refusal(t.not_marked()),
                }
            }
            _ => Response::not_found(),
        }
    })
}

async fn list(call: &Call, jobs: &[JobId]) -> Result<Response, ApiError> {
    let engine = &*call.engine;
    let t = engine.texts().phone;
    let mut items = Vec::new();
    let mut ready = Vec::new();
    let mut posted = 0;
    for job in jobs {
        let Some(one) = Delivery::load(engine, *job).await? else { continue };
        let standing = offers::standing(engine, &one).await?;
        ready.extend(matches!(standing, Standing::Ready).then_some(one.job.post));
        posted += usize::from(matches!(standing, Standing::Posted));
        items.push(match standing {
            Standing::Ready => html::post(engine, &one, &contents::of(engine, &one).await?),
            Standing::Posted => html::closed_post(engine, &one, t.posted(), html::Outcome::Done),
            Standing::Withheld(_) => {
                let why = if one.post.is_expired_at(engine.now()) { t.days_over() } else { t.withdrawn() };
                html::closed_post(engine, &one, why, html::Outcome::Stopped)
            }
        });
    }
    // a post has a card for each of its accounts
    let (title, introduction) = match BTreeSet::from_iter(&ready).len() {
        0 if posted == jobs.len() => (t.posted().to_owned(), ""),
        0 => (t.replaced().to_owned(), ""),
        count => (t.posts_title(count), t.steps()),
    };
    Ok(html::posts(engine, &title, introduction, &items, ready.len()))
}

async fn file(engine: &Engine, job: JobId, key: &str) -> Result<Response, ApiError> {
    let one = Delivery::require(engine, job).await?;
    if !matches!(offers::standing(engine, &one).await?, Standing::Ready) {
        return Ok(Response::not_found());
    }
    let contents = contents::of(engine, &one).await?;
    if key == html::CAPTIONS {
        return Ok(text_file(&contents::stem(engine, &one), &contents.caption));
    }
    let (index, file) =
        contents.files.iter().enumerate().find(|(_, file)| file.key() == key).ok_or(Reject::NotFound)?;
    let opened = file.open(engine, &one).await?;
    let name = contents.file_name(&contents::stem(engine, &one), index, opened.kind);
    Ok(Response::stream(opened.kind.mime(), opened.source, opened.length).named(name))
}

/// A text as a download, which outlasts the page. Without the byte order mark, some viewers garble emoji.
fn text_file(name: &str, text: &str) -> Response {
    let content = format!("\u{feff}{text}");
    Response::bytes("text/plain; charset=utf-8", content).named(format!("{name}.txt"))
}

/// The texts of all posts that may go out, each below the name that its pictures have.
async fn captions(engine: &Engine, jobs: &[JobId]) -> Result<Response, ApiError> {
    let offers = offers::named(engine, jobs).await?;
    let first = offers.ready.first().ok_or(Reject::NotFound)?;
    let mut sections = Vec::new();
    for one in &offers.ready {
        let contents = contents::of(engine, one).await?;
        let heading = format!("=== {} ({}) ===", contents::stem(engine, one), one.post.draft.destination(&one.account));
        sections.push(format!("{heading}\n\n{}\n\n{}", contents.caption, contents.extras_text()));
    }
    let day = engine.time_zone().to_datetime(first.job.due_at).date();
    Ok(text_file(&format!("sendoff-week-{day}"), &sections.join("\n")))
}

async fn mark(call: &Call, page: &Page, id: JobId, posted: bool) -> Result<(), ApiError> {
    let _turn = page.turn.lock().await;
    call.run(MarkPosted { jobs: vec![id], posted }).await?;
    page.with_view(|view| {
        view.posted.retain(|other| *other != id);
        view.posted.extend(posted.then_some(id));
    });
    Ok(())
}

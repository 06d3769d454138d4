//! One published post: its figures, its curve against the account's usual one, and its replies.

use std::rc::Rc;

use contract::analytics::{Definition, GetPostMetrics, PostHistory, PostMetrics};
use contract::posts::{CreatePost, GetPost};
use contract::program::OpenLink;
use domain::id::{MeasuredId, PostId};
use domain::metrics::{MeasuredPost, PostReply, Source};
use domain::post::{Content, Draft, Target};
use yew::prelude::*;

use super::figures::{Figure, meaning, name, number};
use crate::backend::{use_query, use_query_if};
use crate::components::{Avatar, Button, Dialog, Icon, Series, SeriesChart, Skeleton, To, Unit, view};
use crate::frame::context::{Clock, Toaster, use_frame};
use crate::i18n::use_texts;
use crate::route::{Route, use_go};

/// The newest replies that are shown at first.
const REPLIES_SHOWN: usize = 5;

#[derive(Properties, PartialEq)]
pub struct ResultsProps {
    pub post: PostId,
}

/// The box beside a published post in Compose.
#[component]
pub fn PostResults(props: &ResultsProps) -> Html {
    let t = &use_texts().insights;
    let query = use_query(GetPostMetrics { post: Some(props.post), id: None });
    let body = view(&query, Html::default(), |metrics| {
        let cards = (0..metrics.results.len()).filter_map(|index| {
            Some(html! { <div class="card chart-card"><History metrics={query.data.clone()?} {index} /></div> })
        });
        html! { if metrics.results.is_empty() { <p class="card hint">{ t.waiting() }</p> } else { <div class="stack">{ for cards }</div> } }
    });
    html! { <section class="box" id="post-results"><div class="box-head"><h2>{ t.results() }</h2></div>{ body }</section> }
}

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub id: MeasuredId,
    pub onclose: Callback<()>,
}

/// The same for a post in Insights, which may have been made elsewhere.
#[component]
pub fn ResultDialog(props: &DialogProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.insights;
    let query = use_query(GetPostMetrics { post: None, id: Some(props.id) });
    // a post's id changes when it gets its first figures
    let current = query.data.as_ref().filter(|_| !query.previous);
    let shown = current.and_then(|metrics| Some((metrics.clone(), &metrics.results.first()?.result.measured)));
    let footer = shown.as_ref().map(|(_, measured)| html! {
        <>
            <Duplicate measured={(*measured).clone()} ondone={props.onclose.clone()} />
            if let Some(post) = measured.post { <To route={Route::Post { post }} class="btn" onclick={props.onclose.clone()}>{ t.open_post() }</To> }
            if !measured.url.is_empty() && measured.deleted_at.is_none() {
                <Button onclick={open_link(&measured.url, &toaster, texts.compose.opened_in_browser())}>{ texts.frame.open_on_network() }</Button>
            }
        </>
    });
    let body = view(&query, html! { <Skeleton /> }, |_| {
        html! {
            if let Some((metrics, post)) = shown {
                if !post.text.is_empty() { <p class="result-text" dir="auto">{ &post.text }</p> }
                <History {metrics} index=0 with_views=true />
            }
        }
    });
    html! { <Dialog open=true title={t.results()} wide=true reading=true footer={footer.unwrap_or_default()} onclose={props.onclose.clone()}>{ body }</Dialog> }
}

#[derive(Properties, PartialEq)]
struct DuplicateProps {
    measured: MeasuredPost,
    ondone: Callback<()>,
}

/// Starts a draft from the post. Of one that was made elsewhere, only the text is known.
#[component]
fn Duplicate(props: &DuplicateProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (go, busy, measured) = (use_go(), use_state_eq(|| false), &props.measured);
    let own = use_query_if(measured.post.map(|post| GetPost { post }));
    let (draft, said) = match &own.data {
        Some(view) => (view.post.draft.clone(), texts.compose.said_duplicated()),
        None => {
            let targets = vec![Target { account: measured.account, variant: None }];
            (
                Draft { base: Content::text(&measured.text), targets, ..Draft::default() },
                texts.insights.text_duplicated(),
            )
        }
    };
    let is_loading = measured.post.is_some() && own.error.is_none();
    let disabled = *busy || own.data.is_none() && (is_loading || measured.text.is_empty());
    let ondone = props.ondone.clone();
    let onclick = move |_: MouseEvent| {
        let (go, busy, ondone) = (go.clone(), busy.setter(), ondone.clone());
        busy.set(true);
        toaster.run_then(CreatePost { draft: draft.clone() }, said, move |written| {
            ondone.emit(());
            if let Some(written) = written {
                go.emit(Route::Post { post: written.post });
            }
        });
    };
    html! { <Button id="duplicate-result" icon={Icon::Copy} {disabled} {onclick}>{ texts.compose.write_again() }</Button> }
}

fn open_link(url: &str, toaster: &Toaster, said: &'static str) -> Callback<MouseEvent> {
    let (url, toaster) = (url.to_owned(), toaster.clone());
    Callback::from(move |_| toaster.run(OpenLink { url: url.clone() }, said))
}

#[derive(Properties, PartialEq)]
struct HistoryProps {
    metrics: Rc<PostMetrics>,
    index: usize,
    /// There is room for a second chart.
    #[prop_or_default]
    with_views: bool,
}

#[component]
fn History(props: &HistoryProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, definitions) = (&texts.insights, &props.metrics.definitions);
    let all_replies = use_state_eq(|| false);
    let Some(history) = props.metrics.results.get(props.index) else { return Html::default() };
    let (post, own) = (&history.result, &history.result.measured);

    let figures = Figure::ALL
        .map(|figure| (figure.key(), figure.short_name(definitions, texts), figure.unit(), figure.of_post(post)));
    let reach = ("reach", name(definitions, "reach"), Unit::Count, number(own.figures.reach));
    let figures = figures.into_iter().chain([reach]).filter(|(.., value)| value.is_some()).map(|(key, title, unit, value)| {
        html! { <div title={meaning(definitions, key)}><dt>{ title }</dt><dd class="num" data-figure={key}>{ unit.exact(value, texts) }</dd></div> }
    });
    let facts = [
        Some(post.network.name().to_owned()),
        Some(if own.figures.is_empty() { t.waiting().to_owned() } else { t.updated(&clock.relative(own.read_at)) }),
        (own.source == Source::Import && !own.figures.is_empty()).then(|| t.imported().to_owned()),
        own.deleted_at.map(|_| t.deleted().to_owned()),
    ];
    let latest = history.curve.iter().rev().find_map(|point| {
        let usual = history.usual.iter().find(|usual| usual.age_s == point.age_s)?.engagements?;
        let [own, usual] = [point.engagements? as f64, usual].map(|count| Unit::Count.exact(Some(count), texts));
        Some(t.against_usual(&texts.time.span(point.age_s), &own, &usual))
    });
    let hidden = if *all_replies { 0 } else { history.replies.len().saturating_sub(REPLIES_SHOWN) };
    let replies = history.replies.iter().skip(hidden).rev().map(|own| reply(own, &clock, &toaster));
    html! {
        <div class="result">
            <div class="row">
                <Avatar account={post.measured.account} name={post.handle.clone()} network={post.network} />
                <span class="grow result-account">
                    <bdi class="cut" dir="ltr">{ &post.handle }</bdi>
                    <span class="xs muted">{ facts.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</span>
                </span>
                if own.source == Source::Sample { <span class="st in_review" title={t.sample_note()}>{ t.sample() }</span> }
            </div>
            <dl class="result-figures">{ for figures }</dl>
            { curve(history, Figure::Engagements, definitions, &clock) }
            if let Some(latest) = latest { <p class="sm muted" title={meaning(definitions, "usual")}>{ latest }</p> }
            if props.with_views { { curve(history, Figure::Views, definitions, &clock) } }
            if !history.replies.is_empty() {
                <h3>{ name(definitions, "replies") }</h3>
                <ul class="list result-replies">{ for replies }</ul>
            }
            if hidden > 0 {
                <Button onclick={super::setter(&all_replies).reform(|_: MouseEvent| true)}>{ t.all_replies(history.replies.len()) }</Button>
            }
        </div>
    }
}

/// One point per reading. Readings are frequent at first, so the first day gets the most room.
fn curve(history: &PostHistory, figure: Figure, definitions: &[Definition], clock: &Clock) -> Html {
    let (t, is_views) = (&clock.texts.insights, figure == Figure::Views);
    let own = history.curve.iter().map(|point| number(if is_views { point.figures.views } else { point.engagements }));
    let series = Series { name: t.this_post().to_owned(), values: own.collect() };
    if series.values.iter().flatten().count() < 2 {
        return Html::default();
    }
    let usual = history.curve.iter().map(|point| {
        let usual = history.usual.iter().find(|usual| usual.age_s == point.age_s)?;
        if is_views { usual.views } else { usual.engagements }
    });
    let comparison = Series { name: name(definitions, "usual"), values: usual.collect() };
    let labels: Vec<String> = history.curve.iter().map(|point| clock.texts.time.span(point.age_s)).collect();
    html! { <SeriesChart title={name(definitions, figure.key())} axis={t.age()} {labels} {series} {comparison} height=13.0 /> }
}

fn reply(reply: &PostReply, clock: &Clock, toaster: &Toaster) -> Html {
    let t = &clock.texts.insights;
    let handle = format!("@{}", reply.handle);
    let onclick = open_link(&reply.url, toaster, clock.texts.compose.opened_in_browser());
    html! {
        <li>
            <div class="row sm">
                <span class="grow cut" title={handle.clone()}>
                    <b><bdi>{ &reply.name }</bdi></b>{ " " }<bdi class="muted" dir="ltr">{ handle.clone() }</bdi>
                </span>
                if !reply.url.is_empty() {
                    <button type="button" class="btn quiet" aria-label={t.answer_to(&handle)} {onclick}>{ t.answer() }</button>
                }
            </div>
            <p class="result-text" dir="auto">{ &reply.text }</p>
            <time class="xs muted" datetime={reply.at.to_string()}>{ clock.moment(reply.at) }</time>
        </li>
    }
}

//! The three posts that brought the most enquiries and clicks.

use std::rc::Rc;

use contract::customers::{Customers, RankedPost};
use domain::id::MeasuredId;
use yew::prelude::*;

use crate::components::Picture;
use crate::frame::context::use_clock;
use crate::i18n::use_texts;

const SHOWN: usize = 3;
/// Characters of a post's text that stand in for its picture.
const TEXT_SHOWN: usize = 200;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub customers: Rc<Customers>,
    pub onopen: Callback<MeasuredId>,
}

#[component]
pub fn BestPosts(props: &Props) -> Html {
    let texts = use_texts();
    let posts = &props.customers.posts;
    let cards = posts.iter().take(SHOWN).map(|ranked| {
        html! { <BestPost key={ranked.post.measured.id.to_string()} ranked={ranked.clone()} onopen={props.onopen.clone()} /> }
    });
    html! {
        <section aria-label={texts.insights.best()}>
            <header class="customers-head"><h2>{ texts.insights.best() }</h2><span>{ texts.customers.best_hint() }</span></header>
            if posts.is_empty() {
                <p class="card quiet-card">{ texts.customers.no_best() }</p>
            } else {
                <ol class="best-posts">{ for cards }</ol>
            }
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct PostProps {
    ranked: RankedPost,
    onopen: Callback<MeasuredId>,
}

#[component]
fn BestPost(PostProps { ranked, onopen }: &PostProps) -> Html {
    let clock = use_clock();
    let t = &clock.texts.customers;
    let measured = &ranked.post.measured;
    let text: String = measured.text.trim().chars().take(TEXT_SHOWN).collect();
    let results = [
        (ranked.enquiries > 0).then(|| t.enquiries(ranked.enquiries)),
        (ranked.bookings > 0).then(|| t.bookings(ranked.bookings)),
        ranked.clicks.filter(|clicks| *clicks > 0).map(|clicks| t.clicks(clicks)),
    ];
    let mut results = Vec::from_iter(results.into_iter().flatten());
    let mut facts = vec![clock.texts.time.short_day(clock.local(measured.published_at).date(), clock.today())];
    let line = if results.is_empty() { &mut results } else { &mut facts };
    line.extend(ranked.views.map(|views| t.views(views)));
    if results.is_empty() {
        results.extend(ranked.post.engagements.map(|count| t.engagements(count)));
    }
    let id = measured.id;
    html! {
        <li>
            <button type="button" class="card best-post" onclick={onopen.reform(move |_: MouseEvent| id)}>
                <span class="best-post-picture">
                    if let Some(media) = ranked.picture {
                        <Picture {media} alt={text} />
                    } else {
                        <bdi>{ if text.is_empty() { clock.texts.insights.no_text().to_owned() } else { text } }</bdi>
                    }
                </span>
                <b>{ results.join(", ") }</b>
                <span>{ facts.join(" · ") }</span>
            </button>
        </li>
    }
}

//! One trend: its evidence, curve, fit, examples and actions.

use contract::program::OpenLink;
use contract::trends::{Example, Trend};
use yew::prelude::*;

use super::{ASSIST, DRAFT, IDEA};
use crate::components::{Button, Glyph, Icon, IconButton, Sparkline};
use crate::frame::context::use_frame;
use crate::state::keys::Cmd;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action {
    Idea,
    Draft,
    Assist,
    Mute,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub trend: Trend,
    /// The keys act on this one.
    pub current: bool,
    pub act: Callback<(Action, Trend)>,
    pub onfocus: Callback<()>,
}

pub fn card_id(key: &str) -> String {
    format!("trend-{key}")
}

#[component]
pub fn TrendCard(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, trend) = (&texts.trends, &props.trend);
    let on = |action: Action| {
        let trend = trend.clone();
        props.act.reform(move |_: MouseEvent| (action, trend.clone()))
    };
    let values: Vec<Option<f64>> = trend.curve.counts.iter().map(|count| count.map(|count| count as f64)).collect();
    let span = t.span(values.len(), trend.curve.step_s < 86_400);
    let known: Vec<u64> = trend.curve.counts.iter().flatten().copied().collect();
    let range = known.iter().min().zip(known.iter().max());
    let label = range.map(|(low, high)| t.curve(&span, *low, *high)).unwrap_or_default();

    let fits = trend.audiences.iter().filter(|fit| !fit.topics.is_empty() || !fit.avoided.is_empty()).map(|fit| {
        let (class, icon, text) = match fit.avoided.is_empty() {
            true => ("trend-fit", Icon::Target, t.fits(&fit.name, &fit.topics.join(", "))),
            false => ("trend-fit avoided", Icon::Warning, t.avoided(&fit.name, &fit.avoided.join(", "))),
        };
        html! { <p {class}><Glyph {icon} /><bdi>{ text }</bdi></p> }
    });
    let fits: Vec<Html> = fits.collect();
    let example = |Example { title, url }: &Example| {
        let host = url.split('/').nth(2).unwrap_or_default().trim_start_matches("www.");
        let (toaster, open) = (toaster.clone(), OpenLink { url: url.clone() });
        html! {
            <li>
                <button type="button" class="trend-link" title={url.clone()} onclick={move |_: MouseEvent| toaster.run_quietly(open.clone())}>
                    <Glyph icon={Icon::Link} /><bdi class="cut">{ title }</bdi><span class="muted">{ host }</span>
                </button>
            </li>
        }
    };
    let examples = trend.examples.iter().take(if trend.rising { 3 } else { 1 }).map(example);
    let keys = |shortcut| props.current.then_some(Cmd::Own(shortcut));
    let origin = format!("{} · {}", trend.sources.join(", "), t.as_of(&clock.moment(trend.checked_at)));
    html! {
        <li id={card_id(&trend.key)} class={classes!("trend", props.current.then_some("on"))} tabindex="-1" onfocusin={props.onfocus.reform(|_: FocusEvent| ())}>
            <div class="trend-text">
                <h3><bdi>{ &trend.title }</bdi></h3>
                <p class={classes!("trend-evidence", trend.rising.then_some("rising"))}>{ &trend.evidence }</p>
                if !trend.about.is_empty() { <p class="sm muted" dir="auto">{ &trend.about }</p> }
                if fits.is_empty() && trend.rising && !trend.audiences.is_empty() {
                    <p class="sm muted">{ t.no_fit() }</p>
                }
                { for fits }
                if !trend.examples.is_empty() { <ul class="trend-examples">{ for examples }</ul> }
            </div>
            if known.len() > 1 {
                <figure class="trend-curve" title={label.clone()}>
                    <Sparkline {values} {label} width=168.0 height={if trend.rising { 56.0 } else { 32.0 }} />
                    <figcaption class="muted">{ span }</figcaption>
                </figure>
            }
            <div class="trend-foot">
                <span class="muted">{ origin }</span>
                <Button icon={Icon::Idea} keys={keys(&IDEA)} onclick={on(Action::Idea)}>{ texts.trends.save_as_idea() }</Button>
                <Button icon={Icon::Compose} keys={keys(&DRAFT)} onclick={on(Action::Draft)}>{ texts.trends.draft_a_post() }</Button>
                <Button icon={Icon::Sparkle} keys={keys(&ASSIST)} onclick={on(Action::Assist)}>{ texts.trends.draft_with_ai() }</Button>
                <IconButton icon={Icon::Never} label={format!("{}: {}", texts.trends.mute_topic(), trend.title)} onclick={on(Action::Mute)} />
            </div>
        </li>
    }
}

//! Campaigns against their goals.

use contract::analytics::Period;
use contract::campaigns::{CampaignResults, GetCampaignResults, ListCampaigns};
use domain::id::DocumentId;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Button, Dot, Look, Series, SeriesChart, Skeleton, Unit, view};
use crate::frame::context::use_clock;
use crate::i18n::{Texts, use_texts};

const PAGE: usize = 4;

#[derive(Properties, PartialEq)]
pub struct SectionProps {
    pub period: Period,
    pub label: Option<String>,
}

/// The campaigns that ran in a period, each with its whole results.
#[component]
pub fn CampaignsSection(props: &SectionProps) -> Html {
    let t = &use_texts().campaigns;
    let all = use_query(ListCampaigns {}).data.unwrap_or_default();
    let shown = use_state_eq(|| PAGE);
    let found = all.iter().filter(|campaign| {
        campaign.text.overlaps(props.period.from, props.period.to)
            && props.label.as_ref().is_none_or(|label| *label == campaign.text.label)
    });
    let cards: Vec<Html> = found.map(|own| html! { <Card key={own.id.to_string()} campaign={own.id} /> }).collect();
    let (total, count) = (cards.len(), *shown);
    html! {
        if total > 0 {
            <section class="campaign-results" aria-label={t.title()}>
                <header class="campaign-line"><h2>{ t.title() }</h2><span class="sm muted">{ t.results_hint() }</span></header>
                { for cards.into_iter().take(count) }
                if total > count { <Button look={Look::Quiet} onclick={move |_: MouseEvent| shown.set(count + PAGE)}>{ t.more() }</Button> }
            </section>
        }
    }
}

#[derive(Properties, PartialEq)]
struct CardProps {
    campaign: DocumentId,
}

#[component]
fn Card(props: &CardProps) -> Html {
    let clock = use_clock();
    let (texts, t) = (clock.texts, &clock.texts.campaigns);
    let query = use_query(GetCampaignResults { campaign: props.campaign });
    view(&query, html! { <Skeleton rows=3 /> }, |results| {
        let (text, points) = (&results.campaign.text, &results.series);
        let labels: Vec<String> = points.iter().map(|point| texts.time.short_day(point.day, clock.today())).collect();
        let values = points.iter().map(|point| point.total.map(|total| total as f64)).collect();
        let series = Series { name: t.running_total().to_owned(), values };
        let level = |target: u64| Series { name: t.goal().to_owned(), values: vec![Some(target as f64); points.len()] };
        let figures = &results.summary.figures;
        let figures =
            [(t.engagements(), results.summary.engagements), (t.views(), figures.views), (t.clicks(), figures.clicks)];
        html! {
            <article class="card campaign-card">
                <div class="campaign-summary">
                    <div>
                        <h3 class="row"><Dot color={text.color} /><bdi>{ &text.name }</bdi></h3>
                        <p class="sm muted">{ texts.time.days(text.from, text.to) }</p>
                    </div>
                    { progress(results, texts) }
                    <dl class="campaign-line">
                        { for figures.into_iter().map(|(name, value)| html! { <div><dt class="sm muted">{ name }</dt><dd class="num">{ count(value, texts) }</dd></div> }) }
                    </dl>
                </div>
                <SeriesChart title={format!("{} · {}", text.name, t.metric(results.metric))} {labels} {series} comparison={text.goal.map(|goal| level(goal.target))} height={14.0} />
            </article>
        }
    })
}

fn count(value: Option<u64>, texts: &Texts) -> String {
    Unit::Count.exact(value.map(|value| value as f64), texts)
}

/// How far the goal is reached, and how many posts there are.
pub fn progress(results: &CampaignResults, texts: &Texts) -> Html {
    let t = &texts.campaigns;
    let goal = results.campaign.text.goal.map(|goal| {
        let standing = match results.value {
            Some(value) if value >= goal.target => t.reached().to_owned(),
            Some(value) => t.to_go(goal.target - value),
            None => t.no_figures().to_owned(),
        };
        html! {
            <>
                <p class="campaign-line"><b class="num">{ t.of_goal(t.metric(goal.metric), &count(results.value, texts), goal.target) }</b><span class="sm muted">{ standing }</span></p>
                <progress max={goal.target.to_string()} value={results.value.unwrap_or(0).to_string()} aria-label={t.goal()} />
            </>
        }
    });
    html! { <div class="campaign-progress">{ for goal }<p class="sm muted">{ t.post_counts(results.published, results.planned) }</p></div> }
}

//! Campaigns in a report. A report never quotes a brief.

use contract::campaigns::CampaignResults;
use domain::document::campaign::GoalMetric;
use engine_core::texts::{CampaignsTexts, ReportsTexts};
use report::{Block, Chart, ChartKind, Row, Sheet, Table, Value};

use super::figures::count;

/// A table of all campaigns, then a chart of each if `with_charts`.
pub(super) fn blocks(all: &[CampaignResults], with_charts: bool, t: &ReportsTexts) -> Vec<Block> {
    if all.is_empty() {
        return Vec::new();
    }
    let own = &t.root().campaigns;
    let rows = all.iter().map(|results| {
        let text = &results.campaign.text;
        Row {
            text: text.name.clone(),
            detail: format!("{} · {}", t.period(text.from, text.to), metric(own, results.metric)),
            figures: vec![
                t.count(results.published),
                t.known(results.value),
                t.known(text.goal.map(|goal| goal.target)),
                // rounded down, so that 100% means that the goal was reached
                results
                    .progress
                    .map_or_else(|| t.known(None), |share| t.percent((share * 1e2 + 1e-9).floor() / 1e2, 0)),
            ],
            ..Row::default()
        }
    });
    let columns = [own.campaign(), own.posts(), own.result(), own.goal(), own.progress()].map(str::to_owned).into();
    let charts = all.iter().filter(|results| with_charts && results.value.is_some()).map(|results| {
        let (text, series) = (&results.campaign.text, &results.series);
        Block::Chart(Chart {
            title: format!("{} · {}", text.name, metric(own, results.metric)),
            legend: if text.goal.is_some() { own.running_total_and_goal() } else { own.running_total() }.to_owned(),
            kind: ChartKind::Line,
            labels: series.iter().map(|point| t.day(point.day)).collect(),
            values: series.iter().map(|point| point.total.map(|total| total as f64)).collect(),
            comparison: text.goal.map(|goal| vec![Some(goal.target as f64); series.len()]).unwrap_or_default(),
            decimal_mark: t.decimal_mark(),
        })
    });
    let table = Block::Table(Table { columns, rows: rows.collect() });
    [table, Block::Note(own.note().to_owned())].into_iter().chain(charts).collect()
}

pub(super) fn sheet(all: &[CampaignResults], t: &ReportsTexts) -> Option<Sheet> {
    let t = &t.root().campaigns;
    let rows = all.iter().map(|results| {
        let text = &results.campaign.text;
        vec![
            Value::Text(text.name.clone()),
            Value::Time(text.from.to_string()),
            Value::Time(text.to.to_string()),
            count(Some(results.published)),
            Value::Text(metric(t, results.metric).to_owned()),
            count(results.value),
            count(text.goal.map(|goal| goal.target)),
            results.progress.map_or(Value::Empty, Value::Rate),
        ]
    });
    let columns = [t.campaign(), t.starts(), t.ends(), t.posts(), t.measure(), t.result(), t.goal(), t.progress()];
    (!all.is_empty()).then(|| Sheet {
        name: t.title().to_owned(),
        columns: columns.map(str::to_owned).into(),
        rows: rows.collect(),
    })
}

fn metric(t: &CampaignsTexts, metric: GoalMetric) -> &'static str {
    match metric {
        GoalMetric::Engagements => t.engagements(),
        GoalMetric::Views => t.views(),
        GoalMetric::Clicks => t.clicks(),
        GoalMetric::Posts => t.posts(),
    }
}

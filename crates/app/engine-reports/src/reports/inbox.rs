//! The inbox's volume and response times in a report. A report never quotes a message.

use contract::analytics::Interval;
use contract::inbox_insights::{InboxFigures, InboxInsights};
use engine_core::texts::ReportsTexts;
use report::{Block, Chart, ChartKind, KeyFigure, Row, Sheet, Table, Value};

use super::figures::count;

fn duration(seconds: i64, t: &ReportsTexts) -> String {
    match ((seconds + 30) / 60).max(1) {
        minutes @ ..60 => t.inbox_minutes(minutes),
        minutes => t.inbox_hours(minutes / 60, minutes % 60),
    }
}

fn printed(figures: &InboxFigures, t: &ReportsTexts) -> [String; 4] {
    let rate = figures.response_rate().map(|rate| t.percent(rate, 0));
    let median = figures.median_response_s.map(|seconds| duration(seconds, t));
    let [rate, median] = [rate, median].map(|known| known.unwrap_or_else(|| t.known(None)));
    [t.count(figures.received), t.count(figures.sent), rate, median]
}

/// Empty if the period has no messages.
pub(super) fn blocks(inbox: &InboxInsights, t: &ReportsTexts) -> Vec<Block> {
    if inbox.totals.is_empty() {
        return Vec::new();
    }
    let names = [t.inbox_received(), t.inbox_sent(), t.inbox_rate(), t.inbox_median()];
    let figures = names.into_iter().zip(printed(&inbox.totals, t)).zip(printed(&inbox.previous_totals, t));
    let figures = figures.map(|((label, value), before)| {
        let change = if inbox.previous_totals.is_empty() { String::new() } else { t.before(&before) };
        KeyFigure { label: label.to_owned(), value, change, rose: None }
    });
    let chart = Chart {
        title: t.inbox_received().to_owned(),
        legend: if inbox.interval == Interval::Week { t.by_week() } else { t.by_day() }.to_owned(),
        kind: ChartKind::Bars,
        labels: inbox.series.iter().map(|point| t.day(point.day)).collect(),
        values: inbox.series.iter().map(|point| Some(point.figures.received as f64)).collect(),
        comparison: Vec::new(),
        decimal_mark: t.decimal_mark(),
    };
    let rows = inbox.by_account.iter().map(|account| Row {
        text: account.handle.clone(),
        detail: account.network.name().to_owned(),
        figures: printed(&account.figures, t).into(),
        ..Row::default()
    });
    let columns = std::iter::once(t.account()).chain(names).map(str::to_owned).collect();
    vec![
        Block::KeyFigures(figures.collect()),
        Block::Chart(chart),
        Block::Table(Table { columns, rows: rows.collect() }),
        Block::Note(t.inbox_note().to_owned()),
    ]
}

/// One sheet by account and one by day; none if the period has no messages.
pub(super) fn sheets(inbox: &InboxInsights, t: &ReportsTexts) -> Vec<Sheet> {
    if inbox.totals.is_empty() {
        return Vec::new();
    }
    let sheet = |name: &str, first: &[&str], rows: Vec<Vec<Value>>| {
        let mut columns: Vec<String> = first.iter().map(|&name| name.to_owned()).collect();
        columns.extend([t.inbox_received(), t.inbox_sent(), t.inbox_rate()].map(str::to_owned));
        columns
            .extend([t.inbox_median_seconds(), t.inbox_mean_seconds(), t.inbox_slowest_seconds()].map(str::to_owned));
        Sheet { name: name.to_owned(), columns, rows }
    };
    let row = |mut row: Vec<Value>, figures: &InboxFigures| {
        row.extend([figures.received, figures.sent].map(Some).map(count));
        row.push(figures.response_rate().map_or(Value::Empty, Value::Rate));
        let times = [figures.median_response_s, figures.mean_response_s, figures.slowest_response_s];
        row.extend(times.map(|seconds| seconds.map_or(Value::Empty, Value::Count)));
        row
    };
    let text = |text: &str| Value::Text(text.to_owned());
    let total = row(vec![Value::Empty, text(t.totals())], &inbox.totals);
    let accounts =
        inbox.by_account.iter().map(|own| row(vec![text(own.network.name()), text(&own.handle)], &own.figures));
    let days = inbox.series.iter().map(|point| row(vec![Value::Time(point.day.to_string())], &point.figures));
    vec![
        sheet(t.inbox(), &[t.network(), t.account()], accounts.chain([total]).collect()),
        sheet(t.inbox_days(), &[t.date()], days.collect()),
    ]
}

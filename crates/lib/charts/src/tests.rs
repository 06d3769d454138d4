use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

const CANVAS: Canvas = Canvas::new(600.0, 220.0, 12.0);

fn short(value: f64) -> String {
    compact(value, '.')
}

fn days(count: usize) -> Vec<String> {
    (1..=count).map(|day| format!("{day} Nov")).collect()
}

fn labels(figure: &Figure, wanted: Anchor) -> Vec<(Point, &str)> {
    let texts = figure.shapes.iter().filter_map(|shape| match shape {
        Shape::Text { at, text, anchor } if *anchor == wanted => Some((*at, text.as_str())),
        _ => None,
    });
    texts.collect()
}

fn axis(figure: &Figure) -> Vec<&str> {
    labels(figure, Anchor::End).into_iter().map(|(_, text)| text).collect()
}

fn rects(figure: &Figure) -> Vec<(Rect, Ink, f64)> {
    let rects = figure.shapes.iter().filter_map(|shape| match shape {
        Shape::Rect { rect, ink, opacity, .. } => Some((*rect, *ink, *opacity)),
        _ => None,
    });
    rects.collect()
}

#[test]
fn ticks_are_round_and_cover_the_range() {
    assert_eq!(ticks(0.0, 87.0, 5), [0.0, 20.0, 40.0, 60.0, 80.0, 100.0]);
    assert_eq!(ticks(-12.0, 9.0, 3), [-20.0, -10.0, 0.0, 10.0]);
    assert_eq!(ticks(0.0, 0.0, 2), [0.0, 1.0]);
    assert_eq!(ticks(f64::NAN, 3.0, 4), [0.0, 1.0]);
}

#[test]
fn compact_numbers_keep_three_digits() {
    let written = [0.0, 0.25, 950.0, 999.7, 1_250.0, 34_000.0, 100_000.0, 5_600_000.0, -1_500.0, -0.001].map(short);
    assert_eq!(written, ["0", "0.25", "950", "1K", "1.25K", "34K", "100K", "5.6M", "−1.5K", "0"]);
    assert_eq!(compact(1_500.0, ','), "1,5K");
}

#[test]
fn whole_numbers_get_whole_ticks() {
    let figure = bars(CANVAS, &days(2), &[Some(0.0), Some(1.0)], &[], &short);
    assert_eq!(axis(&figure), ["0", "1"]);
}

#[test]
fn no_two_ticks_have_the_same_label() {
    let figure = line(CANVAS, &days(2), &[Some(120_010.0), Some(120_040.0)], &[], Baseline::Fit, &short);
    assert_eq!(axis(&figure), ["120K", "121K"]);
}

#[test]
fn a_missing_value_breaks_the_line() {
    let values = [Some(1.0), Some(2.0), None, Some(3.0), None, Some(0.0), Some(5.0)];
    let figure = line(CANVAS, &days(7), &values, &[], Baseline::Zero, &short);
    let drawn = figure.shapes.iter().filter_map(|shape| match shape {
        Shape::Line { points, ink: Ink::Primary, .. } => Some(points.len()),
        Shape::Dot { .. } => Some(1),
        _ => None,
    });
    assert_eq!(drawn.collect::<Vec<_>>(), [2, 1, 2]);
    let marked: Vec<bool> = figure.targets.iter().map(|target| target.mark.is_some()).collect();
    assert_eq!(marked, values.map(|value| value.is_some()));
    assert_eq!(figure.target_at(figure.targets[3].mark.unwrap()), Some(3));
}

#[test]
fn the_comparison_is_dashed_and_shares_the_axis() {
    let figure = line(CANVAS, &days(2), &[Some(1.0); 2], &[Some(90.0); 2], Baseline::Zero, &short);
    assert!(figure.shapes.iter().any(|shape| matches!(shape, Shape::Line { ink: Ink::Comparison, dashed: true, .. })));
    assert_eq!(axis(&figure).last(), Some(&"100"));
}

#[test]
fn bars_are_proportional_and_tell_zero_from_missing() {
    let figure = bars(CANVAS, &days(5), &[Some(10.0), Some(5.0), Some(0.0), None, Some(-5.0)], &[], &short);
    let [ten, five, zero, minus_five] = rects(&figure)[..] else { panic!("four bars") };
    assert!((ten.0.height - 2.0 * five.0.height).abs() < 1e-9);
    assert_eq!(zero.0.height, 1.0);
    assert!((minus_five.0.y - five.0.bottom()).abs() < 1e-9);
    assert_eq!(minus_five.1, Ink::Negative);
}

#[test]
fn a_heat_map_tells_zero_from_missing() {
    let figure = heat_map(CANVAS, &days(1), &days(3), &[Some(8.0), Some(0.0), None]);
    let cells: Vec<(Ink, f64)> = rects(&figure).into_iter().map(|(_, ink, opacity)| (ink, opacity)).collect();
    assert_eq!(cells, [(Ink::Primary, 1.0), (Ink::Primary, 0.12), (Ink::Grid, 0.45)]);
}

#[test]
fn only_clear_intervals_are_coloured() {
    let row = |estimate: f64, clear| Interval {
        label: "a".into(),
        estimate,
        low: estimate - 9.0,
        high: estimate + 9.0,
        clear,
    };
    let figure = intervals(CANVAS, &[row(20.0, true), row(5.0, false), row(-20.0, true)], &short);
    let dots =
        figure.shapes.iter().filter_map(|shape| if let Shape::Dot { ink, .. } = shape { Some(*ink) } else { None });
    assert_eq!(dots.collect::<Vec<_>>(), [Ink::Positive, Ink::Comparison, Ink::Negative]);
}

#[test]
fn one_very_uncertain_row_leaves_room_for_the_others() {
    let row = |low, high, clear| Interval { label: String::new(), estimate: 0.4, low, high, clear };
    let figure = intervals(CANVAS, &[row(0.1, 0.9, true), row(-0.5, 500.0, false)], &short);
    let whiskers = figure.shapes.iter().filter_map(|shape| match shape {
        Shape::Line { points, ink: Ink::Positive | Ink::Comparison, dashed, .. } => {
            Some((points[1].x - points[0].x > CANVAS.width / 10.0, *dashed))
        }
        _ => None,
    });
    assert_eq!(whiskers.collect::<Vec<_>>(), [(true, false), (true, true)]);
}

#[test]
fn a_long_row_label_is_cut() {
    let figure = ranking(CANVAS, &[("パン".repeat(40), 3.0)], &short);
    let (_, label) = labels(&figure, Anchor::Start)[0];
    assert!(label.ends_with('…') && CANVAS.text_width(label) < rects(&figure)[0].0.x, "{label}");
}

fn any_value() -> impl Strategy<Value = Option<f64>> {
    let odd = prop::sample::select(vec![0.0, f64::NAN, f64::INFINITY]);
    prop::option::of(prop_oneof![-1e9..1e9, -1.0..1.0, odd])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(35), ..ProptestConfig::default() })]

    #[test]
    fn every_chart_stays_inside_its_canvas(
        values in prop::collection::vec(any_value(), 0..120),
        comparison in prop::collection::vec(any_value(), 0..120),
        width in 240.0..1200.0,
        height in 120.0..400.0,
    ) {
        let canvas = Canvas::new(width, height, 12.0);
        let names = days(values.len());
        let rows: Vec<(String, f64)> = names.iter().cloned().zip(values.iter().flatten().copied()).take(5).collect();
        let estimates: Vec<Interval> = rows
            .iter()
            .map(|(label, at)| Interval { label: label.clone(), estimate: *at, low: at - 1.0, high: at + 1.0, clear: true })
            .collect();
        let figures = [
            line(canvas, &names, &values, &comparison, Baseline::Zero, &short),
            line(canvas, &names, &values, &comparison, Baseline::Fit, &short),
            bars(canvas, &names, &values, &comparison, &short),
            ranking(canvas, &rows, &short),
            heat_map(canvas, &days(7), &days(24), &values),
            intervals(canvas, &estimates, &short),
            sparkline(width, height, &values),
        ];
        let bounds = Rect { x: -1e-6, y: -1e-6, width: width + 2e-6, height: height + 2e-6 };
        for shape in figures.iter().flat_map(|figure| &figure.shapes) {
            let points = match shape {
                Shape::Line { points, .. } | Shape::Area { points, .. } => points.clone(),
                Shape::Rect { rect, .. } => vec![Point { x: rect.x, y: rect.y }, Point { x: rect.right(), y: rect.bottom() }],
                Shape::Dot { at, .. } | Shape::Text { at, .. } => vec![*at],
            };
            prop_assert!(points.iter().all(|at| bounds.contains(*at)), "{shape:?}");
        }
        for pair in labels(&figures[0], Anchor::Middle).windows(2) {
            let needed = (canvas.text_width(pair[0].1) + canvas.text_width(pair[1].1)) / 2.0;
            prop_assert!(pair[1].0.x - pair[0].0.x >= needed, "{pair:?}");
        }
    }
}

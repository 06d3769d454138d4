use std::collections::BTreeMap;
use std::time::Instant;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

/// Poisson counts from a fixed seed.
fn noise(mean: f64, length: usize) -> Vec<Option<f64>> {
    let mut state = 0x9e37_79b9_7f4a_7c15_u64;
    let mut uniform = move || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 11) as f64 / (1_u64 << 53) as f64
    };
    let draw = |_| {
        let (mut count, mut product) = (0.0, uniform());
        while product > (-mean).exp() {
            (count, product) = (count + 1.0, product * uniform());
        }
        Some(count)
    };
    (0..length).map(draw).collect()
}

#[test]
fn a_month_of_steady_noise_raises_no_alarm() {
    for mean in [0.0, 0.05, 1.0, 5.0, 80.0] {
        assert_eq!(alarms(&noise(mean, 30 * 288), 300), [0; 0], "{mean}");
    }
}

#[test]
fn a_burst_raises_one_alarm_at_its_start_at_any_step() {
    for (step_s, length) in [(60, 600), (300, 100), (300, 3_000), (3_600, 100), (86_400, 6)] {
        let mut counts = noise(10.0, length);
        counts.extend(std::iter::repeat_n(Some(150.0), if step_s < 86_400 { 6 } else { 1 }));
        assert_eq!(alarms(&counts, step_s), [length], "{step_s}");
    }
}

#[test]
fn missing_time_is_not_zero() {
    let with_gap = |gap| [noise(50.0, 300), vec![gap; 20_000], noise(50.0, 300)].concat();
    assert_eq!(alarms(&with_gap(None), 300), [0; 0]);
    assert_eq!(alarms(&with_gap(Some(0.0)), 300), [20_300]);
}

#[test]
fn it_takes_a_million_samples_a_second() {
    let counts = noise(3.0, 1_000_000);
    let run = |_| {
        let start = Instant::now();
        std::hint::black_box(alarms(&counts, 300));
        start.elapsed()
    };
    // a busy machine may stall a run
    let fast = (0..5).map(run).inspect(|took| println!("a million samples: {took:?}")).any(|took| took.as_secs() < 1);
    assert!(fast);
}

/// The Numenta Anomaly Benchmark's standard profile: the raw score, the windows found and the false alarms.
fn nab(alarms: &[usize], windows: &[(usize, usize)]) -> (f64, usize, usize) {
    let sigmoid = |y: f64| if y > 3.0 { -1.0 } else { 2.0 / (1.0 + (5.0 * y).exp()) - 1.0 };
    let alarms: Vec<usize> = alarms.iter().copied().filter(|alarm| *alarm >= 750).collect();
    let (mut score, mut found, mut wrong) = (0.0, 0, 0);
    for &(start, end) in windows {
        let first = alarms.iter().find(|alarm| (start..=end).contains(alarm));
        score += first.map_or(-1.0, |at| sigmoid(-((end - at + 1) as f64) / (end - start + 1) as f64) / sigmoid(-1.0));
        found += usize::from(first.is_some());
    }
    for at in alarms.into_iter().filter(|at| !windows.iter().any(|(start, end)| (start..=end).contains(&at))) {
        let before = windows.iter().rfind(|(_, end)| *end < at);
        score += 0.11 * before.map_or(-1.0, |(start, end)| sigmoid((at - end) as f64 / (end - start) as f64));
        wrong += 1;
    }
    (score, found, wrong)
}

#[test]
fn it_scores_at_least_75_on_the_numenta_tweet_series() {
    let Some(root) = suite::data("trends") else { return };
    let labels = std::fs::read(root.join("windows.json")).unwrap();
    let labels: BTreeMap<String, Vec<(String, String)>> = serde_json::from_slice(&labels).unwrap();
    let (mut sum, mut all) = (0.0, 0.0);
    for (file, windows) in labels {
        let text = std::fs::read_to_string(root.join(&file)).unwrap();
        let rows: Vec<(&str, &str)> = text.lines().skip(1).filter_map(|line| line.split_once(',')).collect();
        let index = |time: &str| rows.iter().position(|(at, _)| time.starts_with(at)).unwrap();
        let windows: Vec<(usize, usize)> = windows.iter().map(|(start, end)| (index(start), index(end))).collect();
        let counts: Vec<Option<f64>> = rows.iter().map(|(_, count)| Some(count.parse().unwrap())).collect();
        let (score, found, wrong) = nab(&alarms(&counts, 300), &windows);
        println!("{file}: {score:.2}, {found} of {} windows, {wrong} false alarms", windows.len());
        (sum, all) = (sum + score, all + windows.len() as f64);
    }
    let score = 100.0 * (sum + all) / (2.0 * all);
    println!("NAB score: {score:.1}");
    assert!(score >= 75.0, "{score}");
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
    #[test]
    fn an_alarm_uses_no_later_sample(
        counts in prop::collection::vec(prop::option::weighted(0.98, prop_oneof![40 => 0.0..9.0, 1 => 0.0..1e12]), 0..400),
        step_s in prop::sample::select(vec![0, 60, 300, 3_600, 86_400, u32::MAX]),
        cut in 0..400_usize,
    ) {
        let before: Vec<usize> = alarms(&counts, step_s).into_iter().filter(|alarm| *alarm < cut).collect();
        prop_assert_eq!(alarms(&counts[..cut.min(counts.len())], step_s), before);
    }
}

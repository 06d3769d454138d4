//! The error rates on seeded histories whose truth is known.
//!
//! `cargo xtask test --full -p analytics --lib simulation -- --nocapture` prints the figures in
//! `docs/reference/methods.md`.

use std::f64::consts::TAU;

use domain::queue::Day;

use super::{Effect, Feature, Finding, Observation, Origin, Study};

const SEED: u64 = 7_700;
/// The block that does better in histories with an effect.
const GOOD: Feature = Feature::Block(2);

/// SplitMix64.
struct Random(u64);

impl Random {
    fn uniform(&mut self) -> f64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (((mixed ^ (mixed >> 31)) >> 12) as f64 + 0.5) / (1_u64 << 52) as f64
    }

    fn normal(&mut self) -> f64 {
        (-2.0 * self.uniform().ln()).sqrt() * (TAU * self.uniform()).cos()
    }
}

#[derive(Clone, Copy)]
enum Habit {
    /// One of four times, which is kept for this many posts.
    Runs(usize),
    /// Morning or evening. The chance of an evening, from the history's start (0) to its end (1).
    Moves(fn(f64) -> f64),
}

#[derive(Clone, Copy)]
struct Kind {
    posts: usize,
    per_day: usize,
    habit: Habit,
    /// The logarithm of the usual engagements, from the history's start (0) to its end (1).
    audience: fn(f64) -> f64,
    spread: f64,
    /// Gets the post's block.
    noise: fn(&mut Random, u8) -> f64,
    /// The correlation of consecutive posts.
    memory: f64,
    accounts: usize,
    /// The correlation of copies.
    alike: f64,
    /// Copies aren't recognised, and each goes out this many blocks after the one before.
    hidden: Option<usize>,
    /// How many times better [`GOOD`] is.
    effect: f64,
}

const PLAIN: Kind = Kind {
    posts: 100,
    per_day: 1,
    habit: Habit::Runs(1),
    audience: |_| 4.0,
    spread: 0.6,
    noise: |random, _| random.normal(),
    memory: 0.0,
    accounts: 1,
    alike: 1.0,
    hidden: None,
    effect: 1.0,
};
const COPIES: Kind = Kind { accounts: 3, alike: 0.5, ..PLAIN };
const GROWTH: Kind = Kind { audience: |at| 4.0 + 5_f64.ln() * (2.0 * at - 1.0).max(0.0), ..PLAIN };
const JUMP: Kind = Kind { audience: |at| 4.0 + 5_f64.ln() * at.round(), ..PLAIN };
const DRIFTS: Habit = Habit::Moves(|at| at);
const MOSTLY_SWITCHES: Habit = Habit::Moves(|at| 0.1 + 0.8 * at.round());

#[rustfmt::skip]
const WITHOUT_EFFECT: &[(&str, Kind)] = &[
    ("pure noise", PLAIN),
    ("a campaign at another hour", Kind { habit: Habit::Moves(|at| if (0.4..0.6).contains(&at) { 0.9 } else { 0.1 }), audience: |at| 4.0 + f64::from((0.4..0.6).contains(&at)), ..PLAIN }),
    ("a wandering audience, habits of three days", Kind { memory: 0.97, alike: 0.8, spread: 1.0, habit: Habit::Runs(3), ..PLAIN }),
    ("30 posts", Kind { posts: 30, ..PLAIN }),
    ("copies on three accounts", COPIES),
    ("nearly equal copies on five", Kind { accounts: 5, alike: 0.9, posts: 60, ..PLAIN }),
    ("unrecognised copies, hours apart", Kind { hidden: Some(1), ..COPIES }),
    ("unrecognised copies, a day apart", Kind { hidden: Some(6), ..COPIES }),
    ("unrecognised copies, three posts a day", Kind { hidden: Some(0), per_day: 3, alike: 0.8, ..COPIES }),
    ("late growth, drifting hour", Kind { habit: DRIFTS, ..GROWTH }),
    ("late growth, new hour", Kind { habit: MOSTLY_SWITCHES, ..GROWTH }),
    ("late growth, drifting hour, copies", Kind { habit: DRIFTS, audience: GROWTH.audience, ..COPIES }),
    ("jump, new hour", Kind { habit: Habit::Moves(f64::round), ..JUMP }),
    ("jump, mostly new hour", Kind { habit: MOSTLY_SWITCHES, ..JUMP }),
    ("jump, mostly new hour, little noise", Kind { habit: MOSTLY_SWITCHES, spread: 0.2, ..JUMP }),
    ("decline, drifting hour", Kind { habit: DRIFTS, audience: |at| 5.0 - 2.5 * at * at, ..PLAIN }),
    ("seasons in audience and hour", Kind { habit: Habit::Moves(|at| 0.5 + 0.4 * (2.0 * TAU * at).sin()), audience: |at| 4.0 + 0.7 * (2.0 * TAU * at).sin(), ..PLAIN }),
    ("autocorrelation", Kind { memory: 0.7, ..PLAIN }),
    ("autocorrelation, weekly habits", Kind { memory: 0.7, habit: Habit::Runs(7), posts: 200, ..PLAIN }),
    ("autocorrelation, five posts a day", Kind { memory: 0.8, per_day: 5, posts: 200, ..PLAIN }),
    ("viral posts", Kind { noise: |random, _| random.normal() + 6.0 * f64::from(random.uniform() < 0.05), ..PLAIN }),
    ("mostly zeros", Kind { audience: |_| -1.2, spread: 1.3, ..PLAIN }),
    ("one time scatters more", Kind { noise: |random, block| random.normal() * if block == 2 { 2.0 } else { 0.7 }, ..PLAIN }),
];

impl Kind {
    fn study(&self, random: &mut Random) -> Study {
        let (mut posts, mut block, mut quality) = (Vec::new(), 0, random.normal());
        for number in 0..self.posts {
            let at = number as f64 / self.posts as f64;
            block = match self.habit {
                Habit::Runs(length) if number % length > 0 => block,
                Habit::Runs(_) => 2 + (random.uniform() * 4.0) as u8,
                Habit::Moves(evening) => 2 + 2 * u8::from(random.uniform() < evening(at)),
            };
            quality = self.memory * quality + (1.0 - self.memory.powi(2)).sqrt() * (self.noise)(random, block);
            let link = Feature::Link(random.uniform() < 0.3);
            for account in 0..self.accounts {
                let slot = number / self.per_day * 6 + usize::from(block) + account * self.hidden.unwrap_or(0);
                let (day, block) = (slot / 6, Feature::Block((slot % 6) as u8));
                let noise = self.alike.sqrt() * quality + (1.0 - self.alike).sqrt() * random.normal();
                let usual = ((self.audience)(at) + account as f64 * 0.5 + self.spread * noise).exp();
                let result = (usual * if block == GOOD { self.effect } else { 1.0 }).round().ln_1p();
                let features = vec![block, Feature::Weekday(Day::ALL[day % 7]), link.clone()];
                let original = if self.hidden.is_some() { posts.len() } else { number };
                posts.push((Observation { result, features }, Origin { account, original, day: day as i64 }));
            }
        }
        posts.sort_by_key(|(_, origin)| origin.account);
        let (posts, origins): (Vec<_>, Vec<_>) = posts.into_iter().unzip();
        Study::of_accounts(&posts, &origins)
    }

    /// The share of histories in which some effect meets the condition.
    fn rate(&self, random: &mut Random, condition: impl Fn(&Effect) -> bool) -> f64 {
        let met = (0..histories()).filter(|_| self.study(random).effects.iter().any(&condition));
        met.count() as f64 / f64::from(histories())
    }
}

fn histories() -> u32 {
    suite::size(40, 1_000)
}

/// Three standard errors of a measured rate.
fn sampling_error(rate: f64) -> f64 {
    3.0 * (rate * (1.0 - rate) / f64::from(histories())).sqrt()
}

#[test]
fn at_most_one_in_twenty_histories_without_an_effect_gets_a_claim() {
    let (mut random, mut sum) = (Random(SEED), 0.0);
    for (name, kind) in WITHOUT_EFFECT {
        let rate = kind.rate(&mut random, |effect| matches!(effect.finding, Finding::Better | Finding::Worse));
        println!("{name}: a claim in {:.1}%", rate * 100.0);
        assert!(rate <= 0.05 + sampling_error(0.05), "{name}");
        sum += rate;
    }
    assert!(sum / WITHOUT_EFFECT.len() as f64 <= 0.05);
}

#[test]
fn intervals_cover_the_true_effect() {
    // a quarter of the usual posts have the effect too
    let (mut random, truth) = (Random(SEED + 1), 0.75 * 1.5_f64.ln());
    let covers = |effect: &Effect| effect.feature == GOOD && (effect.measured - truth).abs() <= effect.margin;
    for posts in [20, 60, 200] {
        for kind in [0.5, 0.7, 1.0].map(|spread| Kind { spread, ..PLAIN }).into_iter().chain([COPIES, GROWTH]) {
            let rate = Kind { posts, effect: 1.5, ..kind }.rate(&mut random, covers);
            println!("{posts} posts on {}, spread {}: covered in {:.1}%", kind.accounts, kind.spread, rate * 100.0);
            assert!(rate >= if posts < 60 { 0.9 - sampling_error(0.9) } else { 0.9 });
        }
    }
}

#[test]
fn a_time_that_is_half_as_good_again_is_found() {
    let mut random = Random(SEED + 2);
    let is_found = |effect: &Effect| effect.feature == GOOD && effect.finding == Finding::Better;
    let kinds = [
        ("plain", PLAIN, 0.5, 0.9),
        ("copies", COPIES, 0.5, 0.9),
        ("growth", GROWTH, 0.5, 0.9),
        ("plain", PLAIN, 0.7, 0.55),
    ];
    for (name, kind, spread, least) in kinds {
        let rate = Kind { posts: 200, effect: 1.5, spread, ..kind }.rate(&mut random, is_found);
        println!("{name}, spread {spread}: found in {:.1}%", rate * 100.0);
        assert!(rate >= least - suite::size(sampling_error(least), 0.0), "{name}");
    }
}

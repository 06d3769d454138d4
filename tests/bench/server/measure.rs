//! Timing and reporting, for any server.

use std::io::Write as _;
use std::path::Path;
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use testkit::process::processor_time_of;

use crate::PATIENCE;
use crate::connection::Connection;

const DURATION: Duration = Duration::from_secs(5);
/// A load generator that takes more of the machine than this holds the server back.
const GENERATOR_SHARE_MAX: f64 = 0.25;

pub fn row(what: &str, figure: &str, target: &str, note: &str) {
    println!("{what:<52} {figure:>14}   {target:<12} {note}");
}

pub fn timed(work: impl FnOnce()) -> Duration {
    let start = Instant::now();
    work();
    start.elapsed()
}

/// In milliseconds.
pub fn percentile(times: &mut [Duration], percent: usize) -> f64 {
    times.sort();
    times[(times.len() * percent).div_ceil(100) - 1].as_secs_f64() * 1e3
}

/// How many appended blocks of 4 KiB reach the disk in a second.
pub fn disk_syncs(folder: &Path) -> f64 {
    const BLOCKS: u32 = 2_000;
    let mut file = std::fs::File::create(folder.join("disk")).unwrap();
    let append = |_| file.write_all(&[7; 4096]).and_then(|()| file.sync_data()).unwrap();
    f64::from(BLOCKS) / timed(|| (0..BLOCKS).for_each(append)).as_secs_f64()
}

/// Each client sends one request after the other. Returns the requests per second, and a note on latency and the clients' own cost.
pub fn throughput<C: Send>(clients: Vec<C>, request: impl Fn(&mut C) + Sync) -> (f64, String) {
    let used = || processor_time_of(std::process::id());
    let (start, used_before) = (Instant::now(), used());
    let run = &|mut client: C| {
        let mut times = Vec::new();
        while start.elapsed() < DURATION {
            times.push(timed(|| request(&mut client)));
        }
        times
    };
    let times: Vec<_> = thread::scope(|scope| {
        let threads: Vec<_> = clients.into_iter().map(|client| scope.spawn(move || run(client))).collect();
        threads.into_iter().map(|thread| thread.join().unwrap()).collect()
    });
    let (seconds, cores) = (start.elapsed().as_secs_f64(), thread::available_parallelism().unwrap().get());
    let share = (used() - used_before).as_secs_f64() / seconds / cores as f64;
    let warning = if share > GENERATOR_SHARE_MAX { ", WHICH LIMITS THIS FIGURE" } else { "" };
    let mut times = times.concat();
    let [p50, p99] = [50, 99].map(|percent| percentile(&mut times, percent));
    let note = format!("p50 {p50:.0} ms, p99 {p99:.0} ms; the clients took {:.0}% of the CPU{warning}", share * 100.0);
    (times.len() as f64 / seconds, note)
}

/// Prints the time from the start of a push until `event` arrives on the stream, and returns its p99 in milliseconds.
///
/// The pauses between pushes vary over `period`, so that pushes don't fall into step with a server that polls.
pub fn event_latency(
    what: &str,
    target: &str,
    period: Duration,
    mut stream: Connection,
    event: &'static str,
    mut push: impl FnMut(),
) -> f64 {
    const ROUNDS: u32 = 100;
    let (sender, arrivals) = mpsc::channel();
    thread::spawn(move || {
        let events =
            std::iter::from_fn(|| stream.chunk()).filter(|chunk| String::from_utf8_lossy(chunk).contains(event));
        events.map(|_| Instant::now()).try_for_each(|at| sender.send(at))
    });
    // warms up, and lets the stream's opening events pass
    push();
    thread::sleep(Duration::from_secs(1));
    let round = |round: u32| {
        thread::sleep(period * (round + 1) / ROUNDS);
        arrivals.try_iter().for_each(drop);
        let start = Instant::now();
        push();
        arrivals.recv_timeout(PATIENCE).expect("an event") - start
    };
    let mut times: Vec<_> = (0..ROUNDS).map(round).collect();
    let [p50, p99] = [50, 99].map(|percent| percentile(&mut times, percent));
    row(what, &format!("p99 {p99:.1} ms"), target, &format!("p50 {p50:.1} ms"));
    p99
}

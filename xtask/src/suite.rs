//! Running the test programs: two at once, because most tests wait for servers and for one another more than they compute.

use crate::isolation::Isolation;
use crate::process::{beside, note, output, step, target};
use crate::quick::{Division, Scope};
use crate::selection::Tests;
use crate::session::Session;
use crate::tally::{self, Tally};
use anyhow::{Context, Result, bail};
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{ChildStdout, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

const WINDOW: &str = "window";
/// These take longest, so each starts a lane and all others follow.
const FIRST: [&str; 2] = [WINDOW, "headless"];
/// Their tests that put a bound on a measured time. They run one by one at the end, when nothing else uses the machine.
const TIMED: [&str; 10] = [
    "assistant::facts::a_check_against_ten_thousand_passages_",
    "assistant::suggestions::a_whole_answer_takes_",
    "assistant::the_first_word_shows_at_once_",
    "inbox::large::a_page_takes_",
    "kept::a_program_that_is_killed_",
    "sync::live::ada_sees_that_ben_has_",
    "sync::live::ben_s_words_are_on_",
    "metrics::large::the_overview_takes_",
    "personas::today::a_change_among_30000_",
    "personas::today::a_start_or_a_changed_fact_",
];
/// The window journeys that the full suite runs once more, outside their usual engine (`tests/window/engines.rs`).
const AGAIN: [(Engine, &str); 3] = [
    (Engine::Window, "by_keyboard:: changes:: emoji:: mentions::a_contact_"),
    // layout, the caret, dragging, files and video
    (
        Engine::Chromium,
        "calendar:: cards::a_dropped_photo_ comments:: composing:: crops:: everyday:: films:: imports:: \
         inbox::conversations_are_worked_through_ navigation:: picked:: week:: writing::",
    ),
    // shortcuts
    (
        Engine::ChromiumMac,
        "by_keyboard:: calendar:: changes:: few_keys:: ideas:: inbox::conversations_are_worked_through_ navigation::",
    ),
];
/// The headless tests that the full suite runs once more with a current ffmpeg.
const WITH_FFMPEG: [&str; 5] =
    ["media::video_", "media::ffmpeg_", "media::burned_", "media::library::", "at_rest::video::"];
/// It keeps several servers under full load, which starves any test beside it, so it runs alone.
const LOAD_TEST: &str = "killed";
/// Some of its tests compare times: little runs beside it any more.
const LAST: &str = "http";
/// A quicker program is left out of the table of times.
const LISTED_TIME: Duration = Duration::from_secs(5);
/// A program that says nothing for so long hangs, and is ended: no test takes half of it.
const SILENCE: Duration = Duration::from_secs(900);

/// What shows the interface to the window tests.
#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub enum Engine {
    /// The desktop app
    Window,
    /// Chromium, as on Windows
    Chromium,
    /// Chromium with a Mac's shortcuts
    ChromiumMac,
}

impl Engine {
    pub const fn variable(self) -> (&'static str, &'static str) {
        let name = match self {
            Self::Window => "window",
            Self::Chromium => "chromium",
            Self::ChromiumMac => "chromium-mac",
        };
        ("SENDOFF_TEST_ENGINE", name)
    }
}

/// A built test program.
#[derive(Debug, Clone)]
pub struct Program {
    name: String,
    executable: PathBuf,
    /// That of its package, where cargo starts tests.
    folder: PathBuf,
    /// Built from a package's own sources, not from a file in `tests/`.
    is_unit_tests: bool,
    /// The tests to run, unless it is all.
    only: Option<Vec<String>>,
    /// The default tests to skip, if `only` names none.
    skip: Vec<String>,
    /// How many tests are left to `--rest`.
    left_to_rest: usize,
    /// How many tests are left to the full suite.
    left_out: usize,
    /// Whether those are the [`TIMED`] ones.
    is_timed: bool,
    /// `None` leaves the choice to each window test.
    engine: Option<Engine>,
    /// The folder of an ffmpeg to use instead of the system's.
    ffmpeg: Option<PathBuf>,
}

/// The test programs that `cargo test` builds for this selection.
pub fn programs(cargo_test: &mut Command, selection: &[&str]) -> Result<Vec<Program>> {
    cargo_test.args(["--no-run", "--message-format=json-render-diagnostics"]).args(selection);
    output(cargo_test.stderr(Stdio::inherit()))?.lines().filter_map(|line| program(line).transpose()).collect()
}

/// Narrows each program to the tests of the scope. The [`TIMED`] ones become a program of their own.
///
/// `args` are the user's arguments for the programs. If they choose only full-only tests, these run.
pub fn select(programs: Vec<Program>, args: &[String], scope: Scope) -> Result<Vec<Program>> {
    let has_all = args.is_empty() && FIRST.iter().all(|name| programs.iter().any(|program| program.name == *name));
    let listed = programs.iter().map(|program| Tests::of(&program.executable, args)).collect::<Result<Vec<_>>>()?;
    let full = scope == Scope::Full || !args.is_empty() && listed.iter().all(|tests| tests.default.is_empty());
    let is_known = |name: &&str| {
        listed.iter().flat_map(|tests| tests.default.iter().chain(&tests.full_only)).any(|test| test.starts_with(name))
    };
    if has_all && let Some(name) = TIMED.into_iter().find(|name| !is_known(name)) {
        bail!("no test's name starts with {name}: update TIMED in xtask/src/suite.rs");
    }
    let division = Division::read()?;
    // other systems lack some tests
    if scope == Scope::Quick && cfg!(target_os = "linux") {
        let mut all = Vec::new();
        for (program, tests) in programs.iter().zip(&listed) {
            all.extend(tests.default.iter().map(|test| (program.name.as_str(), test.as_str())));
        }
        division.check(&all)?;
    }
    let mut selected = Vec::new();
    for (program, Tests { default: mut tests, full_only: mut left_out }) in programs.into_iter().zip(listed) {
        let mut others: Vec<_> = tests.extract_if(.., |test| !division.includes(scope, &program.name, test)).collect();
        let left_to_rest = if scope == Scope::Quick { others.len() } else { 0 };
        let adds_marked = full && !left_out.is_empty();
        if full {
            tests.append(&mut left_out);
        }
        let (timed, tests): (Vec<_>, Vec<_>) =
            tests.into_iter().partition(|test| TIMED.iter().any(|name| test.starts_with(name)));
        others.extend_from_slice(&timed);
        if !timed.is_empty() {
            selected.push(Program { only: Some(timed), is_timed: true, ..program.clone() });
        }
        // hundreds of names would be too long for a command line on Windows
        let is_shorter_to_skip = others.is_empty() || (args.is_empty() && others.len() < tests.len());
        let program = Program { left_to_rest, left_out: left_out.len(), ..program };
        selected.push(if is_shorter_to_skip && !adds_marked && program.name != WINDOW {
            Program { skip: others, ..program }
        } else {
            Program { only: Some(tests), ..program }
        });
    }
    Ok(selected)
}

/// The window journeys that the full suite runs once more, each in another engine than its usual one.
pub fn in_other_engines(programs: &[Program]) -> Vec<Program> {
    let mut again = Vec::new();
    for program in programs.iter().filter(|program| program.name == WINDOW && !program.is_timed) {
        for (engine, names) in AGAIN {
            let is_listed = |test: &&String| names.split(' ').any(|name| test.starts_with(name));
            let only = program.only.iter().flatten().filter(is_listed).cloned().collect();
            again.push(Program { only: Some(only), engine: Some(engine), ..program.clone() });
        }
    }
    again
}

/// The chosen video tests once more, with the ffmpeg in the folder that `install` returns.
pub fn with_other_ffmpeg(programs: &[Program], install: fn() -> Result<Option<PathBuf>>) -> Result<Option<Program>> {
    let Some(program) = programs.iter().find(|program| program.name == "headless" && !program.is_timed) else {
        return Ok(None);
    };
    let is_listed = |test: &&String| WITH_FFMPEG.iter().any(|name| test.starts_with(name));
    let only: Vec<String> = program.only.iter().flatten().filter(is_listed).cloned().collect();
    let folder = if only.is_empty() { None } else { install()? };
    let name = format!("{} (current ffmpeg)", program.name);
    Ok(folder.map(|folder| Program { name, only: Some(only), ffmpeg: Some(folder), ..program.clone() }))
}

/// Runs all window tests in this engine.
pub fn in_engine(programs: &mut [Program], engine: Engine) {
    for program in programs.iter_mut().filter(|program| program.name == WINDOW) {
        program.engine = Some(engine);
    }
}

/// What a message of cargo tells of a test program; most are about something else.
fn program(message: &str) -> Result<Option<Program>> {
    #[derive(serde::Deserialize)]
    struct Message {
        executable: Option<PathBuf>,
        profile: Option<Profile>,
        target: Option<Target>,
        manifest_path: Option<PathBuf>,
    }
    #[derive(serde::Deserialize)]
    struct Profile {
        test: bool,
    }
    #[derive(serde::Deserialize)]
    struct Target {
        name: String,
        kind: Vec<String>,
    }
    let message: Message = serde_json::from_str(message).context("cargo answered something else than JSON")?;
    let Message { executable: Some(executable), profile: Some(Profile { test: true }), .. } = message else {
        return Ok(None);
    };
    let Target { name, kind } = message.target.context("a test program without a name")?;
    let folder = message.manifest_path.as_deref().and_then(Path::parent).context("a test program without a package")?;
    let is_unit_tests = kind != ["test"];
    Ok(Some(Program {
        name,
        executable,
        folder: folder.to_path_buf(),
        is_unit_tests,
        only: None,
        skip: Vec::new(),
        left_to_rest: 0,
        left_out: 0,
        is_timed: false,
        engine: None,
        ffmpeg: None,
    }))
}

/// Runs them all, whatever fails: one run tells everything that is broken. `prepare` gives each command its arguments and variables.
pub fn run(mut programs: Vec<Program>, on_desktop: bool, prepare: impl Fn(&mut Command) + Sync) -> Result<()> {
    programs.sort_by_key(|program| {
        let name = program.name.as_str();
        (name == LAST, FIRST.iter().position(|first| *first == name).unwrap_or(FIRST.len()))
    });
    let (begun, isolation) = (Instant::now(), Isolation::detect());
    note(isolation.describe());
    let (alone, programs): (Vec<_>, Vec<_>) =
        programs.into_iter().partition(|program| program.is_timed || program.name == LOAD_TEST);
    let waiting = Mutex::new(programs.into_iter());
    let next = || waiting.lock().unwrap_or_else(PoisonError::into_inner).next();
    // each lane has a desktop of its own
    let lane = |name: &str| -> Result<Vec<Finished>> {
        let Some(first) = next() else { return Ok(Vec::new()) };
        let session = on_desktop.then(|| Session::open(name)).transpose()?;
        let programs = std::iter::once(first).chain(std::iter::from_fn(next));
        programs.map(|program| program.run(isolation, session.as_ref(), &prepare)).collect()
    };
    let (mut finished, more) = beside(|| lane("one"), || lane("two"))?;
    finished.extend(more);
    *waiting.lock().unwrap_or_else(PoisonError::into_inner) = alone.into_iter();
    finished.extend(lane("alone")?);
    report_times(&mut finished, begun.elapsed())?;
    let mut summary = vec![isolation.describe().to_owned()];
    summary.extend(tally::summary(finished.iter().map(|program| &program.tally)));
    let failed: Vec<Failed> = finished.into_iter().filter_map(|program| program.failed).collect();
    for Failed { name, report } in &failed {
        // once more and in one piece: above it stands among the lines of other programs
        step(&format!("what failed in {name}"));
        print(report);
    }
    step("result");
    for Failed { report, .. } in &failed {
        print(&tally::panics(report));
    }
    print(&summary);
    if let Some(page) = std::env::var_os("GITHUB_STEP_SUMMARY") {
        let mut page = std::fs::File::options().create(true).append(true).open(page)?;
        writeln!(page, "```\n{}\n```", summary.join("\n"))?;
    }
    if failed.is_empty() {
        return Ok(());
    }
    bail!("failed: {}", failed.iter().map(|failed| failed.name.as_str()).collect::<Vec<_>>().join(", "))
}

/// Prints the time of each program and of the slowest tests, and writes every test's time to a file.
fn report_times(finished: &mut [Finished], total: Duration) -> Result<()> {
    let mut tests = Vec::new();
    finished.sort_by_key(|program| std::cmp::Reverse(program.took));
    step("wall and CPU seconds by test program");
    let row = |took: Duration, cpu: Option<f32>, name: &str| {
        let cpu = cpu.map_or_else(|| "?".to_owned(), |cpu| format!("{cpu:.1}"));
        note(&format!("{:>7.1} {cpu:>7}  {name}", took.as_secs_f32()));
    };
    for Finished { name, took, cpu_s, threads, tally, .. } in &*finished {
        if *took >= LISTED_TIME {
            row(*took, *cpu_s, name);
        }
        tests.extend(tally.times(*threads).map(|(test, seconds)| (seconds, format!("{seconds:.2}\t{name}\t{test}\n"))));
    }
    row(total, finished.iter().map(|program| program.cpu_s).sum(), "total");
    tests.sort_by(|one, other| other.0.total_cmp(&one.0));
    let file = target().join("test-times.tsv");
    step(&format!("slowest tests; all are in {}", file.display()));
    tests.iter().take(10).for_each(|(_, line)| note(line.trim_end()));
    std::fs::create_dir_all(target())?;
    Ok(std::fs::write(file, tests.into_iter().map(|(_, line)| line).collect::<String>())?)
}

#[derive(Debug)]
struct Finished {
    name: String,
    took: Duration,
    /// With every process that it started. Measured on Linux only.
    cpu_s: Option<f32>,
    threads: usize,
    tally: Tally,
    failed: Option<Failed>,
}

#[derive(Debug)]
struct Failed {
    name: String,
    /// What the program said of its failures, or all if it did not come to that.
    report: Vec<String>,
}

impl Program {
    pub fn is_unit_tests(&self) -> bool {
        self.is_unit_tests
    }

    fn run(&self, isolation: Isolation, session: Option<&Session>, prepare: impl Fn(&mut Command)) -> Result<Finished> {
        let begun = Instant::now();
        let (mut tally, skip_log) = (Tally::default(), tempfile::NamedTempFile::new()?);
        let cpu_report = tempfile::NamedTempFile::new()?;
        let mut command = isolation.command(&self.executable);
        if cfg!(target_os = "linux") {
            // this path stays valid if cargo replaces xtask meanwhile
            let isolated = std::mem::replace(&mut command, Command::new("/proc/self/exe"));
            command.arg("supervise").args((self.name != WINDOW).then_some("--yield"));
            command.arg(cpu_report.path()).arg(isolated.get_program());
            command.arg("--").args(isolated.get_args()).stdin(Stdio::piped());
        }
        // most tests wait for servers more than they compute, but window tests take turns at the desktop
        let cores = std::thread::available_parallelism().map_or(2, usize::from);
        let threads = if self.is_timed || self.name == WINDOW { 1 } else { cores * 3 / 2 };
        command.env("RUST_TEST_THREADS", threads.to_string());
        command.env("SENDOFF_SKIP_LOG", skip_log.path()).envs(self.engine.map(Engine::variable));
        prepare(command.current_dir(&self.folder));
        if let Some(session) = session {
            session.within(&mut command);
        }
        if let Some(folder) = self.ffmpeg.clone() {
            let path = std::env::var_os("PATH").unwrap_or_default();
            command.env("PATH", std::env::join_paths([folder].into_iter().chain(std::env::split_paths(&path)))?);
        }
        if let Some(only) = &self.only {
            // without any name, the harness would run all tests
            let exact = command.get_args().all(|arg| arg != "--exact").then_some("--exact");
            command.arg("--include-ignored").args(exact).args(only).args(only.is_empty().then_some("none"));
        } else if !self.skip.is_empty() {
            command.arg("--exact").args(self.skip.iter().flat_map(|test| ["--skip", test]));
        }
        let mut child =
            command.stdout(Stdio::piped()).spawn().with_context(|| format!("could not start {}", self.name))?;
        let said = child.stdout.take().map(lines).context("its output is not there")?;
        // `wait` would close it, which tells the supervisor to kill the program
        let mut input = child.stdin.take();
        let mut report = Vec::new();
        loop {
            let line = match said.recv_timeout(SILENCE) {
                Ok(line) => tally.read(line?, begun.elapsed().as_secs_f32(), &std::fs::read_to_string(&skip_log)?),
                Err(RecvTimeoutError::Disconnected) => break,
                Err(RecvTimeoutError::Timeout) => {
                    if input.take().is_none() {
                        child.kill()?;
                    }
                    report = unended(&report);
                    // with one thread, the unfinished line names the test
                    report.extend(said.recv_timeout(Duration::from_secs(30)).into_iter().flatten());
                    report.push(format!("ended: it said nothing for {} s", SILENCE.as_secs()));
                    break;
                }
            };
            if line == "failures:" && !report.iter().any(|said| said == "failures:") {
                report.clear();
            }
            print(std::slice::from_ref(&line));
            report.push(line);
        }
        let status = child.wait()?;
        if !status.success() {
            tally.note_failure();
        }
        tally.note_left_out(self.left_to_rest, "slower tests, which `cargo xtask test --rest` runs");
        tally.note_left_out(self.left_out, "the longest tests, which `cargo xtask test --full` runs");
        let name =
            self.engine.map_or_else(|| self.name.clone(), |engine| format!("{} ({})", self.name, engine.variable().1));
        let failed = (!status.success()).then(|| Failed { name: name.clone(), report });
        let cpu_s = std::fs::read_to_string(cpu_report)?.parse().ok();
        Ok(Finished { name, took: begun.elapsed(), cpu_s, threads, tally, failed })
    }
}

/// Of the tests that were said to be slow, those that never came to an end.
fn unended(report: &[String]) -> Vec<String> {
    let slow = report.iter().filter(|line| line.ends_with("has been running for over 60 seconds"));
    let ended =
        |test: &str| report.iter().any(|line| line.strip_prefix(test).is_some_and(|rest| rest.starts_with(" ... ")));
    slow.filter(|line| line.split(" has been").next().is_some_and(|test| !ended(test))).cloned().collect()
}

/// What a program says, line by line as it comes.
fn lines(told: ChildStdout) -> Receiver<std::io::Result<String>> {
    let (send, said) = mpsc::channel();
    // it ends with the output, or with the first line that nobody takes any more
    std::thread::spawn(move || {
        let lines = BufReader::new(told).split(b'\n');
        lines.map(|line| Ok(String::from_utf8_lossy(&line?).into_owned())).try_for_each(|line| send.send(line).ok())
    });
    said
}

/// Whole lines, whoever else prints at this moment.
#[expect(clippy::print_stdout, reason = "what the tests say")]
fn print(lines: &[String]) {
    for line in lines {
        println!("{line}");
    }
}

#[cfg(test)]
mod tests {
    use super::unended;

    #[test]
    fn who_hangs_is_named() {
        let said = [
            "test a ... ok",
            "test b has been running for over 60 seconds",
            "test c has been running for over 60 seconds",
        ];
        let report: Vec<String> = said.into_iter().chain(["test b ... ok"]).map(str::to_owned).collect();
        assert_eq!(unended(&report), ["test c has been running for over 60 seconds"]);
    }
}

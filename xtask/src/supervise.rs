//! Runs a test program as the parent of everything that it starts (ADR 153). Daemons and the children of killed processes would
//! otherwise go to `init`, where they keep running and their CPU time isn't counted.

use anyhow::{Result, ensure};
use rustix::process::{
    Pid, Resource, Rlimit, Signal, WaitOptions, getpid, getrlimit, kill_process, nice, set_child_subreaper, setrlimit,
    wait,
};
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{fs, io, thread};

/// Test servers stop and delete their data when the test program ends. They get this long.
const GRACE: Duration = Duration::from_secs(5);
/// About two fifths of the normal share: the tests that yield have time limits too.
const NICENESS: i32 = 4;
/// Scripted servers listen until their test program ends, and many systems allow only 1,024.
const OPEN_FILES: u64 = 8_192;

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Lower its priority, so that a window test beside it doesn't wait for a core
    #[arg(long = "yield")]
    yields: bool,
    /// Receives the CPU seconds
    report: PathBuf,
    program: PathBuf,
    #[arg(last = true)]
    args: Vec<OsString>,
}

/// Closing standard input kills the program.
pub fn run(args: &Args) -> Result<()> {
    set_child_subreaper(Some(getpid()))?;
    if args.yields {
        nice(NICENESS)?;
    }
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    if current.is_some_and(|current| current < OPEN_FILES) {
        setrlimit(Resource::Nofile, Rlimit { current: Some(OPEN_FILES.min(maximum.unwrap_or(OPEN_FILES))), maximum })?;
    }
    let program = Pid::from_child(&Command::new(&args.program).args(&args.args).stdin(Stdio::null()).spawn()?);
    thread::spawn(move || io::copy(&mut io::stdin(), &mut io::sink()).map(|_| kill_process(program, Signal::KILL)));
    let (mut code, mut signal) = (None, None);
    // fails once no child is left
    while let Ok(Some((child, status))) = wait(WaitOptions::empty()) {
        if child == program {
            (code, signal) = (status.exit_status(), status.terminating_signal());
            thread::spawn(kill_leftovers);
        }
    }
    // proc_pid_stat(5): cutime and cstime, in hundredths of a second
    let stat = fs::read_to_string("/proc/self/stat")?;
    let ticks = stat.rsplit(')').take(1).flat_map(str::split_whitespace).skip(13).take(2).flat_map(str::parse::<f32>);
    fs::write(&args.report, (ticks.sum::<f32>() / 100.0).to_string())?;
    ensure!(code == Some(0), "a test program failed: exit code {code:?}, signal {signal:?}");
    Ok(())
}

/// Repeats, because the children of a killed process become ours.
fn kill_leftovers() {
    thread::sleep(GRACE);
    let parent = format!("\nPPid:\t{}\n", std::process::id());
    let is_child = |id: &i32| fs::read_to_string(format!("/proc/{id}/status")).is_ok_and(|text| text.contains(&parent));
    while let Ok(all) = fs::read_dir("/proc") {
        let ids = all.flatten().filter_map(|entry| entry.file_name().to_str()?.parse().ok());
        for child in ids.filter(is_child).filter_map(Pid::from_raw) {
            // it may have ended meanwhile
            let _ = kill_process(child, Signal::KILL);
        }
        thread::sleep(Duration::from_millis(50));
    }
}

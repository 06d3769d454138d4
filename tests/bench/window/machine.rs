//! What the program takes of the machine: memory and disk.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::{Context, Result, ensure};
use testkit::until;

/// What a program and all its descendants use.
#[derive(Default)]
pub struct Usage {
    pub processes: usize,
    /// The proportional set size: a shared page counts once.
    pub megabytes: f64,
    /// The part of it that is in no file, so the system can't drop it.
    pub anonymous: f64,
    pub cpu: Duration,
}

pub fn usage(program: &Path) -> Result<Usage> {
    let all = processes();
    let own = all.iter().find(|process| process.executable.as_deref() == Some(program));
    let (mut usage, mut left) = (Usage::default(), vec![own.context("the program does not run")?.id]);
    while let Some(id) = left.pop() {
        // one that has ended has no executable
        left.extend(all.iter().filter(|one| one.parent == id && one.executable.is_some()).map(|one| one.id));
        let sizes = fs::read_to_string(format!("/proc/{id}/smaps_rollup"))?;
        let megabytes = |name: &'static str| -> Result<f64> {
            let line = sizes.lines().find_map(|line| line.strip_prefix(name)).context(name)?;
            Ok(line.trim_end_matches("kB").trim().parse::<f64>()? * 1024.0 / 1e6)
        };
        usage.processes += 1;
        usage.megabytes += megabytes("Pss:")?;
        usage.anonymous += megabytes("Pss_Anon:")?;
        usage.cpu += testkit::process::processor_time_of(id);
    }
    Ok(usage)
}

/// When the program was started, in milliseconds since 1970, to the hundredth of a second that the system keeps.
#[expect(clippy::disallowed_methods, reason = "it is this machine's own clock that is asked for")]
pub fn begun(program: &Path) -> Result<f64> {
    const HUNDREDTHS: f64 = 10.0;
    let own = processes().into_iter().find(|process| process.executable.as_deref() == Some(program));
    let own = own.context("the program does not run")?;
    let stat = fs::read_to_string(format!("/proc/{}/stat", own.id))?;
    // after the name, which may hold anything, `starttime` is the twentieth: proc_pid_stat(5)
    let ticks: f64 =
        stat.rsplit(')').next().and_then(|rest| rest.split_whitespace().nth(19)).context("no time")?.parse()?;
    let up: f64 = fs::read_to_string("/proc/uptime")?.split_whitespace().next().context("no time")?.parse()?;
    let now = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs_f64();
    Ok((now - up) * 1e3 + ticks * HUNDREDTHS)
}

/// Ends the program as the system does when a person logs out, and waits for it: the next start finds what most starts find.
pub fn end(program: &Path) -> Result<()> {
    let own = || processes().into_iter().find(|process| process.executable.as_deref() == Some(program));
    let id = own().context("the program does not run")?.id;
    ensure!(Command::new("kill").arg(id.to_string()).status()?.success(), "the program cannot be told to end");
    until("the program has ended", Duration::from_secs(15), || own().is_none().then_some(()));
    Ok(())
}

struct Running {
    id: u32,
    parent: u32,
    executable: Option<PathBuf>,
}

fn processes() -> Vec<Running> {
    let folders = fs::read_dir("/proc").into_iter().flatten().flatten();
    let one = |path: PathBuf| {
        let id = path.file_name()?.to_str()?.parse().ok()?;
        let status = fs::read_to_string(path.join("status")).ok()?;
        let line = |name: &str| status.lines().find_map(|line| line.strip_prefix(name)).map(str::trim);
        Some(Running { id, parent: line("PPid:")?.parse().ok()?, executable: fs::read_link(path.join("exe")).ok() })
    };
    folders.filter_map(|entry| one(entry.path())).collect()
}

/// The code of the interface.
pub fn wasm(folder: &Path) -> Result<Vec<PathBuf>> {
    let files = fs::read_dir(folder)?.flatten().map(|entry| entry.path());
    let mut found: Vec<PathBuf> = files.filter(|path| path.extension().is_some_and(|end| end == "wasm")).collect();
    ensure!(!found.is_empty(), "no WASM in the interface's folder");
    found.sort();
    Ok(found)
}

#[expect(clippy::cast_precision_loss, reason = "sizes of files, shown with one decimal")]
pub fn size(path: &Path) -> Result<f64> {
    Ok(fs::metadata(path)?.len() as f64)
}

#[expect(clippy::cast_precision_loss, reason = "sizes of files, shown with one decimal")]
pub fn zipped(path: &Path) -> Result<f64> {
    let output = Command::new("gzip").args(["-9", "-c"]).arg(path).output()?;
    ensure!(output.status.success(), "gzip failed");
    Ok(output.stdout.len() as f64)
}

//! Child processes that never outlive their test.

use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex};
#[cfg(unix)]
use std::time::{Duration, Instant};

#[cfg(unix)]
use rustix::process::{Pid, Signal, kill_process_group};

/// How long the kernel may take to end what was killed.
#[cfg(unix)]
const LAST_MOMENTS: Duration = Duration::from_secs(10);

/// A process in a group of its own, with what it said. The group is killed when this is dropped.
#[derive(Debug)]
pub struct Process {
    child: Child,
    said: Arc<Mutex<String>>,
}

impl Process {
    /// Starts `command`; its standard input stays open as long as this lives.
    ///
    /// # Panics
    /// It cannot be started.
    pub fn start(mut command: Command) -> Self {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let mut child = command.spawn().unwrap_or_else(|error| panic!("{command:?}: {error}"));
        let said = Arc::new(Mutex::new(String::new()));
        listen(child.stdout.take().expect("a pipe"), Arc::clone(&said));
        listen(child.stderr.take().expect("a pipe"), Arc::clone(&said));
        Self { child, said }
    }

    /// Everything that it wrote so far, both streams.
    pub fn said(&self) -> String {
        self.said.lock().unwrap().clone()
    }

    /// SIGSTOP: it stands still as it is, until it [goes on](Self::goes_on).
    ///
    /// # Panics
    /// It has ended.
    #[cfg(unix)]
    pub fn stands_still(&self) {
        kill_process_group(self.pid(), Signal::STOP).expect("it runs");
    }

    /// SIGCONT.
    ///
    /// # Panics
    /// It has ended.
    #[cfg(unix)]
    pub fn goes_on(&self) {
        kill_process_group(self.pid(), Signal::CONT).expect("it stands still");
    }

    /// SIGKILL to the whole group: nothing in it gets to do anything any more.
    #[cfg(unix)]
    pub fn kill(&mut self) {
        // already gone is fine
        let _ = kill_process_group(self.pid(), Signal::KILL);
        let _ = self.child.wait();
        // the others of the group are no children of ours, and hold their locks and names until they are gone
        let begun = Instant::now();
        while begun.elapsed() < LAST_MOMENTS && group_lives(self.pid()) {
            std::thread::sleep(Duration::from_millis(5));
        }
    }

    /// SIGKILL to those of its group alone that run the program of this name.
    ///
    /// # Panics
    /// There is none.
    #[cfg(unix)]
    pub fn kill_only(&self, name: &str) {
        for one in self.members_named(name) {
            rustix::process::kill_process(one, Signal::KILL).expect("it runs");
        }
    }

    /// The `NAME=value` pairs that a program in its group was started with.
    ///
    /// # Panics
    /// No such program runs.
    #[cfg(unix)]
    pub fn environment_of(&self, name: &str) -> Vec<String> {
        let path = format!("/proc/{}/environ", self.members_named(name)[0].as_raw_nonzero());
        String::from_utf8_lossy(&std::fs::read(path).expect("it runs")).split('\0').map(str::to_owned).collect()
    }

    /// A size from `/proc/PID/status`, such as `RssAnon:`, of each program of that name in its group.
    #[cfg(unix)]
    pub fn kilobytes_of(&self, name: &str, field: &str) -> Vec<u64> {
        let size = |one: Member| {
            let status = fs::read_to_string(format!("/proc/{}/status", one.id.as_raw_nonzero())).ok()?;
            status.lines().find_map(|line| line.strip_prefix(field))?.trim_end_matches("kB").trim().parse().ok()
        };
        members(self.pid()).filter(|one| one.name.starts_with(name)).filter_map(size).collect()
    }

    #[cfg(unix)]
    fn members_named(&self, name: &str) -> Vec<Pid> {
        // proc_pid_comm(5): of a longer name only this much is known
        let known: String = name.chars().take(15).collect();
        let named: Vec<Pid> = members(self.pid()).filter(|one| one.name == known).map(|one| one.id).collect();
        assert!(!named.is_empty(), "no {name} is running");
        named
    }

    /// Asks it to end, and waits until it did.
    #[cfg(unix)]
    pub fn end(mut self) -> ExitStatus {
        let _ = rustix::process::kill_process(self.pid(), Signal::TERM);
        self.child.wait().expect("a child can be waited for")
    }

    /// How it ended, if it did.
    pub fn ended(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().expect("a child can be asked")
    }

    /// The most memory that it has had resident so far.
    ///
    /// # Panics
    /// It has ended.
    pub fn peak_memory_kb(&self) -> u64 {
        self.status_kb("VmHWM:")
    }

    /// Its resident memory.
    ///
    /// # Panics
    /// It has ended.
    pub fn memory_kb(&self) -> u64 {
        self.status_kb("VmRSS:")
    }

    /// The part of its resident memory that the system can't drop and read again from a file.
    ///
    /// # Panics
    /// It has ended.
    pub fn anonymous_memory_kb(&self) -> u64 {
        self.status_kb("RssAnon:")
    }

    fn status_kb(&self, field: &str) -> u64 {
        let status = fs::read_to_string(format!("/proc/{}/status", self.child.id())).expect("it runs");
        let value = status.lines().find_map(|line| line.strip_prefix(field)).expect(field);
        value.trim_end_matches("kB").trim().parse().expect("a number")
    }

    /// Sets the peak to what is resident now.
    ///
    /// # Panics
    /// It has ended.
    pub fn reset_peak_memory(&self) {
        fs::write(format!("/proc/{}/clear_refs", self.child.id()), "5").expect("it runs");
    }

    /// The processor time that it has used so far.
    ///
    /// # Panics
    /// It has ended.
    pub fn processor_time(&self) -> std::time::Duration {
        processor_time_of(self.child.id())
    }

    #[cfg(unix)]
    fn pid(&self) -> Pid {
        Pid::from_child(&self.child)
    }
}

#[cfg(windows)]
impl Process {
    /// Kills the process, but not its children.
    pub fn kill(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }

    /// Windows has no SIGTERM. A process that is still running is killed and counts as successful.
    pub fn end(mut self) -> ExitStatus {
        self.ended().unwrap_or_default()
    }
}

/// The processor time that a process has used so far.
///
/// # Panics
/// It has ended.
pub fn processor_time_of(id: u32) -> std::time::Duration {
    let stat = fs::read_to_string(format!("/proc/{id}/stat")).expect("it runs");
    // user and system time, in hundredths of a second
    let fields = stat.rsplit(')').next().unwrap_or_default().split_whitespace().skip(11).take(2);
    std::time::Duration::from_millis(10 * fields.map(|ticks| ticks.parse::<u64>().expect("a number")).sum::<u64>())
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Whether a process of this group still holds anything.
#[cfg(unix)]
fn group_lives(group: Pid) -> bool {
    members(group).next().is_some()
}

#[cfg(unix)]
struct Member {
    id: Pid,
    name: String,
}

/// Who is in a group. One that ended and was not asked how is not, once its last thread is gone.
#[cfg(unix)]
fn members(group: Pid) -> impl Iterator<Item = Member> {
    let group = group.as_raw_nonzero().to_string();
    fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(move |process| {
        let stat = fs::read_to_string(process.path().join("stat")).ok()?;
        // proc_pid_stat(5): the name in brackets may hold anything; state, parent, group and, later, the threads come after it
        let (front, rest) = stat.rsplit_once(") ")?;
        let (id, name) = front.split_once(" (")?;
        let fields: Vec<&str> = rest.split(' ').collect();
        let ended = matches!(fields.first(), Some(&("Z" | "X"))) && matches!(fields.get(17), Some(&("0" | "1")));
        let member = Member { id: Pid::from_raw(id.parse().ok()?)?, name: name.to_owned() };
        (!ended && fields.get(2) == Some(&group.as_str())).then_some(member)
    })
}

fn listen(stream: impl Read + Send + 'static, said: Arc<Mutex<String>>) {
    std::thread::spawn(move || {
        for line in BufReader::new(stream).lines().map_while(Result::ok) {
            let mut said = said.lock().unwrap();
            said.push_str(&line);
            said.push('\n');
        }
    });
}

//! A job object that only this process has open. Windows closes it when the process ends, and then ends the job's members.
#![expect(unsafe_code, reason = "the standard library has no job objects")]

use std::os::windows::io::{AsRawHandle as _, FromRawHandle as _, OwnedHandle};
use std::ptr::null;
use std::sync::LazyLock;

use windows_sys::Win32::Foundation::HANDLE;
use windows_sys::Win32::System::JobObjects::{
    AssignProcessToJobObject, CreateJobObjectW, JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE,
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION, JobObjectExtendedLimitInformation, SetInformationJobObject,
};
use windows_sys::Win32::System::Threading::{OpenProcess, PROCESS_SET_QUOTA, PROCESS_TERMINATE};

static JOB: LazyLock<Option<OwnedHandle>> = LazyLock::new(create);

/// The caller still has the child's handle, so the id can't have passed to another process.
pub(crate) fn add(id: u32) {
    // SAFETY: the call takes numbers, and returns a new handle or null
    let child = unsafe { own(OpenProcess(PROCESS_SET_QUOTA | PROCESS_TERMINATE, 0, id)) };
    if let (Some(job), Some(child)) = (&*JOB, child) {
        // SAFETY: both handles are open
        unsafe { AssignProcessToJobObject(job.as_raw_handle(), child.as_raw_handle()) };
    }
}

fn create() -> Option<OwnedHandle> {
    // SAFETY: null asks for a job without a name that children don't inherit; the call returns a new handle or null
    let job = unsafe { own(CreateJobObjectW(null(), null())) }?;
    let mut limits = JOBOBJECT_EXTENDED_LIMIT_INFORMATION::default();
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    let (class, size) = (JobObjectExtendedLimitInformation, u32::try_from(size_of_val(&limits)).ok()?);
    // SAFETY: `limits` has the type that `class` names, and outlives the call
    let succeeded = unsafe { SetInformationJobObject(job.as_raw_handle(), class, (&raw const limits).cast(), size) };
    (succeeded != 0).then_some(job)
}

/// # Safety
/// `handle` is null, or open and without another owner.
unsafe fn own(handle: HANDLE) -> Option<OwnedHandle> {
    // SAFETY: the caller says so
    (!handle.is_null()).then(|| unsafe { OwnedHandle::from_raw_handle(handle) })
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead as _, BufReader};
    use std::process::{Command, Stdio};
    use std::time::Duration;

    const ROLE: &str = "SENDOFF_TEST_ROLE";

    fn this_test(role: &str) -> Command {
        let mut command = Command::new(std::env::current_exe().unwrap());
        command.args(["a_child_ends_when_its_parent_is_killed", "--nocapture"]).env(ROLE, role);
        command
    }

    #[test]
    fn a_child_ends_when_its_parent_is_killed() {
        match std::env::var(ROLE).as_deref() {
            Ok("parent") => {
                let mut child = this_test("child").spawn().unwrap();
                crate::end_with_parent(child.id());
                println!("started");
                child.wait().unwrap();
            }
            Ok(_) => {
                std::thread::sleep(Duration::from_secs(20));
                println!("survived");
            }
            Err(_) => {
                let mut parent = this_test("parent").stdout(Stdio::piped()).spawn().unwrap();
                // both write to this pipe, so it ends with the last of them
                let mut lines = BufReader::new(parent.stdout.take().unwrap()).lines().map_while(Result::ok);
                assert!(lines.any(|line| line.contains("started")));
                parent.kill().unwrap();
                parent.wait().unwrap();
                assert!(!lines.any(|line| line.contains("survived")));
            }
        }
    }
}

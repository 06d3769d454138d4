//! What `/proc` and the dynamic loader tell about this process.

use std::ffi::{c_int, c_void};
use std::fs;
use std::ops::Range;

use rustix::process::{Pid, Signal, getpid, kill_process};

/// Ends this process's own children of that name. The kernel keeps a name's first 15 bytes.
pub(super) fn end_children(name: &str) {
    let marker = format!(" ({name}) ");
    let child = |entry: fs::DirEntry| {
        let id = Pid::from_raw(entry.file_name().to_str()?.parse().ok()?)?;
        // the id, the name, the state and the parent: proc_pid_stat(5)
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        let parent = stat.strip_prefix(entry.file_name().to_str()?)?.strip_prefix(&marker)?.split(' ').nth(1)?;
        (Pid::from_raw(parent.parse().ok()?)? == getpid()).then_some(id)
    };
    for id in fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(child) {
        if let Err(error) = kill_process(id, Signal::TERM) {
            tracing::warn!(error.message = %error, name, "a process that is no longer needed keeps running");
        }
    }
}

#[expect(unsafe_code, reason = "the standard library has no such call")]
pub(crate) fn unmap_code() {
    let Ok(smaps) = fs::read("/proc/self/smaps") else { return };
    let mut unchanged = unchanged_mappings(&String::from_utf8_lossy(&smaps));
    // SAFETY: the callback gets the type that it expects, which outlives the call
    unsafe { libc::dl_iterate_phdr(Some(unmap_library), (&raw mut unchanged).cast()) };
}

/// The loader holds its lock meanwhile, so the library can't be unloaded and its addresses reused.
#[expect(unsafe_code, reason = "a callback of the loader")]
unsafe extern "C" fn unmap_library(library: *mut libc::dl_phdr_info, _: usize, unchanged: *mut c_void) -> c_int {
    // SAFETY: the loader passes a valid description, and the pointer from `unmap_code`
    let (library, unchanged) = unsafe { (&*library, &*unchanged.cast::<Vec<Range<usize>>>()) };
    // SAFETY: it only reads a setting
    let Ok(page) = usize::try_from(unsafe { libc::sysconf(libc::_SC_PAGESIZE) }) else { return 0 };
    for index in 0..library.dlpi_phnum {
        // SAFETY: there are `dlpi_phnum` headers
        let segment = unsafe { &*library.dlpi_phdr.add(index.into()) };
        if segment.p_type != libc::PT_LOAD || segment.p_flags & libc::PF_W != 0 {
            continue;
        }
        let start = usize::try_from(library.dlpi_addr.wrapping_add(segment.p_vaddr));
        let (Ok(start), Ok(size)) = (start, usize::try_from(segment.p_memsz)) else { continue };
        for mapping in unchanged {
            let (first, end) = (start.max(mapping.start).next_multiple_of(page), (start + size).min(mapping.end));
            if first >= end {
                continue;
            }
            // SAFETY: these pages are read-only and equal to their file, from which the kernel maps them again when they are read
            unsafe { libc::madvise(std::ptr::without_provenance_mut(first), end - first, libc::MADV_DONTNEED) };
        }
    }
    0
}

/// The addresses of read-only files without a changed page. A debugger changes code, and so do some graphics drivers.
fn unchanged_mappings(smaps: &str) -> Vec<Range<usize>> {
    let (mut found, mut candidate) = (Vec::new(), None);
    for line in smaps.lines() {
        let mut words = line.split_ascii_whitespace();
        match (words.next(), words.next()) {
            (Some("Anonymous:" | "Swap:"), Some(size)) if size != "0" => candidate = None,
            // the last line of each mapping
            (Some("VmFlags:"), _) => found.extend(candidate.take()),
            (Some(addresses), Some("r--p" | "r-xp")) if words.nth(3).is_some_and(|path| path.starts_with('/')) => {
                let address = |hex| usize::from_str_radix(hex, 16).ok();
                candidate = addresses.split_once('-').and_then(|(start, end)| Some(address(start)?..address(end)?));
            }
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use std::os::unix::process::ExitStatusExt;

    use super::*;

    #[test]
    fn only_read_only_files_without_changes_are_unmapped() {
        let mapping = |head: &str, anonymous: u32, swapped: u32| {
            format!("{head}\nRss: 8 kB\nAnonymous: {anonymous} kB\nSwap: {swapped} kB\nVmFlags: rd mr\n")
        };
        let smaps = [
            mapping("1000-3000 r-xp 00000000 fe:00 7   /opt/my apps/lib.so", 0, 0),
            mapping("3000-5000 r-xp 00000000 fe:00 8   /lib/patched.so", 4, 0),
            mapping("5000-7000 r--p 00000000 fe:00 8   /lib/patched.so", 0, 4),
            mapping("7000-9000 rw-p 00000000 fe:00 8   /lib/data.so", 0, 0),
            mapping("9000-b000 r--p 00000000 00:00 0", 0, 0),
            mapping("b000-d000 r-xp 00000000 00:00 0   [vdso]", 0, 0),
            mapping("d000-f000 r--p 00002000 fe:00 7   /opt/my apps/lib.so (deleted)", 0, 0),
        ];
        assert_eq!(unchanged_mappings(&smaps.concat()), [0x1000..0x3000, 0xd000..0xf000]);
    }

    #[test]
    fn unmapped_constants_leave_the_process_and_come_back() {
        static TABLE: [u8; 4 << 20] = [7; 4 << 20];
        let is_whole = || std::hint::black_box(&TABLE).iter().step_by(4_096).all(|byte| *byte == 7);
        let kilobytes = || -> usize {
            let status = fs::read_to_string("/proc/self/smaps_rollup").unwrap();
            let size = |name| status.lines().find_map(|line| line.strip_prefix(name)?.split_whitespace().next());
            size("Rss:").unwrap().parse::<usize>().unwrap() - size("Anonymous:").unwrap().parse::<usize>().unwrap()
        };
        assert!(is_whole());
        let before = kilobytes();
        unmap_code();
        assert!(kilobytes() + 3_000 < before);
        assert!(is_whole());
    }

    #[test]
    fn only_a_child_of_that_name_is_ended() {
        let folder = tempfile::tempdir().unwrap();
        let start = |name: &str| {
            let link = folder.path().join(name);
            std::os::unix::fs::symlink("/bin/sh", &link).unwrap();
            let mut command = std::process::Command::new(link);
            command.args(["-c", "echo; read line"]).stdin(std::process::Stdio::piped());
            let mut child = command.stdout(std::process::Stdio::piped()).spawn().unwrap();
            std::io::Read::read_exact(child.stdout.as_mut().unwrap(), &mut [0]).unwrap();
            child
        };
        let (mut named, mut other) = (start("unused"), start("unused too"));
        end_children("unused");
        // waiting closes the input, which ends the other one
        assert_eq!(named.wait().unwrap().signal(), Some(libc::SIGTERM));
        assert_eq!(other.wait().unwrap().signal(), None);
    }
}

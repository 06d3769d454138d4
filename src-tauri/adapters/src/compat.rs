//! What only callers of earlier releases need.
#![deprecated(note = "kept for callers of earlier releases")]

/// Unmaps the unchanged pages of the program and its libraries. They stay in the system's file cache, and come back when used.
#[deprecated(note = "it only lowers the reported memory: the system can drop these pages anyway")]
pub fn unmap_code() {
    #[cfg(target_os = "linux")]
    crate::memory::linux::unmap_code();
}

//! Gives memory back to the system while nobody uses the program (ADR 202). Only Linux needs any of this.

#[cfg(target_os = "linux")]
#[path = "linux/memory.rs"]
mod linux;

/// Returns freed memory to the system. glibc keeps it otherwise.
pub fn trim_heap() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    #[expect(unsafe_code, reason = "the standard library has no such call")]
    // SAFETY: any thread may call it with any value
    unsafe {
        libc::malloc_trim(0);
    }
}

/// Unmaps the unchanged pages of the program and its libraries. They stay in the system's file cache, and come back when used.
pub fn unmap_code() {
    #[cfg(target_os = "linux")]
    linux::unmap_code();
}

/// Ends WebKitGTK's network process, which outlives the last web view. The next web view starts a new one.
pub fn end_network_process() {
    #[cfg(target_os = "linux")]
    linux::end_children("WebKitNetworkPr");
}

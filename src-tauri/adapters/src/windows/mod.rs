//! Windows: Credential Manager, toasts, the registry.

pub(crate) mod keyring;
pub(crate) mod links;
pub(crate) mod notice;
pub(crate) mod path;
pub(crate) mod power;
pub(crate) mod proxy;

use std::time::Duration;

/// Since the machine started, sleep and hibernation included.
#[expect(unsafe_code, reason = "a system call without arguments, which cannot fail")]
pub(crate) fn uptime() -> Duration {
    // SAFETY: the function takes nothing and returns a number
    Duration::from_millis(unsafe { windows_sys::Win32::System::SystemInformation::GetTickCount64() })
}

#[expect(unsafe_code, reason = "the standard library has no such call")]
pub(crate) fn memory_bytes() -> Option<u64> {
    let mut kilobytes = 0_u64;
    // SAFETY: the function writes one number, to a place that outlives the call
    let succeeded = unsafe {
        windows_sys::Win32::System::SystemInformation::GetPhysicallyInstalledSystemMemory(&raw mut kilobytes)
    };
    kilobytes.checked_mul(1024).filter(|_| succeeded != 0)
}

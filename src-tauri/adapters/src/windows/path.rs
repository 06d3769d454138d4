//! The `PATH` that a newly started program would get. An installer such as winget changes it only in the registry.

use windows_registry::{CURRENT_USER, LOCAL_MACHINE};

/// The machine's and the user's, with `%NAME%` still in them.
pub(crate) fn stored() -> Vec<String> {
    let machine = LOCAL_MACHINE.open(r"SYSTEM\CurrentControlSet\Control\Session Manager\Environment");
    [machine, CURRENT_USER.open("Environment")]
        .into_iter()
        .filter_map(|key| key.ok()?.get_string("Path").ok())
        .collect()
}

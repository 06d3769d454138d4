//! `SetThreadExecutionState`. `powercfg /requests` lists it.

use engine::ports::AwakeHold;

use crate::power::{on_own_thread, prevent_idle_sleep};

pub(crate) async fn stay_awake(reason: &str) -> Result<AwakeHold, String> {
    let reason = reason.to_owned();
    on_own_thread(move || prevent_idle_sleep(&reason)).await
}

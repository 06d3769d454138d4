//! A power assertion, which `pmset -g assertions` lists, and an activity that keeps App Nap from slowing the timers.

use engine::ports::AwakeHold;
use objc2_foundation::{NSActivityOptions, NSProcessInfo, NSString};

use crate::power::{on_own_thread, prevent_idle_sleep};

pub(crate) async fn stay_awake(reason: &str) -> Result<AwakeHold, String> {
    let reason = reason.to_owned();
    on_own_thread(move || Ok((prevent_idle_sleep(&reason)?, prevent_app_nap(&reason)))).await
}

/// Runs its function when it is dropped.
struct OnDrop<F: FnMut()>(F);

impl<F: FnMut()> Drop for OnDrop<F> {
    fn drop(&mut self) {
        (self.0)();
    }
}

#[expect(unsafe_code, reason = "the binding can't check the activity's type")]
fn prevent_app_nap(reason: &str) -> OnDrop<impl FnMut() + use<>> {
    let (process, options) = (NSProcessInfo::processInfo(), NSActivityOptions::UserInitiatedAllowingIdleSystemSleep);
    let activity = process.beginActivityWithOptions_reason(options, &NSString::from_str(reason));
    // SAFETY: this is the object that began the activity, and it is ended once
    OnDrop(move || unsafe { process.endActivity(&activity) })
}

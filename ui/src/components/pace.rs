use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::{backend, platform};

/// The value, which changes at most every `every_ms`: at once if it stood still before, and always to its last. What is asked for
/// letter by letter is asked for at the first letter and not only when the typing is over.
#[hook]
pub fn use_pace<T: PartialEq + Clone + 'static>(value: &T, every_ms: u32) -> T {
    let shown = use_state_eq(|| value.clone());
    let changed_at = use_mut_ref(|| f64::MIN);
    {
        let setter = shown.setter();
        use_effect_with(value.clone(), move |value| {
            let value = value.clone();
            let since = platform::now_ms() - *changed_at.borrow();
            let every = f64::from(every_ms);
            // a clock that was set back is no reason to wait
            let wait = if (0.0..every).contains(&since) { every - since } else { 0.0 };
            let change = move || {
                changed_at.replace(platform::now_ms());
                setter.set(value);
            };
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "at most `every_ms`")]
            let timer = if wait > 0.0 {
                Some(Timeout::new(wait as u32, change))
            } else {
                change();
                None
            };
            move || drop(timer)
        });
    }
    (*shown).clone()
}

/// The value, a frame late while somebody types: what only repeats a text is painted after the letter itself, and does not hold it up.
#[hook]
pub fn use_behind_letters<T: PartialEq + Clone + 'static>(value: &T) -> T {
    const FRAME_MS: u32 = 16;
    let shown = use_mut_ref(|| value.clone());
    if !backend::is_typing() {
        shown.replace(value.clone());
    }
    let (late, redraw) = (shown.clone(), use_force_update());
    use_effect_with(value.clone(), move |value| {
        let value = value.clone();
        let is_behind = *late.borrow() != value;
        let timer = is_behind.then(|| {
            Timeout::new(FRAME_MS, move || {
                late.replace(value);
                redraw.force_update();
            })
        });
        move || drop(timer)
    });
    shown.borrow().clone()
}

/// Whether the first frame of this component is still to come, if it has something that `can_wait` for the second.
#[hook]
pub fn use_first_frame(can_wait: bool) -> bool {
    let is_first = use_state_eq(|| can_wait);
    let setter = is_first.setter();
    use_effect_with((), move |()| platform::after_frame(move || setter.set(false)));
    *is_first
}

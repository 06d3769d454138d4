//! What is measured inside the page.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use testkit::window::Window;

use crate::Times;

macro_rules! with_frames {
    ($script:literal) => {
        concat!(include_str!("frames.js"), include_str!($script))
    };
}

/// From the call in the page to its answer there, one after the other.
pub fn calls(window: &Window, command: &str, body: &Value, count: usize) -> Times {
    let answer = window.script_until_done(include_str!("calls.js"), &[json!(command), body.clone(), json!(count)]);
    times(&answer, "took")
}

/// What one letter costs.
pub struct Keystrokes {
    /// Until nothing is left to do before the next frame.
    pub work: Times,
    /// The frame itself: style, layout, paint.
    pub frame: Times,
    /// Both together.
    pub busy: Times,
    /// From the letter's arrival to the end of the frame that shows it, the wait for the screen's beat included.
    pub shown: Times,
}

/// Types letters into the first field, as unevenly as people do.
pub fn keystrokes(window: &Window, count: u32) -> Keystrokes {
    let answer = window.script_until_done(with_frames!("keystrokes.js"), &[json!(count)]);
    let part = |name: &str| times(&answer, name);
    Keystrokes { work: part("work"), frame: part("frame"), busy: part("busy"), shown: part("shown") }
}

/// The longest silence of the window while a person goes from screen to screen, by what they did.
pub fn visits(window: &Window, rounds: u32) -> Vec<(String, Times)> {
    by_name(&window.script_until_done(include_str!("visits.js"), &[json!(rounds)]))
}

/// From what a person does to the end of the frame that shows it all, by what they did: a round for each of the `words` to look
/// for. `post` has a history.
pub fn growth(window: &Window, words: &[&str], post: &Value) -> Vec<(String, Times)> {
    let mut all = BTreeMap::<String, Vec<f64>>::new();
    // the web driver gives up on a script that takes half a minute
    for word in words {
        let answer = window.script_until_done(with_frames!("growth.js"), &[post.clone(), json!(word)]);
        for (name, times) in by_name(&answer) {
            all.entry(name).or_default().extend(times.0);
        }
    }
    all.into_iter().map(|(name, times)| (name, Times::new(times))).collect()
}

/// Opens the sample's plan: how long until so many `posts` that match `selector` are painted, and the longest silence of the window meanwhile.
pub fn planned_week(window: &Window, rounds: u32, selector: &str, posts: usize) -> [Times; 2] {
    let script = concat!(
        with_frames!("week.js"),
        "plannedWeek({ pause, beat, task, watchSilence }, arguments[0], arguments[1], arguments[2])",
        ".catch((error) => ({ error: String(error) })).then(arguments[3])"
    );
    let answer = window.script_until_done(script, &[json!(rounds), json!(selector), json!(posts)]);
    [times(&answer, "opened"), times(&answer, "silences")]
}

/// One round of [`growth`] that only opens the month and the week.
pub fn month(window: &Window) -> Value {
    window.script_until_done(with_frames!("growth.js"), &[Value::Null, Value::Null])
}

/// Milliseconds from the call that joins an organisation to the end of the frame that shows its posts.
pub fn joining(window: &Window, invitation: &Value) -> Times {
    let answer = window.script_until_done(with_frames!("joining.js"), std::slice::from_ref(invitation));
    times(&answer, "took")
}

/// By how much the page's timers come late while the vault is opened and all that waited is exchanged, by what goes on.
pub fn catching_up(window: &Window, passphrase: &str, drafts: usize) -> Vec<(String, Times)> {
    by_name(&window.script_until_done(with_frames!("catching_up.js"), &[json!(passphrase), json!(drafts)]))
}

/// The longest frame of each scroll through a list.
pub fn longest_frames(window: &Window, list: &str, scrolls: u32) -> Times {
    let scroll = |_| times(&window.script_until_done(include_str!("scroll.js"), &[json!(list)]), "longest").0;
    Times::new((0..scrolls).flat_map(scroll).collect())
}

/// From the key that approves a post to the end of the frame that shows the next one.
pub fn decisions(window: &Window, rounds: u32, each: u32) -> Times {
    let decide = |_| times(&window.script_until_done(with_frames!("decisions.js"), &[json!(each)]), "took").0;
    Times::new((0..rounds).flat_map(decide).collect())
}

fn by_name(answer: &Value) -> Vec<(String, Times)> {
    if let Some(error) = answer.get("error") {
        eprintln!("not measured: {error}");
    }
    let names = answer.get("names").and_then(Value::as_array).cloned().unwrap_or_default();
    names.iter().filter_map(Value::as_str).map(|name| (name.to_owned(), times(answer, name))).collect()
}

pub fn times(answer: &Value, name: &str) -> Times {
    if let Some(error) = answer.get("error") {
        eprintln!("{name} was not measured: {error}");
    }
    let list = answer.get(name).and_then(Value::as_array);
    Times::new(list.into_iter().flatten().filter_map(Value::as_f64).collect())
}

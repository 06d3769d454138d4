//! axe-core (deque.com/axe, MPL-2.0) in the page: what on it would shut somebody out.

use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use super::Window;
use crate::servers::counterparts;

/// axe-core's script.
#[derive(Debug)]
pub struct Axe {
    script: String,
}

/// Everything in WCAG 2.2 up to AA, and what axe's makers advise beyond it.
const RULES: &[&str] = &["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
/// What of it another theme can change.
const COLOURS: &[&str] = &["color-contrast", "link-in-text-block"];

impl Axe {
    /// `None` where it is not installed, which is said.
    ///
    /// # Panics
    /// It is not, and this is the continuous integration.
    pub fn installed() -> Option<Self> {
        let path: PathBuf = counterparts()?.join("axe/node_modules/axe-core/axe.min.js");
        match fs::read_to_string(&path) {
            Ok(script) => Some(Self { script }),
            Err(_) => {
                suite::missing(format_args!("no axe-core at {}", path.display()));
                None
            }
        }
    }

    /// Each violation on the page as it is now, in a paragraph of its own.
    ///
    /// # Panics
    /// The script does not run, or looked at nothing.
    pub fn violations(&self, window: &Window) -> Vec<String> {
        let (found, passed) = self.judged(window, RULES);
        assert!(passed > 10, "axe looked at nothing: {passed} rules");
        found
    }

    fn judged(&self, window: &Window, rules: &[&str]) -> (Vec<String>, u64) {
        if window.script("return typeof window.axe", &[]) != "object" {
            window.script(&format!("{}\nwindow.axe = axe;", self.script), &[]);
        }
        let code = "const done = arguments[1]; \
                    axe.run(document, { runOnly: arguments[0], resultTypes: ['violations'] })\
                    .then(({ violations, passes }) => done({ violations, passed: passes.length }), (e) => done({ error: String(e) }))";
        let found = window.script_until_done(code, &[json!(rules)]);
        assert!(found.get("error").is_none(), "axe: {}", found["error"]);
        let violations = found["violations"].as_array().into_iter().flatten().map(told).collect();
        (violations, found["passed"].as_u64().unwrap_or_default())
    }

    /// Asserts that the page has no violation. If `SENDOFF_SHOTS` names a folder, also saves the page there in both themes.
    ///
    /// # Panics
    /// It has one, or a picture can't be written.
    pub fn inspect(&self, window: &Window, name: &str) {
        window.settle();
        window.shot(name);
        assert_eq!(self.violations(window), [""; 0], "{name}");
    }

    /// Each violation on the page in either theme. It is left light.
    ///
    /// # Panics
    /// As [`Axe::violations`].
    pub fn in_both_themes(&self, window: &Window) -> Vec<String> {
        let wear = |theme| {
            window.wear(theme);
            window.settle();
        };
        wear("dark");
        let (dark, passed) = self.judged(window, COLOURS);
        assert!(passed > 0 || !dark.is_empty(), "axe saw no text in the dark");
        wear("light");
        let light = self.violations(window);
        let named = |theme: &'static str| move |violation: String| format!("{theme}: {violation}");
        dark.into_iter().map(named("dark")).chain(light.into_iter().map(named("light"))).collect()
    }
}

fn told(violation: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let nodes = violation["nodes"].as_array().into_iter().flatten().map(|node| {
        let html: String = text(&node["html"]).chars().take(200).collect();
        format!("\n    {}\n      {html}\n      {}", node["target"], text(&node["failureSummary"]).replace('\n', " "))
    });
    format!(
        "{} ({}): {}{}",
        text(&violation["id"]),
        text(&violation["impact"]),
        text(&violation["help"]),
        nodes.collect::<String>()
    )
}

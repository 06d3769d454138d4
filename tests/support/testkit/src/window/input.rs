//! The system's own keyboard, mouse and clipboard, and a drag from another program. WebDriver's events bypass all of them.
//!
//! A display has one pointer and one clipboard, so only one test may use them at a time. The window tests take turns already.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use serde_json::json;
use tempfile::TempDir;

use super::{Element, Engine, Screen, Window};
use crate::process::Process;
use crate::wait::until;

const PATIENCE: Duration = Duration::from_secs(30);
/// The drag source's place, in the display's far corner.
const SOURCE: (i32, i32) = (1550, 1150);

/// Real input for the app's window.
#[derive(Debug)]
pub struct Input {
    /// The X window's id. Chromium has none.
    id: Option<String>,
    folder: TempDir,
}

/// The program that owns the clipboard. The content is gone when this is dropped, so keep it until the paste has shown.
#[derive(Debug)]
#[must_use]
pub struct Clipboard(#[expect(dead_code, reason = "ends the program when it is dropped")] Process);

/// A drag from another program. Keep it until the drop has shown.
#[derive(Debug)]
#[must_use]
pub struct Drag<'a> {
    input: &'a Input,
    _source: Option<Process>,
}

impl Input {
    /// Gives the keyboard to the app's window, which must be open.
    ///
    /// # Panics
    /// There is no such window.
    pub fn of_the_app() -> Self {
        let id = Screen::with_the_window_of("sendoff-desktop").id().to_string();
        xdotool(&["windowfocus", &id]);
        Self { id: Some(id), folder: TempDir::new().expect("a folder") }
    }

    /// For a test that only drops files and drags elements, which works in Chromium too.
    ///
    /// # Panics
    /// The window isn't open.
    pub fn for_dragging(window: &Window) -> Self {
        if window.engine() == Engine::Window {
            return Self::of_the_app();
        }
        Self { id: None, folder: TempDir::new().expect("a folder") }
    }

    /// Presses keys in turn, by xdotool's names: `"ctrl+a ctrl+b Return"`.
    pub fn press(&self, keys: &str) {
        xdotool(&["key"].into_iter().chain(keys.split(' ')).collect::<Vec<_>>());
    }

    /// Clicks the right button where the mouse is.
    pub fn right_click(&self) {
        xdotool(&["click", "3"]);
    }

    pub fn type_text(&self, text: &str) {
        xdotool(&["type", "--", text]);
    }

    /// Saves a file for dragging or copying.
    ///
    /// # Panics
    /// It can't be written.
    pub fn file(&self, name: &str, bytes: &[u8]) -> PathBuf {
        let path = self.folder.path().join(name);
        std::fs::write(&path, bytes).expect("a writable folder");
        path
    }

    /// Puts one format on the clipboard, such as `image/png` or `UTF8_STRING`.
    pub fn copy(&self, format: &str, bytes: &[u8]) -> Clipboard {
        let mut xclip = Command::new("xclip");
        xclip.args(["-quiet", "-selection", "clipboard", "-target", format]).arg(self.file("clipboard", bytes));
        Clipboard(started(xclip, "Waiting"))
    }

    /// Copies formatted text, as a word processor or a browser does.
    pub fn copy_formatted(&self, plain: &str, html: &str) -> Clipboard {
        Clipboard(source(["copy", "UTF8_STRING", plain, "text/html", html].map(str::to_owned).into()))
    }

    /// Copies files, as a file manager does: as URIs, and as paths for a text editor.
    pub fn copy_files(&self, files: &[&Path]) -> Clipboard {
        let paths: Vec<_> = files.iter().map(|file| file.display().to_string()).collect();
        let formats = ["copy", "text/uri-list", &uris(files).join("\r\n"), "UTF8_STRING", &paths.join("\n")];
        Clipboard(source(formats.map(str::to_owned).into()))
    }

    /// Picks files up in another program, outside the window.
    pub fn drag(&self, files: &[&Path]) -> Drag<'_> {
        let (left, top) = (SOURCE.0.to_string(), SOURCE.1.to_string());
        let source = source([vec!["drag".to_owned(), left, top], uris(files)].concat());
        xdotool(&["mousemove", &(SOURCE.0 + 30).to_string(), &(SOURCE.1 + 30).to_string(), "mousedown", "1"]);
        until("the drag begins", PATIENCE, || {
            xdotool(&["mousemove_relative", "--", "-6", "0"]);
            source.said().contains("begun").then_some(())
        });
        Drag { input: self, _source: Some(source) }
    }

    /// Drags files from another program onto an element that takes them.
    pub fn drop_files(&self, window: &Window, on: &Element<'_>, files: &[&Path]) -> Drag<'_> {
        if self.id.is_none() {
            window.drop_in_chromium(on, files);
            return Drag { input: self, _source: None };
        }
        let drag = self.drag(files);
        drag.hold_over(window, on);
        drag.release();
        drag
    }

    /// Drags one element of the page onto another with the mouse.
    pub fn drag_element(&self, window: &Window, from: &Element<'_>, to: &Element<'_>) {
        if self.id.is_none() {
            return window.drag_in_chromium(from, to);
        }
        self.point_at(window, from);
        xdotool(&["mousedown", "1"]);
        let begun = "window.testDragged = false; addEventListener('dragstart', () => window.testDragged = true, { once: true })";
        window.script(begun, &[]);
        until("the drag begins", PATIENCE, || {
            xdotool(&["mousemove_relative", "--", "4", "0"]);
            (window.script("return window.testDragged", &[]) == true).then_some(())
        });
        self.hold_over(window, to);
        xdotool(&["mouseup", "1"]);
    }

    /// Presses the mouse in the middle of an element, moves it by so many pixels, and lets go.
    ///
    /// # Panics
    /// This isn't the real window.
    pub fn pull(&self, window: &Window, element: &Element<'_>, right: i32, down: i32) {
        self.point_at(window, element);
        xdotool(&["mousedown", "1", "mousemove_relative", "--", &right.to_string(), &down.to_string(), "mouseup", "1"]);
    }

    /// Turns the wheel up by one step where the mouse is.
    pub fn wheel_up(&self) {
        xdotool(&["click", "4"]);
    }

    /// Moves the mouse to the middle of an element.
    ///
    /// # Panics
    /// This isn't the real window.
    pub fn point_at(&self, window: &Window, element: &Element<'_>) {
        let code = "const box = arguments[0].getBoundingClientRect(); \
            return [box.x + box.width / 2, box.y + box.height / 2].map(at => Math.round(at * devicePixelRatio))";
        let middle = window.script(code, &[element.reference()]);
        let id = self.id.as_deref().expect("the real window");
        xdotool(&["mousemove", "--window", id, &middle[0].to_string(), &middle[1].to_string()]);
    }

    fn hold_over(&self, window: &Window, element: &Element<'_>) {
        self.point_at(window, element);
        let mut step = 1;
        window.until_the_drag_is_accepted(|| {
            step = -step;
            xdotool(&["mousemove_relative", "--", &step.to_string(), "0"]);
        });
    }
}

impl Window {
    /// Moves a drag until the page has accepted it a few times, by when the source has heard so.
    pub(super) fn until_the_drag_is_accepted(&self, mut move_it: impl FnMut()) {
        let count = "window.testAccepted = 0; window.testDrag?.abort(); window.testDrag = new AbortController(); \
            addEventListener('dragover', (event) => window.testAccepted += event.defaultPrevented, { signal: testDrag.signal })";
        self.script(count, &[]);
        until("the page accepts the drag", PATIENCE, || {
            move_it();
            (self.script("return window.testAccepted >= arguments[0]", &[json!(3)]) == true).then_some(())
        });
    }
}

impl Drag<'_> {
    /// Holds the files over an element that takes them.
    pub fn hold_over(&self, window: &Window, element: &Element<'_>) {
        self.input.hold_over(window, element);
    }

    pub fn release(&self) {
        xdotool(&["mouseup", "1"]);
    }
}

/// Leaves the mouse released and outside the next test's window.
impl Drop for Input {
    fn drop(&mut self) {
        let (left, top) = (SOURCE.0.to_string(), SOURCE.1.to_string());
        // a panic here would hide the test's own
        let _ = Command::new("xdotool").args(["mousemove", &left, &top, "mouseup", "1"]).status();
    }
}

fn xdotool(arguments: &[&str]) {
    let status = Command::new("xdotool").args(arguments).status().expect("xdotool is installed");
    assert!(status.success(), "xdotool {arguments:?}");
}

fn uris(files: &[&Path]) -> Vec<String> {
    files.iter().map(|file| url::Url::from_file_path(file).expect("an absolute path").into()).collect()
}

fn source(arguments: Vec<String>) -> Process {
    let mut python = Command::new("python3");
    python.args(["-c", include_str!("source.py")]).args(arguments);
    started(python, "ready")
}

fn started(command: Command, ready: &str) -> Process {
    let process = Process::start(command);
    until("the other program is ready", PATIENCE, || process.said().contains(ready).then_some(()));
    process
}

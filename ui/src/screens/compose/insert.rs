//! Writing at the caret what nobody typed: through the field, as if it had been typed.

use std::cell::Cell;
use std::ops::Range;

use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, Event, File, HtmlTextAreaElement};

use crate::frame::paste::insert_text;
use crate::state::pasted;
use crate::{files, platform};

thread_local! {
    static IS_WRITING: Cell<bool> = const { Cell::new(false) };
}

/// The field was written in: its caret is where somebody put it.
pub const ENTERED: &str = "data-entered";

/// The text around the selection of a field.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Place {
    pub before: String,
    pub after: String,
}

/// The field of a part.
pub fn field(part: usize) -> Option<HtmlTextAreaElement> {
    let selector = format!("textarea[data-part=\"{part}\"]");
    platform::document()?.query_selector(&selector).ok().flatten()?.dyn_into().ok()
}

/// Where the caret of a field stands: at the end of one that nobody was in yet.
pub fn place(field: &HtmlTextAreaElement) -> Place {
    let units: Vec<u16> = field.value().encode_utf16().collect();
    let of = |at: Result<Option<u32>, _>| at.ok().flatten().and_then(|at| usize::try_from(at).ok());
    let (start, end) = if field.has_attribute(ENTERED) {
        (of(field.selection_start()).unwrap_or(units.len()), of(field.selection_end()).unwrap_or(units.len()))
    } else {
        (units.len(), units.len())
    };
    let text = |units: Option<&[u16]>| String::from_utf16_lossy(units.unwrap_or_default());
    Place { before: text(units.get(..start)), after: text(units.get(end.max(start)..)) }
}

/// The characters of a field that are selected; none if it is only a caret.
pub fn selected(field: &HtmlTextAreaElement) -> Option<Range<usize>> {
    let Place { before, after } = place(field);
    let start = before.chars().count();
    let end = field.value().chars().count().saturating_sub(after.chars().count());
    (start < end).then_some(start..end)
}

/// Selects a range of characters.
pub fn select(field: &HtmlTextAreaElement, range: &Range<usize>) {
    let value = field.value();
    let to = |at: usize| units(&value.chars().take(at).collect::<String>());
    let _ = field.set_selection_range(to(range.start), to(range.end));
}

/// Puts `text` where the caret is, in the place of what is selected, and leaves the caret behind it.
pub fn at_caret(part: usize, text: impl FnOnce(&Place) -> String) {
    let Some(field) = field(part) else { return };
    let place = place(&field);
    let end = units(&field.value()).saturating_sub(units(&place.after));
    write(&field, (units(&place.before), end), &text(&place));
}

/// Puts `text` and a blank in the place of `typed`, if that still stands before the caret.
pub fn complete(part: usize, typed: &str, text: &str) {
    let Some(field) = field(part) else { return };
    let before = place(&field).before;
    if before.strip_suffix(typed).is_some_and(|start| start.ends_with(['@', '#'])) {
        let end = units(&before);
        write(&field, (end.saturating_sub(units(typed)), end), &format!("{text} "));
    }
}

/// Puts `text` at the end, in the place of the white space there.
pub fn at_end(part: usize, text: &str) {
    let Some(field) = field(part) else { return };
    let value = field.value();
    write(&field, (units(value.trim_end()), units(&value)), text);
}

/// Replaces the selection of a text area outside Compose.
pub fn type_into(id: &str, text: &str) {
    let field = platform::document().and_then(|document| document.get_element_by_id(id));
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok()) else { return };
    let [start, end] = [field.selection_start(), field.selection_end()].map(|at| at.ok().flatten().unwrap_or(0));
    write(&field, (start, end), text);
}

/// Replaces these bytes of a field, and selects the new text.
pub fn replace_and_select(field: &HtmlTextAreaElement, range: Range<usize>, text: &str) {
    let value = field.value();
    let [start, end] = [range.start, range.end].map(|at| units(value.get(..at).unwrap_or_default()));
    write(field, (start, end), text);
    let _ = field.set_selection_range(start, start.saturating_add(units(text)));
}

/// Replaces the selection, and the `old` text before it.
pub fn replace_before_caret(field: &HtmlTextAreaElement, old: &str, new: &str) {
    let (old, new) = new.strip_prefix(old).map_or((old, new), |added| ("", added));
    let (start, end) = selection(field);
    write(field, (start.saturating_sub(units(old)), end), new);
}

/// Handles a paste into a text field. Its text is cleaned and written, as one step to undo. Its files are returned.
pub fn paste(event: &Event) -> Vec<File> {
    let data = event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data);
    let field = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
    let Some((data, field)) = data.zip(field.filter(|field| !field.read_only())) else { return Vec::new() };
    event.prevent_default();
    let files = files::files_pasted(&data);
    if let Some(text) = files.is_empty().then(|| pasted::text(&data)).filter(|text| !text.is_empty()) {
        write(&field, selection(&field), &text);
        // what is typed next is another step
        let (start, end) = selection(&field);
        let _ = field.set_selection_range(start, end);
    }
    files
}

/// Whether the field's events come from this module and not from the keyboard.
pub fn is_writing() -> bool {
    IS_WRITING.get()
}

fn selection(field: &HtmlTextAreaElement) -> (u32, u32) {
    let at = |end: Result<Option<u32>, _>| end.ok().flatten().unwrap_or(u32::MAX);
    (at(field.selection_start()), at(field.selection_end()))
}

fn units(text: &str) -> u32 {
    u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX)
}

fn write(field: &HtmlTextAreaElement, (start, end): (u32, u32), text: &str) {
    let _ = field.focus();
    let _ = field.set_selection_range(start, end);
    IS_WRITING.set(true);
    let typed = insert_text(text);
    IS_WRITING.set(false);
    if !typed && field.set_range_text_with_start_and_end(text, start, end).is_ok() {
        let caret = start.saturating_add(units(text));
        let _ = field.set_selection_range(caret, caret);
        if let Ok(event) = web_sys::InputEvent::new("input") {
            let _ = field.dispatch_event(&event);
        }
    }
}

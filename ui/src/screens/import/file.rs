//! The file that a table is read from.

use std::rc::Rc;

use contract::BadInput;
use wasm_bindgen::JsCast;
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::components::{Button, Icon, Look};
use crate::files::{files_of, read_whole};
use crate::frame::context::use_frame;

/// A table, and what its file is called.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Table {
    pub name: String,
    /// Its bytes in Base64.
    pub data: Rc<str>,
}

/// Larger files are not read at all. The program says the same of them.
const BYTES_MAX: f64 = 20.0 * 1024.0 * 1024.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub on_table: Callback<Table>,
    /// There is a file already.
    #[prop_or_default]
    pub again: bool,
    /// Replace the two lines about importing posts.
    #[prop_or_default]
    pub what: Option<&'static str>,
    #[prop_or_default]
    pub known: Option<&'static str>,
}

/// Opens a file dialog, and takes a file that is dropped on it.
#[component]
pub fn Choose(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.import;
    let input = use_node_ref();
    let take = {
        let on_table = props.on_table.clone();
        Callback::from(move |file: File| {
            if file.size() > BYTES_MAX {
                toaster.fail(&BadInput::LargeTable.into());
                return;
            }
            let (on_table, toaster) = (on_table.clone(), toaster.clone());
            spawn_local(async move {
                match read_whole(&file, Callback::noop()).await {
                    Some(data) => on_table.emit(Table { name: file.name(), data: data.into() }),
                    None => toaster.complain(t.unreadable()),
                }
            });
        })
    };
    let onchange = {
        let take = take.clone();
        Callback::from(move |event: Event| {
            let Some(input) = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok()) else {
                return;
            };
            if let Some(file) = files_of(input.files()).into_iter().next() {
                take.emit(file);
            }
            // the same file may be chosen again
            input.set_value("");
        })
    };
    let ondrop = Callback::from(move |event: DragEvent| {
        event.prevent_default();
        let files = event.data_transfer().map(|data| files_of(data.files())).unwrap_or_default();
        if let Some(file) = files.into_iter().next() {
            take.emit(file);
        }
    });
    let ondragover = Callback::from(|event: DragEvent| event.prevent_default());
    let open = {
        let input = input.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(input) = input.cast::<HtmlInputElement>() {
                input.click();
            }
        })
    };
    // figures also come in ZIP archives
    let more = if props.what.is_some() { ".zip,application/zip" } else { ".json,application/json" };
    // the file chooser on Linux filters by media types
    let accept = format!(
        ".csv,.tsv,.txt,.xlsx,.xlsm,.xls,.ods,text/csv,text/tab-separated-values,text/plain,application/vnd.ms-excel,\
        application/vnd.openxmlformats-officedocument.spreadsheetml.sheet,application/vnd.oasis.opendocument.spreadsheet,{more}"
    );
    let field = html! {
        <input ref={input} type="file" class="hidden" id="import-file" {accept} tabindex="-1" aria-hidden="true" {onchange} />
    };
    if props.again {
        return html! { <>{ field }<Button look={Look::Quiet} icon={Icon::Folder} onclick={open}>{ t.other_file() }</Button></> };
    }
    html! {
        <div class="import-drop" {ondrop} {ondragover}>
            { field }
            <p>{ props.what.unwrap_or(t.what()) }</p>
            <p class="sm muted">{ props.known.unwrap_or(t.known()) }</p>
            <Button id="import-choose" look={Look::Go} icon={Icon::Folder} onclick={open}>{ t.choose() }</Button>
        </div>
    }
}

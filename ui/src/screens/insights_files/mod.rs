//! The dialogs of Insights that deal with files: importing figures, and exporting a report.

mod import;
mod report;
mod report_form;
mod report_preview;

use std::cell::Cell;

use domain::id::PersonaId;
use jiff::civil::Date;
use yew::prelude::*;

pub use self::import::ImportDialog;
pub use self::report::ReportDialog;
use crate::components::{Button, Icon};
use crate::i18n::use_texts;

thread_local! {
    static WANTED: Cell<Option<PersonaId>> = const { Cell::new(None) };
}

/// Has Insights open the report dialog for this persona, which doesn't become the chosen one.
pub fn start_with_report(persona: PersonaId) {
    WANTED.set(Some(persona));
}

/// What the screen shows, which a new report starts from.
#[derive(Properties, PartialEq, Clone)]
pub struct ReportButtonProps {
    pub persona: Option<PersonaId>,
    pub from: Date,
    pub to: Date,
}

#[component]
pub fn ReportButton(props: &ReportButtonProps) -> Html {
    let t = &use_texts().reports;
    let wanted = use_state_eq(|| WANTED.take());
    let open = use_state_eq(|| wanted.is_some());
    let start = ReportButtonProps { persona: wanted.or(props.persona), ..props.clone() };
    let set = open.setter().to_callback();
    let onclose = set.reform(move |()| {
        wanted.set(None);
        false
    });
    html! {
        <>
            <Button id="open-report" icon={Icon::Download} onclick={set.reform(|_: MouseEvent| true)}>{ t.button() }</Button>
            if *open { <ReportDialog {start} {onclose} /> }
        </>
    }
}

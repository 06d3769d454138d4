//! What opens over every screen. The palette is not among them: whoever calls it goes on typing, so it is there from the beginning.

use domain::id::MeasuredId;
use yew::prelude::*;

use super::shortcuts::Shortcuts;
use crate::screens::export::{BackupsDialog, EverythingDialog, ExportDialog};
use crate::screens::import::ImportDialog;
use crate::screens::insights::ResultDialog;
use crate::screens::library::AddDialog;
use crate::screens::queues::QueuesDialog;
use crate::screens::series::SeriesDialog;
use crate::screens::snippets::{SnippetsDialog, TemplateFinder};
use crate::screens::team::invitation::Invitation;
use crate::screens::team::{BeAway, JoinDialog, SyncDialog};
use crate::screens::trash::TrashDialog;

/// Whether one of them is open, and how it is opened and closed.
#[derive(Clone, PartialEq)]
pub struct Door {
    pub is_open: bool,
    pub open: Callback<()>,
    pub close: Callback<()>,
}

#[hook]
pub fn use_door() -> Door {
    let is_open = use_state_eq(|| false);
    let open = use_callback(is_open.setter(), |(), is_open| is_open.set(true));
    let close = use_callback(is_open.setter(), |(), is_open| is_open.set(false));
    Door { is_open: *is_open, open, close }
}

#[derive(Properties, Clone, PartialEq)]
pub struct DialogsProps {
    pub shortcuts: Door,
    pub import: Door,
    pub export: Door,
    pub everything: Door,
    pub series: Door,
    pub trash: Door,
    pub queues: Door,
    pub snippets: Door,
    pub template: Door,
    pub sync: Door,
    pub away: Door,
    pub backups: Door,
    pub result: Option<MeasuredId>,
    pub on_result_closed: Callback<()>,
    /// An invitation that was followed by its link.
    pub invitation: Option<Invitation>,
    pub on_invitation_over: Callback<()>,
}

impl DialogsProps {
    pub fn any_is_open(&self) -> bool {
        let Self { shortcuts, import, export, everything, series, queues, snippets, template, sync, away, .. } = self;
        let doors = [shortcuts, import, export, everything, series, queues, snippets, template, sync, away];
        self.invitation.is_some()
            || self.trash.is_open
            || self.backups.is_open
            || self.result.is_some()
            || doors.iter().any(|door| door.is_open)
    }
}

#[component]
pub fn Dialogs(props: &DialogsProps) -> Html {
    let DialogsProps {
        shortcuts,
        import,
        export,
        everything,
        series,
        trash,
        queues,
        snippets,
        template,
        sync,
        away,
        backups,
        result,
        on_result_closed,
        invitation,
        on_invitation_over,
    } = props.clone();
    html! {
        <>
            <ExportDialog open={export.is_open} onclose={export.close} />
            <EverythingDialog open={everything.is_open} onclose={everything.close} />
            <SeriesDialog open={series.is_open} onclose={series.close} />
            <TrashDialog open={trash.is_open} onclose={trash.close} />
            <QueuesDialog open={queues.is_open} onclose={queues.close} />
            <SnippetsDialog open={snippets.is_open} onclose={snippets.close} />
            <TemplateFinder open={template.is_open} onclose={template.close} onmanage={snippets.open} />
            <ImportDialog open={import.is_open} onclose={import.close} />
            <SyncDialog open={sync.is_open} onclose={sync.close} />
            if away.is_open { <BeAway onclose={away.close} /> }
            if let Some(invitation) = invitation { <JoinDialog {invitation} onclose={on_invitation_over} /> }
            if backups.is_open { <BackupsDialog onclose={backups.close} /> }
            if let Some(id) = result { <ResultDialog {id} onclose={on_result_closed} /> }
            <AddDialog />
            <Shortcuts open={shortcuts.is_open} onclose={shortcuts.close} />
        </>
    }
}

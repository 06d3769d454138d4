//! What opens over every screen. The palette is not among them, because its code is loaded unasked.

use domain::id::MeasuredId;
use yew::prelude::*;

use super::team::Invitation;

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
    pub campaigns: Door,
    pub contacts: Door,
    pub repost: Door,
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
            || self.contacts.is_open
            || self.repost.is_open
            || self.campaigns.is_open
            || self.trash.is_open
            || self.backups.is_open
            || self.result.is_some()
            || doors.iter().any(|door| door.is_open)
    }
}

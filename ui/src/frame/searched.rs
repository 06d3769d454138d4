//! Commands that open a dialog over any screen, and that only a search in the palette finds.

use domain::team::Permission;
use yew::prelude::*;

use super::context::{Bound, use_commands};
use super::dialogs::use_door;
use super::team::use_may;
use crate::later::{Later, Part};
use crate::route::Route;
use crate::state::keys::{Cmd, Shortcut};

pub const WEEK: Cmd = Cmd::Own(&Shortcut::new(Route::Today, "", |t| t.manual.week_command()));
const UPLOAD: Cmd = Cmd::Own(&Shortcut::new(Route::Library, "", |t| t.manual.upload_title()));
const ENQUIRY: Cmd = Cmd::Own(&Shortcut::new(Route::Insights, "", |t| t.customers.add()));
const DATES: Cmd = Cmd::Own(&Shortcut::new(Route::Calendar, "", |t| t.dates.title()));
pub const COMMANDS: [Cmd; 4] = [WEEK, UPLOAD, ENQUIRY, DATES];

#[component]
pub fn SearchedCommands() -> Html {
    let week = use_door();
    let upload = use_door();
    let enquiry = use_door();
    let dates = use_door();
    let may_write = use_may(Permission::Write);
    let mut commands = vec![
        Bound { cmd: WEEK, run: week.open, title: None },
        Bound { cmd: UPLOAD, run: upload.open, title: None },
        Bound { cmd: DATES, run: dates.open, title: None },
    ];
    if may_write {
        commands.push(Bound { cmd: ENQUIRY, run: enquiry.open, title: None });
    }
    use_commands(commands);
    html! {
        <>
            if week.is_open { <Later part={Part::PhoneWeek(None, week.close)} /> }
            if upload.is_open { <Later part={Part::PhoneUpload(upload.close)} /> }
            if enquiry.is_open { <Later part={Part::AddEnquiry(enquiry.close)} /> }
            if dates.is_open { <Later part={Part::Dates(dates.close)} /> }
        </>
    }
}

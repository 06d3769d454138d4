//! Leaving the editor keeps a scheduled post scheduled, as edited.
//!
//! Each keystroke is saved, and a changed post waits for a confirmation, so half a sentence never goes out. Where nobody else has to
//! approve it, leaving the editor is that confirmation. So are closing the window and quitting.

use std::rc::Rc;

use contract::ApiError;
use contract::posts::Written;
use domain::post::PostStatus;
pub use ui_state::screens::compose::leaving::Report;
use yew::prelude::*;

use super::desk::Sheet;
use crate::frame::context::use_frame;

#[hook]
pub fn use_confirm_on_leave(sheet: &Rc<Sheet>, allowed: bool) {
    let (texts, _, toaster) = use_frame();
    use_effect_with((sheet.clone(), allowed, toaster), move |(sheet, allowed, toaster)| {
        let (t, toaster) = (&texts.compose, toaster.clone());
        let report = Report::from(move |(title, answer): (String, Result<Written, ApiError>)| match answer {
            Ok(written) if written.status.is_in_review() => toaster.say(t.said_asked()),
            Ok(written) if written.status == PostStatus::Held => toaster.say(t.said_signed()),
            Ok(_) => toaster.say(t.said_kept(&title)),
            Err(error) => toaster.complain(t.not_kept(&title, &texts.error(&error))),
        });
        sheet.enter(allowed.then_some(report));
    });
    use_effect_with(sheet.clone(), |sheet| {
        let sheet = sheet.clone();
        move || sheet.leave()
    });
}

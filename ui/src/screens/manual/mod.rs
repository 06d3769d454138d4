//! Manual posting: the sheet for one post, and QR codes that carry posts to the phone and photos from it.

mod computer;
mod page;
mod sheet;
mod slides;
mod upload;
mod week;

use contract::phone_page::SaveWeek;
use domain::id::PersonaId;
use jiff::civil::Date;
use yew::prelude::*;

pub use self::sheet::ManualSheet;
pub use self::upload::{UploadButton, UploadDialog};
pub use self::week::WeekDialog;
use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Icon, Look};
use crate::frame::context::use_frame;
use crate::frame::dialogs::use_door;
use crate::later::{Later, Part};

pub fn phone_glyph() -> Html {
    let path = "M8 3h8a1.500 1.500 0 0 1 1.500 1.500v15A1.500 1.500 0 0 1 16 21H8a1.500 1.500 0 0 1-1.500-1.500v-15A1.500 1.500 0 0 1 8 3zM11 18h2";
    html! { <svg class="glyph" viewBox="0 0 24 24" aria-hidden="true" focusable="false"><path d={path} /></svg> }
}

#[derive(Properties, PartialEq)]
pub struct WeekButtonProps {
    /// The first and the last day. By default this week.
    #[prop_or_default]
    pub days: Option<(Date, Date)>,
    /// For a toolbar: a shorter label, and no border.
    #[prop_or_default]
    pub compact: bool,
}

/// Nothing unless these days have manual posts.
#[component]
pub fn WeekButton(props: &WeekButtonProps) -> Html {
    let (texts, clock, _) = use_frame();
    let label = texts.manual.week_command();
    let dialog = use_door();
    let week = use_query(week::request(props.days, clock.today())).data.unwrap_or_default();
    let onclick = dialog.open.reform(|_: MouseEvent| ());
    let button = if props.compact {
        html! {
            <Button id="week-to-phone" look={Look::Quiet} title={label} {onclick}>
                { phone_glyph() }<span class="phone-label">{ texts.manual.send_to_phone() }</span>
            </Button>
        }
    } else {
        html! { <Button {onclick}>{ phone_glyph() }{ label }</Button> }
    };
    html! {
        <>
            if !week.posts.is_empty() || week.withheld > 0 { { button } }
            if dialog.is_open { <Later part={Part::PhoneWeek(props.days, dialog.close)} /> }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct SaveWeekProps {
    pub persona: PersonaId,
    /// The first and the last day. By default this week.
    pub days: Option<(Date, Date)>,
}

/// Saves the manual posts of these days as files, in one click.
#[component]
pub fn SaveWeekButton(props: &SaveWeekProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let action = use_action();
    let days = week::request(props.days, clock.today());
    let request = SaveWeek { persona: Some(props.persona), from: days.from, to: days.to };
    let busy = action.is_busy();
    let onclick = move |_: MouseEvent| {
        let request = request.clone();
        let toaster = toaster.clone();
        action.try_spawn(async move {
            match call(request).await {
                Ok(saved) => toaster.say(texts.manual.week_saved(saved.posts, &saved.folder)),
                Err(error) => toaster.fail(&error),
            }
            Ok(())
        });
    };
    html! { <Button id="plan-save-week" icon={Icon::Folder} {busy} {onclick}>{ texts.manual.save_week() }</Button> }
}

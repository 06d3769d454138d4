//! Small pages for a member's phone (ADR 136). They are rendered here, and each form is an ordinary mutation in the member's name.

mod approvals;
mod assets;
mod frame;
mod ideas;
mod inbox;
mod join;
mod link;
mod list;
mod manual;
mod persona;
mod post;
mod post_page;
mod schedule;
mod settings;
mod sign_in;
mod stops;
mod visit;

use crate::access::Policy::{Browser, Signed};
use crate::web::kit::{Row, routes};

/// Bytes of a form with a long text. Percent-encoding takes up to twelve for a character.
const LONG_FORM: usize = 128 * 1024;

pub(crate) fn rows() -> Vec<Row> {
    let large = |body_max, routes| Row { body_max, ..Row::new(Browser, routes) };
    vec![
        Row::new(Signed, routes!(link::phone_link)),
        Row::new(Browser, routes!(assets::phone_asset)),
        Row::new(Browser, routes!(assets::phone_manifest)),
        Row::new(Browser, routes!(sign_in::phone_start)),
        Row::new(Browser, routes!(sign_in::phone_sign_in)),
        Row::new(Browser, routes!(sign_in::phone_callback)),
        Row::new(Browser, routes!(sign_in::phone_sign_out)),
        Row::new(Browser, routes!(sign_in::phone_account)),
        Row::new(Browser, routes!(join::phone_invitation, join::phone_join)),
        // these take a `Visit`, which admits only members
        Row::new(Browser, routes!(approvals::phone_approvals)),
        Row::new(Browser, routes!(post::phone_post, post::phone_change_post)),
        Row::new(Browser, routes!(schedule::phone_schedule, schedule::phone_hold_all)),
        Row::new(Browser, routes!(persona::phone_choose_persona)),
        Row::new(Browser, routes!(inbox::phone_inbox)),
        large(LONG_FORM, routes!(inbox::phone_conversation, inbox::phone_answer)),
        large(LONG_FORM, routes!(ideas::phone_ideas, ideas::phone_save_idea)),
        large(imaging::FILE_MAX, routes!(ideas::phone_upload)),
        Row { time_max: None, ..Row::new(Browser, routes!(post::phone_media)) },
        Row::new(Browser, routes!(settings::phone_settings)),
        large(8 * 1024, routes!(settings::phone_subscribe, settings::phone_unsubscribe)),
    ]
}

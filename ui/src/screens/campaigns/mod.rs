//! Campaigns have no screen of their own. They appear in the calendar, in Compose and in Insights.

mod form;
mod list;
mod results;

pub use self::form::{CampaignForm, Editing};
pub use self::list::CampaignsDialog;
pub use self::results::CampaignsSection;

//! Set up from a website: its URL, one page to correct and accept, an account, and then the planned week.

mod address;
mod connect;
mod proposal;
mod sections;
mod session;

use yew::prelude::*;

use self::address::Address;
use self::connect::Accepted;
use self::proposal::Proposal;
pub use self::session::request;
use self::session::{Step, use_session};
use crate::components::{Bar, use_focus_on_step};
use crate::i18n::use_texts;

#[component]
pub fn WebsiteScreen() -> Html {
    let t = use_texts().website;
    let (session, area) = (use_session(), use_node_ref());
    let step = session.get().step;
    use_focus_on_step(area.clone(), step);
    html! {
        <>
            <Bar title={t.title()} />
            <div class="website" ref={area}>
                { match step {
                    Step::Address | Step::Reading => html! { <Address {session} /> },
                    Step::Review | Step::Saving => html! { <Proposal {session} /> },
                    Step::Accepted(persona) => html! { <Accepted {session} {persona} /> },
                } }
            </div>
        </>
    }
}

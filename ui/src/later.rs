//! What the first screen does not need. Its code is a file of its own, which the window fetches when the first screen stands or
//! something of it is asked for: what has to be read and compiled before a person can use the window does not grow with every
//! screen that the program gets.

use std::cell::Cell;
use std::pin::pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use contract::{ApiError, Code};
use gloo_timers::callback::Timeout;
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::components::ErrorPanel;
use crate::frame::{DialogsProps, Shortcuts};
use crate::route::Route;
use crate::screens;
use crate::screens::backup::{BackupNotice, BackupsDialog};
use crate::screens::contacts::ContactsDialog;
use crate::screens::export::{EverythingDialog, ExportDialog};
use crate::screens::import::ImportDialog;
use crate::screens::insights::ResultDialog;
use crate::screens::library::AddDialog;
use crate::screens::queues::QueuesDialog;
use crate::screens::series::SeriesDialog;
use crate::screens::snippets::{SnippetsDialog, TemplateFinder};
use crate::screens::start_error::{StartError, StartErrorProps};
use crate::screens::team::{BeAway, JoinDialog, SyncDialog};
use crate::screens::trash::TrashDialog;

/// What nobody asked for yet waits so long for the first screen, in milliseconds.
const AFTER_THE_FIRST_SCREEN_MS: u32 = 100;

/// Something whose code comes later.
#[derive(Clone, PartialEq)]
pub enum Part {
    Screen(Route),
    Welcome,
    /// Creates the vault, then calls back.
    VaultSetup(Callback<()>),
    StartError(StartErrorProps),
    /// Nothing, unless the world changed a time.
    ZoneChanges,
    Recommendations,
    /// Nothing, unless planned drafts wait for a review.
    PlannedWeek,
    /// Nothing, unless an upcoming post contradicts the facts.
    OutdatedPosts,
    /// Whether the chat panel is open, and what closes it.
    Ask(bool, Callback<()>),
    /// Nothing, unless the server of the open organisation refused something.
    Attention,
    /// Nothing, unless a rule has something for Today.
    Automations,
    /// Closed until somebody opens one.
    Dialogs(Box<DialogsProps>),
}

/// The code did not come.
#[derive(Debug)]
struct Missing;

impl From<SplitLoaderError> for Missing {
    fn from(_: SplitLoaderError) -> Self {
        Self
    }
}

mod split {
    use super::{Html, Missing, Part, wasm_split};

    #[wasm_split(later, fallible, preload(fetch))]
    pub fn draw(part: Part) -> Result<Html, Missing> {
        Ok(super::html_of(part))
    }
}

fn html_of(part: Part) -> Html {
    match part {
        Part::Screen(route) => screens::draw(route),
        Part::Attention => {
            html! { <><screens::today::FailingJobs /><BackupNotice /><screens::plan::PlanNotice /><screens::team::AttentionCard /></> }
        }
        Part::Automations => html! { <screens::automations::AutomationsToday /> },
        Part::ZoneChanges => html! { <screens::zones::ZoneChanges /> },
        Part::Recommendations => html! { <screens::recommendations::Recommendations /> },
        Part::PlannedWeek => html! { <screens::week_plan::PlannedWeek /> },
        Part::Ask(open, onclose) => html! { <screens::ask::AskPanel {open} {onclose} /> },
        Part::OutdatedPosts => html! { <screens::facts::OutdatedPosts /> },
        Part::Welcome => html! { <screens::welcome::WelcomeScreen /> },
        Part::VaultSetup(ondone) => html! { <screens::vault::VaultSetup {ondone} /> },
        Part::StartError(props) => html! { <StartError ..props /> },
        Part::Dialogs(props) => html! { <Dialogs ..*props /> },
    }
}

/// The dialogs that open over any screen.
#[component]
fn Dialogs(props: &DialogsProps) -> Html {
    let DialogsProps {
        shortcuts,
        import,
        export,
        everything,
        series,
        trash,
        queues,
        campaigns,
        contacts,
        repost,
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
            if campaigns.is_open { <screens::campaigns::CampaignsDialog onclose={campaigns.close} /> }
            if contacts.is_open { <ContactsDialog onclose={contacts.close} /> }
            if repost.is_open { <screens::reposts::RepostDialog onclose={repost.close} /> }
            if away.is_open { <BeAway onclose={away.close} /> }
            if let Some(invitation) = invitation { <JoinDialog {invitation} onclose={on_invitation_over} /> }
            if backups.is_open { <BackupsDialog onclose={backups.close} /> }
            if let Some(id) = result { <ResultDialog {id} onclose={on_result_closed} /> }
            <screens::week_plan::PlanWeekCommand />
            <AddDialog />
            <Shortcuts open={shortcuts.is_open} onclose={shortcuts.close} />
        </>
    }
}

thread_local! {
    static IS_THERE: Cell<bool> = const { Cell::new(false) };
    /// How many parts somebody waits for.
    static AWAITED: Cell<u32> = const { Cell::new(0) };
}

/// Somebody asked for something that is still coming.
pub fn is_awaited() -> bool {
    // the count goes down in an effect, which may run only after what has come is shown
    AWAITED.get() > 0 && !IS_THERE.get()
}

async fn fetch() -> Result<(), Missing> {
    split::fetch().await?;
    IS_THERE.set(true);
    Ok(())
}

/// The code is there, so that this is done at the first attempt.
fn draw(part: Part) -> Option<Html> {
    let drawing = pin!(split::draw(part));
    match drawing.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(drawn) => drawn.ok(),
        Poll::Pending => None,
    }
}

#[derive(Properties, PartialEq)]
pub struct LaterProps {
    pub part: Part,
    /// Somebody waits for it.
    #[prop_or(true)]
    pub wanted: bool,
    /// What stands in its place until then.
    #[prop_or_default]
    pub meanwhile: Html,
}

/// Draws a part as soon as its code is there.
#[component]
pub fn Later(props: &LaterProps) -> Html {
    let is_there = use_state_eq(|| IS_THERE.get());
    let failed = use_state_eq(|| None::<Rc<ApiError>>);
    let fetch_it = {
        let (is_there, failed) = (is_there.setter(), failed.setter());
        use_callback((), move |(), ()| {
            let (is_there, failed) = (is_there.clone(), failed.clone());
            spawn_local(async move {
                match fetch().await {
                    Ok(()) => is_there.set(true),
                    Err(Missing) => {
                        failed.set(Some(Rc::new(ApiError::new(Code::Internal, "Part of the window failed to load."))));
                    }
                }
            });
        })
    };
    {
        let fetch_it = fetch_it.clone();
        use_effect_with((props.wanted, *is_there), move |(wanted, is_there)| {
            let waiting = match (wanted, is_there) {
                (_, true) => None,
                (true, false) => {
                    fetch_it.emit(());
                    None
                }
                (false, false) => Some(Timeout::new(AFTER_THE_FIRST_SCREEN_MS, move || fetch_it.emit(()))),
            };
            move || drop(waiting)
        });
    }
    use_effect_with(props.wanted && !*is_there && failed.is_none(), |waits| {
        let waits = u32::from(*waits);
        AWAITED.set(AWAITED.get() + waits);
        move || AWAITED.set(AWAITED.get().saturating_sub(waits))
    });
    match (&*failed, is_there.then(|| draw(props.part.clone())).flatten()) {
        (_, Some(drawn)) => drawn,
        (Some(error), None) if props.wanted => html! { <ErrorPanel error={error.clone()} retry={fetch_it} /> },
        _ => props.meanwhile.clone(),
    }
}

//! Everything that the first screen doesn't need, and the group of WASM files that each part is in (ADR 200).
//!
//! A screen that is named anywhere in the frame or on Today ends up in the first file.

use std::pin::pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use contract::ApiError;
use domain::id::{JobId, MediaId, PostId};
use jiff::civil::Date;
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use yew::prelude::*;

use crate::backend::PersonaScope;
use crate::components::{JobLogDialog, Picture, RemoteWarnings};
use crate::frame::context::Offers;
use crate::frame::persona_switcher::{FailedElsewhere, NewPersona, PersonaFinder};
use crate::frame::{DialogsProps, Palette, Shortcuts};
use crate::i18n::Texts;
use crate::later::Demand;
use crate::route::Route;
use crate::screens;
use crate::screens::backup::BackupsDialog;
use crate::screens::compose::Host;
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

/// Something whose code comes later.
#[derive(Clone, PartialEq)]
pub enum Part {
    Screen(Route),
    /// A dialog or a tab that its screen doesn't need for its first paint.
    Component(Demand),
    /// The editor beside the calendar, and the post that it starts with.
    Editor(Option<PostId>, Host),
    Welcome,
    RefusedComment(Box<domain::job::Job>),
    /// Creates the vault, then calls back.
    VaultSetup(Callback<()>),
    StartError(StartErrorProps),
    /// Draws nothing, and supplies what [`crate::deferred`] waits for.
    Deferred,
    ErrorText(&'static Texts, Rc<ApiError>),
    Logo(MediaId),
    RemoteWarnings,
    FailedElsewhere,
    /// What adds a persona, and what closes the list.
    PersonaFinder(Option<Callback<()>>, Callback<()>),
    NewPersona(Callback<()>),
    JobLog(Option<JobId>, Callback<()>),
    DesignButton(MediaId),
    ManualPost(PostId, JobId, Callback<()>),
    /// The first and the last day, if they aren't the next seven, and what closes the dialog.
    PhoneWeek(Option<(Date, Date)>, Callback<()>),
    PhoneUpload(Callback<()>),
    AddEnquiry(Callback<()>),
    Dates(Callback<()>),
    /// Whether it opens at the choice of a location, and what closes it.
    Backups(bool, Callback<()>),
    Today(screens::today::Rest),
    /// Whether it is open, what closes it, and its commands.
    Palette(bool, Callback<()>, Offers),
    /// Offers "Plan my week" in the palette.
    PlanWeekCommand,
    /// Draws nothing, fetches what the plan shows, and calls back.
    PlanAnswers(Callback<()>),
    /// Whether the chat panel is open, and what closes it.
    Ask(bool, Callback<()>),
    /// Closed until somebody opens one.
    Dialogs(Box<DialogsProps>),
}

/// Makes each group a split point. Code that several groups use becomes one file for each combination of them, so a group names
/// the one that it builds `on` and takes all of that one's code, which leaves few combinations. A first visit waits for all of it, so
/// a screen without the editor builds on the calendar, which is loaded at rest. `with` lists the group's `OnDemand` components.
macro_rules! groups {
    ($($group:ident in $module:ident on $base:ident $(with [$($component:ty),+])? {
        $($part:pat $(if $guard:expr)? => $html:expr,)*
    })+) => {
        /// Parts whose code is loaded together.
        #[derive(Clone, Copy, PartialEq, Eq)]
        pub enum Group {
            $($group),+
        }

        impl Group {
            pub const ALL: &[Self] = &[$(Self::$group),+];

            #[allow(unused_variables, clippy::match_same_arms, reason = "the same patterns draw the parts")]
            pub fn of(part: &Part) -> Self {
                match part {
                    $($($(Part::Component(demand) if demand.is::<$component>() => Self::$group,)+)?)+
                    $($($part $(if $guard)? => Self::$group,)*)+
                }
            }

            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$group => stringify!($module),)+
                }
            }

            pub async fn fetch(self) -> Result<(), SplitLoaderError> {
                match self {
                    $(Self::$group => $module::fetch().await,)+
                }
            }

            /// Draws a part of this group, or of one that it builds on. `None` until the group has been fetched.
            pub fn draw(self, part: Part) -> Option<Html> {
                match self {
                    $(Self::$group => at_once($module::draw(part)),)+
                }
            }
        }

        $(
            #[inline(never)]
            fn $module(part: Part) -> Html {
                match part {
                    $($(Part::Component(demand) if demand.is::<$component>() => <$component>::draw(&demand),)+)?
                    $($part $(if $guard)? => $html,)*
                    other => $base(other),
                }
            }

            mod $module {
                use super::{Html, Part, SplitLoaderError, wasm_split};

                #[wasm_split($module, fallible, preload(fetch))]
                pub fn draw(part: Part) -> Result<Html, SplitLoaderError> {
                    Ok(super::$module(part))
                }
            }
        )+
    };
}

fn at_once(drawing: impl Future<Output = Result<Html, SplitLoaderError>>) -> Option<Html> {
    match pin!(drawing).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(drawn) => drawn.ok(),
        Poll::Pending => None,
    }
}

fn nothing(_: Part) -> Html {
    Html::default()
}

groups! {
    Today in today on nothing {
        Part::Deferred => {
            crate::deferred::supply();
            Html::default()
        },
        Part::ErrorText(texts, error) => html! { { texts.error(&error) } },
        Part::Logo(media) => html! { <Picture {media} alt="" /> },
        Part::RemoteWarnings => html! { <RemoteWarnings /> },
        Part::FailedElsewhere => html! { <FailedElsewhere /> },
        Part::PersonaFinder(onadd, onclose) => html! { <PersonaFinder {onadd} {onclose} /> },
        Part::NewPersona(onclose) => html! { <NewPersona {onclose} /> },
        Part::JobLog(job, onclose) => html! { <JobLogDialog {job} {onclose} /> },
        Part::Today(rest) => rest.draw(),
        Part::Palette(open, onclose, offers) => html! { <Palette {open} {onclose} {offers} /> },
        Part::PlanWeekCommand => html! { <screens::week_plan::PlanWeekCommand /> },
        // the frame draws these screens itself, and every component is in a later group
        Part::Screen(Route::Today | Route::Welcome | Route::Nowhere) | Part::Component(_) => Html::default(),
    }
    Start in start on today {
        Part::Welcome => html! { <screens::welcome::WelcomeScreen /> },
        Part::VaultSetup(ondone) => html! { <screens::vault::VaultSetup {ondone} /> },
        Part::StartError(props) => html! { <StartError ..props /> },
        Part::Screen(Route::Vault) => html! { <screens::vault::VaultScreen /> },
    }
    Inbox in inbox on calendar {
        Part::Screen(Route::Inbox) => html! { <screens::inbox::InboxScreen /> },
    }
    Ideas in ideas on calendar {
        Part::Screen(Route::Ideas) => html! { <screens::ideas::IdeasScreen /> },
        Part::Screen(Route::Automations) => html! { <screens::automations::AutomationsScreen /> },
    }
    Library in library on ideas {
        Part::Screen(Route::Library) => html! { <screens::library::LibraryScreen /> },
    }
    Review in review on inbox {
        Part::Screen(Route::Approvals) => html! { <screens::approvals::ApprovalsScreen /> },
        Part::Screen(Route::InstagramGrid) => html! { <screens::instagram_grid::InstagramGridScreen /> },
        Part::Screen(Route::Post { post }) if post.is_edit() => html! { <screens::edits::OpenEdit {post} /> },
        Part::Screen(Route::Post { post }) if post.is_repost() => html! { <screens::reposts::RepostScreen {post} /> },
        Part::Screen(Route::Post { post }) if post.is_reply() => html! { <screens::inbox::OpenReply {post} /> },
    }
    Plan in plan on calendar {
        Part::Screen(Route::WeekPlan) => html! { <screens::week_plan::WeekPlanScreen /> },
        Part::PlanAnswers(ondone) => html! { <screens::week_plan::PlanAnswers {ondone} /> },
    }
    Calendar in calendar on today {
        Part::Screen(Route::Calendar) => html! { <screens::calendar::CalendarScreen /> },
    }
    Compose in compose on calendar with [screens::manual::UploadDialog] {
        Part::Editor(post, host) => html! { <screens::compose::HostedEditor {post} {host} /> },
        Part::DesignButton(media) => html! { <screens::cards::DesignButton {media} /> },
        Part::ManualPost(post, job, onclose) => html! { <screens::manual::ManualSheet {post} {job} {onclose} /> },
        Part::PhoneWeek(days, onclose) => html! { <screens::manual::WeekDialog {days} {onclose} /> },
        Part::PhoneUpload(onclose) => html! { <screens::manual::UploadDialog {onclose} /> },
        Part::RefusedComment(job) => html! { <crate::components::RefusedComment job={*job} /> },
        Part::Screen(Route::Compose) => html! { <screens::compose::ComposeScreen /> },
        Part::Screen(Route::Post { post }) => html! { <screens::compose::ComposeScreen post={Some(post)} /> },
    }
    Insights in insights on calendar {
        Part::Screen(Route::Insights) => html! { <screens::insights::InsightsScreen /> },
        Part::AddEnquiry(onclose) => html! { <screens::insights::EnquiryDialog {onclose} /> },
    }
    Listening in listening on insights {
        Part::Screen(Route::Trends) => html! { <screens::trends::TrendsScreen /> },
        Part::Screen(Route::Listening) => html! { <screens::listening::ListeningScreen /> },
    }
    Settings in settings on calendar {
        Part::Screen(Route::Accounts) => html! { <screens::accounts::AccountsScreen /> },
        Part::Screen(Route::Settings) => html! { <screens::settings::GeneralSettings /> },
    }
    Personas in personas on settings {
        Part::Screen(
            tab @ (Route::Personas | Route::Audiences | Route::Facts | Route::Queues | Route::Brand | Route::Shared)
        ) => html! { <screens::personas::PersonasScreen {tab} /> },
    }
    Setup in setup on personas with [screens::facts::PersonaFacts, screens::personas::BrandTab, screens::audiences::Audiences] {
        Part::Screen(Route::Website) => html! { <screens::website::WebsiteScreen /> },
        Part::Screen(Route::Team) => html! {
            <ContextProvider<PersonaScope> context={PersonaScope(None)}><screens::team::TeamScreen /></ContextProvider<PersonaScope>>
        },
        Part::Screen(
            page @ (Route::Publishing
                | Route::Notifications
                | Route::Ai
                | Route::Data
                | Route::Security
                | Route::Advanced
                | Route::About)
        ) => html! { <screens::settings::SettingsScreen {page} /> },
        Part::Screen(Route::Audit) => html! { <screens::audit::AuditScreen /> },
        Part::Screen(Route::Api) => html! { <screens::api::ApiScreen /> },
        Part::Screen(Route::WhiteLabel) => html! { <screens::white_label::WhiteLabelScreen /> },
        Part::Screen(Route::SingleSignOn) => html! { <screens::sso::SingleSignOnScreen /> },
        Part::Screen(Route::Privacy) => html! { <screens::privacy::PrivacyScreen /> },
        Part::Screen(Route::Plan) => html! { <screens::plan::PlanScreen /> },
        Part::Screen(Route::Plugins) => html! { <screens::plugins::PluginsScreen /> },
    }
    Help in help on calendar {
        Part::Screen(Route::Help) => html! { <screens::help::HelpScreen /> },
    }
    Forms in forms on calendar with [
        screens::accounts::ConnectDialog,
        screens::accounts::data_sources::DataSourcesDialog,
        screens::assistant::WhoWrites,
        screens::automations::Editor,
        screens::automations::SignOffDialog,
        screens::campaigns::CampaignForm,
        screens::client_review::AnswerDialog,
        screens::client_review::SendDialog,
        screens::dates::DatesDialog,
        screens::inbox::SettingsDialog,
        screens::insights_files::ImportDialog,
        screens::insights_files::ReportDialog
    ] {
        Part::Dates(onclose) => html! { <screens::dates::DatesDialog {onclose} /> },
    }
    Editors in editors on compose with [
        screens::cards::CardDialog,
        screens::cards::FrameDialog,
        screens::crop::CropDialog,
        screens::looks::PhotoPicker,
        screens::photos::PhotosDialog,
        screens::reels::ReelDialog,
        screens::video_editor::VideoEditor
    ] {}
    Dialogs in dialogs on compose {
        Part::Ask(open, onclose) => html! { <screens::ask::AskPanel {open} {onclose} /> },
        Part::Backups(starts_changing, onclose) => html! { <BackupsDialog {starts_changing} {onclose} /> },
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
            if export.is_open { <ExportDialog onclose={export.close} /> }
            if everything.is_open { <EverythingDialog onclose={everything.close} /> }
            if series.is_open { <SeriesDialog onclose={series.close} /> }
            if trash.is_open { <TrashDialog onclose={trash.close} /> }
            <QueuesDialog open={queues.is_open} onclose={queues.close} />
            if snippets.is_open { <SnippetsDialog onclose={snippets.close} /> }
            <TemplateFinder open={template.is_open} onclose={template.close} onmanage={snippets.open} />
            if import.is_open { <ImportDialog onclose={import.close} /> }
            if sync.is_open { <SyncDialog onclose={sync.close} /> }
            if campaigns.is_open { <screens::campaigns::CampaignsDialog onclose={campaigns.close} /> }
            if contacts.is_open { <ContactsDialog onclose={contacts.close} /> }
            if repost.is_open { <screens::reposts::RepostDialog onclose={repost.close} /> }
            if away.is_open { <BeAway onclose={away.close} /> }
            if let Some(invitation) = invitation { <JoinDialog {invitation} onclose={on_invitation_over} /> }
            if backups.is_open { <BackupsDialog onclose={backups.close} /> }
            if let Some(id) = result { <ResultDialog {id} onclose={on_result_closed} /> }
            <AddDialog />
            <Shortcuts open={shortcuts.is_open} onclose={shortcuts.close} />
        </>
    }
}

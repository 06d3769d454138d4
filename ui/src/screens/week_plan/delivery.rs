//! The bar below the week: what goes out by itself, what the owner posts, and the button that schedules it.

use std::collections::BTreeSet;

use contract::accounts::ListAccounts;
use contract::automatic_publishing::GetAutomaticPublishing;
use contract::phone_page::ListPostedEarly;
use contract::remote_scheduling::{ListSenders, SentBy};
use contract::week_plan::PlannedDraftView;
use contract::week_schedule::{HeldDraft, Hold, NeedsSendoff};
use domain::account::Account;
use domain::document::client_decisions::ClientState;
use domain::id::{AccountId, JobId, PersonaId};
use domain::network::Network;
use domain::publishing_service::Service;
use domain::team::Permission;
use ui_state::screens::week_plan::SCHEDULE_ALL;
use yew::prelude::*;

use super::answer::refusal;
use super::month::go_to;
use super::notices::summary;
use super::scheduling::Scheduling;
use crate::backend::{use_query, use_query_for, use_query_if};
use crate::components::{Avatar, Button, Glyph, Icon, Look, To, networks};
use crate::frame::context::{Clock, use_frame};
use crate::frame::persona::use_has_clients;
use crate::frame::team::{use_may, use_team};
use crate::i18n::Texts;
use crate::route::Route;
use crate::screens::accounts::{Connect, ConnectDialog};
use crate::screens::client_review::{ClientMarks, use_client_marks};
use crate::screens::manual::{SaveWeekButton, WeekButton};
use crate::state::keys::Cmd;

/// A week with a Reel often goes to five or six networks.
const LOGOS_SHOWN: usize = 6;

/// The accounts that publish in one way, and how many posts go to them.
struct Share<'a> {
    accounts: Vec<&'a Account>,
    posts: usize,
}

impl<'a> Share<'a> {
    fn of(
        accounts: &[&'a Account],
        posts: &[&PlannedDraftView],
        counts: impl Fn(&Account, JobId) -> bool,
    ) -> Option<Self> {
        let gets = |account: &Account, post: &PlannedDraftView| {
            post.accounts.contains(&account.id) && counts(account, JobId::of(post.post, account.id))
        };
        let used = accounts.iter().copied().filter(|account| posts.iter().any(|post| gets(account, post)));
        let count = posts.iter().filter(|post| accounts.iter().any(|account| gets(account, post))).count();
        (count > 0).then(|| Self { accounts: used.collect(), posts: count })
    }

    /// Its posts go out with the computer off, except for those that `need_sendoff`.
    fn is_remote(&self, need_sendoff: usize) -> bool {
        need_sendoff < self.posts && self.accounts.iter().all(|account| account.remote_scheduling)
    }

    fn networks(&self) -> Vec<Network> {
        let mut all: Vec<Network> = self.accounts.iter().map(|account| account.network).collect();
        all.sort_unstable();
        all.dedup();
        all
    }

    fn view(&self, id: &'static str, headline: &str, detail: &str, hint: Option<&'static str>) -> Html {
        let all = self.networks();
        let more = all.get(LOGOS_SHOWN..).unwrap_or_default();
        let logos = all.iter().copied().take(LOGOS_SHOWN).map(|network| {
            html! { <Avatar name={network.name().to_owned()} {network} large=true /> }
        });
        html! {
            <div {id} class="delivery-share" title={hint}>
                <span class="delivery-logos">{ for logos }</span>
                if !more.is_empty() { <b class="sm num" title={networks(more)}>{ format!("+{}", more.len()) }</b> }
                <p><b>{ headline.to_owned() }</b><span class="sm muted">{ detail.to_owned() }</span></p>
            </div>
        }
    }
}

/// So many of the automatic posts `need_sendoff` to run again.
fn who_posts(
    automatic: Option<&Share<'_>>,
    need_sendoff: usize,
    manual: Option<&Share<'_>>,
    texts: &'static Texts,
) -> Html {
    let t = &texts.week_bar;
    let by_itself = automatic.map(|share| {
        let is_remote = share.is_remote(need_sendoff);
        let detail = if is_remote {
            t.by_themselves(share.posts.saturating_sub(need_sendoff))
        } else {
            t.while_running(share.posts)
        };
        let hint = is_remote.then(|| texts.automatic_publishing.even_when_off());
        share.view("week-automatic", &t.automatic_on(&networks(&share.networks())), &detail, hint)
    });
    let by_owner = manual.map(|share| match automatic {
        Some(_) => share.view(
            "week-manual",
            &t.you_post_on(&networks(&share.networks())),
            &t.with_reminders(share.posts),
            None,
        ),
        None => share.view(
            "week-manual",
            &t.you_post_all(share.posts),
            texts.automatic_publishing.nothing_automatic(),
            None,
        ),
    });
    by_itself.into_iter().chain(by_owner).collect()
}

fn count_posts<'a>(needs: impl Iterator<Item = &'a NeedsSendoff>) -> usize {
    needs.map(|need| need.post).collect::<BTreeSet<_>>().len()
}

fn reminder(id: &'static str, headline: String, detail: String, hint: Option<String>) -> Html {
    html! {
        <div {id} class="delivery-share" title={hint}>
            <Glyph icon={Icon::Clock} />
            <p><b>{ headline }</b><span class="sm muted">{ detail }</span></p>
        </div>
    }
}

/// When Sendoff must send the first post that no scheduler takes.
fn must_run(needs: &[NeedsSendoff], clock: &Clock) -> Html {
    let texts = clock.texts;
    let own = needs.iter().filter(|need| need.from.is_none());
    let Some(first) = own.clone().next() else { return Html::default() };
    let headline = texts.month_plan.must_run(&clock.moment(first.by));
    reminder("must-run", headline, texts.week_bar.while_running(count_posts(own)), None)
}

/// By when Sendoff must hand over the first post that is too far ahead for its scheduler.
fn open_again(needs: &[NeedsSendoff], accounts: &[&Account], clock: &Clock) -> Html {
    let texts = clock.texts;
    let t = texts.automatic_publishing;
    let Some((first, from)) = needs.iter().find_map(|need| Some((need, need.from?))) else { return Html::default() };
    let Some(account) = accounts.iter().find(|account| account.id == first.account) else { return Html::default() };
    let scheduler = Service::of(account).map_or(account.network.name(), |service| service.descriptor().name);
    let posts = count_posts(needs.iter().filter(|need| need.from.is_some()));
    let day = |at| texts.time.long_day_in_sentence(clock.local(at).date(), clock.today());
    let why = t.open_again_why(posts, scheduler, &day(from));
    reminder("open-again", t.open_again(&day(first.by)), texts.week_bar.too_far(posts, scheduler), Some(why))
}

fn schedule_label(ready: &[PlannedDraftView], texts: &'static Texts) -> String {
    let t = texts.month_plan;
    let stories = ready.iter().filter(|draft| draft.is_story).count();
    match (ready.len() - stories, stories) {
        (posts, 0) => texts.week_bar.schedule(posts),
        (0, _) => t.schedule_stories(stories),
        (posts, 1) => t.schedule_with_story(posts),
        (posts, _) => t.schedule_with_stories(posts, stories),
    }
}

/// Names what scheduling leaves out, and leads there: the first post to fix, the first to keep, and each Reel that is being made.
fn left_out(scheduling: &Scheduling, clients: &ClientMarks, texts: &'static Texts, clock: &Clock) -> Html {
    let t = &texts.week_bar;
    let counted = scheduling.held.iter().filter(|(draft, held)| !scheduling.follows_post(draft, held));
    let (reels, others): (Vec<_>, Vec<_>) = counted.partition(|(_, held)| held.hold == Hold::Rendering);
    let (to_keep, to_fix): (Vec<_>, Vec<_>) =
        others.into_iter().partition(|(_, held)| held.hold == Hold::StartingPoint);
    let button = |(index, (draft, held)): (usize, &(PlannedDraftView, HeldDraft))| {
        let day = texts.time.short_day(clock.local(draft.at).date(), clock.today());
        let (icon, words) = match held.hold {
            Hold::Rendering => (Icon::Clock, texts.reels.waits(&day)),
            Hold::StartingPoint => (Icon::Thumb, t.starting_points(to_keep.len())),
            _ if to_fix.len() > 1 => (Icon::Warning, t.need_fixes(to_fix.len())),
            Hold::Client if clients.is_changed_since_rejection(draft.post) => (Icon::Warning, t.send_again(&day)),
            Hold::Client => (Icon::Warning, t.awaits_change(&day)),
            Hold::Warning | Hold::Rule => (Icon::Warning, t.needs_fix(&day)),
        };
        let post = draft.post;
        html! {
            <button type="button" id={(index == 0).then_some("plan-held")} class="btn quiet delivery-held" title={refusal(&held.why, texts)} onclick={move |_| go_to(post)}>
                <Glyph {icon} />{ words }
            </button>
        }
    };
    to_fix.first().into_iter().chain(to_keep.first()).chain(&reels).copied().enumerate().map(button).collect()
}

/// Leads to the first draft that waits for a change.
fn not_ready(changing: &[PlannedDraftView], texts: &'static Texts, clock: &Clock) -> Html {
    let t = texts.post_changes;
    let Some(first) = changing.first() else { return Html::default() };
    let post = first.post;
    let words = match changing.len() {
        1 => t.not_ready(&texts.time.short_day(clock.local(first.at).date(), clock.today())),
        count => t.several_not_ready(count),
    };
    html! {
        <Button id="plan-changing" look={Look::Quiet} icon={Icon::Clock} onclick={move |_: MouseEvent| go_to(post)}>{ words }</Button>
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub scheduling: Scheduling,
    pub may_edit: bool,
    /// A model is still changing the drafts.
    pub is_writing: bool,
    pub onschedule: Callback<()>,
    /// Opens "Send to client".
    pub onsend: Callback<()>,
}

#[component]
pub fn DeliveryBar(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let scheduling = &props.scheduling;
    let may_connect = use_may(Permission::Accounts);
    let has_team = use_team().is_some();
    let views = use_query_for(Some(props.persona), ListAccounts {}).data.unwrap_or_default();
    let state = use_query_for(Some(props.persona), GetAutomaticPublishing {}).data.unwrap_or_default();
    let scheduled: Vec<_> = scheduling.scheduled.iter().take(ListSenders::POSTS_MAX).map(|post| post.post).collect();
    let senders = use_query_if((!scheduled.is_empty()).then_some(ListSenders { posts: scheduled }));
    let senders = senders.data.unwrap_or_default();
    let early = use_query(ListPostedEarly {}).data.unwrap_or_default();
    let clients = use_client_marks();
    let has_clients = use_has_clients();
    let connecting = use_state(|| None::<Connect>);

    let mut posts: Vec<&PlannedDraftView> = scheduling.ready.iter().chain(&scheduling.scheduled).collect();
    if posts.is_empty() {
        posts.extend(scheduling.held.iter().map(|(draft, _)| draft).chain(&scheduling.changing));
    }
    posts.retain(|post| !scheduling.in_review.contains(&post.post) && !scheduling.unconfirmed.contains(&post.post));
    let accounts: Vec<&Account> = views.iter().map(|view| &view.account).filter(|account| !account.removed).collect();
    let is_open = |job: JobId| !early.jobs.contains(&job) && state.kept_manual.iter().all(|kept| kept.job != job);
    let is_manual = |account: &Account, job: JobId| {
        account.is_by_hand() || senders.iter().any(|sender| sender.job == job && sender.by == SentBy::Manual)
    };
    let manual = Share::of(&accounts, &posts, |account, job| is_open(job) && is_manual(account, job));
    let automatic = Share::of(&accounts, &posts, |account, job| is_open(job) && !is_manual(account, job));
    let is_automatic = |need: &&NeedsSendoff| is_open(JobId::of(need.post, need.account));
    let needs: Vec<NeedsSendoff> = scheduling.needs_sendoff.iter().filter(is_automatic).copied().collect();
    let need_sendoff = posts.iter().filter(|post| needs.iter().any(|need| need.post == post.post)).count();
    let is_unanswered = |draft: &&PlannedDraftView| {
        matches!(clients.state(draft.post), Some(ClientState::Waiting | ClientState::Edited))
    };
    let unanswered = scheduling.ready.iter().filter(is_unanswered).count();
    let is_unsent = |draft: &PlannedDraftView| {
        matches!(clients.state(draft.post), None | Some(ClientState::NotSent | ClientState::Edited))
            || clients.is_changed_since_rejection(draft.post)
    };
    let has_unsent = scheduling.ready.iter().chain(scheduling.held.iter().map(|(draft, _)| draft)).any(is_unsent);

    // Instagram first, because its dialog offers Facebook too
    let connectable = manual.iter().flat_map(|share| &share.accounts);
    let connectable = connectable.filter(|account| may_connect && account.is_by_hand());
    let offer = connectable.min_by_key(|account| account.network != Network::Instagram).map(|account| {
        let start = Connect::change(account);
        connecting.setter().to_callback().reform(move |_: MouseEvent| Some(start.clone()))
    });
    let onclose = {
        connecting.setter().to_callback().reform(move |connected: Vec<AccountId>| {
            if !connected.is_empty() {
                toaster.say(texts.accounts.said_connected(connected.len()));
            }
            None
        })
    };
    let onschedule = props.onschedule.clone();
    // a double click on the way to this page must sign nothing off
    let onschedule = Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            onschedule.emit(());
        }
    });
    let onconfirm = scheduling.confirm.clone();
    let onconfirm = Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            onconfirm.emit(());
        }
    });
    let unconfirmed = scheduling.unconfirmed.len();
    let has_ready = !scheduling.ready.is_empty();
    let is_done = !has_ready && !scheduling.scheduled.is_empty();
    let to_go = scheduling.scheduled.iter().filter(|post| !early.posts.contains(&post.post)).count();
    let to_go = to_go.saturating_sub(unconfirmed);
    let in_review = scheduling.in_review.len();
    let outcome = summary(to_go.saturating_sub(in_review), in_review, 0, texts);
    let days = scheduling.scheduled.last().map(|last| (clock.today(), clock.local(last.at).date()));
    html! {
        <>
            <div class="delivery-bar" id="delivery-bar">
                { who_posts(automatic.as_ref(), need_sendoff, manual.as_ref(), texts) }
                if automatic.as_ref().is_some_and(|share| share.is_remote(need_sendoff)) { { must_run(&needs, &clock) } }
                { open_again(&needs, &accounts, &clock) }
                if let Some(onclick) = offer { <Button id="publish-automatically" icon={Icon::Bolt} {onclick}>{ texts.automatic_publishing.offer() }</Button> }
                if !state.kept_manual.is_empty() {
                    <To id="week-kept" route={Route::Today} class="btn delivery-held">
                        <Glyph icon={Icon::Question} />{ texts.automatic_publishing.waiting_posts(state.kept_manual.len()) }
                    </To>
                }
                <div class="delivery-end">
                    { not_ready(&scheduling.changing, texts, &clock) }
                    { left_out(scheduling, &clients, texts, &clock) }
                    if props.may_edit && unconfirmed > 0 {
                        <Button id="plan-confirm" look={Look::Go} icon={Icon::Signed} busy={scheduling.is_busy} onclick={onconfirm}>{ texts.week_bar.confirm(unconfirmed) }</Button>
                    }
                    if props.may_edit && has_clients && has_unsent {
                        <Button id="plan-send" icon={Icon::Send} disabled={props.is_writing} onclick={props.onsend.reform(|_: MouseEvent| ())}>{ texts.client_review.send() }</Button>
                    }
                    if is_done {
                        if to_go > 0 { <p id="plan-outcome" class="row"><Glyph icon={Icon::Check} />{ outcome }</p> }
                        if let Some(scheduling) = scheduling.undo { <super::undo::UndoScheduling {scheduling} /> }
                        if has_team && in_review > 0 { <To route={Route::Approvals} class="btn">{ texts.approvals.title() }</To> }
                        if manual.is_some() { <SaveWeekButton persona={props.persona} {days} /><WeekButton {days} compact=true /> }
                    } else if props.may_edit {
                        if unanswered > 0 { <p id="plan-unanswered" class="row sm"><Glyph icon={Icon::Eye} />{ texts.week_bar.unanswered(unanswered) }</p> }
                        <Button id="plan-schedule-all" look={Look::Go} keys={Cmd::Own(&SCHEDULE_ALL)} disabled={props.is_writing || !has_ready} busy={scheduling.is_busy} onclick={onschedule}>
                            { schedule_label(&scheduling.ready, texts) }
                        </Button>
                    }
                </div>
            </div>
            if let Some(start) = (*connecting).clone() { <ConnectDialog {start} {onclose} /> }
        </>
    }
}

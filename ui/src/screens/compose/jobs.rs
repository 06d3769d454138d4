//! What became of each delivery: its state, its link, its log, and the decisions that only a person can make.

use std::rc::Rc;

use contract::accounts::AccountView;
use contract::overdue::{Cause, ListOverdue, OverdueDelivery};
use contract::phone_page::{ListPostedEarly, MarkPosted};
use contract::program::OpenLink;
use contract::remote_scheduling::{ListSenders, Sender};
use domain::account::Account;
use domain::id::JobId;
use domain::job::{Decision, Job, JobState, Reason, RemoteNote};
use domain::post::{Draft, PostStatus};
use ui_state::components::post_row::retries_until;
use yew::prelude::*;

use crate::backend::use_query_if;
use crate::components::{
    Avatar, Button, JobLogDialog, JobStatus, Look, MarkAsPosted, Posted, RefusedComment, SendAgain, SenderLine,
    SimilarPosts, Status, decide_job,
};
use crate::frame::context::use_frame;
use crate::platform;
use crate::screens::client_review::{UnlessStopped, use_client_standing};
use crate::screens::manual::ManualSheet;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Of the post: what waits for somebody's word goes nowhere.
    pub status: PostStatus,
    pub jobs: Rc<Vec<Job>>,
    pub accounts: Rc<Vec<AccountView>>,
    pub draft: Rc<Draft>,
}

#[component]
pub fn Deliveries(props: &Props) -> Html {
    let (t, clock, _) = use_frame();
    let log = use_state(|| None::<JobId>);
    let posting = use_state_eq(|| None::<JobId>);
    let senders =
        use_query_if(props.jobs.first().map(|job| ListSenders { posts: vec![job.post] })).data.unwrap_or_default();
    let early = use_query_if(props.jobs.first().map(|_| ListPostedEarly {})).data.unwrap_or_default();
    let is_due = props.jobs.iter().any(|job| job.due_at <= clock.now && !job.is_out());
    let overdue = use_query_if(is_due.then_some(ListOverdue {})).data.unwrap_or_default();
    let shown: Vec<&Job> =
        props.jobs.iter().filter(|job| job.state != JobState::Cancelled || job.remote_copy.is_some()).collect();
    if shown.is_empty() {
        return Html::default();
    }
    let on_log = {
        let log = log.clone();
        Callback::from(move |job| log.set(Some(job)))
    };
    let is_manual = |account: &Account| account.is_by_hand() || props.draft.reminds(account);
    // who sends it is said once for all the accounts that it applies to
    let mut sentences: Vec<(&str, Vec<String>)> = Vec::new();
    for job in &shown {
        let Some(view) = props.accounts.iter().find(|view| view.account.id == job.account) else { continue };
        let sentence = if is_manual(&view.account) && early.jobs.contains(&job.id) {
            Some(t.manual.posted_early())
        } else if is_manual(&view.account) {
            matches!(job.state, JobState::Scheduled | JobState::Held).then(|| t.compose.manual_delivery())
        } else {
            let sender = senders.iter().find(|sender| sender.job == job.id && sender.warning.is_none());
            sender.map(|sender| sender.sentence.as_str())
        };
        let Some(said) = sentence else { continue };
        let name = view.account.full_handle();
        match sentences.iter_mut().find(|(sentence, _)| *sentence == said) {
            Some((_, names)) => names.push(name),
            None => sentences.push((said, vec![name])),
        }
    }
    let all = shown.len();
    let sentences = sentences.into_iter().map(|(sentence, names)| {
        html! { <p class="hint sent-by">if names.len() < all { <bdi>{ names.join(", ") }</bdi>{ ": " } }{ sentence }</p> }
    });
    let rows = shown.into_iter().map(|job| {
        let account =
            props.accounts.iter().find(|view| view.account.id == job.account).map(|view| view.account.clone());
        let by_hand = account.as_ref().is_some_and(is_manual);
        let waits = Some(props.status).filter(|status| job.state == JobState::Scheduled && status.is_in_review());
        let sender = senders.iter().find(|sender| sender.job == job.id && sender.warning.is_some()).cloned();
        let cause = overdue.deliveries.iter().find(|one| one.job.id == job.id).and_then(outside_cause);
        html! { <Delivery key={job.id.to_string()} job={job.clone()} {sender} {cause} {waits} {account} {by_hand} is_posted={early.jobs.contains(&job.id)} on_log={on_log.clone()} on_post={posting.setter().to_callback().reform(Some)} /> }
    });
    let onclose = {
        let log = log.clone();
        Callback::from(move |()| log.set(None))
    };
    html! {
        <section class="box" id="deliveries" tabindex="-1">
            <div class="box-head"><h2>{ t.compose.deliveries() }</h2></div>
            <ul class="card deliveries">{ for rows }</ul>
            { for sentences }
            <JobLogDialog job={*log} {onclose} />
            if let Some(job) = props.jobs.iter().find(|job| Some(job.id) == *posting) {
                <ManualSheet post={job.post} job={job.id} onclose={posting.setter().to_callback().reform(|()| None)} />
            }
        </section>
    }
}

/// Leads to the deliveries, and opens the sheet of a manual one that is due. Beside the calendar, they are in the preview.
pub fn show(on_preview: Option<Callback<bool>>) -> Callback<()> {
    Callback::from(move |()| {
        match &on_preview {
            Some(on_preview) => on_preview.emit(true),
            None => platform::focus_id("deliveries"),
        }
        platform::after_frame(|| {
            platform::click_if_there("#deliveries .post-manually");
        });
    })
}

/// The sentence for a cause that the job's own reason doesn't tell.
fn outside_cause(one: &OverdueDelivery) -> Option<AttrValue> {
    let is_program =
        matches!(one.cause, Cause::Paused | Cause::Clock | Cause::Restored | Cause::VaultLocked | Cause::Failing);
    let is_team =
        matches!(one.cause, Cause::TeamServerAbsent | Cause::TeamServerSlow | Cause::TeamSync | Cause::OtherComputer);
    (is_program || is_team || one.cause == Cause::AccountRefused).then(|| AttrValue::from(one.sentence.clone()))
}

#[derive(Properties, PartialEq)]
struct DeliveryProps {
    job: Job,
    sender: Option<Sender>,
    cause: Option<AttrValue>,
    /// The state of the post, if that keeps it from going out.
    waits: Option<PostStatus>,
    account: Option<Account>,
    by_hand: bool,
    /// It was marked as posted before its time.
    is_posted: bool,
    on_log: Callback<JobId>,
    /// Opens the sheet for manual posting.
    on_post: Callback<JobId>,
}

#[component]
fn Delivery(props: &DeliveryProps) -> Html {
    let (t, clock, toaster) = use_frame();
    let c = &t.compose;
    let job = &props.job;
    let id = job.id;
    let telling = use_state_eq(|| false);
    let asking = use_state_eq(|| false);
    let handle = props.account.as_ref().map_or_else(|| c.account_gone().to_owned(), Account::full_handle);
    let name = props.account.as_ref().map_or_else(|| "?".to_owned(), |account| account.profile.display_name.clone());
    let network = props.account.as_ref().map(|account| account.network);
    let open = |url: String| {
        let toaster = toaster.clone();
        Callback::from(move |_: MouseEvent| toaster.run(OpenLink { url: url.clone() }, c.opened_in_browser()))
    };
    let decide = |decision: Decision, said: &'static str| {
        let toaster = toaster.clone();
        Callback::from(move |_: MouseEvent| decide_job(&toaster, t, id, decision.clone(), said))
    };
    let ask = |open: bool| {
        let asking = asking.setter();
        Callback::from(move |()| asking.set(open))
    };
    let send_again = {
        let (toaster, asking) = (toaster.clone(), asking.setter());
        Callback::from(move |()| {
            asking.set(false);
            decide_job(&toaster, t, id, Decision::PublishNow, c.sent_again());
        })
    };
    let sentence = match (&job.reason, &props.account) {
        _ if job.remote_note == Some(RemoteNote::OldVersionPublished) => {
            Some(t.remote_scheduling.old_version_published().to_owned())
        }
        _ if job.remote_note == Some(RemoteNote::Restored) && job.state == JobState::Unsure => {
            Some(t.backup.maybe_sent().to_owned())
        }
        _ if job.remote_note == Some(RemoteNote::Untraceable) && job.state == JobState::Unsure => {
            Some(t.remote_scheduling.untraceable().to_owned())
        }
        _ if let Some(cause) = &props.cause => Some(cause.to_string()),
        // a repost has no text to fix
        (Some(Reason::BreaksRules { detail }), _) if job.post.is_repost() => Some(detail.clone()),
        (Some(reason), Some(account)) => Some(t.reason(reason, job.state, account)),
        _ => None,
    };
    let words = match &job.reason {
        Some(Reason::BreaksRules { .. }) if job.post.is_repost() => None,
        Some(Reason::RefusedByNetwork { detail, .. } | Reason::BreaksRules { detail }) => Some(detail.trim()),
        _ => job.cannot_confirm.as_deref().filter(|_| job.state == JobState::Unsure),
    };
    let by_hand = props.by_hand;
    let is_stopped = use_client_standing(Some(job.post)).is_some_and(|one| one.summary.stopped) && !job.begun();
    let is_free = props.waits.is_none() && !is_stopped;
    let late =
        !by_hand && job.is_late(clock.now) && is_free && props.account.as_ref().is_some_and(Account::can_publish);
    let done = job.parts.iter().filter(|part| part.remote.is_some()).count();
    let when = match job.state {
        JobState::Published => job.finished_at.map(|at| clock.both(at)),
        _ if let Some(copy) = &job.remote_copy => Some(clock.both(copy.due_at)),
        state if state.before_send() => Some(clock.both(job.not_before.unwrap_or(job.due_at))),
        _ => None,
    };
    let profile = props.account.as_ref().map(|account| account.profile.url.clone());
    let needs_person = matches!(job.state, JobState::Unsure | JobState::Missed | JobState::Refused | JobState::Handed);
    let days_stop = super::days::use_manual_stop((job.state == JobState::Handed).then_some(job.post));
    let is_your_turn = job.state == JobState::Handed && !is_stopped && days_stop.is_none();
    // they may have posted it before it was taken back from them
    let may_be_there = job.state != JobState::Unsure && job.may_be_there(by_hand, clock.now);
    let unconfirmed = job.finished_at.and(job.unconfirmed()).map(|_| match job.parts.len() {
        1 => t.today.may_be_live().to_owned(),
        all => t.today.part_unconfirmed(done + 1, all),
    });
    let resume = match unconfirmed {
        Some(_) => ask(true).reform(|_: MouseEvent| ()),
        None => decide(Decision::PublishNow, c.sent_again()),
    };
    let not_posted = {
        let toaster = toaster.clone();
        move |_: MouseEvent| toaster.run(MarkPosted { jobs: vec![id], posted: false }, t.manual.said_not_posted())
    };
    let post_manually = props.on_post.reform(move |_: MouseEvent| id);
    html! {
        <li class={classes!("delivery", needs_person.then_some("attention"))}>
            <div class="row">
                <Avatar account={props.account.as_ref().map(|account| account.id)} name={name} {network} />
                <bdi class="grow cut" dir="ltr" title={handle.clone()}>{ &handle }</bdi>
                if props.is_posted { <Posted /> } else if let Some(status) = props.waits { <Status {status} /> } else {
                    <UnlessStopped post={(job.state == JobState::Scheduled).then_some(job.post)}><JobStatus state={job.state} /></UnlessStopped>
                }
            </div>
            if let Some(when) = when { <div class="xs muted num">{ when }</div> }
            if let Some(sender) = props.sender.clone().filter(|_| !by_hand) { <SenderLine {sender} /> }
            if job.parts.len() > 1 && done > 0 && job.state != JobState::Published {
                <div class="xs muted">{ c.parts_out(done, job.parts.len()) }</div>
            }
            if let Some(unconfirmed) = unconfirmed { <p class="sm">{ unconfirmed }</p> }
            if let Some(sentence) = sentence { <p class="sm">{ sentence }</p> }
            if let Some(words) = words.filter(|words| !words.is_empty()) { <p class="sm">{ t.delivery.server_says(words) }</p> }
            if job.is_live() { <super::incomplete::Incomplete job={id} /> }
            if let Some(end) = retries_until(job).filter(|_| props.waits.is_none()) {
                <p class="sm">{ t.delivery.retrying_until(&clock.moment(end)) }</p>
            } else if late && props.cause.is_none() {
                <p class="sm">{ t.delivery.late_why() }</p>
            }
            if let Some(at) = job.taken_down_at { <p class="sm">{ t.trash.taken_down_at(&clock.moment(at)) }</p> }
            if let Some(network) = network.filter(|_| is_your_turn) { <p class="sm">{ c.by_hand_now(network.name()) }</p> }
            if let Some(why) = days_stop { <p class="sm">{ why }</p> }
            <SimilarPosts job={job.clone()} />
            <RefusedComment job={job.clone()} />
            <div class="row wrap">
                if let Some(remote) = job.remote().filter(|remote| job.is_live() && !remote.url.is_empty()) {
                    <Button look={Look::Plain} onclick={open(remote.url.clone())}>{ t.frame.open_on_network() }</Button>
                }
                if props.is_posted {
                    <Button class="not-posted" onclick={not_posted}>{ t.frame.undo() }</Button>
                } else if is_your_turn {
                    <Button class="post-manually" look={Look::Go} onclick={post_manually}>{ t.today.post_by_hand() }</Button>
                } else if by_hand && is_free && job.state == JobState::Scheduled {
                    <Button onclick={post_manually}>{ t.alarms.phone_offer() }</Button>
                }
                if may_be_there {
                    <Button look={Look::Plain} onclick={let telling = telling.clone(); move |_: MouseEvent| telling.set(true)}>{ c.it_is_there() }</Button>
                }
                if job.needs_link() && !may_be_there {
                    <Button look={Look::Plain} onclick={let telling = telling.clone(); move |_: MouseEvent| telling.set(true)}>{ t.today.add_link() }</Button>
                }
                if job.can_resume() && !by_hand {
                    <Button look={Look::Plain} onclick={resume}>{ t.today.publish_rest() }</Button>
                }
                if job.state == JobState::Unsure {
                    if let Some(url) = profile.clone() {
                        <Button look={Look::Plain} onclick={open(url)}>{ c.open_profile() }</Button>
                    }
                    <Button look={Look::Plain} onclick={let telling = telling.clone(); move |_: MouseEvent| telling.set(true)}>{ c.it_is_there() }</Button>
                    <Button look={Look::Plain} onclick={ask(true).reform(|_: MouseEvent| ())}>{ c.not_there_send() }</Button>
                }
                if matches!(job.state, JobState::Missed | JobState::Refused) && !is_stopped {
                    <Button look={Look::Plain} onclick={decide(Decision::PublishNow, c.sent_again())}>{ c.publish_it_now() }</Button>
                }
                if late {
                    <Button look={Look::Plain} onclick={decide(Decision::PublishNow, t.delivery.sending_now())}>{ t.delivery.send_now() }</Button>
                }
                if needs_person {
                    <Button look={Look::Quiet} onclick={decide(Decision::Skip, c.skipped())}>{ c.skip() }</Button>
                }
                if job.is_between_parts() {
                    <Button look={Look::Quiet} onclick={decide(Decision::Skip, c.rest_left_out())}>{ c.leave_rest_out() }</Button>
                }
                // before its first try there is nothing to tell
                if job.state != JobState::Scheduled || job.not_before.is_some() || job.reason.is_some() || job.attempt > 0 {
                    <Button look={Look::Quiet} onclick={props.on_log.reform(move |_: MouseEvent| id)}>{ t.frame.job_log() }</Button>
                }
            </div>
            <SendAgain open={*asking} place={network.as_ref().map_or(c.account_gone(), |network| network.name()).to_owned()} on_profile={profile.map(open)} onyes={send_again} onclose={ask(false)} />
            <MarkAsPosted job={job.clone()} {by_hand} open={*telling} onclose={let telling = telling.clone(); move |()| telling.set(false)} />
        </li>
    }
}

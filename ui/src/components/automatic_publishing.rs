//! What automatic publishing needs from the user: to open Sendoff again, and to decide about posts that stayed manual.

use contract::automatic_publishing::{ConfirmKeptManual, GetAutomaticPublishing, KeptBecause, KeptManual, OpenAgain};
use contract::phone_page::MarkPosted;
use domain::id::{AccountId, JobId};
use yew::prelude::*;

use super::{Avatar, Button, Confirm, Dialog, Icon, Look, Row, To, Urgency};
use crate::backend::{use_fresh_query_if, use_query};
use crate::frame::context::{Clock, Toaster, use_frame};
use crate::frame::persona::use_accounts;
use crate::i18n::Texts;
use crate::route::Route;

/// "Open Sendoff again by Saturday 9 January", and why.
fn open_again_words(again: &OpenAgain, texts: &Texts, clock: &Clock) -> (String, String) {
    let t = &texts.automatic_publishing;
    let day = |at| texts.time.long_day_in_sentence(clock.local(at).date(), clock.today());
    (t.open_again(&day(again.by)), t.open_again_why(again.posts, again.service.name(), &day(again.from)))
}

#[hook]
pub fn use_automatic_rows() -> Vec<Row> {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.automatic_publishing;
    let state = use_query(GetAutomaticPublishing {}).data.unwrap_or_default();
    let kept = &state.kept_manual;
    let mut rows = Vec::new();
    if !kept.is_empty() {
        rows.push(Row {
            posts: kept.iter().map(|one| one.post).collect(),
            actions: kept_answers(kept, &clock, &toaster),
            children: html! { <p>{ t.kept_text() }</p> },
            ..Row::with_id("kept-posts", t.kept_title(), Urgency::Due, Icon::Question).showing(kept_list(kept))
        });
    }
    if let Some((when, why)) = state.open_again.as_ref().map(|again| open_again_words(again, texts, &clock)) {
        let row = Row::with_id("open-again", when, Urgency::Normal, Icon::Clock);
        rows.push(Row { children: html! { <p>{ why }</p> }, ..row });
    }
    rows
}

#[derive(Properties, PartialEq)]
struct KeptProps {
    kept: KeptManual,
}

#[component]
fn KeptRow(KeptProps { kept }: &KeptProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.automatic_publishing;
    let accounts = use_accounts().data.unwrap_or_default();
    let account = accounts.iter().map(|view| &view.account).find(|account| account.id == kept.account);
    let job = kept.job;
    let posted = {
        let toaster = toaster.clone();
        move |_: MouseEvent| toaster.run(MarkPosted { jobs: vec![job], posted: true }, texts.today.said_there())
    };
    let keep = move |_: MouseEvent| toaster.run(ConfirmKeptManual { jobs: vec![job], publish: false }, t.said_kept());
    let why = match kept.reason {
        KeptBecause::Due => t.kept_due(),
        KeptBecause::Restored => t.kept_restored(),
        _ => t.kept_handed_out(),
    };
    html! {
        <li class="row wrap">
            if let Some(account) = account { <Avatar account={account.id} name={account.full_handle()} network={account.network} labelled=true /> }
            <div class="grow">
                <To route={Route::Post { post: kept.post }} class="attn-title"><bdi>{ &kept.title }</bdi></To>
                <p class="sm muted">{ format!("{} · {why}", clock.moment(kept.due_at)) }</p>
            </div>
            <Button look={Look::Quiet} onclick={keep}>{ t.keep_manual() }</Button>
            <Button onclick={posted}>{ t.yes_posted() }</Button>
            <PublishButton rows={vec![kept.clone()]} label={publish_label(kept, &clock)} look={Look::Plain} />
        </li>
    }
}

fn publish_label(kept: &KeptManual, clock: &Clock) -> &'static str {
    let t = &clock.texts.automatic_publishing;
    if kept.due_at <= clock.now { t.publish_it() } else { t.publish_on_time() }
}

#[derive(Properties, PartialEq)]
struct PublishProps {
    rows: Vec<KeptManual>,
    label: &'static str,
    look: Look,
}

/// Asks first if a post is due, because it then goes out at once, which can't be undone.
#[component]
fn PublishButton(props: &PublishProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.automatic_publishing;
    let asking = use_state_eq(|| false);
    let ask = asking.setter().to_callback();
    let jobs: Vec<JobId> = props.rows.iter().map(|row| row.job).collect();
    let publish = ask.reform(move |()| {
        let said = if jobs.len() == 1 { t.said_publishes() } else { t.said_publishes_all() };
        toaster.run(ConfirmKeptManual { jobs: jobs.clone(), publish: true }, said);
        false
    });
    let due: Vec<&KeptManual> = props.rows.iter().filter(|row| row.due_at <= clock.now).collect();
    let onclick = if due.is_empty() { publish.reform(|_: MouseEvent| ()) } else { ask.reform(|_: MouseEvent| true) };
    html! {
        <>
            <Button look={props.look} {onclick}>{ props.label }</Button>
            if *asking {
                <Confirm open=true title={t.publish_now_title()} yes={texts.compose.publish_it_now()} onyes={publish} onclose={ask.reform(|()| false)}>
                    { for due.iter().map(|row| html! { <p>{ t.publish_now_text(&row.title) }</p> }) }
                </Confirm>
            }
        </>
    }
}

/// Each post with its own answers.
fn kept_list(rows: &[KeptManual]) -> Html {
    let rows = rows.iter().map(|kept| html! { <KeptRow key={kept.job.to_string()} kept={kept.clone()} /> });
    html! { <ul class="card list" id="kept-manual">{ for rows }</ul> }
}

/// One answer for all of them.
fn kept_answers(rows: &[KeptManual], clock: &Clock, toaster: &Toaster) -> Html {
    let toaster = toaster.clone();
    let texts = toaster.texts;
    let t = &texts.automatic_publishing;
    let jobs: Vec<JobId> = rows.iter().map(|row| row.job).collect();
    let (yes, no) = match rows {
        [only] => (t.yes_posted(), publish_label(only, clock)),
        _ => (t.all_posted(), t.publish_all()),
    };
    let posted =
        move |_: MouseEvent| toaster.run(MarkPosted { jobs: jobs.clone(), posted: true }, texts.today.said_there());
    html! {
        <>
            <Button id="kept-all-posted" onclick={posted}>{ yes }</Button>
            <PublishButton rows={rows.to_vec()} label={no} look={Look::Go} />
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct KeptDialogProps {
    pub accounts: Vec<AccountId>,
    pub onclose: Callback<()>,
}

/// Asks about these accounts' posts that stayed manual, and closes once there are none.
#[component]
pub fn KeptDialog(props: &KeptDialogProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.automatic_publishing;
    let state = use_fresh_query_if(Some(GetAutomaticPublishing {}));
    let rows = state.data.iter().flat_map(|state| &state.kept_manual);
    let rows: Vec<KeptManual> = rows.filter(|row| props.accounts.contains(&row.account)).cloned().collect();
    let is_over = rows.is_empty() && (state.data.is_some() || state.error.is_some());
    let onclose = props.onclose.clone();
    use_effect_with(is_over, move |is_over| {
        if *is_over {
            onclose.emit(());
        }
    });
    if rows.is_empty() {
        return Html::default();
    }
    let footer = html! {
        <>
            <Button id="kept-later" look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ t.answer_later() }</Button>
            { kept_answers(&rows, &clock, &toaster) }
        </>
    };
    html! {
        <Dialog open=true wide=true title={t.kept_title()} onclose={props.onclose.clone()} {footer}>
            <div class="stack">
                <p><b>{ t.waiting_posts(rows.len()) }</b></p>
                <p>{ t.kept_text() }</p>
                { kept_list(&rows) }
            </div>
        </Dialog>
    }
}

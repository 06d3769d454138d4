//! The inbox: everything that people say to the workspace's accounts, and the replies.

mod actions;
mod assist;
mod board;
mod composer;
mod conversation;
mod delivery;
mod dialogs;
mod draft;
mod filters;
mod gaps;
mod images;
mod keys;
mod list;
mod message;
mod notes;
mod presence;
mod question;
mod reconnect;
mod reply;
mod review;
mod review_post;
mod saved;
mod settings;
mod state;
mod today;

use contract::inbox::{CollectInbox, GetInboxSummary, InboxCollector, ListInboxAccounts};
use yew::prelude::*;

use self::board::Board;
use self::keys::bind;
pub use self::review::{OpenReply, RepliedTo};
pub use self::settings::InboxNotifications;
pub use self::settings::SettingsDialog;
pub use self::state::open_with;
pub use self::today::use_unanswered_rows;
use crate::backend::{call, use_action, use_query};
use crate::components::{Bar, Button, Empty, Glyph, Icon, IconButton, MenuItem, Skeleton, To, view};
use crate::frame::context::{use_commands, use_frame, use_program};
use crate::route::Route;

#[component]
pub fn InboxScreen() -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.inbox;
    let workspace = use_program().profile.clone();
    let summary = use_query(GetInboxSummary {});
    let listed = use_query(ListInboxAccounts {}).data;
    let accounts = listed.clone().unwrap_or_default();
    let in_settings = use_state_eq(|| false);
    let (collecting, collect) = use_collect();
    // where reading costs money, old messages are read again only from the account's settings
    let recheck = accounts.iter().all(|account| account.spent_mills.is_none());
    let collect = collect.reform(move |()| CollectInbox { accounts: Vec::new(), recheck });

    let may_read = summary.data.as_ref().is_some_and(|summary| summary.may_read);
    let has = |collector| accounts.iter().any(|account| account.collector == collector);
    let can_collect = has(InboxCollector::ThisComputer) || has(InboxCollector::AnotherComputer);
    let lacks_accounts = listed.is_some() && !can_collect && !has(InboxCollector::Sample);
    let open_settings = setter(&in_settings).reform(|()| true);
    let bound = [
        can_collect.then(|| bind(keys::COLLECT, collect.clone())),
        may_read.then(|| bind(keys::SETTINGS, open_settings.clone())),
    ];
    use_commands(bound.into_iter().flatten().collect());

    let troubled = accounts.iter().filter(|account| !account.problems.is_empty()).count();
    let checked = accounts.iter().filter_map(|account| account.read_at).max();
    let sub = html! {
        <span class="row">
            { checked.map_or_else(|| t.subtitle().to_owned(), |at| t.checked(&clock.relative(at.min(clock.now)))) }
            if troubled > 0 {
                <button type="button" class="row inbox-trouble" onclick={clicked(&open_settings)}><Glyph icon={Icon::Warning} />{ t.accounts_need_attention(troubled) }</button>
            }
        </span>
    };
    let body = view(&summary, html! { <Skeleton rows=6 /> }, |summary| {
        if !summary.may_read {
            html! { <Empty icon={Icon::Vault} title={t.no_access()} text={t.no_access_text()} /> }
        } else if lacks_accounts && summary.open + summary.waiting + summary.snoozed + summary.done == 0 {
            html! {
                <Empty icon={Icon::Inbox} title={t.no_accounts()} text={t.no_accounts_text()}>
                    <To route={Route::Accounts} class="btn go">{ texts.insights.connect() }</To>
                </Empty>
            }
        } else {
            html! { <Board key={workspace.clone()} summary={summary.clone()} accounts={accounts.clone()} /> }
        }
    });
    html! {
        <div class="inbox-screen">
            <Bar title={t.title()} {sub}>
                if can_collect {
                    <Button id="collect-inbox" icon={Icon::Refresh} keys={keys::COLLECT} busy={collecting} onclick={clicked(&collect)}>{ t.collect() }</Button>
                }
                if may_read { <IconButton id="inbox-settings" icon={Icon::Settings} label={t.settings()} onclick={clicked(&open_settings)} /> }
            </Bar>
            { body }
            if *in_settings { <SettingsDialog onclose={setter(&in_settings).reform(|()| false)} /> }
        </div>
    }
}

/// Whether a check for new messages is running, and what starts one.
#[hook]
fn use_collect() -> (bool, Callback<CollectInbox>) {
    let (texts, _, toaster) = use_frame();
    let action = use_action();
    let is_busy = action.is_busy();
    let collect = Callback::from(move |request: CollectInbox| {
        if is_busy {
            return;
        }
        let (t, toaster) = (&texts.inbox, toaster.clone());
        action.spawn(async move {
            match call(request).await {
                Ok(found) if found.messages > 0 => toaster.say(t.collected(found.messages)),
                Ok(found) => match found.accounts.iter().filter(|account| !account.problems.is_empty()).count() {
                    0 => toaster.say(t.nothing_new()),
                    troubled => toaster.point_out(t.accounts_need_attention(troubled)),
                },
                Err(error) => toaster.fail(&error),
            }
        });
    });
    (is_busy, collect)
}

fn setter<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    state.setter().to_callback()
}

fn clicked(run: &Callback<()>) -> Callback<MouseEvent> {
    run.reform(|_| ())
}

fn menu_item(text: impl Into<AttrValue>, run: Callback<()>) -> MenuItem {
    MenuItem::new(text, move || run.emit(()))
}

//! What somebody may say about one post: the buttons, their commands, and the words that go with them.

use std::rc::Rc;

use contract::approvals::{ApprovalView, Looked, WithdrawReview};
use contract::teams::{GetTeam, Sync};
use domain::approval::Verdict;
use domain::id::PostId;
use ui_state::screens::approvals::decisions::May;
use yew::prelude::*;

use super::note::NoteDialog;
use super::review::Word;
use crate::backend::use_query;
use crate::components::{Button, Glyph, Icon, Look, Menu, MenuItem};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::state::keys::Cmd;

/// The commands by which a screen offers the decisions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cmds {
    pub approve: Cmd,
    pub request: Cmd,
    pub reject: Cmd,
    pub hold: Cmd,
    pub override_: Cmd,
    pub withdraw: Cmd,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub title: AttrValue,
    pub view: Rc<ApprovalView>,
    pub cmds: Cmds,
    /// What is looked at right now; nothing while something that was typed is not stored.
    pub looked: Callback<(), Option<Looked>>,
    /// Something is being decided.
    #[prop_or_default]
    pub onsay: Callback<()>,
    /// It was refused, which the person is told.
    #[prop_or_default]
    pub onrefused: Callback<()>,
}

/// The server cannot be reached: what is decided now is sent later.
#[hook]
pub fn use_offline() -> bool {
    let team = use_query(GetTeam {}).data;
    team.as_deref().and_then(Option::as_ref).is_some_and(|team| {
        matches!(team.sync, Sync::Offline { .. } | Sync::VaultLocked | Sync::SignedOut | Sync::NotKnown)
            || team.sync.is_blocked()
    })
}

#[component]
pub fn Decisions(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.approvals;
    let asking = use_state_eq(|| None::<Verdict>);
    let offline = use_offline();
    let Props { post, view, cmds, .. } = props;
    let may = May::of(view);
    let say = {
        let (toaster, looked, title) = (toaster.clone(), props.looked.clone(), props.title.to_string());
        let (asking, onsay, onrefused) = (asking.setter(), props.onsay.clone(), props.onrefused.clone());
        Callback::from(move |(verdict, note): (Verdict, String)| {
            asking.set(None);
            let Some(looked) = looked.emit(()) else { return toaster.complain(t.not_saved()) };
            let word = Word { posts: vec![looked], verdict, note, title: title.clone(), offline };
            let onrefused = onrefused.clone();
            toaster.review(word, move |done| {
                if done.is_none() {
                    onrefused.emit(());
                }
            });
            onsay.emit(());
        })
    };
    let approve = say.reform(|()| (Verdict::Approve, String::new()));
    let ask = |verdict: Verdict| {
        let asking = asking.setter();
        Callback::from(move |()| asking.set(Some(verdict)))
    };
    let withdraw = {
        let post = *post;
        Callback::from(move |()| toaster.run(WithdrawReview { post }, t.withdrawn()))
    };
    let offers = [
        (may.approve, cmds.approve, approve.clone(), t.approve()),
        (may.request, cmds.request, ask(Verdict::RequestChanges), t.request()),
        (may.hold, cmds.hold, ask(Verdict::Hold), t.hold()),
        (may.reject, cmds.reject, ask(Verdict::Reject), t.reject()),
        (may.override_, cmds.override_, ask(Verdict::Override), t.override_()),
        (
            may.withdraw.is_some(),
            cmds.withdraw,
            withdraw.clone(),
            may.withdraw.map_or("", |verdict| t.withdraw(verdict)),
        ),
    ];
    let menu: Vec<MenuItem> = offers
        .iter()
        .filter(|(may, cmd, ..)| *may && [cmds.hold, cmds.reject, cmds.override_].contains(cmd))
        .map(|(_, cmd, run, text)| {
            let run = run.clone();
            let item = MenuItem::new(*text, move || run.emit(()));
            if *cmd == cmds.hold { item } else { item.danger() }
        })
        .collect();
    use_commands(
        offers.into_iter().filter(|(may, ..)| *may).map(|(_, cmd, run, _)| Bound { cmd, run, title: None }).collect(),
    );
    let look = if view.asked { Look::Go } else { Look::Plain };
    let says = may.approve || may.request || may.reject || may.override_;
    html! {
        <>
            <div class="decisions">
                if may.approve { <Button id="approve" {look} icon={Icon::Check} keys={cmds.approve} onclick={approve.reform(|_: MouseEvent| ())}>{ t.approve() }</Button> }
                if may.request { <Button id="request-changes" icon={Icon::Reply} keys={cmds.request} onclick={ask(Verdict::RequestChanges).reform(|_: MouseEvent| ())}>{ t.request() }</Button> }
                if let Some(verdict) = may.withdraw { <Button id="withdraw-review" icon={Icon::Undo} onclick={withdraw.reform(|_: MouseEvent| ())}>{ t.withdraw(verdict) }</Button> }
                if !menu.is_empty() { <Menu label={t.more()} trigger={html! { <Glyph icon={Icon::More} /> }} items={menu} class={classes!("btn", "quiet", "icon-only")} /> }
            </div>
            if view.own_work && !view.may_decide && !view.approval.lets_go() { <p class="sm muted">{ t.own_work() }</p> }
            if offline && says { <p class="sm muted">{ t.offline() }</p> }
            if let Some(verdict) = *asking {
                <NoteDialog {verdict} title={props.title.clone()} onsay={say.reform(move |note| (verdict, note))} onclose={let asking = asking.setter(); Callback::from(move |()| asking.set(None))} />
            }
        </>
    }
}

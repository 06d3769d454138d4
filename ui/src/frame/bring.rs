//! Bringing posts of the own profile into an organisation: what comes along, what stays, and the way back.

use contract::many::Left;
use contract::teams::{BringToTeam, Brought, Sync, TakeBackFromTeam, TeamLine};
use domain::id::PostId;
use yew::prelude::*;

use super::context::use_frame;
use super::team::{put_down, use_teams};
use crate::backend::{call, use_action};
use crate::components::{Button, Dialog, Look, Segmented};
use crate::i18n::Texts;

/// Of those that stay, so many are named.
const LEFT_SHOWN: usize = 5;

const COPY: &str = "copy";
const MOVE: &str = "move";

/// The organisations that something can be brought to from here: none, where one is open already that its server knows.
#[hook]
pub fn use_bringable() -> Vec<TeamLine> {
    let Some(teams) = use_teams() else { return Vec::new() };
    let is_known = |team: &&TeamLine| team.sync != Sync::NotKnown;
    if teams.teams.iter().filter(is_known).any(|team| teams.open == Some(team.organisation)) {
        return Vec::new();
    }
    teams.teams.iter().filter(is_known).cloned().collect()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub open: bool,
    /// By their ids here.
    pub posts: Vec<PostId>,
    /// Closed; whether posts have left this profile.
    pub onclose: Callback<bool>,
}

/// What was done, and can be taken back.
#[derive(Clone, PartialEq)]
struct Done {
    team: TeamLine,
    moved: bool,
    brought: Brought,
}

#[component]
pub fn BringDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.bring;
    let teams = use_bringable();
    let chosen = use_state_eq(|| None::<AttrValue>);
    let how = use_state_eq(|| AttrValue::from(COPY));
    let action = use_action();
    let done = use_state_eq(|| None::<Done>);
    let options: Vec<(AttrValue, AttrValue)> =
        teams.iter().map(|team| (team.organisation.to_string().into(), team.name.clone().into())).collect();
    let key = (*chosen).clone().or_else(|| options.first().map(|(key, _)| key.clone())).unwrap_or_default();
    let target = teams.iter().find(|team| team.organisation.to_string() == key.as_str()).cloned();
    let close = {
        let (done, action, onclose) = (done.clone(), action.clone(), props.onclose.clone());
        Callback::from(move |()| {
            if action.is_busy() {
                return;
            }
            let moved = done.as_ref().is_some_and(|done| done.moved && !done.brought.posts.is_empty());
            done.set(None);
            onclose.emit(moved);
        })
    };
    let go = {
        let (action, done, toaster, target) = (action.clone(), done.setter(), toaster.clone(), target.clone());
        let (posts, moved) = (props.posts.clone(), how.as_str() == MOVE);
        Callback::from(move |_: MouseEvent| {
            let Some(team) = target.clone() else { return };
            let command = BringToTeam { organisation: team.organisation, posts: posts.clone(), keep: !moved };
            let (done, toaster) = (done.clone(), toaster.clone());
            action.spawn(async move {
                // what was typed last comes along too
                if put_down().await {
                    match call(command).await {
                        Ok(brought) => done.set(Some(Done { team, moved, brought })),
                        Err(error) => toaster.fail(&error),
                    }
                } else {
                    toaster.complain(toaster.texts.team.unsaved());
                }
            });
        })
    };
    let undo = {
        let (action, done, toaster, onclose) = (action.clone(), done.clone(), toaster.clone(), props.onclose.clone());
        Callback::from(move |_: MouseEvent| {
            let Some(Done { team, moved, brought }) = (*done).clone() else { return };
            let command = TakeBackFromTeam { organisation: team.organisation, posts: brought.posts, moved };
            let (done, toaster, onclose) = (done.setter(), toaster.clone(), onclose.clone());
            action.spawn(async move {
                match call(command).await {
                    Ok(back) => {
                        done.set(None);
                        onclose.emit(moved && !back.left.is_empty());
                        match said_left(toaster.texts, &back.left).as_slice() {
                            [] => toaster.say(toaster.texts.bring.taken_back()),
                            left => toaster.complain(left.join("\n")),
                        }
                    }
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let finish = close.reform(|_: MouseEvent| ());
    let (body, footer) = match &*done {
        Some(Done { team, brought, .. }) => (
            html! {
                <>
                    <p role="status">{ t.done(brought, &team.name) }</p>
                    if brought.accounts_left > 0 && !brought.posts.is_empty() { <p class="muted">{ t.accounts_left(brought.accounts_left) }</p> }
                    if !brought.left.is_empty() {
                        <ul class="plain">{ for said_left(texts, &brought.left).into_iter().map(|line| html! { <li>{ line }</li> }) }</ul>
                    }
                </>
            },
            html! {
                <>
                    if !brought.posts.is_empty() { <Button busy={action.is_busy()} onclick={undo}>{ texts.frame.undo() }</Button> }
                    <Button look={Look::Go} onclick={finish}>{ texts.frame.done() }</Button>
                </>
            },
        ),
        None => (
            html! {
                <>
                    if options.len() > 1 {
                        <div class="field"><span aria-hidden="true">{ t.where_to() }</span>
                            <Segmented label={t.where_to()} options={options.clone()} value={key} onchange={let chosen = chosen.setter(); Callback::from(move |key| chosen.set(Some(key)))} />
                        </div>
                    } else if let Some(team) = &target {
                        <p><bdi><b>{ team.name.clone() }</b></bdi></p>
                    }
                    <div class="field">
                        <Segmented label={t.how()} options={vec![(COPY.into(), t.copy().into()), (MOVE.into(), t.mov().into())]} value={(*how).clone()} onchange={let how = how.setter(); Callback::from(move |key| how.set(key))} />
                    </div>
                    <p>{ t.comes() }</p>
                    <p>{ t.stays() }</p>
                    <p class="muted">{ t.stays_when_moved() }</p>
                </>
            },
            html! {
                <>
                    <Button onclick={finish}>{ texts.frame.cancel() }</Button>
                    <Button id="bring-go" look={Look::Go} busy={action.is_busy()} onclick={go}>{ t.go() }</Button>
                </>
            },
        ),
    };
    html! { <Dialog open={props.open} title={t.title()} onclose={close} {footer}>{ body }</Dialog> }
}

/// A line for each of the first that stay, and one for the rest.
fn said_left(texts: &Texts, left: &[Left]) -> Vec<String> {
    let t = &texts.bring;
    let mut lines: Vec<String> =
        left.iter().take(LEFT_SHOWN).map(|one| t.left(&one.title, &texts.error(&one.why))).collect();
    if let Some(more @ 1..) = left.len().checked_sub(LEFT_SHOWN) {
        lines.push(t.more_left(more));
    }
    lines
}

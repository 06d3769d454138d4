//! Team in an organisation: who belongs to it, who is invited, and the way out.

use std::rc::Rc;

use contract::teams::{Refused, Team};
use domain::Reject;
use domain::team::{Permission, Role};
use yew::prelude::*;

use super::attention::Attention;
use super::chains::Chains;
use super::devices::Devices;
use super::invitations::Invitations;
use super::invite::InviteDialog;
use super::leave::{LeaveDialog, means};
use super::members::Members;
use super::publishers::Publishers;
use super::rename::RenameDialog;
use super::roles::{Roles, role_name};
use super::unsent::UnsentWords;
use crate::components::{Bar, Button, Icon, IconButton, Look, Section};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::frame::team::{is_machine, use_host};
use crate::route::{Route, use_go};
use crate::screens::plan;
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub team: Team,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Asking {
    Nothing,
    Name,
    Invite,
    Leave,
}

#[component]
pub fn Organisation(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.team;
    let team = &props.team;
    let host = use_host(&team.server);
    let asking = use_state_eq(|| Asking::Nothing);
    let ask = |what: Asking| {
        let asking = asking.setter();
        Callback::from(move |()| asking.set(what))
    };
    let (rename, invite, leave) = (ask(Asking::Name), ask(Asking::Invite), ask(Asking::Leave));
    let audit = use_go().reform(|()| Route::Audit);
    let offers = [
        (Cmd::TeamRename, &rename, team.role.may_rename_organisation()),
        (Cmd::TeamInvite, &invite, team.role.may_manage_members()),
        (Cmd::TeamLeave, &leave, true),
        (Cmd::TeamAudit, &audit, team.permits(Permission::Audit)),
    ];
    let bound = offers.into_iter().filter(|(.., may)| *may).map(|(cmd, run, _)| {
        let run = run.clone();
        Bound::new(cmd, move || run.emit(()))
    });
    use_commands(bound.collect());
    let beside = match team.role.may_rename_organisation() {
        true => {
            html! { <IconButton icon={Icon::Compose} label={t.rename()} onclick={rename.reform(|_: MouseEvent| ())} /> }
        }
        false => Html::default(),
    };
    // what waits for a proof is asked for where it was done
    let unproved = team.attention.iter().filter(|refused| refused.reject == Some(Reject::FactorNeeded));
    let unproved: Vec<Refused> = unproved.cloned().collect();
    let only_here = team.sync.is_unknown();
    let last_owner = !only_here && is_last_owner(team);
    let close = ask(Asking::Nothing);
    html! {
        <>
            <Bar title={team.name.clone()} {beside} sub={html! { { t.sub(&role_name(team.role, &team.roles, t), &host) } }}>
                if team.role.may_manage_members() {
                    <Button id="invite" look={Look::Go} icon={Icon::Plus} keys={Cmd::TeamInvite} onclick={invite.reform(|_: MouseEvent| ())}>{ t.invite() }</Button>
                }
            </Bar>
            <div class="team">
                if !unproved.is_empty() { <Attention list={unproved} /> }
                <crate::screens::sso::RequiredNotice team={team.clone()} />
                <crate::screens::privacy::DeletionNotice />
                <Members team={team.clone()} />
                if team.role.may_manage_members() { <Invitations own={Rc::new(team.roles.clone())} /> }
                if team.role.may_manage_members() { <UnsentWords /> }
                <Roles team={team.clone()} />
                <Chains team={team.clone()} />
                if team.role.may_manage_members() { <super::apps::Apps /> }
                <Publishers may={team.permits(Permission::Accounts)} />
                <Section title={texts.plan.group()}><div class="card list"><plan::PlanRows /></div></Section>
                if !is_machine(&team.server) { <super::phone::PhoneRow /> }
                <Section title={t.devices()}>
                    <div class="card team-server"><Devices server={team.server.clone()} shown=true /></div>
                </Section>
                if team.permits(Permission::Audit) {
                    <Section title={texts.audit.title()}>
                        <div class="card team-row">
                            <p class="grow muted">{ texts.audit.explained() }</p>
                            <Button id="audit" icon={Icon::Eye} onclick={audit.reform(|_: MouseEvent| ())}>{ texts.audit.open() }</Button>
                        </div>
                    </Section>
                }
                if is_machine(&team.server) {
                    <crate::screens::machine::MachineSection />
                    if team.role == domain::team::Role::Owner { <crate::screens::backup::MachineBackups /> }
                } else {
                    if team.role.may_manage_members() { <crate::screens::white_label::WhiteLabelRow /> }
                    <crate::screens::api::ApiRow />
                    <crate::screens::sso::SingleSignOnRow />
                }
                <crate::screens::privacy::PrivacyRow />
                <Section title={t.leave()}>
                    <div class="card team-row">
                        <p class="grow muted">{ means(last_owner, only_here, t) }</p>
                        <Button id="leave" look={Look::Danger} disabled={last_owner} onclick={leave.reform(|_: MouseEvent| ())}>{ t.leave() }</Button>
                    </div>
                </Section>
            </div>
            { match *asking {
                Asking::Nothing => Html::default(),
                Asking::Name => html! { <RenameDialog name={team.name.clone()} onclose={close} /> },
                Asking::Invite => html! { <InviteDialog name={team.name.clone()} role={team.role} own={Rc::new(team.roles.clone())} onclose={close} /> },
                Asking::Leave => html! { <LeaveDialog name={team.name.clone()} waiting={team.waiting_count} {last_owner} {only_here} onclose={close} /> },
            } }
        </>
    }
}

/// An organisation always has an owner.
fn is_last_owner(team: &Team) -> bool {
    team.role == Role::Owner && team.members.iter().filter(|member| member.role == Role::Owner).count() <= 1
}

use contract::vault::{CreateVault, ReplaceVault, Secret};
use yew::prelude::*;

use super::key::ShowKey;
use super::protect::{Choice, Protect};
use crate::backend::{call, use_action};
use crate::components::{Button, Icon, Look, Notice, NoticeTone, use_focus_on_step};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct MakeVaultProps {
    pub ondone: Callback<()>,
    /// The vault is there, and this is its new recovery key.
    #[prop_or_default]
    pub renewed: Option<Secret>,
    /// There is one that nothing unlocks, and this is for whoever keeps it after all.
    #[prop_or_default]
    pub onkeep: Option<Callback<()>>,
}

/// Where making the vault stands. The key lives here only, never in the cache of answers.
#[derive(Clone, PartialEq)]
enum Step {
    Choose,
    Show(Secret),
}

/// Creates the vault and shows its recovery key once.
#[component]
pub fn MakeVault(props: &MakeVaultProps) -> Html {
    let (t, ..) = use_frame();
    let step = use_state_eq(|| props.renewed.clone().map_or(Step::Choose, Step::Show));
    let choice = use_state_eq(Choice::default);
    let action = use_action();
    let failed = action.error().map(|error| t.error(error));
    let protection = choice.protection();
    let make = {
        let (step, action, choice) = (step.setter(), action.clone(), choice.clone());
        let replaces = props.onkeep.is_some();
        Callback::from(move |()| {
            let Some(protection) = choice.protection().filter(|_| !action.is_busy()) else { return };
            let step = step.clone();
            action.try_spawn(async move {
                let made = match replaces {
                    true => call(ReplaceVault { protection }).await,
                    false => call(CreateVault { protection }).await,
                };
                made.map(|recovery| step.set(Step::Show(recovery.key)))
            });
        })
    };
    let area = use_node_ref();
    use_focus_on_step(area.clone(), std::mem::discriminant(&*step));
    let body = match &*step {
        Step::Choose => html! {
            <>
                <header class="vault-head"><h2>{ t.vault.make_title() }</h2><p>{ t.vault.make_text() }</p></header>
                <Protect choice={(*choice).clone()} onchange={choice.setter().to_callback()} onenter={make.clone()} disabled={action.is_busy()} />
                if let Some(text) = &failed {
                    <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice>
                }
                <div class="row">
                    <Button look={Look::Go} icon={Icon::Vault} busy={action.is_busy()} disabled={protection.is_none()} onclick={make.reform(|_| ())}>{ t.vault.make() }</Button>
                    if let Some(onkeep) = &props.onkeep {
                        <Button look={Look::Quiet} disabled={action.is_busy()} onclick={onkeep.reform(|_: MouseEvent| ())}>{ t.frame.cancel() }</Button>
                    }
                </div>
            </>
        },
        Step::Show(key) => html! { <ShowKey secret={key.clone()} ondone={props.ondone.clone()} /> },
    };
    html! { <div class="vault-body" ref={area}>{ body }</div> }
}

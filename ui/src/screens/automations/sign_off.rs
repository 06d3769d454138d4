//! The dialog that gives a rule a person's standing sign-off.

use contract::automations::{AutomationView, SignOffAutomation};
use domain::automation::Step;
use yew::prelude::*;

use super::choices::Names;
use super::sentence::sentence;
use crate::components::{Confirm, Switch};
use crate::frame::context::use_frame;
use crate::later::OnDemand;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub rule: AutomationView,
    pub names: Names,
    pub onclose: Callback<()>,
}

pub type SignOffDialog = OnDemand<LoadedSignOffDialog>;

#[component]
pub fn LoadedSignOffDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.automations;
    // the version that was opened: an edit that arrives meanwhile is refused, not signed
    let rule = use_memo((), |()| props.rule.clone());
    let model_words = use_state_eq(|| false);
    let onyes = {
        let command = SignOffAutomation { automation: rule.id, version: Some(rule.version), model_words: *model_words };
        let onclose = props.onclose.clone();
        Callback::from(move |()| {
            toaster.run(command.clone(), t.signed_off());
            onclose.emit(());
        })
    };
    let written = rule.text.steps.iter().filter_map(|step| match step {
        Step::Draft { template: text }
        | Step::FollowUp { template: text }
        | Step::DraftWithAssistant { instruction: text } => {
            Some(html! { <p class="rule-text" dir="auto">{ text }</p> })
        }
        _ => None,
    });
    let (cap, set) = (rule.text.caps.per_day, model_words.setter());
    let title = t.sign_off_for_autopilot();
    html! {
        <Confirm open=true {title} yes={t.sign_off()} {onyes} onclose={props.onclose.clone()}>
            <div class="stack">
                <div class="rule-preview">{ sentence(&rule.text, &props.names, texts) }</div>
                { for written }
                <p>{ t.sign_off_terms(cap) }</p>
                <p class="sm muted">{ t.mark_as_automated() }</p>
                if rule.text.steps.iter().any(Step::uses_model) {
                    <Switch id="model-words" on={*model_words} onchange={move |on: bool| set.set(on)}
                        label={t.model_words()}
                        hint={t.model_words_hint()} />
                }
            </div>
        </Confirm>
    }
}

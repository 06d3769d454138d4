//! What the week's Reels need from the user: their networks' required options, and ffmpeg.

use std::rc::Rc;

use contract::accounts::{AccountView, ListAccounts};
use contract::week_plan::PlannedDraftView;
use contract::week_schedule::{AnswerReelQuestion, DismissFfmpegHint, ReelQuestion, WeekReels};
use domain::id::PersonaId;
use domain::network::Network;
use domain::network::options::OptionKind;
use domain::publishing_service::Service;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_query_for};
use crate::components::{Field, Icon, IconButton, Notice, Select, networks};
use crate::frame::context::{Toaster, use_toaster};
use crate::i18n::{Texts, use_texts};
use crate::screens::networks::choice_options;
use crate::screens::reels::how_to_get_ffmpeg;

pub fn waits_for_answer(draft: &PlannedDraftView, reels: &WeekReels) -> bool {
    reels.questions.iter().any(|one| one.answer.is_none() && draft.networks.contains(&one.network))
}

/// Whether the services that publish for these accounts pass the answer on.
fn is_carried(question: &ReelQuestion, answer: &str, accounts: &[AccountView]) -> bool {
    let own = accounts.iter().map(|view| &view.account).filter(|one| one.network == question.network && !one.removed);
    own.filter_map(Service::of).all(|service| service.carries_option(question.network, &question.key, Some(answer)))
}

fn field(props: &FieldsProps, question: &ReelQuestion, accounts: &[AccountView], toaster: &Toaster) -> Option<Html> {
    let persona = props.persona;
    let texts = toaster.texts;
    let network = question.network;
    let spec = network.option(&question.key)?;
    let OptionKind::Choice { unset, choices } = spec.kind else { return None };
    let mut options = choice_options(unset, choices, texts);
    // an answer can be changed, but not taken back
    let given = question.answer.as_deref().unwrap_or_default();
    options.retain(|(key, _)| key.as_str() == given || (!key.is_empty() && is_carried(question, key, accounts)));
    let toaster = toaster.clone();
    let onchange = Callback::from(move |answer: AttrValue| {
        let key = spec.key.to_owned();
        let command = AnswerReelQuestion { persona: Some(persona), network, key, answer: answer.to_string() };
        let toaster = toaster.clone();
        spawn_local(async move {
            match call(command).await {
                Ok(answered) => toaster.done_in_steps(texts.reels.answer_saved(), &answered.undo),
                Err(error) => toaster.fail(&error),
            }
        });
    });
    let id = format!("reel-{}-{}-{}", network.key(), spec.key, props.place);
    let label = format!("{} · {}", network.name(), network_texts::rules(texts.language).label(spec.label));
    Some(html! {
        <Field key={id.clone()} id={id.clone()} {label}>
            <Select id={id.clone()} {options} value={question.answer.clone().unwrap_or_default()} {onchange} />
        </Field>
    })
}

#[derive(Properties, PartialEq)]
pub struct FieldsProps {
    /// Keeps the ids apart where a question is shown twice.
    pub place: AttrValue,
    pub persona: PersonaId,
    pub questions: Vec<ReelQuestion>,
}

#[component]
pub fn Fields(props: &FieldsProps) -> Html {
    let toaster = use_toaster();
    let accounts = use_query_for(Some(props.persona), ListAccounts {}).data.unwrap_or_default();
    props.questions.iter().filter_map(|question| field(props, question, &accounts, &toaster)).collect()
}

pub fn title(questions: &[ReelQuestion], texts: &Texts) -> String {
    let mut asking: Vec<Network> = questions.iter().map(|one| one.network).collect();
    asking.dedup();
    texts.reels.settings(&networks(&asking))
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub reels: Rc<WeekReels>,
}

/// The questions stay after their last answer, because an arrow key in a list already gives one.
#[component]
pub fn ReelNeeds(props: &Props) -> Html {
    let texts = use_texts();
    let t = texts.reels;
    let questions = &props.reels.questions;
    let was_asked = use_mut_ref(|| false);
    let is_asked = !questions.is_empty() && (*was_asked.borrow() || questions.iter().any(|one| one.answer.is_none()));
    was_asked.replace(is_asked);
    html! {
        if is_asked {
            <div id="reel-questions" class="card">
                <p><b>{ title(questions, texts) }</b><span class="sm muted">{ t.asked_once() }</span></p>
                <Fields place="week" persona={props.persona} questions={questions.clone()} />
            </div>
        }
    }
}

/// One line below the posts, which unfolds how to get ffmpeg.
#[component]
pub fn FfmpegHint() -> Html {
    let toaster = use_toaster();
    let texts = toaster.texts;
    let t = texts.reels;
    let dismiss = move |_: MouseEvent| toaster.run_quietly(DismissFfmpegHint {});
    let actions = html! { <IconButton icon={Icon::Cross} label={t.dismiss()} onclick={dismiss} /> };
    html! {
        <div id="plan-reel-hint">
            <Notice {actions}><details><summary>{ t.could_be_reel() }</summary><p>{ how_to_get_ffmpeg(texts) }</p></details></Notice>
        </div>
    }
}

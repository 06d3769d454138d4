//! Who writes, for every AI button: it asks [`use_writer`], which opens the dialog while nobody does.

use contract::ApiError;
use contract::models::{Assistant, GetAssistant, ModelFault, ModelView};
use contract::program::OpenLink;
use contract::writers::{CHATGPT_USAGE_URL, Way, WriterService};
use domain::id::PersonaId;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::sign_in::SignIn;
use super::suggestion::{destination, failure_saying};
use super::who_writes::WhoWrites;
use crate::backend::{call, use_query};
use crate::components::{Button, Icon, Look, Notice, NoticeTone};
use crate::frame::context::{Toaster, use_frame};
use crate::i18n::{Texts, use_texts};
use crate::platform;

/// The preference that is set once the use of a ChatGPT plan has been confirmed.
const PLAN_CONFIRMED: &str = "chatgpt-plan-confirmed";

/// What the writer is needed for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Purpose {
    #[default]
    Text,
    Image,
    /// It takes a large model.
    Week,
    /// Ask or a rule, where nobody can paste.
    Connected,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Who {
    /// Also if the chosen writer isn't allowed for the persona, or can't serve the purpose.
    Nobody,
    Paste,
    Connected(Connected),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Connected {
    pub way: Way,
    pub model: ModelView,
}

impl Connected {
    pub fn name(&self) -> &str {
        match self.way {
            Way::Chatgpt => "ChatGPT",
            Way::Openrouter => "OpenRouter",
            // llama-server lists a model by its path
            Way::Model | Way::Paste => self.model.name.rsplit(['/', '\\']).next().unwrap_or_default(),
        }
    }

    /// Where the text goes.
    pub fn destination(&self, texts: &'static Texts) -> String {
        match self.way {
            Way::Chatgpt => texts.model_setup.uses_plan().to_owned(),
            Way::Openrouter | Way::Model | Way::Paste => destination(&self.model, texts),
        }
    }
}

impl Who {
    /// Whatever the persona and the purpose.
    pub(super) fn chosen(assistant: &Assistant) -> Self {
        let way = assistant.writer.as_ref().map(|writer| writer.way);
        match assistant.model.clone() {
            Some(model) => Self::Connected(Connected { way: way.unwrap_or(Way::Model), model }),
            None if way == Some(Way::Paste) => Self::Paste,
            None => Self::Nobody,
        }
    }

    fn of(assistant: &Assistant, purpose: Purpose, persona: Option<PersonaId>) -> Self {
        let is_local_only = is_local_only(assistant, persona);
        match Self::chosen(assistant) {
            Self::Paste if is_local_only || purpose == Purpose::Connected => Self::Nobody,
            Self::Connected(writer) if is_local_only && !writer.model.local => Self::Nobody,
            who => who,
        }
    }

    pub const fn connected(&self) -> Option<&Connected> {
        match self {
            Self::Connected(writer) => Some(writer),
            Self::Nobody | Self::Paste => None,
        }
    }
}

fn is_local_only(assistant: &Assistant, persona: Option<PersonaId>) -> bool {
    assistant.local_only || persona.is_some_and(|id| assistant.local_only_personas.contains(&id))
}

#[derive(Clone, PartialEq)]
pub struct Writer {
    /// Nobody, until `is_loaded`.
    pub who: Who,
    pub is_loaded: bool,
    /// Only models on this computer are allowed, so no chat is either.
    pub is_local_only: bool,
    /// Draw this somewhere.
    pub dialog: Html,
    open: Callback<Callback<Who>>,
}

impl Writer {
    /// Runs `then` at once if there is a writer, or else when one is chosen in the dialog. It never gets [`Who::Nobody`].
    /// It may run after later drawings, so it should go by its argument.
    pub fn with(&self, then: Callback<Who>) {
        if self.who == Who::Nobody { self.open.emit(then) } else { then.emit(self.who.clone()) }
    }

    /// Opens the dialog in any case, and runs `then` if a writer is chosen there.
    pub fn change(&self, then: Callback<Who>) {
        self.open.emit(then);
    }
}

#[hook]
pub fn use_writer(purpose: Purpose, persona: Option<PersonaId>) -> Writer {
    let (_, _, toaster) = use_frame();
    let assistant = use_query(GetAssistant {}).data;
    let who = assistant.as_ref().map_or(Who::Nobody, |assistant| Who::of(assistant, purpose, persona));
    let is_open = use_state_eq(|| false);
    let waiting = use_mut_ref(|| None::<Callback<Who>>);
    let open = use_callback((waiting.clone(), is_open.setter()), |then, (waiting, is_open)| {
        waiting.replace(Some(then));
        is_open.set(true);
    });
    let close = {
        let waiting = waiting.clone();
        let is_open = is_open.setter();
        Callback::from(move |()| {
            waiting.replace(None);
            is_open.set(false);
        })
    };
    let carry_on = {
        let is_open = is_open.setter();
        let toaster = toaster.clone();
        Callback::from(move |who: Who| {
            let then = waiting.borrow_mut().take_if(|_| who != Who::Nobody);
            let Some(then) = then else { return };
            announce(&who, &toaster);
            platform::after_dialog(move || then.emit(who));
            is_open.set(false);
        })
    };
    {
        // a writer can also be chosen elsewhere, or be loaded only after the click
        let carry_on = carry_on.clone();
        use_effect_with(who.clone(), move |who| carry_on.emit(who.clone()));
    }
    let onpaste = carry_on.reform(|()| Who::Paste);
    // signing in again, or entering another key, changes nothing that the query shows
    let onchosen = Callback::from(move |()| {
        let carry_on = carry_on.clone();
        let toaster = toaster.clone();
        spawn_local(async move {
            match call(GetAssistant {}).await {
                Ok(assistant) => carry_on.emit(Who::of(&assistant, purpose, persona)),
                Err(error) => toaster.fail(&error),
            }
        });
    });
    let is_loaded = assistant.is_some();
    let is_local_only = assistant.as_ref().is_some_and(|assistant| is_local_only(assistant, persona));
    let dialog = html! {
        if let Some(assistant) = assistant.filter(|_| *is_open) {
            <div class="writer-host" onkeydown={keep_keys}>
                <WhoWrites {assistant} {purpose} {is_local_only} {onchosen} {onpaste} onclose={close} />
            </div>
        }
    };
    Writer { who, is_loaded, is_local_only, dialog, open }
}

/// The panels that open the dialog have their own use for these keys.
fn keep_keys(event: KeyboardEvent) {
    if matches!(event.key().as_str(), "Enter" | "Escape") {
        event.stop_propagation();
    }
}

/// OpenAI asks for one confirmation that the plan is used, after the first sign-in.
fn announce(who: &Who, toaster: &Toaster) {
    let Some(writer) = who.connected() else { return };
    if writer.way == Way::Chatgpt && platform::recall(PLAN_CONFIRMED).is_none() {
        platform::remember(PLAN_CONFIRMED, "yes");
        toaster.say(toaster.texts.model_setup.plan_confirmed());
    } else {
        toaster.say(toaster.texts.assistant.chosen(writer.name()));
    }
}

#[derive(Properties, PartialEq)]
pub struct ControlProps {
    #[prop_or_default]
    pub purpose: Purpose,
    pub persona: Option<PersonaId>,
    #[prop_or(AttrValue::Static("change-writer"))]
    pub id: AttrValue,
}

/// Says who writes, such as "ChatGPT writes", and opens the dialog.
#[component]
pub fn WriterControl(props: &ControlProps) -> Html {
    let texts = use_texts();
    let t = texts.model_setup;
    let writer = use_writer(props.purpose, props.persona);
    let label = match &writer.who {
        Who::Nobody => t.title().to_owned(),
        Who::Paste => t.chat_writes().to_owned(),
        Who::Connected(connected) => t.writes(connected.name()),
    };
    let title = writer.who.connected().map(|connected| AttrValue::from(connected.destination(texts)));
    let dialog = writer.dialog.clone();
    let is_loaded = writer.is_loaded;
    let onclick = move |_: MouseEvent| writer.change(Callback::noop());
    html! {
        <>
            if is_loaded {
                <Button id={props.id.clone()} class="writer-control" look={Look::Quiet} icon={Icon::Sparkle} {title} {onclick}><bdi class="cut">{ label }</bdi></Button>
            }
            { dialog }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct NeededProps {
    pub persona: Option<PersonaId>,
}

/// For a rule that asks a model: says what keeps the writer from working in the background, if anything does.
#[component]
pub fn WriterNeeded(props: &NeededProps) -> Html {
    let t = use_texts().model_setup;
    let writer = use_writer(Purpose::Connected, props.persona);
    let assistant = use_query(GetAssistant {}).data;
    let lacks_consent = assistant.is_some_and(|it| it.writer.as_ref().is_some_and(|writer| !writer.background));
    let dialog = writer.dialog.clone();
    let notice = match &writer.who {
        Who::Connected(_) if lacks_consent => html! { <super::settings::Background on=false /> },
        Who::Nobody if writer.is_loaded => {
            let onclick = move |_: MouseEvent| writer.change(Callback::noop());
            let actions = html! { <Button id="connect-writer" {onclick}>{ t.choose() }</Button> };
            html! { <Notice tone={NoticeTone::Warn} {actions}>{ t.needs_connected() }</Notice> }
        }
        _ => Html::default(),
    };
    html! { <>{ notice }{ dialog }</> }
}

#[derive(Properties, PartialEq)]
pub struct FailureProps {
    pub error: ApiError,
    pub persona: Option<PersonaId>,
    #[prop_or_default]
    pub purpose: Purpose,
    /// Asks again, also after a new sign-in or the choice of another connected writer.
    pub onretry: Callback<()>,
    /// Goes on by copy and paste. It isn't offered where only local models are allowed.
    #[prop_or_default]
    pub oncopy: Option<Callback<()>>,
    #[prop_or(AttrValue::Static("writer-retry"))]
    pub retry_id: AttrValue,
}

/// Why the writer failed, and the ways on.
#[component]
pub fn WriterFailure(props: &FailureProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.model_setup;
    let writer = use_writer(props.purpose, props.persona);
    let assistant = use_query(GetAssistant {}).data;
    let oncopy = props.oncopy.clone().filter(|_| !writer.is_local_only);
    let service = assistant.and_then(|it| super::sign_in::service_of(it.writer.as_ref()?.way));
    let fault = props.error.model;
    let words = match writer.who.connected() {
        Some(connected) if service.is_some() && fault == Some(ModelFault::Unreachable) => {
            t.service_unreachable(connected.name())
        }
        _ => texts.error(&props.error),
    };
    let signs_in = matches!(fault, Some(ModelFault::LoginEnded | ModelFault::PlanNotGranted));
    let carry_on = {
        let onretry = props.onretry.clone();
        let oncopy = oncopy.clone();
        Callback::from(move |who: Who| oncopy.as_ref().filter(|_| who == Who::Paste).unwrap_or(&onretry).emit(()))
    };
    let dialog = writer.dialog.clone();
    let change = move |_: MouseEvent| writer.change(carry_on.clone());
    html! {
        <div class="stack writer-failure">
            { failure_saying(&words, &props.error, texts) }
            <div class="row wrap">
                if fault == Some(ModelFault::PlanLimit) { { usage_button(&toaster) } }
                if signs_in {
                    <SignIn id="writer-sign-in-again" service={service.unwrap_or(WriterService::Chatgpt)} label={t.sign_in_again()} ondone={props.onretry.clone()} />
                } else {
                    <Button id={props.retry_id.clone()} icon={Icon::Refresh} onclick={props.onretry.reform(|_: MouseEvent| ())}>{ t.try_again() }</Button>
                }
                if let Some(oncopy) = oncopy {
                    <Button id="writer-copy" icon={Icon::Copy} onclick={oncopy.reform(|_: MouseEvent| ())}>{ t.copy_for_chat() }</Button>
                }
                if fault.is_some() { <Button id="writer-other" look={Look::Quiet} onclick={change}>{ t.other_writer() }</Button> }
            </div>
            { dialog }
        </div>
    }
}

pub(super) fn usage_button(toaster: &Toaster) -> Html {
    let label = toaster.texts.model_setup.manage_usage();
    let toaster = toaster.clone();
    let onclick = move |_: MouseEvent| toaster.run_quietly(OpenLink { url: CHATGPT_USAGE_URL.to_owned() });
    html! { <Button id="chatgpt-usage" icon={Icon::Link} {onclick}>{ label }</Button> }
}

//! The two steps with any chat: copy the brief there, and paste the answer back.

use contract::ApiError;
use contract::program::OpenLink;
use contract::week_brief::{GetWeekBrief, WeekBrief};
use domain::id::PersonaId;
use futures::channel::oneshot;
use ui_state::screens::week_plan::period::Period;
use yew::prelude::*;

use super::answer::{Answer, FIELD, refusal};
use super::contact_sheet::{COPY_PHOTOS, ContactSheet};
use super::late_copy::copy_when_ready;
use super::material::{TypedNews, save_typed_news};
use crate::backend::{Query, call, use_action};
use crate::components::{Button, Dialog, Glyph, Icon, Look, Notice, NoticeTone, Switch, TextArea};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::platform;
use crate::state::keys::{Chord, caps};

pub const COPY: &str = "plan-copy-brief";
/// The preference that holds the name of the chat that was used last.
const LAST_CHAT: &str = "week-chat";
const PASTE: Chord = Chord { main: true, alt: false, shift: false, key: "v" };

#[derive(Clone, Copy, PartialEq, Eq)]
enum Site {
    /// A name and an address. The brief is too long for an address, and would stay in the browser's history.
    Known(&'static str, &'static str),
    /// The user opens it.
    Another,
}

const CHATGPT: Site = Site::Known("ChatGPT", "https://chatgpt.com/");
const KNOWN: [Site; 3] =
    [CHATGPT, Site::Known("Claude", "https://claude.ai/new"), Site::Known("Gemini", "https://gemini.google.com/app")];

impl Site {
    const fn name(self) -> &'static str {
        match self {
            Self::Known(name, _) => name,
            Self::Another => "another",
        }
    }

    fn last_used() -> Self {
        let name = platform::recall(LAST_CHAT);
        KNOWN.into_iter().chain([Self::Another]).find(|site| Some(site.name()) == name.as_deref()).unwrap_or(CHATGPT)
    }

    fn action(self, texts: &'static Texts) -> String {
        match self {
            Self::Known(name, _) => texts.unwritten_week.copy_and_open(name),
            Self::Another => texts.unwritten_week.copy().to_owned(),
        }
    }

    fn done(self, texts: &'static Texts) -> String {
        match self {
            Self::Known(name, _) => texts.unwritten_week.copied_for(name),
            Self::Another => texts.unwritten_week.copied().to_owned(),
        }
    }
}

/// Why the brief's text is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reading {
    First,
    ForAnotherChat,
    CopyFailed,
}

#[derive(Clone, PartialEq)]
struct Copied {
    site: Site,
    request: GetWeekBrief,
    text: String,
}

pub fn brief_request(persona: PersonaId, period: Period) -> GetWeekBrief {
    let weeks = period.is_grid().then(|| period.weeks.count());
    GetWeekBrief { persona: Some(persona), from: period.start(), weeks, contact_sheet: true, ..GetWeekBrief::default() }
}

/// Saves the typed news, and copies the brief that has it. `None` if the clipboard refuses.
async fn save_and_copy(typed: &TypedNews, mut request: GetWeekBrief) -> Result<Option<WeekBrief>, ApiError> {
    request.contact_sheet = false;
    let (sender, receiver) = oneshot::channel();
    let fetch = async move {
        save_typed_news(typed).await?;
        let brief = call(request).await?;
        sender.send(brief.text.clone()).ok();
        Ok::<_, ApiError>(brief)
    };
    let (promised, brief) = futures::future::join(copy_when_ready(receiver), fetch).await;
    let brief = brief?;
    let is_copied = promised.is_ok() || platform::copy(&brief.text).await.is_ok();
    Ok(is_copied.then_some(brief))
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub request: GetWeekBrief,
    /// The reply to `request`.
    pub brief: Query<WeekBrief>,
    pub answer: Answer,
    pub typed: TypedNews,
    /// The brief would lack something that is on its way.
    pub is_busy: bool,
    pub reading: UseStateHandle<Option<Reading>>,
    pub onread: Callback<MouseEvent>,
    /// Whether the brief is to take its short form.
    pub onshort: Callback<bool>,
}

#[component]
pub fn Chat(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.unwritten_week;
    let copying = use_action();
    let copied = use_state_eq(|| None::<Copied>);
    let usual = Site::last_used();
    let brief = props.brief.data.clone().filter(|_| !props.brief.previous && props.brief.error.is_none());
    let is_busy = props.is_busy || copying.is_busy();
    let copy = {
        let copying = copying.clone();
        let request = props.request.clone();
        let typed = props.typed.clone();
        let copied = copied.setter();
        let reading = props.reading.setter();
        Callback::from(move |site: Site| {
            let toaster = toaster.clone();
            let request = request.clone();
            let typed = typed.clone();
            let copied = copied.clone();
            let reading = reading.clone();
            copying.try_spawn(async move {
                let Some(brief) = save_and_copy(&typed, request.clone()).await? else {
                    reading.set(Some(Reading::CopyFailed));
                    return Ok(());
                };
                let next_step = if brief.photos.is_empty() { FIELD } else { COPY_PHOTOS };
                platform::remember(LAST_CHAT, site.name());
                copied.set(Some(Copied { site, request, text: brief.text }));
                reading.set(None);
                platform::after_dialog(move || platform::focus_when_drawn(next_step));
                if let Site::Known(_, url) = site {
                    toaster.run_quietly(OpenLink { url: url.to_owned() });
                }
                Ok(())
            });
        })
    };
    let copy_for = |site: Site| copy.reform(move |_: MouseEvent| site);
    let copied = copied.as_ref().filter(|copied| copied.request == props.request);
    let settled = brief.as_ref().filter(|_| !props.brief.fetching);
    let is_outdated =
        copied.is_some_and(|copied| props.typed.has_text() || settled.is_some_and(|brief| brief.text != copied.text));
    let done = copied.filter(|_| !is_outdated && !copying.is_busy()).map(|copied| copied.site);
    let sheet = brief.as_ref().and_then(|brief| brief.contact_sheet.clone()).filter(|_| done.is_some());
    let offered = done.unwrap_or(usual);
    let others = KNOWN.into_iter().filter(|site| *site != offered).map(|site| {
        html! { <Button title={site.action(texts)} disabled={is_busy} onclick={copy_for(site)}>{ site.name() }</Button> }
    });
    let error = copying.error().filter(|error| props.typed.has_text() || props.brief.error.as_deref() != Some(*error));
    let reading = *props.reading;
    let target = if reading == Some(Reading::ForAnotherChat) { Site::Another } else { usual };
    let footer = html! {
        <Button id="plan-copy-read" look={Look::Go} icon={Icon::Copy} busy={is_busy} onclick={copy_for(target)}>{ target.action(texts) }</Button>
    };
    html! {
        <>
            <div id="plan-ask" data-copied={done.is_some().to_string()}>
                <div class="unwritten-head">
                    if done.is_some() { <span class="step-mark done"><Glyph icon={Icon::Check} /></span> } else { <span class="step-mark now">{ "1" }</span> }
                    <h2 class="grow" aria-live="polite">{ done.map_or_else(|| t.ask().to_owned(), |site| site.done(texts)) }</h2>
                    if sheet.is_some() {
                        <button type="button" id={COPY} class="text-link sm" onclick={copy_for(offered)}>{ t.copy_again() }</button>
                    }
                </div>
                if let Some(image) = sheet {
                    <ContactSheet {image} name={texts.week_plan.chat_photos()} step={texts.unwritten_week.paste_photos()} answer_field={super::answer::FIELD} />
                } else {
                    <div class="chat-sites">
                        <Button id={COPY} look={if done.is_some() { Look::Plain } else { Look::Go }} icon={Icon::Copy} busy={is_busy} onclick={copy_for(offered)}>
                            { if done.is_some() { t.copy_again().to_owned() } else { offered.action(texts) } }
                        </Button>
                        { for others }
                    </div>
                    <p class={classes!("hint", is_outdated.then_some("warn"))}>
                        { if is_outdated { t.changed() } else { t.ask_hint() } }{ " " }
                        if done.is_some() { { t.paste_becomes_file() }{ " " } }
                        <button type="button" id="plan-read-brief" class="text-link" onclick={props.onread.clone()}>{ texts.week_plan.chat_read_brief() }</button>
                    </p>
                }
                if let Some(error) = error { <Notice tone={NoticeTone::Bad}>{ refusal(error, texts) }</Notice> }
            </div>
            { paste_step(&props.answer, done.is_some(), texts) }
            <Dialog open={reading.is_some()} title={t.request()} wide=true reading=true onclose={props.reading.setter().to_callback().reform(|()| None)} {footer}>
                if reading.is_some() {
                    <div class="stack">
                        if reading == Some(Reading::ForAnotherChat) { <p>{ t.another_chat_hint() }</p> }
                        if reading == Some(Reading::CopyFailed) { <Notice tone={NoticeTone::Warn}>{ t.copy_failed() }</Notice> }
                        if let Some(error) = &props.brief.error { <Notice tone={NoticeTone::Warn}>{ refusal(error, texts) }</Notice> }
                        <Switch id="plan-short-brief" label={t.short()} on={props.request.short} onchange={props.onshort.clone()} />
                        <pre class="assistant-prompt" dir="auto">{ brief.as_ref().map(|brief| brief.text.as_str()).unwrap_or_default() }</pre>
                    </div>
                }
            </Dialog>
        </>
    }
}

pub fn paste_step(answer: &Answer, is_next: bool, texts: &'static Texts) -> Html {
    let t = texts.unwritten_week;
    let title = texts.week_plan.chat_paste_step();
    let text = answer.text.clone();
    let import = answer.import.reform(move |_: MouseEvent| (*text).clone());
    let keys = caps(&PASTE, platform::is_mac(), texts.frame.keys());
    html! {
        <div>
            <div class="unwritten-head"><span class={classes!("step-mark", is_next.then_some("now"))}>{ "2" }</span><h2>{ title }</h2></div>
            <div class="paste-box">
                <TextArea id={FIELD} rows=1 label={title} placeholder={t.answer()} value={(*answer.text).clone()}
                    wrong={answer.error.is_some()} oninput={answer.text.setter().to_callback()} />
                if answer.text.is_empty() {
                    <span class="keys" aria-hidden="true">{ for keys.into_iter().map(|cap| html! { <kbd>{ cap }</kbd> }) }</span>
                } else if !answer.is_busy {
                    <Button id="plan-import" onclick={import}>{ texts.week_plan.chat_import() }</Button>
                }
            </div>
            if let Some(error) = &answer.error {
                <Notice tone={NoticeTone::Bad}>{ refusal(error, texts) }</Notice>
            } else {
                <p class="hint">{ t.answer_hint() }</p>
            }
        </div>
    }
}

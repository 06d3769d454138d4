//! The week before it is written: its days, the news and the photos, and the ways to write it.

use contract::photo_groups::ListPhotoGroups;
use contract::website_pages::GetWebsite;
use contract::week_brief::{GetWeekBrief, WeekBrief};
use contract::week_plan::Shortfall;
use domain::id::{MediaId, PersonaId};
use yew::prelude::*;

use super::answer::{Answer, refusal};
use super::chat::{Chat, Reading};
use super::days::{Day, strip};
use super::material::{PhotoTray, save_typed_news, use_new_photos, use_typed_news};
use super::news::{FIELD, WeekNews};
use super::stuck::Stuck;
use crate::backend::{Query, use_action, use_query};
use crate::components::{Button, Icon, Look, Notice, NoticeTone, To};
use crate::frame::context::{Offers, use_frame};
use crate::i18n::{Texts, use_texts};
use crate::platform;
use crate::route::Route;
use crate::screens::assistant::{Purpose, Who, WriterControl};
use crate::screens::photos::PhotosDialog;
use crate::state::keys::Cmd;

pub const WRITE: &str = "plan-write-week";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub days: Vec<Day>,
    /// How many drafts there already are. 0 if all are the owner's own words, which `days` show.
    pub existing: usize,
    pub request: GetWeekBrief,
    pub brief: Query<WeekBrief>,
    /// The title of the piece that `request` is about.
    pub piece: Option<AttrValue>,
    pub answer: Answer,
    pub who: Who,
    /// The steps for copy and paste stand in place of the button.
    pub has_chat: bool,
    pub is_local_only: bool,
    pub may_plan: bool,
    pub is_running: bool,
    pub shortfall: Option<Shortfall>,
    /// What came of the last attempt.
    pub reports: Html,
    /// Has the writer write the week, and asks who that is if nobody is chosen.
    pub onwrite: Callback<()>,
    /// Fills the week without a writer.
    pub onfill: Callback<()>,
    /// Whether to use a chat instead of the connected writer.
    pub onchat: Callback<bool>,
    /// Opens the week's questions.
    pub onask: Callback<()>,
    pub onshort: Callback<bool>,
}

/// Who gets the business's facts.
pub fn write_hint(who: &Who, is_local_only: bool, texts: &'static Texts) -> String {
    match who.connected() {
        Some(writer) => writer.destination(texts),
        None if is_local_only => texts.unwritten_week.local_only().to_owned(),
        None => texts.unwritten_week.write_hint().to_owned(),
    }
}

#[component]
pub fn Unwritten(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.unwritten_week;
    let persona = props.persona;
    let typed = use_typed_news(persona);
    let photos = use_new_photos(persona);
    let saving = use_action();
    let reading = use_state_eq(|| None::<Reading>);
    let is_busy = props.is_running || photos.is_busy || saving.is_busy();
    let after_saving = |then: Callback<()>| {
        let saving = saving.clone();
        let typed = typed.clone();
        let toaster = toaster.clone();
        Callback::from(move |_: MouseEvent| {
            let then = then.clone();
            let typed = typed.clone();
            let toaster = toaster.clone();
            saving.spawn(async move {
                match save_typed_news(&typed).await {
                    Ok(_) => then.emit(()),
                    Err(error) => toaster.complain(refusal(&error, texts)),
                }
            });
        })
    };
    let is_describing = use_state_eq(|| false);
    let describe = is_describing.setter().to_callback().reform(|()| true);
    let ondescribed = {
        let is_describing = is_describing.setter();
        props.onfill.reform(move |()| is_describing.set(false))
    };
    let has_waiting_photos =
        use_query(ListPhotoGroups { persona: Some(persona), described: false }).data.is_some_and(|all| !all.is_empty());
    let lacks_website = use_query(GetWebsite { persona }).data.is_some_and(|website| website.is_none());
    // a bio is too little for the rules, and they can't see what a photo shows
    let without_ai = if lacks_website && has_waiting_photos { describe.clone() } else { props.onfill.clone() };
    let read = |why: Reading| after_saving(reading.setter().to_callback().reform(move |()| Some(why)));
    let has_chat = props.has_chat;
    let connected = props.who.connected();
    let hint = write_hint(&props.who, props.is_local_only, texts);
    let label =
        props.request.weeks.map_or_else(|| t.write().to_owned(), |weeks| texts.month_plan.write(usize::from(weeks)));
    let steps = html! {
        if has_chat {
            <Chat request={props.request.clone()} brief={props.brief.clone()} answer={props.answer.clone()} typed={typed.clone()} {is_busy}
                reading={reading.clone()} onread={read(Reading::First)} onshort={props.onshort.clone()} />
        } else {
            <div class="unwritten-model">
                <Button id={WRITE} look={Look::Go} icon={Icon::Sparkle} busy={is_busy} onclick={after_saving(props.onwrite.clone())}>{ label }</Button>
                <p class="hint">{ hint }</p>
            </div>
        }
    };
    let switch_writer = props.onchat.reform(move |_: MouseEvent| !has_chat);
    let offered = props.brief.data.iter().flat_map(|brief| &brief.photos);
    let unused: Vec<MediaId> = offered.map(|(_, photo)| *photo).collect();
    let is_for_week = props.piece.is_none();
    let lacks_words = props.shortfall == Some(Shortfall::NoTopics) && connected.is_none() && !props.is_running;
    let obstacle = match (props.shortfall, &props.brief.error) {
        _ if props.is_running => None,
        (Some(Shortfall::NoFreeSlots), _) => Some(texts.week_plan.no_slots_text().to_owned()),
        (_, Some(error)) if !typed.has_text() => Some(refusal(error, texts)),
        (Some(Shortfall::NoTopics), _) => Some(texts.week_plan.no_topics_text().to_owned()),
        _ => None,
    };
    html! {
        <>
            <div id="week-plan" class="week-plan unwritten-week" data-writing={props.is_running.to_string()}>
                { props.reports.clone() }
                { strip(&props.days, texts) }
                if props.may_plan {
                    if lacks_words {
                        <NeedsWords {has_waiting_photos} may_add_news={typed.may_change} ondescribe={describe} />
                    } else if let Some(text) = obstacle {
                        <Obstacle {text} />
                    } else if is_for_week && props.existing > 0 {
                        <p id="plan-has-drafts" class="unwritten-lead">
                            <b>{ t.has_drafts(props.existing) }</b>
                            if has_chat && !props.request.missing_only { { " " }{ t.replaces_drafts() } }
                        </p>
                    } else if has_chat && is_for_week {
                        <p class="unwritten-lead">{ t.follow_steps() }</p>
                    }
                    <div id="plan-chat" class="card unwritten-card">
                        if let Some(piece) = &props.piece {
                            <div class="unwritten-pair"><h2 class="unwritten-piece">{ texts.week_plan.piece_chat(piece.as_str()) }</h2></div>
                        } else {
                            <div class="unwritten-pair">
                                <WeekNews {persona} typed={typed.clone()} is_reading={props.is_running}><Stuck {persona} onask={props.onask.clone()} /></WeekNews>
                                <PhotoTray {persona} photos={photos.clone()} {unused} />
                            </div>
                        }
                        <div class="unwritten-pair unwritten-steps">{ steps }</div>
                    </div>
                }
            </div>
            if props.may_plan {
                <div class="row wrap unwritten-foot">
                    if is_for_week {
                        <Button id="plan-start" icon={Icon::Compose} busy={is_busy} onclick={after_saving(without_ai)}>{ t.without_ai() }</Button>
                        <span class="muted">{ t.without_ai_hint() }</span>
                    }
                    <span class="grow" />
                    if has_chat {
                        <Button id="plan-another-chat" look={Look::Quiet} onclick={read(Reading::ForAnotherChat)}>{ t.another_chat() }</Button>
                    }
                    if connected.is_some() && is_for_week && !props.is_local_only {
                        <Button id="plan-switch-writer" look={Look::Quiet} onclick={switch_writer}>{ if has_chat { t.use_model() } else { t.use_chat() } }</Button>
                    }
                    if props.who != Who::Nobody || has_chat { <WriterControl id="plan-other-way" purpose={Purpose::Week} persona={Some(persona)} /> }
                </div>
            }
            if *is_describing { <PhotosDialog {persona} onclose={ondescribed} /> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct WordsProps {
    has_waiting_photos: bool,
    may_add_news: bool,
    ondescribe: Callback<()>,
}

/// The rules found nothing to make a post of. This leads to a line for a photo, or to the news.
#[component]
fn NeedsWords(props: &WordsProps) -> Html {
    let texts = use_texts();
    let t = texts.unwritten_week;
    let (text, label) = if props.has_waiting_photos {
        (t.needs_line(), texts.photos.describe())
    } else {
        (t.needs_news(), t.add_photos())
    };
    let actions = html! {
        <>
            <Button id="plan-describe" icon={Icon::Image} onclick={props.ondescribe.reform(|_: MouseEvent| ())}>{ label }</Button>
            if props.may_add_news {
                <Button id="plan-to-news" onclick={|_: MouseEvent| platform::focus_id(FIELD)}>{ t.add_news() }</Button>
            }
        </>
    };
    html! { <div id="plan-obstacle"><Notice tone={NoticeTone::Warn} {actions}>{ text }</Notice></div> }
}

#[derive(Properties, PartialEq)]
struct ObstacleProps {
    text: String,
}

/// Why the week can't be written, with the ways to more material and more times.
#[component]
fn Obstacle(props: &ObstacleProps) -> Html {
    let texts = use_texts();
    let offers = use_context::<Offers>().unwrap_or_default();
    let show_queues = move |_: MouseEvent| {
        if let Some(bound) = offers.all().into_iter().find(|bound| bound.cmd == Cmd::ShowQueues) {
            bound.run.emit(());
        }
    };
    let actions = html! {
        <>
            <To route={Route::Facts} class="btn">{ texts.week_plan.add_facts() }</To>
            <Button onclick={show_queues}>{ texts.queues.title() }</Button>
        </>
    };
    html! { <div id="plan-obstacle"><Notice tone={NoticeTone::Warn} {actions}>{ props.text.clone() }</Notice></div> }
}

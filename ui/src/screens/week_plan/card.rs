//! One post of the week as it will look. Its caption, picture and time are changed in place.

use std::rc::Rc;

use contract::plan_warnings::{DraftWarnings, PlanWarning};
use contract::week_plan::PlannedDraftView;
use contract::week_schedule::PostDetails;
use domain::document::client_decisions::ClientState;
use domain::id::PostId;
use domain::post::PostStatus;
use ui_state::screens::looks::STORY;
use ui_state::screens::week_plan::EDIT;
use ui_state::screens::week_plan::calendar::title;
use ui_state::screens::week_plan::caption::{Place, texts_of};
use web_sys::File;
use yew::prelude::*;

use super::changes::Request;
use super::tile::ask::Ask;
use super::tile::caption::Caption;
use super::tile::change_lines::ChangeLines;
use super::tile::checked::{Checked, versions};
use super::tile::picture::{Pictures, use_pictures};
use super::tile::reel;
use super::tile::time::PostTime;
use super::tile::versions::SettleVersions;
use super::warnings::{Warning, distinct, marked};
use crate::components::{Button, Glyph, Icon, Menu, MenuItem, Status, UnlessPosted, networks};
use crate::files::{files_of, hang_over};
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::i18n::Texts;
use crate::platform;
use crate::screens::client_review::ClientMarks;
use crate::screens::compose::use_add_story;
use crate::screens::reels::{Renders, go_back};
use crate::state::keys::Cmd;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Act {
    Select,
    Keep,
    /// Opens the side editor.
    Edit,
    /// Opens the side editor with the caret in the text.
    Write,
    /// Opens the side editor at its time.
    Reschedule,
    /// Opens "Ask for a change".
    Ask,
    Discard,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    Ready,
    /// The model will write it next.
    Queued,
    Writing,
}

pub fn element_id(post: PostId) -> String {
    format!("planned-{post}")
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub draft: PlannedDraftView,
    /// `None` until they are loaded.
    pub details: Option<Rc<PostDetails>>,
    /// `None` until they are loaded.
    pub checks: Option<DraftWarnings>,
    /// Some checks can't be made in the persona's language.
    pub lacks_word_lists: bool,
    pub stage: Stage,
    /// The writer is carrying out a wish for it.
    pub is_changing: bool,
    pub is_current: bool,
    pub may_edit: bool,
    /// Also if it is scheduled.
    pub may_ask: bool,
    /// It is scheduled, and its warnings can be settled.
    pub may_confirm: bool,
    /// A rule keeps it from being scheduled, such as a network's limit.
    pub is_refused: bool,
    /// It is no longer a draft, and `draft` is what it was.
    #[prop_or_default]
    pub scheduled: bool,
    pub clients: ClientMarks,
    /// Sends the week to the client.
    pub onsend: Callback<()>,
    pub onask: Callback<Request>,
    pub act: Callback<(PostId, Act)>,
}

/// For a tile that is about to open. What is typed meanwhile waits for the caption, or it would run as shortcuts.
pub fn type_caption_when_drawn(post: PostId) {
    let has = move |rest: &str| {
        let selector = format!("#{}.planned-post{rest}", element_id(post));
        platform::document().and_then(|page| page.query_selector(&selector).ok()?).is_some()
    };
    // a caption that can't be edited never gets the focus
    crate::frame::type_ahead::hold(move || platform::is_typing() || (has("") && !has(" :is(.editable, textarea)")));
    // after the tile has taken the focus
    platform::after_frame(move || type_caption(post));
}

fn type_caption(post: PostId) {
    platform::click(&format!("#{} .planned-text.editable", element_id(post)));
}

fn menu(props: &Props, pictures: &Pictures, add_story: Option<Callback<()>>, toaster: Toaster) -> Vec<MenuItem> {
    let texts = toaster.texts;
    let t = texts.week_plan;
    let post = props.draft.post;
    let item = |text: &'static str, icon: Icon, act: Act| {
        MenuItem::emitting(text, props.act.reform(move |()| (post, act))).icon(icon)
    };
    let open = item(texts.post_tile.open_editor(), Icon::Link, Act::Edit);
    let add_story = add_story.map(|run| MenuItem::emitting(texts.post_tile.also_as_story(), run).icon(Icon::Plus));
    if !props.may_edit {
        return add_story.into_iter().chain([open]).collect();
    }
    let reel_label = if pictures.reel.is_some() { texts.reels.edit() } else { texts.reels.make() };
    let can_go_back = pictures.reel.as_ref().is_some_and(|reel| reel.has_way_back(post));
    let items = [
        (!props.draft.is_story)
            .then(|| MenuItem::new(texts.post_tile.edit_caption(), move || type_caption(post)).icon(Icon::Compose)),
        pictures.edit_words.clone().map(|run| MenuItem::emitting(texts.post_tile.edit_words(), run).icon(Icon::Card)),
        pictures.open_reel.clone().map(|run| MenuItem::emitting(reel_label, run).icon(Icon::Play)),
        can_go_back.then(|| {
            MenuItem::new(texts.reels.back_to_pictures(), move || go_back(post, &toaster)).icon(Icon::Carousel)
        }),
        add_story,
        Some(open),
        Some(item(t.keep(), Icon::Thumb, Act::Keep).checked(props.draft.kept)),
        Some(item(t.discard(), Icon::Trash, Act::Discard).danger()),
    ];
    items.into_iter().flatten().collect()
}

fn is_explained(draft: &PlannedDraftView, open: &[&PlanWarning]) -> bool {
    !draft.contradictions.is_empty() || open.iter().any(|warning| warning.words.is_some())
}

/// Its `open` warnings have no words to confirm, and **Keep** settles them.
fn waits_for_keep(draft: &PlannedDraftView, open: &[&PlanWarning]) -> bool {
    let is_held = draft.needs_review() && !draft.problems.is_empty() && !open.is_empty();
    is_held && !is_explained(draft, open) && !PlannedDraftView { kept: true, ..draft.clone() }.needs_review()
}

/// What is wrong with the draft, beyond the `open` warnings that have their own boxes.
fn doubts(draft: &PlannedDraftView, open: &[&PlanWarning], texts: &'static Texts) -> Vec<String> {
    let t = texts.week_plan;
    let mut doubts: Vec<String> = draft.warnings.iter().map(|one| texts.assistant.warning(one)).collect();
    if draft.needs_review() && draft.problems.is_empty() && !is_explained(draft, open) {
        doubts.push(t.needs_writing().to_owned());
    } else if waits_for_keep(draft, open) {
        doubts.push(t.needs_review().to_owned());
    }
    let missed = draft.missed_by_edit();
    doubts.extend((!missed.is_empty()).then(|| t.missed(missed.len(), &networks(&missed))));
    doubts
}

pub(super) struct DropZone {
    pub is_over: bool,
    pub ondragover: Callback<DragEvent>,
    pub ondragleave: Callback<DragEvent>,
    pub ondrop: Callback<DragEvent>,
}

#[hook]
pub(super) fn use_drop_zone(onfile: Option<Callback<File>>) -> DropZone {
    let is_over = use_state_eq(|| false);
    let set_over = is_over.setter().to_callback();
    let is_open = onfile.is_some();
    let takes = move |event: &DragEvent| {
        let takes = is_open && hang_over(event);
        if takes {
            event.prevent_default();
            // the page around it takes photos too
            event.stop_propagation();
        }
        takes
    };
    let ondrop = set_over.reform(move |event: DragEvent| {
        let file = files_of(event.data_transfer().and_then(|data| data.files())).into_iter().next();
        if let Some((onfile, file)) = onfile.as_ref().zip(file).filter(|_| takes(&event)) {
            onfile.emit(file);
        }
        false
    });
    DropZone {
        is_over: *is_over,
        ondragover: set_over.reform(move |event: DragEvent| takes(&event)),
        ondragleave: set_over.reform(|_: DragEvent| false),
        ondrop,
    }
}

#[component]
pub fn Card(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = texts.week_plan;
    let draft = &props.draft;
    let post = draft.post;
    let is_ready = props.stage == Stage::Ready;
    let is_changing = props.is_changing;
    let is_busy = is_changing || props.stage == Stage::Writing;
    let may_edit = props.may_edit && !is_busy;
    let details = props.details.as_deref();
    let stored = details.map(|details| &details.view);
    let pictures = use_pictures(draft, details, may_edit, props.is_current);
    let drop_zone = use_drop_zone(pictures.use_file.clone());
    let story = details.map(|details| &details.story).filter(|_| props.may_ask && !draft.is_story);
    let add_story = use_add_story(post, story).filter(|_| is_ready && !is_busy);
    let items = menu(props, &pictures, add_story.clone(), toaster);
    let edit = Bound::new(Cmd::Own(&EDIT), move || type_caption(post)).titled(texts.post_tile.edit_caption());
    let add_story = add_story.map(|run| Bound { cmd: Cmd::Own(&STORY), run, title: None });
    let onwrite = props.may_confirm.then(|| props.act.reform(move |()| (post, Act::Write)));
    let commands = ((may_edit || onwrite.is_some()) && !draft.is_story).then_some(edit).into_iter().chain(add_story);
    use_commands(commands.filter(|_| props.is_current).collect());

    let checks = props.checks.as_ref();
    let warnings = checks.map(|checks| checks.warnings.as_slice()).unwrap_or_default();
    let (confirmed, open): (Vec<&PlanWarning>, Vec<&PlanWarning>) =
        distinct(warnings, texts).into_iter().partition(|one| one.confirmed);
    let wrong: Vec<String> = open.iter().filter_map(|warning| warning.words.clone()).collect();
    let warning = |warning: &&PlanWarning| {
        let on_card = checks.zip(warning.words.as_ref()).is_some_and(|(checks, words)| checks.on_card.contains(words));
        html! { <Warning {post} warning={(*warning).clone()} {on_card} may_edit={may_edit || props.may_confirm} /> }
    };
    let mut notes = Vec::new();
    if is_ready && !props.scheduled {
        notes = doubts(draft, &open, texts);
        notes.extend(details.iter().flat_map(|details| &details.policies).map(|warning| warning.message.clone()));
        notes.extend((draft.at <= clock.now).then(|| t.passed().to_owned()));
    }
    let wrong_days = stored.and_then(|stored| {
        let day = stored.post.schedule.as_ref().map_or(draft.when.local, |schedule| schedule.local).date();
        Some(stored.post.draft.days).filter(|days| !days.contains(day))
    });
    notes.extend(wrong_days.map(|days| texts.post_days.refusal(days)));
    let is_missed = !props.scheduled && !draft.missed_by_edit().is_empty();
    let is_starting_point = !props.scheduled && draft.is_starting_point();
    let offers_keep = may_edit && is_ready && !is_starting_point && waits_for_keep(draft, &open);
    let keep = html! { <Button icon={Icon::Thumb} onclick={props.act.reform(move |_: MouseEvent| (post, Act::Keep))}>{ t.keep() }</Button> };
    let is_doubted = !open.is_empty() || !draft.contradictions.is_empty() || draft.needs_review() || is_starting_point;
    let is_held = is_doubted || is_missed || props.is_refused || wrong_days.is_some();
    let has_passed = (checks.is_some() || props.scheduled) && !is_held;
    let fixed = checks.map(|checks| checks.fixed.as_slice()).unwrap_or_default();
    let in_checked =
        html! { if !confirmed.is_empty() { <ul class="planned-warnings">{ for confirmed.iter().map(warning) }</ul> } };

    let captions = match stored {
        Some(stored) => texts_of(&stored.post.draft.base),
        None => vec![(Place::Part(0), draft.text.as_str())],
    };
    let captions = captions.into_iter().map(|(place, text)| {
        html! {
            <Caption key={format!("{place:?}")} {post} {place} text={text.to_owned()} may_edit={may_edit && stored.is_some()} onopen={onwrite.clone()}>
                { marked(text, &wrong) }
            </Caption>
        }
    });
    let offer = pictures.open_reel.as_ref().filter(|_| pictures.reel.is_none()).map(|open| {
        html! { <button type="button" class="sm text-link planned-reel-offer" onclick={open.reform(|_: MouseEvent| ())}>{ texts.reels.make() }</button> }
    });
    let state = match props.stage {
        Stage::Writing => Some(t.writing()),
        Stage::Queued => Some(t.queued()),
        Stage::Ready if props.scheduled || draft.story_of.is_some() => None,
        Stage::Ready => draft.kept.then(|| t.kept()),
    };
    let status = stored.filter(|_| props.scheduled).map(|stored| stored.post.status);
    let status = status.map(|status| match status {
        PostStatus::Scheduled if props.clients.is_stopped(post) => props.clients.stop_sign(),
        _ => html! { <Status {status} /> },
    });
    let asks_for_change = props.clients.state(post) == Some(ClientState::ChangesRequested);
    let at = stored.and_then(|stored| stored.post.schedule.as_ref()).map_or(draft.at, |schedule| schedule.at);
    let moment = clock.moment(at);
    let onreschedule = props.may_confirm.then(|| props.act.reform(move |()| (post, Act::Reschedule)));
    let class = classes!(
        "card",
        "planned-post",
        props.is_current.then_some("current"),
        (draft.kept && draft.story_of.is_none()).then_some("kept"),
        draft.is_story.then_some("story"),
        (!is_ready || is_changing).then_some("unwritten")
    );
    html! {
        <article
            id={element_id(post)}
            {class}
            tabindex={if props.is_current { "0" } else { "-1" }}
            aria-label={format!("{moment}: {}", title(draft))}
            aria-busy={is_busy.then_some("true")}
            onfocusin={props.act.reform(move |_: FocusEvent| (post, Act::Select))}
            ondragenter={drop_zone.ondragover.clone()}
            ondragover={drop_zone.ondragover}
            ondragleave={drop_zone.ondragleave}
            ondrop={drop_zone.ondrop}
        >
            <header class="planned-head">
                <PostTime {post} title={title(draft).to_owned()} {at} {may_edit} {onreschedule} />
                if props.may_ask {
                    <Ask {post} disabled={is_busy || !is_ready} onask={props.onask.reform(move |wish| Request::Post(post, wish))} />
                } else {
                    <span class="grow"></span>
                }
                <Menu label={texts.post_tile.menu(&moment)} trigger={html! { <Glyph icon={Icon::More} /> }} {items}
                    class={classes!("btn", "quiet", "icon-only", "planned-menu")} end=true />
            </header>
            { pictures.frame }
            if !props.scheduled { <Renders post={Some(post)}>{ offer.unwrap_or_default() }</Renders> }
            if let Some(made) = &pictures.reel { { reel::lines(made, &wrong, texts) } }
            { pictures.hint }
            <div class="planned-body">
                if draft.is_story {
                    <p class="planned-topic">{ texts.post_tile.story() }</p>
                    <p class="sm muted">{ texts.post_tile.story_hint() }</p>
                } else {
                    if draft.text.trim().is_empty() { <p class="planned-topic" dir="auto">{ title(draft) }</p> }
                    <>{ for captions }</>
                }
            </div>
            <ChangeLines draft={draft.clone()} has_passed={has_passed && checks.is_some() && !props.lacks_word_lists} may_ask={props.may_ask} />
            if is_starting_point && is_ready {
                <div class="sm planned-start">
                    <p>{ if draft.topic.url.is_empty() { texts.post_tile.from_facts() } else { texts.post_tile.from_website() } }</p>
                    if may_edit { { keep.clone() } }
                </div>
            }
            if asks_for_change {
                <div class="sm planned-client">
                    { props.clients.answer(post) }
                    if may_edit { { props.clients.next_steps(post, &props.onsend) } }
                </div>
            }
            if !open.is_empty() { <ul class="sm planned-warnings">{ for open.iter().map(warning) }</ul> }
            if !notes.is_empty() {
                <div class="sm planned-doubts">
                    <ul>{ for notes.into_iter().map(|note| html! { <li class="row"><Glyph icon={Icon::Warning} /><bdi>{ note }</bdi></li> }) }</ul>
                    if offers_keep { <div class="row">{ keep }</div> }
                    if is_missed { { versions(&draft.versions, texts) } }
                    if let Some(stored) = stored.filter(|_| is_missed && may_edit) { <SettleVersions stored={Rc::new(stored.clone())} /> }
                </div>
            }
            if !fixed.is_empty() {
                <details class="sm planned-fixed">
                    <summary>{ texts.post_tile.fixed() }</summary>
                    <ul>{ for fixed.iter().map(|reason| html! { <li dir="auto">{ reason }</li> }) }</ul>
                </details>
            }
            if may_edit && pictures.reel.is_some() { <reel::Settings draft={draft.clone()} /> }
            <footer class="planned-foot">
                <Checked draft={draft.clone()} {has_passed} last_look={props.checks.as_ref().and_then(|checks| checks.last_look)} lacks_word_lists={props.lacks_word_lists} confirmed={in_checked} />
                if let Some(state) = state { <span class="tag">{ state }</span> }
                if let Some(status) = status { <UnlessPosted {post}>{ status }</UnlessPosted> }
                { pictures.thumbnails }
                if !asks_for_change { { props.clients.answer(post) } }
            </footer>
            if drop_zone.is_over { <p class="planned-drop"><span>{ texts.post_tile.drop_here() }</span></p> }
        </article>
    }
}

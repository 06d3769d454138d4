//! What was checked in a planned draft, where it is from and who wrote it.

use contract::plan_warnings::LookedAt;
use contract::program::OpenLink;
use contract::week_plan::{NetworkVersion, PlannedDraftView};
use ui_state::screens::week_plan::calendar::title;
use yew::prelude::*;

use super::popover::{Popover, Side};
use crate::components::{Glyph, Icon, NetworkIcon, To, networks};
use crate::frame::context::{Toaster, use_frame};
use crate::i18n::Texts;
use crate::route::Route;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub draft: PlannedDraftView,
    /// The checks are done, and nothing holds it back.
    pub has_passed: bool,
    pub last_look: Option<LookedAt>,
    /// Some checks can't be made in the persona's language.
    pub lacks_word_lists: bool,
    /// The warnings that a person has settled.
    pub confirmed: Html,
}

fn origin(draft: &PlannedDraftView) -> &str {
    if draft.topic.origin.is_empty() { title(draft) } else { &draft.topic.origin }
}

fn source(draft: &PlannedDraftView, texts: &'static Texts, toaster: Toaster) -> Html {
    let t = texts.week_plan;
    let topic = &draft.topic;
    let (icon, kind) = if topic.is_own() { (Icon::Comment, t.kind_own()) } else { t.source(topic.kind) };
    let reason = topic.reason.lines().next().unwrap_or_default();
    // "Your answer" stands before its question
    let (kind, reason) = if topic.is_own() && topic.origin.contains('?') { (reason, "") } else { (kind, reason) };
    let origin = origin(draft);
    let url = topic.url.clone();
    let open = move |_: MouseEvent| toaster.run_quietly(OpenLink { url: url.clone() });
    let quoted: Vec<&str> = topic.source.text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    html! {
        <>
            <p class="row planned-origin">
                <Glyph {icon} /><span>{ kind }</span>
                if topic.url.is_empty() {
                    <bdi class="cut" title={origin.to_owned()}>{ origin }</bdi>
                } else {
                    <button type="button" class="cut text-link" title={topic.url.clone()} onclick={open}><bdi>{ origin }</bdi></button>
                }
            </p>
            if !quoted.is_empty() && (!topic.is_own() || draft.model.is_some()) {
                <blockquote>{ for quoted.iter().map(|line| html! { <p dir="auto">{ *line }</p> }) }</blockquote>
            }
            if !reason.is_empty() { <p class="muted" dir="auto">{ reason }</p> }
        </>
    }
}

/// The accounts' texts that differ from the caption.
pub fn versions(versions: &[NetworkVersion], texts: &'static Texts) -> Html {
    let own: Vec<_> = versions.iter().map(|version| version.network).collect();
    let versions = versions.iter().map(|version| {
        html! {
            <>
                <dt class="row"><NetworkIcon network={version.network} />{ version.network.name() }</dt>
                <dd dir="auto">{ &version.text }</dd>
            </>
        }
    });
    html! {
        if !own.is_empty() {
            <details class="sm planned-versions"><summary>{ texts.week_plan.versions(own.len(), &networks(&own)) }</summary><dl>{ for versions }</dl></details>
        }
    }
}

#[component]
pub fn Checked(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.post_tile;
    let draft = &props.draft;
    let anchor = use_node_ref();
    let is_open = use_state_eq(|| false);
    let show = is_open.setter().to_callback();
    let is_general = draft.topic.is_general;
    let is_checked = !is_general && props.has_passed && (draft.model.is_some() || draft.edited);
    let is_partial = is_checked && props.lacks_word_lists;
    let label = match () {
        () if is_general => texts.ideas.general_advice(),
        () if is_partial => t.partly_checked(),
        () if is_checked => t.checked(),
        () => t.source(),
    };
    let what = match (draft.edited, &draft.model) {
        _ if is_general => Some(texts.ideas.general_read().to_owned()),
        (true, _) => props.has_passed.then(|| t.checked_edited().to_owned()),
        (false, Some(_)) => Some(t.checked_against(origin(draft))),
        (false, None) => (!draft.topic.needs_writing).then(|| t.word_for_word().to_owned()),
    };
    let last_look = match props.last_look {
        None => texts.plan_warnings.no_last_look(),
        Some(LookedAt::Words) => texts.plan_warnings.last_look_words(),
        Some(LookedAt::WordsAndPictures) => texts.plan_warnings.last_look_all(),
    };
    html! {
        <>
            <button ref={anchor.clone()} type="button" class="planned-checked" title={what.clone()} aria-haspopup="dialog" aria-expanded={is_open.to_string()}
                onclick={show.reform(|_: MouseEvent| true)}>
                if is_checked && !is_partial { <span class="planned-tick"><Glyph icon={Icon::Check} /></span> }
                if is_general { <Glyph icon={Icon::Idea} /> }
                { label }<Glyph icon={Icon::Down} />
            </button>
            if *is_open {
                <Popover {label} {anchor} side={Side::Below} onclose={show.reform(|()| false)}>
                    if let Some(what) = what { <p><b>{ what }</b></p> }
                    if is_partial { <p>{ texts.plan_warnings.language_unchecked() }</p> }
                    if draft.model.is_some() && !draft.edited { <p class="planned-last-look">{ last_look }</p> }
                    if !is_general || !draft.topic.source.text.is_empty() { { source(draft, texts, toaster) } }
                    { props.confirmed.clone() }
                    if let Some(writer) = &draft.model { <p class="muted">{ t.written_by(writer) }</p> }
                    { versions(&draft.versions, texts) }
                    <p><To route={Route::Facts} class="text-link">{ t.open_facts() }</To></p>
                </Popover>
            }
        </>
    }
}

//! Passages of facts beside a text: those that it draws on, and those that it contradicts.

use std::rc::Rc;

use contract::facts::{
    Contradiction, ContradictionKind, CorrectOutdatedPost, ListOutdatedPosts, OutdatedPost, Passage,
};
use contract::image_cards::GetFileTexts;
use contract::plan_warnings::{CheckPostFacts, ConfirmPlanWarning};
use contract::posts::GetPost;
use domain::id::PostId;
use domain::mutation::PostsChange;
use domain::post::Draft;
use gloo_timers::callback::Timeout;
use jiff::civil::Date;
use yew::prelude::*;

use super::{Button, Look, Notice, NoticeTone, To};
use crate::backend::{use_action, use_query_if};
use crate::frame::context::{Toaster, use_frame};
use crate::frame::team::use_reads_only;
use crate::i18n::{Texts, use_texts};
use crate::route::Route;

const DEBOUNCE_MS: u32 = 600;
/// The most characters that `check_post_facts` takes. Captions come last, and can have more.
const TEXT_MAX: usize = 100_000;

pub fn quote(passage: &Passage) -> Html {
    html! {
        <blockquote class="fact-quote sm"><bdi>{ &passage.text }</bdi>{ " " }<cite><bdi>{ &passage.title }</bdi></cite></blockquote>
    }
}

#[derive(Properties, PartialEq)]
pub struct CitationsProps {
    pub passages: Vec<Passage>,
}

#[component]
pub fn Citations(props: &CitationsProps) -> Html {
    let t = use_texts().facts;
    html! {
        if !props.passages.is_empty() {
            <div class="stack citations"><p class="xs muted">{ t.cited() }</p>{ for props.passages.iter().map(quote) }</div>
        }
    }
}

pub fn contradictions(list: &[Contradiction], texts: &Texts) -> Html {
    with_buttons(list, texts, |_| Html::default())
}

/// A saved post's contradictions, each with "This is true". A claim to avoid may well be true, so it has none.
pub fn confirmable(list: &[Contradiction], post: PostId, toaster: &Toaster) -> Html {
    let t = toaster.texts.plan_warnings;
    with_buttons(list, toaster.texts, |one| {
        let command = ConfirmPlanWarning { post, words: one.found.clone(), confirmed: true };
        let toaster = toaster.clone();
        let onclick = Callback::from(move |_: MouseEvent| toaster.run(command.clone(), t.confirmed(&command.words)));
        html! {
            if one.kind != ContradictionKind::Avoid {
                <div class="row"><Button class="confirm-fact" {onclick}>{ t.confirm() }</Button></div>
            }
        }
    })
}

fn with_buttons(list: &[Contradiction], texts: &Texts, buttons: impl Fn(&Contradiction) -> Html) -> Html {
    let items = list.iter().map(|one| {
        let (before, after) = one.statement.split_once(&one.found).unwrap_or_default();
        let reason = match one.kind {
            ContradictionKind::Value => texts.facts.other_value(&one.expected, &one.found),
            ContradictionKind::Opposite => texts.facts.opposite().to_owned(),
            ContradictionKind::Avoid => texts.facts.avoided(&one.found),
        };
        html! {
            <li class="contradiction">
                <p><strong>{ reason }</strong></p>
                <p dir="auto">{ before }<mark>{ &one.found }</mark>{ after }</p>
                { quote(&one.passage) }
                { buttons(one) }
            </li>
        }
    });
    html! { <ul class="contradictions sm">{ for items }</ul> }
}

#[derive(Properties, PartialEq)]
pub struct HeldActionsProps {
    pub outdated: OutdatedPost,
    /// It is shown in the post's editor, which needs no link to itself.
    #[prop_or_default]
    pub is_in_editor: bool,
}

/// Corrects what a changed fact put on hold, or sends it anyway.
#[component]
pub fn HeldActions(props: &HeldActionsProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.facts;
    let action = use_action();
    let reads_only = use_reads_only(None);
    let OutdatedPost { held, title, can_correct, .. } = props.outdated.clone();
    let Some(post) = held.first().copied().filter(|_| !reads_only) else { return Html::default() };
    let correct = {
        let toaster = toaster.clone();
        Callback::from(move |_: MouseEvent| {
            let toaster = toaster.clone();
            action.run(CorrectOutdatedPost { post }, move |fixed| toaster.done_in_steps(t.corrected(), &fixed.undo));
        })
    };
    let send = Callback::from(move |_: MouseEvent| {
        toaster.change_posts(held.clone(), PostsChange::SendAnyway, &title, |_| {})
    });
    html! {
        <div class="row">
            if can_correct {
                <Button class="correct-outdated" look={Look::Go} onclick={correct}>{ t.correct() }</Button>
            } else if !props.is_in_editor {
                <To route={Route::Post { post }} class="btn go">{ t.edit_post() }</To>
            }
            <Button class="send-outdated" onclick={send}>{ t.send_anyway() }</Button>
        </div>
    }
}

/// The post's entry among the outdated ones, while a changed fact holds it.
#[hook]
pub fn use_held(post: Option<PostId>) -> Option<OutdatedPost> {
    let view = use_query_if(post.map(|post| GetPost { post })).data;
    let is_held = view.is_some_and(|view| view.post.outdated_hold().is_some());
    let all = use_query_if(is_held.then_some(ListOutdatedPosts {})).data;
    let post = post.filter(|_| is_held)?;
    let found = all?.iter().find(|one| one.held.contains(&post))?.clone();
    Some(OutdatedPost { held: vec![post], ..found })
}

#[derive(Properties, PartialEq)]
pub struct FactWarningsProps {
    pub draft: Rc<Draft>,
    /// Once it is saved.
    pub post: Option<PostId>,
    /// When it goes out, if the post's own time may be out of date.
    #[prop_or_default]
    pub day: Option<Date>,
    /// A banner beside it lists the contradictions that hold the post.
    #[prop_or_default]
    pub has_banner: bool,
}

/// Checks a draft at once, and again after each pause in typing. It blocks nothing.
#[component]
pub fn FactWarnings(props: &FactWarningsProps) -> Html {
    let checked = use_state_eq(|| request(&props.draft));
    let set = checked.setter();
    use_effect_with(props.draft.clone(), move |draft| {
        let draft = draft.clone();
        let timer = Timeout::new(DEBOUNCE_MS, move || set.set(request(&draft)));
        move || drop(timer)
    });
    html! { <Checked request={(*checked).clone()} post={props.post} day={props.day} has_banner={props.has_banner} /> }
}

/// Without a persona there are no facts.
fn request(draft: &Draft) -> Option<Rc<Draft>> {
    draft.persona.map(|_| Rc::new(draft.clone()))
}

#[derive(Properties, PartialEq)]
struct CheckedProps {
    request: Option<Rc<Draft>>,
    post: Option<PostId>,
    day: Option<Date>,
    has_banner: bool,
}

/// A component of its own, so that a keystroke doesn't draw it.
#[component]
fn Checked(props: &CheckedProps) -> Html {
    let texts = use_texts();
    let held = use_held(props.post.filter(|_| props.has_banner));
    let draft = props.request.as_deref();
    let media = draft.map(Draft::images).filter(|media| !media.is_empty());
    let files = use_query_if(media.clone().map(|media| GetFileTexts { media })).data;
    // until a card's words are known, the old price in its alt text would count as a claim
    let draft = draft.filter(|_| media.is_none() || files.is_some());
    let files = files.unwrap_or_default();
    let sections = draft.map(|draft| domain::shown::statements_by_source(draft, &files)).unwrap_or_default();
    let [typed, cards, captions] = sections.each_ref().map(String::len);
    let text = sections.concat().chars().take(TEXT_MAX).collect();
    let persona = draft.and_then(|draft| draft.persona);
    let request = persona.map(|persona| CheckPostFacts { persona, text, post: props.post, day: props.day });
    let check = use_query_if(request.filter(|request| !request.text.is_empty())).data;
    let found = check.iter().flat_map(|check| check.contradictions.iter().cloned());
    let (in_captions, rest): (Vec<_>, Vec<_>) = found.partition(|one| captions > 0 && one.start >= typed + cards);
    let (on_cards, in_text): (Vec<_>, Vec<_>) = rest.into_iter().partition(|one| cards > 0 && one.start >= typed);
    html! {
        if held.is_none() && (!in_text.is_empty() || !on_cards.is_empty() || !in_captions.is_empty()) {
            <Notice tone={NoticeTone::Warn}>
                if !in_text.is_empty() { { contradictions(&in_text, texts) } }
                if !on_cards.is_empty() { <span class="tag">{ texts.cards.card() }</span>{ contradictions(&on_cards, texts) } }
                if !in_captions.is_empty() { <span class="tag">{ texts.video_editor.subtitles() }</span>{ contradictions(&in_captions, texts) } }
            </Notice>
        }
    }
}

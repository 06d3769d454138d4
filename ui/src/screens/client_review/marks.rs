//! Shows on a post where it stands with the client.

use std::collections::BTreeMap;
use std::rc::Rc;

use contract::client_reviews::{ClientPost, ClientStanding, ListClientStandings};
use domain::document::client_decisions::ClientState;
use domain::id::PostId;
use yew::prelude::*;

use super::stop::{Lift, WithoutAnswer, consequence, explanation, is_awaited, is_rejected};
use super::{Task, use_dialogs};
use crate::backend::{use_query, use_query_if};
use crate::components::{Button, Glyph, Icon};
use crate::frame::context::use_frame;
use crate::i18n::{Texts, use_texts};

pub(super) type Standings = BTreeMap<PostId, ClientStanding>;

/// Where one post stands, if a client has a say in it. `None` asks nothing.
#[hook]
pub fn use_client_standing(post: Option<PostId>) -> Option<ClientStanding> {
    let request = ListClientStandings { post };
    let posts = use_query_if(post.map(|_| request)).data.unwrap_or_default();
    posts.get(&post?).cloned()
}

fn look(post: &ClientPost, texts: &'static Texts) -> (&'static str, Icon, &'static str) {
    let t = texts.client_review;
    match post.state {
        ClientState::Waiting if !post.stopped => ("draft", Icon::Eye, t.sent_optional()),
        ClientState::Waiting => ("in_review", Icon::Eye, t.waiting()),
        ClientState::Approved => ("published", Icon::Thumb, t.client_approved()),
        ClientState::ChangesRequested => ("changes_requested", Icon::Comment, t.wants_changes()),
        ClientState::Edited => ("in_review", Icon::Refresh, t.ask_again()),
        ClientState::Lifted => ("in_review", Icon::Check, t.lifted()),
        _ => ("in_review", Icon::EyeOff, t.not_sent()),
    }
}

pub(super) fn badge(post: &ClientPost, texts: &'static Texts) -> Html {
    let (class, icon, text) = look(post, texts);
    html! { <span class={classes!("st", "client-mark", class)}><Glyph {icon} />{ text }</span> }
}

/// The marks of all posts, from one query.
#[derive(Clone)]
pub struct ClientMarks {
    posts: Rc<Standings>,
    texts: &'static Texts,
}

impl PartialEq for ClientMarks {
    fn eq(&self, other: &Self) -> bool {
        self.posts == other.posts && std::ptr::eq(self.texts, other.texts)
    }
}

impl ClientMarks {
    /// For a component that shows one post, so that another post's mark doesn't render it again.
    pub fn only(&self, post: PostId) -> Self {
        let own = self.posts.get(&post).map(|one| (post, one.clone()));
        Self { posts: Rc::new(own.into_iter().collect()), texts: self.texts }
    }

    pub fn badge(&self, post: PostId) -> Html {
        self.posts.get(&post).map(|one| badge(&one.summary, self.texts)).unwrap_or_default()
    }

    /// For a picture's corner, once the client has answered.
    pub fn verdict(&self, post: PostId) -> Html {
        let t = self.texts.client_review;
        let (class, icon, text) = match self.state(post) {
            Some(ClientState::Approved) => ("published", Icon::Check, t.client_approved()),
            Some(ClientState::ChangesRequested) => ("changes_requested", Icon::Compose, t.wants_changes()),
            _ => return Html::default(),
        };
        html! { <span class={classes!("client-verdict", class)} role="img" aria-label={text} title={text}><Glyph {icon} /></span> }
    }

    pub fn state(&self, post: PostId) -> Option<ClientState> {
        self.posts.get(&post).map(|one| one.summary.state)
    }

    /// It won't go out until the client approves it.
    pub fn is_stopped(&self, post: PostId) -> bool {
        self.posts.get(&post).is_some_and(|one| one.summary.stopped)
    }

    /// Takes the place of "Scheduled" where the client's answer is shown too.
    pub fn stop_sign(&self) -> Html {
        let t = self.texts.client_review;
        html! { <span class="st changes_requested" title={t.stopped()}><Glyph icon={Icon::Warning} />{ t.stop_sign() }</span> }
    }

    /// The stop sign of a post that is outside its days.
    pub fn days_badge(&self) -> Html {
        let t = self.texts;
        html! { <span class="st client-mark changes_requested" title={t.post_days.stopped()}><Glyph icon={Icon::Warning} />{ t.client_review.stop_sign() }</span> }
    }

    pub fn days_icon(&self) -> Html {
        let text = self.texts.post_days.stopped();
        html! { <span class="client-icon changes_requested" role="img" aria-label={text} title={text}><Glyph icon={Icon::Warning} /></span> }
    }

    /// The client asked for changes, and the post is no longer the one that they saw.
    pub fn is_changed_since_rejection(&self, post: PostId) -> bool {
        self.posts.get(&post).is_some_and(|one| is_rejected(one) && one.summary.review.is_none())
    }

    /// The two ways on for a rejected post that has been changed.
    pub fn next_steps(&self, post: PostId, onsend: &Callback<()>) -> Html {
        html! {
            if self.is_changed_since_rejection(post) {
                <div class="row wrap client-next">
                    <Button class="client-send-again" onclick={onsend.reform(|_: MouseEvent| ())}>{ self.texts.client_review.send() }</Button>
                    <Lift {post} />
                </div>
            }
        }
    }

    /// The state, with the client's comment.
    pub fn answer(&self, post: PostId) -> Html {
        let Some(one) = self.posts.get(&post) else { return Html::default() };
        html! { <div class="client-answer">{ badge(&one.summary, self.texts) }{ explanation(one, self.texts) }</div> }
    }

    pub fn icon(&self, post: PostId) -> Html {
        let Some(one) = self.posts.get(&post) else { return Html::default() };
        let (class, icon, text) = look(&one.summary, self.texts);
        html! { <span class={classes!("client-icon", class)} role="img" aria-label={text} title={text}><Glyph {icon} /></span> }
    }
}

#[hook]
pub fn use_client_marks() -> ClientMarks {
    ClientMarks { posts: use_query(ListClientStandings::default()).data.unwrap_or_default(), texts: use_texts() }
}

#[derive(Properties, PartialEq)]
pub struct NoteProps {
    pub post: PostId,
}

/// In Compose: the state, the client's comment and the next step.
#[component]
pub fn ClientNote(props: &NoteProps) -> Html {
    let (texts, clock, _) = use_frame();
    let (open, dialog) = use_dialogs();
    let t = texts.client_review;
    let note = use_client_standing(Some(props.post)).map(|standing| {
        let one = &standing.summary;
        let day = one.due_at.map_or(clock.today(), |at| clock.local(at).date());
        let is_unseen = matches!(one.state, ClientState::NotSent | ClientState::Edited);
        let needs_client = is_unseen || (one.stopped && one.state != ClientState::Waiting);
        let send = Task::Send(Some(one.persona), day, day);
        let answer = Task::Answer(one.review);
        html! {
            <div class="card client-note">
                <div>{ badge(one, texts) }</div>
                { explanation(&standing, texts) }
                if let Some(name) = one.reported_by.as_ref().filter(|name| !name.is_empty() && one.state != ClientState::Edited) {
                    <p class="sm muted">{ t.reported_by(name) }</p>
                }
                if let Some(name) = standing.lifted_by.as_ref().filter(|name| !name.is_empty()) { <p class="sm muted">{ t.lifted_by(name) }</p> }
                if !standing.lift_reason.is_empty() { <p class="sm muted" dir="auto">{ &standing.lift_reason }</p> }
                { consequence(&standing, texts) }
                <div class="row wrap">
                    if needs_client && one.due_at.is_some() && !standing.client_deleted {
                        <Button onclick={open.reform(move |_: MouseEvent| send)}>{ t.send() }</Button>
                    }
                    if !is_unseen && one.review.is_some() {
                        <Button onclick={open.reform(move |_: MouseEvent| answer)}>{ t.record() }</Button>
                    }
                    if is_awaited(&standing) { <WithoutAnswer post={props.post} /> }
                    if is_rejected(&standing) { <Lift key={props.post.to_string()} post={props.post} /> }
                </div>
            </div>
        }
    });
    html! { <>{ note.unwrap_or_default() }{ dialog }</> }
}

#[derive(Properties, PartialEq)]
pub struct StatusProps {
    /// `None` unless its status is "Scheduled".
    pub post: Option<PostId>,
    pub children: Html,
}

/// Replaces a post's status while the client stops it.
#[component]
pub fn UnlessStopped(props: &StatusProps) -> Html {
    let texts = use_texts();
    let stopped = use_client_standing(props.post).filter(|one| one.summary.stopped);
    stopped.map_or_else(|| props.children.clone(), |one| badge(&one.summary, texts))
}

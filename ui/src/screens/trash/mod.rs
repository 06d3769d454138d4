//! Deleted posts: restore one, or take it down where it is still live.

mod delete;

use contract::trash::{ListTrash, LivePost, PostDeleted, RestorePost, TrashedPost};
use domain::id::PostId;
use domain::post::PostStatus;
use yew::prelude::*;

pub use self::delete::{DeleteDialog, may_be_live};
use crate::backend::use_query;
use crate::components::{Button, Dialog, Empty, Field, Icon, Look, Skeleton, TextInput, view};
use crate::frame::context::{Undoable, use_frame};
use crate::frame::team::use_reads_only;
use crate::i18n::{Texts, TrashTexts};

impl Undoable for PostDeleted {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

/// `said`, and where the deleted post stays live.
pub fn deleted(texts: &Texts, said: &str, answer: &PostDeleted) -> String {
    if answer.still_live.is_empty() {
        return said.to_owned();
    }
    format!("{}. {}", said.trim_end_matches('.'), places(texts, TrashTexts::stays_live, &answer.still_live))
}

/// Where the post is live, in the words of `confirmed`, and where it may be.
fn places(texts: &Texts, confirmed: fn(&TrashTexts, &str) -> String, live: &[LivePost]) -> String {
    let sentences =
        [(false, confirmed), (true, TrashTexts::may_be_live_on)].into_iter().filter_map(|(unconfirmed, say)| {
            let names = live.iter().filter(|live| live.unconfirmed == unconfirmed).map(|live| live.network.name());
            let names = Vec::from_iter(names.collect::<std::collections::BTreeSet<_>>());
            (!names.is_empty()).then(|| say(&texts.trash, &names.join(", ")))
        });
    sentences.reduce(|first, second| format!("{}. {second}", first.trim_end_matches('.'))).unwrap_or_default()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub onclose: Callback<()>,
}

#[component]
pub fn TrashDialog(props: &Props) -> Html {
    let (texts, ..) = use_frame();
    let t = &texts.trash;
    let text = use_state_eq(String::new);
    let after = use_state_eq(|| None::<String>);
    let taking_down = use_state_eq(|| None::<PostId>);
    let trash = use_query(ListTrash { text: (*text).clone(), after: (*after).clone(), limit: None });
    let oninput = {
        let (text, after) = (text.setter(), after.setter());
        Callback::from(move |typed: String| {
            text.set(typed);
            after.set(None);
        })
    };
    let page = |to: Option<String>| {
        let after = after.setter();
        Callback::from(move |_: MouseEvent| after.set(to.clone()))
    };
    let take_down = taking_down.setter().to_callback();
    let body = view(&trash, html! { <Skeleton rows=3 /> }, |trash| {
        if trash.total == 0 {
            let title = if text.trim().is_empty() { t.empty() } else { t.no_match() };
            return html! { <Empty icon={Icon::Trash} {title} text={t.empty_what()} /> };
        }
        let rows = trash.posts.iter().map(|post| {
            html! { <Row key={post.line.post.to_string()} post={post.clone()} on_take_down={take_down.reform(Some)} /> }
        });
        html! {
            <>
                <ul class="series" id="trash">{ for rows }</ul>
                <div class="row">
                    <span class="sm muted grow">{ t.count(trash.total) }</span>
                    if after.is_some() { <Button look={Look::Quiet} onclick={page(None)}>{ t.newest() }</Button> }
                    if trash.next.is_some() { <Button look={Look::Quiet} onclick={page(trash.next.clone())}>{ t.older() }</Button> }
                </div>
            </>
        }
    });
    html! {
        <>
            <Dialog open=true title={t.title()} wide=true onclose={props.onclose.clone()}>
                <Field id="trash-search" label={t.search()}>
                    <TextInput id="trash-search" value={(*text).clone()} {oninput} autofocus=true />
                </Field>
                { body }
            </Dialog>
            if let Some(post) = *taking_down {
                <DeleteDialog {post} onclose={take_down.reform(|_: bool| None)} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    post: TrashedPost,
    on_take_down: Callback<PostId>,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.trash;
    let TrashedPost { line, still_live } = &props.post;
    let post = line.post;
    let reads_only = use_reads_only(line.persona);
    let restore = move |_: MouseEvent| {
        toaster.run_saying(RestorePost { post }, move |restored| {
            if restored.status == PostStatus::Draft { t.restored_as_draft() } else { t.restored() }.to_owned()
        });
    };
    html! {
        <li>
            <div class="grow">
                <b><bdi>{ &line.title }</bdi></b>
                <p class="sm muted">
                    { t.deleted_at(&clock.moment(line.updated_at)) }
                    if !still_live.is_empty() { { " · " }{ places(texts, TrashTexts::live_on, still_live) } }
                </p>
            </div>
            if !reads_only && !still_live.is_empty() {
                <Button look={Look::Quiet} onclick={props.on_take_down.reform(move |_: MouseEvent| post)}>{ t.take_down() }</Button>
            }
            if !reads_only { <Button icon={Icon::Undo} onclick={restore}>{ t.restore() }</Button> }
        </li>
    }
}

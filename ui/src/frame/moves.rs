//! Asks before a post is moved whose words name a day.

use std::cell::RefCell;
use std::rc::Rc;

use contract::many::{CheckMove, NamesDay};
use domain::id::PostId;
use domain::mutation::PostsChange;
use futures::channel::oneshot;
use futures::lock::Mutex;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::context::use_frame;
use crate::backend::call;
use crate::components::{Button, Dialog, Look};
use crate::route::{Route, use_go};

thread_local! {
    /// Opens the dialog.
    static ASK: RefCell<Option<Callback<Vec<NamesDay>>>> = const { RefCell::new(None) };
    /// Takes the answer to the open dialog.
    static ANSWER: RefCell<Option<oneshot::Sender<bool>>> = const { RefCell::new(None) };
    /// Keeps quick moves in their order, and lets one ask at a time.
    static TURN: Rc<Mutex<()>> = Rc::default();
}

/// Tells `then` whether to make this change. Any change but a move is wanted at once.
pub fn before_move(posts: Vec<PostId>, change: PostsChange, then: impl FnOnce(bool) + 'static) {
    if !matches!(change, PostsChange::Shift { .. } | PostsChange::MoveTo { .. } | PostsChange::MoveEach { .. }) {
        return then(true);
    }
    let then: Box<dyn FnOnce(bool)> = Box::new(then);
    spawn_local(check(CheckMove { posts, change }, then));
}

async fn check(request: CheckMove, then: Box<dyn FnOnce(bool)>) {
    let turn = TURN.with(Rc::clone);
    let _turn = turn.lock().await;
    // the move itself reports what is wrong with the request
    let found = call(request).await.unwrap_or_default();
    let Some(ask) = ASK.with_borrow(Clone::clone).filter(|_| !found.is_empty()) else { return then(true) };
    let (sender, answer) = oneshot::channel();
    ANSWER.set(Some(sender));
    ask.emit(found);
    then(answer.await.unwrap_or(false));
}

#[component]
pub fn MoveQuestion() -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.post_days;
    let go = use_go();
    let asking = use_state_eq(Vec::<NamesDay>::new);
    let setter = asking.setter();
    use_memo((), move |()| ASK.set(Some(setter.to_callback())));
    let Some(first) = asking.first() else { return Html::default() };
    let answer = asking.setter().to_callback().reform(|is_wanted: bool| {
        if let Some(sender) = ANSWER.take() {
            sender.send(is_wanted).ok();
        }
        Vec::new()
    });
    let edit = {
        let post = first.post;
        answer.reform(move |_: MouseEvent| {
            go.emit(Route::Post { post });
            false
        })
    };
    let posts = asking.iter().map(|one| {
        let words = one.words.iter().map(|words| t.quoted(words)).collect::<Vec<_>>().join(", ");
        let says = t.move_says(&words, &texts.time.long_day_in_sentence(one.to, clock.today()));
        html! { <p><b><bdi>{ one.title.clone() }</bdi></b><br />{ says }</p> }
    });
    let footer = html! {
        <>
            <Button id="move-cancel" onclick={answer.reform(|_: MouseEvent| false)}>{ texts.frame.cancel() }</Button>
            <Button id="move-anyway" onclick={answer.reform(|_: MouseEvent| true)}>{ t.move_anyway() }</Button>
            <Button id="move-edit" look={Look::Go} onclick={edit}>{ t.edit() }</Button>
        </>
    };
    html! {
        <Dialog open=true title={t.move_title(asking.len())} onclose={answer.reform(|()| false)} {footer}>
            <div class="stack confirm">{ for posts }</div>
        </Dialog>
    }
}

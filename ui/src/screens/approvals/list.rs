//! The list of what waits for approval.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use contract::approvals::Request;
use contract::personas::PersonaView;
use domain::id::PostId;
use yew::prelude::*;
use yew_router::Routable;

use super::queue::{Group, Queue, Row};
use crate::components::{Dot, Glyph, Icon, Status, VirtualList, use_rem};
use crate::frame::context::{Clock, use_frame};
use crate::platform;
use crate::route::{Route, use_go};
use crate::state::rows::Layout;

/// In `rem`, a heading and a post; the styles say the same.
const HEAD: f64 = 2.5;
const ROW: f64 = 4.25;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub queue: Rc<Queue>,
    pub personas: Option<Rc<Vec<PersonaView>>>,
    pub selected: Option<PostId>,
    pub picked: Rc<BTreeSet<PostId>>,
    pub sight: u32,
    pub on_select: Callback<PostId>,
    pub on_pick: Callback<PostId>,
    /// Rows were drawn.
    pub drawn: Callback<()>,
}

pub fn row_id(post: PostId) -> String {
    format!("approval-{post}")
}

#[component]
pub fn List(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.approvals;
    let rem = use_rem();
    let layout = use_memo((props.queue.clone(), rem.to_bits()), |(queue, _)| {
        Layout::new(queue.rows.iter().map(|row| rem * if matches!(row, Row::Post(..)) { ROW } else { HEAD }))
    });
    let reveal = props.selected.and_then(|post| props.queue.row_of(post));
    let row = {
        let (queue, personas, clock) = (props.queue.clone(), props.personas.clone(), clock.clone());
        let (selected, picked) = (props.selected, props.picked.clone());
        let (on_select, on_pick) = (props.on_select.clone(), props.on_pick.clone());
        Callback::from(move |index: usize| match queue.rows.get(index) {
            Some(Row::Head(group, count)) => heading(*group, *count, &clock),
            Some(Row::Post(group, request)) => {
                let post = request.line.post;
                let (selected, picked) = (selected == Some(post), picked.contains(&post));
                html! {
                    <ul key={post.to_string()} class={classes!("queue-line", selected.then_some("selected"), picked.then_some("picked"))}>
                        <QueueRow group={*group} request={request.clone()} personas={personas.clone()} {selected} {picked} on_select={on_select.clone()} on_pick={on_pick.clone()} />
                    </ul>
                }
            }
            None => Html::default(),
        })
    };
    html! { <VirtualList {layout} {row} {reveal} sight={props.sight} drawn={props.drawn.clone()} label={t.list()} class="queue" /> }
}

fn heading(group: Group, count: usize, clock: &Clock) -> Html {
    let t = &clock.texts.approvals;
    let (key, name) = match group {
        Group::Mine => ("mine", t.mine()),
        Group::Others => ("others", t.others()),
        Group::Held => ("held", t.on_hold()),
        Group::SentBack => ("sent-back", t.sent_back()),
    };
    html! { <h2 {key} class="list-day">{ name }<span class="grow"></span><span class="muted num">{ count }</span></h2> }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    group: Group,
    request: Arc<Request>,
    personas: Option<Rc<Vec<PersonaView>>>,
    selected: bool,
    picked: bool,
    on_select: Callback<PostId>,
    on_pick: Callback<PostId>,
}

/// A component of its own: a row that scrolls by is not drawn anew.
#[component]
fn QueueRow(props: &RowProps) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.approvals;
    let go = use_go();
    let RowProps { request, selected, picked, .. } = props;
    let line = &request.line;
    let post = line.post;
    let persona = props.personas.iter().flat_map(|list| list.iter()).find(|view| Some(view.persona.id) == line.persona);
    let steps = request.steps.join(", ");
    let by = t.signed_by(&request.by);
    let about = if steps.is_empty() { by } else { format!("{by} · {}", t.waits_for(&steps)) };
    let onclick = {
        let (on_select, on_pick) = (props.on_select.clone(), props.on_pick.clone());
        Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            match () {
                () if event.ctrl_key() || event.meta_key() || event.shift_key() => on_pick.emit(post),
                // pressed by a key: it is a link to the post
                () if event.detail() == 0 => go.emit(Route::Post { post }),
                () => on_select.emit(post),
            }
        })
    };
    html! {
        <li onfocusin={props.on_select.reform(move |_: FocusEvent| post)}>
            <a id={row_id(post)} href={format!("#{}", Route::Post { post }.to_path())} class="queue-link" aria-current={selected.then_some("true")}
                tabindex={if *selected { "0" } else { "-1" }} draggable="false" {onclick}>
                <span class="queue-first">
                    if *picked { <Glyph icon={Icon::Check} /><span class="visually-hidden">{ texts.calendar.picked_mark() }</span> }
                    if let Some(view) = persona { <Dot color={view.persona.text.color} /><span class="visually-hidden">{ &view.persona.text.name }</span> }
                    <bdi class="post-title cut grow" title={line.title.clone()}>{ &line.title }</bdi>
                    if line.post.is_edit() { <span class="badge">{ texts.edits.badge() }</span> }
                    if let Some(due) = line.due_at { <time class="sm muted" title={clock.full(due)}>{ clock.moment(due) }</time> }
                </span>
                <span class="queue-second sm muted">
                    <bdi class="cut grow">{ about }</bdi>
                    if request.seen_before { <span class="badge">{ t.changed() }</span> }
                    if props.group == Group::SentBack { <Status status={line.status} /> }
                    { deadline(request, &clock) }
                </span>
            </a>
        </li>
    }
}

fn deadline(request: &Request, clock: &Clock) -> Html {
    let t = &clock.texts.approvals;
    match request.deadline {
        _ if request.overdue => html! { <span class="overdue"><Glyph icon={Icon::Warning} />{ t.overdue() }</span> },
        Some(deadline) => {
            html! { <time class="queue-due" title={clock.full(deadline)}>{ t.due(&clock.moment(deadline)) }</time> }
        }
        None => Html::default(),
    }
}

/// Puts the focus on the row of a post, if it is drawn.
pub fn focus_row(post: PostId) -> bool {
    let row = platform::document().and_then(|document| document.get_element_by_id(&row_id(post)));
    if let Some(row) = &row {
        platform::focus_in_place(row);
    }
    row.is_some()
}

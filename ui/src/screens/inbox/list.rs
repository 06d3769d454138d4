//! The list of conversations.

use std::rc::Rc;

use contract::inbox::{Conversation, Conversations};
use domain::id::{ConversationId, PersonId};
use domain::inbox::{Lead, State};
use domain::sorting::Category;
use yew::prelude::*;

use super::reply::REPLY_FIELD;
use super::state::{Action, Selection};
use crate::components::{Avatar, Button, Glyph, Icon, StarRating, VirtualList, use_rem, use_steady};
use crate::frame::context::use_clock;
use crate::frame::team::use_open_team;
use crate::i18n::Texts;
use crate::platform;
use crate::state::rows::Layout;

pub const LIST: &str = "inbox-list";
const CURRENT: &str = "inbox-current";
/// In `rem`, as in the styles.
const ROW: f64 = 5.25;

/// Leaves a text field, so that letters are shortcuts again.
pub fn focus_list() {
    platform::focus_id(LIST);
    platform::focus_id(CURRENT);
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub page: Rc<Conversations>,
    pub selection: Selection,
    pub onshow: Callback<Option<ConversationId>>,
    pub dispatch: Callback<Action>,
}

#[component]
pub fn List(props: &Props) -> Html {
    let t = &use_clock().texts.inbox;
    let (page, selection, rem) = (props.page.clone(), props.selection.clone(), use_rem());
    let count = page.conversations.len() + usize::from(page.next.is_some());
    let layout = use_memo((count, rem.to_bits()), |_| Layout::new((0..count).map(|_| rem * ROW)));
    let reveal = page.conversations.iter().position(|row| Some(row.id) == selection.shown);
    let (sight, focused) = (selection.moves, use_mut_ref(|| selection.moves));
    let drawn = Callback::from(move |()| {
        if *focused.borrow() == sight {
            return;
        }
        let row = platform::document().and_then(|document| document.get_element_by_id(CURRENT));
        // a row that is listed but out of sight is drawn after the list has scrolled
        if row.is_some() || reveal.is_none() {
            focused.replace(sight);
            row.iter().filter(|_| !platform::is_typing()).for_each(platform::focus_in_place);
        }
    });
    let onpick = use_steady({
        let page = page.clone();
        props.dispatch.reform(move |(id, is_range): (ConversationId, bool)| {
            let ids = page.conversations.iter().map(|row| row.id);
            match reveal.zip(ids.clone().position(|other| other == id)).filter(|_| is_range) {
                Some((from, to)) => Action::Pick(ids.take(from.max(to) + 1).skip(from.min(to)).collect()),
                None => Action::Toggle(id),
            }
        })
    });
    let (onshow, dispatch) = (props.onshow.clone(), props.dispatch.clone());
    let row = Callback::from(move |index: usize| match page.conversations.get(index) {
        Some(row) => html! {
            <Row key={row.id.to_string()} row={row.clone()} is_shown={reveal == Some(index)} is_picked={selection.picked.contains(&row.id)}
                with_state={selection.filter.state.is_none()} onshow={onshow.clone()} onpick={onpick.clone()} />
        },
        None => {
            let cursor = page.next.clone().unwrap_or_default();
            let onclick = dispatch.reform(move |_: MouseEvent| Action::LoadMore(cursor.clone()));
            html! { <div key="more" class="inbox-more"><Button {onclick}>{ t.load_more() }</Button></div> }
        }
    });
    let key = props.selection.filter.cursor.clone().unwrap_or_default();
    html! { <VirtualList {key} {layout} {row} {reveal} {sight} {drawn} label={t.conversations()} /> }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    row: Conversation,
    is_shown: bool,
    is_picked: bool,
    with_state: bool,
    onshow: Callback<Option<ConversationId>>,
    /// With whether the rows up to it are meant too.
    onpick: Callback<(ConversationId, bool)>,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let clock = use_clock();
    let (t, row, id) = (&clock.texts.inbox, &props.row, props.row.id);
    let assignee = use_member_name(row.assignee);
    let name = t.person(&row.author, row.kind);
    let lead = row.booking_at.map(|_| Lead::Booking).or(row.enquiry_at.map(|_| Lead::Enquiry));
    let (onshow, onpick, is_shown) = (props.onshow.clone(), props.onpick.clone(), props.is_shown);
    let onclick = move |event: MouseEvent| {
        if event.ctrl_key() || event.meta_key() || event.shift_key() {
            onpick.emit((id, event.shift_key()));
        } else if is_shown && event.detail() == 0 {
            platform::focus_id(REPLY_FIELD);
        } else {
            onshow.emit(Some(id));
        }
    };
    let class = classes!(
        "inbox-row",
        is_shown.then_some("shown"),
        props.is_picked.then_some("picked"),
        row.unread.then_some("unread")
    );
    html! {
        <div {class}>
            <button type="button" class="inbox-pick" role="checkbox" tabindex="-1" aria-checked={props.is_picked.to_string()} aria-label={t.pick_person(&name)}
                onclick={props.onpick.reform(move |event: MouseEvent| (id, event.shift_key()))}>
                <Avatar name={name.clone()} large=true /><Avatar name={row.network.name().to_owned()} network={row.network} /><Glyph icon={Icon::Check} />
            </button>
            <button type="button" class="inbox-open" id={is_shown.then_some(CURRENT)} aria-current={is_shown.then_some("true")} tabindex={if is_shown { "0" } else { "-1" }} {onclick}>
                <span class="row">
                    <bdi class="inbox-name cut grow">{ name }</bdi>
                    if row.unread { <span class="inbox-dot" role="img" aria-label={t.unread()}></span> }
                    <time class="xs" title={clock.full(row.at)}>{ clock.moment(row.at) }</time>
                </span>
                <span class="row">
                    if row.answered { <span role="img" aria-label={t.answered()}><Glyph icon={Icon::Reply} /></span> }
                    if let Some(stars) = row.stars { <StarRating {stars} /> }
                    <bdi class="cut sm">{ t.excerpt(row) }</bdi>
                </span>
                <span class="row xs inbox-facts">
                    <span class="row wrap grow inbox-tags">
                        if let Some(lead) = lead { <span class="inbox-tag inbox-lead">{ t.lead(lead) }</span> }
                        { category(row.category, clock.texts) }
                        if props.with_state || row.state == State::Snoozed { <span class="cut">{ t.state_of(row, &clock) }</span> }
                        if let Some((label, others)) = row.labels.split_first() {
                            <bdi class="inbox-tag cut" title={row.labels.join(", ")}>{ label }</bdi>
                            if !others.is_empty() { <span class="num" title={others.join(", ")}>{ format!("+{}", others.len()) }</span> }
                        }
                        <span class="cut"><span class="visually-hidden">{ row.network.name() }{ " " }</span>{ t.kind(row.kind) }</span>
                    </span>
                    if let Some(assignee) = assignee {
                        <span class="inbox-assignee" role="img" aria-label={t.assigned_to(&assignee)} title={t.assigned_to(&assignee)}><Avatar name={assignee.clone()} /></span>
                    }
                </span>
            </button>
        </div>
    }
}

pub fn category(category: Category, texts: &Texts) -> Html {
    html! { if category != Category::Other { <span class={classes!("inbox-tag", category.wire())}>{ texts.sorting.category(category) }</span> } }
}

#[hook]
pub fn use_member_name(person: Option<PersonId>) -> Option<String> {
    let team = use_open_team();
    let members = &team.as_deref()?.as_ref()?.members;
    members.iter().find(|member| Some(member.person) == person).map(|member| member.name.clone())
}

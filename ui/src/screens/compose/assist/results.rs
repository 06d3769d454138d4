//! Checked suggestions as word differences, and accepting them.

use std::rc::Rc;

use contract::assistant::{Suggestion, Suggestions, Task};
use domain::post::Draft;
use domain::text::difference::{self, Mark, Piece};
use yew::prelude::*;

use super::super::desk::{Sheet, use_sheet};
use super::super::edit::Edit;
use super::apply::Asked;
use super::marks::marked;
use super::{ACCEPT, Subject};
use crate::components::{Button, Icon, Look, Switch};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::screens::assistant::{is_usable, verdict};
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub subject: Subject,
    pub asked: Asked,
    pub result: Rc<Suggestions>,
    pub onfinished: Callback<()>,
}

fn draft(sheet: &Sheet) -> Rc<Draft> {
    Rc::new(sheet.pipeline().draft().clone())
}

#[component]
pub fn Results(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.assistant;
    let Props { subject, asked, result, .. } = props;
    let task = asked.request.task;
    let seen = use_sheet(&subject.sheet, draft);
    let current = asked.current(&seen);
    // a new text or a translation shares no words with what stands there
    let shows_changes = use_state_eq(|| !matches!(task, Task::Draft | Task::Translate | Task::Review));
    let on_changes = {
        let shows_changes = shows_changes.setter();
        Callback::from(move |on| shows_changes.set(on))
    };
    // variants are accepted one by one
    let accepted = use_state_eq(Vec::<usize>::new);
    let accept = {
        let (subject, asked, result, accepted, onfinished) =
            (subject.clone(), asked.clone(), result.clone(), accepted.clone(), props.onfinished.clone());
        Callback::from(move |places: Vec<usize>| {
            let (now, chosen) =
                (draft(&subject.sheet), places.iter().filter_map(|place| result.suggestions.get(*place)));
            let changes: Vec<_> =
                chosen.flat_map(|suggestion| asked.changes(&now, &subject.accounts, suggestion)).collect();
            if changes.is_empty() {
                return toaster.complain(t.does_not_fit());
            }
            subject.hands.edit.emit(Edit::Suggested { model: result.model.clone(), changes });
            let all = [(*accepted).clone(), places].concat();
            if task == Task::Variants && all.len() < result.suggestions.len() {
                accepted.set(all)
            } else {
                onfinished.emit(())
            }
        })
    };
    let open = || result.suggestions.iter().enumerate().filter(|(place, _)| !accepted.contains(place));
    let passed = open().filter(|(_, suggestion)| suggestion.ok && task != Task::Review).map(|(place, _)| place);
    let by_key: Vec<usize> = passed.take(if task == Task::Variants { usize::MAX } else { 1 }).collect();
    let accept_by_key = {
        let by_key = by_key.clone();
        accept.reform(move |()| by_key.clone())
    };
    use_commands(
        (!by_key.is_empty())
            .then(|| Bound { cmd: Cmd::Own(&ACCEPT), run: accept_by_key.clone(), title: None })
            .into_iter()
            .collect(),
    );
    let card = |(place, suggestion): (usize, &Suggestion)| {
        let label = match suggestion.network {
            Some(network) => network.name().to_owned(),
            None if result.suggestions.len() > 1 => format!("{} {}", t.suggestion(), place + 1),
            None => t.suggestion().to_owned(),
        };
        let text = asked.proposed(suggestion);
        let pieces =
            if *shows_changes { word_difference(&current, &text) } else { vec![Piece { mark: Mark::Same, text }] };
        let (onclick, keys) =
            (accept.reform(move |_: MouseEvent| vec![place]), (by_key == [place]).then_some(Cmd::Own(&ACCEPT)));
        html! {
            <li class={classes!("card", "stack", "assistant-card", suggestion.ok.then_some("passed"))}>
                if is_usable(suggestion) {
                    <dl class="changes"><div><dt>{ label }</dt><dd dir="auto">{ marked(&pieces, &suggestion.warnings) }</dd></div></dl>
                }
                { verdict(suggestion, texts) }
                if is_usable(suggestion) && task != Task::Review {
                    <div>
                        if suggestion.ok {
                            <Button look={Look::Go} icon={Icon::Check} {keys} {onclick}>{ t.accept() }</Button>
                        } else {
                            <Button look={Look::Quiet} {onclick}>{ t.use_anyway() }</Button>
                        }
                    </div>
                }
            </li>
        }
    };
    html! {
        <>
            if current != asked.original { <p class="sm muted">{ t.edited_since() }</p> }
            if task != Task::Review && !current.is_empty() && result.suggestions.iter().any(is_usable) {
                <Switch id="assistant-changes" label={t.show_changes()} on={*shows_changes} onchange={on_changes} />
            }
            <ul id="assistant-results" class="stack">{ for open().map(card) }</ul>
            if by_key.len() > 1 {
                <div><Button look={Look::Go} keys={Cmd::Own(&ACCEPT)} onclick={accept_by_key.reform(|_: MouseEvent| ())}>{ t.accept_all() }</Button></div>
            }
        </>
    }
}

/// Changes that only a space separates are joined, so that a rewritten sentence reads as one removal and one insertion.
fn word_difference(old: &str, new: &str) -> Vec<Piece> {
    let (mut joined, mut removed, mut added) = (Vec::new(), String::new(), String::new());
    let end = Piece { mark: Mark::Same, text: String::new() };
    for piece in difference::words(old, new).into_iter().chain([end]) {
        match piece.mark {
            Mark::Removed => removed.push_str(&piece.text),
            Mark::Added => added.push_str(&piece.text),
            Mark::Same if piece.text == " " && !(removed.is_empty() && added.is_empty()) => {
                removed.push(' ');
                added.push(' ');
            }
            Mark::Same => {
                joined.push(Piece { mark: Mark::Removed, text: std::mem::take(&mut removed) });
                joined.push(Piece { mark: Mark::Added, text: std::mem::take(&mut added) });
                joined.push(piece);
            }
        }
    }
    joined.retain(|piece| !piece.text.is_empty());
    joined
}

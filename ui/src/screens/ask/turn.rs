//! A question, what the model read for it, and its answer.

use std::rc::Rc;

use contract::ask::{ChatTurn, ToolUse};
use yew::prelude::*;

use super::proposal::ProposalCard;
use crate::components::{Notice, NoticeTone};
use crate::i18n::{AskTexts, use_texts};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub chat: Rc<Vec<ChatTurn>>,
    pub index: usize,
}

#[component]
pub fn Turn(props: &Props) -> Html {
    let t = use_texts().ask;
    let Some(turn) = props.chat.get(props.index) else { return Html::default() };
    let proposals = turn
        .proposals
        .iter()
        .map(|proposal| html! { <ProposalCard key={proposal.id.clone()} proposal={proposal.clone()} /> });
    html! {
        <div class="stack ask-turn">
            <p class="ask-question" dir="auto">{ &turn.question }</p>
            if turn.model.is_empty() {
                <p class="sm muted">{ t.sample() }</p>
            } else if !turn.read.is_empty() {
                <ul class="ask-read sm muted" aria-label={t.what_it_read()}>{ for turn.read.iter().map(|used| tool_use(used, t)) }</ul>
            } else if turn.proposals.is_empty() {
                <p class="sm muted">{ t.used_no_tools() }</p>
            }
            // models write Markdown's bold even when told not to
            <p class="assistant-text ask-answer" dir="auto">{ turn.answer.replace("**", "") }</p>
            if !turn.answer.starts_with(&turn.outcome) { <p class="sm muted ask-outcome">{ &turn.outcome }</p> }
            if turn.left_out > 0 { <Notice>{ t.left_out(turn.left_out) }</Notice> }
            if turn.removed_numbers > 0 { <Notice tone={NoticeTone::Warn}>{ t.removed_numbers(turn.removed_numbers) }</Notice> }
            if turn.incomplete { <Notice tone={NoticeTone::Warn}>{ t.incomplete() }</Notice> }
            if !turn.hidden_personas.is_empty() { <p class="sm muted">{ t.hidden_personas(turn.hidden_personas.len()) }</p> }
            if !turn.proposals.is_empty() { <ul class="stack" aria-label={t.proposals()}>{ for proposals }</ul> }
        </div>
    }
}

fn tool_use(used: &ToolUse, t: AskTexts) -> Html {
    let name = used.tool.map_or(t.unknown_tool(), |tool| t.tool(tool));
    html! {
        <li>
            <details>
                <summary>
                    { if used.ok { t.read(name) } else { t.not_done(name) } }
                    if !used.subject.is_empty() { { " · " }<bdi>{ &used.subject }</bdi> }
                </summary>
                <pre class="assistant-prompt">{ &used.result }</pre>
            </details>
        </li>
    }
}

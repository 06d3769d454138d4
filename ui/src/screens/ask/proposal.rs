//! A proposed change, with the buttons that accept, dismiss and undo it.

use contract::accounts::ListAccounts;
use contract::ask::{AcceptProposal, DismissProposal, Proposal, ProposalState, ProposedChange};
use contract::image_cards::PreviewCard;
use contract::personas::ListPersonas;
use yew::prelude::*;

use crate::backend::{call, use_action, use_query, use_query_if};
use crate::components::{Button, Icon, Look, NetworkIcon, Notice, NoticeTone, To};
use crate::frame::context::use_frame;
use crate::frame::persona::name_of;
use crate::route::Route;
use crate::screens::assistant::failure;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub proposal: Proposal,
}

#[component]
pub fn ProposalCard(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, Proposal { id, state, change, undo }) = (texts.ask, &props.proposal);
    let (work, error) = (use_action(), use_state_eq(|| None));
    let accept = |schedule: bool| {
        let (command, work, error) = (AcceptProposal { proposal: id.clone(), schedule }, work.clone(), error.setter());
        move |_: MouseEvent| {
            let (command, error) = (command.clone(), error.clone());
            work.spawn(async move {
                error.set(call(command).await.map_or_else(Some, |accepted| accepted.not_scheduled));
            });
        }
    };
    let dismiss = {
        let (toaster, proposal) = (toaster.clone(), id.clone());
        move |_: MouseEvent| toaster.run_quietly(DismissProposal { proposal: proposal.clone() })
    };
    let (title, action, post) = match change {
        ProposedChange::Draft { post, .. } | ProposedChange::DraftWithCard { post, .. } => {
            (t.new_draft(), t.accept_draft(), *post)
        }
        ProposedChange::Move { post, .. } => (t.move_post(), t.accept(), Some(*post)),
        ProposedChange::Idea { .. } => (t.new_idea(), t.accept(), None),
        ProposedChange::Week { .. } => (t.plan_week(), t.accept(), None),
    };
    let status = match state {
        ProposalState::Open => t.proposed(),
        ProposalState::Accepted => t.accepted(),
        ProposalState::Dismissed => t.dismissed(),
        ProposalState::Undone => t.undone(),
    };
    let (is_open, is_accepted) = (*state == ProposalState::Open, *state == ProposalState::Accepted);
    // the keys keep a second press of Enter off the button that takes the first one's place
    let buttons = if is_accepted {
        html! {
            <div key="accepted" class="row wrap">
                if let Some(undo) = *undo { <Button icon={Icon::Undo} onclick={move |_: MouseEvent| toaster.undo(undo)}>{ texts.frame.undo() }</Button> }
                if let Some(post) = post { <To route={Route::Post { post }} class="btn quiet">{ t.open_post() }</To> }
                if matches!(change, ProposedChange::Week { .. }) { <To route={Route::Calendar} class="btn quiet">{ t.open_calendar() }</To> }
            </div>
        }
    } else {
        html! {
            <div key="open" class="row wrap">
                <Button look={if is_open { Look::Go } else { Look::Plain }} busy={work.is_busy()} onclick={accept(false)}>{ action }</Button>
                if change.schedulable_at().is_some() { <Button busy={work.is_busy()} onclick={accept(true)}>{ texts.assistant.schedule() }</Button> }
                if is_open { <Button look={Look::Quiet} onclick={dismiss}>{ t.dismiss() }</Button> }
            </div>
        }
    };
    html! {
        <li class="card stack assistant-card ask-proposal" tabindex="-1">
            <div class="row">
                <h3 class="grow">{ title }</h3>
                <span class={classes!("sm", if is_accepted { "assistant-passed" } else { "muted" })}>{ status }</span>
            </div>
            <Details change={change.clone()} />
            { buttons }
            if let Some(error) = &*error { { failure(error, texts) } }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct DetailsProps {
    change: ProposedChange,
}

#[component]
fn Details(props: &DetailsProps) -> Html {
    let (texts, clock, _) = use_frame();
    let (t, known) = (texts.ask, use_query(ListAccounts {}).data);
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let author = |persona| html! { if personas.len() > 1 { <strong><bdi>{ name_of(persona, &personas, texts).to_owned() }</bdi></strong> } };
    let paragraph =
        |text: &str| html! { if !text.is_empty() { <p class="assistant-text" dir="auto">{ text.to_owned() }</p> } };
    let (card, time) = match &props.change {
        ProposedChange::DraftWithCard { draft, card, .. } => {
            (Some(PreviewCard { persona: draft.persona, slide: card.clone(), ..PreviewCard::default() }), None)
        }
        ProposedChange::Draft { time, .. } => (None, time.as_ref()),
        _ => (None, None),
    };
    let card = use_query_if(card).data;
    match &props.change {
        ProposedChange::Draft { draft, problems, contradicts, .. }
        | ProposedChange::DraftWithCard { draft, problems, contradicts, .. } => {
            let warnings = card.iter().flat_map(|card| &card.warnings).map(|warning| texts.cards.warning(warning, &[]));
            let accounts = known.iter().flat_map(|views| views.iter()).map(|view| &view.account);
            let accounts = accounts.filter(|account| draft.content_for(account.id).is_some());
            let conflicts = contradicts.iter().map(|passage| t.contradicts(&passage.title, &passage.text));
            let problems: Vec<String> = problems
                .iter()
                .map(|problem| texts.assistant.problem(problem))
                .chain(conflicts)
                .chain(warnings)
                .collect();
            html! {
                <>
                    { for draft.base.parts.iter().map(|part| paragraph(&part.text)) }
                    if let Some(card) = &card { <img class="ask-card" src={card.image.clone()} alt={card.alt.clone()} /> }
                    <p class="ask-accounts sm muted">
                        if draft.persona.is_some() { { author(draft.persona) } }
                        { for accounts.map(|account| html! { <span title={account.network.name().to_owned()}><NetworkIcon network={account.network} /><bdi>{ account.full_handle() }</bdi></span> }) }
                    </p>
                    if let Some(time) = time { <p class="sm muted">{ t.suggested_time(&clock.full(time.at)) }</p> }
                    if !problems.is_empty() {
                        <Notice tone={NoticeTone::Warn}>
                            <ul class="assistant-problems">{ for problems.iter().map(|problem| html! { <li><bdi>{ problem }</bdi></li> }) }</ul>
                        </Notice>
                    }
                </>
            }
        }
        ProposedChange::Move { title, from, to, .. } => {
            html! { <>{ paragraph(title) }<p class="sm">{ t.times(&clock.full(*from), &clock.full(to.at)) }</p></> }
        }
        ProposedChange::Week { persona, from } => {
            let day = |from| t.week_from(&texts.time.long_day_in_sentence(from, clock.today()));
            html! { <p class="stack">{ author(Some(*persona)) }{ from.map_or_else(|| t.week_now().to_owned(), day) }</p> }
        }
        ProposedChange::Idea { text, .. } => {
            html! { <>{ paragraph(&text.title) }{ paragraph(&text.note) }{ paragraph(&text.link) }{ paragraph(&text.tags.join(", ")) }</> }
        }
    }
}

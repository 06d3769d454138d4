//! An example in the chat, whose proposals can be accepted without a model.

use contract::ApiError;
use contract::ask::{ChatTurn, Proposal, ProposalState, ProposedChange};
use contract::program::Language;
use domain::post::{Content, Draft, Target};
use domain::{Key, Record, Reject};
use engine_agents::ask::chat;
use engine_core::engine::Engine;

use super::personas::Persona;
use super::{Both, pick};

const QUESTION: Both = ["Turn two of my ideas into posts", "Mach aus zwei meiner Ideen Beiträge"];
const ANSWER: Both = [
    "Here are drafts for the coffee corner and the grinder tasting.",
    "Hier sind Entwürfe zur Kaffeeecke und zum Mühlenvergleich.",
];
const DRAFTS: [Both; 2] = [
    [
        "Show us your coffee corner. We’ll share the best three, and each gets a bag.",
        "Zeigt uns eure Kaffeeecke. Die drei schönsten teilen wir, und als Dank gibt es einen Beutel.",
    ],
    [
        "Can you taste an expensive grinder? Three regulars are about to find out, blind. Place your bets.",
        "Schmeckt man eine teure Mühle? Drei Stammgäste probieren es blind aus. Was tippt ihr?",
    ],
];

pub(super) async fn fill(engine: &Engine, language: Language) -> Result<(), ApiError> {
    let Record::Persona(persona) = engine.record(Key::Persona(Persona::Shop.id())).await? else {
        return Err(Reject::NotFound.into());
    };
    let (question, answer) = (pick(language, QUESTION).to_owned(), pick(language, ANSWER).to_owned());
    let mut turn = ChatTurn { at: engine.now(), question, answer, ..ChatTurn::default() };
    for text in DRAFTS {
        let draft = Box::new(Draft {
            persona: Some(persona.id),
            base: Content::text(pick(language, text).to_owned()),
            targets: persona.text.accounts.iter().map(|account| Target { account: *account, variant: None }).collect(),
            ..Draft::default()
        });
        let change =
            ProposedChange::Draft { draft, time: None, problems: Vec::new(), contradicts: Vec::new(), post: None };
        turn.proposals.push(Proposal {
            id: engine.fresh_id()?.to_string(),
            state: ProposalState::Open,
            change,
            undo: None,
        });
    }
    chat::append(engine, turn).await
}

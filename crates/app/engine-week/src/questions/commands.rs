//! Listing, answering, skipping, copying and pasting.

use contract::ApiError;
use contract::program::Saved;
use contract::questions::{
    Answer, AnswerQuestion, CopyQuestions, ImportAnswers, ListQuestions, Questions, SkipQuestion,
};
use domain::Reject;
use domain::document::{FieldError, Problem, field};
use engine_assistant::ai::bad_request;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{bad_field, storage};
use tokio::sync::Mutex;

use super::reply_lines::Ours;
use super::{Interview, PER_WEEK, answer, reply};

const MORE_MAX: usize = ListQuestions::MORE_MAX as usize;
const ID_MAX: usize = 500;

/// Held while answers are saved, so that a repeated request finds the first one's result.
#[derive(Debug, Default)]
struct Answering(Mutex<()>);

fn refusal(error: FieldError) -> ApiError {
    Reject::Field { error }.into()
}

#[handler]
async fn list_questions(call: &Call, command: ListQuestions) -> Result<Questions, ApiError> {
    if command.more > ListQuestions::MORE_MAX {
        return Err(refusal(FieldError::new("more", Problem::TooMany { limit: MORE_MAX })));
    }
    let (interview, mut listed) = (Interview::read(call, command.persona).await?, Questions::default());
    listed.questions = if command.introduction {
        interview.introduction.iter().filter(|one| !interview.is_closed(one)).cloned().collect()
    } else {
        interview.open(command.more.into())
    };
    listed.answered = interview.answered();
    listed.message = interview.bank.message(&interview.business, &listed.questions);
    Ok(listed)
}

#[handler]
async fn answer_question(call: &Call, command: AnswerQuestion) -> Result<Answer, ApiError> {
    let text = field::required("text", &command.text, AnswerQuestion::TEXT_MAX).map_err(refusal)?;
    let _alone = call.engine.state::<Answering>().0.lock().await;
    let interview = Interview::read(call, command.persona).await?;
    let found = answer::read(interview.find(&command.question)?, &text);
    let found = found.ok_or_else(|| bad_request(call.engine.texts().questions.no_answer()))?;
    interview.save(call, found).await
}

#[handler]
async fn skip_question(call: &Call, command: SkipQuestion) -> Result<Saved, ApiError> {
    let interview = Interview::read(call, command.persona).await?;
    let (question, now) = (interview.find(&command.question)?, call.engine.now());
    if interview.has_answer(question) {
        return Err(bad_request(call.engine.texts().questions.already_answered()));
    }
    Ok(Saved {
        undo: interview.record(call, question, |asked| (asked.closed_at, asked.answer) = (Some(now), None)).await?,
    })
}

#[handler]
async fn copy_questions(call: &Call, command: CopyQuestions) -> Result<String, ApiError> {
    let ids = field::list("questions", &command.questions, PER_WEEK + MORE_MAX, ID_MAX).map_err(refusal)?;
    let (interview, now) = (Interview::read(call, command.persona).await?, call.engine.now());
    let named = ids.iter().map(|id| interview.find(id).cloned()).collect::<Result<Vec<_>, _>>()?;
    let questions = if named.is_empty() { interview.open(0) } else { named };
    for (question, number) in questions.iter().zip(1..) {
        interview.record(call, question, |asked| asked.copied = Some((now, number))).await?;
    }
    Ok(interview.bank.message(&interview.business, &questions))
}

/// The new answers in a pasted text, and its other lines.
async fn read_pasted(
    call: &Call,
    interview: &Interview,
    command: &ImportAnswers,
) -> Result<(Vec<Answer>, Vec<String>), ApiError> {
    let t = call.engine.texts().questions;
    if command.text.trim().chars().count() > ImportAnswers::TEXT_MAX {
        return Err(bad_field("text", t.too_long(ImportAnswers::TEXT_MAX)));
    }
    let text = field::required("text", &command.text, ImportAnswers::TEXT_MAX).map_err(refusal)?;
    let mut others = call.engine.store.personas().await.map_err(storage)?;
    others.retain(|other| other.id != interview.persona && !other.deleted);
    let ours = Ours {
        questions: interview.known().cloned().collect(),
        business: interview.business.clone(),
        other_businesses: others.into_iter().map(|other| other.text.name).collect(),
    };
    let numbered = interview.numbered();
    let reading = blocking(move || reply::read(&text, &ours, &numbered)).await?;
    if let Some(name) = reading.other_business {
        return Err(bad_field("text", t.other_business(&name)));
    }
    let mut answers = Vec::new();
    let mut left_over = Vec::new();
    for (question, text) in reading.answers {
        match answer::read(&question, &text) {
            // a thread also quotes the answers of earlier weeks
            Some(one) if command.preview && interview.has_answer(&question) && interview.is_saved(&one) => {}
            Some(one) if interview.is_saved(&one) || !interview.has_answer(&question) => answers.push(one),
            _ => left_over.extend(text.lines().map(str::to_owned)),
        }
    }
    left_over.extend(reading.left_over);
    Ok((answers, left_over))
}

#[handler]
async fn import_answers(call: &Call, command: ImportAnswers) -> Result<Vec<Answer>, ApiError> {
    let _alone = call.engine.state::<Answering>().0.lock().await;
    let interview = Interview::read(call, command.persona).await?;
    let (mut answers, left_over) = read_pasted(call, &interview, &command).await?;
    let last = answers.last_mut().ok_or_else(|| bad_request(call.engine.texts().questions.none_found()))?;
    last.left_over = left_over;
    if command.preview {
        return Ok(answers);
    }
    for one in &answers {
        field::text("answer", &one.text, AnswerQuestion::TEXT_MAX).map_err(refusal)?;
    }
    let mut saved = Vec::new();
    for one in answers {
        saved.push(interview.save(call, one).await?);
    }
    Ok(saved)
}

//! Step 1: reads a pasted answer, and what its code says it is for.

use assistant::shortened;
use assistant::week::code::{PlanCode, short_id};
use assistant::week::looks::Remarks;
use assistant::week::span::Span;
use assistant::week::{Plan, Unreadable, pasted};
use contract::ApiError;
use contract::week_brief::ImportWeekPlan;
use domain::id::PersonaId;
use domain::post::Draft;
use engine_assistant::ai::bad_request;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use jiff::civil::Date;
use jiff::{Timestamp, ToSpan as _};

use super::Asked;
use crate::planner::slots;
use crate::planner::stored::Entry;

/// For a writer that doesn't say what it is called.
const UNKNOWN_WRITER: &str = "chat";

pub(in crate::planner) struct Answer {
    pub plan: Plan,
    /// The name that its drafts record.
    pub writer: String,
    /// From its code, or else from its earliest post.
    pub first_day: Option<Date>,
    /// Only if it was copied from one of this persona's briefs.
    code: Option<PlanCode>,
    /// Only if it comes from the connected writer.
    pub asked: Option<Asked>,
}

/// `model` is the user's name for the writer, and may be empty.
#[boxed::boxed]
pub(in crate::planner) async fn parse(
    engine: &Engine,
    persona: PersonaId,
    text: String,
    model: &str,
) -> Result<Answer, ApiError> {
    if text.chars().nth(ImportWeekPlan::TEXT_MAX).is_some() {
        return Err(refusal(engine, Unreadable::TooLarge));
    }
    let today = engine.time_zone().to_datetime(engine.now()).date();
    let read = blocking(move || pasted::read_near(&text, Some(today))).await?;
    let (plan, code) = read.map_err(|why| refusal(engine, why))?;

    let own = short_id(persona);
    let day_of_code = match &code {
        Some(PlanCode { persona: Some(named), .. }) if *named != own => return Err(for_other_persona(engine)),
        Some(PlanCode { persona: Some(_), first_day, .. }) => *first_day,
        _ => None,
    };
    let writer = [model.trim(), plan.writer.trim()].into_iter().find(|name| !name.is_empty());
    Ok(Answer {
        writer: shortened(writer.unwrap_or(UNKNOWN_WRITER), Draft::MODEL_MAX),
        first_day: day_of_code.or_else(|| plan.posts.iter().filter_map(|post| post.day).min()),
        code: code.filter(|code| code.is_copied_from(&own)),
        plan,
        asked: None,
    })
}

impl Answer {
    /// The connected writer's answer to the brief with this `code`, before any of it has arrived.
    pub fn awaited(code: &str, writer: &str, asked: Asked) -> Self {
        let code = PlanCode::parse(code);
        Self {
            plan: Plan::default(),
            writer: shortened(writer, Draft::MODEL_MAX),
            first_day: code.first_day,
            code: Some(code),
            asked: Some(asked),
        }
    }

    /// Drops the posts whose drafts somebody has touched since an earlier round stored them.
    pub fn leave_touched(&mut self, history: &[Entry]) {
        if let Some(asked) = &mut self.asked {
            asked.leave_touched(history, &mut self.plan.posts);
        }
    }

    pub fn code(&self) -> Option<&str> {
        self.code.as_ref().map(|code| code.text.as_str())
    }

    /// The short id of the long piece that it is about.
    pub fn piece(&self) -> Option<&str> {
        self.code.as_ref()?.piece.as_deref()
    }

    /// The weeks of a pasted answer's plan, if it has several. The connected writer's answer is only for its own week.
    pub fn span(&self) -> Option<Span> {
        self.code.as_ref()?.span.filter(|_| self.asked.is_none())
    }

    pub fn remarks(&self) -> Remarks {
        Remarks::of(&self.plan)
    }

    /// The day before its week, since a queue's day may begin before this computer's. A piece has no week.
    pub fn eve(&self) -> Option<Date> {
        let first = self.span().map(|span| span.first).or(self.first_day);
        first.filter(|_| self.piece().is_none()).map(|day| day.saturating_sub(1.day()))
    }

    /// Where the search for slots starts: on its eve, or now if its week is over or too far ahead.
    pub fn start(&self, engine: &Engine) -> Result<Timestamp, ApiError> {
        if let Some(asked) = &self.asked {
            return Ok(asked.days.start);
        }
        Ok(slots::week(engine, self.eve()).or_else(|_| slots::week(engine, None))?.start)
    }
}

pub(in crate::planner) fn for_other_persona(engine: &Engine) -> ApiError {
    bad_request(engine.texts().week_plan.answer_other_persona())
}

fn refusal(engine: &Engine, why: Unreadable) -> ApiError {
    let t = engine.texts().week_plan;
    bad_request(match why {
        Unreadable::IsBrief => t.answer_is_brief(),
        Unreadable::CutOff => t.answer_cut_off(),
        Unreadable::TooLarge => t.answer_too_large(),
        _ => t.answer_no_plan(),
    })
}

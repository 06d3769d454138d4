//! The words that this screen's parts share: levels, outcomes and trouble.

use domain::automation::Outcome;
use yew::prelude::*;

use crate::i18n::AutomationsTexts;

pub fn outcome(t: AutomationsTexts, outcome: Outcome) -> Html {
    let (class, words) = match outcome {
        Outcome::Waiting => ("held", t.outcome_waiting()),
        Outcome::Done => ("published", t.outcome_done()),
        Outcome::Idea => ("published", t.outcome_idea()),
        Outcome::Drafted => ("draft", t.outcome_drafted()),
        Outcome::Prepared => ("in_review", t.outcome_prepared()),
        Outcome::Scheduled => ("scheduled", t.outcome_scheduled()),
        Outcome::Skipped => ("draft", t.outcome_skipped()),
        Outcome::Stopped => ("missed", t.outcome_stopped()),
        Outcome::Failed => ("failed", t.outcome_failed()),
    };
    html! { <span class={classes!("st", class)}>{ words }</span> }
}

//! Says that the writer failed or was stopped, what is kept, and how to get the missing posts.

use contract::ApiError;
use contract::models::ModelFault;
use contract::week_plan::PlanRun;
use domain::id::PersonaId;
use yew::prelude::*;

use crate::components::{Button, Icon, Notice};
use crate::i18n::use_texts;
use crate::screens::assistant::{Purpose, WriterFailure};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub error: ApiError,
    /// The run that ended with it.
    pub run: Option<PlanRun>,
    pub onretry: Callback<()>,
    /// Goes on by copy and paste, where that is allowed.
    pub oncopy: Option<Callback<()>>,
}

#[component]
pub fn Stopped(props: &Props) -> Html {
    let texts = use_texts();
    let t = texts.unwritten_week;
    let Props { persona, error, run, onretry, oncopy } = props;
    let unfinished = run.as_ref().filter(|run| run.step.is_some() && 0 < run.done && run.done < run.total);
    let report = match (error.model, unfinished) {
        (Some(ModelFault::Cancelled), Some(run)) => {
            let actions = html! {
                <>
                    <Button id="plan-write-missing" icon={Icon::Sparkle} onclick={onretry.reform(|_: MouseEvent| ())}>{ t.write_missing(run.total - run.done) }</Button>
                    if let Some(oncopy) = oncopy {
                        <Button id="writer-copy" icon={Icon::Copy} onclick={oncopy.reform(|_: MouseEvent| ())}>{ texts.model_setup.copy_for_chat() }</Button>
                    }
                </>
            };
            html! { <Notice {actions}>{ t.stopped_after(run.done, run.total) }</Notice> }
        }
        // stopping the writer, or having none, is no failure
        (Some(ModelFault::Cancelled | ModelFault::NotChosen), _) => return Html::default(),
        _ => html! {
            <>
                if let Some(run) = unfinished { <p>{ t.stopped_after(run.done, run.total) }{ " " }{ t.retry_writes_missing() }</p> }
                <WriterFailure error={error.clone()} persona={Some(*persona)} purpose={Purpose::Week} retry_id="plan-write-missing"
                    onretry={onretry.clone()} oncopy={oncopy.clone()} />
            </>
        },
    };
    html! { <div id="plan-stopped" class="stack">{ report }</div> }
}

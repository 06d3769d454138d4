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
    /// The posts are shown, and not the unwritten week with its own button.
    pub has_posts: bool,
    pub onretry: Callback<()>,
    /// Goes on by copy and paste, where that is allowed.
    pub oncopy: Option<Callback<()>>,
}

#[component]
pub fn Stopped(props: &Props) -> Html {
    let texts = use_texts();
    let t = texts.unwritten_week;
    let Props { persona, error, run, has_posts, onretry, oncopy } = props;
    let counted = run.as_ref().filter(|run| run.total > 0);
    let missing = counted.filter(|run| *has_posts && run.step.is_some() && run.done < run.total);
    let missing = missing.map(|run| run.total - run.done);
    let report = match error.model {
        // a run that is stopped at once hasn't counted the free times yet
        Some(ModelFault::Cancelled) if missing.is_some() || (*has_posts && counted.is_none()) => {
            let label = missing.map_or_else(|| t.write_rest().to_owned(), |count| t.write_missing(count));
            let said = missing.map_or_else(|| t.stopped_early().to_owned(), |count| t.stopped(count));
            let actions = html! {
                <>
                    <Button id="plan-write-missing" icon={Icon::Sparkle} onclick={onretry.reform(|_: MouseEvent| ())}>{ label }</Button>
                    if let Some(oncopy) = oncopy {
                        <Button id="writer-copy" icon={Icon::Copy} onclick={oncopy.reform(|_: MouseEvent| ())}>{ texts.model_setup.copy_for_chat() }</Button>
                    }
                </>
            };
            html! { <Notice {actions}>{ said }</Notice> }
        }
        // stopping the writer, or having none, is no failure
        Some(ModelFault::Cancelled | ModelFault::NotChosen) => return Html::default(),
        _ => html! {
            <>
                if let Some(count) = missing { <p>{ t.stopped(count) }{ " " }{ t.retry_writes_missing() }</p> }
                <WriterFailure error={error.clone()} persona={Some(*persona)} purpose={Purpose::Week} retry_id="plan-write-missing"
                    onretry={onretry.clone()} oncopy={oncopy.clone()} />
            </>
        },
    };
    html! { <div id="plan-stopped" class="stack">{ report }</div> }
}

//! "Test connection": what works on an account, and what to do about the rest.

use std::rc::Rc;

use contract::ApiError;
use contract::connection_check::{CheckConnection, ConnectionCheck, Finding, Status, Topic};
use domain::id::AccountId;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::components::{Button, ErrorPanel, Glyph, Icon};
use crate::i18n::{ConnectionCheckTexts, use_texts};

#[derive(Properties, PartialEq)]
pub struct ConnectionFindingsProps {
    pub account: AccountId,
    /// Further buttons, such as one that closes this.
    #[prop_or_default]
    pub children: Html,
}

/// Runs the test when it appears. It isn't a query, because each run uses the network's quota.
#[component]
pub fn ConnectionFindings(props: &ConnectionFindingsProps) -> Html {
    let t = use_texts().connection_check;
    let result = use_state(|| None::<Result<ConnectionCheck, Rc<ApiError>>>);
    let run = use_callback((props.account, result.setter()), |(), (account, result)| {
        let (account, result) = (*account, result.clone());
        result.set(None);
        spawn_local(async move { result.set(Some(call(CheckConnection { account }).await.map_err(Rc::new))) });
    });
    use_effect_with(props.account, {
        let run = run.clone();
        move |_| run.emit(())
    });
    let (summary, body) = match &*result {
        None => (t.testing(), Html::default()),
        Some(Err(error)) => (t.title(), html! { <ErrorPanel error={error.clone()} retry={run.clone()} /> }),
        Some(Ok(check)) => {
            let summary = match check.status {
                Status::Ok => t.summary_ok(),
                Status::Warning => t.summary_warning(),
                Status::Failed => t.summary_failed(),
                Status::Unknown => t.summary_unknown(),
            };
            (summary, html! { <ul>{ for check.findings.iter().map(|finding| row(finding, t)) }</ul> })
        }
    };
    html! {
        <div class="connection-check" role="group" aria-label={t.title()}>
            <div class="connection-summary">
                <p class="grow" role="status">{ summary }</p>
                if !matches!(*result, Some(Err(_))) {
                    <Button busy={result.is_none()} onclick={run.reform(|_: MouseEvent| ())}>{ t.again() }</Button>
                }
                { props.children.clone() }
            </div>
            { body }
        </div>
    }
}

fn row(finding: &Finding, t: ConnectionCheckTexts) -> Html {
    let topic = match finding.topic {
        Topic::Token => t.token(),
        Topic::Permissions => t.permissions(),
        Topic::AppMode => t.app_mode(),
        Topic::Quota => t.quota(),
        Topic::Media => t.media(),
    };
    let (status, icon, label) = match finding.status {
        Status::Ok => ("ok", Icon::Check, t.ok()),
        Status::Warning => ("warning", Icon::Warning, t.warning()),
        Status::Failed => ("failed", Icon::Cross, t.failed()),
        Status::Unknown => ("unknown", Icon::Question, t.unknown()),
    };
    html! {
        <li data-status={status}>
            <span role="img" aria-label={label} title={label}><Glyph {icon} /></span>
            <b>{ topic }</b>
            <p>
                { finding.message.clone() }
                if let Some(detail) = &finding.detail { <samp>{ detail.clone() }</samp> }
            </p>
        </li>
    }
}

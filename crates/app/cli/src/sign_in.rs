use std::io::Write;

use contract::accounts::{ChooseAccounts, ComeBack, ConnectFlow, ConnectProgress, ConnectState, StartConnect};
use contract::automatic_publishing::StartServiceSignIn;
use contract::network::PasteCallback;
use contract::plugin_accounts::ConnectPlugin;
use contract::teams::{StartTeamSignIn, TeamSignIn, TeamSignInProgress};
use contract::vault::Secret;
use contract::writers::{StartWriterSignIn, WriterSignIn, WriterSignInProgress};
use contract::{ApiError, Event};
use domain::network::app::expects_paste;
use engine::Host;
use serde_json::json;

/// Begins a sign-in in the browser and stays until it ends, because the way back leads to this process. Prints where the browser was
/// sent as one line of JSON, for machines where none opens; the reply is how it ended.
///
/// # Errors
/// It could not be begun, or it failed.
pub async fn run(host: &Host, mut request: StartConnect) -> Result<String, ApiError> {
    // a link of the system would go to the program with the window
    request.come_back = Some(ComeBack::Loopback);
    let mut events = host.events();
    let network = request.network;
    let flow: ConnectFlow = host.run(request).await?;
    sent(&flow);
    if expects_paste(network, &flow.url) {
        let url = ask(&json!({ "prompt": "After you approve, paste the URL from the browser's address bar." })).await;
        host.run(PasteCallback { url: Secret(url) }).await?;
    }
    finish(host, flow.flow, &mut events).await
}

/// The same through a plug-in, which may not need the browser.
///
/// # Errors
/// As [`run`].
pub async fn with_plugin(host: &Host, request: ConnectPlugin) -> Result<String, ApiError> {
    let mut events = host.events();
    let begun = host.run(request).await?;
    if let ConnectState::WaitingForBrowser { expires_at } = begun.state {
        sent(&ConnectFlow { flow: begun.flow, url: begun.url, expires_at });
    }
    finish(host, begun.flow, &mut events).await
}

/// The same through a publishing service, which may already have the account.
///
/// # Errors
/// As [`run`].
pub async fn through_service(host: &Host, request: StartServiceSignIn) -> Result<String, ApiError> {
    let mut events = host.events();
    let flow = host.run(request).await?;
    if !flow.url.is_empty() {
        sent(&flow);
    }
    finish(host, flow.flow, &mut events).await
}

async fn finish(
    host: &Host,
    flow: u64,
    events: &mut tokio::sync::broadcast::Receiver<Event>,
) -> Result<String, ApiError> {
    loop {
        match host.run(ConnectProgress { flow }).await? {
            state @ ConnectState::Done { .. } => return Ok(json!(state).to_string()),
            ConnectState::Failed { error } => return Err(error),
            ConnectState::Choosing { choices } => {
                let line =
                    ask(&json!({ "prompt": "Enter the ids to connect, separated by spaces.", "choices": choices }))
                        .await;
                host.run(ChooseAccounts { flow, ids: line.split_whitespace().map(str::to_owned).collect() }).await?;
                continue;
            }
            ConnectState::WaitingForBrowser { .. } | ConnectState::Finishing => {}
        }
        step(events).await;
    }
}

/// The same at a server for teams.
///
/// # Errors
/// As [`run`].
pub async fn at_a_team(host: &Host, mut request: StartTeamSignIn) -> Result<String, ApiError> {
    request.come_back = Some(ComeBack::Loopback);
    let mut events = host.events();
    let flow: ConnectFlow = host.run(request).await?;
    sent(&flow);
    loop {
        match host.run(TeamSignInProgress { flow: flow.flow }).await? {
            state @ TeamSignIn::Done { .. } => return Ok(json!(state).to_string()),
            TeamSignIn::Failed { error } => return Err(error),
            TeamSignIn::WaitingForBrowser { .. } | TeamSignIn::Finishing => {}
        }
        step(&mut events).await;
    }
}

/// The same at ChatGPT or OpenRouter.
///
/// # Errors
/// As [`run`].
pub async fn at_a_writer(host: &Host, request: StartWriterSignIn) -> Result<String, ApiError> {
    let mut events = host.events();
    let flow = host.run(request).await?;
    sent(&flow);
    loop {
        match host.run(WriterSignInProgress { flow: flow.flow }).await? {
            state @ WriterSignIn::Done { .. } => return Ok(json!(state).to_string()),
            WriterSignIn::Failed { error } => return Err(error),
            WriterSignIn::WaitingForBrowser { .. } | WriterSignIn::Finishing => {}
        }
        step(&mut events).await;
    }
}

/// Prints a line of JSON on standard error, and reads a line from standard input.
async fn ask(prompt: &serde_json::Value) -> String {
    let _ = writeln!(std::io::stderr(), "{prompt}");
    let line = tokio::task::spawn_blocking(|| std::io::stdin().lines().next()).await;
    line.ok().flatten().and_then(Result::ok).unwrap_or_default()
}

fn sent(flow: &ConnectFlow) {
    // nobody reading is fine: the browser opened
    let _ = writeln!(std::io::stderr(), "{}", json!(flow));
}

/// Each step is announced; the last one is that the browser did not come back in time.
async fn step(events: &mut tokio::sync::broadcast::Receiver<Event>) {
    let _ = tokio::time::timeout(std::time::Duration::from_secs(5), events.recv()).await;
}

//! `sendoff`: everything that the program with the window does, from the command line.

mod announce;
mod arguments;
mod browser;
mod call;
mod completions;
mod demo;
mod describe;
mod edit;
mod import;
mod input;
mod licences;
mod mcp;
mod media;
mod outcome;
mod phone;
mod plugin;
mod post;
mod publish;
mod reference;
mod repeat;
mod reply;
mod serve;
mod session;
mod sign_in;
mod time;
mod unlock;
mod verify;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::Parser;

use crate::arguments::{Arguments, Task};
use crate::outcome::Outcome;

/// Runs the command line. `arguments` doesn't include the program's name.
pub fn main(arguments: impl Iterator<Item = OsString>) -> ExitCode {
    execute(arguments).into()
}

/// Like [`main`], with the exit code as a number.
pub fn execute(arguments: impl Iterator<Item = OsString>) -> u8 {
    let arguments = std::iter::once("sendoff".into()).chain(arguments).collect();
    background::with_main_stack(|| start(arguments))
        .unwrap_or_else(|error| Outcome::Unusable(format!("Sendoff couldn't start: {error}")).report())
}

fn start(arguments: Vec<OsString>) -> u8 {
    let arguments = Arguments::parse_from(arguments);
    adapters::protect_process();
    adapters::memory::limit_free_heap();
    let runtime = match tokio::runtime::Runtime::new() {
        Ok(runtime) => runtime,
        Err(error) => return Outcome::Unusable(format!("Sendoff couldn't start: {error}")).report(),
    };
    let outcome = runtime.block_on(run(arguments));
    // a keyring that does not answer keeps its thread, which must not keep this process
    runtime.shutdown_background();
    outcome.report()
}

async fn run(arguments: Arguments) -> Outcome {
    let Arguments { profile, ask_passphrase, task } = arguments;
    let place = match adapters::place(profile.as_deref()) {
        Ok(place) => place,
        Err(error) => return Outcome::Usage(error.to_string()),
    };
    match task {
        Task::Post(arguments) => post::run(place, ask_passphrase, arguments).await,
        Task::Media(task) => media::run(place, ask_passphrase, task).await,
        Task::Verify(arguments) => verify::run(place, ask_passphrase, arguments).await,
        Task::Plugin(task) => plugin::run(task).await,
        Task::Commands { markdown: false } => call::list(),
        Task::Commands { markdown: true } => Outcome::Reply(reference::markdown()),
        Task::Describe { command } => describe::run(&command),
        Task::Completions { shell } => completions::run(shell),
        Task::Licences => licences::run(),
        Task::Call { command, request, persona } => {
            call::run(place, ask_passphrase, &command, request.as_deref(), persona.as_deref()).await
        }
        Task::Import(import) => import::run(place, ask_passphrase, import).await,
        Task::Serve(arguments) => serve::run(place, ask_passphrase, arguments).await,
        Task::Mcp { workspace } => mcp::run(place, workspace).await,
        Task::Demo { posts, business } => demo::run(&place, posts, business).await,
    }
}

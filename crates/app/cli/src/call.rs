use contract::accounts::{PreviewAccountRemoval, RemoveAccount, StartConnect};
use contract::automatic_publishing::StartServiceSignIn;
use contract::edits::{EditPublishedPost, RepublishPost};
use contract::library::ReadMedia;
use contract::personas::{FOR_PERSONA, follows_persona};
use contract::phone_page::{OpenPhonePage, OpenPhoneUpload};
use contract::plugin_accounts::ConnectPlugin;
use contract::posts::PublishNow;
use contract::program::OpenSample;
use contract::publishing::DecideJob;
use contract::remote_scheduling::SyncRemoteSchedule;
use contract::replies::{DecideReply, ReplyToConversation};
use contract::reposts::ScheduleRepost;
use contract::teams::{GetTeams, OpenTeam, StartTeamSignIn, SyncNow};
use contract::vault::{CreateVault, RecoverVault, UnlockVault};
use contract::videos::BeginVideo;
use contract::writers::StartWriterSignIn;
use contract::{Access, ApiError, Command, TABLE, Tag};
use engine::ports::Place;
use engine::{Host, read_request};
use serde_json::{Value, json};

use crate::outcome::{Outcome, warn};
use crate::{announce, publish, session, sign_in, unlock};

/// Room for an image of 30 MB as Base64, and more than enough for anything else.
const REQUEST_MAX_MB: u64 = 64;
/// The number of a caller without a window.
pub const CALLER: u64 = 0;

/// Runs one command.
pub async fn run(place: Place, ask: bool, command: &str, request: Option<&str>, persona: Option<&str>) -> Outcome {
    let Some(row) = TABLE.iter().find(|row| row.name == command) else { return no_such_command(command) };
    if persona.is_some() && !follows_persona(command) {
        return Outcome::Usage(format!("--persona has no effect on {command}. Leave it out."));
    }
    let mut body = match read(request) {
        Ok(body) => body,
        Err(sentence) => return Outcome::Usage(sentence),
    };
    if let Some(fields) = body.as_object_mut().filter(|_| !follows_persona(command)) {
        fields.remove(FOR_PERSONA);
    }
    // these are the way out of a workspace that does not open
    let opened = match row.name {
        GetTeams::NAME | OpenTeam::NAME => session::open_any(place, ask).await,
        UnlockVault::NAME | RecoverVault::NAME => return unlock::call(place, row.name, body).await,
        _ if adds_posts(row.access) => session::open(place, ask).await,
        _ => session::open_or_personal(place, ask).await,
    };
    let host = match opened {
        Ok(host) => host,
        Err(error) => return Outcome::NotOpened(error),
    };
    let answer = answer(&host, ask, row.name, body, persona).await;
    // a sync brings the changes of teammates, and a pause changes no record
    let may_concern_schedulers = row.name == SyncNow::NAME || may_change_schedule(row.access);
    let warnings = if host.take_unannounced() {
        announce::everything(&host).await
    } else if answer.is_ok() && may_concern_schedulers && row.name != SyncRemoteSchedule::NAME {
        announce::to_schedulers(&host, true).await
    } else {
        Vec::new()
    };
    warnings.iter().for_each(|warning| warn(warning));
    host.shutdown().await;
    if let (Ok(_), Some(warning)) = (&answer, lost_at_exit(row.name)) {
        warn(warning);
    }
    answer.map_or_else(Outcome::Refused, Outcome::Reply)
}

/// Commands about accounts or teams say that they change posts too, and they are needed after leaving an organisation.
fn adds_posts(access: Access) -> bool {
    matches!(access, Access::Writes(tags) if tags.contains(&Tag::Posts) && !tags.contains(&Tag::Team) && !tags.contains(&Tag::Accounts))
}

fn may_change_schedule(access: Access) -> bool {
    let concerns = |tag: &Tag| matches!(tag, Tag::Posts | Tag::Jobs | Tag::Accounts | Tag::Team | Tag::Program);
    matches!(access, Access::Writes(tags) if tags.iter().any(concerns))
}

async fn answer(
    host: &Host,
    ask: bool,
    name: &str,
    mut body: Value,
    persona: Option<&str>,
) -> Result<String, ApiError> {
    if name != CreateVault::NAME {
        unlock::vault(host, ask).await?;
    }
    if let Some((persona, fields)) = session::persona(host, persona).await?.zip(body.as_object_mut()) {
        fields.insert(FOR_PERSONA.to_owned(), json!(persona));
    }
    match name {
        StartConnect::NAME => sign_in::run(host, read_request(body)?).await,
        StartServiceSignIn::NAME => sign_in::through_service(host, read_request(body)?).await,
        ConnectPlugin::NAME => sign_in::with_plugin(host, read_request(body)?).await,
        StartTeamSignIn::NAME => sign_in::at_a_team(host, read_request(body)?).await,
        StartWriterSignIn::NAME => sign_in::at_a_writer(host, read_request(body)?).await,
        OpenPhonePage::NAME | OpenPhoneUpload::NAME => crate::phone::serve(host, name, body).await,
        PublishNow::NAME => publish::call_publish_now(host, read_request(body)?).await,
        DecideJob::NAME => publish::call_decide_job(host, read_request(body)?).await,
        ReplyToConversation::NAME => crate::reply::call_reply(host, read_request(body)?).await,
        EditPublishedPost::NAME => crate::edit::call_edit(host, read_request(body)?).await,
        RepublishPost::NAME => crate::edit::call_republish(host, read_request(body)?).await,
        ScheduleRepost::NAME => crate::edit::call_repost(host, read_request(body)?).await,
        DecideReply::NAME => crate::reply::call_decide(host, read_request(body)?).await,
        SyncRemoteSchedule::NAME => publish::call_sync_remote_schedule(host, read_request(body)?).await,
        RemoveAccount::NAME => remove_account(host, read_request(body)?).await,
        _ => host.call(name, body, CALLER).await,
    }
}

/// Also says what becomes of the login, because the user may have to revoke it.
async fn remove_account(host: &Host, request: RemoveAccount) -> Result<String, ApiError> {
    let mut reply = serde_json::json!(host.run(PreviewAccountRemoval { account: request.account }).await?);
    publish::extend(&mut reply, serde_json::json!(host.run(request).await?));
    Ok(reply.to_string())
}

/// Some commands only change the memory of their process, which is of no use when the process exits right away.
fn lost_at_exit(name: &str) -> Option<&'static str> {
    match name {
        ReadMedia::NAME | BeginVideo::NAME => {
            Some("This upload ends with this process, so a later call can't continue it. Use `sendoff media add FILE`.")
        }
        OpenSample::NAME => Some(
            "The sample is only open in this process, so later calls still use your own workspace. Use `sendoff --profile DIR demo --business`.",
        ),
        _ => None,
    }
}

pub fn no_such_command(command: &str) -> Outcome {
    Outcome::Usage(format!("There is no command {command}. Run `sendoff commands` to list them."))
}

/// Lists the table.
pub fn list() -> Outcome {
    Outcome::Reply(json!(TABLE).to_string())
}

fn read(request: Option<&str>) -> Result<Value, String> {
    let text = match request {
        None => return Ok(json!({})),
        Some("-") => crate::input::text(REQUEST_MAX_MB)
            .map_err(|error| format!("The request could not be read from standard input: {error}"))?,
        Some(text) => text.to_owned(),
    };
    // the error names a place and a form, never the contents
    serde_json::from_str(&text).map_err(|error| format!("The request isn't valid JSON: {error}"))
}

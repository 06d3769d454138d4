//! The suite behind `sendoff plugin test`. The plug-in runs in the real sandbox, against the replies in its `conformance.toml`.

mod bench;
mod destination;
mod server;

use std::fmt::Debug;

use jiff::Timestamp;
use serde::Deserialize;

pub use self::bench::{Timing, bench};
pub(crate) use self::server::Server;
use self::server::{Fault, Reply};
use crate::http::Transport;
use crate::scope::{EXAMPLE_SITE, Scope};
use crate::sdk::manifest::{Auth, Kind};
use crate::sdk::{Item, TrendQuery, Values};
use crate::{Connection, Failure, Plugin, Session};

/// 2030-01-01T12:00:00Z.
const NOW: Timestamp = Timestamp::constant(1_893_499_200, 0);
const KEY: &str = "conformance-key";

const UNAUTHORIZED: Fault = Fault::Responds(401, r#"{"error":"unauthorized"}"#);
const OUTAGE: Fault = Fault::Responds(503, "<h1>Service unavailable</h1>");
const RUBBISH: [Fault; 4] = [
    Fault::Responds(200, "<html>Sign in to this Wi-Fi</html>"),
    Fault::Responds(200, ""),
    Fault::Responds(200, "{}"),
    Fault::Responds(200, "[null]"),
];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Check {
    pub name: &'static str,
    pub result: Result<(), String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Script {
    text: String,
    settings: Values,
    fields: Values,
    reply: Vec<Reply>,
}

struct Suite<'a> {
    session: Session<'a>,
    server: &'a Server,
    script: &'a Script,
}

/// Why a check failed.
struct Problem(String);

impl From<Failure> for Problem {
    fn from(failure: Failure) -> Self {
        Self(failure.to_string())
    }
}

type Verdict = Result<(), Problem>;

fn expect(holds: bool, expected: &str, got: &dyn Debug) -> Verdict {
    if holds { Ok(()) } else { Err(Problem(format!("Expected {expected}, but got {got:?}."))) }
}

/// Whether the plug-in returned an error, as opposed to succeeding or being stopped.
fn is_error<T>(result: &Result<T, Failure>) -> bool {
    !matches!(result, Ok(_) | Err(Failure::Stopped(_)))
}

fn set_up(plugin: &Plugin, script: &str) -> Result<(Script, Server, Connection), String> {
    let (manifest, script) = (plugin.manifest(), toml::from_str::<Script>(script).map_err(|error| error.to_string())?);
    let site = manifest.site.as_ref().map(|_| EXAMPLE_SITE);
    let scope = Scope::new(manifest, site);
    if let Some(reply) = script.reply.iter().find(|reply| scope.pattern(&reply.request).is_none()) {
        return Err(format!("{:?} must be a method and a path, or a URL on one of `hosts`.", reply.request));
    }
    let entered = Connection::new(manifest, site, &script.settings.0).map_err(|error| error.to_string())?;
    let server = Server::new(script.reply.clone());
    Ok((script, server, entered))
}

/// Runs the checks that apply to the plug-in.
///
/// # Errors
/// What is wrong with the script.
#[boxed::boxed]
pub async fn run(plugin: &Plugin, script: &str) -> Result<Vec<Check>, String> {
    let (manifest, (script, server, entered)) = (plugin.manifest(), set_up(plugin, script)?);
    let session = Session { plugin, transport: Transport::Scripted(&server), connection: &entered, now: NOW };
    let suite = Suite { session, server: &server, script: &script };
    let connection = match suite.sign_in().await {
        Ok(connection) => connection,
        Err(failure) => return Ok(vec![suite.finish("connects", Err(failure.into()))]),
    };
    let suite = Suite { session: Session { connection: &connection, ..session }, ..suite };
    let mut checks = vec![suite.finish("connects", Ok(()))];
    let result = suite.main_call().await;
    let uses_http = server.state().requests > 0;
    checks.push(suite.finish("runs with the saved login", result.map_err(Problem::from)));
    if uses_http {
        if manifest.auth != Auth::None {
            checks.push(suite.finish("notices a wrong login", suite.wrong_login().await));
        }
        checks.push(suite.finish("survives outages and unexpected responses", suite.bad_responses().await));
    }
    if manifest.kind == Kind::Destination {
        checks.extend(Box::pin(suite.destination()).await);
    }
    Ok(checks)
}

impl Suite<'_> {
    /// Ends a check, and resets the server for the next.
    fn finish(&self, name: &'static str, verdict: Verdict) -> Check {
        let result = match std::mem::take(&mut *self.server.state()).unscripted {
            Some(request) => Err(format!("conformance.toml has no reply for {request}")),
            None => verdict.map_err(|problem| problem.0),
        };
        Check { name, result }
    }

    fn set_fault(&self, fault: Option<Fault>) {
        self.server.state().fault = fault;
    }

    async fn sign_in(&self) -> Result<Connection, Failure> {
        let connection = self.session.log_in().await?;
        let session = Session { connection: &connection, ..self.session };
        let account = match session.plugin.manifest().kind {
            Kind::Destination => session.connect().await?.into_iter().next(),
            Kind::Shortener => session.check().await.map(|()| None)?,
            Kind::TrendSource | Kind::Step => None,
        };
        Ok(connection.for_account(&account.unwrap_or_default()))
    }

    async fn main_call(&self) -> Result<(), Failure> {
        let (session, Script { text, fields, .. }) = (self.session, self.script);
        match session.plugin.manifest().kind {
            Kind::Destination => session.connect().await.map(drop),
            Kind::Shortener => session.shorten(text).await.map(drop),
            Kind::TrendSource => session.trends(TrendQuery::default()).await.map(drop),
            Kind::Step => {
                let item = Item { key: KEY.into(), text: text.clone(), fields: fields.clone(), ..Item::default() };
                session.run_step(item).await.map(drop)
            }
        }
    }

    async fn wrong_login(&self) -> Verdict {
        self.set_fault(Some(UNAUTHORIZED));
        let result = self.main_call().await;
        expect(matches!(result, Err(Failure::SignIn | Failure::Refused(_))), "Error::SignIn after status 401", &result)
    }

    async fn bad_responses(&self) -> Verdict {
        for fault in [Fault::LostRequest, OUTAGE] {
            self.set_fault(Some(fault));
            let result = self.main_call().await;
            expect(is_error(&result) && result != Err(Failure::SignIn), "Error::Unavailable in an outage", &result)?;
        }
        for fault in RUBBISH {
            self.set_fault(Some(fault));
            let result = self.main_call().await;
            expect(!matches!(result, Err(Failure::Stopped(_))), "an error after an unexpected response", &result)?;
        }
        Ok(())
    }
}

//! What each call costs without its HTTP: the server is in memory.

use std::time::{Duration, Instant};

use super::{KEY, NOW, Suite, set_up};
use crate::http::Transport;
use crate::sdk::manifest::{Delivery, Kind};
use crate::session::Pending;
use crate::{Failure, Outcome, Plugin, Session};

const RUNS: usize = 51;

#[derive(Debug, Clone, Copy)]
pub struct Timing {
    pub call: &'static str,
    pub median: Duration,
    pub slowest: Duration,
}

/// Times the calls of a plug-in that passes the suite.
#[boxed::boxed]
pub async fn bench(plugin: &Plugin, script: &str) -> Result<Vec<Timing>, String> {
    let (script, server, entered) = set_up(plugin, script)?;
    let session = Session { plugin, transport: Transport::Scripted(&server), connection: &entered, now: NOW };
    measure(Suite { session, server: &server, script: &script }).await.map_err(|failure| failure.to_string())
}

async fn measure(suite: Suite<'_>) -> Result<Vec<Timing>, Failure> {
    let connection = suite.sign_in().await?;
    let suite = &Suite { session: Session { connection: &connection, ..suite.session }, ..suite };
    let (session, manifest) = (suite.session, suite.session.plugin.manifest());
    if manifest.kind != Kind::Destination {
        return Ok(vec![time("run", &|| Box::pin(suite.main_call())).await?]);
    }
    let frozen = &session.prepare(suite.post(), &[]).await?;
    let send = || async move {
        match session.send(frozen, KEY).await {
            Outcome::Published(_) => Ok(()),
            other => Err(Failure::Unavailable(format!("{other:?}"))),
        }
    };
    let prepare = || async move { session.prepare(suite.post(), &[]).await.map(drop) };
    let look_up = || async move { session.look_up(frozen, KEY, NOW).await.map(drop) };
    let mut timings = vec![
        time("connect", &|| Box::pin(suite.main_call())).await?,
        time("prepare", &|| Box::pin(prepare())).await?,
        time("published", &|| Box::pin(send())).await?,
    ];
    if manifest.destination.delivery == Delivery::ReadBack {
        timings.push(time("look_up", &|| Box::pin(look_up())).await?);
    }
    Ok(timings)
}

async fn time<'a>(call: &'static str, run: &(dyn Fn() -> Pending<'a, ()> + Sync)) -> Result<Timing, Failure> {
    let mut times = [Duration::ZERO; RUNS];
    for time in &mut times {
        let started = Instant::now();
        run().await?;
        *time = started.elapsed();
    }
    times.sort_unstable();
    Ok(Timing { call, median: times[RUNS / 2], slowest: times[RUNS - 1] })
}

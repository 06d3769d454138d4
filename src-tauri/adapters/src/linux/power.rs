//! The desktop's own inhibitor, or else logind's. Desktops run their own idle timers, and not all of them ask logind.
//! Each hold has its own connection or descriptor, so it ends when that closes, also after a crash.

use std::time::Duration;

use engine::ports::AwakeHold;
use zbus::export::serde::Serialize;
use zbus::proxy::MethodFlags;
use zbus::zvariant::{DynamicDeserialize, DynamicType, OwnedFd};
use zbus::{Connection, Proxy};

/// For each bus, so that a hanging desktop leaves time to ask logind.
const ANSWER_WITHIN: Duration = Duration::from_secs(5);
const APP: &str = "Sendoff";
/// GNOME's flag for automatic suspend. Its flag for idleness would also keep the screen from locking.
const SUSPEND: u32 = 4;

/// Name, path and interface.
type Service = [&'static str; 3];
/// GNOME, Cinnamon and MATE.
const GNOME: Service = ["org.gnome.SessionManager", "/org/gnome/SessionManager", "org.gnome.SessionManager"];
/// Plasma and Xfce.
const POWER_MANAGEMENT: Service = [
    "org.freedesktop.PowerManagement",
    "/org/freedesktop/PowerManagement/Inhibit",
    "org.freedesktop.PowerManagement.Inhibit",
];
const LOGIND: Service = ["org.freedesktop.login1", "/org/freedesktop/login1", "org.freedesktop.login1.Manager"];

pub(crate) async fn stay_awake(reason: &str) -> Result<AwakeHold, String> {
    match in_time(ask_desktop(reason)).await {
        Ok(hold) => Ok(hold),
        Err(desktop) => {
            in_time(ask_logind(reason)).await.map_err(|logind| format!("desktop: {desktop}; logind: {logind}"))
        }
    }
}

async fn in_time(request: impl Future<Output = zbus::Result<AwakeHold>>) -> Result<AwakeHold, String> {
    let answer = tokio::time::timeout(ANSWER_WITHIN, Box::pin(request)).await;
    answer.map_err(|_| "no answer".to_owned())?.map_err(|error| error.to_string())
}

async fn ask_desktop(reason: &str) -> zbus::Result<AwakeHold> {
    let bus = Connection::session().await?;
    if inhibit::<u32>(&bus, GNOME, &(APP, 0_u32, reason, SUSPEND)).await.is_err() {
        inhibit::<u32>(&bus, POWER_MANAGEMENT, &(APP, reason)).await?;
    }
    Ok(Box::new(bus))
}

/// `sleep` also stops a login screen's timer and leaves screen locks alone, but polkit may grant it only to local sessions.
async fn ask_logind(reason: &str) -> zbus::Result<AwakeHold> {
    let bus = Connection::system().await?;
    let lock = match inhibit::<OwnedFd>(&bus, LOGIND, &("sleep", APP, reason, "block")).await {
        Ok(lock) => lock,
        Err(_) => inhibit::<OwnedFd>(&bus, LOGIND, &("idle", APP, reason, "block")).await?,
    };
    Ok(Box::new(lock))
}

/// Never starts the service: another desktop's power manager may be installed too.
async fn inhibit<R: for<'a> DynamicDeserialize<'a>>(
    bus: &Connection,
    [name, path, interface]: Service,
    arguments: &(impl Serialize + DynamicType + Sync),
) -> zbus::Result<Option<R>> {
    let service = Proxy::new(bus, name, path, interface).await?;
    service.call_with_flags("Inhibit", MethodFlags::NoAutoStart.into(), arguments).await
}

//! What a team sees after a while: somebody has left, much waits, the server had an accident.

use anyhow::{Context as _, Result};
use serde_json::json;
use testkit::{TeamServer, until};

use super::{Colleague, PATIENCE, settled, write};
use crate::{READY, Shots};

/// Somebody writes on while they are removed.
pub fn removed(shots: &Shots, server: &TeamServer, who: &Colleague, post: &str) -> Result<()> {
    let window = &shots.window;
    let reaches = |servers: &[String]| {
        let mut settings = who.ask("get_program", json!({}))?["settings"].take();
        settings["private_servers"] = json!(servers);
        who.ask("change_settings", json!({ "settings": settings }))
    };
    reaches(&[])?;
    who.writes(post, "Four hands and one table: the Thursday course, now with a second oven.")?;
    window.call("remove_member", &json!({ "person": who.ask("get_team", json!({}))?["me"] }));
    settled(window);
    reaches(&[server.exception()])?;
    until("the work is handed over", PATIENCE, || {
        // there is nothing to exchange once it is
        drop(who.ask("sync_now", json!({})));
        who.ask("get_team", json!({})).ok()?.is_null().then_some(())
    });
    write(window, "Who takes over the Thursday course?");
    settled(window);
    shots.one("team-unsent", || {
        window.show("#/team", READY);
        window.see("Unsynced changes from former members");
        let heading = "[...document.querySelectorAll('h2')].find((h) => h.innerText.includes('former members'))";
        window.script(&format!("{heading}.scrollIntoView({{ block: 'center' }})"), &[]);
    });
    Ok(())
}

pub fn crowded(shots: &Shots, writer: &Colleague) -> Result<()> {
    let window = &shots.window;
    let accounts = window.call("list_accounts", &json!({}));
    let accounts: Vec<_> = accounts
        .as_array()
        .context("accounts")?
        .iter()
        .filter(|one| one["account"]["network"] != "x")
        .map(|one| one["account"]["id"].clone())
        .collect();
    for day in 1..=60 {
        writer.submits(
            &format!("Loaf {day} of sixty: what the night shift tried, and what became of it"),
            &accounts,
            day,
        )?;
    }
    for client in 1..=20 {
        let (email, name) = (TeamServer::address("client"), format!("Café {client} by the harbour"));
        window.call("add_guest", &json!({ "email": email, "name": name, "personas": null }));
    }
    writer.through()?;
    settled(window);
    for name in ["approvals", "team", "audit", "api"] {
        shots.one(&format!("crowded-{name}"), || window.show(&format!("#/{name}"), READY));
    }
    Ok(())
}

/// The server comes back from a backup.
pub fn restored(shots: &Shots, server: &mut TeamServer) {
    let window = &shots.window;
    server.stop();
    let backup = server.backup();
    server.begin();
    write(window, "Written after the backup");
    settled(window);
    server.stop();
    server.restore(&backup);
    server.begin();
    settled(window);
    shots.one("audit-restored", || {
        window.show("#/audit", READY);
        window.see("no longer matched what it had seen");
    });
}

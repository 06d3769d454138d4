//! A bot's permissions in its channel. Discord leaves computing them to the client (discord.com/developers/docs/topics/permissions).

use serde_json::Value;

use super::{home, is_webhook, path};
use crate::error::CallError;
use crate::inspection::{Inspection, Permissions, Purpose};
use crate::platform::{Client, id_at, segment};
use crate::reader::{Fields as _, unexpected};

const ADMINISTRATOR: u128 = 1 << 3;
const USED: [(u128, &str, Purpose); 5] = [
    (1 << 10, "View Channel", Purpose::Publishing),
    (1 << 11, "Send Messages", Purpose::Publishing),
    (1 << 15, "Attach Files", Purpose::Media),
    (1 << 16, "Read Message History", Purpose::Replies),
    (1 << 16, "Read Message History", Purpose::Figures),
];

pub(super) async fn inspect(api: &Client<'_>) -> Result<Inspection, CallError> {
    if is_webhook(api) {
        return Ok(Inspection { permissions: Permissions::Unrestricted, ..api.inspection() });
    }
    let channel = api.json(api.get(&home(api, ""))).await?;
    // a thread has no overwrites of its own, and needs other permissions
    let Some(guild) = channel.get("permission_overwrites").and(channel.text("/guild_id")) else {
        return Ok(api.inspection());
    };
    let bot = id_at(&api.json(api.get(&path("/users/@me"))).await?, "/id").ok_or_else(|| unexpected("user"))?;
    let in_guild = |rest: &str| api.get(&path(&format!("/guilds/{}/{rest}", segment(guild))));
    let member = api.json(in_guild(&format!("members/{}", segment(&bot)))).await?;
    let roles = api.json(in_guild("roles")).await?;
    let own: Vec<&str> = member.list("/roles").iter().filter_map(Value::as_str).collect();
    let granted = granted([&[guild], &own, &[bot.as_str()]], roles.list(""), channel.list("/permission_overwrites"));
    let missing = USED.into_iter().filter(|(bit, ..)| granted & bit == 0);
    let missing = missing.map(|(_, name, purpose)| (name.to_owned(), purpose)).collect();
    Ok(Inspection { permissions: Permissions::Current, missing, ..api.inspection() })
}

/// `levels` holds the ids of `@everyone`, of the bot's roles and of the bot. Each level overrides those before it.
fn granted(levels: [&[&str]; 3], roles: &[Value], overwrites: &[Value]) -> u128 {
    let bits = |entries: &[Value], ids: &[&str], field: &str| {
        let own = entries.iter().filter(|entry| entry.text("/id").is_some_and(|id| ids.contains(&id)));
        own.filter_map(|entry| entry.text(field)?.parse::<u128>().ok()).fold(0_u128, |all, bits| all | bits)
    };
    let base = bits(roles, &levels.concat(), "/permissions");
    if base & ADMINISTRATOR != 0 {
        return u128::MAX;
    }
    levels
        .iter()
        .fold(base, |granted, ids| (granted & !bits(overwrites, ids, "/deny")) | bits(overwrites, ids, "/allow"))
}

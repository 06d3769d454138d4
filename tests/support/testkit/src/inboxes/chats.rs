//! Reddit, Telegram and Discord.

use domain::network::inbox::{Action, MessageKind};
use serde_json::{Value, json};

use super::{BEN, Change, Entry, Mailbox, POST, POST_TEXT, Route, page};
use crate::scripted::{Request, Response};

/// The discussion group of the Telegram channel.
const GROUP: i64 = -100_456;

pub(super) fn reddit(mailbox: &mut Mailbox, request: &Request, route: Route<'_>) -> Option<Value> {
    let show = |entry: &Entry| {
        let name = |id: u64| format!("t{}_{id}", if entry.is_direct() { 4 } else { 1 });
        let context = format!("/r/Breadit/comments/{POST}/rye/{}/?context=3", entry.id);
        json!({ "data": {
            "name": name(entry.id), "author": if entry.is_own { "ada" } else { "ben" }, "created_utc": entry.at.as_second() as f64,
            "body": if request.parameter("raw_json") == "1" { entry.text.clone() } else { entry.text.replace('&', "&amp;") },
            "type": if entry.kind == MessageKind::Mention { "username_mention" } else { "post_reply" },
            "parent_id": entry.parent.map(name).or_else(|| (!entry.is_direct()).then(|| format!("t3_{POST}"))),
            "context": if entry.is_direct() { "" } else { context.as_str() }, "link_title": (!entry.is_direct()).then_some(POST_TEXT),
        } })
    };
    let listed = match route {
        ("GET", ["message", "inbox"]) => mailbox.all(|one| !one.is_own),
        ("GET", ["message", "sent"]) => mailbox.all(|one| one.is_own && one.is_direct()),
        ("GET", ["user", "ada", "comments"]) => mailbox.all(|one| one.is_own && !one.is_direct()),
        ("GET", ["api", "info"]) => {
            let thing = |name: &str| match mailbox.find(name.trim_start_matches("t1_")) {
                Some(entry) => show(&entry),
                None => json!({ "data": { "name": name, "author": "[deleted]", "body": "[deleted]" } }),
            };
            return Some(
                json!({ "data": { "children": request.parameter("id").split(',').map(thing).collect::<Value>() } }),
            );
        }
        ("POST", ["api", "comment"]) => {
            let name = request.parameter("thing_id");
            let kind = if name.starts_with("t4_") { MessageKind::Direct } else { MessageKind::Reply };
            let sent = mailbox.send(kind, Some(mailbox.find(name.get(3..)?)?.id), &request.parameter("text"));
            return Some(json!({ "json": { "errors": [], "data": { "things": [show(&sent)] } } }));
        }
        _ => return None,
    };
    let (children, after) = page(listed, request, ("after", "limit"), show);
    Some(json!({ "data": { "children": children, "after": after } }))
}

fn telegram_message(entry: &Entry) -> Value {
    let chat = if entry.is_direct() {
        json!({ "id": BEN, "type": "private" })
    } else {
        json!({ "id": GROUP, "type": "supergroup" })
    };
    let mut message = json!({
        "message_id": entry.id, "chat": chat, "date": entry.at.as_second(), "text": entry.text,
        "from": { "id": BEN, "first_name": "Ben", "username": "ben" },
    });
    match (entry.kind, entry.parent) {
        (MessageKind::Reply, Some(parent)) => {
            message["reply_to_message"] = json!({ "message_id": parent, "chat": chat })
        }
        (MessageKind::Reply, None) => {
            let origin = json!({ "type": "channel", "message_id": POST });
            message["reply_to_message"] = json!({ "message_id": 3, "chat": chat, "text": POST_TEXT, "is_automatic_forward": true, "forward_origin": origin });
        }
        (MessageKind::Mention, _) => message["text"] = json!(format!("@Bakery_Bot {}", entry.text)),
        _ => {}
    }
    message
}

pub(super) fn telegram(mailbox: &mut Mailbox, request: &Request, (_, path): Route<'_>) -> Option<Value> {
    let body = request.json();
    let is_group = body["chat_id"] == *GROUP.to_string();
    let result = match *path.last()? {
        "getMe" => json!({ "id": 4711, "username": "bakery_bot" }),
        "getChat" => {
            json!({ "id": -100_123, "type": "channel", "title": "Bakery", "username": "bakery", "linked_chat_id": GROUP })
        }
        "getUpdates" => {
            mailbox.confirmed = mailbox.confirmed.max(body["offset"].as_u64().unwrap_or(0) as usize);
            // a bot hears neither of its own messages nor of deletions
            let log = mailbox.log.iter().enumerate().skip(mailbox.confirmed);
            let heard = log.filter(|(_, (change, _, entry))| *change != Change::Deleted && !entry.is_own).take(100);
            let name = |change: Change| if change == Change::Edited { "edited_message" } else { "message" };
            heard
                .map(|(id, (change, _, entry))| json!({ "update_id": id, (name(*change)): telegram_message(entry) }))
                .collect()
        }
        "sendMessage" if is_group => {
            telegram_message(&mailbox.answer(&body["reply_parameters"]["message_id"].to_string(), &body["text"])?)
        }
        "sendMessage" if body["chat_id"] == *BEN.to_string() => {
            telegram_message(&mailbox.send(MessageKind::Direct, None, body["text"].as_str()?))
        }
        "setMessageReaction" => mailbox
            .act(Action::Like, &body["message_id"].to_string(), body["reaction"][0].is_object())
            .map(|()| json!(true))?,
        name @ ("banChatMember" | "unbanChatMember") if is_group => {
            mailbox.act(Action::Block, &body["user_id"].to_string(), name == "banChatMember").map(|()| json!(true))?
        }
        _ => return None,
    };
    Some(json!({ "ok": true, "result": result }))
}

fn discord_message(mailbox: &Mailbox, entry: &Entry) -> Value {
    let user = |is_bot: bool| {
        if is_bot {
            json!({ "id": "12", "username": "ada" })
        } else {
            json!({ "id": BEN.to_string(), "username": "ben" })
        }
    };
    let mut message = json!({
        "id": entry.id.to_string(), "channel_id": "11", "type": 19, "content": entry.text, "timestamp": entry.at, "author": user(entry.is_own),
    });
    if entry.is_comment() {
        let post = json!({ "id": POST.to_string(), "channel_id": "11", "content": POST_TEXT, "author": user(true) });
        let parent = |id: u64| json!(mailbox.find(&id.to_string()).map(|parent| discord_message(mailbox, &parent)));
        message["message_reference"] = json!({ "message_id": entry.parent.unwrap_or(POST).to_string() });
        let mut answered = entry.parent.map_or(post, parent);
        // Discord embeds one level of a chain of replies
        if let Some(fields) = answered.as_object_mut() {
            fields.remove("referenced_message");
        }
        message["referenced_message"] = answered;
    } else {
        (message["type"], message["mentions"]) = (json!(0), json!([user(true)]));
        message["content"] = json!(format!("<@12> {}", entry.text));
    }
    message
}

pub(super) fn discord(mailbox: &mut Mailbox, request: &Request, (method, path): Route<'_>) -> Option<Response> {
    let body = request.json();
    if path.ends_with(&["threads", "active"]) {
        let last = mailbox.entries.last().map(|entry| entry.id.to_string());
        let thread = json!({ "id": POST.to_string(), "parent_id": "11", "owner_id": "12", "last_message_id": last });
        return Some(Response::new(200, json!({ "threads": [thread] })));
    }
    // the channel, or the post's thread in a forum
    let ["api", "v10", "channels", "11" | "700", "messages", rest @ ..] = path else { return None };
    let found = match (method, rest) {
        ("GET", []) => Some(json!(
            page(mailbox.all(|_| true), request, ("before", "limit"), |one| discord_message(mailbox, one)).0
        )),
        ("GET", [id]) => mailbox.find(id).map(|entry| discord_message(mailbox, &entry)),
        ("POST", []) => mailbox
            .answer(body["message_reference"]["message_id"].as_str()?, &body["content"])
            .map(|sent| discord_message(mailbox, &sent)),
        (_, [id, "reactions", _, "@me"]) => mailbox.act(Action::Like, id, method == "PUT").map(|()| Value::Null),
        _ => return None,
    };
    let unknown = json!({ "code": 10_008, "message": "Unknown Message" });
    Some(found.map_or_else(
        || Response::new(404, unknown),
        |body| Response::new(if body.is_null() { 204 } else { 200 }, body),
    ))
}

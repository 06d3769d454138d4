//! Sends an alarm by ntfy, Telegram, a webhook or email, and a heartbeat to a monitor.

use std::time::Duration;

use domain::text::markdown::Dialect;
pub use egress::Mail;
use egress::{Egress, EgressError, Request, Response};
use serde_json::{Value, json};

const TIMEOUT: Duration = Duration::from_secs(15);
const REASON_MAX: usize = 200;

#[derive(Debug)]
pub struct Message {
    /// Letters and digits. A retry has the same id.
    pub id: String,
    pub kind: &'static str,
    pub title: String,
    pub body: String,
}

/// Why a message didn't arrive. It names the host at most, because these URLs are secrets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Failure {
    NotAllowed,
    NoAnswer(String),
    /// The token or password is wrong or missing.
    Login,
    /// The status, and the service's explanation.
    Refused(String),
}

impl From<EgressError> for Failure {
    fn from(error: EgressError) -> Self {
        if error.refused_here() { Self::NotAllowed } else { Self::NoAnswer(error.to_string()) }
    }
}

async fn send(egress: &Egress, request: Request) -> Result<(Response, Value), Failure> {
    // after a redirect, a proxy's login page would count as success
    let response = egress.send(request.redirects(0).timeout(TIMEOUT).fresh_connection()).await?;
    let json = response.json().unwrap_or_default();
    Ok((response, json))
}

pub(crate) fn outcome(response: &Response, is_accepted: bool, reason: Option<&Value>) -> Result<(), Failure> {
    let reason: String = reason.and_then(Value::as_str).unwrap_or_default().chars().take(REASON_MAX).collect();
    match response.status {
        200..300 if is_accepted => Ok(()),
        401 => Err(Failure::Login),
        status => Err(Failure::Refused(format!("HTTP {status} {reason}").trim_end().to_owned())),
    }
}

/// # Errors
/// The server didn't confirm the message.
pub async fn ntfy(egress: &Egress, url: &str, token: Option<&str>, message: &Message) -> Result<(), Failure> {
    // the title goes into the query, because a header can't carry every language
    let mut request = Request::post(url)
        .query("title", &message.title)
        .query("priority", "high")
        .header("x-sequence-id", &message.id)
        .body("text/plain; charset=utf-8", message.body.clone().into_bytes());
    if let Some(token) = token {
        request = request.bearer(token);
    }
    let (response, json) = send(egress, request).await?;
    // ntfy's code for a topic that this user may not write to
    if json.get("code").and_then(Value::as_u64) == Some(40301) {
        return Err(Failure::Login);
    }
    outcome(&response, json.get("id").is_some(), json.get("error"))
}

/// Sends plain text, which Telegram can't refuse for its markup.
///
/// # Errors
/// Telegram didn't confirm the message.
pub async fn telegram(egress: &Egress, api: &str, token: &str, chat: &str, message: &Message) -> Result<(), Failure> {
    let text = format!("{}\n{}", message.title, message.body);
    let request = |chat: &Value| {
        let body = json!({ "chat_id": chat, "text": text, "link_preview_options": { "is_disabled": true } });
        Request::post(format!("{api}/bot{token}/sendMessage")).json(&body)
    };
    let (mut response, mut json) = send(egress, request(&chat.into())).await?;
    // a group gets a new id when Telegram makes it a supergroup
    if let Some(moved) = json.pointer("/parameters/migrate_to_chat_id").map(request) {
        (response, json) = send(egress, moved).await?;
    }
    outcome(&response, json.get("ok") == Some(&Value::Bool(true)), json.get("description"))
}

/// # Errors
/// There was no answer with a status from 200 to 299.
pub async fn webhook(egress: &Egress, url: &str, message: &Message) -> Result<(), Failure> {
    let Message { id, kind, title, body } = message;
    let text = format!("{title}\n{body}");
    // Slack shows `text`, in which `<!channel>` would notify everyone, and Discord shows `content`
    let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let body = json!({
        "id": id, "kind": kind, "title": title, "message": body,
        "text": escaped, "mrkdwn": false,
        "content": Dialect::Discord.escape(&text), "allowed_mentions": { "parse": [] },
    });
    let request =
        crate::webhook::request(url).header("idempotency-key", id).header("x-sendoff-automation", "1").json(&body);
    outcome(&send(egress, request).await?.0, true, None)
}

/// # Errors
/// The SMTP server didn't take the email.
pub async fn email(egress: &Egress, mail: &Mail<'_>) -> Result<(), Failure> {
    match egress.send_mail(mail).await? {
        200..300 => Ok(()),
        // RFC 4954, section 6
        530 | 534 | 535 => Err(Failure::Login),
        status => Err(Failure::Refused(format!("SMTP {status}"))),
    }
}

/// Uses GET, because some versions of Uptime Kuma accept nothing else.
///
/// # Errors
/// The monitor didn't count it.
pub async fn heartbeat(egress: &Egress, url: &str) -> Result<(), Failure> {
    let (response, json) = send(egress, Request::get(url)).await?;
    // Healthchecks.io and Uptime Kuma can report an unknown monitor with status 200
    let is_unknown = response.body.starts_with(b"OK (not found)") || json.get("ok") == Some(&Value::Bool(false));
    outcome(&response, !is_unknown, is_unknown.then(|| Value::from("monitor not found")).as_ref())
}

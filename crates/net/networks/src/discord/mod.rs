//! A Discord channel, through a webhook or a bot (discord.com/developers/docs). A webhook's token is part of its URL.

mod edit;
mod inbox;
mod permissions;

use domain::account::Profile;
use domain::job::{Outcome, Remote};
use domain::metrics::{Figures, Format};
use domain::network::Network::{self, Discord as NETWORK};
use domain::text::markdown::{Dialect, unescape};
use domain::text::rulebook::first_line;
use domain::text::style::plain;
use egress::{Multipart, Request};
use serde_json::{Value, json};

use crate::adapter::{ImageFile, MediaHelp, PrepareInput};
use crate::credential::Secret;
use crate::error::{CallError, ConnectError, PrepareError, TakeDownError};
use crate::inspection::Inspection;
use crate::platform::{
    Class, Client, Evidence, Frozen, Messaging, Platform, Problem, Seen, Session, data, filled, flag, id_at, option,
    page, parent_id, present, profile, reading, refuse, remote, segment,
};
use crate::reader::{AccountReading, Ask, Fields as _, Page, unexpected};
use crate::wire;

const WEBHOOK: &str = "webhook";
const NONCE_MAX: usize = 25;
const TITLE_MAX: usize = 100;
/// How many of a forum's newest posts a look-up reads.
const FORUM_POSTS: usize = 5;
const PAGE: usize = 100;

/// The session's `id` is the webhook or the channel, and its `place` is `guild/channel`.
#[derive(Debug)]
pub(crate) struct Discord;

fn path(rest: &str) -> String {
    format!("/api/{}{rest}", data::version(NETWORK))
}

fn is_webhook(api: &Client<'_>) -> bool {
    api.session.kind == WEBHOOK
}

/// The webhook or the channel.
fn home(api: &Client<'_>, rest: &str) -> String {
    let id = segment(&api.session.id);
    match is_webhook(api) {
        true => path(&format!("/webhooks/{id}/{}{rest}", segment(api.session.access.expose()))),
        false => path(&format!("/channels/{id}{rest}")),
    }
}

/// `cid` is set for a message in a forum's thread, where its follow-ups must go too.
fn message(api: &Client<'_>, message: &Value) -> Option<Remote> {
    let (id, channel) = (id_at(message, "/id")?, id_at(message, "/channel_id")?);
    let (guild, own) = api.session.place.split_once('/')?;
    let url = format!("https://discord.com/channels/{guild}/{channel}/{id}");
    Some(Remote { cid: if channel == own { String::new() } else { channel }, ..remote(&id, &url) })
}

fn seen(api: &Client<'_>, one: &Value) -> Option<Seen> {
    Some(Seen { remote: message(api, one)?, text: unescape(one.text("/content")?), at: one.time("/timestamp")? })
}

fn in_thread(request: Request, thread: &str) -> Request {
    if thread.is_empty() { request } else { request.query("thread_id", thread) }
}

/// The messages of a thread, or of the bot's channel if `thread` is empty.
fn messages(api: &Client<'_>, thread: &str) -> String {
    path(&format!("/channels/{}/messages", segment(filled(thread).unwrap_or(&api.session.id))))
}

/// Whether the bot's channel is a forum or media channel, which only takes new threads.
async fn is_forum(api: &Client<'_>) -> Result<bool, CallError> {
    Ok(matches!(api.json(api.get(&home(api, ""))).await?.count("/type"), Some(15 | 16)))
}

fn starts_thread(frozen: &Frozen) -> bool {
    frozen.body.get("message").is_some()
}

/// The first messages of the bot's newest threads in a forum. Each has the id of its thread.
async fn forum_posts(api: &Client<'_>) -> Result<Vec<Value>, CallError> {
    let bot = id_at(&api.json(api.get(&path("/users/@me"))).await?, "/id");
    let guild = segment(api.session.place.split('/').next().unwrap_or_default());
    let active = api.json(api.get(&path(&format!("/guilds/{guild}/threads/active")))).await?;
    let is_own = |one: &&Value| id_at(one, "/owner_id") == bot && one.text("/parent_id") == Some(&api.session.id);
    let ids: Vec<String> =
        active.list("/threads").iter().filter(is_own).filter_map(|one| id_at(one, "/id")).take(FORUM_POSTS).collect();
    let mut posts = Vec::new();
    for id in ids {
        match api.json(api.get(&format!("{}/{}", messages(api, &id), segment(&id)))).await {
            Err(CallError::Refused { status: 404, .. }) => {}
            post => posts.push(post?),
        }
    }
    Ok(posts)
}

/// The bot's own messages on a page of the channel, and the cursor of the next page.
async fn history(
    api: &Client<'_>,
    thread: &str,
    before: Option<&str>,
) -> Result<(Vec<Value>, Option<String>), CallError> {
    let bot = id_at(&api.json(api.get(&path("/users/@me"))).await?, "/id");
    let request = api.get(&messages(api, thread)).query("limit", &PAGE.to_string());
    let all = api.json(before.into_iter().fold(request, |request, id| request.query("before", id))).await?;
    let all = all.as_array().ok_or_else(|| unexpected("messages"))?;
    let next = all.last().filter(|_| all.len() == PAGE).and_then(|last| id_at(last, "/id"));
    Ok((all.iter().filter(|one| id_at(one, "/author/id") == bot).cloned().collect(), next))
}

#[boxed::async_impl]
impl Platform for Discord {
    fn network(&self) -> Network {
        NETWORK
    }

    fn editing(&self) -> Option<&dyn crate::platform::Editing> {
        Some(self)
    }

    fn messaging(&self) -> Option<&dyn Messaging> {
        Some(self)
    }

    fn problem(&self, body: &Value) -> Option<Problem> {
        let (message, code) = (body.text("/message")?, body.count("/code"));
        let class = match (code, body.get("retry_after").and_then(Value::as_f64)) {
            (_, Some(wait_s)) => Class::Throttled(Some(wait_s.ceil() as i64)),
            // the webhook was deleted, or its token was reset
            (Some(10_015 | 50_027), _) => Class::SignedOut,
            (Some(_), _) => Class::ByStatus,
            (None, None) => return None,
        };
        Some(Problem { text: format!("{message} (code {})", code.unwrap_or_default()), class })
    }

    fn authorize(&self, request: Request, session: &Session) -> Request {
        let request = request.header("user-agent", concat!("DiscordBot (sendoff, ", env!("CARGO_PKG_VERSION"), ")"));
        if session.kind == WEBHOOK {
            request
        } else {
            request.header("authorization", format!("Bot {}", session.access.expose()))
        }
    }

    async fn with_token(&self, api: &Client<'_>, target: &str) -> Result<Session, ConnectError> {
        // only the id and the token are taken from a pasted URL: its host is never contacted
        let mut session = api.session.clone();
        match api.session.access.expose().split_once("/webhooks/") {
            Some((_, rest)) => {
                let mut parts = rest.split(['/', '?', '#']);
                let (id, token) = parts.next().zip(parts.next()).ok_or(ConnectError::WrongToken)?;
                (session.kind, session.id, session.access) = (WEBHOOK.to_owned(), id.to_owned(), Secret::new(token));
                let thread = rest.split(['?', '&', '#']).find_map(|pair| pair.strip_prefix("thread_id="));
                thread.unwrap_or_default().clone_into(&mut session.thread);
            }
            None => {
                // a link names the server, the channel and perhaps a message
                let linked = target.trim().split_once("/channels/").and_then(|(_, rest)| rest.split('/').nth(1));
                let last = target.trim().trim_end_matches('/').rsplit('/').next();
                linked.or(last).unwrap_or_default().clone_into(&mut session.id);
            }
        }
        if session.id.is_empty() || !session.id.bytes().chain(session.thread.bytes()).all(|byte| byte.is_ascii_digit())
        {
            return Err(api.not_connected(
                api.refusal("Paste a webhook's whole URL, or a bot's token and the link to a channel."),
            ));
        }
        let api = api.with(&session);
        let found = api.json(api.get(&home(&api, ""))).await.map_err(|error| api.not_connected(error))?;
        let channel = id_at(&found, "/channel_id").unwrap_or_else(|| session.id.clone());
        session.place = format!("{}/{channel}", id_at(&found, "/guild_id").unwrap_or_else(|| "@me".to_owned()));
        Ok(session)
    }

    async fn profile(&self, api: &Client<'_>) -> Result<Profile, CallError> {
        let found = api.json(api.get(&home(api, ""))).await?;
        let name = found.text("/name").unwrap_or(&api.session.id);
        let handle = if is_webhook(api) { name.to_owned() } else { format!("#{name}") };
        let handle = filled(&api.session.thread).map(|thread| format!("{handle}/{thread}")).unwrap_or(handle);
        Ok(profile(
            &api.session.account_id(),
            &handle,
            name,
            format!("https://discord.com/channels/{}", api.session.place),
        ))
    }

    async fn inspect(&self, api: &Client<'_>) -> Result<Inspection, CallError> {
        permissions::inspect(api).await
    }

    async fn avatar_url(&self, api: &Client<'_>) -> Result<Option<String>, CallError> {
        // a channel has no picture, and so no `avatar`
        let found = api.json(api.get(&home(api, ""))).await?;
        let file =
            found.text("/avatar").map(|hash| format!("/avatars/{}/{}.png", segment(&api.session.id), segment(hash)));
        Ok(file.map(|file| api.url_on("https://cdn.discordapp.com", &file)))
    }

    async fn prepare(
        &self,
        api: &Client<'_>,
        input: &PrepareInput<'_>,
        _: &MediaHelp<'_>,
    ) -> Result<Frozen, PrepareError> {
        let parent = input.reply.map(|reply| parent_id(reply.parent)).transpose()?;
        let is_bot = !is_webhook(api);
        let thread = input.reply.and_then(|reply| filled(&reply.root.cid)).unwrap_or(&api.session.thread);
        let is_first = parent.is_none() && thread.is_empty();
        let is_new_thread = is_bot && is_first && is_forum(api).await?;
        let (title, has_nonce) = (option(input.options, NETWORK, "forum_title"), is_bot && !is_new_thread);
        let pings: &[&str] =
            if flag(input.options, NETWORK, "mention_everyone") { &["users", "roles", "everyone"] } else { &["users"] };
        let attachments = input.images.iter().enumerate().map(|(at, file)| {
            present(json!({ "id": at.to_string(), "filename": format!("file{at}.{}", file.kind.extension()), "description": filled(&file.alt) }))
        });
        let mut body = present(json!({
            "content": filled(&Dialect::Discord.write(input.text)),
            "allowed_mentions": { "parse": pings },
            "attachments": (!input.images.is_empty()).then(|| attachments.collect::<Vec<_>>()),
            "nonce": has_nonce.then(|| input.key.chars().take(NONCE_MAX).collect::<String>()),
            "enforce_nonce": has_nonce.then_some(true),
            "message_reference": parent.filter(|_| is_bot).map(|id| json!({ "message_id": id, "fail_if_not_exists": false })),
            "thread_name": title.filter(|_| !is_bot && is_first),
        }));
        if is_new_thread {
            let name = title
                .or(filled(first_line(input.text).0))
                .ok_or_else(|| refuse("A forum post needs a title. Enter one in Compose."))?;
            body = json!({ "name": plain(name).chars().take(TITLE_MAX).collect::<String>(), "message": body });
        }
        Ok(Frozen {
            files: input.images.len(),
            ..Frozen::new(thread, body, input.text).below(parent.unwrap_or_default())
        })
    }

    async fn send(&self, api: &Client<'_>, frozen: &Frozen, files: &[ImageFile]) -> Outcome {
        let request = match is_webhook(api) {
            // without `wait`, a message that is dropped gives no error
            true => in_thread(api.post(&home(api, "")).query("wait", "true"), &frozen.path),
            false if starts_thread(frozen) => api.post(&home(api, "/threads")),
            false => api.post(&messages(api, &frozen.path)),
        };
        let form = files.iter().enumerate().fold(
            Multipart::new().text("payload_json", frozen.body.to_string()),
            |form, (at, file)| {
                form.file(
                    format!("files[{at}]"),
                    format!("file{at}.{}", file.kind.extension()),
                    file.kind.mime(),
                    file.bytes.clone(),
                )
            },
        );
        let request = match files.iter().map(|file| file.bytes.len()).sum() {
            0 => request.json(&frozen.body),
            bytes => request.multipart(form).timeout(wire::upload_timeout(bytes)),
        };
        api.publish(request, |body, _| match starts_thread(frozen) {
            true => message(api, &json!({ "id": body.get("id")?, "channel_id": body.get("id")? })),
            false => message(api, body),
        })
        .await
    }

    async fn look_up(&self, api: &Client<'_>, frozen: &Frozen) -> Result<Evidence, CallError> {
        if is_webhook(api) {
            return Ok(Evidence::unknowable("A webhook can't read its channel."));
        }
        let own =
            if starts_thread(frozen) { forum_posts(api).await? } else { history(api, &frozen.path, None).await?.0 };
        Ok(Evidence::Latest(own.iter().filter_map(|one| seen(api, one)).collect()))
    }

    async fn delete(&self, api: &Client<'_>, remote: &Remote) -> Result<(), TakeDownError> {
        let of = |list: String| Request::delete(api.url(&format!("{list}/{}", segment(&remote.id))));
        let request = if is_webhook(api) {
            in_thread(of(home(api, "/messages")), &remote.cid)
        } else {
            of(messages(api, &remote.cid))
        };
        Ok(api.remove(request).await?)
    }

    async fn account_figures(&self, api: &Client<'_>) -> Result<AccountReading, CallError> {
        let Some((guild, _)) = api.session.place.split_once('/').filter(|_| !is_webhook(api)) else {
            return Ok(AccountReading::default());
        };
        let guild =
            api.json(api.get(&path(&format!("/guilds/{}", segment(guild)))).query("with_counts", "true")).await?;
        Ok(AccountReading { followers: guild.count("/approximate_member_count"), ..AccountReading::default() })
    }

    async fn post_figures(&self, api: &Client<'_>, ask: Ask<'_>) -> Result<Page, CallError> {
        if is_webhook(api) {
            return Ok(Page { has_gaps: true, ..Page::default() });
        }
        let is_forum = is_forum(api).await?;
        let (own, next) = if is_forum { (forum_posts(api).await?, None) } else { history(api, "", ask.cursor).await? };
        let posts = own.iter().filter(|one| one.get("message_reference").is_none()).map(|one| {
            let files = one.list("/attachments");
            let has_video =
                files.iter().any(|file| file.text("/content_type").is_some_and(|kind| kind.starts_with("video/")));
            let likes = one
                .list("/reactions")
                .iter()
                .filter_map(|reaction| reaction.count("/count"))
                .fold(0, u64::saturating_add);
            Some(reading(
                seen(api, one)?,
                Format::of_media(files.len(), has_video),
                Figures { likes: Some(likes), ..Figures::default() },
            ))
        });
        // without the right to read the history, the list is empty and not an error
        let page = page(posts, next, ask);
        Ok(Page { has_gaps: page.has_gaps || own.is_empty() || is_forum, ..page })
    }
}

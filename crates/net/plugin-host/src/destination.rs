//! The calls of a destination. The module describes the publishing request; only [`Session::send`] sends it.

use egress::{EgressError, Upload};
use jiff::Timestamp;
use serde_json::json;
use url::Url;

use crate::http::{File, uploads};
use crate::output::{self, id, link, list, name};
use crate::scope::describe;
use crate::sdk::abi::DestinationCall as Call;
use crate::sdk::manifest::Delivery;
use crate::sdk::{Account, Choice, Figures, Post, PostFigures, Remote, Request, Response, Sent};
use crate::session::Grant;
use crate::{Failure, Session, Violation, limits};

const MAX_ACCOUNT_DATA_BYTES: usize = 8 * 1024;

/// What came of a publishing request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    Published(Remote),
    NeverSent(Failure),
    /// It must not be retried automatically: with a 2xx status, only the plug-in says that nothing was published.
    Refused {
        status: u16,
        message: String,
    },
    SignInRefused,
    /// With the seconds to wait.
    RateLimited(Option<u32>),
    Ambiguous(Failure),
}

impl Session<'_> {
    /// At least one account.
    #[boxed::boxed]
    pub async fn connect(&self) -> Result<Vec<Account>, Failure> {
        let accounts: Vec<Account> = self.call(json!(Call::Connect), Grant::default()).await?.result()?;
        if accounts.is_empty() {
            return Err(Failure::Refused("This login has nowhere to post.".into()));
        }
        Ok(list(accounts, |account| {
            if json!(account.data).to_string().len() > MAX_ACCOUNT_DATA_BYTES {
                return Err(Violation::Output);
            }
            let handle = name(if account.handle.trim().is_empty() { &account.id } else { &account.handle });
            Ok(Account {
                id: id(account.id)?,
                handle,
                name: name(&account.name),
                url: link(&account.url),
                data: account.data,
            })
        })?)
    }

    #[boxed::boxed]
    pub async fn choices(&self, field: &str) -> Result<Vec<Choice>, Failure> {
        let choices = self.call(json!(Call::Choices(field.into())), Grant::default()).await?.result()?;
        Ok(list(choices, |choice: Choice| Ok(Choice { value: id(choice.value)?, label: name(&choice.label) }))?)
    }

    /// Uploads `files`, which are in the order of `post.media`, and returns the frozen request. It holds no secret.
    #[boxed::boxed]
    pub async fn prepare(&self, mut post: Post, files: &[Upload]) -> Result<String, Failure> {
        for (handle, (media, file)) in post.media.iter_mut().zip(files).enumerate() {
            (media.handle, media.bytes) = (handle, file.len() as u64);
        }
        let files: Vec<File> = post.media.iter().cloned().zip(files.iter().cloned()).collect();
        let grant = Grant { writes: &self.plugin.manifest().requests.prepare, files: &files };
        let request = self.call(json!(Call::Prepare(post)), grant).await?.result()?;
        self.publishing_url(&request)?;
        Ok(json!(request).to_string())
    }

    fn publishing_url(&self, request: &Request) -> Result<Url, Violation> {
        let url = self.scope().allowed(&request.url)?;
        self.check_request(request)?;
        if uploads(&request.body) {
            return Err(Violation::Request("a file in the publishing request".into()));
        }
        let listed = self.scope().lists(&self.plugin.manifest().requests.publish, request.method, &url);
        if listed { Ok(url) } else { Err(Violation::Request(describe(request.method, &url))) }
    }

    /// Sends a frozen request exactly once, and follows no redirect. The caller must hold the delivery's ticket.
    #[boxed::boxed]
    pub async fn send(&self, frozen: &str, key: &str) -> Outcome {
        let attempt = async {
            let sent = thaw(frozen, key, self.now)?;
            // judged again: it was stored and synced, and the plug-in may have been updated
            let url = self.publishing_url(&sent.request)?;
            self.plugin.program().await?;
            self.exchange(&sent.request, &url, &[]).await.map(|response| (sent, response))
        };
        match attempt.await {
            Ok((sent, response)) => self.outcome(sent, response).await,
            Err(Failure::Network(error)) if !error.never_sent() => Outcome::Ambiguous(error.into()),
            Err(Failure::Network(EgressError::BadRequest { reason } | EgressError::BadUrl { reason })) => {
                Outcome::NeverSent(Violation::Request(reason.into()).into())
            }
            Err(failure) => Outcome::NeverSent(failure),
        }
    }

    /// An outcome that allows another attempt needs a 4xx status, whatever the plug-in says.
    async fn outcome(&self, sent: Sent, response: Response) -> Outcome {
        let status = response.status;
        if let (408 | 500.., Err(error)) = (status, response.success()) {
            return Outcome::Ambiguous(error.into());
        }
        let reading = self.call(json!(Call::Published(sent, response)), Grant::default());
        let finished = match tokio::time::timeout(limits::REQUEST_TIME, reading).await {
            Ok(Ok(finished)) => finished,
            Ok(Err(failure)) => return Outcome::Ambiguous(failure),
            Err(_) => return Outcome::Ambiguous(Violation::Time.into()),
        };
        let rejected = status >= 400;
        // a redirect may lead to the new post, and after a further request the error may be about that one
        let is_definite = rejected || (status < 300 && finished.requests == 0);
        match finished.result().and_then(|remote| Ok(output::remote(remote)?)) {
            Ok(remote) => Outcome::Published(remote),
            Err(Failure::SignIn) if rejected => Outcome::SignInRefused,
            Err(Failure::RateLimited(seconds)) if rejected => Outcome::RateLimited(seconds),
            Err(failure @ (Failure::Refused(_) | Failure::SignIn | Failure::RateLimited(_))) if is_definite => {
                Outcome::Refused { status, message: failure.to_string() }
            }
            Err(failure) => Outcome::Ambiguous(failure),
        }
    }

    /// The posts that a frozen request may have created.
    #[boxed::boxed]
    pub async fn look_up(&self, frozen: &str, key: &str, first_ticket_at: Timestamp) -> Result<Vec<Remote>, Failure> {
        if self.plugin.manifest().destination.delivery == Delivery::Unconfirmable {
            return Err(Failure::Unsupported);
        }
        let call = Call::LookUp(thaw(frozen, key, first_ticket_at)?);
        Ok(list(self.call(json!(call), Grant::default()).await?.result()?, output::remote)?)
    }

    #[boxed::boxed]
    pub async fn take_down(&self, post: &Remote) -> Result<(), Failure> {
        let writes = &self.plugin.manifest().requests.take_down;
        if writes.is_empty() {
            return Err(Failure::Unsupported);
        }
        self.call(json!(Call::TakeDown(post.clone())), Grant { writes, files: &[] }).await?.result()
    }

    #[boxed::boxed]
    pub async fn figures(&self, cursor: Option<&str>) -> Result<Figures, Failure> {
        let page: Figures =
            self.call(json!(Call::Figures(cursor.map(String::from))), Grant::default()).await?.result()?;
        let posts = list(page.posts, |post| Ok(PostFigures { remote: output::remote(post.remote)?, ..post }))?;
        Ok(Figures { posts, next: page.next.filter(|next| Some(next.as_str()) != cursor), followers: page.followers })
    }
}

fn thaw(frozen: &str, key: &str, at: Timestamp) -> Result<Sent, Violation> {
    Ok(Sent {
        request: serde_json::from_str(frozen).map_err(|_| Violation::Rubbish)?,
        key: key.into(),
        at: at.as_second(),
    })
}

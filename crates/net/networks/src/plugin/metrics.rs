//! A plug-in's figures.

use domain::metrics::{Figures, Format};
use jiff::Timestamp;
use plugin_host::sdk;

use super::{PluginAdapter, errors, remote};
use crate::credential::Credential;
use crate::error::CallError;
use crate::platform::{Seen, page, reading};
use crate::reader::{AccountReading, Ask, Page, Read, Reader, Terms};

impl PluginAdapter {
    async fn figures(
        &self,
        credential: &Credential,
        cursor: Option<&str>,
        now: Timestamp,
    ) -> Result<sdk::Figures, CallError> {
        self.session(&self.login(credential)?, now).figures(cursor).await.map_err(|failure| errors::call(&failure, now))
    }
}

#[boxed::async_impl]
impl Reader for PluginAdapter {
    fn terms(&self) -> Terms {
        Terms::FREE
    }

    async fn account(&self, credential: &Credential, now: Timestamp) -> Result<Read<AccountReading>, CallError> {
        let followers = self.figures(credential, None, now).await?.followers;
        Ok(Read {
            value: AccountReading { followers, ..AccountReading::default() },
            charges: Vec::new(),
            pause_until: None,
        })
    }

    async fn posts(&self, credential: &Credential, ask: Ask<'_>, now: Timestamp) -> Result<Read<Page>, CallError> {
        let sdk::Figures { posts, next, .. } = self.figures(credential, ask.cursor, now).await?;
        let posts = posts.into_iter().map(|post| {
            let sdk::PostFigures { views, likes, replies, reposts, clicks, .. } = post;
            let seen = Seen { at: Timestamp::from_second(post.at).ok()?, remote: remote(post.remote), text: post.text };
            Some(reading(
                seen,
                Format::Unknown,
                Figures { views, likes, replies, reposts, clicks, ..Figures::default() },
            ))
        });
        // a plug-in needn't list every post, so a missing one isn't taken as deleted
        Ok(Read { value: Page { has_gaps: true, ..page(posts, next, ask) }, charges: Vec::new(), pause_until: None })
    }
}

//! The checks that keep a destination from losing a post or publishing it twice.

use super::server::{Fault, Stage};
use super::{Check, KEY, NOW, OUTAGE, Problem, RUBBISH, Suite, UNAUTHORIZED, Verdict, expect, is_error};
use crate::sdk::manifest::{Delivery, FieldKind};
use crate::sdk::{Media, Post, Remote};
use crate::{Failure, Outcome};

impl Suite<'_> {
    pub(super) async fn destination(&self) -> Vec<Check> {
        let manifest = self.session.plugin.manifest();
        let (frozen, remote) = match self.publish(self.post()).await {
            Ok(published) => published,
            Err(problem) => return vec![self.finish("publishes", Err(problem))],
        };
        let mut checks = vec![self.finish("publishes", Ok(()))];
        checks.push(self.finish("handles unusual and long texts", self.unusual_texts(&frozen).await));
        checks.push(self.finish("reports refusals, rate limits and a revoked login", self.refusals(&frozen).await));
        checks.push(self.finish("doesn't guess after an unexpected response", self.no_guess(&frozen).await));
        if manifest.destination.max_images > 0 {
            checks.push(self.finish("publishes an image", self.image(&frozen).await));
        }
        if manifest.destination.threads {
            checks.push(self.finish("continues a thread", self.thread(&frozen, &remote).await));
        }
        if manifest.destination.delivery == Delivery::ReadBack {
            checks.push(self.finish("finds the post after a lost response", self.found(&frozen, &remote).await));
            checks.push(self.finish("finds nothing after a lost request", self.absent(&frozen).await));
            checks.push(self.finish("doesn't mistake another post for its own", self.other_post().await));
        }
        if !manifest.requests.take_down.is_empty() {
            checks.push(self.finish("takes a post down, also twice", self.take_down(&remote).await));
        }
        if manifest.destination.figures {
            checks.push(self.finish("reads figures", self.figures(&remote).await));
        }
        for field in &manifest.fields {
            if field.kind == FieldKind::Choice && field.choices.is_empty() {
                let choices = self.session.choices(&field.key).await;
                checks.push(self.finish("lists a field's choices", choices.map(drop).map_err(Problem::from)));
            }
        }
        checks
    }

    pub(super) fn post(&self) -> Post {
        Post { key: KEY.into(), text: self.script.text.clone(), fields: self.script.fields.clone(), ..Post::default() }
    }

    async fn publish(&self, post: Post) -> Result<(String, Remote), Problem> {
        let frozen = self.session.prepare(post, &[vec![0_u8; 1024].into()]).await?;
        match self.session.send(&frozen, KEY).await {
            Outcome::Published(remote) => Ok((frozen, remote)),
            other => Err(Problem(format!("Expected a published post, but got {other:?}."))),
        }
    }

    async fn send_with(&self, fault: Fault, frozen: &str) -> Outcome {
        self.set_fault(Some(fault));
        let outcome = self.session.send(frozen, KEY).await;
        self.set_fault(None);
        outcome
    }

    async fn unusual_texts(&self, usual: &str) -> Verdict {
        let max_length = self.session.plugin.manifest().destination.max_length.min(1_000_000) as usize;
        let longest = "Crème brûlée at the café. ".chars().cycle().take(max_length).collect();
        for text in [String::new(), "\"\\ <b>&amp; %s {x}\n👩‍👩‍👧 שלום 日本語".into(), longest] {
            match self.session.prepare(Post { text, ..self.post() }, &[]).await {
                Ok(frozen) => expect(frozen != usual, "another request for another text", &frozen)?,
                Err(Failure::Refused(_)) => {}
                Err(failure) => return Err(failure.into()),
            }
        }
        Ok(())
    }

    async fn refusals(&self, frozen: &str) -> Verdict {
        let outcome = self.send_with(UNAUTHORIZED, frozen).await;
        expect(outcome == Outcome::SignInRefused, "Error::SignIn after status 401", &outcome)?;
        let outcome = self.send_with(Fault::Responds(429, "{}"), frozen).await;
        expect(matches!(outcome, Outcome::RateLimited(_)), "Error::RateLimited after status 429", &outcome)?;
        let outcome = self.send_with(Fault::Responds(400, r#"{"error":"invalid"}"#), frozen).await;
        // a plug-in may insist on its service's own error format
        let reported = matches!(outcome, Outcome::Refused { .. } | Outcome::Ambiguous(Failure::Unavailable(_)));
        expect(reported, "Error::Refused after status 400", &outcome)
    }

    async fn no_guess(&self, frozen: &str) -> Verdict {
        for fault in RUBBISH {
            let outcome = self.send_with(fault, frozen).await;
            let open = matches!(outcome, Outcome::Ambiguous(Failure::Unavailable(_)));
            expect(open, "Error::Unavailable after status 200 without a post", &outcome)?;
        }
        Ok(())
    }

    async fn image(&self, without: &str) -> Verdict {
        let image = Media {
            file_name: "image.png".into(),
            mime: "image/png".into(),
            width: 800,
            height: 600,
            alt: "A loaf".into(),
            public_url: "https://media.example/image.png".into(),
            ..Media::default()
        };
        let (frozen, _) = self.publish(Post { media: vec![image], ..self.post() }).await?;
        expect(frozen != without, "a request that refers to the image", &frozen)
    }

    async fn thread(&self, first: &str, remote: &Remote) -> Verdict {
        let reply = Post { root: Some(remote.clone()), parent: Some(remote.clone()), ..self.post() };
        let (frozen, _) = self.publish(reply).await?;
        expect(frozen != first, "a request that refers to the earlier post", &frozen)
    }

    async fn found(&self, frozen: &str, remote: &Remote) -> Verdict {
        self.send_with(Fault::LostResponse, frozen).await;
        let found = self.session.look_up(frozen, KEY, NOW).await?;
        expect(matches!(found.as_slice(), [only] if only.id == remote.id), &format!("post {}", remote.id), &found)?;
        let [web_page, ..] = RUBBISH;
        for fault in [Fault::LostRequest, OUTAGE, web_page] {
            self.set_fault(Some(fault));
            let result = self.session.look_up(frozen, KEY, NOW).await;
            expect(is_error(&result), "an error when the posts can't be read", &result)?;
        }
        Ok(())
    }

    async fn absent(&self, frozen: &str) -> Verdict {
        self.send_with(Fault::LostRequest, frozen).await;
        let found = self.session.look_up(frozen, KEY, NOW).await?;
        expect(found.is_empty(), "no post", &found)
    }

    async fn other_post(&self) -> Verdict {
        let mut other = Post { key: "another-key".into(), text: "Something else entirely".into(), ..self.post() };
        other.fields.0.entry("title".into()).and_modify(|title| *title = "Another title".into());
        let frozen = self.session.prepare(other, &[]).await?;
        self.server.state().stage = Stage::Published;
        let found = self.session.look_up(&frozen, "another-key", NOW).await?;
        expect(found.is_empty(), "no post", &found)
    }

    async fn take_down(&self, remote: &Remote) -> Verdict {
        self.server.state().stage = Stage::Published;
        self.set_fault(Some(OUTAGE));
        let result = self.session.take_down(remote).await;
        expect(is_error(&result), "an error in an outage", &result)?;
        self.set_fault(None);
        self.session.take_down(remote).await?;
        expect(self.server.state().stage == Stage::Removed, "one of `requests.take_down`", &None::<()>)?;
        Ok(self.session.take_down(remote).await?)
    }

    async fn figures(&self, remote: &Remote) -> Verdict {
        self.server.state().stage = Stage::Published;
        let posts = self.session.figures(None).await?.posts;
        expect(posts.iter().any(|post| post.remote.id == remote.id), &format!("post {}", remote.id), &posts)
    }
}

//! Which test posts an account takes. The network's own rules decide, so a new network needs nothing here.

use std::collections::BTreeMap;
use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use clap::ValueEnum;
use contract::ApiError;
use contract::library::{MediaRead, ReadMedia};
use contract::program::Language;
use domain::account::Account;
use domain::id::MediaId;
use domain::network::options::{self, OptionValue, Options};
use domain::post::{Content, Image, Part};
use domain::text::ImageFacts;
use engine::Host;
use jiff::Timestamp;
use serde::Serialize;

use super::{Arguments, bad_request};
use crate::media;

const POLL: &str = "poll";

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, ValueEnum)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    Text,
    Link,
    Image,
    Carousel,
    Video,
    Poll,
    /// A post and a reply or comment below it
    Thread,
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_possible_value().map_or(Ok(()), |value| f.write_str(value.get_name()))
    }
}

#[derive(Debug, Default)]
pub struct Plan {
    pub posts: Vec<(Kind, Content)>,
    /// Why the other kinds aren't tested.
    pub skipped: BTreeMap<Kind, String>,
    /// The posts' files that aren't in the library yet.
    pub new_media: Vec<MediaId>,
}

impl Plan {
    pub async fn new(host: &Host, account: &Account, arguments: &Arguments, now: Timestamp) -> Result<Self, ApiError> {
        let options = parse_options(account, &arguments.option)?;
        let mut files = Vec::new();
        for blue in [80, 200] {
            let data = BASE64.encode(engine::test_image(blue)?);
            files.push(host.run(ReadMedia { name: "sendoff-test.jpg".to_owned(), data, keep_metadata: false }).await?);
        }
        if let Some(path) = &arguments.video {
            let video = Some(media::upload(host, path, false).await?).filter(|read| read.media.kind.is_video());
            files.push(video.ok_or_else(|| bad_request(format!("{} isn't a video.", path.display())))?);
        }
        let writer = Writer { account, options, files: &files, link: arguments.link.as_deref(), now };
        let mut plan = Self::default();
        for &kind in
            Kind::value_variants().iter().filter(|kind| arguments.only.is_empty() || arguments.only.contains(kind))
        {
            match writer.write(kind) {
                Ok(content) => plan.posts.push((kind, content)),
                Err(reason) => drop(plan.skipped.insert(kind, reason)),
            }
        }
        if plan.posts.is_empty() {
            let reasons: Vec<String> = plan.skipped.iter().map(|(kind, reason)| format!("{kind}: {reason}")).collect();
            return Err(bad_request(format!("There is nothing to test. {}", reasons.join(" "))));
        }
        let used: Vec<MediaId> = plan.posts.iter().flat_map(|(_, content)| content.media()).collect();
        let new = files.iter().filter(|file| file.known.is_none()).map(|file| file.media.id);
        plan.new_media = new.filter(|id| used.contains(id)).collect();
        Ok(plan)
    }
}

fn parse_options(account: &Account, given: &[String]) -> Result<Options, ApiError> {
    let (network, options) = (account.network, crate::post::options(&[account], given)?);
    let mut required = network.options().iter().filter(|spec| spec.required && options.applies(network, spec));
    match required.find(|spec| options.effective(network, spec.key).is_none()) {
        Some(spec) => Err(bad_request(format!(
            "{} needs --option {}=VALUE. `sendoff call list_networks` lists the choices.",
            network.name(),
            spec.key
        ))),
        None => Ok(options),
    }
}

struct Writer<'a> {
    account: &'a Account,
    options: Options,
    /// Two images, and the video if there is one.
    files: &'a [MediaRead],
    link: Option<&'a str>,
    now: Timestamp,
}

impl Writer<'_> {
    /// The test post, or why there is none.
    fn write(&self, kind: Kind) -> Result<Content, String> {
        let (none, image, video) = (0..0, 0..1, 2..3);
        let with = |files: std::ops::Range<usize>| {
            self.with_files(kind, self.files.get(files).ok_or("Pass --video FILE to test this.")?)
        };
        match kind {
            Kind::Text | Kind::Poll => with(none),
            Kind::Image => with(image),
            Kind::Carousel => with(0..2),
            Kind::Video => with(video),
            Kind::Link | Kind::Thread => {
                with(none).or_else(|why| with(image).or_else(|_| with(video)).map_err(|_| why))
            }
        }
    }

    fn with_files(&self, kind: Kind, files: &[MediaRead]) -> Result<Content, String> {
        // networks refuse a text that was posted before
        let (network, stamp) = (self.account.network, self.now.strftime("%Y-%m-%d %H:%M:%S"));
        let mut text = format!("Sendoff test, please ignore: {kind}, {stamp} UTC");
        if kind == Kind::Link {
            text = format!("{text}\n{}", self.link.ok_or("Pass --link URL to test this.")?);
        }
        let images = files.iter().map(|file| Image { media: file.media.id, alt: "A test file".to_owned() }).collect();
        let parts = vec![Part { text, images, ..Part::default() }];
        let mut content = Content { parts, options: self.options.clone(), ..Content::default() };
        if kind == Kind::Thread {
            content.parts.push(Part { text: format!("Sendoff test reply, {stamp} UTC"), ..Part::default() });
        }
        if kind == Kind::Poll {
            network.options().iter().find(|spec| spec.key == POLL).ok_or("Sendoff has no polls on this network.")?;
            content.options.set(network, POLL, Some(OptionValue::List(vec!["One".to_owned(), "Two".to_owned()])));
            if let Some(spec) = network.option("poll_question") {
                content.options.set(network, spec.key, Some(OptionValue::Text("One or two?".to_owned())));
            }
        }
        let media = |id| files.iter().map(|file| &file.media).find(|media| media.id == id);
        if let Some(violation) = options::violations_with_files(self.account, &content, media).first() {
            return Err(format!(
                "{}.",
                network_texts::rules(Language::English).violation(violation).trim_end_matches('.')
            ));
        }
        let broken =
            domain::content_violations(self.account, &content, |it| Some(ImageFacts::of(media(it.media)?, &it.alt)));
        match broken.into_iter().flat_map(|(_, violations)| violations).next() {
            Some(violation) => Err(format!("{}.", violation.sentence().trim_end_matches('.'))),
            None => Ok(content),
        }
    }
}

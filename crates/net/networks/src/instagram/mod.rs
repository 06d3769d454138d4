//! Instagram professional accounts, through the API with Instagram Login (developers.facebook.com/docs/instagram-platform).

mod inbox;
pub(crate) mod tags;

use domain::account::Profile;
use domain::job::{Outcome, Remote};
use domain::metrics::{Figures, Format};
use domain::network::Network::{self, Instagram as NETWORK};
use serde_json::{Map, Value, json};

use crate::adapter::{ImageFile, MediaHelp, PrepareInput};
use crate::error::{CallError, PrepareError, RefreshError};
use crate::extras::Extra;
use crate::inspection::{Inspection, Permissions, Purpose};
use crate::meta::containers::{Dialect, TAGS_FAILED, file_fields, joined};
use crate::meta::{self, Insights, node};
use crate::platform::{
    Client, Evidence, Frozen, Messaging, OAuth, Platform, Problem, Session, filled, id_at, if_on, non_empty, option,
    page, parent_id, profile, reading, refuse, remote, segment,
};
use crate::reader::{AccountReading, Ask, Fields as _, Page, unexpected};

const OAUTH: OAuth = OAuth {
    consent: ("https://www.instagram.com", "/oauth/authorize"),
    token: ("https://api.instagram.com", "/oauth/access_token"),
    scopes: (
        "instagram_business_basic instagram_business_content_publish",
        "instagram_business_manage_comments instagram_business_manage_insights instagram_business_manage_messages",
    ),
    separator: ",",
    ..OAuth::USUAL
};
const DIALECT: Dialect = Dialect {
    grant: "ig",
    edge: "media",
    publish_edge: "media_publish",
    insights_edge: "insights",
    status: ("status_code", "status"),
    post_fields: "id,caption,timestamp,permalink,media_type,like_count,comments_count",
};
/// Stands in the place of a story's text in its frozen request.
const STORY: &str = "";

#[derive(Debug)]
pub(crate) struct Instagram;

/// The fields of the container that is published, which a carousel's items can't have.
fn post_fields(input: &PrepareInput<'_>) -> Map<String, Value> {
    let fields = [
        ("collaborators", json!(non_empty(input.options.people(NETWORK, "collaborators")))),
        ("location_id", json!(input.options.location(NETWORK))),
        ("is_ai_generated", json!(if_on(input.options, NETWORK, "ai"))),
    ];
    fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// Instagram takes alt text only for images outside stories.
fn fields(
    input: &PrepareInput<'_>,
    file: &ImageFile,
    at: usize,
    help: &MediaHelp<'_>,
    is_story: bool,
    more: Value,
) -> Result<Value, PrepareError> {
    let mut fields = file_fields(file, at, help)?;
    if is_story || file.kind.is_video() {
        fields.remove("alt_text");
    }
    fields.insert("user_tags".to_owned(), json!(tags::on_file(input, at, "username")));
    Ok(joined(fields, more))
}

#[boxed::async_impl]
impl Platform for Instagram {
    fn network(&self) -> Network {
        NETWORK
    }

    fn messaging(&self) -> Option<&dyn Messaging> {
        Some(self)
    }

    fn problem(&self, body: &Value) -> Option<Problem> {
        meta::problem(body)
    }

    fn oauth(&self, _: &str) -> Option<&'static OAuth> {
        Some(&OAUTH)
    }

    async fn accounts(&self, api: &Client<'_>) -> Result<Vec<(Session, Profile)>, CallError> {
        DIALECT.accounts(api).await
    }

    async fn renew(&self, api: &Client<'_>) -> Result<Session, RefreshError> {
        DIALECT.renew(api).await
    }

    async fn profile(&self, api: &Client<'_>) -> Result<Profile, CallError> {
        let me = meta::read(api, "me", "user_id,username,name").await?;
        let (id, handle) = id_at(&me, "/user_id").zip(me.text("/username")).ok_or_else(|| unexpected("profile"))?;
        Ok(profile(
            &id,
            handle,
            me.text("/name").unwrap_or_default(),
            format!("https://www.instagram.com/{}", segment(handle)),
        ))
    }

    async fn inspect(&self, api: &Client<'_>) -> Result<Inspection, CallError> {
        let mut found =
            Inspection { permissions: Permissions::PublishingOnly, cannot_delete: true, ..api.inspection() };
        match meta::inspect::publishing_limit(api, "content_publishing_limit").await {
            Err(error) if meta::inspect::lacks_permission(&error) => {
                found.missing.push(("instagram_business_content_publish".to_owned(), Purpose::Publishing));
            }
            quota => found.quota = quota?,
        }
        Ok(found)
    }

    /// Only a video has a `thumbnail_url`. Media with copyrighted material has no `media_url`.
    async fn post_image_url(&self, api: &Client<'_>, remote_id: &str) -> Result<Option<String>, CallError> {
        let post = meta::read(api, remote_id, "media_type,media_url,thumbnail_url").await?;
        let image = post.text("/media_url").filter(|_| post.text("/media_type") != Some("VIDEO"));
        Ok(post.text("/thumbnail_url").or(image).map(str::to_owned))
    }

    async fn avatar_url(&self, api: &Client<'_>) -> Result<Option<String>, CallError> {
        Ok(meta::read(api, "me", "profile_picture_url").await?.text("/profile_picture_url").map(str::to_owned))
    }

    async fn prepare(
        &self,
        api: &Client<'_>,
        input: &PrepareInput<'_>,
        help: &MediaHelp<'_>,
    ) -> Result<Frozen, PrepareError> {
        let placement = option(input.options, NETWORK, "placement");
        let (is_story, caption) = (placement == Some("story"), filled(input.text));
        let container = match (input.reply, input.images) {
            (Some(reply), []) if !is_story => {
                let root = parent_id(reply.root)?;
                return Ok(
                    Frozen::new(node(api, root, "comments"), json!({ "message": input.text }), input.text).below(root)
                );
            }
            (Some(_), _) => {
                return Err(refuse("An Instagram comment can't have files, and a story can't have comments."));
            }
            (None, [file]) if is_story => fields(input, file, 0, help, true, json!({ "media_type": "STORIES" }))?,
            (None, _) if is_story => return Err(refuse("An Instagram story has exactly one image or video.")),
            (None, [file]) if file.kind.is_video() => {
                let reel = json!({
                    "media_type": "REELS",
                    "caption": caption,
                    "share_to_feed": placement != Some("reel_only"),
                    "cover_url": help.cover_url,
                    "thumb_offset": input.options.cover_ms(NETWORK),
                });
                fields(input, file, 0, help, false, reel)?
            }
            (None, [file]) => fields(input, file, 0, help, false, json!({ "caption": caption }))?,
            (None, files) => {
                let mut children = Vec::new();
                for (at, file) in files.iter().enumerate() {
                    let item =
                        json!({ "is_carousel_item": true, "media_type": file.kind.is_video().then_some("VIDEO") });
                    children.push(DIALECT.create(api, &fields(input, file, at, help, false, item)?).await?);
                }
                json!({ "media_type": "CAROUSEL", "children": children.join(","), "caption": caption })
            }
        };
        let container = DIALECT.create(api, &joined(post_fields(input), container)).await?;
        let frozen = DIALECT.freeze(api, container, if is_story { STORY } else { input.text }, help).await;
        let tags = input.options.effective(NETWORK, "user_tags").map(|_| Extra::Tags);
        Ok(Frozen { extras: tags.into_iter().collect(), ..frozen })
    }

    /// Tags can't be added later, so this only reports whether they were dropped.
    async fn add_extra(&self, api: &Client<'_>, post: &Remote, _: &Extra, _: &MediaHelp<'_>) -> Result<(), CallError> {
        if post.cid == TAGS_FAILED { Err(api.refusal(TAGS_FAILED)) } else { Ok(()) }
    }

    async fn send(&self, api: &Client<'_>, frozen: &Frozen, _: &[ImageFile]) -> Outcome {
        match frozen.is_follow_up() {
            true => meta::publish(api, frozen, |body| Some(remote(&id_at(body, "/id")?, ""))).await,
            false => DIALECT.publish(api, frozen).await,
        }
    }

    async fn look_up(&self, api: &Client<'_>, frozen: &Frozen) -> Result<Evidence, CallError> {
        if frozen.is_follow_up() {
            let (comments, _) = meta::list(api, &frozen.path, "id,text,timestamp", None).await?;
            return Ok(Evidence::Latest(comments.iter().filter_map(meta::seen).collect()));
        }
        match DIALECT.look_up(api, frozen, &api.session.id, DIALECT.edge).await? {
            // without a caption it may be a story, and those have a list of their own
            Evidence::PublishedAmong(mut posts) if frozen.text == STORY => {
                let (stories, _) =
                    meta::list(api, &node(api, &api.session.id, "stories"), "id,timestamp,permalink", None).await?;
                posts.extend(stories.iter().filter_map(meta::seen));
                Ok(Evidence::PublishedAmong(posts))
            }
            evidence => Ok(evidence),
        }
    }

    async fn account_figures(&self, api: &Client<'_>) -> Result<AccountReading, CallError> {
        let followers = meta::read(api, "me", "followers_count").await?.count("/followers_count");
        let window = [("period", "lifetime"), ("timeframe", "this_month"), ("metric_type", "total_value")];
        Ok(AccountReading {
            followers,
            demographics: DIALECT.demographics(api, followers, &window).await?,
            days: Vec::new(),
        })
    }

    async fn post_figures(&self, api: &Client<'_>, ask: Ask<'_>) -> Result<Page, CallError> {
        let (posts, next) =
            meta::list(api, &node(api, &api.session.id, DIALECT.edge), DIALECT.post_fields, ask.cursor).await?;
        let readings = posts.iter().map(|one| {
            let format = match one.text("/media_type") {
                Some("VIDEO") => Format::Video,
                Some("CAROUSEL_ALBUM") => Format::Carousel,
                _ => Format::Image,
            };
            let figures = Figures {
                likes: one.count("/like_count"),
                replies: one.count("/comments_count"),
                ..Figures::default()
            };
            Some(reading(meta::seen(one)?, format, figures))
        });
        Insights::add_to(api, page(readings, next, ask)).await
    }
}

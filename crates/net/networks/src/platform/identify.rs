//! Finds the post behind a link among the account's own posts, or in the link alone where the network lists none.

use domain::job::{Lookup, Remote, plus};
use domain::network::Network;
use jiff::Timestamp;

use super::{Client, Evidence, Frozen, remote};
use crate::link::{LinkError, PostLink, segments};
use crate::reader::Ask;

/// A post that is this much older than the request is another one, even if the clocks differ.
const OLDER_S: i64 = 60 * 60;

pub(super) async fn identify(
    api: &Client<'_>,
    link: &PostLink,
    frozen: &Frozen,
    sent_at: Timestamp,
) -> Result<Remote, LinkError> {
    let (network, since) = (api.session.network, plus(sent_at, -OLDER_S));
    let is_linked = |post: &Remote| {
        post.id == link.id
|| (network == Network::Facebook && post.cid == link.id)
            // Facebook's ids start with the Page's, and Reddit's with their kind
            || post.id.ends_with(&format!("_{}", link.id))
            || (network != Network::LinkedIn && PostLink::parse(network, &post.url).is_ok_and(|own| own.id == link.id))
    };
    let own: Vec<(Remote, Timestamp)> = match api.platform.look_up(api, frozen).await? {
        Evidence::Latest(posts) | Evidence::PublishedAmong(posts) => {
            posts.into_iter().map(|post| (post.remote, post.at)).collect()
        }
        Evidence::Settled(Lookup::Found { remote }) if is_linked(&remote) => return Ok(remote),
        Evidence::Settled(Lookup::Unknowable { .. }) => return from_link(api, link, frozen),
        Evidence::Settled(_) if frozen.is_follow_up() => return Err(LinkError::Opaque),
        // the user may have posted it themselves
        Evidence::Settled(_) => {
            let page = api.platform.post_figures(api, Ask { since, cursor: None, limit: 100 }).await?;
            page.posts.iter().map(|post| (remote(&post.remote_id, &post.url), post.published_at)).collect()
        }
    };
    // these links may name the right post by an id that the API doesn't list
    let has_other_ids = match network {
        Network::Facebook => link.owner.is_empty(),
        Network::LinkedIn => is_activity(link),
        _ => false,
    };
    match own.into_iter().find(|(post, _)| is_linked(post)) {
        Some((_, at)) if at < since => Err(LinkError::OtherPost),
        Some((post, _)) => Ok(post),
        None if has_other_ids || frozen.is_follow_up() => Err(LinkError::Opaque),
        None => Err(LinkError::NotFound),
    }
}

fn is_activity(link: &PostLink) -> bool {
    link.id.starts_with("urn:li:activity:")
}

fn from_link(api: &Client<'_>, link: &PostLink, frozen: &Frozen) -> Result<Remote, LinkError> {
    let post = remote(&link.id, link.url.as_str());
    let reply_only = |post: Remote| Remote { cid: Remote::REPLY_ONLY.to_owned(), ..post };
    match (api.session.network, segments(&link.url).as_slice()) {
        // an album is several messages, and the link names one
        (Network::Telegram, _) if frozen.files > 1 => Ok(reply_only(post)),
        (Network::Telegram, _) => Ok(post),
        (Network::Discord, [_, _, channel, _]) => {
            let in_thread = api.session.place.split('/').nth(1) != Some(*channel);
            Ok(Remote { cid: if in_thread { (*channel).to_owned() } else { String::new() }, ..post })
        }
        (Network::LinkedIn, _) if !frozen.is_follow_up() => {
            let post = remote(&link.id, &format!("https://www.linkedin.com/feed/update/{}", link.id));
            // comments take an activity's id, but the Posts API doesn't
            Ok(if is_activity(link) { reply_only(post) } else { post })
        }
        _ => Err(LinkError::Opaque),
    }
}

use super::{Address, AppGuide, Descriptor, MediaTransport, Network, TextKey, Verified, WayBack, fields};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::TikTok,
    summary: TextKey("tiktok-summary"),
    address: Address::Api("https://open.tiktokapis.com"),
    ways_back: &[WayBack::Loopback],
    app: Some(AppGuide {
        console: "https://developers.tiktok.com/apps",
        needs: TextKey("tiktok-needs"),
        steps: STEPS,
        permissions: &[
            ("direct", "user.info.basic user.info.stats video.list video.publish video.upload"),
            ("drafts", "user.info.basic video.upload"),
        ],
        labels: ["Redirect URI", "Client key", "Client secret"],
        kind_steps: &[("direct", TextKey("tiktok-direct-scopes")), ("drafts", TextKey("tiktok-drafts-scopes"))],
        kinds: &[("direct", TextKey("tiktok-kind-direct")), ("drafts", TextKey("tiktok-kind-drafts"))],
        port: 17_467,
        ..super::USUAL_APP
    }),
    settles_after_s: 300,
    media: MediaTransport::InRequest,
    follow_ups: false,
    verified: Verified::Documentation,
    options: OPTIONS,
    ..super::USUAL
};

const STEPS: &[TextKey] = &[TextKey("tiktok-create-app"), TextKey("tiktok-callback"), TextKey("tiktok-copy-keys")];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::must_choose(
        "privacy",
        TextKey("tiktok-privacy"),
        &[
            ("inbox", TextKey("tiktok-privacy-inbox")),
            ("PUBLIC_TO_EVERYONE", TextKey("tiktok-privacy-everyone")),
            ("FOLLOWER_OF_CREATOR", TextKey("tiktok-privacy-followers")),
            ("MUTUAL_FOLLOW_FRIENDS", TextKey("tiktok-privacy-friends")),
            ("SELF_ONLY", TextKey("tiktok-privacy-only-me")),
        ],
    ),
    OptionSpec::flag("comments", TextKey("tiktok-comments")),
    OptionSpec::flag("duet", TextKey("tiktok-duet")),
    OptionSpec::flag("stitch", TextKey("tiktok-stitch")),
    OptionSpec::new(
        "commercial",
        TextKey("tiktok-commercial"),
        OptionKind::Choice {
            unset: TextKey("tiktok-commercial-none"),
            choices: &[
                ("own_brand", TextKey("tiktok-commercial-own-brand")),
                ("paid", TextKey("tiktok-commercial-paid")),
            ],
        },
    ),
    OptionSpec::flag("ai", TextKey("tiktok-ai")),
    fields::cover_frame(1).excludes(&["privacy=inbox"]),
];

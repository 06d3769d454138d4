use super::{Address, AppGuide, Descriptor, Network, TextKey, Verified, WayBack};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Reddit,
    summary: TextKey("reddit-summary"),
    address: Address::Api("https://oauth.reddit.com"),
    ways_back: &[WayBack::Loopback],
    app: Some(AppGuide {
        console: "https://www.reddit.com/prefs/apps",
        needs: TextKey("reddit-needs"),
        steps: STEPS,
        permissions: &[("", "identity submit history read flair edit mysubreddits privatemessages")],
        labels: ["Redirect URI", "Client ID", "Secret"],
        is_rarely_approved: true,
        port: 17_466,
        secret_required: false,
        ..super::USUAL_APP
    }),
    settles_after_s: 300,
    verified: Verified::Documentation,
    options: OPTIONS,
    inbox: Some(&super::inbox::REDDIT),
    ..super::USUAL
};

const STEPS: &[TextKey] = &[TextKey("reddit-create-app"), TextKey("reddit-copy-keys")];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::new("subreddit", TextKey("reddit-subreddit"), OptionKind::Text { length: 30, suggested: true })
        .required(),
    OptionSpec::new("flair", TextKey("reddit-flair"), OptionKind::Text { length: 64, suggested: true }),
    OptionSpec::flag("nsfw", TextKey("reddit-nsfw")),
];

use super::{Address, AppGuide, DeliveryClass, Descriptor, MediaTransport, Network, TextKey, WayBack, fields};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Threads,
    summary: TextKey("threads-summary"),
    address: Address::Api("https://graph.threads.net"),
    ways_back: &[WayBack::Https],
    app: Some(AppGuide {
        console: "https://developers.facebook.com/apps",
        needs: TextKey("threads-needs"),
        steps: STEPS,
        permissions: &[(
            "",
            "threads_basic threads_content_publish threads_delete threads_manage_insights \
             threads_manage_mentions threads_manage_replies threads_read_replies",
        )],
        labels: ["Redirect Callback URL", "Threads app ID", "Threads app secret"],
        ..super::USUAL_APP
    }),
    // a new container or carousel item isn't visible yet, or a download failed
    temporary_errors: &["4279009", "4279004", "2207052", "2207027", "FAILED_DOWNLOADING"],
    delivery: DeliveryClass::Staged,
    key_lifetime_s: super::STAGED_LIFETIME_S,
    media: MediaTransport::Fetched,
    options: OPTIONS,
    inbox: Some(&super::inbox::THREADS),
    ..super::USUAL
};

const STEPS: &[TextKey] = &[
    TextKey("threads-create-app"),
    TextKey("threads-permissions"),
    TextKey("threads-tester"),
    TextKey("threads-callback"),
    TextKey("threads-copy-keys"),
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::new(
        "reply_control",
        TextKey("threads-replies"),
        OptionKind::Choice {
            unset: TextKey("threads-replies-everyone"),
            choices: &[
                ("accounts_you_follow", TextKey("threads-replies-following")),
                ("mentioned_only", TextKey("threads-replies-mentioned")),
            ],
        },
    ),
    fields::poll(25),
    fields::QUOTE,
];

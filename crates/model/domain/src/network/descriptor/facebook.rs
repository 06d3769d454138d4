use super::{Address, AppGuide, Descriptor, Network, TextKey, WayBack, fields};
use crate::media::MediaType::{Jpeg, Png};
use crate::network::options::{Needs, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Facebook,
    summary: TextKey("facebook-summary"),
    address: Address::Api("https://graph.facebook.com"),
    ways_back: &[WayBack::Https],
    app: Some(AppGuide {
        console: "https://developers.facebook.com/apps",
        needs: TextKey("facebook-needs"),
        steps: STEPS,
        permissions: &[(
            "",
            "pages_show_list business_management pages_manage_posts pages_manage_engagement \
             pages_manage_metadata pages_read_engagement pages_read_user_content read_insights pages_messaging",
        )],
        labels: ["Valid OAuth Redirect URI", "App ID", "App secret"],
        ..super::USUAL_APP
    }),
    placements: &[("reel", "yes", super::Placement::Reel), ("story", "yes", super::Placement::Story)],
    options: OPTIONS,
    inbox: Some(&super::inbox::FACEBOOK),
    ..super::USUAL
};

const STEPS: &[TextKey] = &[
    TextKey("facebook-create-app"),
    TextKey("facebook-permissions"),
    TextKey("facebook-callback"),
    TextKey("facebook-go-live"),
    TextKey("facebook-copy-keys"),
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::flag("reel", TextKey("facebook-reel")),
    OptionSpec::flag("story", TextKey("facebook-story")).excludes(&["reel"]).since(5),
    fields::cover(&[Jpeg, Png], 10_000_000).excludes(&["story"]),
    fields::captions(200_000).excludes(&["story"]),
    fields::CAPTIONS_LANGUAGE,
    fields::AI.needs(Needs::Video).excludes(&["story"]),
];

use super::{Address, AppGuide, Descriptor, Network, WayBack, Words};
use crate::network::options::OptionSpec;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Facebook,
    summary: Words {
        en: "Pages, with your own Meta app. No review for your own pages.",
        de: "Seiten, mit Ihrer eigenen Meta-App. Für eigene Seiten ohne Prüfung.",
    },
    address: Address::Api("https://graph.facebook.com"),
    ways_back: &[WayBack::Https],
    app: Some(AppGuide {
        console: "https://developers.facebook.com/apps",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Valid OAuth Redirect URI", "App ID", "App secret"],
        ..super::USUAL_APP
    }),
    placements: &[("reel", "yes", super::Placement::Reel)],
    options: OPTIONS,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "You need a Facebook Page and a free Meta developer account. Personal profiles can’t be connected.",
    de: "Sie brauchen eine Facebook-Seite und ein kostenloses Meta-Entwicklerkonto. Private Profile lassen sich nicht verbinden.",
};

const STEPS: &[Words] = &[
    Words {
        en: "Create an app with the use cases “Manage everything on your Page” and “Messenger from Meta”.",
        de: "Erstellen Sie eine App mit den Anwendungsfällen „Manage everything on your Page“ und „Messenger from Meta“.",
    },
    Words {
        en: "Under “Permissions and features”, add all of these: pages_show_list, business_management, pages_manage_posts, pages_manage_engagement, pages_manage_metadata, pages_read_engagement, pages_read_user_content, read_insights, pages_messaging (Messenger).",
        de: "Fügen Sie unter „Permissions and features“ alle diese hinzu: pages_show_list, business_management, pages_manage_posts, pages_manage_engagement, pages_manage_metadata, pages_read_engagement, pages_read_user_content, read_insights, pages_messaging (Messenger).",
    },
    Words {
        en: "Under “Facebook Login > Settings”, add the URL shown below.",
        de: "Tragen Sie unter „Facebook Login > Settings“ die unten gezeigte URL ein.",
    },
    Words {
        en: "Switch the app to Live. Until then, only you can see its posts.",
        de: "Schalten Sie die App auf „Live“. Bis dahin sehen nur Sie ihre Beiträge.",
    },
    Words {
        en: "Copy the two keys from “App settings > Basic” into the fields below.",
        de: "Kopieren Sie die beiden Schlüssel aus „App settings > Basic“ in die Felder unten.",
    },
];

const OPTIONS: &[OptionSpec] =
    &[OptionSpec::flag("reel", Words { en: "Post the video as a reel", de: "Video als Reel posten" })];

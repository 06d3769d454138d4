use super::{Address, AppGuide, Descriptor, MediaTransport, Network, Verified, WayBack, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::TikTok,
    summary: Words {
        en: "Videos, with your own app. Without TikTok’s audit, as drafts.",
        de: "Videos, mit Ihrer eigenen App. Ohne TikToks Audit als Entwürfe.",
    },
    address: Address::Api("https://open.tiktokapis.com"),
    ways_back: &[WayBack::Loopback],
    app: Some(AppGuide {
        console: "https://developers.tiktok.com/apps",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Redirect URI", "Client key", "Client secret"],
        kind_steps: KIND_STEPS,
        kinds: &[
            ("direct", Words { en: "Posts, drafts and figures", de: "Beiträge, Entwürfe und Zahlen" }),
            ("drafts", Words { en: "Drafts only", de: "Nur Entwürfe" }),
        ],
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

const NEEDS: Words = Words {
    en: "Public posts need an audit that TikTok rarely grants. Without it, Sendoff sends each video to your TikTok inbox as a draft, and you publish it there.",
    de: "Öffentliche Beiträge brauchen ein Audit, das TikTok selten gewährt. Ohne Audit sendet Sendoff jedes Video als Entwurf an Ihren TikTok-Posteingang, und Sie veröffentlichen es dort.",
};

const STEPS: &[Words] = &[
    Words {
        en: "Create a Desktop app with “Login Kit” and the “Content Posting API”. Until TikTok approves it, use its Sandbox and add your account as a target user.",
        de: "Erstellen Sie eine Desktop-App mit „Login Kit“ und der „Content Posting API“. Bis TikTok sie genehmigt, nutzen Sie ihre Sandbox und fügen Ihr Konto als „Target user“ hinzu.",
    },
    Words {
        en: "Under “Login Kit”, add the URL shown below.",
        de: "Tragen Sie unter „Login Kit“ die unten gezeigte URL ein.",
    },
    Words {
        en: "Copy the two keys into the fields below. The Sandbox has its own keys.",
        de: "Kopieren Sie die beiden Schlüssel in die Felder unten. Die Sandbox hat eigene Schlüssel.",
    },
];

const KIND_STEPS: &[(&str, Words)] = &[
    (
        "direct",
        Words {
            en: "To publish, switch on “Direct Post” and add all of these scopes: user.info.basic, user.info.stats, video.list, video.publish, video.upload.",
            de: "Schalten Sie zum Veröffentlichen „Direct Post“ ein und fügen Sie alle diese Scopes hinzu: user.info.basic, user.info.stats, video.list, video.publish, video.upload.",
        },
    ),
    (
        "drafts",
        Words {
            en: "For drafts only, add the scopes user.info.basic and video.upload.",
            de: "Fügen Sie für Entwürfe die Scopes user.info.basic und video.upload hinzu.",
        },
    ),
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::must_choose(
        "privacy",
        Words { en: "Who can watch", de: "Wer zusehen darf" },
        &[
            (
                "inbox",
                Words {
                    en: "Nobody yet: send as a draft to my inbox",
                    de: "Noch niemand: als Entwurf an meinen Posteingang",
                },
            ),
            ("PUBLIC_TO_EVERYONE", Words { en: "Everyone", de: "Alle" }),
            ("FOLLOWER_OF_CREATOR", Words { en: "Followers", de: "Follower" }),
            ("MUTUAL_FOLLOW_FRIENDS", Words { en: "Friends", de: "Freunde" }),
            ("SELF_ONLY", Words { en: "Only me", de: "Nur ich" }),
        ],
    ),
    OptionSpec::flag("comments", Words { en: "Allow comments", de: "Kommentare erlauben" }),
    OptionSpec::flag("duet", Words { en: "Allow Duet", de: "Duett erlauben" }),
    OptionSpec::flag("stitch", Words { en: "Allow Stitch", de: "Stitch erlauben" }),
    OptionSpec::new(
        "commercial",
        Words { en: "Commercial content", de: "Kommerzieller Inhalt" },
        OptionKind::Choice {
            unset: Words { en: "None", de: "Nein" },
            choices: &[
                ("own_brand", Words { en: "Promotes my own brand", de: "Wirbt für meine Marke" }),
                ("paid", Words { en: "Paid partnership", de: "Bezahlte Partnerschaft" }),
            ],
        },
    ),
    OptionSpec::flag("ai", Words { en: "AI-generated video", de: "KI-generiertes Video" }),
];

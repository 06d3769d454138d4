//! The names that the REST API and the window share: token scopes and webhook events.

use serde::{Deserialize, Serialize};

macro_rules! named {
    ($(#[$doc:meta])* $name:ident { $($variant:ident = $wire:literal,)+ }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum $name {
            $(#[serde(rename = $wire)] $variant,)+
        }

        impl $name {
            pub const ALL: [Self; [$($wire),+].len()] = [$(Self::$variant),+];

            pub const fn wire(self) -> &'static str {
                match self { $(Self::$variant => $wire,)+ }
            }

            /// Reads names that are separated by spaces, and skips those that this version doesn't know.
            pub fn split(text: &str) -> Vec<Self> {
                Self::ALL.into_iter().filter(|known| text.split(' ').any(|name| name == known.wire())).collect()
            }

            /// The opposite of `split`.
            pub fn join(all: &[Self]) -> String {
                all.iter().map(|one| one.wire()).collect::<Vec<_>>().join(" ")
            }
        }
    };
}

named! {
    /// What an API token may be used for. Its creator's role still applies.
    ApiScope {
        ContentRead = "content:read",
        ContentWrite = "content:write",
        ContentPublish = "content:publish",
        ContentApprove = "content:approve",
        AnalyticsRead = "analytics:read",
        InboxRead = "inbox:read",
        InboxWrite = "inbox:write",
        IdentitiesRead = "identities:read",
        IdentitiesWrite = "identities:write",
        OrganizationRead = "organization:read",
        OrganizationAdmin = "organization:admin",
    }
}

named! {
    /// What a webhook can subscribe to.
    WebhookEvent {
        Published = "content.published",
        Failed = "content.failed",
        ApprovalNeeded = "content.approval_needed",
        Approved = "content.approved",
    }
}

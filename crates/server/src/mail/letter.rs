//! What emails say. Anyone can have the server email a stranger, so the only user text in them is names, made inert (ADR 94).

use maud::{DOCTYPE, html};
use serde::{Deserialize, Serialize};

use crate::alerts::Alert;
use crate::brand::{Branding, inert};
use crate::organisations::invitations;

/// One kind of mail. Kept sealed: a code in it lets its reader in.
#[derive(Clone, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Letter {
    /// Somebody typed this address to make an account. Whether there is one already is found out when the mail is written,
    /// so that the page need not know.
    Register {
        code: String,
    },
    /// Somebody asked for a new password. Nothing is sent if there is no account.
    Reset {
        code: String,
    },
    /// Somebody is invited to an organisation, whether they have an account or not.
    Invitation {
        code: String,
        /// It counts for whoever has the link, not for the address alone.
        #[serde(default)]
        anyone_with_link: bool,
        /// The inviter's name and the organisation's. Emails that 0.2.0 queued have none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        from: Option<(String, String)>,
    },
    /// A guest is asked for their word about posts; each link leads to one text.
    Asked {
        links: Vec<String>,
        /// They were asked before, and not much time is left.
        #[serde(default)]
        still: bool,
    },
    /// A rule's report for a member or a guest.
    Report {
        /// Base64.
        pdf: String,
    },
    /// Proves that whoever follows such a link reads the mail of the guest.
    GuestCode {
        code: String,
    },
    PasswordChanged,
    FactorChanged {
        on: bool,
    },
    /// One of several was added or removed, or the person asked for new recovery codes.
    FactorsChanged,
    /// The last recovery code was used, and new ones were shown.
    RecoveryCodesRenewed,
    /// Somebody has the password, and tries codes.
    FactorGuessed,
    /// A refresh token was used twice.
    SessionEnded,
    /// To the owners of an organisation.
    DeletionScheduled,
    /// To a member of the organisation with this name.
    Alert {
        organisation: String,
        alert: Alert,
    },
}

impl std::fmt::Debug for Letter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Register { .. } => "Register(..)",
            Self::Reset { .. } => "Reset(..)",
            Self::Invitation { .. } => "Invitation(..)",
            Self::Asked { .. } => "Asked(..)",
            Self::Report { .. } => "Report(..)",
            Self::GuestCode { .. } => "GuestCode(..)",
            Self::PasswordChanged => "PasswordChanged",
            Self::FactorChanged { .. } => "FactorChanged",
            Self::FactorsChanged => "FactorsChanged",
            Self::RecoveryCodesRenewed => "RecoveryCodesRenewed",
            Self::FactorGuessed => "FactorGuessed",
            Self::SessionEnded => "SessionEnded",
            Self::DeletionScheduled => "DeletionScheduled",
            Self::Alert { .. } => "Alert(..)",
        })
    }
}

/// A mail as it is sent.
pub(crate) struct Written {
    pub subject: &'static str,
    pub text: String,
    pub html: String,
    pub pdf: Option<Vec<u8>>,
}

impl Written {
    /// With the organisation's banner on top. The subject and the sender stay the server's.
    pub(crate) fn branded(self, brand: Option<&Branding>, server: &str) -> Self {
        let Some(brand) = brand else { return self };
        let banner = format!("<body>{}", brand.mail_banner(server).into_string());
        let text = format!("{}\n\n{}", brand.name_in_mail(), self.text);
        Self { text, html: self.html.replacen("<body>", &banner, 1), ..self }
    }
}

impl Letter {
    /// `account`: whether there is an account with the address. `None`: this mail is not sent.
    pub(crate) fn write(&self, account: bool, server: &str) -> Option<Written> {
        let opening: String;
        let (subject, paragraphs, codes): (_, Vec<&str>, Vec<String>) = match self {
            Self::Alert { organisation, alert } => {
                let (subject, happened, advice) = alert.words(organisation);
                opening = happened;
                (subject, vec![opening.as_str(), advice], Vec::new())
            }
            Self::Register { code } if !account => (
                "Your Sendoff verification code",
                vec![
                    "Enter this code to finish creating your account:",
                    "The code is valid for 30 minutes. If you didn't sign up, ignore this email and no account will be created.",
                ],
                vec![code.clone()],
            ),
            Self::Register { .. } => (
                "You already have a Sendoff account",
                vec![
                    "Someone, perhaps you, tried to create an account with this email address. You already have one: \
                     sign in, or choose \"Forgot your password?\" on the sign-in page.",
                    "If this wasn't you, ignore this email. Your account hasn't changed.",
                ],
                Vec::new(),
            ),
            Self::Reset { .. } if !account => return None,
            Self::Reset { code } => (
                "Your Sendoff password reset code",
                vec![
                    "Enter this code to reset your password:",
                    "The code is valid for 30 minutes. Don't share it with anyone. If you didn't request it, ignore this email and your password won't change.",
                ],
                vec![code.clone()],
            ),
            Self::Invitation { code, anyone_with_link, from } => {
                let invited = match from {
                    Some((inviter, team)) => format!("{} has invited you to join \"{}\"", inert(inviter), inert(team)),
                    None => "You've been invited to join a team".to_owned(),
                };
                opening = format!(
                    "{invited} on Sendoff. Open this link on a computer with Sendoff installed, or choose \
                     \"Join an organisation\" in Sendoff and paste it:"
                );
                (
                    "You're invited to an organisation on Sendoff",
                    vec![
                        opening.as_str(),
                        match anyone_with_link {
                            true => {
                                "The link is valid for a week and works once, for anyone who has it, so don't share it. If you weren't expecting this, ignore this email."
                            }
                            false => {
                                "The link is valid for a week, for this email address only. If you weren't expecting this, ignore this email."
                            }
                        },
                    ],
                    vec![invitations::link(server, code)],
                )
            }
            Self::Asked { links, still: true } => (
                "Reminder: posts are waiting for your approval",
                vec![
                    "These posts still need your approval, and the deadline is close. Each link opens one post:",
                    "You don't need an account. If you weren't expecting this, ignore this email.",
                ],
                links.iter().map(|link| format!("{server}/review/{link}")).collect(),
            ),
            Self::Asked { links, still: false } => (
                "Posts are waiting for your approval",
                vec![
                    "A team using Sendoff has asked you to review posts. Each link opens one post:",
                    "You don't need an account. We'll send a code to this address to confirm it's you. The links are \
                     valid for two weeks. If you weren't expecting this, ignore this email.",
                ],
                links.iter().map(|link| format!("{server}/review/{link}")).collect(),
            ),
            Self::Report { .. } => (
                "Your social media report",
                vec![
                    "Your social media report is attached.",
                    "An organisation that you work with on Sendoff sends it automatically. Ask them if you no longer want it.",
                ],
                Vec::new(),
            ),
            Self::GuestCode { code } => (
                "Your code to review a post",
                vec![
                    "Enter this code on the review page:",
                    "The code is valid for 30 minutes. If you didn't open a review page, someone else has your link. Don't share this code.",
                ],
                vec![code.clone()],
            ),
            Self::PasswordChanged => (
                "Your Sendoff password was changed",
                vec![
                    "Your password was changed, and your other devices were signed out.",
                    "If this wasn't you, choose \"Forgot your password?\" on the sign-in page right away.",
                ],
                Vec::new(),
            ),
            Self::FactorChanged { on } => (
                match on {
                    true => "Your Sendoff account now has a second factor",
                    false => "Your Sendoff account's second factor was turned off",
                },
                vec![
                    match on {
                        true => {
                            "From now on, signing in requires a passkey or a code from your authenticator app. Your other devices were signed out."
                        }
                        false => {
                            "From now on, you only need your password to sign in. Your other devices were signed out."
                        }
                    },
                    "If this wasn't you, choose \"Forgot your password?\" on the sign-in page right away.",
                ],
                Vec::new(),
            ),
            Self::FactorsChanged => (
                "Your Sendoff account's second factors were changed",
                vec![
                    "A passkey or an authenticator app was added or removed, or new recovery codes were created. Your other devices were signed out.",
                    "If this wasn't you, choose \"Forgot your password?\" on the sign-in page right away.",
                ],
                Vec::new(),
            ),
            Self::RecoveryCodesRenewed => (
                "Your Sendoff account has new recovery codes",
                vec![
                    "Your last recovery code was used, so new ones were created. Store them separately from your devices.",
                    "If this wasn't you, choose \"Forgot your password?\" on the sign-in page right away.",
                ],
                Vec::new(),
            ),
            Self::FactorGuessed => (
                "Someone is trying to guess your Sendoff codes",
                vec![
                    "Someone who knows your password has repeatedly entered wrong codes. Authenticator codes are \
                     blocked until you sign in with a passkey or a recovery code.",
                    "If this wasn't you, choose \"Forgot your password?\" on the sign-in page right away. Resetting your password unblocks your codes.",
                ],
                Vec::new(),
            ),
            Self::DeletionScheduled => (
                "One of your Sendoff organisations will be deleted in 30 days",
                vec![
                    "An owner asked to delete an organisation that you own. In 30 days its posts, files and audit log \
                     will be deleted for good.",
                    "To keep it or export it first, open the organisation in Sendoff and go to Team, then Privacy.",
                ],
                Vec::new(),
            ),
            Self::SessionEnded => (
                "One of your devices was signed out of Sendoff",
                vec![
                    "One of your sessions appeared to be copied, so we ended it. This can happen when a computer is \
                     restored from a backup.",
                    "Sign in again on that device. If you don't know why this happened, change your password.",
                ],
                Vec::new(),
            ),
        };
        let mut text = String::new();
        for (number, paragraph) in paragraphs.iter().enumerate() {
            text.push_str(paragraph);
            text.push_str("\n\n");
            for code in codes.iter().filter(|_| number == 0) {
                text.push_str(&format!("    {code}\n\n"));
            }
        }
        text.push_str(&format!("Sendoff at {server}\n"));
        let html = html! {
            (DOCTYPE)
            html lang="en" {
                head { meta charset="utf-8"; title { (subject) } }
                body {
                    @for (number, paragraph) in paragraphs.iter().enumerate() {
                        p { (paragraph) }
                        @for code in codes.iter().filter(|_| number == 0) {
                            @if code.contains("://") {
                                p { a href=(code) { (code) } }
                            } @else {
                                p style="font:bold 1.5em monospace" { (code) }
                            }
                        }
                    }
                    p { "Sendoff at " (server) }
                }
            }
        };
        let pdf = match self {
            Self::Report { pdf } => Some(base64::Engine::decode(&base64::engine::general_purpose::STANDARD, pdf).ok()?),
            _ => None,
        };
        Some(Written { subject, text, html: html.into_string(), pdf })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_goes_only_to_those_whom_it_is_for() {
        let register = Letter::Register { code: "AB12-CD34".into() };
        assert!(register.write(false, "s").unwrap().text.contains("AB12-CD34"));
        let existing = register.write(true, "s").unwrap();
        assert!(!existing.text.contains("AB12") && !existing.html.contains("AB12"));
        let reset = Letter::Reset { code: "AB12-CD34".into() };
        assert!(reset.write(false, "s").is_none());
        assert!(reset.write(true, "s").unwrap().html.contains("AB12-CD34"));
        assert!(!format!("{reset:?}").contains("AB12"));
    }
}

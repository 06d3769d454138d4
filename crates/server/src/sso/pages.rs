//! The browser's pages for single sign-on.

use domain::sso::TestReport;
use domain::team::Role;
use maud::html;

use super::claims::Identity;
use super::stored::Provider;
use crate::authorize::flow::Flow;
use crate::authorize::pages::{Page, page, wrong};
use crate::random::Token;

const TITLE: &str = "Single sign-on";

pub(super) fn ask(flow: &Flow, typed: &str, error: Option<&str>) -> Page {
    let body = html! {
        (wrong(error))
        form method="post" action="/authorize/sso" {
            input type="hidden" name="flow" value=(flow.id());
            label for="email" { "Work email address, or your organisation's sign-in link" }
            input #email name="email" autocomplete="email" required maxlength="400" spellcheck="false" value=(typed) autofocus;
            button { "Continue" }
        }
        p { a href=(format!("/authorize/sign-in?flow={}", flow.id())) { "Sign in with a password" } }
    };
    page(TITLE, &html! {}, &body, None)
}

pub(super) fn choose(flow: &Flow, providers: &[Provider]) -> Page {
    let body = html! {
        @for provider in providers {
            p { a.button href=(format!("/authorize/sso/{}?flow={}", provider.id, flow.id())) { "Continue with " (provider.settings.name) } }
            p.hint { "Opens " (provider.settings.issuer) }
        }
        p { a href=(format!("/authorize/sign-in?flow={}", flow.id())) { "Sign in with a password" } }
    };
    page(TITLE, &html! {}, &body, None)
}

pub(super) fn link(link: &str) -> Page {
    let body = html! {
        p { "Open Sendoff, go to Team, choose \"Sign in to a server\" and paste this link as the server's URL:" }
        p { code { (link) } }
    };
    page(TITLE, &html! {}, &body, None)
}

const fn role_name(role: Option<Role>) -> &'static str {
    match role {
        Some(Role::Administrator) => "would join as an administrator",
        Some(Role::Approver) => "would join as an approver",
        Some(Role::Creator) => "would join as a creator",
        Some(Role::Viewer) => "would join as a viewer",
        Some(Role::Own(_)) => "would join with a custom role",
        Some(Role::Owner | Role::Guest) | None => "couldn't join",
    }
}

/// `report`: an owner's view, with what the provider sent.
pub(super) fn confirm_link(
    provider: &Provider,
    identity: &Identity,
    account: &str,
    report: Option<&TestReport>,
    token: &Token,
) -> Page {
    let settings = &provider.settings;
    let body = html! {
        p {
            (settings.name) " identified you as " strong { (identity.name) }
            @if let Some(email) = &identity.email { " (" (email) ")" }
            "."
        }
        @if let Some(report) = report {
            @if let Ok(groups) = &identity.groups {
                p {
                    "The claim " code { (settings.role_claim) }
                    @if groups.is_empty() { " is empty or wasn't sent." } @else { " holds " (groups.join(", ")) "." }
                }
            }
            p { "A new member like you " (role_name(report.role)) "." }
            (wrong(report.problem.as_deref()))
        }
        p { "Link this identity to the Sendoff account " strong { (account) } "? You can then sign in with " (settings.name) "." }
        form method="post" action="/account/sso" {
            input type="hidden" name="token" value=(token.text());
            button { "Link my account" }
        }
        p.hint { "Not your account, or only testing? Close this page." }
        @if let Some(report) = report {
            h2 { "Claims" }
            table.key {
                @for claim in &report.claims {
                    tr { th scope="row" { code { (claim.name) } } td { (claim.values.join(", ")) } }
                }
            }
        }
    };
    page(if report.is_some() { "The test succeeded" } else { TITLE }, &html! {}, &body, None)
}

pub(super) fn linked() -> Page {
    page("Your account is linked", &html! {}, &html! { p { "You can close this page and go back to Sendoff." } }, None)
}

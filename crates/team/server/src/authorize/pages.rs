//! The pages of the sign-in: plain HTML forms that work without JavaScript, load nothing from elsewhere and run nothing but what
//! asks a browser for a passkey.

use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use http::{HeaderValue, header};
use maud::{DOCTYPE, Markup, PreEscaped, html};
use secrecy::{ExposeSecret, SecretString};
use sha2::{Digest, Sha256};
use url::Url;
use uuid::Uuid;

use crate::app::App;
use crate::authorize::flow::Flow;
use crate::authorize::request::redirect_is_ours;
use crate::brand::{self, Branding};
use crate::error::{Code, Error};
use crate::factor::{self, Asked};
use crate::people::password;
use crate::texts::{SLOT, current, strong};

/// A page, and where its forms may lead besides this server: Chrome also holds the redirect after a form against the policy.
#[derive(Default)]
pub(crate) struct Page {
    title: String,
    head: Markup,
    nav: Markup,
    body: Markup,
    form_target: Option<String>,
    /// Its one inline script.
    script: Option<&'static str>,
    /// It shows images and videos of this server.
    media: bool,
    wide: bool,
    installable: bool,
}

fn hash_source(text: &str) -> String {
    format!(" 'sha256-{}'", base64::engine::general_purpose::STANDARD.encode(Sha256::digest(text)))
}

impl Page {
    pub(crate) fn with_media(self) -> Self {
        Self { media: true, ..self }
    }

    pub(crate) fn with_nav(self, nav: Markup) -> Self {
        Self { nav, ..self }
    }

    pub(crate) fn wide(self) -> Self {
        Self { wide: true, ..self }
    }

    /// Lets it use this server's scripts, service worker and manifest.
    pub(crate) fn installable(self) -> Self {
        Self { installable: true, ..self }
    }

    /// Lets it run one [`script`], and no other.
    pub(crate) fn running(self, script: &'static str) -> Self {
        Self { script: Some(script), ..self }
    }

    fn policy(&self, brand_style: Option<&str>) -> String {
        let own = if self.installable { " 'self'" } else { "" };
        let scripts = format!("{own}{}", self.script.map(hash_source).unwrap_or_default());
        let scripts = if scripts.is_empty() { scripts } else { format!("script-src{scripts}; ") };
        let resources = if self.installable {
            "connect-src 'self'; worker-src 'self'; manifest-src 'self'; img-src 'self' blob:; media-src 'self' blob:; "
        } else if self.media || brand_style.is_some() {
            "img-src 'self'; media-src 'self'; "
        } else {
            ""
        };
        let style = brand_style.map(hash_source).unwrap_or_default();
        let targets = [Some("'self'".to_owned()), self.form_target.clone(), brand::other_origin()];
        let targets = targets.into_iter().flatten().collect::<Vec<_>>().join(" ");
        format!(
            "default-src 'none'; {scripts}{resources}style-src 'self'{style}; form-action {targets}; frame-ancestors 'none'; base-uri 'none'"
        )
    }
}

impl IntoResponse for Page {
    fn into_response(self) -> Response {
        let branding = brand::active();
        let style = branding.as_ref().map(Branding::style);
        let policy = self.policy(style.as_deref());
        let markup = html! {
            (DOCTYPE)
            html lang=(current().language.code()) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    meta name="robots" content="noindex";
                    title { (self.title) " – " (brand::name()) }
                    link rel="stylesheet" href="/authorize/style.css";
                    (self.head)
                    @if let Some(logo) = branding.as_ref().and_then(|brand| brand.logo("")) { link rel="icon" href=(logo); }
                    @if let Some(css) = &style { style { (PreEscaped(css)) } }
                }
                body {
                    @if let Some(brand) = &branding { (brand.banner()) }
                    (self.nav)
                    main class=[self.wide.then_some("wide")] { h1 { (self.title) } (self.body) }
                    footer.source { a href="/source" { (current().pages.source()) } }
                }
            }
        };
        let mut response = markup.into_string().into_response();
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"));
        if let Ok(policy) = HeaderValue::from_str(&policy) {
            headers.insert(header::CONTENT_SECURITY_POLICY, policy);
        }
        headers.append(header::VARY, HeaderValue::from_static("accept-language"));
        // with "no-referrer" browsers send their forms with the origin "null"
        headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("same-origin"));
        response
    }
}

/// The page gets the brand that is active when it is sent.
pub(crate) fn page(title: &str, head: &Markup, body: &Markup, form_target: Option<String>) -> Page {
    Page { title: title.to_owned(), head: head.clone(), body: body.clone(), form_target, ..Page::default() }
}

/// A script that is part of the program, for a page that is [`Page::running`] it.
pub(crate) fn script(text: &'static str) -> Markup {
    html! { script { (PreEscaped(text)) } }
}

fn of_flow(flow: &Flow, title: &str, body: &Markup) -> Page {
    let target = Url::parse(&flow.redirect_uri).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    // the parser writes nothing into an origin that could begin another directive
    page(title, &html! {}, body, target.map(|url| url.origin().ascii_serialization()))
}

pub(crate) fn wrong(text: Option<&str>) -> Markup {
    html! { @if let Some(text) = text { p.wrong role="alert" { (text) } } }
}

fn flow_field(flow: &Flow) -> Markup {
    html! { input type="hidden" name="flow" value=(flow.id()); }
}

fn link(path: &str, flow: &Flow, text: &str) -> Markup {
    html! { a href=(format!("{path}?flow={}", flow.id())) { (text) } }
}

fn new_password_field(label: &str) -> Markup {
    html! {
        label for="password" { (label) }
        input #password name="password" type="password" autocomplete="new-password" required
            minlength=(password::MIN) maxlength=(password::MAX) aria-describedby="rules";
        p #rules .hint { (current().sign_in.password_rules(password::MIN, password::MAX)) }
    }
}

pub(crate) fn code_field() -> Markup {
    html! {
        label for="code" { (current().pages.code_label()) }
        input #code name="code" autocomplete="one-time-code" required maxlength="16" spellcheck="false" autocapitalize="characters" autofocus;
    }
}

pub(super) fn sign_in(app: &App, flow: &Flow, email: &str, error: Option<&str>) -> Page {
    let t = current();
    let body = html! {
        @if redirect_is_ours(&flow.redirect_uri) { p { (strong(&t.sign_in.request(SLOT, brand::is_active()), app.origin())) } }
        (wrong(error))
        form method="post" action="/authorize/sign-in" {
            (flow_field(flow))
            label for="email" { (t.sign_in.email()) }
            input #email name="email" type="email" autocomplete="username" required maxlength="254" value=(email) autofocus[email.is_empty()];
            label for="password" { (t.sign_in.password()) }
            input #password name="password" type="password" autocomplete="current-password" required autofocus[!email.is_empty()];
            button { (t.sign_in.sign_in()) }
        }
        p { (link("/authorize/reset", flow, t.sign_in.forgot_password())) }
        p { (link("/authorize/register", flow, t.sign_in.create_account())) }
        p { (link("/authorize/sso", flow, t.sign_in.use_sso())) }
        @for provider in &app.config.providers {
            p { a.button href=(format!("/authorize/provider/{}?flow={}", provider.name, flow.id())) { (t.sign_in.continue_with(&provider.title)) } }
        }
        @if redirect_is_ours(&flow.redirect_uri) { p.hint { (t.sign_in.not_from_sendoff()) } }
    };
    of_flow(flow, t.sign_in.sign_in(), &body)
}

pub(super) fn register(_app: &App, flow: &Flow, name: &str, email: &str, error: Option<&str>) -> Page {
    let t = current();
    let body = html! {
        (wrong(error))
        form method="post" action="/authorize/register" {
            (flow_field(flow))
            label for="display_name" { (t.sign_in.display_name()) }
            input #display_name name="display_name" autocomplete="name" required maxlength="80" value=(name) autofocus;
            label for="email" { (t.sign_in.email()) }
            input #email name="email" type="email" autocomplete="username" required maxlength="254" value=(email);
            (new_password_field(t.sign_in.password()))
            button { (t.sign_in.create_account()) }
        }
        p { (link("/authorize/sign-in", flow, t.pages.back())) }
    };
    of_flow(flow, t.sign_in.create_account(), &body)
}

pub(super) fn register_code(_app: &App, flow: &Flow, challenge: Uuid, error: Option<&str>) -> Page {
    let t = current();
    let body = html! {
        p { (t.pages.code_sent()) }
        (wrong(error))
        form method="post" action="/authorize/register/code" {
            (flow_field(flow))
            input type="hidden" name="challenge" value=(challenge);
            (code_field())
            button { (t.pages.confirm()) }
        }
        p { (link("/authorize/register", flow, t.pages.back())) }
    };
    of_flow(flow, t.sign_in.confirm_email(), &body)
}

pub(super) fn reset(_app: &App, flow: &Flow, email: &str, error: Option<&str>) -> Page {
    let t = current();
    let body = html! {
        (wrong(error))
        form method="post" action="/authorize/reset" {
            (flow_field(flow))
            label for="email" { (t.sign_in.account_email()) }
            input #email name="email" type="email" autocomplete="username" required maxlength="254" value=(email) autofocus;
            button { (t.sign_in.send_code()) }
        }
        p { (link("/authorize/sign-in", flow, t.pages.back())) }
    };
    of_flow(flow, t.sign_in.new_password(), &body)
}

pub(super) fn reset_code(_app: &App, flow: &Flow, challenge: Uuid, error: Option<&str>) -> Page {
    let t = current();
    let body = html! {
        p { (t.sign_in.reset_code_sent()) }
        (wrong(error))
        form method="post" action="/authorize/reset/code" {
            (flow_field(flow))
            input type="hidden" name="challenge" value=(challenge);
            (code_field())
            (new_password_field(t.sign_in.new_password()))
            button { (t.sign_in.set_password()) }
        }
        p.hint { (t.sign_in.signs_out()) }
        p { (link("/authorize/reset", flow, t.pages.back())) }
    };
    of_flow(flow, t.sign_in.new_password(), &body)
}

pub(crate) fn factor(flow: &Flow, asked: &Asked, error: Option<&str>) -> Page {
    let body = html! {
        (wrong(error))
        form method="post" action="/authorize/factor" {
            (flow_field(flow))
            (factor::proof(asked))
            button { (current().sign_in.sign_in()) }
        }
    };
    of_flow(flow, current().factor.title(), &body).running(factor::ASKS)
}

/// Before the last recovery code is used up; `typed` is that one.
pub(crate) fn last_code(flow: &Flow, typed: &SecretString, codes: &[SecretString]) -> Page {
    let t = current();
    let body = html! {
        p { (t.factor.last_code()) }
        (factor::listed(codes))
        form method="post" action="/authorize/factor" {
            (flow_field(flow))
            input type="hidden" name="code" value=(typed.expose_secret());
            button { (t.factor.codes_saved_sign_in()) }
        }
    };
    of_flow(flow, t.factor.codes_title(), &body)
}

/// After a provider said who it is: a person has to want it, or a program could sign in without anybody seeing it.
pub(crate) fn confirm(app: &App, flow: &Flow, provider: &str, name: &str, notice: Option<&str>) -> Page {
    let t = current();
    let body = html! {
        p { (strong(&t.sign_in.identified(provider, SLOT), name)) }
        @if let Some(notice) = notice { p.said { (notice) } }
        @if redirect_is_ours(&flow.redirect_uri) { p { (strong(&t.sign_in.request_as_you(SLOT, brand::is_active()), app.origin())) } }
        form method="post" action="/authorize/provider" {
            (flow_field(flow))
            button autofocus { (t.sign_in.sign_in()) }
        }
        p { (link("/authorize/sign-in", flow, t.sign_in.not_me())) }
    };
    of_flow(flow, t.sign_in.sign_in(), &body)
}

/// Opens the program by its own scheme.
pub(super) fn arrived(back: &Url) -> Page {
    let t = current();
    let head = html! { meta http-equiv="refresh" content=(format!("0;url={back}")); };
    let body = html! {
        p { (t.pages.close_and_return()) }
        p { a.button href=(back) { (t.pages.open_sendoff(brand::is_active())) } }
        p.hint { (t.sign_in.open_hint()) }
    };
    page(t.sign_in.signed_in(), &head, &body, None)
}

pub(crate) fn error(error: &Error) -> Page {
    let t = current();
    let title = match error.code {
        Code::SignInOver | Code::InvalidRequest => t.errors.failed_title(),
        Code::TooManyRequests | Code::Busy => t.errors.wait_title(),
        Code::NotFound => t.errors.not_found_title(),
        _ => t.errors.error_title(),
    };
    let body = html! {
        p role="alert" {
            @if error.code == Code::PlanLimit { (t.errors.plan_limit_detail(error.sentence())) }
            @else { (error.sentence()) }
        }
        @if let Some(seconds) = error.retry_after { p { (t.errors.retry_in(seconds)) } }
    };
    page(title, &html! {}, &body, None)
}

const STYLE: &str = include_str!("style.css");

/// What the pages look like.
#[utoipa::path(get, path = "/authorize/style.css", tag = "sign-in", responses((status = 200, content_type = "text/css")))]
pub(crate) async fn style() -> impl IntoResponse {
    (
        [
            (header::CONTENT_TYPE, HeaderValue::from_static("text/css; charset=utf-8")),
            (header::CACHE_CONTROL, HeaderValue::from_static("public, max-age=3600")),
        ],
        STYLE,
    )
}

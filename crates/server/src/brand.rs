//! An organisation's name, logo and colour on guest pages and in emails.

use axum::extract::State;
use axum::response::Response;
use domain::document::brand::Brand;
use domain::id::OrganisationId;
use domain::plan::{Feature, Need, decide};
use domain::{Key, Record};
use http::{HeaderMap, HeaderValue, header};
use maud::{Markup, html};
use serde::{Deserialize, Serialize};

use crate::app::App;
use crate::error::{Code, Error};
use crate::extract::Path;

/// A brand that is ready to show.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Branding {
    organisation: OrganisationId,
    /// Its name isn't empty, and its logo is a small image.
    brand: Brand,
}

impl Branding {
    /// `None` if the organisation has no brand, or its plan has no branding. Pages and emails don't fail for want of one.
    pub(crate) async fn of(app: &App, org: OrganisationId) -> Option<Self> {
        let records = app.ledger.records(org, &[Key::Organisation(org), Key::Document(Brand::id())]).await.ok()?;
        let (mut organisation, mut brand) = (None, None);
        for record in records {
            match record {
                Record::Organisation(found) => organisation = Some(found),
                Record::Document(found) => brand = found.read::<Brand>(),
                _ => {}
            }
        }
        let (organisation, mut brand) = (organisation?, brand.map(|brand| brand.text).filter(|one| !one.is_blank())?);
        decide(organisation.subscription.as_deref(), app.clock.now(), Need::Feature(Feature::Branding)).ok()?;
        if brand.name.is_empty() {
            brand.name = organisation.name;
        }
        if let Some(logo) = brand.logo {
            let found = app.ledger.records(org, &[Key::Media(logo)]).await.ok()?;
            brand.logo =
                found.iter().any(|one| matches!(one, Record::Media(media) if Brand::fits(media))).then_some(logo);
        }
        Some(Self { organisation: org, brand })
    }

    /// The hash makes caches fetch a new logo.
    fn logo(&self, origin: &str) -> Option<String> {
        self.brand.logo.map(|logo| format!("{origin}/organizations/{}/logo?v={logo}", self.organisation))
    }

    /// The top of a page.
    pub(crate) fn banner(&self) -> Markup {
        html! { header.brand { @if let Some(logo) = self.logo("") { img src=(logo) alt=""; } bdi { (self.brand.name) } } }
    }

    /// The page's style sheet; empty without a colour. Only the banner and buttons take it, so any colour leaves the text legible.
    pub(crate) fn style(&self) -> String {
        let Some([red, green, blue]) = self.brand.rgb() else { return String::new() };
        let ink = self.brand.ink();
        format!(
            "header.brand, button:not(.second) {{ background: rgb({red} {green} {blue}); color: {ink}; border-color: transparent; }}"
        )
    }

    /// The name as an email shows it. Anyone can create an organisation and email strangers, so it can't become a link there.
    pub(crate) fn name_in_mail(&self) -> String {
        inert(&self.brand.name)
    }

    /// The top of an email.
    pub(crate) fn mail_banner(&self, origin: &str) -> Markup {
        let colours = self.brand.rgb().map(|_| format!("background:{};color:{};", self.brand.colour, self.brand.ink()));
        html! {
            p style=(format!("{}padding:12px 16px;font:bold 1.2em sans-serif", colours.unwrap_or_default())) {
                @if let Some(logo) = self.logo(origin) {
                    img src=(logo) alt="" height="32" style="vertical-align:middle;margin-right:12px";
                }
                (self.name_in_mail())
            }
        }
    }
}

/// A name that a user typed, for an email: one line that no mail program turns into a link.
pub(crate) fn inert(name: &str) -> String {
    name.replace(char::is_control, " ").replace('.', "\u{2024}").replace(':', "\u{a789}").replace('@', "\u{ff20}")
}

/// Returns an organisation's logo. It is public, because emails show it.
#[utoipa::path(get, path = "/organizations/{id}/logo", tag = "plans", params(("id" = Uuid, Path)), responses(
    (status = 200, content_type = "application/octet-stream", body = String),
))]
pub(crate) async fn get_logo(State(app): State<App>, Path(org): Path<OrganisationId>) -> Result<Response, Error> {
    let logo = Branding::of(&app, org).await.and_then(|found| found.brand.logo?.to_string().parse().ok());
    let mut response =
        crate::media::give(&app, org, logo.ok_or(Error::from(Code::NotFound))?, &HeaderMap::new()).await?;
    let headers = response.headers_mut();
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("public, max-age=3600"));
    headers.insert("cross-origin-resource-policy", HeaderValue::from_static("cross-origin"));
    Ok(response)
}

//! The dialog that adds or edits an identity provider.

use contract::sso::{IdentityProvider, SaveIdentityProvider};
use contract::vault::Secret;
use domain::sso::{BadSetting, PersonaMapping, Preset, ProviderSettings, RoleMapping};
use domain::team::OwnRole;
use yew::prelude::*;

use super::mappings::{Mappings, assignable};
use super::personas::PersonaMappings;
use super::providers::claims;
use crate::components::{Button, Field, FormDialog, Icon, Notice, NoticeTone, Select, Switch, TextInput};
use crate::frame::context::use_frame;
use crate::i18n::SsoTexts;
use crate::screens::team::{role_name, use_attempt};

#[derive(Properties, PartialEq)]
pub struct Props {
    /// `None` adds one.
    pub provider: Option<IdentityProvider>,
    pub roles: Vec<OwnRole>,
    pub redirect_uri: String,
    pub onclose: Callback<()>,
}

/// How to register Sendoff there, an example of an issuer, and what the provider calls its tenants.
fn guide(preset: Preset, t: &SsoTexts) -> (&'static str, &'static str, Option<&'static str>) {
    match preset {
        Preset::Google => (t.how_google(), preset.issuer(), Some(t.tenants_google())),
        Preset::Entra => (t.how_entra(), preset.issuer(), Some(t.tenants_entra())),
        Preset::Github => (t.how_github(), preset.issuer(), Some(t.tenants_github())),
        Preset::Okta => (t.how_okta(), "https://example.okta.com", None),
        Preset::Auth0 => (t.how_auth0(), "https://example.eu.auth0.com/", None),
        Preset::Keycloak => (t.how_keycloak(), "https://id.example.com/realms/staff", None),
        Preset::Oidc => (t.how_oidc(), "https://id.example.com", None),
    }
}

fn complaint(bad: BadSetting, t: &SsoTexts) -> &'static str {
    match bad {
        BadSetting::Name => t.bad_name(),
        BadSetting::Issuer => t.bad_issuer(),
        BadSetting::ClientId => t.bad_client_id(),
        BadSetting::Tenants => t.bad_tenants(),
        BadSetting::TrustedAudiences => t.bad_audiences(),
        BadSetting::PersonaMappings => t.bad_persona_mappings(),
        BadSetting::DefaultRole | BadSetting::RoleClaim | BadSetting::RoleMappings => t.bad_role(),
    }
}

fn with_preset(preset: Preset, form: &ProviderSettings) -> ProviderSettings {
    let (issuer, role_claim) = (preset.issuer().to_owned(), preset.role_claim().to_owned());
    ProviderSettings { preset, issuer, role_claim, tenants: Vec::new(), ..form.clone() }
}

/// Options whose keys are their positions.
pub(super) fn numbered(labels: impl Iterator<Item = String>) -> Vec<(AttrValue, AttrValue)> {
    labels.enumerate().map(|(at, label)| (at.to_string().into(), label.into())).collect()
}

pub(super) fn key_of<T: PartialEq>(all: &[T], chosen: &T) -> AttrValue {
    all.iter().position(|one| one == chosen).unwrap_or(all.len()).to_string().into()
}

pub(super) fn chosen<T: Copy>(all: &[T], key: &str) -> Option<T> {
    all.get(key.parse::<usize>().ok()?).copied()
}

#[component]
pub fn ProviderForm(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.sso;
    let id = props.provider.as_ref().map(|provider| provider.id);
    let start = match &props.provider {
        Some(provider) => provider.settings.clone(),
        None => with_preset(Preset::Google, &ProviderSettings::default()),
    };
    let form = use_state_eq(|| start.clone());
    let secret = use_state_eq(String::new);
    let tried = use_state_eq(|| false);
    let saving = use_attempt();

    let lacks_secret = id.is_none() && secret.trim().is_empty();
    let onsave = {
        let (form, secret, tried) = ((*form).clone(), (*secret).clone(), tried.setter());
        let (saving, toaster, onclose) = (saving.clone(), toaster.clone(), props.onclose.clone());
        Callback::from(move |()| {
            tried.set(true);
            match form.clone().checked() {
                Err(bad) => crate::platform::focus_id(&format!("provider-{}", bad.field())),
                Ok(_) if lacks_secret => crate::platform::focus_id("provider-secret"),
                Ok(settings) => {
                    let client_secret = (!secret.trim().is_empty()).then(|| Secret(secret.clone()));
                    let (toaster, onclose) = (toaster.clone(), onclose.clone());
                    saving.run(SaveIdentityProvider { provider: id, settings, client_secret }, move |saved| {
                        onclose.emit(());
                        toaster.say(t.saved(&saved.settings.name));
                    });
                }
            }
        })
    };
    let change = {
        let form = form.clone();
        move |edit: &dyn Fn(&mut ProviderSettings)| {
            let mut next = (*form).clone();
            edit(&mut next);
            form.set(next);
        }
    };
    let write = |set: fn(&mut ProviderSettings, &str)| {
        let change = change.clone();
        Callback::from(move |text: String| change(&|form| set(form, &text)))
    };
    let wrong = (*form).clone().checked().err().filter(|_| *tried);
    let error = |of: &[BadSetting]| wrong.filter(|bad| of.contains(bad)).map(|bad| AttrValue::from(complaint(bad, t)));

    let roles = assignable(&props.roles);
    let role_names = || roles.iter().map(|role| role_name(*role, &props.roles, &texts.team).to_string());
    let on_preset = {
        let change = change.clone();
        Callback::from(move |key: AttrValue| {
            change(&|form| *form = with_preset(chosen(&Preset::ALL, &key).unwrap_or_default(), form));
        })
    };
    let on_default_role = {
        let (change, roles) = (change.clone(), roles.clone());
        Callback::from(move |key: AttrValue| change(&|form| form.default_role = chosen(&roles, &key)))
    };
    let on_domains_only = {
        let change = change.clone();
        Callback::from(move |on: bool| change(&|form| form.verified_domains_only = on))
    };
    let on_mappings = {
        let change = change.clone();
        Callback::from(move |all: Vec<RoleMapping>| change(&|form| form.role_mappings.clone_from(&all)))
    };
    let on_personas = {
        let change = change.clone();
        Callback::from(move |all: Vec<PersonaMapping>| change(&|form| form.persona_mappings = Some(all.clone())))
    };

    let (how, issuer_example, tenants) = guide(form.preset, t);
    let default_role = form.default_role.map_or_else(|| roles.len().to_string().into(), |role| key_of(&roles, &role));
    let secret_error = (*tried && wrong.is_none() && lacks_secret).then(|| AttrValue::from(t.secret_missing()));
    let title = if id.is_some() { t.edit_title() } else { t.new_title() };
    html! {
        <FormDialog {title} save_id="save-provider" changed={*form != start || !secret.is_empty()} {onsave} onclose={props.onclose.clone()}>
            <div class="sso-columns">
                <Field id="provider-preset" label={t.preset()}>
                    <Select id="provider-preset" options={numbered(Preset::ALL.iter().map(|preset| preset.title().to_owned()))} value={key_of(&Preset::ALL, &form.preset)} onchange={on_preset} />
                </Field>
                <Field id="provider-name" label={t.name()} error={error(&[BadSetting::Name])}>
                    <TextInput id="provider-name" value={form.name.clone()} placeholder={form.preset.title()} oninput={write(|form, text| form.name = text.to_owned())} />
                </Field>
            </div>
            <div class="row">
                <span class="grow stack sso-value"><b>{ t.redirect() }</b><code>{ &props.redirect_uri }</code><span class="hint">{ how }</span></span>
                <Button icon={Icon::Copy} onclick={toaster.copies(&props.redirect_uri)}>{ t.copy() }</Button>
            </div>
            <Field id="provider-issuer" label={t.issuer()} error={error(&[BadSetting::Issuer])}>
                <TextInput id="provider-issuer" value={form.issuer.clone()} placeholder={issuer_example} wrong={wrong == Some(BadSetting::Issuer)} oninput={write(|form, text| form.issuer = text.to_owned())} />
            </Field>
            <div class="sso-columns">
                <Field id="provider-client_id" label={t.client_id()} error={error(&[BadSetting::ClientId])}>
                    <TextInput id="provider-client_id" value={form.client_id.clone()} wrong={wrong == Some(BadSetting::ClientId)} oninput={write(|form, text| form.client_id = text.to_owned())} />
                </Field>
                <Field id="provider-secret" label={t.secret()} hint={if id.is_some() { t.secret_kept() } else { t.secret_new() }} error={secret_error.clone()}>
                    <TextInput id="provider-secret" kind="password" value={(*secret).clone()} wrong={secret_error.is_some()} oninput={let secret = secret.setter(); Callback::from(move |text| secret.set(text))} />
                </Field>
            </div>
            if id.is_some() && (form.issuer != start.issuer || form.client_id != start.client_id) {
                <Notice tone={NoticeTone::Warn}><p>{ t.new_registration() }</p></Notice>
            }
            if !form.preset.is_shared() || !form.trusted_audiences.is_empty() {
                <Field id="provider-trusted_audiences" label={t.audiences()} hint={t.audiences_hint()} error={error(&[BadSetting::TrustedAudiences])}>
                    <TextInput id="provider-trusted_audiences" value={form.trusted_audiences.join(",")} wrong={wrong == Some(BadSetting::TrustedAudiences)} oninput={write(|form, text| form.trusted_audiences = text.split(',').map(str::to_owned).collect())} />
                </Field>
            }
            if let Some(label) = tenants {
                <Field id="provider-tenants" {label} hint={t.tenants_hint()} error={error(&[BadSetting::Tenants])}>
                    <TextInput id="provider-tenants" value={form.tenants.join(",")} wrong={wrong == Some(BadSetting::Tenants)} oninput={write(|form, text| form.tenants = text.split(',').map(str::to_owned).collect())} />
                </Field>
            }
            <Switch id="provider-domains-only" label={t.domains_only()} hint={t.domains_only_hint()} on={form.verified_domains_only} onchange={on_domains_only} />
            <div class="sso-columns">
                <Field id="provider-default_role" label={t.default_role()}>
                    <Select id="provider-default_role" options={numbered(role_names().chain([t.nobody().to_owned()]))} value={default_role} onchange={on_default_role} />
                </Field>
                <Field id="provider-role_claim" label={t.role_claim()} error={error(&[BadSetting::RoleClaim, BadSetting::RoleMappings])}>
                    <TextInput id="provider-role_claim" value={form.role_claim.clone()} oninput={write(|form, text| form.role_claim = text.to_owned())} />
                </Field>
            </div>
            <Mappings id="provider-role_mappings" mappings={form.role_mappings.clone()} roles={props.roles.clone()} value_label={t.mapping_value()} hint={t.mappings_hint()} onchange={on_mappings} />
            <PersonaMappings id="provider-persona_mappings" mappings={form.persona_mappings.clone().unwrap_or_default()} value_label={t.mapping_value()} hint={t.persona_mappings_hint()} wrong={wrong == Some(BadSetting::PersonaMappings)} onchange={on_personas} />
            if let Some(report) = props.provider.as_ref().and_then(|provider| provider.last_test.as_ref()) {
                { claims(report, &form.role_claim, false, t) }
            }
            { saving.notice(texts, None) }
        </FormDialog>
    }
}

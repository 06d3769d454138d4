//! Single sign-on for the open organisation. The team server stores and checks everything.

mod scim;

use contract::sso::{
    AddEmailDomain, EmailDomain, GetSignInPolicy, GetSingleSignOn, IdentityProvider, ListIdentityProviders, NameMember,
    ProviderOpened, RemoveEmailDomain, RemoveIdentityProvider, RequireSingleSignOn, SaveIdentityProvider,
    SetSignInPolicy, SignInPolicy, SingleSignOn, UseIdentityProvider, VerifyEmailDomain,
};
use contract::{ApiError, Code};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::dispatch::{Call, Handle};
use crate::engine::Engine;
use crate::errors::internal;

impl Engine {
    /// Calls a route below `/organizations/{id}` for this workspace's organisation.
    pub(crate) async fn organisation_request<T: DeserializeOwned>(
        &self,
        method: &str,
        path: &str,
        body: Option<Value>,
    ) -> Result<T, ApiError> {
        let team = self.require_team()?;
        team.link.request(method, &format!("/organizations/{}{path}", team.organisation), body).await
    }
}

impl Handle<GetSingleSignOn> for Call {
    async fn handle(&self, _: GetSingleSignOn) -> Result<SingleSignOn, ApiError> {
        let found: SingleSignOn = self.engine.organisation_request("GET", "/single-sign-on", None).await?;
        let team = self.engine.require_team()?;
        if team.sync() == contract::teams::Sync::SsoRequired && (found.confirmed || !found.required) {
            team.sync_soon();
        }
        Ok(found)
    }
}

impl Handle<ListIdentityProviders> for Call {
    async fn handle(&self, _: ListIdentityProviders) -> Result<Vec<IdentityProvider>, ApiError> {
        #[derive(Deserialize)]
        struct List {
            data: Vec<IdentityProvider>,
        }
        let list: List = self.engine.organisation_request("GET", "/identity-providers", None).await?;
        Ok(list.data)
    }
}

impl Handle<SaveIdentityProvider> for Call {
    async fn handle(&self, command: SaveIdentityProvider) -> Result<IdentityProvider, ApiError> {
        let settings = command.settings.checked().map_err(|bad| ApiError::new(Code::BadRequest, bad.to_string()))?;
        // the server keeps audiences that a request leaves out, and an older server rejects the field
        let clears_audiences = command.provider.is_some()
            && settings.trusted_audiences.is_empty()
            && self
                .handle(ListIdentityProviders {})
                .await?
                .iter()
                .any(|old| !old.settings.trusted_audiences.is_empty());
        let mut body = serde_json::to_value(settings).map_err(|error| internal(&error))?;
        if let (Some(fields), Some(secret)) = (body.as_object_mut(), &command.client_secret) {
            fields.insert("client_secret".to_owned(), json!(secret.0));
        }
        if let Some(fields) = body.as_object_mut().filter(|_| clears_audiences) {
            fields.insert("trusted_audiences".to_owned(), json!([]));
        }
        let (method, path) = match command.provider {
            Some(id) => ("PUT", format!("/identity-providers/{id}")),
            None => ("POST", "/identity-providers".to_owned()),
        };
        self.engine.organisation_request(method, &path, Some(body)).await
    }
}

impl Handle<RemoveIdentityProvider> for Call {
    async fn handle(&self, command: RemoveIdentityProvider) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", &format!("/identity-providers/{}", command.provider), None).await
    }
}

impl Handle<UseIdentityProvider> for Call {
    async fn handle(&self, command: UseIdentityProvider) -> Result<ProviderOpened, ApiError> {
        #[derive(Deserialize)]
        struct Ticket {
            path: String,
        }
        let path = format!("/identity-providers/{}/sign-in", command.provider);
        let ticket: Ticket = self.engine.organisation_request("POST", &path, Some(json!({}))).await?;
        // nothing but a page of this very server is opened
        let origin = self.engine.require_team()?.link.server.origin();
        let url = url::Url::parse(&format!("{origin}{}", ticket.path)).ok();
        let url = url.filter(|_| ticket.path.starts_with("/account/"));
        let url = url.ok_or_else(|| ApiError::new(Code::BadAnswer, "The server's sign-in page is not valid."))?;
        self.engine.keeper().browse(&url);
        Ok(ProviderOpened { url: url.into() })
    }
}

impl Handle<RequireSingleSignOn> for Call {
    async fn handle(&self, command: RequireSingleSignOn) -> Result<SingleSignOn, ApiError> {
        self.engine.organisation_request("PUT", "/single-sign-on", Some(json!({ "required": command.required }))).await
    }
}

impl Handle<GetSignInPolicy> for Call {
    async fn handle(&self, _: GetSignInPolicy) -> Result<SignInPolicy, ApiError> {
        self.engine.organisation_request("GET", "/sign-in-policy", None).await
    }
}

impl Handle<SetSignInPolicy> for Call {
    async fn handle(&self, command: SetSignInPolicy) -> Result<SignInPolicy, ApiError> {
        let policy = self.engine.organisation_request("PATCH", "/sign-in-policy", Some(json!(command))).await?;
        // this computer's own session may be too old now
        self.engine.require_team()?.sync_soon();
        Ok(policy)
    }
}

impl Handle<AddEmailDomain> for Call {
    async fn handle(&self, command: AddEmailDomain) -> Result<EmailDomain, ApiError> {
        self.engine.organisation_request("POST", "/domains", Some(json!({ "domain": command.domain }))).await
    }
}

impl Handle<VerifyEmailDomain> for Call {
    async fn handle(&self, command: VerifyEmailDomain) -> Result<EmailDomain, ApiError> {
        self.engine.organisation_request("POST", &format!("/domains/{}/verify", command.id), Some(json!({}))).await
    }
}

impl Handle<RemoveEmailDomain> for Call {
    async fn handle(&self, command: RemoveEmailDomain) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", &format!("/domains/{}", command.id), None).await
    }
}

impl Handle<NameMember> for Call {
    async fn handle(&self, command: NameMember) -> Result<(), ApiError> {
        self.engine.require_organisation()?;
        self.engine.mutate(domain::Mutation::NameMember { person: command.person, name: command.name }).await.map(drop)
    }
}

//! The authorization code flow with PKCE, by the `oauth2` crate. Every network except Bluesky uses it.

use egress::{Egress, TokenCall, TokenError};
use oauth2::basic::{BasicClient, BasicTokenResponse};
use oauth2::{
    AuthType, AuthUrl, AuthorizationCode, ClientId, ClientSecret, CsrfToken, EndpointNotSet, EndpointSet,
    PkceCodeChallenge, PkceCodeVerifier, RedirectUrl, RefreshToken, Scope, TokenResponse, TokenUrl,
};
use url::Url;

use super::TokenAnswer;
use super::pkce::Verifier;
use crate::credential::Secret;
use crate::wire::SEND_TIMEOUT;

/// An app as it is registered with a network.
pub(crate) struct CodeClient<'a> {
    pub id: &'a Secret,
    pub secret: Option<&'a Secret>,
    /// Where the secret is sent.
    pub auth: AuthType,
    pub token_url: Url,
}

impl CodeClient<'_> {
    fn client(&self) -> BasicClient<EndpointNotSet, EndpointNotSet, EndpointNotSet, EndpointNotSet, EndpointSet> {
        let client = BasicClient::new(ClientId::new(self.id.expose().to_owned()))
            .set_auth_type(self.auth.clone())
            .set_token_uri(TokenUrl::from_url(self.token_url.clone()));
        match self.secret {
            Some(secret) => client.set_client_secret(ClientSecret::new(secret.expose().to_owned())),
            None => client,
        }
    }

    /// Where the browser goes. `scopes` are separated by spaces.
    pub fn authorize_url(&self, page: Url, redirect: &Url, scopes: &str, state: &str, verifier: &Verifier) -> Url {
        let client = self.client().set_auth_uri(AuthUrl::from_url(page));
        let client = client.set_redirect_uri(RedirectUrl::from_url(redirect.clone()));
        let (url, _) = client
            .authorize_url(|| CsrfToken::new(state.to_owned()))
            .add_scopes(scopes.split(' ').map(|scope| Scope::new(scope.to_owned())))
            .set_pkce_challenge(PkceCodeChallenge::from_code_verifier_sha256(&pkce(verifier)))
            .url();
        url
    }

    pub async fn redeem(
        &self,
        egress: &Egress,
        code: &str,
        redirect: &Url,
        verifier: &Verifier,
    ) -> Result<TokenAnswer, TokenError> {
        let call = TokenCall::new(egress, SEND_TIMEOUT);
        let client = self.client().set_redirect_uri(RedirectUrl::from_url(redirect.clone()));
        let request = client.exchange_code(AuthorizationCode::new(code.to_owned())).set_pkce_verifier(pkce(verifier));
        let result = request.request_async(&call).await;
        call.finish(result).map(|tokens| answer(&tokens))
    }

    pub async fn refresh(&self, egress: &Egress, token: &Secret) -> Result<TokenAnswer, TokenError> {
        let call = TokenCall::new(egress, SEND_TIMEOUT);
        let (client, token) = (self.client(), RefreshToken::new(token.expose().to_owned()));
        let result = client.exchange_refresh_token(&token).request_async(&call).await;
        call.finish(result).map(|tokens| answer(&tokens))
    }
}

fn pkce(verifier: &Verifier) -> PkceCodeVerifier {
    PkceCodeVerifier::new(verifier.expose().to_owned())
}

fn answer(tokens: &BasicTokenResponse) -> TokenAnswer {
    let joined = |scopes: &Vec<Scope>| scopes.iter().map(|scope| scope.as_str()).collect::<Vec<_>>().join(" ");
    TokenAnswer {
        access_token: Secret::new(tokens.access_token().secret().as_str()),
        token_type: tokens.token_type().as_ref().to_owned(),
        refresh_token: tokens.refresh_token().map(|token| Secret::new(token.secret().as_str())),
        scope: tokens.scopes().map(joined),
        expires_in: tokens.expires_in().and_then(|time| i64::try_from(time.as_secs()).ok()),
        sub: None,
    }
}

### Why an identity provider didn't confirm a sign-in. Names of claims and scopes aren't translated.

# $quote (String)
quote = The provider says: “{ $quote }”
not-allowed = The server doesn't connect to this provider. The issuer URL must be a public https:// address, unless the server's operator allows it with --sso-allow.
unreachable = The provider can't be reached. Check the issuer URL, or try again later.
wrong-client = The provider rejected the client ID or the client secret. Check both.
# $status (Digits)
unavailable = The provider answered with HTTP { $status }. Try again later.
# $url (String)
no-configuration = There is no OpenID Connect configuration at { $url }. Check the issuer URL.
# $issuer (String)
other-name = The provider calls itself { $issuer }. Use that as the issuer URL.
no-sign-in-page = The provider's sign-in page is not a web page. Check the issuer URL.
no-keys = The provider publishes no signing keys. Choose an RSA or EC signing key for this application there.
code-rejected = The provider rejected the sign-in. Check the redirect URI that is registered there, and try again.
no-id-token = The provider sent no ID token. Allow the scope openid for this client ID.
# $status (Digits)
no-tokens = The provider's token endpoint answered with HTTP { $status } and no tokens.
# $why (String)
user-info-failed = The UserInfo request failed. { $why }
# $status (Digits)
status = The provider answered with HTTP { $status }.
other-subject = It describes another subject than the ID token.
many-tenants = This issuer serves many tenants. List the tenant IDs that may sign in.
cancelled = The sign-in was cancelled, or the provider hasn't assigned you to this application.
scopes-rejected = The provider rejected the scopes. Allow openid, profile and email for this client ID.
server-error = The provider had an error. Try again later.
sign-in-rejected = The provider rejected the sign-in. Check the client ID and the redirect URI that is registered there.
other-provider = Another provider answered than was asked. Check the issuer URL.
no-subject = The provider didn't say who you are: its claim sub is empty or too long.
secret-lost = The stored client secret can't be decrypted. Enter it again.
not-github = The provider doesn't answer like GitHub. Check the issuer URL.
github-rejected = GitHub rejected the sign-in. Check that the app's callback URL is the redirect URI, and try again.
# This and the next message are $token in those that follow.
id-token = ID token
user-info = UserInfo response
# $token (String)
encrypted = The provider's { $token } is encrypted, which this server can't read. Turn encryption off for this application (in Authentik, clear Encryption Key).
# $token (String)
other-client = The { $token } is for another application. Check the client ID.
# $token (String), $audience (String)
other-audience = The { $token } also names the audience { $audience }. If it is yours, such as a Zitadel project ID, add it to the provider's trusted audiences in the app.
# $why is one of the remaining messages.
# $token (String), $why (String)
invalid = The provider's { $token } is not valid: { $why }.
unreadable-claims = its claims can't be read
not-jwt = it is not a JWT
malformed = its header or one of the claims iss, sub, aud, exp and iat is missing or malformed
issuer-not-url = its issuer is not a URL
wrong-hash = its at_hash doesn't match the access token
# Here and in wrong-algorithm, $detail is in English.
# $detail (String)
wrong-issuer = it has the wrong issuer, { $detail }. Check the issuer URL
expired = it has expired. Check the clocks of the provider and the server
wrong-nonce = its nonce is missing or from another sign-in
# $detail (String)
wrong-algorithm = its signing { $detail }. Have the provider sign with RS256 or ES256
unknown-key = its signature is from a key that the provider doesn't publish
wrong-signature = its signature is missing or wrong
no-tenant = it has no tid claim

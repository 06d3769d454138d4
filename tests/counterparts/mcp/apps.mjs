// Two apps that connect to a team server: one with `openid-client`, one with the official MCP SDK.
// Each prints the URL for the member's browser, and reads the URL that the browser returned to from standard input.
import assert from "node:assert/strict";
import { text } from "node:stream/consumers";
import { UnauthorizedError } from "@modelcontextprotocol/sdk/client/auth.js";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";
import * as oauth from "openid-client";

const { SERVER = "", CALLBACK = "", CLIENT_ID, CLIENT_SECRET } = process.env;

/** @param {string} clientId */
async function restApp(clientId) {
  const config = await oauth.discovery(new URL(SERVER), clientId, undefined, oauth.ClientSecretBasic(CLIENT_SECRET), {
    algorithm: "oauth2",
    execute: [oauth.allowInsecureRequests],
  });
  const [pkceCodeVerifier, expectedState] = [oauth.randomPKCECodeVerifier(), oauth.randomState()];
  const request = {
    redirect_uri: CALLBACK,
    scope: "content:read content:write offline_access",
    state: expectedState,
    code_challenge: await oauth.calculatePKCECodeChallenge(pkceCodeVerifier),
    code_challenge_method: "S256",
  };
  console.log(oauth.buildAuthorizationUrl(config, request).href);
  const back = new URL(await text(process.stdin));
  const first = await oauth.authorizationCodeGrant(config, back, { pkceCodeVerifier, expectedState });
  const { access_token, refresh_token = "" } = await oauth.refreshTokenGrant(config, first.refresh_token ?? "");
  assert.notEqual(refresh_token, first.refresh_token);

  const [url, headers] = [new URL("/content", SERVER), new Headers({ "content-type": "application/json" })];
  const post = () => oauth.fetchProtectedResource(config, access_token, url, "POST", '{"text": "From an app"}', headers);
  assert.equal((await post()).status, 201);
  await oauth.tokenRevocation(config, refresh_token);
  await assert.rejects(post, { status: 401 });
  await assert.rejects(oauth.refreshTokenGrant(config, refresh_token), { error: "invalid_grant" });
}

/** Knows nothing but the endpoint's URL. */
async function agent() {
  const saved = new Map();
  /** @type {import("@modelcontextprotocol/sdk/client/auth.js").OAuthClientProvider} */
  const authProvider = {
    redirectUrl: CALLBACK,
    clientMetadata: { client_name: "Agent", redirect_uris: [CALLBACK], token_endpoint_auth_method: "client_secret_post" },
    clientInformation: () => saved.get("client"),
    saveClientInformation: (client) => void saved.set("client", client),
    tokens: () => saved.get("tokens"),
    saveTokens: (tokens) => void saved.set("tokens", tokens),
    codeVerifier: () => saved.get("verifier"),
    saveCodeVerifier: (verifier) => void saved.set("verifier", verifier),
    redirectToAuthorization: (url) => console.log(url.href),
  };
  const transport = () => new StreamableHTTPClientTransport(new URL("/mcp", SERVER), { authProvider });
  const [client, first] = [new Client({ name: "agent", version: "1" }), transport()];
  await assert.rejects(client.connect(first), UnauthorizedError);
  await first.finishAuth(new URL(await text(process.stdin)).searchParams.get("code") ?? "");
  await client.connect(transport());

  const { tools } = await client.listTools();
  const writing = tools.filter((tool) => !tool.annotations?.readOnlyHint).map((tool) => tool.name);
  assert.deepEqual([tools.length, writing], [12, ["create_idea", "create_draft"]]);
  // the SDK refreshes by itself
  saved.get("tokens").access_token = "expired";
  const draft = await client.callTool({ name: "create_draft", arguments: { text: "From an app" } });
  assert.ok(!draft.isError, JSON.stringify(draft));
  await assert.rejects(client.callTool({ name: "publish_now" }), /no tool of this name/);
  await client.close();
}

await (CLIENT_ID ? restApp(CLIENT_ID) : agent());

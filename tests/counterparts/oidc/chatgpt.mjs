// The certified OpenID provider behind OpenAI's dynamic registration, with OpenAI's paths and scopes.
// Prints READY and its port, and ends with its standard input. Every consent is given without a page.
// POST /script changes the fields of `script`. GET /script answers `seen`. GET /valid?token= says whether an access token works.
import { generateKeyPairSync, sign } from 'node:crypto'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { Provider } from 'oidc-provider'

const API = 'https://api.openai.com/v1'
const PLAN = 'chatgpt.tokens.use.direct'
const AUTHORIZE = '/api/accounts/authorize'
const TOKEN = '/api/accounts/oauth/token'
const HOST_ID = /^urn:uuid:[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/

const script = {
  account: 'ada@example.com',
  declines: false,
  grants_plan: true,
  // the callback's client id in place of the right one; empty leaves it out
  client_id: null,
  // replace those of the ID token
  claims: {},
  wrong_key: false,
  lifetime_s: 3600,
  token_delay_ms: 0,
  // [status, body] that the token endpoint answers instead
  token_error: null,
}
const seen = { authorizations: [], tokens: [], refreshes: 0, revocations: 0 }

const newKey = () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey
const key = newKey()
const unissued = Array.from({ length: 30 }, (_, number) => `oaiapp_${number + 1}`)
const issuedByState = new Map()

const server = createServer()
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
const { port } = server.address()
const issuer = `http://127.0.0.1:${port}`
const provider = new Provider(issuer, {
  clients: unissued.map((client_id) => ({
    client_id,
    application_type: 'native',
    token_endpoint_auth_method: 'none',
    redirect_uris: ['http://127.0.0.1/auth/callback'],
    grant_types: ['authorization_code', 'refresh_token'],
  })),
  routes: { authorization: AUTHORIZE, token: TOKEN, revocation: '/api/accounts/oauth/revoke', jwks: '/.well-known/jwks.json' },
  jwks: { keys: [key.export({ format: 'jwk' })] },
  pkce: { required: () => true },
  // using a refresh token twice ends the login
  rotateRefreshToken: true,
  ttl: { AccessToken: () => script.lifetime_s, Grant: 86400, IdToken: 3600, Interaction: 600, RefreshToken: 86400, Session: 600 },
  conformIdTokenClaims: false,
  claims: { openid: ['sub'], email: ['email'], profile: ['name'] },
  findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, email: id }) }),
  features: {
    devInteractions: { enabled: false },
    revocation: { enabled: true, allowedPolicy: (_, client, token) => token.clientId === client.clientId },
    resourceIndicators: { enabled: true, getResourceServerInfo: () => ({ scope: `resource.invoke ${PLAN}` }) },
  },
  cookies: { keys: ['for tests alone'] },
})
provider.on('grant.revoked', () => seen.revocations++)

/**
 * @param {string} token
 */
function resigned(token) {
  const [header, payload] = token.split('.')
  const claims = JSON.parse(Buffer.from(payload, 'base64url'))
  const changed = JSON.stringify({ ...claims, aud: [claims.aud], ...script.claims })
  const signed = `${header}.${Buffer.from(changed).toString('base64url')}`
  return `${signed}.${sign('sha256', Buffer.from(signed), script.wrong_key ? newKey() : key).toString('base64url')}`
}

provider.use(async (context, next) => {
  await next()
  const back = URL.parse(context.response.get('location') ?? '')
  if (back?.searchParams.has('code')) {
    const client = script.client_id ?? issuedByState.get(back.searchParams.get('state'))
    if (client) back.searchParams.set('client_id', client)
    context.set('location', back.href)
  }
  if (context.path === TOKEN && context.status === 200) {
    const { body } = context
    if (context.oidc.params.resource !== API) context.throw(400, 'the resource is missing')
    if (context.oidc.params.grant_type === 'refresh_token') seen.refreshes++
    body.id_token &&= resigned(body.id_token)
    seen.tokens.push(...[body.access_token, body.refresh_token, body.id_token].filter(Boolean))
  }
})

/**
 * Returns what OpenAI would refuse, or else changes the request into one of a registered client.
 * @param {URLSearchParams} query
 */
function register(query) {
  seen.authorizations.push(Object.fromEntries(query))
  const isNew = query.get('client_id') === 'dynamic_agent_client'
  if (!HOST_ID.test(query.get('ext_agent_host_id'))) return 'ext_agent_host_id'
  if (query.has('agent_name_hint') !== isNew) return 'agent_name_hint'
  if (query.get('resource') !== API) return 'resource'
  if (!query.get('nonce')) return 'nonce'
  if (isNew) {
    query.set('client_id', unissued.shift())
    issuedByState.set(query.get('state'), query.get('client_id'))
  }
  // the standard wants it for offline_access, and OpenAI doesn't
  query.set('prompt', 'consent')
}

/**
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
async function consent(request, response) {
  if (script.declines) return provider.interactionFinished(request, response, { error: 'access_denied' })
  const { params } = await provider.interactionDetails(request, response)
  const grant = new provider.Grant({ accountId: script.account, clientId: params.client_id })
  grant.addOIDCScope('openid profile email offline_access')
  grant.addResourceScope(API, 'resource.invoke')
  grant[script.grants_plan ? 'addResourceScope' : 'rejectResourceScope'](API, PLAN)
  const result = { login: { accountId: script.account }, consent: { grantId: await grant.save() } }
  return provider.interactionFinished(request, response, result)
}

const serve = provider.callback()
server.on('request', async (request, response) => {
  const url = new URL(request.url, issuer)
  const answer = (status, body) => response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  if (url.pathname === '/script') {
    if (request.method === 'POST') Object.assign(script, await json(request))
    return answer(200, seen)
  }
  if (url.pathname === '/valid') return answer(200, Boolean(await provider.AccessToken.find(url.searchParams.get('token'))))
  if (url.pathname.startsWith('/interaction/')) return consent(request, response)
  if (url.pathname === AUTHORIZE) {
    const param = register(url.searchParams)
    if (param) return answer(400, { error: { code: 'invalid_authorize_request', param } })
    request.url = url.pathname + url.search
  }
  if (url.pathname === TOKEN) {
    await sleep(script.token_delay_ms)
    if (script.token_error) return answer(...script.token_error)
  }
  serve(request, response)
})
process.stdin.on('end', () => process.exit()).resume()
console.log('READY', port)

// A certified OpenID provider: start.mjs CLIENT SECRET REDIRECT...
// Prints READY and its port, and ends with its standard input. Whoever types a name on its page is that person.
import { createServer } from 'node:http'
import { Provider } from 'oidc-provider'

const [client, secret, ...redirects] = process.argv.slice(2)
// it listens before it knows its own address: a port that was given back may be somebody else's a moment later
const server = createServer()
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
const { port } = server.address()
const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ client_id: client, client_secret: secret, redirect_uris: redirects, grant_types: ['authorization_code'] }],
  pkce: { required: () => true },
  // names and addresses in the identity token itself, as large providers do
  conformIdTokenClaims: false,
  claims: { openid: ['sub'], email: ['email', 'email_verified'], profile: ['name'] },
  findAccount: (_, id) => ({
    accountId: id,
    claims: () => ({ sub: id, email: id, email_verified: true, name: id.startsWith('nameless') ? undefined : `Name of ${id.split('.')[0]}` }),
  }),
  features: { devInteractions: { enabled: true } },
  cookies: { keys: ['for tests alone'] },
})
server.on('request', provider.callback())
process.stdin.on('end', () => process.exit()).resume()
console.log('READY', port)

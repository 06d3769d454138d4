title = API and webhooks
explained = Connect other programs with API tokens, and notify them with webhooks.
open = Manage
back = Back to Team
no-team = The API belongs to an organisation. Open one first.
reference = API reference and MCP
reference-hint = Your team server lists every route here, with a link to the OpenAPI document.
tokens = API tokens
no-tokens = No tokens yet. A token lets a program act as you, with only the permissions you choose.
new-token = New token
name = Name
name-hint = What it’s for, such as “Blog importer”.
name-missing = Enter a name.
scopes = Permissions
choose-one = Choose at least one.
lasts = Expires after
token-ready = Your new token
token-once = Copy it now. You won’t see it again. Anyone who has it can act as you, so keep it secret.
never-used = Never used
revoke = Revoke
revoke-what = Programs that use it lose access immediately. This can’t be undone.
revoked = Token revoked.
webhooks = Webhooks
no-webhooks = No webhooks yet. A webhook tells another program when a post needs approval, is approved, is published or fails.
new-webhook = New webhook
edit-webhook = Edit webhook
url = URL
url-hint = Your team server sends signed messages here.
url-missing = Enter a URL that starts with https://.
events = Events
enabled = Active
enabled-hint = Turning it off cancels its pending deliveries.
turned-off = Turned off
orphaned = Turned off because the person who added it lost access
# $name (String)
added-by = Added by { $name }
secret-ready = Signing secret
secret-once = Copy it now. You won’t see it again. The receiver verifies each message with it, using any Standard Webhooks library.
delete-title = Delete this webhook?
delete-what = Its signing secret and its delivery log are deleted too.
deleted = Webhook deleted.
log = Deliveries
no-deliveries = Nothing was sent in the last 30 days.
send-test = Send a test
test-event = Test message
send-again = Send again
delivered = Delivered
pending = Pending
failed = Failed
# $when (String)
expires = Expires { $when }
# $when (String)
expired = Expired { $when }
# $when (String)
last-used = Last used { $when }
# $name (String)
revoke-title = Revoke “{ $name }”?
# $when (String)
next-attempt = Next attempt: { $when }
# $days (Digits)
days = { $days } days
# $count (Digits)
attempts =
    { $count ->
        [one] { $count } attempt
       *[other] { $count } attempts
    }
scope-content-read = Read posts
scope-content-write = Write posts
scope-content-publish = Schedule and publish
scope-content-approve = Approve posts
scope-inbox-read = Read the inbox
scope-inbox-write = Answer the inbox
scope-analytics-read = Read analytics
scope-identities-read = Read accounts
scope-identities-write = Manage accounts
scope-organization-read = Read the organisation
scope-organization-admin = Manage the organisation
event-published = Published
event-failed = Failed or missed
event-approval-needed = Approval needed
event-approved = Approved
connected-apps = Connected apps
no-connected-apps = No connected apps. An app appears here once you allow it in your browser.
mcp-hint = Add this URL to an AI agent as an MCP server. The agent can read and draft, but not publish.
unverified = Unverified
mcp-only = MCP tools only
app-revoke-what = The app loses access immediately. Posts that it created stay, including scheduled ones.
app-revoked = Access revoked.
registered-apps = Registered apps
no-registered-apps = No registered apps. Register one if it asks for an OAuth client ID.
register-app = Register an app
app-name-hint = Members see it when they connect the app.
redirect-urls = Redirect URLs
redirect-urls-hint = From the app’s instructions, one per line.
redirect-urls-missing = Enter a redirect URL.
confidential = Create a client secret
confidential-hint = Turn this off for an app that runs on people’s own devices.
copy-client-id = Copy client ID
client-secret-ready = Your client secret
client-secret-once = Copy it now. It won’t be shown again. You’ll find the client ID under Registered apps.
app-delete = Delete
# $name (String)
app-delete-title = Delete “{ $name }”?
app-delete-what = It loses access for all members immediately. This can’t be undone.
app-deleted = App deleted.

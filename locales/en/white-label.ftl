### Client links, the custom domain and the email sender.

title = Clients and white label
explained = Share a calendar and a live report with a client, under your own brand and domain.
open = Links and domain
administrators-only = Only owners and administrators can share links with clients.
needs-server = Client links, a custom domain and an email sender need an organisation on a team server. Branding also works here.
links = Client links
no-links = No client links yet. A link opens a read-only calendar and report, without a sign-in.
new-link = New client link
inactive = Inactive: its creator is no longer an administrator
never-opened = Never opened
# $when (String)
last-opened = Last opened { $when }
revoke-what = The link stops working at once. This can’t be undone.
revoked = Revoked the link.
client = Client
client-hint = The client sees this name as the heading.
accounts = Accounts that the client sees
no-accounts = Connect an account first.
choose-account = Choose at least one account.
choose-view = Turn on the calendar, the report or both.
calendar = Calendar
calendar-hint = Scheduled and published posts. Drafts, unapproved posts and comments stay private.
report = Live report
report-hint = Views, engagements, followers and top posts for up to 90 days.
link-ready = Your client link is ready
link-once = Copy it now, because it won’t be shown again. Anyone who has it can open it.
domains = Verified domains
domains-hint = Verify a domain to use it and its subdomains for pages and emails.
domain-and-sender = Custom domain and sender
verify-first = Verify a domain above to change this URL and the email sender.
default-sender = Emails come from the server’s address.
# $sender (String)
emails-from = Emails come from { $sender }.
edit = Edit
domain = Custom domain
# $host (String)
domain-hint = First point it to { $host } with a CNAME record. New guest, client and phone links use it as soon as you save.
sender-name = Sender name
sender-address = Sender address
sender-hint = Ask the server’s operator which SPF and DKIM records to add. Without them, emails may not arrive.
saved = Saved the domain and sender.

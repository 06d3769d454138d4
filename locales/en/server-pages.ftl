### Texts that the team server's pages share, and the pages for invitations, connecting an account and billing.

back = Back
confirm = Confirm
proceed = Continue
# $branded (Boolean)
open-sendoff =
    { $branded ->
        [true] Open the app
       *[false] Open Sendoff
    }
close = You can close this page.
close-and-return = You can close this page and go back to the app.
code-label = Code from the email
code-sent = We've emailed you a code. Enter it below.
wrong-code = That code is incorrect or has expired. Codes are valid for 30 minutes and five attempts. Go back to get a new one.
join-title = Join an organisation
# $server (String)
join-invited = You're invited to an organisation on { $server }.
# $branded (Boolean)
join-copy-code =
    { $branded ->
        [true] The app didn't open? Ask your team how to install it, or copy this code and choose "Join an organisation" in the app:
       *[false] Sendoff didn't open? Install it first, or copy this code and choose "Join an organisation" in Sendoff:
    }
join-copy-link = Copy the invitation link, then choose "Join an organisation" in the app.
join-in-browser = Join in this browser
join-in-browser-hint = Approve posts and see the schedule, on a phone or a computer. There is nothing to install.
join-with-app = To write posts, use the desktop app
# $organisation (String)
join-named = Join { $organisation }
# $email (String)
join-sent-to = This invitation is for { $email }.
# $name (String)
join-signed-in-as = You're signed in as { $name }.
join-other-account = Use another account
join-link = Invitation link
join-go = Join
join-invalid = This invitation is no longer valid. Ask for a new one.
join-not-a-link = This isn't an invitation link. Copy the whole link and try again.
join-other-address = This invitation was sent to a different email address. If you use single sign-on, ask for an invitation that works for anyone with the link.
join-inviter-gone = The person who invited you can no longer invite members. Ask for a new invitation.
home-title = Team server
home-what = Teams plan and approve their social media posts here.
home-invited = I have an invitation
# $server (String)
home-app = In Sendoff, open Settings → Team, choose "Sign in to a server" and enter { $server }.
home-api = REST API reference
guests-without-email = This server doesn't send email, so guests can't get the code that they need. Use Send to client instead.
code-without-email = This server doesn't send email, so it can't send you a code. Ask the team to send you the post another way.
connect-title = Connect your account
connect-copy-url = Sendoff didn't open? Copy this page's URL from the address bar and paste it into Sendoff.
connect-start = This page finishes connecting a social media account. Start in Sendoff, under Accounts.
paid-title = Thank you
paid = Your new plan appears in Sendoff as soon as Stripe confirms the payment.
billing-title = Back to Sendoff
billing = Any change to your subscription appears in Sendoff in a moment.
source = Source code
# $version (String)
licence = This service runs Sendoff { $version }, free software under the GNU Affero General Public License, version 3 or later. It comes without any warranty.
get-source = Get the source code
ask-for-source = Ask this server's operator for a copy of the source code.

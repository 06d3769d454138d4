### Emails: a subject, a first paragraph that a code or links may follow, and advice.

# $server (String)
footer = Sendoff at { $server }
# $branded (Boolean)
register-subject =
    { $branded ->
        [true] Your verification code
       *[false] Your Sendoff verification code
    }
register = Enter this code to finish creating your account:
register-advice = The code is valid for 30 minutes. If you didn't sign up, ignore this email and no account will be created.
# $branded (Boolean)
registered-subject =
    { $branded ->
        [true] You already have an account
       *[false] You already have a Sendoff account
    }
registered = Someone, perhaps you, tried to create an account with this email address. You already have one: sign in, or choose "Forgot your password?" on the sign-in page.
registered-advice = If this wasn't you, ignore this email. Your account hasn't changed.
# $branded (Boolean)
reset-subject =
    { $branded ->
        [true] Your password reset code
       *[false] Your Sendoff password reset code
    }
reset = Enter this code to reset your password:
reset-advice = The code is valid for 30 minutes. Don't share it with anyone. If you didn't request it, ignore this email and your password won't change.
# $branded (Boolean)
invitation-subject =
    { $branded ->
        [true] You're invited to an organisation
       *[false] You're invited to an organisation on Sendoff
    }
# $inviter (String), $organisation (String)
invitation-from = { $inviter } has invited you to join "{ $organisation }" on Sendoff. { invitation-steps }
invitation = You've been invited to join a team on Sendoff. { invitation-steps }
invitation-steps = Open this link on your phone or computer:
invitation-for-anyone = The link is valid for a week and works once, for anyone who has it, so don't share it. If you weren't expecting this, ignore this email.
invitation-for-you = The link is valid for a week, for this email address only. If you weren't expecting this, ignore this email.
review-subject = Posts are waiting for your approval
review = A team has asked you to review posts. Each link opens one post:
review-advice = You don't need an account. We'll send a code to this address to confirm it's you. The links are valid for two weeks. If you weren't expecting this, ignore this email.
reminder-subject = Reminder: posts are waiting for your approval
reminder = These posts still need your approval, and the deadline is close. Each link opens one post:
reminder-advice = You don't need an account. If you weren't expecting this, ignore this email.
report-subject = Your social media report
report = Your social media report is attached.
report-advice = An organisation that you work with sends it automatically. Ask them if you no longer want it.
guest-code-subject = Your code to review a post
guest-code = Enter this code on the review page:
guest-code-advice = The code is valid for 30 minutes. If you didn't open a review page, someone else has your link. Don't share this code.
# $branded (Boolean)
password-changed-subject =
    { $branded ->
        [true] Your password was changed
       *[false] Your Sendoff password was changed
    }
password-changed = Your password was changed, and your other devices were signed out.
not-you = If this wasn't you, choose "Forgot your password?" on the sign-in page right away.
# $branded (Boolean)
factor-on-subject =
    { $branded ->
        [true] Your account now has a second factor
       *[false] Your Sendoff account now has a second factor
    }
factor-on = From now on, signing in requires a passkey or a code from your authenticator app. Your other devices were signed out.
# $branded (Boolean)
factor-off-subject =
    { $branded ->
        [true] Your account's second factor was turned off
       *[false] Your Sendoff account's second factor was turned off
    }
factor-off = From now on, you only need your password to sign in. Your other devices were signed out.
# $branded (Boolean)
factors-changed-subject =
    { $branded ->
        [true] Your account's second factors were changed
       *[false] Your Sendoff account's second factors were changed
    }
factors-changed = A passkey or an authenticator app was added or removed, or new recovery codes were created. Your other devices were signed out.
# $branded (Boolean)
codes-renewed-subject =
    { $branded ->
        [true] Your account has new recovery codes
       *[false] Your Sendoff account has new recovery codes
    }
codes-renewed = Your last recovery code was used, so new ones were created. Store them separately from your devices.
# $branded (Boolean)
guessing-subject =
    { $branded ->
        [true] Someone is trying to guess your codes
       *[false] Someone is trying to guess your Sendoff codes
    }
guessing = Someone who knows your password has repeatedly entered wrong codes. Authenticator codes are blocked until you sign in with a passkey or a recovery code.
guessing-advice = If this wasn't you, choose "Forgot your password?" on the sign-in page right away. Resetting your password unblocks your codes.
deletion-subject = One of your organisations will be deleted in 30 days
deletion = An owner asked to delete an organisation that you own. In 30 days its posts, files and audit log will be deleted for good.
deletion-advice = To keep it or export it first, open the organisation in the app and go to Settings > Team, then Privacy.
session-ended-subject = One of your devices was signed out of Sendoff
session-ended = One of your sessions appeared to be copied, so we ended it. This can happen when a computer is restored from a backup.
session-ended-advice = Sign in again on that device. If you don't know why this happened, change your password.
# $inviter (String), $organisation (String)
branded-invitation = { $inviter } has invited you to join "{ $organisation }". Open this link on your phone or computer:

### The team server's error pages.

unauthenticated = Sign in first.
forbidden = You don't have permission to do this.
not-found = Not found.
method-not-allowed = This URL doesn't support that method.
conflict = This isn't possible in the current state.
precondition-failed = This has changed since you read it.
malformed = The request is malformed.
too-large = The request is too large.
unsupported-media-type = This URL doesn't accept that content type.
too-many-requests = Too many attempts. Wait a moment and try again.
busy = The server is busy. Try again in a moment.
timeout = The request took too long.
internal = Something went wrong on the server.
invalid-request = This sign-in request is not valid.
invalid-grant = This sign-in is no longer valid.
sign-in-over = This sign-in has expired. Start again.
weak-password = This password is too easy to guess.
no-password = This person signs in without a password.
factor-needed = Confirm this with your second factor.
factor-required = This organisation requires a second factor. Set one up in your account, then try again.
session-too-old = This organisation limits how long you stay signed in. Sign in again.
sso-required = This organisation requires single sign-on. Confirm it in Settings > Team, under Single sign-on.
plan-limit = Your organisation's plan doesn't allow this.
# $detail is an English sentence that names the limit. Other languages leave it out.
# $detail (String, optional)
plan-limit-detail = { $detail }
storage-full = Your organisation doesn't have enough storage for this file.
wrong-content = The content doesn't match what was declared.
provider-refused = Your sign-in provider didn't confirm your identity.
failed-title = That didn't work
wait-title = One moment
not-found-title = Page not found
error-title = Something went wrong
# $seconds (Digits)
retry-in = Try again in { $seconds } seconds.
wrong-password = The password is incorrect.

login-ended = Sendoff: Reconnect an account
account-refused = Sendoff: An account was refused
manual-post = Sendoff: Time to post manually
failed = Sendoff: Publishing failed
unconfirmed = Sendoff: Check whether this was published
missed = Sendoff: Not sent on time
overdue = Sendoff: A post is overdue
clock = Sendoff: Check the clock
login-expires = Sendoff: A login expires soon
backup = Sendoff: Check your backups
test-title = Sendoff: Test alarm
test-body = Your alarms will arrive here.
# $count (Digits)
more = And { $count } more
# $time (String)
last-backup = Last good backup: { $time }
no-backup = There is no good backup.
not-set-up = Set up alarms or a heartbeat first.
bad-url = Enter a URL that starts with https:// and has no user name or password.
bad-topic = Enter the topic’s whole URL, such as https://ntfy.sh/your-topic.
bad-token = Paste the whole token, without spaces.
bad-chat = Enter the chat’s number, or a channel’s @name.
bad-address = Enter a valid email address.
bad-server = Enter the server’s name, such as smtp.example.com.
bad-login = Enter both the user name and the password, or neither.
alarm-not-sent = The alarm wasn’t delivered.
heartbeat-not-sent = The heartbeat wasn’t delivered.
not-allowed = Sendoff doesn’t connect to this address. If it’s your own server, allow it in Settings > Advanced.
# $reason (String)
no-answer = The server can’t be reached ({ $reason }).
wrong-login = The server refused the login. Check the token or password.
# $reason (String)
refused = The server didn’t accept it ({ $reason }).

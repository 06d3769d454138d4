# $name (String)
missing = The { $name } plug-in isn’t installed on this computer. Install it under Settings → Plug-ins.
# $name (String)
disabled = The { $name } plug-in is disabled. Enable it under Settings → Plug-ins.
# $name (String)
not-allowed = Your organisation doesn’t allow this { $name } plug-in. An admin can allow it.
# $name (String)
needs-consent = Your organisation uses another version of the { $name } plug-in. Review the update under Settings → Plug-ins.
# $name (String)
broken = The { $name } plug-in can’t be loaded. Remove it and install it again.
# $name (String)
not-synced = The { $name } plug-in hasn’t fully arrived from your organisation. Sync and try again.
# $name (String)
not-configured = The { $name } plug-in isn’t set up on this computer. Set it up under Settings → Plug-ins.
# $id (String)
not-listed = The catalogue has no plug-in called “{ $id }”.
admins-only = Only an admin can choose the organisation’s plug-ins.
# $name (String)
publisher-keeps = This computer publishes for the organisation, so it keeps { $name } while it’s allowed. You can disable it instead.
changed = This plug-in’s file has been changed since it was listed, so it wasn’t installed.
# $name (String), $offered (String), $installed (String)
downgrade = { $name } { $offered } is older than version { $installed }, which you already use. Sendoff doesn’t downgrade plug-ins.
# $name (String), $changes (String)
wants-more = This update of { $name } needs your consent. { $changes } To agree, repeat the command with "accept": true.
from-file = This plug-in comes from a file that no catalogue has signed. Install it only if you trust its author.
other-source = It replaces a version from a different source, and will use the logins that you saved for that one.
not-a-package = This file isn’t a Sendoff plug-in. Choose a file that ends in .sendoff-plugin.
# $megabytes (Number)
too-large = A plug-in can’t be larger than { $megabytes } MB.
newer-interface = This plug-in needs a newer version of Sendoff.
# $reason (String)
invalid = This plug-in can’t be installed. { $reason }
no-file = There is no readable file at this path.
name-one = Give exactly one of "plugin", "path" and "data".
bad-url = Enter the catalogue’s URL, without a login or a query.
bad-key = Enter the catalogue’s public key. It has 56 characters and starts with RW.
# $url (String)
wrong-signature = The signature of { $url } doesn’t match its public key, so Sendoff refused it.
# $url (String)
bad-index = { $url } isn’t a catalogue that this version of Sendoff can read.
# $url (String)
older-index = { $url } sent an older catalogue than before. Sendoff kept the newer one.
# $url (String), $reason (String)
not-downloaded = Couldn’t download { $url }. { $reason }
may-publish = It reads and publishes the posts that you schedule for its accounts.
may-shorten = It reads and replaces the links that you shorten.
may-add-trends = It adds topics to Trends.
may-run-step = It reads, rewrites or skips the items of the rules that you add it to.
may-reach-site = It connects to the site that you enter.
# $host (String)
may-reach = It connects to { $host }.
may-use-site-login = It uses your login for that site.
# $host (String)
may-use-login = It uses your login for { $host }.
# $scope (String)
may-use-scope = It asks for the permission { $scope }.
# $requests (String)
may-request = Besides reading, it can send these requests: { $requests }
# $name (String)
connect-instead = { $name } is a destination. Connect it under Accounts.
# $name (String)
wrong-kind = { $name } is a different kind of plug-in and can’t be used here.
# $label (String)
bad-setting = Check the field “{ $label }”.
# $name (String)
login-refused = { $name } didn’t accept the key or login.
# $name (String), $reason (String)
failed = The { $name } plug-in failed. { $reason }
step-waits = This step’s plug-in isn’t ready on this computer. Check it under Settings → Plug-ins.
# $reason (String)
step-skipped = The plug-in skipped it: { $reason }
popular = Popular now, according to the source.
# $count (Number)
popular-with-count = Popular now, with a count of { $count } at the source.

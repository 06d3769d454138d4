# $name (String)
not-a-destination = The { $name } plug-in doesn’t publish posts, so it has no accounts.
# $keys (String)
unknown-field = This plug-in has only these fields: { $keys }.
# $name (String), $label (String)
bad-field = { $name } needs a valid value for “{ $label }”.
# $name (String)
wrong-login = { $name } didn’t accept this login. Check what you entered.
# $name (String), $why (String)
not-connected = Couldn’t connect to { $name }. { $why }
# $names (String)
unknown-account = Each name must match exactly one of this login’s accounts: { $names }.
# $name (String)
only-by-plugin = { $name } accounts work only through the plug-in. Use connect_plugin.
# $name (String), $why (String)
not-prepared = The { $name } plug-in couldn’t prepare this post. { $why }
blocked = This post needs a plug-in that is missing, disabled or not allowed. It waits until the plug-in is available.

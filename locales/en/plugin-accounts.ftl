more-networks = More networks: WordPress, Slack and other plug-ins
open-plugins = Open plug-ins
# $name (String)
not-available = The { $name } plug-in isn’t available on this computer.
required = Fill in this field.
# $url (String)
callback-url = If you’re asked for a redirect URL, enter { $url }
login-is-private = Sendoff encrypts your login on this computer. The plug-in never sees it.
connect = Connect
continue-in-browser = Continue in browser
not-set = Not set
# $network (String)
markdown-hint = You can use Markdown for { $network }: ## Heading, **bold**, [link](https://…).
# How an account signs in.
through-plugin = through a plug-in
limits-source = Stated by the plug-in
needs-plugin = Needs plug-in

title = Plug-ins
explained = Plug-ins add networks, blogs, link shorteners and more. Each one can do only what you allow.
browse = Browse plug-ins
search = Search plug-ins and recipes
no-match = Nothing matches your search
installed = Installed
available = Available
recipes = Automation recipes
add-rule = Add rule
for-admins = What you install here is allowed for the whole organisation. Members and the team publisher get the same version.
for-members = Your organisation’s admins choose which plug-ins you can install.
kind-destination = Destination
kind-shortener = Link shortener
kind-trend-source = Trend source
kind-step = Automation step
source-built-in = Comes with Sendoff
source-file = From a file, not signed
# $url (String)
source-catalogue = From { $url }
# $version (String)
version = Version { $version }
install = Install
install-file = Install from a file
# $name (String)
install-title = Install { $name }?
# $name (String)
update-title = Update { $name }?
# $version (String)
update-to = Update to { $version }
allow-and-install = Allow and install
allow-and-update = Allow and update
# $name (String), $version (String)
done = Installed { $name } { $version }.
permissions = What it can do
wants-more = This version asks for more
sandbox = It can’t see your passwords, open your files or reach other servers.
# $what (String)
checked-against = Tested by its author against: { $what }
allows-for-everyone = This allows it for the whole organisation, and the team publisher installs it automatically.
allowed = Allowed in this organisation
ask-an-admin = Ask an admin to allow it
connect = Connect an account
disabled = Disabled
disable = Disable
enable = Enable
remove = Remove
# $name (String)
remove-title = Remove { $name }?
remove-destination = Its accounts and posts stay. This computer won’t publish them until you install it again.
remove-tool = Its settings and keys are deleted from this computer. Your posts and rules stay.
# $name (String)
removed = Removed { $name }.
set-up = Set up
set-up-again = Change settings
# $name (String)
set-up-title = Set up { $name }
kept-in-vault = These settings replace any earlier ones. They’re stored encrypted on this computer.
# $name (String)
ready = { $name } is ready.
catalogues = Other catalogues
catalogues-explained = Anyone can host a catalogue. Sendoff contacts it only when you ask, and checks its signature.
add-catalogue = Add a catalogue
url = Catalogue URL
public-key = Public key
public-key-hint = You get it from whoever runs the catalogue.
# $when (String)
checked-at = Last checked: { $when }
check-for-updates = Check for updates
up-to-date = Your plug-ins are up to date.
# $names (String)
updates-for = Updates are available for: { $names }
catalogue-removed = Removed the catalogue. Its installed plug-ins stay.
plugin = Plug-in
plugin-file = Plug-in file
trend-hint = What an installed plug-in lists as popular.
trend-language = Language (optional)
run-plugin = Run a plug-in
# $name (String)
then-run = run the { $name } plug-in

title = Contacts
contact = Contact
empty = No contacts yet
explanation = A contact holds someone’s handle on each network. Type @ and their name in a post, and every network gets the right mention.
filter = Search contacts
nothing-found = No contact matches.
new-contact = New contact
edit-title = Edit contact
# $name (String)
edit = Edit { $name }
# $name (String)
delete = Delete { $name }
# $name (String)
saved = Saved { $name }.
# $name (String)
deleted = Deleted { $name }. Existing posts keep their mentions.
name = Name
name-hint = Published as plain text on networks without a handle.
name-taken = Another contact already has this name.
invalid-name = A name can’t contain @.
invalid-handle = Enter the full handle, or paste a link to the profile.
invalid-id = This needs the page’s numeric ID. Look it up, or ask the page’s admin.
hint-bluesky = For example, name.bsky.social
hint-mastodon = For example, name@mastodon.social
hint-linkedin = The company page’s numeric ID, or a person’s URN.
hint-facebook = The Page’s numeric ID, from About > Page transparency.
# $network (String)
name-on = Name on { $network }
name-on-hint = Only if it differs. It must match exactly.
# $network (String)
look-up = Look up on { $network }
# $network (String)
look-up-failed = Nothing found, or { $network } doesn’t let your account search.
all-networks = Show all networks
posts-unchanged = Other posts keep the old handles until you update them in Compose.
mentions = Mentions
outdated = This contact has changed since it was mentioned here.
update = Update mention
not-linked = This goes out exactly as typed, without the contact’s handles.
link = Use contact
# $name (String)
unlink = Publish @{ $name } as typed
# $name (String)
linked = { $name } (linked)
# $name (String)
linked-on-facebook = { $name } (linked; Facebook drops the name unless your app has “Page Mentioning”)
# $name (String)
name-only = { $name } (name only)
# $name (String)
tag-manually = { $name } (tag them when you post)

# The organisation that the first pairing creates.
workspace-name = Always-on workspace
# The machine among the members and publishers.
publisher-name = Always-on machine
moved = Your workspace is now on the machine
moved-what = Open it from the menu at the top of the sidebar.
sent-before-restore = It may have been published before the team server was restored. Check the account before you retry.

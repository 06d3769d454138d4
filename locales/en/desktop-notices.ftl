### Notifications about the app itself.

login-failed = Start at login couldn’t be changed
kept-title = Sendoff keeps running
kept = Your posts will still go out on time. To stop, choose “Quit Sendoff” in Settings > About.
# $version (String)
update-title = Sendoff { $version } is available
update = You can install it in Settings > About.
locked-title = Your workspace is locked
locked = Scheduled posts can’t go out from this computer until you open Sendoff and unlock it.

### Why a post that is past its time hasn’t gone out.

clock = Publishing is paused because this computer’s clock may be wrong.
was-paused = Publishing was paused.
was-paused-for-clock = Publishing was paused because this computer’s clock looked wrong.
restored = Publishing is paused until you confirm the restore.
not-running = Sendoff isn’t running.
failing = Publishing keeps failing on this computer. Check the free disk space and the log.
offline = The last attempt didn’t get through to the network.
team-server-absent = The team server can’t be reached.
team-server-slow = The team server is too slow to answer.
team-sync = This computer can’t sync with the team server.
account-refused = The network refuses this account.
refused = The network refused it.
# $words (String)
refused-with = Nothing was posted, because the network refuses this account: { $words }
unconfirmed = Sendoff is checking whether it has arrived.
manual = It has to be posted manually.
at-scheduler = The network or service that has it hasn’t confirmed it yet.
other-computer = Another computer sends it, and hasn’t reported back.
queued = It’s waiting for its turn on this account.
sending = It’s being sent now.

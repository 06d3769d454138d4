### The page that a phone opens from a QR code, and manual posts saved as files.

## Errors in the window

no-network = This computer isn’t on a private network, so a phone can’t reach it. Connect both to the same Wi-Fi, or to your phone’s hotspot.
not-our-address = Choose one of this computer’s private IPv4 addresses.
cannot-listen = Sendoff can’t open a port on this network. Check that your firewall allows it.
replaced = This code no longer works. Show a new one.
not-manual = This post goes out automatically, so don’t post it yourself.
paused = Publishing is paused. Resume it first.
already-posted = This has already been posted.
no-posts = No manual posts are scheduled for these days.
none-ready = None of these posts may go out yet. They need confirming or approval, are on hold, or publishing is paused.
# $count (Number)
too-many-posts = Choose at most { $count } posts.
# $count (Number)
bad-period = Choose a period of 1 to { $count } days.

## File names and labels

# $weekday (Number), $date (String)
short-day =
    { $weekday ->
        [1] { $date } Mon
        [2] { $date } Tue
        [3] { $date } Wed
        [4] { $date } Thu
        [5] { $date } Fri
        [6] { $date } Sat
       *[7] { $date } Sun
    }
details-file = details
# $number (Number)
part = Part { $number }
first-comment = First comment
# $number (Number)
alt-text = Alt text { $number }
content-warning = Content warning

## Both pages

keep-open = This page works while your computer shows the code, for up to 15 minutes.
closed = Your computer didn’t answer. Show the code there and scan it again.
incomplete-link = This link is incomplete. Scan the code on your computer again.

## The page with posts

# $count (Number)
posts-title =
    { $count ->
        [one] Ready to post
       *[other] { $count } posts to publish
    }
steps = Save the pictures and text now: this page closes within 15 minutes. To mark a post as posted after that, scan a new code.
save = Save
# $number (Number), $count (Number)
save-numbered = Save { $number } of { $count }
# $count (Number)
save-all = Save all { $count }
apple-pictures = Touch and hold a picture, then choose Save to Photos. The Save button puts it in Files.
apple-videos = To get a video into Photos, save it, open the download, and choose Share, then Save Video.
keep-download = Files go to Downloads. If your browser warns you, choose Keep.
copy-text = Copy text
post-title = Title
copy-title = Copy title
save-text = Save text
save-captions = Save all captions in one file
copy = Copy
# $label (String)
copy-named = Copy: { $label }
copied = Copied
not-copied = Touch and hold the text to copy it.
# $count (Number)
more-to-copy = More to copy ({ $count })
# $network (String)
open-network = Open { $network }
mark-as-posted = Mark as posted
posted = Posted
undo = Undo
not-marked = This post couldn’t be marked. Check it on your computer.
days-over = This post’s days are over, so don’t post it. If you already did, mark it as posted on your computer. Otherwise skip it.
withdrawn = Don’t post this. It was changed or stopped on your computer.
try-on-computer = These posts can’t be shown. Check them on your computer.

## The page for uploads

upload-title = Send photos and clips
# $persona (String)
upload-for = They go to the library of { $persona }, without their location data.
choose = Choose photos and clips
# $files (Number), $gigabytes (Number)
limits = Up to { $files } files and { $gigabytes } GB. Keep your screen on until they’re sent.
# $files (Number), $gigabytes (Number)
full = One code takes up to { $files } files and { $gigabytes } GB. Show a new one to send more.
# $megabytes (Number)
large-photo = This photo is larger than { $megabytes } MB.
# $gigabytes (Number)
large-video = This video is larger than { $gigabytes } GB. Trim it, then send it again.
sent = Sent:
waiting = Waiting
added = Added
known = Already in the library
cancel = Cancel
cancelled = Cancelled
retry = Try again
interrupted = The upload was interrupted. Try again while the code is shown.
unreadable = Sendoff can’t use this file. Your computer shows why.

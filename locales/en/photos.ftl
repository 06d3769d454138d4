### Posts from photos, and watched folders.

menu = Photos
title = Posts from photos
group = Photo group
drop-here = Drop photos from your phone here
how = Sendoff groups them by time and removes location data. One line about a group makes a draft.
choose = Choose photos
# $count (Number)
added =
    { $count ->
        [one] Added { $count } photo
       *[other] Added { $count } photos
    }
# $count (Number)
known =
    { $count ->
        [one] { $count } photo was added before.
       *[other] { $count } photos were added before.
    }
# $count (Number)
videos =
    { $count ->
        [one] { $count } video or Live Photo clip was skipped.
       *[other] { $count } videos or Live Photo clips were skipped.
    }
# $count (Number), $names (String)
failed =
    { $count ->
        [one] { $count } file wasn’t added: { $names }
       *[other] { $count } files weren’t added: { $names }
    }
# $count (Number)
waiting =
    { $count ->
        [one] Say what your photos show, and Sendoff makes a post of them.
       *[other] Say what your photos show, and Sendoff makes { $count } posts of them.
    }
describe = Describe photos
estimated = No capture time
line = What would you tell your followers about this?
draft = Create draft
drafted = Draft added to the week plan
suggest = Suggest lines
suggest-hint = Shows each group’s first photo to your AI model
suggesting = Describing your photos…
# $count (Number)
photo = Options for photo { $count }
blurred = Blurred
similar = Similar
unused = Not used
set-aside = Set aside
# $count (Number)
aside-count = Photos set aside: { $count }
use-anyway = Use anyway
bring-back = Bring back
put-first = Put first
own-group = Use for a separate post
moved = Photo moved
discard = Discard these photos
discarded = Photos discarded
more = Show older photos
folder = Watched folder
folder-hint = For example in Dropbox, Google Drive or Nextcloud. Its newest 200 photos and all new ones are copied to the library, where your team can see them.
watch = Watch
stop-watching = Stop watching
# $count (Number)
syncing =
    { $count ->
        [one] { $count } photo is incomplete or only in the cloud. It’s added once it has downloaded.
       *[other] { $count } photos are incomplete or only in the cloud. They’re added once they have downloaded.
    }
folder-problem = Some photos in your watched folder couldn’t be added.
original = Unedited
# $names (String)
aside-names = Set aside: { $names }
# $names (String)
skipped-names = Skipped, because they aren’t photos that Sendoff reads: { $names }

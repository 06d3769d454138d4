title = Library
# $count (Number)
count =
    { $count ->
        [one] { $count } file
       *[other] { $count } files
    }
files = Files
inspector = File details
filter = Search the library
folder = Folder
no-folder = No folder
choose-folder = Choose a folder
tag = Tag
unused = Unused
videos = Videos
sorted = Sort by
sort-newest = Newest first
sort-oldest = Oldest first
sort-name = By name
sort-largest = Largest first
sort-most-used = Most used first
empty = Keep your images and videos here
empty-what = Add, drop or paste files here. Write alt text once, find files quickly and see where each one is used.
nothing-found = No files match.
choose-one = Select a file to see its details and where it’s used.
# $count (Number)
uses =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
no-alt = no alt text

## One file

alt = Alt text
alt-hint = Used by default wherever you add this file. You can change it for each post.
name = Name
fault-name = A file needs a name. The previous one was kept.
tags = Tags
tags-hint = Separate with commas.
# $frames (Number)
frames = { " " }· { $frames } frames
# $when (String)
added-at = Added { $when }
share = Create a public link
address = Public link
# $time (String)
address-until = Anyone with the link can download this file until { $time }. Use it for a network or your phone.
has-place = This file still contains camera and location data, which will be published with it.
used-in = Used in
used-nowhere = Not used in any posts yet.
# $name (String), $count (Number)
deleted-unused =
    { $count ->
        [one] “{ $name }” deleted
       *[other] { $count } files deleted
    }
# $name (String)
deleted-used = “{ $name }” deleted. Posts that use it will keep it
# $count (Number), $used (Digits)
deleted-some-used =
    { $used ->
        [one] { $count } files deleted. One is used in posts, which will keep it
       *[other] { $count } files deleted. { $used } are used in posts, which will keep them
    }

## Several

# $count (Number)
chosen =
    { $count ->
        [one] { $count } file selected
       *[other] { $count } files selected
    }
# $folder (String)
put-in = Move to “{ $folder }”
take-out = Remove from folder
# $count (Number), $folder (String)
moved-to-folder =
    { $count ->
        [one] { $count } file moved to “{ $folder }”
       *[other] { $count } files moved to “{ $folder }”
    }
add-tag = Add tag
# $count (Number), $tag (String)
tagged =
    { $count ->
        [one] { $count } file tagged “{ $tag }”
       *[other] { $count } files tagged “{ $tag }”
    }
# $count (Number)
delete-count =
    { $count ->
        [one] Delete { $count } file
       *[other] Delete { $count } files
    }

## Files that come in

add = Add files
# $count (Number)
add-count =
    { $count ->
        [0] Add
        [one] Add { $count } file
       *[other] Add { $count } files
    }
drop-here = Drop files here
drop-or-choose = Drop images and videos here, paste images, or choose files.
what-happens = Images (JPEG, PNG, WebP, GIF, HEIC or AVIF, up to 30 MB) are rotated upright and resized for the networks. Videos (MP4, MOV, WebM or Matroska, up to 1 GB) aren’t re-encoded. Location and camera data are removed.
choose-files = Choose files
more-files = More files
# $count (Number)
too-many =
    { $count ->
        [one] { $count } file was skipped: you can add up to 1,000 at a time.
       *[other] { $count } files were skipped: you can add up to 1,000 at a time.
    }
files-to-add = Files to add
keep-all = Keep camera data in all files
keep-hint = Camera, time and location data stay in the file and are published with it.
keep-short = Keep camera data
# $name (String)
keep-of = Keep camera data in { $name }
keeps = Keeps camera and location data
# $name (String)
leave-out = Skip { $name }
# $done (Digits), $all (Digits)
adding = { $done } of { $all }
# $percent (Digits)
reading = Reading, { $percent }%
storing = Checking and saving…
was-added = Added
first-only = Added. Only the first frame of this type of animation is kept
# $name (String)
known = Already in the library as “{ $name }”
left-out = Skipped
# $count (Number)
added =
    { $count ->
        [one] { $count } file added to the library
       *[other] { $count } files added to the library
    }
# $count (Digits)
sum-added = { $count } added
# $count (Digits)
sum-known = { $count } already in the library
# $count (Digits)
sum-not = { $count } not added

## In Compose

from-library-hint = Choose files from the library
pick = Files from the library
pick-hint = Each file’s alt text is included.
pick-empty = The library is empty. Images you add to posts also appear here.
# $count (Number)
insert =
    { $count ->
        [0] Insert
        [one] Insert { $count } file
       *[other] Insert { $count } files
    }
# $count (Number)
removed-from-folder =
    { $count ->
        [one] { $count } file removed from the folder
       *[other] { $count } files removed from the folder
    }

## Facts about a file

# $size (Digits)
size-bytes = { $size } B
# $size (Digits)
size-kilobytes = { $size } KB
# $size (String)
size-megabytes = { $size } MB
# $rate (String)
frame-rate = { $rate } fps
unknown-video-codec = unknown video codec
# $codec (String)
audio-codec = audio: { $codec }
unknown-audio-codec = audio: unknown codec
no-audio = no audio

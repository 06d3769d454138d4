### One post in the week: its picture, caption, time and checks.

# $day (String)
menu = More for { $day }
# $moment (String)
change-time = Change the time: { $moment }
edit-caption = Edit the caption
caption = Caption
caption-changed = Caption changed.
empty-caption = Write a caption
edit-words = Edit the picture’s words
words-changed = Picture changed.
open-editor = Open in the editor
# $number (Digits), $total (Digits)
slide = { $number } of { $total }
# $number (Digits)
show-slide = Show slide { $number }
next-slide = Next slide
previous-slide = Previous slide
add-photo = Add a photo
drop-hint = or drop one on the post
drop-here = Drop to use this photo
not-a-photo = Drop a photo here. To add a video, open the post in the editor.
unused = Not used this week
in-week = Already in this week
add = Add
all-photos = All photos
move-and-zoom = Move and zoom
photo-moved = Photo moved.
no-photo = No photo
day = Day
time = Time
move-post = Move
checked = Checked
partly-checked = Partly checked
source = Source
# $source (String)
checked-against = Prices, dates and numbers were checked against “{ $source }”
checked-edited = You edited this post. Nothing in it was found to contradict your facts
word-for-word = These are the source’s own words
# $writer (String)
written-by = Written by { $writer }. Checks can miss things, so read it once.
open-facts = Correct your facts
# $found (String), $expected (String)
says = This says { $found }. Your facts say { $expected }.
from-website = From your website: keep or edit it first
from-facts = From your facts: keep or edit it first
fixed = Fixed after the last look
waits-for-versions = It isn’t scheduled until you choose:
share-caption = Use this caption everywhere
caption-shared = Every network has this caption now.
keep-versions = Keep the different texts

## Stories

story = Story
story-hint = A Story shows only its picture, for 24 hours.
also-as-story = Also as a Story
story-added = Story added.
open-story = Open the Story
# $moment (String)
story-at = Also a Story, { $moment }
story-follows = Also a Story, a few hours after this post
story-is-draft = The Story is a draft until you schedule this post.

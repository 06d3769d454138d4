### Planning a week with any chat, by copy and paste.

title = Plan with an AI chat
week = Week to plan
this-week = Next 7 days
following-week = The week after
copy-step = Give the brief to any chat
copy-hint = It has your facts, voice and free slots. Paste it into ChatGPT, Claude, Gemini or another chat. You need no key.
copy-brief = Copy the brief
read-brief = Read it first
brief = The brief
brief-copied = Copied. Paste it into your chat.
brief-failed = Couldn’t copy the brief. Select its text and copy that.
add-photos = Photos (optional)
photos = Your photos, numbered
photos-hint = Paste this image into the same message as the brief. The chat then sees your photos and chooses them better.
copy-photos = Copy image
photos-copied = Image copied. Paste it into your chat.
photos-failed = Couldn’t copy the image. The brief works without it.
paste-step = Paste its answer here
paste-hint = Copy the whole answer. Sendoff checks each post and adds its picture.
import = Import
importing = Checking the posts and adding pictures…
# $count (Number)
added =
    { $count ->
        [one] Imported { $count } draft.
       *[other] Imported { $count } drafts.
    }
unchanged = These posts are already in your plan.
follow-up = Some posts are missing or need a correction. Send the follow-up to the same chat, and paste its answer too.
copy-follow-up = Copy follow-up
other-way = Use an API key or a model on this computer
local-only = This persona allows only models on this computer. It takes a large one to plan a good week.
without = Plan without a chat
replaces = The drafts below are in your sources’ own words. The answer replaces those that you don’t keep or edit.

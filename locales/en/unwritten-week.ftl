### The week before it is written: news, photos and the ways to write it.

# $days (String)
not-written = { $days } · not written yet
days = Days to fill
follow-steps = Follow the two steps below, and your posts appear here.
# $count (Number)
has-drafts =
    { $count ->
        [one] You already have { $count } draft.
       *[other] You already have { $count } drafts.
    }
replaces-drafts = A new answer replaces drafts that you haven’t kept, edited or sent to a client.
back = Back to the posts
add = Add
stuck = Stuck? Try this:
photos = Any new photos?
drop-photos = Drop photos here
choose-photos = or choose them
add-photos = Add photos
photos-hint = New photos are offered first, then your older ones.
ask = Ask an AI chat to write it
# $chat (String)
copy-and-open = Copy and open { $chat }
copy = Copy the request
request = What the chat gets
ask-hint = Paste it there. The chat gets your facts, news and recent posts.
# $chat (String)
copied-for = Copied. Paste it into { $chat }
copied = Copied. Paste it into your chat
paste-becomes-file = If ChatGPT attaches it as a file, choose “Show in text field”.
copy-again = Copy again
copy-failed = Couldn’t copy it. Select the text and copy that.
changed = You’ve added something since. Copy again, so that the chat gets it too.
paste-photos = Paste your photos there too
copy-photos = Copy photos
sheet-hint = It gets small copies, so it can write about what they show.
answer = The whole answer, as it is
answer-hint = Sendoff makes the pictures, and checks prices and dates against your facts.
# $count (Digits)
ask-missing = Ask for the missing { $count }
without-ai = Write it without AI
without-ai-hint = Sendoff drafts posts from your own words.
needs-line = Without AI, a post needs your own words. Write a line about your photos, or post some news as typed.
needs-news = Without AI, a post needs your own words. Post some news as typed, or add a photo and a line about it.
add-news = Add news
another-chat = Use another chat
another-chat-hint = Any AI chat works. Copy this, paste it there, and bring its answer back.
short = Shorter, for a chat that refuses long messages
use-chat = Use a chat instead
use-model = Use my AI model instead
write = Write my week
local-only = Only AI models on this computer are allowed here. It takes a large one to write a good week.
reopen = News, photos and AI chat
write-hint = An AI writes the posts, and you decide what goes out.
correcting = Fixing the posts that failed a check…
last-look = Taking a last look…
# $count (Digits)
stopped =
    { $count ->
        [one] Writing stopped, and 1 post is missing. What is finished stays.
       *[other] Writing stopped, and { $count } posts are missing. What is finished stays.
    }
stopped-early = Writing stopped before a new post arrived.
write-rest = Write the missing posts
# $count (Digits)
write-missing = Write the missing { $count }
retry-writes-missing = Trying again writes only the missing posts.
# $writer (String)
weekly-offer = Want drafts waiting every Monday? { $writer } can write them in the background, from Thursday on. Nothing is scheduled without you.
# $rules (String)
weekly-raises = These rules share its automation level, and will then write drafts too: { $rules }.
weekly-yes = Write them every week
weekly-no = No, thanks
weekly-on = Next week’s drafts will be on Today. You can turn this off in Settings, under AI.
weekly = Write next week’s drafts every week
# $persona (String)
weekly-for = Write next week’s drafts for { $persona } every week
weekly-hint = Your writer works in the background, and catches up if this computer was off. Nothing is scheduled without you.

### The box for the owner's notes, and the items that a writer reads in them.

title = Tell Sendoff anything
placeholder = News, a review, “only 3 posts a week”, “make Thursday funnier”
hint = It isn’t published as typed, unless you choose that.
send = Save message
added = Message saved.
list = What you told Sendoff
unread = Your message · not read yet
reading = Your message · reading…
unused = Your message · not used
post-as-typed = Post it as typed
all-public = Customers will see all of these words. Remove anything that is private or meant for Sendoff.
replaces-message = The draft replaces your message. Words that you remove aren’t saved.
add-draft = Add draft
posted = Added a draft in your words.
# $words (String)
remove = Remove “{ $words }”
removed = Removed.
removed-post-stays = Removed. Its post stays, and waits for you as a draft unless it is published.
removed-setting-stays = Removed. What it set stays. You can change that at the top of your week.
offer = Offer
closure = Closed
event = Event
news = News
review = Review
instruction = Instruction
any-time = Any time
from-now-on = From now on
# $day (String)
from-day = From { $day }
# $day (String)
until-day = Until { $day }
not-a-post = Not a post
no-post = No post yet
which-days = Which days does this mean?
which-closed = On which days are you closed?
another-day = Another day
choose-days = Choose the days
correct = Correct it
corrected = Corrected.
# $count (Number)
corrected-stopped =
    { $count ->
        [one] Corrected. { $count } scheduled post waits until you’ve looked at it.
       *[other] Corrected. { $count } scheduled posts wait until you’ve looked at them.
    }
# $count (Number)
corrected-removed =
    { $count ->
        [one] { $count } draft no longer fits and is in the trash.
       *[other] { $count } drafts no longer fit and are in the trash.
    }
kind = Kind
words = Words
closed-days = Closed days
closed-follow = If you change only the first or the last day, the closed days follow.
closed-day = A closed day
add-closed = Add closed day
closed-weekly = Closed every week on
needs-words = Type some words, or remove it.
days-reversed = The last day is before the first.
# $count (Number)
saved =
    { $count ->
        [one] { $count } thing is saved
       *[other] { $count } things are saved
    }
fold = Hide the list
click-to-correct = Click anything to correct it.
# $count (Number)
questions =
    { $count ->
        [one] { $count } question about your news
       *[other] { $count } questions about your news
    }
# $parts (String)
parts-to-come = Still to come: { $parts }
part-announce = announcement
part-start = start
part-remind = reminder
part-last-call = last call
# $count (Number)
gift-day-in-weeks =
    { $count ->
        [one] In a week. Anything special?
       *[other] In { $count } weeks. Anything special?
    }
gift-day-soon = In less than a week. Anything special?
plan-for-it = Plan for it
not-this-year = Not this year
# $name (String)
gift-day-dismissed = { $name } is suggested again next year.
# The start of a message, which the owner finishes.
# $name (String), $day (String)
gift-day-message = For { $name } on { $day }:
promotion-hint = Planning an offer or an event? Tell Sendoff, and it gets its posts on the right days.

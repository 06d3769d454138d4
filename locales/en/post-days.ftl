### The days on which a post is true, and the question before a post that names a day is moved.

title = Days on which it’s true
limit = True only on certain days…
first-day = First day
last-day = Last day
change = Change the days
clear = Allow any day
save = Save
changed = Days changed.
# $day (String)
only-from = This post is true only from { $day }.
# $day (String)
only-until = This post is true only until { $day }.
# $day (String)
only-on = This post is true only on { $day }.
# $first (String), $last (String)
only-between = This post is true only from { $first } until { $last }.
on-no-day = This post’s first day is after its last day.
# $days (String)
outside = { $days } It can’t go out on another day, so change its time or its days.
over = This post’s days are over, so don’t post it. If you already did, mark it as posted. Otherwise skip it.
stopped = Stopped: not true on this day
not-sent = The post isn’t true on the day on which it would go out, so nothing was sent. Correct it and change its days, or skip it.
# $count (Number)
move-title =
    { $count ->
        [one] Move a post that names a day?
       *[other] Move posts that name a day?
    }
# $words (String)
quoted = “{ $words }”
# $words (String), $day (String)
move-says = It says { $words }, which may be wrong on { $day }.
move-anyway = Move anyway
edit = Edit

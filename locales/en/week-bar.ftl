### The frame of the planned week: its header, its last tile and the bar below it.

# $count (Number)
posts =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
side = Ideas
change-look = Change look
add-post = Add a post
add-post-hint = from a photo, an article or an idea
# $count (Number)
schedule =
    { $count ->
        [one] Schedule { $count } post
       *[other] Schedule { $count } posts
    }
# $networks (String)
automatic-on = Automatic on { $networks }
# $count (Number)
by-themselves =
    { $count ->
        [one] { $count } post goes out by itself
       *[other] { $count } posts go out by themselves
    }
# $count (Number)
while-running =
    { $count ->
        [one] { $count } post goes out while Sendoff runs
       *[other] { $count } posts go out while Sendoff runs
    }
# $networks (String)
you-post-on = You post on { $networks }
# $count (Number)
with-reminders =
    { $count ->
        [one] { $count } post, with a reminder
       *[other] { $count } posts, with reminders
    }
# $count (Number)
you-post-all =
    { $count ->
        [2] You post both yourself
        [one] You post { $count } yourself
       *[other] You post all { $count } yourself
    }
# $day (String)
needs-fix = { $day } needs a fix
# $day (String)
awaits-change = { $day } waits for a change
# $day (String)
send-again = Check { $day } and send it again
# $count (Number)
need-fixes =
    { $count ->
        [one] { $count } post needs a fix
       *[other] { $count } posts need a fix
    }
# $count (Number), $network (String)
new-account =
    { $count ->
        [one] Your planned draft doesn’t go to { $network } yet.
       *[other] None of your { $count } planned drafts goes to { $network } yet.
    }
# $network (String)
add-account = Add { $network }
# $count (Number), $network (String)
account-added =
    { $count ->
        [one] Added { $network } to { $count } draft.
       *[other] Added { $network } to { $count } drafts.
    }
# $count (Number), $service (String)
too-far =
    { $count ->
        [one] { $count } post is too far ahead for { $service }
       *[other] { $count } posts are too far ahead for { $service }
    }
# $count (Number)
unanswered =
    { $count ->
        [one] Includes { $count } post that your client hasn’t answered
       *[other] Includes { $count } posts that your client hasn’t answered
    }
# $count (Number)
confirm =
    { $count ->
        [one] Confirm changes to { $count } post
       *[other] Confirm changes to { $count } posts
    }
# $count (Number)
confirmed =
    { $count ->
        [one] Changes to { $count } post confirmed
       *[other] Changes to { $count } posts confirmed
    }
# $count (Number)
starting-points =
    { $count ->
        [one] { $count } draft waits for you to keep or edit it
       *[other] { $count } drafts wait for you to keep or edit them
    }
# $count (Number)
posts-a-week =
    { $count ->
        [one] { $count } post a week
       *[other] { $count } posts a week
    }
# $first (String), $second (String)
two-languages = { $first } and { $second }
# $setting (String)
change-setting = { $setting }: change
other-language = Another language
second-language = Add a second language
# $setting (String)
setting-saved = Set to { $setting }.
# $setting (String), $count (Number)
setting-removed-drafts =
    { $count ->
        [one] Set to { $setting }, and removed { $count } draft.
       *[other] Set to { $setting }, and removed { $count } drafts.
    }
# $settings (String)
instruction-sets = Set: { $settings }
no-instructions = Type an instruction such as “never use emoji” under “Tell Sendoff anything”, and it appears here.

guide = Voice guide
edit = Edit voice guide
empty = Add do’s and don’ts, example posts and banned phrases.
saved = Saved the voice guide.
dos = Do
donts = Don’t
per-line = One per line.
banned = Banned phrases
banned-hint = One per line. Compose warns you about them.
examples = Example posts
examples-hint = Posts that sound just like this persona. Clear one to remove it.
# $number (Digits)
example = Example post { $number }
# $count (Number)
example-count =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }

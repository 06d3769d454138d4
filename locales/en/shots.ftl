### The photos that the plan asks the owner to take.

noun = Photo to take
# $count (Number)
title =
    { $count ->
        [0] This week’s photos are taken
        [one] 1 photo to take
       *[other] { $count } photos to take
    }
# $what (String)
suggestion = Photo to take: { $what }
from-phone = Send from my phone
step-take = Take each photo on the list
# $what (String)
choose = Choose or drop a photo: { $what }
# $what (String)
retake = Replace this photo: { $what }
# $what (String)
skip-named = Skip: { $what }
skipped = Photo skipped
on-post = The photo is on its post
in-library = The photo is in your library, for your next plan
# $what (String)
unconfirmed = The post with “{ $what }” has changed. It won’t go out until you confirm.
open-post = Open post

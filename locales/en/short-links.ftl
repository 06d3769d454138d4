title = Short links
# $service (String)
shorten-with = Shorten with { $service }
use-full = Use full links
# A link counts once for each set of UTM tags.
# $count (Number)
remaining =
    { $count ->
        [0] All links are shortened.
        [one] { $count } link will be sent in full.
       *[other] { $count } links will be sent in full.
    }

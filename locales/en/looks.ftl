### Looks, and the designs of cards.

## Choosing a look

title = Look
pick = Pick a look
hint = Your cards will vary, but all keep this style.
suggested = Suggested
poster = Poster
editorial = Editorial
soft = Soft
classic = Classic
clean = Clean
sample-headline = Here’s what’s new this week
small-photo = This photo is too small to fill a card’s width. Use a larger one for more layouts.
logo-illegible = Your logo is too fine or too small to read on a card, so cards show your name. Try a bolder or larger version.
logo-elsewhere = The selected look shows your logo on other cards, though not on this example.

## A card’s design and photo

another-design = Another design
design-changed = Design changed.
change-photo = Change photo
photo-changed = Photo changed.
photo-removed = Photo removed.
choose-photo = Choose a photo
no-photos = There are no photos in the library yet. Choose a file to add one.
move-photo = Drag the photo to move it, or use the arrow keys.
zoom = Zoom
reset = Reset

## Redrawing cards after the brand has changed

# $count (Number)
redraw-question =
    { $count ->
        [one] Redraw { $count } card?
       *[other] Redraw { $count } cards?
    }
redraw-why = Unpublished posts still show an earlier look, colour, logo, font or name.
# $count (Number)
redraw-will-need-sign-off =
    { $count ->
        [one] { $count } post won’t go out until it is confirmed or approved again.
       *[other] { $count } posts won’t go out until they are confirmed or approved again.
    }
# $count (Number)
redraw-will-skip =
    { $count ->
        [one] { $count } post is skipped, because a client rejected it or it has begun to go out.
       *[other] { $count } posts are skipped, because a client rejected them or they have begun to go out.
    }
redraw = Redraw
not-now = Not now
redrawing = Redrawing the cards…
# $count (Number)
redrawn =
    { $count ->
        [one] Redrew { $count } card.
       *[other] Redrew { $count } cards.
    }
# $count (Number)
redraw-skipped =
    { $count ->
        [one] { $count } post was skipped.
       *[other] { $count } posts were skipped.
    }

## The business’s name as a week’s writer read it

# $suggested (String), $current (String)
name-differs = Is your business called “{ $suggested }”? Your cards say “{ $current }”.
# $name (String), $guess (String)
name-replaced = Your business is now called “{ $name }”. Sendoff had guessed “{ $guess }”.
restore-name = Undo
keep-new-name = Keep this name
use-name = Use this name
keep-name = Keep the current name
# $name (String)
renamed = Renamed to “{ $name }”.

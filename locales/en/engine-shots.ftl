### The photos that the plan asks the owner to take.

gone = This photo is no longer asked for.

## On the phone

intro = Take each photo upright, in good light.
take = Take photo
retake = Retake
choose = Choose a photo
# $day (String)
for-post = For your post on { $day }
for-library = For a later post
is-scheduled = This post is scheduled. After a new photo, confirm it again on your computer.
on-post = It’s on its post.
unconfirmed = It’s on its post, which won’t go out until you confirm it on your computer.
in-library = It’s in your library, for your next plan.

## Photos that any business can take, and how. Each name becomes the photo’s alt text.

work = Hands at work
work-how = Close up, in daylight
favourite = A customer favourite
favourite-how = By a window, on a plain background
person = Someone from the team
person-how = Looking at you, from the waist up
place = Our place, ready for the day
place-how = From a corner, at chest height
tools = The tools of our trade
tools-how = Laid out, from above
finished = Something we have just finished
finished-how = Fill the frame, without flash
detail = A detail that is easy to miss
detail-how = As close as stays sharp
preparing = Getting ready for a customer
preparing-how = Over the shoulder, without posing
season = This season at our place
season-how = In the morning or evening light
materials = What our work starts with
materials-how = On a table, lit from the side
view = The view on the way to us
view-how = With the sun behind you
pause = A break between jobs
pause-how = At eye level, without posing

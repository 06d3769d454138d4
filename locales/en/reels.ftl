### Making a Reel, and how it shows in a post and in the week.

make = Make a Reel
edit = Edit Reel
reel = Reel
make-again = Make it again
back-to-pictures = Go back to the pictures
pictures-are-back = The post has its pictures again.
reel-stays = The post has its pictures again. Accounts that take only videos still get the Reel.
needs-line = Write a line about these photos first. It becomes the post’s text.

scenes = Scenes
scenes-hint = Three to six photos or clips. The first line should make people stop and watch.
# $number (Digits)
line = Line for scene { $number }
# $number (Digits)
change-footage = Change the photo or clip of scene { $number }
# $number (Digits)
move-up = Move scene { $number } up
# $number (Digits)
move-down = Move scene { $number } down
# $number (Digits)
remove-scene = Remove scene { $number }
add-scene = Add a photo or clip
choose-footage = Choose a photo or clip
clip-start = Start
clip-end = End
# $seconds (String)
clip-length = of { $seconds } seconds
# $words (String)
left-out = There’s no room for these words from the slides: { $words }
# $count (Number)
unused =
    { $count ->
        [one] A Reel has six scenes at most, so { $count } photo or clip was left out.
       *[other] A Reel has six scenes at most, so { $count } photos or clips were left out.
    }
closing = Closing card
closing-line = What viewers should do
closing-detail = Website or opening hours
closing-photo = Change the closing card’s photo
no-closing = Without these words, the Reel ends on its last scene.
closing-not-photo = The closing card needs a photo. Choose one instead of this file.
sound = Sound
sound-clips = The clips’ own sound
sound-none = No sound
is-silent = This Reel has no sound.
add-sound = Add sound
silent-without-clips = Without a clip or a sound file, the Reel is silent.
sound-file = Your sound file
choose-sound = Use a sound file
music-when-manual = When you post it manually, you can add music in the network’s app.
# $network (String)
music-in-app = To add music to this Reel, choose it in the { $network } app before you post.

not-made-yet = Your Reel will play here.
making = Making the Reel…
goes-on = You can close this. Sendoff keeps working on it.
in-post = The Reel is in your post. Any change makes it again.
in-library = The Reel is in your library. Any change makes it again.
post-changed = This post changed while its Reel was being made, so it was left as it is. The Reel is in your library.
failed = The Reel couldn’t be made.
# $number (Digits)
line-cut = The line for scene { $number } is too long and was cut.
closing-cut = The closing card’s words are too long and were cut.
needs-ffmpeg = Sendoff makes Reels with the free program ffmpeg, which isn’t on this computer.
dismiss = Dismiss

lines = Words in the Reel
# $day (String)
waits = Schedule { $day } when its Reel is ready
could-be-reel = One of these posts could be a Reel.
# $networks (String)
settings = Settings for { $networks }
asked-once = Your answers also apply to the posts that are planned later.
answer-saved = Saved for this Reel and later ones.

few-scenes = A Reel needs at least three photos or clips. Add some, and try again.
empty-scene = Each scene needs a photo or a clip. Choose one, or remove the scene.
not-footage = A scene’s file isn’t a photo or a video. Choose another one.
missing-file = A photo, clip or sound of this Reel isn’t on this computer. Check your connection, or choose it again.
past-end = A clip starts after its end. Choose an earlier start.
no-sound = This file has no sound that Sendoff can read. Choose an MP3, M4A, WAV, FLAC or Ogg file of up to 30 MB.
not-draft = Only a draft can get a new Reel. Move this post back to drafts first.
rendering = This post’s Reel is still being made. Wait for it, or cancel it.
no-reel = This post has no Reel.

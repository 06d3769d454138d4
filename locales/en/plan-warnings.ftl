### A planned draft’s warnings, and the last look.

confirm = This is true
# $words (String)
confirmed = Confirmed as true: “{ $words }”
take-back = Take back
# $value (String)
use-value = Use { $value }
# $value (String)
fixed = The post now says { $value }.
# $date (String)
past-event = It announces something that is over by then: { $date }.
# $name (String)
sold-out = Your facts say that “{ $name }” is sold out.
# $words (String)
quotation-not-found = This quotation isn’t in your sources: “{ $words }”
no-source = It quotes none of your sources.
# $words (String), $reason (String)
meaning = The last look doubts “{ $words }” { $reason }
meaning-unchecked = Sendoff compared prices, dates and names with your sources. It can’t judge meaning, or see whether a photo fits.
language-unchecked = In this language, Sendoff can’t check claims, a missing “not”, or days when you are closed.
week-unread = These drafts have had no last look, so meaning and photos are unchecked.
take-last-look = Take a last look
ask-chat = Have a chat take a last look
copy-hint = Paste this request into a new chat. It lists what would make you wince, each with its fix.
copy = Copy the request
no-answer = This isn’t an answer about these drafts. Copy the request again, and paste the chat’s whole answer.
# $read (Number), $fixed (Number), $doubtful (Number)
read = Drafts checked: { $read }. Fixed: { $fixed }. For you to decide: { $doubtful }.
# $number (Number), $reason (String)
picture = The last look doubts picture { $number }. { $reason }
picture-is-fine = Keep the picture
picture-kept = You kept the picture.
use-other-photo = Use the suggested photo
use-no-photo = Remove the photo
use-whole-photo = Show the whole photo
use-words = Use these words
delete-sentence = Delete the sentence
fix-applied = Fixed.
sheet = The finished pictures, numbered
paste-sheet = Paste the finished pictures there too
no-last-look = It has had no last look, so meaning and photos are unchecked.
last-look-words = A last look checked its meaning, but didn’t see its pictures.
last-look-all = A last look checked its meaning and its pictures.
on-card = On the card:
# $words (String), $other (String)
card-differs = The caption says { $words }, and the card says { $other }. Confirm { $words }, and the card follows.
# $words (String), $other (String)
version-differs = The caption says { $words }, and a network’s version says { $other }. Confirm { $words }, and that version follows.
# $count (Number)
not-confirmed =
    { $count ->
        [one] { $count } post contradicts your facts and wasn’t confirmed. Settle its warning first.
       *[other] { $count } posts contradict your facts and weren’t confirmed. Settle their warnings first.
    }

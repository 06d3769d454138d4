### Cards and carousels. A card is a picture that is drawn from a template.

card = Card
card-template = Card template
new-card = New card
add-card = Add card
add-carousel = Add carousel
edit-card = Edit card
add-headline = Add headline
make-carousel = Turn into carousel
making-carousel = Making the carousel…
added = Card added to the library.
replaced = Card saved, and the old one removed from the library. Posts that show it keep it.
placed = Card added.
placed-carousel = Carousel added.
other-size = Another size of this card would suit some accounts better.
resize = Resize card
# $phrase (String)
banned = The card says “{ $phrase }”, one of your banned phrases.
outdated = Cards that contradict your facts

## Templates

templates = Templates
template-headline = On a photo
template-photo-panel = With a photo
template-statement = Statement
template-quote = Quote
template-list = List
template-figure = Figure
template-event = Event
template-offer = Offer
template-before-after = Before and after
template-collage = Collage
template-carousel-first = First slide
template-carousel-middle = Slide
template-carousel-last = Last slide
save-as-template = Save as template
template-name = Template name
save-template = Save template
delete-template = Delete template
template-deleted = Template deleted.

## Fields, and what previews show while they are empty

field-headline = Headline
field-label = Label
field-text = Text
field-author = Author
field-role = Role or company
field-items = Items, one per line
field-source = Source
field-date = Date and time
field-place = Place
field-action = Call to action
field-price = Price
field-old-price = Old price
field-before = Label of the first photo
field-after = Label of the second photo
required = Fill in this field.
example-headline = Your headline goes here
example-text = A sentence or two about it.
example-items =
    First point
    Second point
    Third point
example-figure = 87%
example-date = Saturday, 10:00
example-before = Before
example-after = After
example-price = €19

## Photo and look

photo = Photo
# $number (Number)
photo-number = Photo { $number }
upload = Choose file
remove-photo = Remove photo
brand = Brand
no-persona = None
show-logo = Logo
show-name = Name
size = Size
preview-size = Size to preview
size-auto = Best per account
size-square = Square 1:1
size-portrait = Portrait 4:5
size-story = Story 9:16
size-wide = Wide 16:9
size-link = Link 1.91:1
size-pin = Pin 2:3

## Carousels

slides = Slides
# $number (Number)
slide-number = Slide { $number }
add-slide = Add slide
remove-slide = Remove slide
move-earlier = Move slide left
move-later = Move slide right
from-text = Slides from text
source = Text, or a link to an article
make-slides = Make slides
shortened = Only the start of the article fits on the slides.
# $networks (String)
text-kept = The text stays as it was on { $networks }, where the slides don’t fit in one post.
# $limit (Number)
too-many-slides = Too many slides for some accounts. Their limit is { $limit }.
no-text = There isn’t enough text for a carousel. Add a few paragraphs, or a link to an article.
# $needed (Number), $limit (Number)
too-long = This text needs { $needed } slides, and there is room for { $limit }. Shorten it, and try again.
unreadable = The article couldn’t be read. Check the link, or paste its text.

## Warnings

# $field (String)
text-cut = “{ $field }” is too long and was cut.
# $field (String), $slide (Number)
text-cut-on-slide = “{ $field }” on slide { $slide } is too long and was cut.
# $characters (String), $font (String)
missing-glyphs = No installed font has these characters: { $characters }. Install { $font }.
# $family (String)
missing-font = The font { $family } isn’t installed, so Inter was used.
missing-logo = The logo isn’t on this computer yet, so it was left out.

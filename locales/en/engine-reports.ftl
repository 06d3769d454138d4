### PDF, Excel and CSV reports.

title = Social media report
all-accounts = All accounts
# $period (String), $previous (String)
compared-with = { $period }, compared with { $previous }
sample = Sample data: these figures are invented
empty = There are no figures for this period.
# A figure’s value in the previous period.
# $value (String)
before = before { $value }
# $change (String)
in-period = { $change } in this period
summary = Summary
# $model (String)
written-by = Written by the AI model { $model }. Each number in it appears in this report.
over-time = Over time
by-day = By day
by-week = By week
dashed = dashed: the period before
grey = grey: the period before
# $figure (String)
activity = { $figure } on posts of any age
# $period (String)
total-for = Total for { $period }, on posts of any age
# $count (Number)
went-out =
    { $count ->
        [one] { $count } post went out in this period.
       *[other] { $count } posts went out in this period.
    }
# $count (Number), $result (String)
went-out-with =
    { $count ->
        [one] { $count } post went out in this period and got { $result }.
       *[other] { $count } posts went out in this period and got { $result }.
    }
# $count (Number)
view-count =
    { $count ->
        [one] { $count } view
       *[other] { $count } views
    }
# $count (Number)
engagement-count =
    { $count ->
        [one] { $count } engagement
       *[other] { $count } engagements
    }
best-post = Best post
latest-post = Latest post
best-posts = Best posts
latest-posts = Latest posts
no-text = (no text)
breakdowns = In detail
audience = Audience
share = Share
definitions = Definitions
dash = A dash means that the figure isn’t available. It doesn’t mean zero.
# Names a sheet, like `days`, `accounts` and `definitions`: at most 31 characters.
totals = Totals
figure = Figure
days = Days
accounts = Accounts
post = Post
published = Published
date = Date
network = Network
account = Account
persona = Business
format = Format
label = Label
text = Text
link = Link
source = Source
# $reason (String)
no-summary = The report has no summary. { $reason }
unchecked-summary = The model’s text didn’t pass the checks.
# $font (String)
no-brand-font = The font { $font } isn’t installed on this computer or can’t be embedded, so the report uses the default font.
no-logo = The logo isn’t on this computer or can’t be read, so the report has none.
# $characters (String)
no-font = No font on this computer has these characters, so they show as boxes: { $characters }
# $limit (String)
too-many = Only the newest { $limit } posts are listed. Choose a shorter period for the others.

## Demographics

country = Country
location = Location
age = Age
gender = Gender
industry = Industry
job-title = Job title
seniority = Seniority
company-size = Company size
company = Company

## Numbers and dates

# $number (String)
percentage = { $number }%
# $month (Digits), $day (Digits)
day-and-month =
    { $month ->
        [1] { $day } Jan
        [2] { $day } Feb
        [3] { $day } Mar
        [4] { $day } Apr
        [5] { $day } May
        [6] { $day } Jun
        [7] { $day } Jul
        [8] { $day } Aug
        [9] { $day } Sep
        [10] { $day } Oct
        [11] { $day } Nov
       *[12] { $day } Dec
    }
# $date (String), $year (Digits)
with-year = { $date } { $year }
inbox = Inbox
inbox-days = Inbox by day
inbox-received = Messages received
inbox-sent = Replies sent
inbox-rate = Response rate
inbox-median = Response time
inbox-median-seconds = Median response time (seconds)
inbox-mean-seconds = Average response time (seconds)
inbox-slowest-seconds = Slowest response (seconds)
# $minutes (Number)
inbox-minutes = { $minutes } min
# $hours (Number), $minutes (Number)
inbox-hours = { $hours } h { $minutes } min
inbox-note = Response time is the median time from the first unanswered message in a conversation to the next reply, including nights and weekends. The response rate is the share of messages that a reply followed.

## The two-page report

# $value (String), $month (String)
in-month = { $value } in { $month }
# $value (String)
same-days-before = { $value } on the same days before
# $value (String), $days (String)
on-days = Previously: { $value } ({ $days })
# $first (Digits), $last (String)
days-until = { $first }–{ $last }
your-best-post = Your best post
your-best-posts = Your best posts
best-and-latest-posts = Your best and latest posts
# $count (Number)
click-count =
    { $count ->
        [one] { $count } click
       *[other] { $count } clicks
    }
# Below the mean of the stars.
# $count (Number)
rating =
    { $count ->
        [0] of 5 stars on Google
        [one] stars on Google · { $count } new review
       *[other] stars on Google · { $count } new reviews
    }
# $text (String)
quotation = “{ $text }”
# $figures (String)
from-inbox = The { $figures } come from your messages.
# $figures (String)
from-person = The { $figures } were recorded manually.
# $figures (String)
from-inbox-and-person = The { $figures } come from your messages, or were recorded manually.
# $figures (String)
from-google = Google counted { $figures } on your Business Profile.
from-posts = Website clicks include those on your posts’ links.
credited = A post gets credit only when a customer replied to it, named it or clicked its link.
reach-incomplete = Views and engagements may be higher, because not all figures were available.
one-enquiry = Enquiry
one-booking = Booking
one-call = Call
one-direction-request = Direction request
one-website-click = Website click
one-post = Post
one-view = View
one-engagement = Engagement
one-follower = Follower
what-went-out = What went out
story = Story
# $count (Number)
post-count =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
# $posts (String), $count (Number)
with-stories =
    { $count ->
        [one] { $posts } and { $count } Story
       *[other] { $posts } and { $count } Stories
    }
# $posts (String), $networks (String)
on-networks = { $posts }, on { $networks }
# $posts (String), $count (Number)
some-shown = { $posts }, of which { $count } are shown
none-went-out = No posts went out in this period.
posts-unknown = This period’s figures are by day, and don’t list its posts.
# $month (String)
next-month = In { $month }
coming-up = Coming up
none-ready = No posts are scheduled yet.
# Posts that were published elsewhere aren’t counted.
# $count (Number)
ready-count =
    { $count ->
        [one] At least { $count } post
       *[other] At least { $count } posts
    }
note-title = A note for you
# From 1 for Monday.
# $day (Digits)
short-weekday =
    { $day ->
        [1] Mon
        [2] Tue
        [3] Wed
        [4] Thu
        [5] Fri
        [6] Sat
       *[7] Sun
    }

## Columns of CSV and XLSX files. Spreadsheets refer to them by name, so keep these as they are.

column-rate-by-views = Engagement rate by views
column-rate-by-followers = Engagement rate by followers

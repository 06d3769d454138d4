empty = No trend sources yet
empty-text = Add a feed, a Mastodon server, a hashtag, Bluesky, Hacker News or a Wikipedia article. Sendoff learns what’s usual there and tells you when a topic rises. It contacts nobody until you add a source.
read-only = Your role can’t change sources.
sample = Sample data: these figures are made up, and no source is contacted.
rising = Rising now
others = Other topics
nothing-rising = Nothing is far above its usual level right now.
not-checked = No source has been read yet.
no-fit = Matches none of your audiences’ topics.
audience = Audience
drafted = Draft created.
sources = Sources
paused = Paused
never-read = not read yet
muted = Muted topics
unmute = Unmute
mute-word = Type a word and press Enter
retention = Keep history for
retention-hint = It’s stored only on this computer.
new-title = Add source
edit-title = Edit source
kind-label = Type
feed-url = Feed URL
server = Server
api-url = API URL
api-url-hint = Leave it empty for the public service.
hashtag = Hashtag
search = Words in the title
article = Article
article-hint = Its exact title.
edition = Language edition
contact = Contact email or URL
contact-hint = Optional. Wikipedia asks for one and may limit requests without it.
for-audiences = Audiences (all, if you choose none)
privacy = The server sees your IP address and what you ask for. In an organisation, each member’s computer checks the source.
kind-feed = Feed
kind-mastodon = Mastodon trends
kind-hashtag = Mastodon hashtag
kind-bluesky = Bluesky trends
kind-hacker-news = Hacker News
kind-wikipedia = Wikipedia page views
kind-hint-feed = RSS, Atom or JSON. Counts your audiences’ topics and the words in headlines, every hour.
kind-hint-mastodon = A server’s trending hashtags and links, every 30 minutes.
kind-hint-hashtag = How many accounts use one hashtag, every 30 minutes.
kind-hint-bluesky = What Bluesky lists as trending, every 30 minutes.
kind-hint-hacker-news = New stories about a subject, every hour.
kind-hint-wikipedia = How often one article is read. The figures arrive a day later.
# $failed (Digits)
checked =
    { $failed ->
        [0] Sources are up to date.
        [one] { $failed } source couldn’t be read.
       *[other] { $failed } sources couldn’t be read.
    }
# $count (Digits)
more = Show { $count } more
# $days (Digits)
days = { $days } days
# $count (Digits), $in_hours (Boolean)
span =
    { $in_hours ->
        [true] { $count } hours
       *[false] { $count } days
    }
# $span (String), $low (Digits), $high (Digits)
curve = { $span }: between { $low } and { $high }
# $audience (String), $topics (String)
fits = Fits “{ $audience }”: { $topics }
# $audience (String), $words (String)
avoided = Avoid for “{ $audience }”: { $words }
# $time (String)
as-of = as of { $time }
# $time (String)
next-try = Next try: { $time }.
# $name (String)
saved = Saved “{ $name }”.
# $name (String)
deleted = Deleted “{ $name }”.
# $topic (String)
idea-saved = Saved “{ $topic }” as an idea.
# $topic (String)
was-muted = Muted “{ $topic }”.
# $topic (String)
was-unmuted = Unmuted “{ $topic }”.
title = Trends
next-trend = Next trend
previous-trend = Previous trend
save-as-idea = Save as idea
draft-a-post = Draft a post
draft-with-ai = Draft with AI
mute-topic = Mute topic
add-source = Add source
check-now = Check now
go-to-trends = Go to Trends

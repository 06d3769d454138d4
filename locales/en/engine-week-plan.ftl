### Plan my week: why a topic was chosen, and what the plan has learned.

reason-fresh = No post of the last three weeks is about it.
reason-mentioned = Recent posts have only mentioned it.
# $days (Number)
reason-soon =
    { $days ->
        [0] Its date is the day of this post.
        [one] Its date is the day after this post.
       *[other] Its date is { $days } days after this post.
    }
# $topic (String)
reason-audience = “{ $topic }” is one of your audience’s topics.
reason-idea = It’s one of your ideas, and has no post yet.
reason-dated-idea = You planned this idea for this day.
# $name (String)
reason-campaign = The campaign “{ $name }” is running.
reason-article = It’s a new article on your website.
# $evidence (String)
reason-trend = It’s rising, and fits your audience. { $evidence }
# $evidence (String)
reason-top-post = This did well before. { $evidence }
# $evidence (String)
reason-like-top-post = A post about this did well. { $evidence }
kind-fact = topics from your facts
kind-audience = your audience’s topics
kind-idea = your ideas
kind-campaign = campaigns
kind-article = new articles
kind-trend = trends
kind-top-post = topics that did well
# $kind (String), $seen (Number), $of (Number)
more-of = More often: { $kind }. You kept { $seen } of { $of }.
# $kind (String), $seen (Number), $of (Number)
less-of = Less often: { $kind }. You discarded { $seen } of { $of }.
# $characters (Number), $seen (Number), $of (Number)
shorter = Shorter posts, about { $characters } characters. You shortened { $seen } of { $of } edited posts.
# $characters (Number), $seen (Number), $of (Number)
longer = Longer posts, about { $characters } characters. You lengthened { $seen } of { $of } edited posts.
# $seen (Number), $of (Number)
with-emoji = Use emoji. You added them to { $seen } of { $of } posts.
# $seen (Number), $of (Number)
without-emoji = No emoji. You removed them from { $seen } of { $of } posts.
# $seen (Number), $of (Number)
with-hashtags = Use hashtags. You added them to { $seen } of { $of } posts.
# $seen (Number), $of (Number)
without-hashtags = No hashtags. You removed them from { $seen } of { $of } posts.
# $word (String), $seen (Number), $of (Number)
without-word = Avoid “{ $word }”. You removed it from { $seen } of { $of } posts.
# $seen (Number), $of (Number)
without-photos = No library photos. You removed the photo from { $seen } of { $of } posts.
# $seen (Number), $of (Number)
without-cards = Cards only where a network needs a picture. You removed the card from { $seen } of { $of } posts.

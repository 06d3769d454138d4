title = This week’s questions
noun = Weekly question
introduction = Five questions
hint = Each answer becomes a draft in your own words.
done = All done. New questions come on Monday.
more = Ask me more
placeholder = A sentence or two is plenty
# $words (String)
starts-with = The post starts with “{ $words }”
whole-sentences = Answer in whole sentences, in the language of your posts.
save = Create draft
saved = Draft added to your week plan.
skip = Skip
skipped = Question skipped.
copy = Copy for a client
paste = Paste answers
reply = Your client’s reply
reply-hint = Paste the whole email or chat. You check each answer before it’s saved.
find = Find the answers
# $count (Number)
found = Answers found: { $count }. Check each, and create its draft.
# $name (String)
reply-from = Reply from { $name }
left-over = These pasted lines are in no answer. Copy any that belong to one.
news-placeholder = A deal, a closure, a new colleague …
news-hint = Write it as you’d tell a customer. It becomes a draft, and overrides your website while it holds.
# $days (String)
news-closed = Closed: { $days }
news-contradicts = Scheduled posts that contradict it:
news-corrected = News updated.

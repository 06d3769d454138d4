### Why a planned draft can’t be replaced or scheduled.

no-other-topic = There’s no other new topic. Add facts or ideas, and try again.
no-other-wording = The model didn’t come up with another wording that passes the checks. Try again, or edit the post.
needs-review = This post needs your review. Settle its warnings. If it has none, edit or keep it.
# $found (String)
contradiction = “{ $found }” contradicts your facts. Correct the post, or schedule it in the editor.
time-taken = Another post is scheduled for the same time. Move one of them.
starting-point = This draft is a passage from your website or facts. Keep or edit it first.

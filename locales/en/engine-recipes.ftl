### The gallery of automation rules to start from.

blog-instruction = Announce this article in two sentences.
blog = Blog to social
blog-description = Turn each new article into a post in your queue.
evergreen = Evergreen recycling
evergreen-description = Once a week, bring back a post labelled Evergreen at your best time.
slots = Fill my empty slots
slots-description = If a queue slot is still empty the day before, fill it with an evergreen post.
trend = Trend to idea
trend-description = Save rising topics to your ideas board.
# $title (String)
trend-notification = “{ $title }” is rising.
follow-up = Follow up on a hit
follow-up-description = Add a reply when a post takes off.
follow-up-reply = Thanks for all your replies! Follow us for more like this.
report = Monthly client report
report-description = On the first of each month, email a report to your client or save it as a PDF.
chat = Tell my chat when a post fails
chat-description = Send a message to Slack, Discord or Mattermost when a post doesn’t go out.
# $title (String)
chat-message = A post didn’t go out: { $title }
complaints = Flag complaints
complaints-description = Label each complaint in the inbox as urgent, and get notified.
complaints-label = Urgent
plan = Plan next week
plan-description = Every Thursday, fill next week’s free slots with drafts for you to review.

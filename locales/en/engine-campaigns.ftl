# Also the name of a sheet: at most 31 characters.
title = Campaigns
campaign = Campaign
starts = Start
ends = End
measure = Metric
result = Result
goal = Goal
progress = Of goal
posts = Posts
engagements = Engagements
views = Views
clicks = Link clicks
running-total = Running total
running-total-and-goal = Running total · dashed: goal
note = Lifetime figures of each campaign’s posts on this report’s accounts, from the campaign’s start to the end of the period.

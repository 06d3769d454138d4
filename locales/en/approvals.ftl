title = Approvals

## Steps

step-state-later = up next
step-state-open = pending
step-state-met = approved
step-state-stuck = blocked
asks-you = needs you
# $names (String)
approved-by = Approved by { $names }
# $who (String)
waits = Waiting for { $who }
# $done (Digits), $needed (Digits)
so-many = { $done } of { $needed } have approved
# $count (Digits), $who (String)
some-of = { $count } of { $who }
of-role-owner = an owner
of-role-administrator = an administrator
of-role-approver = an approver
of-role-creator = a creator
of-role-viewer = a viewer
of-role-own = a deleted role
of-role-guest = a guest
or = or
and = and
# $when (String)
deadline = Due { $when }
# $when (String)
overdue-since = Overdue: was due { $when }
stuck = No approvers are left for this step. Someone who manages approval chains needs to add one.

## Where a post stands

panel = Approval
# $steps (String)
will-need = Once you schedule it, this post needs approval from { $steps }.
# $name (String), $who (String)
needed-step = { $who } ({ $name })
# Between two steps that follow each other.
then = , then{ " " }
# Between two chains.
beside-that = ; also from{ " " }
waiting = Waiting for approval
# $steps (String)
waits-for = Waiting for { $steps }
changes-requested = Changes were requested. Edit the post and confirm your changes to resubmit it.
# $names (String)
held = Put on hold by { $names }. It won’t go out until the hold is lifted.
rejected = This post was rejected and won’t go out. Edit and resubmit it, or unschedule it.
approved-unnamed = Approved
# $name (String)
overridden = { $name } overrode the approval chain
own-work = You can’t approve your own post.
reads-only = You have view-only access. You can review this post when asked, but you can’t edit it.
offline = You’re offline. Your decision will be sent when you reconnect, and only applies if the post hasn’t changed.

## What was said

said = Decisions
earlier = on an earlier version

## People outside

guests = Guest emails
# $name (String), $when (String)
guest-mailed = { $name } was emailed { $when }
# $when (String)
guest-opened = opened { $when }
guest-not-opened = not opened yet
# $name (String)
guest-without-link = { $name } can’t respond: their link was revoked.
# $name (String)
guest-without-email = { $name } can’t be asked: this server doesn’t send email. Take them out of the chain and use Send to client.
ask-again = Send again
# $name (String)
said-asked-again = Sending { $name } another email
# $name (String)
revoke-link = Revoke { $name }’s link
# $name (String)
said-link-revoked = { $name }’s link was revoked

## Deciding

approve = Approve
request = Request changes
hold = Hold for now…
reject = Reject…
override- = Override the chain…
withdraw-approve = Withdraw my approval
withdraw-hold = Lift my hold
withdraw-decision = Withdraw my decision
more = More decisions
ask-title-approve = Approve
ask-title-request-changes = Request changes
ask-title-reject = Reject
ask-title-hold = Hold for now
ask-title-override = Override the chain
ask-what-request-changes = The post goes back to its author with your note.
ask-what-reject = The post won’t go out. Its author can edit and resubmit it.
ask-what-hold = The post won’t go out until you lift the hold. No changes are needed, and existing approvals are kept.
ask-what-override = The post will go out without all its approvals. Your name and reason are recorded.
note-request-changes = What needs to change?
note-override = Reason
note-optional = Note
note-missing = Add a short note so the others know why.
note-long = Use 2,000 characters or fewer.
done-offline = Will be sent when you’re back online, and only applies if the post hasn’t changed.
# $count (Number), $title (String), $why (String)
left =
    { $count ->
        [one] “{ $title }” was skipped: { $why }
       *[other] { $count } posts were skipped, including “{ $title }”: { $why }
    }
withdrawn = Your decision was withdrawn
not-saved = Your changes are still being saved. Try again in a moment.

## The screen

mine = Waiting for you
others = Waiting for others
on-hold = On hold
sent-back = Sent back
to-approve = Needs your approval
list = Posts waiting for approval
# $count (Number)
waits-for-me =
    { $count ->
        [0] Nothing is waiting for you
        [one] { $count } post is waiting for you
       *[other] { $count } posts are waiting for you
    }
nothing = Nothing is waiting for you
nothing-what = Posts that need your approval appear here, earliest deadline first.
no-chains = No approvals required
no-chains-what = With an approval chain, posts only go out once the right people have approved them. Set one up under Settings > Team.
# $name (String)
signed-by = From { $name }
# $name (String), $when (String)
signed-when = Submitted by { $name }, { $when }
# $when (String)
due = due { $when }
overdue = overdue
changed = changed
time-field = Goes out
# $when (String)
goes-out = Goes out { $when }
open = Open in Compose
own-text = custom text
# $count (Number)
enlarge-images =
    { $count ->
        [one] Enlarge image
       *[other] Enlarge { $count } images
    }
shrink-images = Show smaller
choose-one = Select a post on the left to review it.
# $count (Number)
picked =
    { $count ->
        [one] { $count } post selected
       *[other] { $count } posts selected
    }
picked-label = Actions for the selected posts
pick-none = Clear selection
# $count (Number)
approve-many =
    { $count ->
        [one] Approve { $count } post?
       *[other] Approve { $count } posts?
    }
approve-many-what = You’re approving each post as it reads now. To undo this, you’ll need to withdraw each approval separately.

## Decisions. $mine is true if the reader made it, and $who is then empty.

# $mine (Boolean), $who (String)
verdict-approve =
    { $mine ->
        [true] You approved
       *[false] { $who } approved
    }
# $mine (Boolean), $who (String)
verdict-request-changes =
    { $mine ->
        [true] You requested changes
       *[false] { $who } requested changes
    }
# $mine (Boolean), $who (String)
verdict-reject =
    { $mine ->
        [true] You rejected it
       *[false] { $who } rejected it
    }
# $mine (Boolean), $who (String)
verdict-hold =
    { $mine ->
        [true] You put it on hold
       *[false] { $who } put it on hold
    }
# $mine (Boolean), $who (String)
verdict-override =
    { $mine ->
        [true] You overrode the chain
       *[false] { $who } overrode the chain
    }
# $mine (Boolean), $who (String)
changed-since-approve =
    { $mine ->
        [true] Changed since you approved it
       *[false] Changed since { $who } approved it
    }
# $mine (Boolean), $who (String)
changed-since-request-changes =
    { $mine ->
        [true] Changed since you requested changes
       *[false] Changed since { $who } requested changes
    }
# $mine (Boolean), $who (String)
changed-since-reject =
    { $mine ->
        [true] Changed since you rejected it
       *[false] Changed since { $who } rejected it
    }
# $mine (Boolean), $who (String)
changed-since-hold =
    { $mine ->
        [true] Changed since you put it on hold
       *[false] Changed since { $who } put it on hold
    }
# $mine (Boolean), $who (String)
changed-since-override =
    { $mine ->
        [true] Changed since you overrode the chain
       *[false] Changed since { $who } overrode the chain
    }
changed-since-review = Changed since the last review

## After a decision. $what is one of the three subjects.

subject-untitled = Post
# $title (String)
subject-title = “{ $title }”
# $count (Number)
subject-posts =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
# $what (String)
done-approve = { $what } approved
# $what (String)
done-request-changes = { $what } sent back for changes
# $what (String)
done-reject = { $what } rejected
# $what (String)
done-hold = { $what } put on hold
# $what (String)
done-override = { $what } approved by override

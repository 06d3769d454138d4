use domain::approval::{StepState, Verdict};
use domain::team::Role;

use super::{Subject, Texts};
use crate::i18n::counted;

pub const EN: Texts = Texts {
    title: "Approvals",
    step_state: |state| match state {
        StepState::Later => "up next",
        StepState::Open => "pending",
        StepState::Met => "approved",
        StepState::Stuck => "blocked",
    },
    asks_you: "needs you",
    approved_by: |names| format!("Approved by {names}"),
    waits: |who| format!("Waiting for {who}"),
    so_many: |done, needed| format!("{done} of {needed} have approved"),
    some_of: |count, who| format!("{count} of {who}"),
    of_role: |role| match role {
        Role::Owner => "an owner",
        Role::Administrator => "an administrator",
        Role::Approver => "an approver",
        Role::Creator => "a creator",
        Role::Viewer => "a viewer",
        Role::Own(_) => "a deleted role",
        Role::Guest => "a guest",
    },
    or: "or",
    and: "and",
    deadline: |when| format!("Due {when}"),
    overdue_since: |when| format!("Overdue: was due {when}"),
    stuck: "No approvers are left for this step. Someone who manages approval chains needs to add one.",
    panel: "Approval",
    will_need: |steps| format!("Once you schedule it, this post needs approval from {steps}."),
    needed_step: |name, who| format!("{who} ({name})"),
    then: ", then ",
    beside_that: "; also from ",
    waiting: "Waiting for approval",
    waits_for: |steps| format!("Waiting for {steps}"),
    changes_requested: "Changes were requested. Edit the post and confirm your changes to resubmit it.",
    held: |names| format!("Put on hold by {names}. It won’t go out until the hold is lifted."),
    rejected: "This post was rejected and won’t go out. Edit and resubmit it, or unschedule it.",
    approved: |names| match names {
        "" => "Approved".to_owned(),
        names => format!("Approved by {names}"),
    },
    overridden: |name| format!("{name} overrode the approval chain"),
    own_work: "You can’t approve your own post.",
    reads_only: "You have view-only access. You can review this post when asked, but you can’t edit it.",
    offline: "You’re offline. Your decision will be sent when you reconnect, and only applies if the post hasn’t changed.",
    said: "Decisions",
    verdict: |verdict, who| {
        let who = who.unwrap_or("You");
        match verdict {
            Verdict::Approve => format!("{who} approved"),
            Verdict::RequestChanges => format!("{who} requested changes"),
            Verdict::Reject => format!("{who} rejected it"),
            Verdict::Hold => format!("{who} put it on hold"),
            Verdict::Override => format!("{who} overrode the chain"),
        }
    },
    earlier: "on an earlier version",
    guests: "Guest emails",
    guest_mailed: |name, when| format!("{name} was emailed {when}"),
    guest_opened: |when| format!("opened {when}"),
    guest_not_opened: "not opened yet",
    guest_without_link: |name| format!("{name} can’t respond: their link was revoked."),
    ask_again: "Send again",
    said_asked_again: |name| format!("Sending {name} another email"),
    revoke_link: |name| format!("Revoke {name}’s link"),
    said_link_revoked: |name| format!("{name}’s link was revoked"),
    approve: "Approve",
    request: "Request changes",
    hold: "Hold for now…",
    reject: "Reject…",
    override_: "Override the chain…",
    withdraw: |verdict| match verdict {
        Verdict::Approve => "Withdraw my approval",
        Verdict::Hold => "Lift my hold",
        Verdict::RequestChanges | Verdict::Reject | Verdict::Override => "Withdraw my decision",
    },
    more: "More decisions",
    ask_title: |verdict| match verdict {
        Verdict::Approve => "Approve",
        Verdict::RequestChanges => "Request changes",
        Verdict::Reject => "Reject",
        Verdict::Hold => "Hold for now",
        Verdict::Override => "Override the chain",
    },
    ask_what: |verdict| match verdict {
        Verdict::Approve => "",
        Verdict::RequestChanges => "The post goes back to its author with your note.",
        Verdict::Reject => "The post won’t go out. Its author can edit and resubmit it.",
        Verdict::Hold => {
            "The post won’t go out until you lift the hold. No changes are needed, and existing approvals are kept."
        }
        Verdict::Override => "The post will go out without all its approvals. Your name and reason are recorded.",
    },
    note: |verdict| match verdict {
        Verdict::RequestChanges => "What needs to change?",
        Verdict::Override => "Reason",
        Verdict::Approve | Verdict::Reject | Verdict::Hold => "Note",
    },
    note_missing: "Add a short note so the others know why.",
    note_long: "Use 2,000 characters or fewer.",
    done: |verdict, subject| {
        let what = match subject {
            Subject::One("") => "Post".to_owned(),
            Subject::One(title) => format!("“{title}”"),
            Subject::Many(count) => counted(count as u64, "post", "posts"),
        };
        match verdict {
            Verdict::Approve => format!("{what} approved"),
            Verdict::RequestChanges => format!("{what} sent back for changes"),
            Verdict::Reject => format!("{what} rejected"),
            Verdict::Hold => format!("{what} put on hold"),
            Verdict::Override => format!("{what} approved by override"),
        }
    },
    done_offline: "Will be sent when you’re back online, and only applies if the post hasn’t changed.",
    left: |count, title, why| match count {
        1 => format!("“{title}” was skipped: {why}"),
        _ => format!("{} were skipped, including “{title}”: {why}", counted(count as u64, "post", "posts")),
    },
    withdrawn: "Your decision was withdrawn",
    not_saved: "Your changes are still being saved. Try again in a moment.",
    mine: "Waiting for you",
    others: "Waiting for others",
    on_hold: "On hold",
    sent_back: "Sent back",
    to_approve: "Needs your approval",
    list: "Posts waiting for approval",
    waits_for_me: |count| match count {
        0 => "Nothing is waiting for you".to_owned(),
        1 => "1 post is waiting for you".to_owned(),
        _ => format!("{} are waiting for you", counted(count.into(), "post", "posts")),
    },
    nothing: "Nothing is waiting for you",
    nothing_what: "Posts that need your approval appear here, earliest deadline first.",
    no_chains: "No approvals required",
    no_chains_what: "With an approval chain, posts only go out once the right people have approved them. Set one up on the Team screen.",
    signed_by: |name| format!("From {name}"),
    signed_when: |name, when| format!("Submitted by {name}, {when}"),
    due: |when| format!("due {when}"),
    overdue: "overdue",
    changed: "changed",
    changed_since: |verdict, who| {
        let who = who.unwrap_or("you");
        match verdict {
            Some(Verdict::Approve) => format!("Changed since {who} approved it"),
            Some(Verdict::RequestChanges) => format!("Changed since {who} requested changes"),
            Some(Verdict::Reject) => format!("Changed since {who} rejected it"),
            Some(Verdict::Hold) => format!("Changed since {who} put it on hold"),
            Some(Verdict::Override) => format!("Changed since {who} overrode the chain"),
            None => "Changed since the last review".to_owned(),
        }
    },
    time_field: "Goes out",
    goes_out: |when| format!("Goes out {when}"),
    open: "Open in Compose",
    own_text: "custom text",
    choose_one: "Select a post on the left to review it.",
    picked: |count| format!("{} selected", counted(count as u64, "post", "posts")),
    picked_label: "Actions for the selected posts",
    pick_none: "Clear selection",
    approve_many: |count| format!("Approve {}?", counted(count as u64, "post", "posts")),
    approve_many_what: "You’re approving each post as it reads now. To undo this, you’ll need to withdraw each approval separately.",
};

use domain::Mutation;
use domain::account::Account;
use domain::job::{Decision, Job, JobState, Lookup, Outcome, Reason};
use domain::mutation::PostsChange;
use networks::link::LinkError;

use super::{Sentences, ended, has_advice, part_of, quoting};

pub(super) static SENTENCES: Sentences = Sentences {
    step,
    trouble,
    found_later: "Checked the network again: the post is there.",
    identified: "Identified the post on the network.",
    not_checked: "Sendoff couldn't check yet what has already arrived",
    not_sent_again: |network| {
        format!(
            "Nothing was sent: {network} gave no clear answer on whether the post has arrived. Try again later. If you see it \
             there or post it yourself, mark it as posted with its link."
        )
    },
    not_identified: "Sendoff doesn't know which post this is on the network. Add its link if it has none, or delete it there.",
    cannot_delete: "Sendoff can't delete posts on this network. Delete the post there.",
    wrong_link,
    may_be_live: |job, account| {
        format!(
            "{} is unconfirmed and may be live on {}. If you see it there, mark it as posted with its link, then take it down.",
            subject(job),
            account.network.name()
        )
    },
    plain_mention: |handle| {
        format!("@{handle} couldn't be looked up, so it goes out as plain text and nobody is notified.")
    },
    late: "Posts are running late",
    account_refused: |network| format!("{network} refused your account"),
    live: "Your post is live",
    live_as: |network, handle| format!("On {network} as {handle}. Click to open it."),
    unsure: "Did this post go out?",
    missed: "A post was not sent",
    missed_many: "Posts were not sent",
    missed_count: |count| format!("{count} posts were not sent on time. Reschedule, publish or skip them."),
    your_turn: "Time to post",
    failed: "A post was rejected",
    paused: "Publishing is paused",
    clock_jumped: |minutes| {
        format!("This computer's clock may be off by {minutes} minutes. Check the time, then resume publishing.")
    },
    restored: "This workspace was restored from a backup, so some scheduled posts may already have gone out. Check \
               your accounts, then resume publishing.",
    vault_locked: "Unlock the vault",
    vault_awaited: |at| format!("A post is due at {at}. Nothing is published until you unlock the vault."),
    reconnect: |network| format!("Reconnect your {network} account"),
    signed_out: |handle| format!("{handle} is signed out. Scheduled posts will wait until you reconnect."),
    refused: "A change could not be synced",
    refused_count: |count| match count {
        1 => "Your text is saved. Review it and choose what to do.".to_owned(),
        count => format!("{count} changes were rejected. Your text is saved. Review them and choose what to do."),
    },
    asked: "Waiting for your approval",
    asked_count: |count| format!("{count} posts are waiting for your approval."),
    soon: "Your approval is needed within the hour",
    soon_count: |count| format!("{count} posts need your approval within the hour."),
    overdue: "Your approval is overdue",
    overdue_count: |count| format!("{count} posts are overdue for your approval."),
    approved: "Approved",
    approved_count: |count| format!("{count} of your posts were approved."),
    approve: "Approve",
    not_approved: "Your approval was not applied: review the post again",
    changes_requested: "Changes requested",
    rejected: "Rejected",
    sent_back_count: |count| format!("{count} of your posts were sent back. Review the feedback."),
    held: "Put on hold by an approver",
    held_count: |count| format!("{count} of your posts will not go out until their holds are lifted."),
    commented: "A guest commented",
    commented_count: |count| format!("Guests commented on {count} of your posts."),
    unapproved: "Due within the hour, and not approved yet",
    not_opened: |organisation| format!("{organisation} couldn't be opened"),
    not_opened_what: "You're in your personal workspace. Switch to the organisation to see what went wrong.",
    unapproved_count: |count| format!("{count} of your posts will not go out until they are approved."),
    stuck: "No approvers are left for this post",
    stuck_count: |count| format!("{count} posts have no available approver. Check your approval chains."),
    history_changed: |organisation| format!("The history of {organisation} has changed on the server"),
    history_changed_what: "Ask your server administrator whether they restored a backup.",
    removed: |organisation| format!("You are no longer a member of {organisation}"),
    removed_unsent: |count| match count {
        0 => "It was removed from this computer.".to_owned(),
        1 => "It was removed from this computer. One unsynced change was passed to its administrators.".to_owned(),
        count => {
            format!("It was removed from this computer. {count} unsynced changes were passed to its administrators.")
        }
    },
};

fn step(mutation: &Mutation, job: &Job) -> String {
    let part = part_of(job).map(|(part, all)| format!(" (part {part} of {all})")).unwrap_or_default();
    match mutation {
        Mutation::SchedulePost { .. } => "Scheduled and signed off.".to_owned(),
        Mutation::SignOff { .. } => "Changes confirmed.".to_owned(),
        Mutation::Unschedule { .. } | Mutation::DeletePost { .. } => "Unscheduled.".to_owned(),
        Mutation::RestorePost { .. } => "Scheduled again.".to_owned(),
        Mutation::ChangePosts { .. } if job.state == JobState::Held => "Put on hold.".to_owned(),
        Mutation::ChangePosts { .. } if job.state == JobState::Missed => {
            "Resumed after its scheduled time, so nothing was sent.".to_owned()
        }
        Mutation::ChangePosts { change: PostsChange::Resume, .. } => "Resumed. It will go out as scheduled.".to_owned(),
        Mutation::ChangePosts { .. } if job.state == JobState::Cancelled => "Unscheduled.".to_owned(),
        Mutation::ChangePosts { change: PostsChange::Persona { .. } | PostsChange::Speak { .. }, .. } => {
            "Persona changed. The change needs to be confirmed.".to_owned()
        }
        Mutation::ChangePosts { change: PostsChange::Label { .. }, .. } => "Labels changed.".to_owned(),
        Mutation::ChangePosts { .. } => "Rescheduled and signed off.".to_owned(),
        Mutation::RestorePosts { .. } | Mutation::PutBackPosts { .. } => "Restored to its previous state.".to_owned(),
        Mutation::Claim { .. } => "Sendoff started the delivery.".to_owned(),
        Mutation::Prepare { .. } => format!("Images uploaded and request prepared{part}."),
        Mutation::BeginSend { .. } => format!("Sign-off, account and time checked; sending{part}."),
        Mutation::Report { outcome, .. } => report(outcome),
        Mutation::LoseAnswer { reason, .. } => why(reason),
        Mutation::LookedUp { found, .. } => looked_up(found, job.state),
        Mutation::Release { reason: Reason::Interrupted, .. } => {
            "Sendoff was closed before the post was sent. Resuming now.".to_owned()
        }
        Mutation::Release { reason, .. } => format!("{} Sendoff will try again.", why(reason)),
        Mutation::HandOver { .. } => "You were reminded to post it.".to_owned(),
        Mutation::Miss { reason, .. } => format!("The scheduled time has passed. {}", why(reason)),
        Mutation::Stop { reason, .. } => why(reason),
        Mutation::Decide { decision, .. } => match decision {
            Decision::ItIsThere { .. } => "You marked it as posted.".to_owned(),
            Decision::PublishNow => "You chose to publish it now.".to_owned(),
            Decision::TakenDown => "Taken down from the network.".to_owned(),
            Decision::Skip => "You chose to skip it.".to_owned(),
        },
        other => ended(&other.name().replace('_', " ")),
    }
}

fn report(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Published { .. } => "The network accepted the post and returned its link.".to_owned(),
        Outcome::NeverSent { .. } => "No connection, so nothing was sent.".to_owned(),
        Outcome::Refused { status, detail } => domain::job::Refusal::of(*status, detail)
            .english("The network")
            .unwrap_or_else(|| format!("The network rejected the post (status {status}).")),
        Outcome::SignInRefused => "The network did not accept the login. Nothing was posted.".to_owned(),
        Outcome::RateLimited { .. } => "The network is limiting requests. Nothing was posted.".to_owned(),
        Outcome::Ambiguous { .. } => "The response was lost after the post was sent. Checking the network.".to_owned(),
    }
}

fn looked_up(found: &Lookup, state: JobState) -> String {
    match (found, state) {
        (Lookup::Found { .. }, _) => "Checked the network: the post is there.",
        (Lookup::MaybeDeleted, _) => {
            "Checked the network: the post isn't there, but it may have been deleted. Sendoff won't send it again unless you say so."
        }
        (Lookup::Absent, JobState::Prepared) => {
            "Checked the network: the post is not there. Resending with the same idempotency key, so it cannot be \
             posted twice."
        }
        (Lookup::Absent, JobState::Unsure) => "Checked several times: the post cannot be found. You need to decide.",
        (Lookup::Absent, _) => "Checked the network: the post is not there yet. Sendoff will check again.",
        (Lookup::Unknown { .. } | Lookup::Unknowable { .. }, JobState::Unsure) => "The network could not be checked. You need to decide.",
        (Lookup::Unknown { .. } | Lookup::Unknowable { .. }, _) => "The network could not be checked. Sendoff will check again.",
    }
    .to_owned()
}

fn why(reason: &Reason) -> String {
    match reason {
        Reason::RefusedByNetwork { status, detail }
            if let Some(sentence) = domain::job::Refusal::of(*status, detail).english("The network") =>
        {
            sentence
        }
        Reason::RefusedByNetwork { status, detail } => {
            quoting(format!("The network rejected the post (status {status})"), detail)
        }
        Reason::ReconnectNeeded => "The network no longer accepts the login. Reconnect the account.".into(),
        Reason::NeverSent { detail } => format!("Nothing was sent: {}", ended(detail)),
        Reason::RateLimited { .. } => "The network is limiting requests.".into(),
        Reason::AnswerLost { .. } => "The network stopped responding after the post was sent.".into(),
        Reason::Interrupted => "Sendoff was closed while the post was being sent.".into(),
        Reason::NotFoundAfterwards => "The network does not show the post.".into(),
        Reason::ChangedAfterSignOff => "The text, time or accounts changed after sign-off.".into(),
        Reason::NotApproved => "The post did not have all the required approvals.".into(),
        Reason::AccountUnavailable => "The account is disconnected.".into(),
        Reason::NobodyPublishing => "Sendoff was closed or paused, or the computer was asleep.".into(),
        Reason::BreaksRules { detail } => {
            format!("The post does not meet the network's requirements: {}", ended(detail))
        }
        Reason::MediaMissing => "One of the post's images is missing from this computer.".into(),
        Reason::OnHold => "It was on hold when it was due.".into(),
        Reason::ByPerson => "You chose this.".into(),
    }
}

fn trouble(job: &Job, account: &Account) -> String {
    let network = account.network.name();
    let reason = job.reason.as_ref().map(why).unwrap_or_default();
    match job.state {
        JobState::Unsure => {
            let reason = match (&job.cannot_confirm, &job.reason) {
                (Some(why), _) => ended(why),
                _ if job.unconfirmed().is_none() => reason,
                (_, Some(Reason::NotFoundAfterwards)) => format!("{network} doesn't show it yet. Sendoff keeps checking for a week."),
                _ => format!("{reason} Sendoff keeps checking for a week."),
            };
            format!("{} is unconfirmed. {reason} Sending it again could post it twice: check the profile, then decide.", subject(job))
        }
        JobState::Handed => {
            format!("Post this on {network} as {} now, then mark it as posted.", account.full_handle())
        }
        JobState::Missed | JobState::Refused if job.unconfirmed().is_some() => {
            format!("{reason} {} wasn't sent again, but the earlier attempt may be live on {network}.", subject(job))
        }
        JobState::Missed => format!("{reason} Nothing was posted to {network}. Publish it now or skip it."),
        JobState::Refused if job.needs_link() && !job.has_ticket() => {
            format!("{} can't go out, because Sendoff can't find the post before it on {network}. Add that post's link.", subject(job))
        }
        JobState::Refused => {
            let (state, advice) = match job.next_part().unwrap_or(0) {
                0 => (format!("Nothing was posted to {network}."), "Edit the post or try again."),
                1 => (format!("The first part is on {network}, but the rest is not."), "Edit the rest or try again."),
                out => (format!("The first {out} parts are on {network}, but the rest is not."), "Edit the rest or try again."),
            };
            if has_advice(job) { format!("{state} {reason}") } else { format!("{reason} {state} {advice}") }
        }
        JobState::Scheduled | JobState::Claimed | JobState::Prepared if !job.begun() => format!(
            "This post is late and hasn't gone out yet. Sendoff sends late posts to {network} five minutes apart, or you can send \
             it now. {reason}"
        )
        .trim_end()
        .to_owned(),
        _ => reason,
    }
}

fn subject(job: &Job) -> String {
    part_of(job).map_or_else(|| "This post".to_owned(), |(part, all)| format!("Part {part} of {all}"))
}

fn wrong_link(error: &LinkError, job: &Job, account: &Account) -> Option<String> {
    let (network, handle) = (account.network.name(), account.full_handle());
    let problem = match error {
        LinkError::NotAPost => format!("This isn't a link to a post on {network}."),
        LinkError::OtherAccount => format!("This link is to another account's post, not one by {handle}."),
        LinkError::OtherPost => format!("This link is to a different post by {handle}."),
        LinkError::NotFound => format!("{network} doesn't show this post on the account {handle}."),
        LinkError::Opaque | LinkError::Call(_) => return None,
    };
    Some(match part_of(job).filter(|_| !job.needs_link()) {
        Some((part, _)) => format!("{problem} Open part {part} and copy its link."),
        None => format!("{problem} Open the post and copy its link."),
    })
}

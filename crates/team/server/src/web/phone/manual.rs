//! Posting to a manual account: copy the text, share the files, mark it as posted.

use domain::id::JobId;
use domain::job::{Decision, Job, JobState};
use domain::media::Media;
use domain::post::Post;
use domain::{Key, Mutation, Record, Reject};
use maud::{Html, html};
use url::Url;

use super::list::account;
use super::visit::{Visit, explain};
use crate::base::texts::current;
use crate::base::{Code, Result};
use crate::usecases::content::part_keys;

/// Empty unless this delivery of an approved post is a person's to make now.
pub(super) fn panel(visit: &Visit, post: &Post, job: &Job, known: &[Record]) -> Html {
    // while no computer is running, nobody hands a due job over
    let is_due =
        job.state == JobState::Handed || (job.state == JobState::Scheduled && job.due_at <= visit.app.clock.now());
    let account =
        account(known, job.account).filter(|account| post.is_manual_for(account) && !account.removed && is_due);
    let Some((account, content)) = account.and_then(|account| Some((account, post.draft.sent_to(account)?))) else {
        return html! {};
    };
    let file = |id| {
        known.iter().find_map(|record| match record {
            Record::Media(media) if media.id == id => Some(media),
            _ => None,
        })
    };
    let t = current();
    let network = account.network.name();
    let first = content.parts.first().map_or("", |part| part.text.as_str());
    html! {
        section.panel.manual {
            h2 { (t.phone.post_now(network)) }
            p.hint { bdi { (account.full_handle()) } }
            @for part in content.outgoing() {
                div.part {
                    @if part.is_comment { p.hint { (t.guests.first_comment()) } }
                    @if !part.text.is_empty() {
                        p.text dir="auto" { (part.text) }
                        button.second type="button" data-copy=(t.phone.copied()) aria-live="polite" hidden { (t.phone.copy_text()) }
                    }
                    (files(visit, &Vec::from_iter(part.images.iter().filter_map(|image| file(image.media)))))
                }
            }
            p { a.button href=(account.network.composer(first)) target="_blank" rel="noreferrer" { (t.phone.open_network(network)) } }
            (posted_form(visit, job))
        }
    }
}

/// For a delivery that was handed over before the post's last day ended, and so may be out.
pub(super) fn expired(visit: &Visit, post: &Post, job: &Job, known: &[Record]) -> Html {
    let is_expired = job.state == JobState::Handed && post.is_expired_at(visit.app.clock.now());
    html! {
        @if let Some(account) = account(known, job.account).filter(|_| is_expired) {
            section.panel.manual {
                h2 { (current().phone.days_over()) }
                p.hint { (account.network.name()) " · " bdi { (account.full_handle()) } }
                (posted_form(visit, job))
            }
        }
    }
}

fn posted_form(visit: &Visit, job: &Job) -> Html {
    let t = current();
    let field = format!("url-{}", job.account);
    html! {
        form method="post" action=(visit.url(&format!("/posts/{}", job.post))) {
            input type="hidden" name="account" value=(job.account);
            label for=(field) { (t.phone.post_link()) }
            input id=(field) name="url" type="url" maxlength=(Job::ADDRESS_MAX);
            button name="action" value="mark_posted" { (t.phone.mark_posted()) }
        }
    }
}

/// The script offers the share sheet where the phone has one. The links work everywhere.
fn files(visit: &Visit, files: &[&Media]) -> Html {
    let t = current().phone;
    html! {
        @if !files.is_empty() { button.second type="button" data-share hidden { (t.share_files(files.len())) } }
        @for (number, file) in (1_usize..).zip(files) {
            a.download href=(visit.url(&format!("/media/{}", file.id))) download=(format!("{number}.{}", file.kind.extension()))
                type=(file.kind.mime()) data-bytes=(file.bytes) { (t.save_file(&file.name)) }
        }
    }
}

/// Returns what is wrong, if anything is.
pub(super) async fn mark_as_posted(visit: &Visit, job: JobId, url: &str) -> Result<Option<&'static str>> {
    if !url.is_empty() && !Url::parse(url).is_ok_and(|url| matches!(url.scheme(), "http" | "https")) {
        return Ok(Some(current().phone.bad_link()));
    }
    let Some(Record::Job(found)) = visit.records(&[Key::Job(job)]).await?.pop() else {
        return Err(Code::NotFound.into());
    };
    match found.state {
        JobState::Published => return Ok(None),
        JobState::Handed => {}
        // handing over checks the sign-off and the approvals
        _ => match visit.apply(&[Mutation::HandOver { job }]).await? {
            None | Some(Reject::JobIs { state: JobState::Handed }) => {}
            Some(reject) => return Ok(Some(explain(&reject))),
        },
    }
    let decision = Decision::ItIsThere { url: url.to_owned() };
    let decide = Mutation::Decide { job, decision, seen: None, keys: part_keys(&visit.app)? };
    Ok(visit.apply(&[decide]).await?.as_ref().map(explain))
}

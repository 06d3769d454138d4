//! Planned drafts among the calendar's posts. `get_calendar` has only posts that are scheduled, so the window adds them.

use contract::calendar::Calendar;
use contract::posts::{Filter, PostLine};
use contract::week_plan::PlannedDraftView;
use domain::post::PostStatus;
use jiff::tz::TimeZone;

/// Only a planned draft has a time without being scheduled.
pub fn is_planned(line: &PostLine) -> bool {
    line.status == PostStatus::Draft && line.due_at.is_some() && line.post.is_from_plan()
}

pub fn title(draft: &PlannedDraftView) -> &str {
    let title = draft.topic.source.title.trim();
    if title.is_empty() { draft.text.lines().next().unwrap_or_default() } else { title }
}

/// Each draft takes the place of its persona's free slot, also where the filter hides the draft.
pub fn with_drafts(calendar: &Calendar, drafts: &[PlannedDraftView], filter: &Filter, zone: &TimeZone) -> Calendar {
    let mut calendar = calendar.clone();
    for draft in drafts {
        let date = zone.to_datetime(draft.at).date();
        let Some(day) = calendar.days.iter_mut().find(|day| day.day == date) else { continue };
        day.free.retain(|slot| slot.at != draft.at || slot.persona.is_some_and(|persona| persona != draft.persona));
        // for a moment after it is scheduled, both replies have it
        if passes(draft, filter) && day.lines.iter().all(|line| line.post != draft.post) {
            let place = day.lines.partition_point(|line| line.due_at <= Some(draft.at));
            day.lines.insert(place, line(draft));
        }
    }
    calendar
}

fn passes(draft: &PlannedDraftView, filter: &Filter) -> bool {
    let text = format!("{} {}", title(draft), draft.text).to_lowercase();
    (filter.statuses.is_empty() || filter.statuses.contains(&PostStatus::Draft))
        && (filter.accounts.is_empty() || filter.accounts.iter().any(|account| draft.accounts.contains(account)))
        && filter.labels.is_empty()
        && filter.audiences.is_empty()
        && filter.text.to_lowercase().split_whitespace().all(|word| text.contains(word))
}

pub fn line(draft: &PlannedDraftView) -> PostLine {
    let version =
        draft.image.as_ref().and_then(|image| u32::from_str_radix(image.media.to_string().get(..7)?, 16).ok());
    PostLine {
        post: draft.post,
        title: title(draft).to_owned(),
        status: PostStatus::Draft,
        persona: Some(draft.persona),
        accounts: draft.accounts.clone(),
        networks: draft.networks.clone(),
        due_at: Some(draft.at),
        zone: Some(draft.when.zone.clone()),
        updated_at: draft.at,
        // the thumbnail is fetched again when this changes
        version: version.unwrap_or(1),
        repeats: false,
        comments: 0,
        merged: false,
        waits_for: Vec::new(),
    }
}

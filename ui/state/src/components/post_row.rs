use domain::job::{Job, JobState, Reason};
use domain::network::Network;

/// "Bluesky, Mastodon"; each once, with how many accounts when there are several.
pub fn networks(list: &[Network]) -> String {
    let names = list.iter().copied().collect::<std::collections::BTreeSet<_>>().into_iter().map(|network| {
        let count = list.iter().filter(|other| **other == network).count();
        match count {
            1 => network.name().to_owned(),
            more => format!("{} ×{more}", network.name()),
        }
    });
    names.collect::<Vec<_>>().join(", ")
}

/// The start of a post's text on one line. The first line is left out if the row already shows it as the title.
pub fn excerpt(draft: &domain::post::Draft) -> String {
    const WORDS_MAX: usize = 40;
    let words = draft.base.words();
    let (title, lines) = (draft.title.trim(), words.trim_start().lines());
    let is_title = title.is_empty() || lines.clone().next().map(str::trim) == Some(title);
    let lines = lines.skip(usize::from(is_title));
    lines.flat_map(str::split_whitespace).take(WORDS_MAX).collect::<Vec<_>>().join(" ")
}

/// When retries end, if the delivery waits because an attempt didn't get through.
pub fn retries_until(job: &Job) -> Option<jiff::Timestamp> {
    let waits = matches!(job.state, JobState::Scheduled | JobState::Claimed | JobState::Prepared) && !job.begun();
    let failed = matches!(job.reason, Some(Reason::NeverSent { .. } | Reason::RateLimited { .. }));
    (waits && failed).then(|| job.latest_start())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_network_is_named_once() {
        assert_eq!(networks(&[Network::Mastodon, Network::Bluesky]), "Bluesky, Mastodon");
        assert_eq!(networks(&[Network::Bluesky, Network::Bluesky]), "Bluesky ×2");
        assert_eq!(networks(&[]), "");
    }

    #[test]
    fn an_excerpt_does_not_repeat_the_title() {
        let base = domain::post::Content::text("Rye is back\n\nFrom Friday.");
        let titled =
            |title: &str| domain::post::Draft { title: title.into(), base: base.clone(), ..Default::default() };
        assert_eq!(excerpt(&titled("")), "From Friday.");
        assert_eq!(excerpt(&titled("Rye is back")), "From Friday.");
        assert_eq!(excerpt(&titled("Week 3")), "Rye is back From Friday.");
    }
}

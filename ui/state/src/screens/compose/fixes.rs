//! Repairs of what a network would refuse, as changes of the draft.

use domain::account::Account;
use domain::post::{Content, Draft, Outgoing};
use domain::text::NetworkRules;
use domain::text::fix::{Fix, Room, shorten, shorten_alt, shorten_title, thread, untag_part, without_link};
use domain::text::numbering::numbered_thread;

use super::checks::{MediaById, PartChecks, audience, kept, known};
use super::edit::{Change, Edit, Layer};
use crate::keys::Cmd;

/// What the window offers for the text of a part, the best first. What its images need is [another question](super::fitting).
pub fn offered(checks: &PartChecks) -> Vec<Fix> {
    let all = checks.problems.iter().flat_map(|problem| problem.violation.fixes()).copied();
    let can = |fix: &Fix| match fix {
        Fix::Fit => false,
        Fix::Thread | Fix::NumberedThread => !checks.is_comment,
        Fix::MoveLink => checks.has_link,
        Fix::FewerImages => !checks.kept.is_empty(),
        _ => true,
    };
    let mut fixes: Vec<Fix> = all.filter(can).collect();
    fixes.sort_unstable();
    fixes.dedup();
    fixes
}

pub const fn command(fix: Fix) -> Cmd {
    match fix {
        Fix::Thread => Cmd::ComposeThread,
        Fix::NumberedThread => Cmd::ComposeNumberedThread,
        Fix::Shorten => Cmd::ComposeShorten,
        Fix::ShortenTitle => Cmd::ComposeShortenTitle,
        Fix::ShortenAlt => Cmd::ComposeShortenAlt,
        Fix::Untag => Cmd::ComposeUntag,
        Fix::MoveLink => Cmd::ComposeMoveLink,
        Fix::FewerImages => Cmd::ComposeFewerImages,
        Fix::Fit => Cmd::ComposeFit,
        Fix::Reencode => Cmd::ComposeReencode,
        Fix::CutVideo => Cmd::ComposeCutVideo,
    }
}

/// The repair of one part, or behind them of the first comment, so that every account that gets this layer takes it. `None` if it cannot be repaired this way.
pub fn repair(
    draft: &Draft,
    layer: Layer,
    accounts: &[Account],
    media: &MediaById,
    part: usize,
    fix: Fix,
) -> Option<Edit> {
    let content = layer.content(draft);
    let outgoing = content.outgoing().nth(part)?;
    let (text, is_reply) = (outgoing.text, outgoing.is_reply);
    let audience = audience(draft, layer, accounts);
    let rules: Vec<NetworkRules<'_>> =
        audience.iter().map(|account| account.rules().placed(&content.options)).collect();
    let (content_warning, images) = (content.content_warning.as_str(), known(outgoing, media));
    let room = Room {
        rules: &rules,
        content_warning,
        tags: draft.link_tags.as_ref(),
        mentions: &draft.mentions,
        images: &images,
        is_reply,
    };
    let most = Content::PARTS_MAX.saturating_sub(content.parts.len().saturating_sub(1));
    let change = match fix {
        Fix::Thread => Change::Rewrite { part, texts: thread(text, room, false, most)? },
        Fix::NumberedThread => {
            let parts: Vec<_> =
                content.outgoing().filter(|one| !one.is_comment).map(|one| (one, known(one, media))).collect();
            let rooms = parts.iter().map(|(one, images)| (one.text, Room { images, is_reply: one.is_reply, ..room }));
            Change::Number(numbered_thread(&rooms.collect::<Vec<_>>(), Content::PARTS_MAX)?)
        }
        Fix::Shorten => Change::Mend { part, text: shorten(text, room)?, fix },
        Fix::ShortenTitle => Change::Mend { part, text: shorten_title(text, room)?, fix },
        Fix::Untag => Change::Mend { part, text: untag_part(text, room.rules, is_reply), fix },
        Fix::ShortenAlt => {
            let posts: Vec<_> =
                rules.iter().copied().filter(|rules| !is_reply || rules.network().has_threads()).collect();
            let alts = outgoing.images.iter().map(|image| shorten_alt(&image.alt, &posts));
            Change::Alts { part, alts: alts.collect::<Option<_>>()? }
        }
        Fix::MoveLink => {
            let (text, link) = without_link(text)?;
            Change::MoveLink { part, text, link }
        }
        Fix::FewerImages => return fewer_images(draft, layer, &audience, media, (part, outgoing)),
        // they take a while, and work beside the page
        Fix::Fit | Fix::Reencode | Fix::CutVideo => return None,
    };
    Some(Edit::In { layer, change })
}

/// The place in its part of the first video that this would repair.
pub fn video(checks: &PartChecks, fix: Fix) -> Option<usize> {
    let mut violations = checks.problems.iter().map(|problem| problem.violation);
    usize::try_from(violations.find(|violation| violation.fixes().contains(&fix))?.image?).ok()
}

/// Only those who take no more images get fewer. The text that all share has fewer only if nobody takes more.
fn fewer_images(
    draft: &Draft,
    layer: Layer,
    audience: &[&Account],
    media: &MediaById,
    (part, outgoing): (usize, Outgoing<'_>),
) -> Option<Edit> {
    let options = &layer.content(draft).options;
    let need = |account: &&Account| {
        Some((Layer::Account(account.id), kept(account.rules().placed(options), outgoing, media)?))
    };
    let needs: Vec<(Layer, usize)> = audience.iter().filter_map(need).collect();
    let all = if layer == Layer::Base { draft.targets.len() } else { 1 };
    let shared = needs.iter().map(|(_, count)| *count).max().filter(|_| needs.len() == all);
    let own = needs.into_iter().filter(|(_, count)| Some(*count) != shared);
    let kept: Vec<(Layer, usize)> = shared.map(|count| (layer, count)).into_iter().chain(own).collect();
    (!kept.is_empty()).then_some(Edit::Keep { part, kept })
}

#[cfg(test)]
mod tests {
    use domain::id::MediaId;
    use domain::media::{Media, MediaType};
    use domain::network::Network;
    use domain::post::{Image, Part, Target};
    use domain::text::{Rule, Violation};
    use jiff::Timestamp;

    use super::super::checks::{Problem, blockers, part_checks};
    use super::super::edit::{edit, own_text};
    use super::super::sample::{bluesky, by_hand, mastodon};
    use super::*;

    fn long(accounts: &[Account]) -> Draft {
        let targets = accounts.iter().map(|account| Target { account: account.id, variant: None }).collect();
        let mut base = Content::text("Rye bread is best on the second day. ".repeat(20).trim_end());
        base.parts[0].images.push(Image { media: MediaId::of(b"bread"), alt: "Bread".into() });
        base.parts.push(Part { text: "The end".into(), ..Part::default() });
        Draft { base, targets, ..Draft::default() }
    }

    #[test]
    fn a_repair_is_what_every_account_takes_and_can_be_undone() {
        let accounts = [bluesky(1), mastodon(3, "oslo.town", 200)];
        for fix in [Fix::Thread, Fix::NumberedThread, Fix::Shorten] {
            let mut draft = long(&accounts);
            let before = draft.clone();
            let checks = part_checks(&draft, Layer::Base, &accounts, &MediaById::new());
            assert!(offered(&checks[0]).contains(&fix));
            assert_eq!(offered(&checks[1]), []);
            let repair = repair(&draft, Layer::Base, &accounts, &MediaById::new(), 0, fix).unwrap();
            let undo = edit(&mut draft, repair).unwrap();
            let checks = part_checks(&draft, Layer::Base, &accounts, &MediaById::new());
            assert!(checks.iter().all(|part| part.problems.is_empty()), "{checks:?}");
            assert_eq!(draft.base.parts[0].images, before.base.parts[0].images);
            let all = draft.base.parts.len();
            let end = if fix == Fix::NumberedThread { format!("The end {all}/{all}") } else { "The end".to_owned() };
            assert_eq!(draft.base.parts.last().unwrap().text, end);
            edit(&mut draft, undo);
            assert_eq!(draft, before);
        }
    }

    #[test]
    fn a_link_that_is_too_much_goes_into_the_first_comment() {
        let accounts = [bluesky(1)];
        let mut draft = long(&accounts);
        let checks = |draft: &Draft| part_checks(draft, Layer::Base, &accounts, &MediaById::new());
        assert!(!offered(&checks(&draft)[0]).contains(&Fix::MoveLink), "there is no link");
        draft.base.parts[0].text = format!("{} https://ada.com/rye", "Rye. ".repeat(58).trim_end());
        draft.base.first_comment = "Which one?".into();
        let before = draft.clone();
        assert!(offered(&checks(&draft)[0]).contains(&Fix::MoveLink));
        let repair = repair(&draft, Layer::Base, &accounts, &MediaById::new(), 0, Fix::MoveLink).unwrap();
        let undo = edit(&mut draft, repair).unwrap();
        assert_eq!(draft.base.first_comment, "Which one?\nhttps://ada.com/rye");
        assert!(checks(&draft).iter().all(|part| part.problems.is_empty()));
        edit(&mut draft, undo);
        assert_eq!(draft, before);
    }

    #[test]
    fn a_first_comment_is_shortened_and_untagged_and_never_a_thread() {
        let accounts = [by_hand(1, Network::Instagram)];
        let tags: String = (0..31).map(|n| format!("#rye{n} ")).collect();
        for (comment, fix) in [("Rye. ".repeat(500), Fix::Shorten), (tags, Fix::Untag)] {
            let mut draft = long(&accounts);
            draft.base.first_comment = comment;
            let before = draft.clone();
            let offered = |draft: &Draft| offered(&part_checks(draft, Layer::Base, &accounts, &MediaById::new())[2]);
            assert_eq!(offered(&draft), [fix]);
            let repair = repair(&draft, Layer::Base, &accounts, &MediaById::new(), 2, fix).unwrap();
            let undo = edit(&mut draft, repair).unwrap();
            assert_eq!((offered(&draft), &draft.base.parts), (Vec::new(), &before.base.parts));
            edit(&mut draft, undo);
            assert_eq!(draft, before);
        }
    }

    #[test]
    fn of_several_videos_the_one_that_breaks_the_rule_is_repaired() {
        let problem = |rule, image| {
            let violation = Violation { rule, network: Network::Threads, measured: 2, limit: 1, image: Some(image) };
            Problem { network: Network::Threads, server: None, violation, service: None }
        };
        let problems = vec![problem(Rule::VideoTooLong, 1), problem(Rule::VideoBytes, 2)];
        let checks = PartChecks { problems, ..PartChecks::default() };
        assert_eq!([Fix::CutVideo, Fix::Reencode].map(|fix| video(&checks, fix)), [Some(1), Some(2)]);
    }

    #[test]
    fn only_the_account_with_the_long_text_is_repaired() {
        let accounts = [bluesky(1), mastodon(3, "oslo.town", 5_000)];
        let mut draft = long(&accounts);
        draft.targets[0].variant = Some(draft.base.clone());
        draft.base.parts[0].text.truncate(100);
        let own = Layer::Account(accounts[0].id);
        let repair = repair(&draft, own, &accounts, &MediaById::new(), 0, Fix::Thread).unwrap();
        let base = draft.base.clone();
        edit(&mut draft, repair);
        assert_eq!(draft.base, base);
        assert!(own.content(&draft).parts.len() > 2);
    }

    #[test]
    fn a_thread_does_not_grow_past_its_longest() {
        let accounts = [bluesky(1)];
        let mut draft = long(&accounts);
        draft
            .base
            .parts
            .extend(std::iter::repeat_n(Part { text: "x".into(), ..Part::default() }, Content::PARTS_MAX - 3));
        assert_eq!(repair(&draft, Layer::Base, &accounts, &MediaById::new(), 0, Fix::Thread), None);
    }

    /// Images that every network takes, each by itself.
    fn loaves(count: u8) -> MediaById {
        let loaf = |number: u8| Media {
            id: MediaId::of(&[number]),
            kind: MediaType::Jpeg,
            width: 1_000,
            height: 1_000,
            bytes: 400_000,
            frames: 1,
            video: None,
            metadata: false,
            name: "loaf.jpg".into(),
            alt: String::new(),
            folder: String::new(),
            tags: Vec::new(),
            deleted: false,
            made_from: None,
            created_at: Timestamp::UNIX_EPOCH,
            owners: Default::default(),
        };
        (0..count).map(loaf).map(|media| (media.id, media)).collect()
    }

    fn shown(content: &Content) -> Vec<MediaId> {
        content.parts.iter().flat_map(|part| &part.images).map(|image| image.media).collect()
    }

    #[test]
    fn only_whoever_takes_no_more_images_gets_the_first_and_goes_on_sharing_the_text() {
        let accounts = [by_hand(1, Network::X), by_hand(2, Network::Instagram)];
        let media = loaves(7);
        let mut draft = long(&accounts);
        draft.base.parts.truncate(1);
        draft.base.parts[0].text = "Rye".into();
        draft.base.parts[0].images =
            (0..7_u8).map(|number| Image { media: MediaId::of(&[number]), alt: "A loaf".into() }).collect();
        let (whole, all) = (draft.clone(), shown(&draft.base));
        let checks = part_checks(&draft, Layer::Base, &accounts, &media);
        assert_eq!((offered(&checks[0]), &checks[0].kept), (vec![Fix::FewerImages], &vec![(Network::X, 4)]));

        let repair = |draft: &Draft| repair(draft, Layer::Base, &accounts, &media, 0, Fix::FewerImages);
        let fewer = repair(&draft).unwrap();
        let undo = edit(&mut draft, fewer).unwrap();
        assert_eq!(blockers(&draft, &accounts, &media), []);
        let of_x = |draft: &Draft| own_text(draft, accounts[0].id).cloned().unwrap();
        assert_eq!((shown(&of_x(&draft)), &draft.base), (all[..4].to_vec(), &whole.base));
        assert_eq!(repair(&draft), None, "there is nothing left to do");

        // what is written for all reaches it, and it shows the first four whatever becomes of the images
        let typed = |text: &str| Edit::In { layer: Layer::Base, change: Change::Text { part: 0, text: text.into() } };
        edit(&mut draft, typed("Rye is back"));
        assert_eq!(of_x(&draft).parts[0].text, "Rye is back");
        edit(&mut draft, Edit::In { layer: Layer::Base, change: Change::RemoveImage { part: 0, image: 0 } });
        assert_eq!(shown(&of_x(&draft)), all[1..5]);
        edit(&mut draft, Edit::In { layer: Layer::Base, change: Change::MoveImage { part: 0, image: 4, up: true } });
        assert_eq!(shown(&of_x(&draft)), [all[1], all[2], all[3], all[5]]);
        edit(&mut draft, Edit::In { layer: Layer::Base, change: Change::Split { part: 0, at: Some(3) } });
        edit(&mut draft, Edit::In { layer: Layer::Base, change: Change::MovePart { part: 0, to: 1 } });
        edit(&mut draft, Edit::In { layer: Layer::Base, change: Change::MovePart { part: 1, to: 2 } });
        let parts = of_x(&draft).parts;
        assert_eq!((parts[0].images.len(), parts[1].images.len()), (0, 4), "they go along with their part");

        // who inherits again meanwhile shows each of them once
        let mut draft = whole.clone();
        edit(&mut draft, repair(&whole).unwrap());
        edit(&mut draft, Edit::FollowBase(accounts[0].id));
        edit(&mut draft, undo.clone());
        assert_eq!(draft, whole);

        // one step back, also when something was written since
        let mut draft = whole.clone();
        edit(&mut draft, repair(&whole).unwrap());
        edit(&mut draft, typed("Rye is back"));
        edit(&mut draft, undo);
        let mut written = whole;
        edit(&mut written, typed("Rye is back"));
        assert_eq!(draft, written);
    }

    #[test]
    fn the_shared_text_shows_fewer_images_if_nobody_takes_more() {
        let accounts = [by_hand(1, Network::X), by_hand(2, Network::Telegram)];
        let media = loaves(12);
        let mut draft = long(&accounts);
        draft.base.parts.truncate(1);
        draft.base.parts[0].images =
            (0..12_u8).map(|number| Image { media: MediaId::of(&[number]), alt: String::new() }).collect();
        let whole = draft.clone();
        let repair = repair(&draft, Layer::Base, &accounts, &media, 0, Fix::FewerImages).unwrap();
        let undo = edit(&mut draft, repair).unwrap();
        assert_eq!((shown(&draft.base).len(), shown(own_text(&draft, accounts[0].id).unwrap()).len()), (10, 4));
        assert_eq!(own_text(&draft, accounts[1].id), None);
        edit(&mut draft, undo);
        assert_eq!(draft, whole);
    }

    #[test]
    fn titles_and_descriptions_that_are_too_long_are_shortened_and_come_back() {
        let accounts = [by_hand(1, Network::Pinterest)];
        let media = loaves(1);
        let mut draft = long(&accounts);
        draft.base.parts.truncate(1);
        draft.base.parts[0].images = vec![Image { media: MediaId::of(&[0]), alt: "A loaf of rye. ".repeat(40) }];
        let whole = draft.clone();
        let offered = |draft: &Draft| offered(&part_checks(draft, Layer::Base, &accounts, &media)[0]);
        assert_eq!(offered(&draft), [Fix::ShortenTitle, Fix::ShortenAlt]);
        let mut back = Vec::new();
        for fix in [Fix::ShortenTitle, Fix::ShortenAlt] {
            let repair = repair(&draft, Layer::Base, &accounts, &media, 0, fix).unwrap();
            back.extend(edit(&mut draft, repair));
        }
        assert_eq!(blockers(&draft, &accounts, &media), []);
        assert!(draft.base.parts[0].text.split_whitespace().eq(whole.base.parts[0].text.split_whitespace()));
        back.into_iter().rev().for_each(|undo| drop(edit(&mut draft, undo)));
        assert_eq!(draft, whole);
    }
}

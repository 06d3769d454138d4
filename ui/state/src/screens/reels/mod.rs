//! A Reel's script while it is edited, and the texts for what can go wrong.

use std::rc::Rc;

use contract::image_cards::CardWarning;
use contract::reels::ReelProblem;
use domain::clip::Span;
use domain::document::reel::{ReelScene, ReelScript, ReelSound};
use domain::id::MediaId;
use yew::Reducible;

use crate::i18n::Texts;
use crate::keys::Shortcut;
use crate::screens::Route;

pub const IN_COMPOSE: Shortcut = Shortcut::new(Route::Compose, "", |t| t.reels.make());

/// Each `usize` is a scene's index.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    Line(usize, String),
    Footage(usize, MediaId),
    Trim(usize, Span),
    Swap(usize, usize),
    Remove(usize),
    Add(MediaId),
    ClosingLine(String),
    ClosingDetail(String),
    ClosingPhoto(Option<MediaId>),
    Sound(ReelSound),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Editor(pub ReelScript);

impl Editor {
    fn apply(&mut self, change: Change) -> Option<()> {
        let ReelScript { scenes, closing, sound, .. } = &mut self.0;
        match change {
            Change::Line(index, line) => scenes.get_mut(index)?.line = line,
            Change::Footage(index, media) => {
                let scene = scenes.get_mut(index).filter(|scene| scene.media != Some(media))?;
                *scene = ReelScene { media: Some(media), start_ms: 0, end_ms: None, ..scene.clone() };
            }
            Change::Trim(index, span) => {
                let scene = scenes.get_mut(index)?;
                scene.start_ms = span.start_ms;
                scene.end_ms = Some(span.end_ms);
            }
            Change::Swap(one, other) if one.max(other) < scenes.len() => scenes.swap(one, other),
            Change::Remove(index) if index < scenes.len() => drop(scenes.remove(index)),
            Change::Add(media) if scenes.len() < ReelScript::SCENES_MAX => {
                scenes.push(ReelScene { media: Some(media), ..ReelScene::default() });
            }
            Change::ClosingLine(line) => closing.line = line,
            Change::ClosingDetail(detail) => closing.detail = detail,
            Change::ClosingPhoto(photo) => closing.photo = photo,
            Change::Sound(chosen) => *sound = chosen,
            Change::Swap(..) | Change::Remove(_) | Change::Add(_) => return None,
        }
        Some(())
    }
}

impl Reducible for Editor {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut next = (*self).clone();
        next.apply(change).map_or(self, |()| Rc::new(next))
    }
}

/// Why the script can't be made yet.
pub fn missing(script: &ReelScript) -> Option<ReelProblem> {
    if script.scenes.iter().any(|scene| scene.media.is_none()) {
        return Some(ReelProblem::EmptyScene);
    }
    (script.scenes.len() < ReelScript::SCENES_MIN).then_some(ReelProblem::FewScenes)
}

/// The part of a clip that a scene plays.
pub fn span_of(scene: &ReelScene, duration_ms: u32) -> Span {
    let end_ms = scene.end_ms.unwrap_or(scene.start_ms.saturating_add(ReelScene::CLIP_DEFAULT_MS));
    Span { start_ms: scene.start_ms, end_ms: end_ms.min(duration_ms) }
}

/// Moves the start. The end follows if the part would become too short or too long.
pub fn starting_at(span: Span, start_ms: u32, duration_ms: u32) -> Span {
    let start_ms = start_ms.min(duration_ms.saturating_sub(ReelScene::CLIP_MIN_MS));
    let end_ms = if span.end_ms > start_ms { span.end_ms } else { start_ms.saturating_add(ReelScene::CLIP_DEFAULT_MS) };
    ending_at(Span { start_ms, end_ms }, end_ms, duration_ms)
}

/// Moves the end as far as the clip and a scene's limits allow.
pub fn ending_at(span: Span, end_ms: u32, duration_ms: u32) -> Span {
    let latest = duration_ms.min(span.start_ms.saturating_add(ReelScene::CLIP_MAX_MS));
    let earliest = span.start_ms.saturating_add(ReelScene::CLIP_MIN_MS);
    Span { end_ms: end_ms.min(latest).max(earliest), ..span }
}

pub fn warning_text(warning: &CardWarning, script: &ReelScript, texts: &Texts) -> String {
    match warning {
        CardWarning::TextCut { slide, .. } if *slide < script.scenes.len() => texts.reels.line_cut(slide + 1),
        CardWarning::TextCut { .. } => texts.reels.closing_cut().to_owned(),
        other => texts.cards.warning(other, &[]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::german;

    fn file(number: u8) -> MediaId {
        format!("{number:02x}").repeat(32).parse().unwrap()
    }

    fn after(changes: impl IntoIterator<Item = Change>) -> ReelScript {
        changes.into_iter().fold(Rc::new(Editor(ReelScript::default())), Editor::reduce).0.clone()
    }

    #[test]
    fn a_line_moves_with_its_scene_and_a_new_clip_starts_untrimmed() {
        let script = after([
            Change::Add(file(1)),
            Change::Add(file(2)),
            Change::Line(0, "Rye is back".to_owned()),
            Change::Trim(0, Span { start_ms: 9_000, end_ms: 12_000 }),
            Change::Swap(0, 1),
            Change::Swap(1, 2),
            Change::Footage(1, file(3)),
        ]);
        let moved = ReelScene { media: Some(file(3)), line: "Rye is back".to_owned(), ..ReelScene::default() };
        assert_eq!(script.scenes[1], moved);
        assert_eq!(missing(&script), Some(ReelProblem::FewScenes));
    }

    #[test]
    fn a_full_script_takes_no_more_scenes() {
        let script = after((0..9).map(|number| Change::Add(file(number))));
        assert_eq!(script.scenes.len(), ReelScript::SCENES_MAX);
        assert_eq!(missing(&script), None);
    }

    #[test]
    fn every_typed_time_gives_a_part_that_can_be_made() {
        let times = [0, 1, 499, 500, 4_000, 14_999, 20_000, 59_900, 60_000, u32::MAX];
        for duration_ms in [500, 3_000, 60_000] {
            for (start_ms, end_ms) in times.into_iter().flat_map(|start| times.map(|end| (start, end))) {
                let started = starting_at(span_of(&ReelScene::default(), duration_ms), start_ms, duration_ms);
                for span in [started, ending_at(started, end_ms, duration_ms)] {
                    assert!(span.end_ms <= duration_ms, "{span:?} of {duration_ms}");
                    assert!(after([Change::Add(file(1)), Change::Trim(0, span)]).checked().is_ok(), "{span:?}");
                }
            }
        }
    }

    #[test]
    fn each_problem_is_translated() {
        let mut texts = std::collections::BTreeSet::new();
        for problem in ReelProblem::ALL {
            assert!(texts.insert(german().error(&problem.into())), "{problem:?} has no text of its own");
        }
    }
}

//! Joins cues that repeat a text only to animate it. What a speaker repeats stays.

use super::{Cue, markup};

/// A shorter gap or cue isn't seen.
const INSTANT_MS: u32 = 50;

/// Plain cues. To highlight the spoken word, Whisper writes a cue for each, and those become one.
pub(super) fn without_styles(styled: Vec<Cue>, is_vtt: bool) -> Vec<Cue> {
    let (mut cues, mut before) = (Vec::<Cue>::new(), Vec::new());
    for Cue { start_ms, end_ms, lines } in styled {
        let cue = Cue { start_ms, end_ms, lines: markup::plain(&lines, is_vtt) };
        let has_highlight = |line: &String| line.contains("<u>") || line.contains("<font");
        let moves_highlight = lines != before && lines.iter().chain(&before).any(has_highlight);
        match cues.last_mut() {
            Some(last) if moves_highlight && last.lines == cue.lines && follows(last, &cue) => {
                last.end_ms = last.end_ms.max(end_ms);
            }
            _ if cue.lines.is_empty() => {}
            _ => cues.push(cue),
        }
        before = lines;
    }
    cues
}

/// YouTube's automatic captions and live television scroll: a cue begins with the last lines of the one before.
pub(super) fn without_scrolling(cues: Vec<Cue>, has_word_times: bool) -> Vec<Cue> {
    let pairs = || cues.iter().zip(cues.iter().skip(1));
    let is_step = |(last, cue): &(&Cue, &Cue)| {
        carried_over(last, cue) > 0 && (last.lines != cue.lines || cue.end_ms - cue.start_ms < INSTANT_MS)
    };
    let needed = if has_word_times { 1 } else { (cues.len() / 2).max(2) };
    if pairs().filter(is_step).count() < needed {
        return cues;
    }
    let carried: Vec<usize> = std::iter::once(0).chain(pairs().map(|(last, cue)| carried_over(last, cue))).collect();
    let mut kept = Vec::<Cue>::new();
    for (mut cue, count) in cues.into_iter().zip(carried) {
        cue.lines.drain(..count);
        match kept.last_mut() {
            Some(last) if cue.lines.is_empty() => last.end_ms = last.end_ms.max(cue.end_ms),
            _ => kept.push(cue),
        }
    }
    kept
}

/// How many lines of `cue` were shown already. Up to four are on screen, and the last of several is new.
fn carried_over(last: &Cue, cue: &Cue) -> usize {
    let is_shown = |count: &usize| cue.lines.get(..*count).is_some_and(|head| last.lines.ends_with(head));
    (1..cue.lines.len().clamp(2, 4)).rfind(is_shown).filter(|_| follows(last, cue)).unwrap_or(0)
}

fn follows(last: &Cue, cue: &Cue) -> bool {
    cue.start_ms < last.end_ms + INSTANT_MS
}

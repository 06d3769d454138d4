//! Finds the cues of a file. Programs leave out counters and blank lines, or add some, so only a time range begins a cue.
//! A damaged range is an error: players skip its cue, and nobody notices.

use super::{BadCaptions, Cue};

/// The blocks of WebVTT that aren't shown. A recorded stream repeats its header.
const HIDDEN_BLOCKS: [&str; 4] = ["WEBVTT", "NOTE", "STYLE", "REGION"];

/// In the order of the file, with their markup.
pub(super) fn cues(text: &str, is_vtt: bool) -> Result<Vec<Cue>, BadCaptions> {
    let mut lines = (1_usize..).zip(text.lines()).filter(|(_, line)| !trimmed(line).is_empty()).peekable();
    let (mut cues, mut previous, mut next_counter) = (Vec::<Cue>::new(), 0, 1);
    let (mut is_hidden, mut is_named) = (false, false);
    while let Some((number, whole)) = lines.next() {
        let (line, starts_block) = (trimmed(whole), previous == 0 || number > previous + 1);
        previous = number;
        if starts_block {
            is_hidden = is_vtt && line.split_whitespace().next().is_some_and(|word| HIDDEN_BLOCKS.contains(&word));
        }
        if is_range(line, std::mem::take(&mut is_named) || (starts_block && !is_hidden)) {
            cues.push(range(line).ok_or(BadCaptions::Timing { line: number })?);
            is_hidden = false;
            continue;
        }
        let (counter, lacks_text) = (line.parse::<u32>().ok(), cues.last().is_some_and(|cue| cue.lines.is_empty()));
        let is_expected = counter == Some(next_counter);
        let next_range = lines.peek().filter(|(_, next)| is_range(trimmed(next), starts_block));
        is_named = match next_range.map(|(at, _)| *at == number + 1) {
            Some(true) if starts_block => is_vtt || counter.is_some(),
            Some(true) => is_expected || (counter.is_some() && !lacks_text),
            Some(false) => starts_block && counter.is_some() && (is_expected || !lacks_text),
            None if is_expected && starts_block && !lacks_text => return Err(BadCaptions::Timing { line: number + 1 }),
            None => false,
        };
        if is_named {
            next_counter = counter.unwrap_or(next_counter).saturating_add(1);
        } else if let Some(cue) = cues.last_mut().filter(|_| !is_hidden) {
            cue.lines.push(whole.to_owned());
        }
    }
    Ok(cues)
}

/// Editors for right-to-left text put direction marks around every line.
fn trimmed(line: &str) -> &str {
    line.trim_matches(|c: char| {
        c.is_whitespace() || c.is_control() || matches!(c, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
    })
}

/// Whether the line is meant as a time range, even if it is mistyped. Within a cue, `9:00 --> 17:00` is text.
fn is_range(line: &str, is_due: bool) -> bool {
    let start = line.trim_start_matches('-').split([' ', '\t', '-', '–', '—', '→']).next().unwrap_or_default();
    let is_clock = start.contains(':') && start.contains(|c: char| c.is_ascii_digit());
    let is_exact = time(start).is_some() && (start.contains([',', '.']) || start.matches(':').count() > 1);
    let has_arrow = ["->", "–>", "—>", "→"].iter().any(|arrow| line.contains(arrow));
    let has_only_times = !line.contains(char::is_alphabetic);
    (is_exact && has_arrow) || (is_due && is_clock && (line.contains("-->") || (is_exact && has_only_times)))
}

/// Settings such as `align:start` or `X1:40` may follow the times. Anything else there is the cue's text.
pub(super) fn range(line: &str) -> Option<Cue> {
    let (start, rest) = line.split_once("-->")?;
    let rest = trimmed(rest);
    let (end, rest) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
    let (start_ms, end_ms) = (time(trimmed(start))?, time(end)?);
    let is_setting = |word: &str| {
        word.split_once(':').is_some_and(|(name, value)| {
            name.starts_with(|c: char| c.is_ascii_lowercase() || (c.is_ascii_uppercase() && !value.is_empty()))
        })
    };
    let text = rest.split_whitespace().next().filter(|word| !is_setting(word)).map(|_| rest.to_owned());
    (start_ms <= end_ms).then(|| Cue { start_ms, end_ms, lines: text.into_iter().collect() })
}

/// `01:02:03,456`, `02:03.456`, `01:02:03` or `01:02:03:456`, in milliseconds. `01:02:03:12` counts frames at an unknown rate.
pub(super) fn time(text: &str) -> Option<u32> {
    let below = |digits: &str, limit: u32| digits.parse::<u32>().ok().filter(|number| *number < limit);
    let after_colon = || text.rsplit_once(':').filter(|(_, fraction)| fraction.len() == 3);
    let (clock, fraction) = text.split_once([',', '.']).or_else(after_colon).unwrap_or((text, "0"));
    let (rest, seconds) = clock.rsplit_once(':')?;
    let minutes = match rest.split_once(':') {
        Some((hours, minutes)) => below(hours, 100)? * 60 + below(minutes, 60)?,
        None => below(rest, 6_000)?,
    };
    let ms = match fraction {
        // rounded up without a carry
        "1000" => 999,
        _ if fraction.is_empty() || fraction.contains(|c: char| !c.is_ascii_digit()) => return None,
        _ => below(&format!("{fraction:0<3.3}"), 1_000)?,
    };
    Some((minutes * 60 + below(seconds, 60)?) * 1_000 + ms)
}

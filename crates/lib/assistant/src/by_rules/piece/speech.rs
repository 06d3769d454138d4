//! Captions and transcripts as paragraphs.

/// Words after which a paragraph ends with its sentence. Automatic captions have no sentences, and are cut at twice as many.
const PARAGRAPH_WORDS: usize = 70;

/// Even slow speech has more letters a second. A programme's or a timetable's lines have far fewer, if its times are read so.
const LETTERS_A_SECOND: usize = 2;

/// The rest of a line that starts with a time, such as `1:05` or `[00:01:05.300]`.
pub(super) fn after_time(line: &str) -> Option<&str> {
    let rest = line.trim_start_matches(|letter: char| letter.is_ascii_digit() || "[]():.,-> ".contains(letter));
    let first = line.split_whitespace().next()?.trim_matches(['[', ']', '(', ')']);
    let (minutes, seconds) = first.split_once(':')?;
    minutes.parse::<u16>().ok().and(seconds.get(..2)?.parse::<u8>().ok())?;
    // what is said may begin with a number
    let end = line.find(']').filter(|end| *end < line.len() - rest.len()).or_else(|| line.find([' ', '\t']));
    Some(end.and_then(|end| line.get(end + 1..)).unwrap_or_default())
}

/// The seconds that a line's time stands for in a recording.
fn seconds(line: &str) -> Option<usize> {
    after_time(line)?;
    let time =
        line.trim_start_matches(['[', '(']).split(|letter: char| !letter.is_ascii_digit() && letter != ':').next()?;
    let parts = time.split(':').filter_map(|part| part.parse::<usize>().ok());
    Some(parts.fold(0, |total: usize, part| total.saturating_mul(60).saturating_add(part)))
}

/// Whether the lines' times count the seconds of a recording. Otherwise they are times of day, and part of the text.
fn is_recording(lines: &[&str]) -> bool {
    let timed = Vec::from_iter(lines.iter().enumerate().filter_map(|(at, line)| Some((at, seconds(line)?))));
    let [(first, start), _, .., (last, end)] = *timed.as_slice() else { return false };
    let letters: usize = lines.iter().take(last).skip(first).map(|line| facts::read::letters(line)).sum();
    let is_spoken = end > start && letters / LETTERS_A_SECOND >= end - start;
    let is_programme = start >= 60 && timed.iter().all(|(_, time)| time % 5 == 0);
    4 * timed.len() >= lines.len() && timed.is_sorted_by_key(|(_, time)| *time) && is_spoken && !is_programme
}

/// What is said, if the text is SubRip, WebVTT or a transcript with times.
pub(super) fn lines(text: &str) -> Option<Vec<String>> {
    if let Ok(subrip) = domain::captions::normalize(text) {
        return Some(subrip.split("\n\n").flat_map(|cue| cue.lines().skip(2)).map(str::to_owned).collect());
    }
    let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let said = lines.iter().map(|line| after_time(line).unwrap_or(line).to_owned());
    is_recording(&lines).then(|| said.collect())
}

/// Without sounds in brackets, and without the lines that rolling captions repeat.
pub(super) fn paragraphs(lines: &[String]) -> String {
    let mut lines: Vec<&str> = lines.iter().map(|line| line.trim().trim_start_matches("- ")).collect();
    lines.retain(|line| !(line.is_empty() || line.starts_with('(') && line.ends_with(')')));
    lines.dedup();
    let said = lines.join(" ");
    let parts = said.split('[').map(|part| part.split_once(']').map_or(part, |(_, after)| after));
    let (mut text, mut count) = (String::new(), 0);
    for word in parts.flat_map(str::split_whitespace).filter(|word| ![">>", "♪"].contains(word)) {
        count += 1;
        let ends = count >= 2 * PARAGRAPH_WORDS || (count >= PARAGRAPH_WORDS && word.ends_with(['.', '!', '?', '。']));
        text.extend([word, if ends { "\n" } else { " " }]);
        count = if ends { 0 } else { count };
    }
    text.trim_end().to_owned()
}

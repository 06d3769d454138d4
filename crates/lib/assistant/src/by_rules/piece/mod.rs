//! One long piece, such as an article, release notes or a transcript, and its passages.

mod markdown;
mod points;
mod speech;

pub use self::points::Point;
use crate::words::visible;

/// Characters of a piece for each post.
const PER_POST: usize = 600;
/// A release with fewer letters is a patch, and so many of those are skipped.
const RELEASE_MIN: usize = 200;
const PATCHES_MAX: usize = 4;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Piece {
    /// Empty if it has none.
    pub title: String,
    /// One line for each paragraph, `# heading` and `- item`.
    pub text: String,
    /// The release, if these are release notes.
    pub version: Option<String>,
}

impl Piece {
    pub const POSTS_MAX: usize = 7;

    /// Reads plain text, Markdown, captions or a transcript with times.
    pub fn read(text: &str) -> Self {
        let text = visible(&text.replace("\r\n", "\n").replace('\r', "\n"));
        if let Some(lines) = speech::lines(&text) {
            return Self::spoken(&lines);
        }
        let (title, text) = markdown::read(&text);
        Self::of_page(&title, &text)
    }

    /// From the lines of subtitles.
    pub fn spoken(lines: &[String]) -> Self {
        Self { text: speech::paragraphs(lines), ..Self::default() }
    }

    /// From a text that has its lines already. A page's `title` may end in its site's name.
    pub fn of_page(title: &str, text: &str) -> Self {
        let lines: Vec<&str> = text.lines().collect();
        if let Some((version, notes)) = newest_release(&lines) {
            // "Bug fixes:" is a heading too
            let is_label =
                |line: &str| line.ends_with(':') && line.split(' ').count() <= 3 && !line.starts_with(['-', '#']);
            let notes = notes.iter().map(|line| if is_label(line) { format!("# {line}") } else { (*line).to_owned() });
            return Self {
                text: Vec::from_iter(notes).join("\n"),
                version: Some(version.to_owned()),
                ..Self::default()
            };
        }
        let own =
            [" | ", " – ", " — ", " - ", " · "].iter().fold(title, |own, mark| own.split(mark).next().unwrap_or(own));
        let headings = lines.iter().filter_map(|line| line.strip_prefix("# "));
        let heading = match title {
            "" => lines.first().and_then(|line| line.strip_prefix("# ")),
            _ => headings.filter(|one| title.contains(one) && one.len() >= own.len()).max_by_key(|one| one.len()),
        };
        let title = heading.unwrap_or(own).trim();
        let version = version(title).map(|(version, _)| version.to_owned());
        let is_bare = version.as_ref().is_some_and(|version| title.trim_start_matches(['[', 'v']).starts_with(version))
            && title.chars().filter(|letter| letter.is_alphabetic()).count() <= 1;
        Self { title: if is_bare { "" } else { title }.to_owned(), text: text.to_owned(), version }
    }

    /// How many posts a piece of this length is good for.
    pub fn posts_for(text: &str) -> usize {
        (text.chars().count() / PER_POST).clamp(3, Self::POSTS_MAX)
    }
}

/// "1.4.0" in "[v1.4.0] - 2030-01-07", with its numbers.
fn version(heading: &str) -> Option<(&str, Vec<u32>)> {
    heading.split([' ', '[', ']', '(', ')', ',', ':', '@']).find_map(|word| {
        let word = word.trim_start_matches('v');
        let numbers: Vec<u32> =
            word.split('-').next()?.split('.').map(|part| part.parse().ok()).collect::<Option<_>>()?;
        let is_date = matches!(numbers.as_slice(), [_, _, year] if *year >= 1_900);
        (numbers.len() > 1 && !is_date).then_some((word, numbers))
    })
}

/// A changelog counts down, and an article's numbered sections count up.
fn newest_release<'a>(lines: &'a [&'a str]) -> Option<(&'a str, &'a [&'a str])> {
    let released = lines.iter().enumerate().filter(|(_, line)| !line.to_lowercase().contains("unreleased"));
    let mut releases = Vec::from_iter(released.filter_map(|(at, line)| Some((at, version(line.strip_prefix("# ")?)?))));
    releases.dedup_by(|(_, (_, next)), (_, (_, numbers))| next == numbers);
    let [(_, (_, newest)), (_, (_, older)), ..] = releases.as_slice() else { return None };
    let ends = releases.iter().skip(1).map(|(at, _)| *at).chain([lines.len()]);
    let mut notes =
        releases.iter().zip(ends).filter_map(|((start, (name, _)), end)| Some((*name, lines.get(*start..end)?)));
    let has_news = |(_, notes): &(&str, &[&str])| facts::read::letters(&notes.concat()) >= RELEASE_MIN;
    notes.clone().take(PATCHES_MAX + 1).find(has_news).or_else(|| notes.next()).filter(|_| older < newest)
}

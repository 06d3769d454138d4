//! The one comparison of a text that was sent with a text that a network shows (ADR 157).
//!
//! Servers escape, trim and format text, people edit it in other apps, and some scripts have no spaces. So there are three answers,
//! and only [`Likeness::Different`] may count towards "the post is absent".

use std::cmp::Ordering;

use icu_normalizer::ComposingNormalizerBorrowed;

use super::link::{self, is_letter, is_unspaced};

/// Texts with at most this many letters are also compared letter by letter, because one typo changes much of their few words.
const SHORT: usize = 48;
/// The longest character reference that is decoded, in bytes: `&#x10FFFF;`.
const REFERENCE_MAX: usize = 10;

/// Ordered, so that `max` picks the best of several versions of a post.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    /// The texts have little in common.
    Different,
    /// One may be an edited, shortened or rewritten form of the other. The user decides.
    Unsure,
    /// They differ at most in escapes, white space, formatting marks and typography.
    Same,
}

impl Likeness {
    /// Adds whether the rest of the post matches: its warning, poll, files or time. The rest can raise a doubt, but never proves
    /// that a post with this text is another one.
    #[must_use]
    pub fn with_details(self, are_same: bool) -> Self {
        if !are_same && planted!(EscapedPollIsAbsent) {
            return Self::Different;
        }
        if are_same { self } else { self.min(Self::Unsure) }
    }
}

/// Compares two plain texts. Remove HTML tags first; character references may stay.
pub fn compare(sent: &str, shown: &str) -> Likeness {
    Comparable::of(sent).compare(&Comparable::of(shown))
}

/// As [`compare`], where the network or service may remove a link or replace it with one on its own host.
pub fn compare_shortened(sent: &str, shown: &str) -> Likeness {
    let (sent, shown) = (Comparable::of(sent), Comparable::of(shown));
    let host = |link: &str| link.split(['/', '?', '#']).next().map(str::to_owned);
    let is_kept_or_replaced =
        |link: &String| sent.links.contains(link) || sent.links.iter().all(|ours| host(ours) != host(link));
    let has_same_links = shown.links.len() <= sent.links.len() && shown.links.iter().all(is_kept_or_replaced);
    if has_same_links && !sent.plain.is_empty() && sent.has_same_prose(&shown) {
        return Likeness::Same;
    }
    sent.compare(&shown)
}

/// A text that is prepared once, to be compared with many others.
#[derive(Debug, Clone)]
pub struct Comparable {
    /// Everything but links, the servers of mentions, white space and formatting marks.
    plain: String,
    /// Without the scheme and the last slash.
    links: Vec<String>,
    /// The server of each mention; empty if it names none.
    servers: Vec<String>,
    /// The letters and digits of `plain`, in lower case.
    letters: Vec<char>,
    /// Sorted: words and links, and pairs of letters in scripts without spaces.
    terms: Vec<String>,
}

/// A normalised text, apart from its links and the servers of its mentions.
pub(super) struct Prose {
    pub text: String,
    links: Vec<String>,
    servers: Vec<String>,
}

impl Prose {
    pub(super) fn of(text: &str) -> Self {
        let text = unescape(text);
        let visible = text.chars().filter(|c| !is_invisible(*c));
        let text: String = ComposingNormalizerBorrowed::new_nfkc().normalize_iter(visible).collect();
        let (text, servers) = without_servers(&text);
        let (mut prose, mut links, mut from) = (String::new(), Vec::new(), 0);
        for link in link::find(&text) {
            prose.extend([text.get(from..link.range.start).unwrap_or_default(), " "]);
            links.push(format!("{}{}", link.host.to_lowercase(), link.tail.trim_end_matches('/')));
            from = link.range.end;
        }
        prose.push_str(text.get(from..).unwrap_or_default());
        Self { text: prose, links, servers }
    }
}

impl Comparable {
    pub fn of(text: &str) -> Self {
        let Prose { text: prose, links, servers } = Prose::of(text);
        let lower = prose.to_lowercase();
        let mut terms = terms(&lower);
        terms.extend(links.iter().cloned());
        terms.sort_unstable();
        let letters = lower.chars().filter(|c| is_letter(*c)).collect();
        Self { plain: plain(&prose), links, servers, letters, terms }
    }

    /// `self` is the text that was sent.
    pub fn compare(&self, shown: &Self) -> Likeness {
        if self.is_same(shown) {
            Likeness::Same
        } else if planted!(SimilarIsAbsent) {
            Likeness::Different
        // without words, nothing shows that another text isn't an edit of it
        } else if self.letters.is_empty() || self.shares_most_terms(shown) || self.has_close_letters(shown) {
            Likeness::Unsure
        } else {
            Likeness::Different
        }
    }

    /// Whether [`Comparable::compare`] answers [`Likeness::Same`], which is quicker to tell.
    pub fn is_same(&self, shown: &Self) -> bool {
        self.links == shown.links && self.has_same_prose(shown)
    }

    /// Whether the texts are the same, or share four in five words and links. An empty text is like no other.
    pub fn is_near_copy(&self, other: &Self) -> bool {
        let longer = self.terms.len().max(other.terms.len());
        (!self.plain.is_empty() && self.is_same(other)) || (longer > 0 && 5 * self.shared_terms(other) >= 4 * longer)
    }

    /// Its letters and digits outside links, in lower case.
    pub fn letters(&self) -> String {
        self.letters.iter().collect()
    }

    /// Mastodon shows a mention without its server.
    fn has_same_prose(&self, shown: &Self) -> bool {
        let mut servers = self.servers.iter().zip(&shown.servers);
        self.plain == shown.plain && servers.all(|(sent, shown)| shown.is_empty() || sent == shown)
    }

    /// More than half of the shorter text is in the other one too.
    fn shares_most_terms(&self, other: &Self) -> bool {
        2 * self.shared_terms(other) > self.terms.len().min(other.terms.len())
    }

    fn shared_terms(&self, other: &Self) -> usize {
        let (mut ours, mut theirs, mut shared) = (self.terms.as_slice(), other.terms.as_slice(), 0);
        while let ([one, our_rest @ ..], [another, their_rest @ ..]) = (ours, theirs) {
            match one.cmp(another) {
                Ordering::Less => ours = our_rest,
                Ordering::Greater => theirs = their_rest,
                Ordering::Equal => (ours, theirs, shared) = (our_rest, their_rest, shared + 1),
            }
        }
        shared
    }

    /// One begins like the whole of the other, or they are short and at most half of their letters differ.
    fn has_close_letters(&self, other: &Self) -> bool {
        let (ours, theirs) = (&self.letters, &other.letters);
        let longer = ours.len().max(theirs.len());
        !theirs.is_empty()
            && (ours.starts_with(theirs)
                || theirs.starts_with(ours)
                || (longer <= SHORT && 2 * edit_distance(ours, theirs) <= longer))
    }
}

/// Decodes the character references that servers write, however often they were escaped.
pub fn unescape(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for c in text.chars() {
        plain.push(c);
        while let Some((start, decoded)) = last_reference(&plain) {
            plain.truncate(start);
            plain.push(decoded);
        }
    }
    plain
}

/// Where the reference at the end of `text` starts, and its character.
fn last_reference(text: &str) -> Option<(usize, char)> {
    let text = text.strip_suffix(';').filter(|_| !planted!(EscapedPollIsAbsent))?;
    let (start, _) = text.bytes().enumerate().rev().take(REFERENCE_MAX).find(|(_, byte)| *byte == b'&')?;
    Some((start, decode_reference(text.get(start + 1..)?)?))
}

/// The character that a reference stands for. `name` is what is between its `&` and `;`.
pub fn decode_reference(name: &str) -> Option<char> {
    Some(match name {
        "amp" => '&',
        "lt" => '<',
        "gt" => '>',
        "quot" => '"',
        "apos" => '\'',
        "nbsp" => '\u{a0}',
        name => {
            let number = name.strip_prefix('#')?;
            let (digits, radix) = number.strip_prefix(['x', 'X']).map_or((number, 10), |digits| (digits, 16));
            char::from_u32(u32::from_str_radix(digits, radix).ok()?)?
        }
    })
}

/// Soft hyphens, zero-width characters, direction marks and variation selectors.
const fn is_invisible(c: char) -> bool {
    matches!(c, '\u{AD}' | '\u{200B}'..='\u{200F}' | '\u{202A}'..='\u{202E}' | '\u{2060}'..='\u{2069}' | '\u{FE00}'..='\u{FE0F}' | '\u{FEFF}')
}

/// Turns `@ben@b.example` into `@ben`, and lists each mention's server.
fn without_servers(text: &str) -> (String, Vec<String>) {
    let is_name = |c: char| (is_letter(c) && !is_unspaced(c)) || matches!(c, '_' | '.' | '-');
    let (mut kept, mut servers, mut rest) = (String::new(), Vec::new(), text);
    while let Some((before, after)) = rest.split_once('@') {
        let (name, after) = after.split_at(after.find(|c| !is_name(c)).unwrap_or(after.len()));
        kept.extend([before, "@", name]);
        let host = after.strip_prefix('@').filter(|_| !name.is_empty()).unwrap_or_default();
        let server = host.split(|c| !is_name(c) && c != ':').next().unwrap_or_default();
        let server = server.trim_end_matches(['.', ':', '-', '_']);
        servers.push(server.to_lowercase());
        rest = if server.is_empty() { after } else { host.get(server.len()..).unwrap_or_default() };
    }
    kept.push_str(rest);
    (kept, servers)
}

/// Leaves out what Markdown consumes, and undoes typographic quotes and dashes.
fn plain(prose: &str) -> String {
    let mut plain = String::with_capacity(prose.len());
    for c in prose.chars().filter(|c| !c.is_whitespace() && !matches!(c, '*' | '_' | '~' | '`' | '\\')) {
        match c {
            '‘' | '’' => plain.push('\''),
            '“' | '”' => plain.push('"'),
            '-' | '–' | '—' if plain.ends_with('-') => {}
            '–' | '—' => plain.push('-'),
            c => plain.push(c),
        }
    }
    plain
}

fn terms(prose: &str) -> Vec<String> {
    let mut terms = Vec::new();
    for word in prose.split(|c| !is_letter(c)) {
        let letters: Vec<char> = word.chars().collect();
        for run in letters.chunk_by(|one, next| is_unspaced(*one) == is_unspaced(*next)) {
            let size = if run.iter().copied().any(is_unspaced) { run.len().min(2) } else { run.len() };
            terms.extend(run.windows(size).map(String::from_iter));
        }
    }
    terms
}

/// The Levenshtein distance.
fn edit_distance(one: &[char], other: &[char]) -> usize {
    let mut row: Vec<usize> = (1..=other.len()).collect();
    for (done, letter) in one.iter().enumerate() {
        let (mut diagonal, mut left) = (done, done + 1);
        for (above, other_letter) in row.iter_mut().zip(other) {
            left = (diagonal + usize::from(letter != other_letter)).min(left + 1).min(*above + 1);
            diagonal = std::mem::replace(above, left);
        }
    }
    row.last().copied().unwrap_or(one.len())
}

#[cfg(test)]
mod tests {
    use super::Likeness::{Different, Same, Unsure};
    use super::*;

    #[test]
    fn what_servers_and_people_do_to_a_text() {
        for (sent, shown, expected) in [
            ("Live Q&A <5", "Live Q&amp;amp;A &lt;5", Same),
            ("It's \"new\" -- really...", "It&#39;s “new” – really…", Same),
            ("**Very** _good_\r\n\r\nbread ", "Very good\nbread", Same),
            ("Cafe\u{301} ❤\u{FE0F}", "Café ❤", Same),
            ("(@ben@b.example), @cleo@c.example.", "(@ben), @cleo.", Same),
            ("Rye: Bakery.com/rye", "Rye: http://bakery.com/rye/", Same),
            ("", " ", Same),
            ("Hi @ben@b.example", "Hi @ben@c.example", Unsure),
            ("Rye: https://bakery.com/rye", "Rye: https://bakery.com/spelt", Unsure),
            ("Rye: https://bakery.com/rye", "Rye: https://t.co/a1", Unsure),
            ("Open until six tomorow", "Open until six tomorrow", Unsure),
            ("Helo wrld", "Hello world", Unsure),
            ("Rye is back 🍞", "Rye is back 🥐", Unsure),
            ("Sourdough is back on Friday", "Sourd…", Unsure),
            ("明日は六時まで営業します", "明日は七時まで営業いたします", Unsure),
            ("", "A caption that was added later", Unsure),
            ("Rye is back", "Closed on Monday", Different),
            ("Rye is back", "", Different),
            ("明日は六時まで営業します", "新しいパンが焼けました", Different),
            ("พรุ่งนี้เปิดถึงหกโมง", "ขนมปังใหม่มาแล้ว", Different),
        ] {
            assert_eq!(compare(sent, shown), expected, "{sent:?} shown as {shown:?}");
        }
    }

    #[test]
    fn a_shortened_link_counts_only_where_links_are_shortened() {
        let shortened = |shown| compare_shortened("Rye: https://bakery.com/rye", shown);
        assert_eq!(["Rye: https://lnkd.in/x", "Rye:", "Rye: bakery.com/rye"].map(shortened), [Same; 3]);
        assert_eq!(shortened("Rye: https://bakery.com/spelt"), Unsure);
        assert_eq!(compare_shortened("https://bakery.com/rye", "https://lnkd.in/x"), Unsure);
    }

    #[test]
    fn details_raise_a_doubt_and_prove_nothing() {
        assert_eq!([Same, Unsure, Different].map(|text| text.with_details(false)), [Unsure, Unsure, Different]);
        assert_eq!(Same.with_details(true), Same);
    }

    #[test]
    fn a_rewritten_text_is_the_same_an_edited_one_unsure_and_another_one_different() {
        let scripts = [('a'..='z', " "), ('а'..='я', " "), ('ก'..='ฮ', ""), ('一'..='龥', ""), ('ぁ'..='ん', "")];
        let extras = [" & ", " <3 ", " &amp; ", "\n\n", " 🍞 ", " \"", "' ", " https://bakery.com/?a=1&b=2 "];
        for seed in 0..100 {
            let mut random = fastrand::Rng::with_seed(seed);
            let (alphabet, space) = scripts[random.usize(..scripts.len())].clone();
            let (alphabet, count): (Vec<char>, _) = (alphabet.collect(), random.usize(6..40));
            let mut words = || -> Vec<String> {
                let mut word =
                    || String::from_iter((0..random.usize(4..9)).map(|_| alphabet[random.usize(..alphabet.len())]));
                (0..count).map(|_| word()).collect()
            };
            let (mut words, others) = (words(), words());
            words.insert(random.usize(..count), extras[random.usize(..extras.len())].to_owned());
            let sent = words.join(space);
            let mut rewrite = |text: &str| {
                (0..random.usize(1..4)).fold(text.to_owned(), |text, _| match random.usize(..4) {
                    0 => text.replace('&', "&amp;").replace('<', "&lt;"),
                    1 => text.replace('"', "&quot;").replace('\'', "&#x27;"),
                    2 => text.split_whitespace().collect::<Vec<_>>().join(" "),
                    _ => format!(" {}\n", text.replace('\n', "\r\n")),
                })
            };
            assert_eq!(compare(&sent, &rewrite(&sent)), Same, "seed {seed}");
            assert_eq!(compare(&sent, &rewrite(&others.join(space))), Different, "seed {seed}");
            let (all, added) = (words.as_slice(), &others[..1]);
            let replaced = [&all[..2], added, &all[3..]].concat();
            for edited in [replaced, [added, all].concat(), all[..count / 2].to_vec(), [&all[3..], &all[..3]].concat()]
            {
                assert_eq!(compare(&sent, &rewrite(&edited.join(space))), Unsure, "seed {seed}: {edited:?}");
            }
        }
    }

    #[test]
    fn any_text_is_the_same_as_its_escaped_self() {
        let pieces =
            ["&", "#", "x", "3", "8", ";", "amp", "lt", "@", "b.example", ".", ":", " ", "é", "語", "\u{200D}", "<"];
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..1_000 {
            let text: String = (0..random.usize(..14)).map(|_| pieces[random.usize(..pieces.len())]).collect();
            assert_eq!(compare(&text, &text.replace('&', "&amp;").replace('<', "&lt;")), Same, "{text:?}");
        }
    }
}

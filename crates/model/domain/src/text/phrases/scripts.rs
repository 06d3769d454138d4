//! Where a word can begin and end. There is no dictionary, so in Chinese, Japanese and Thai that is almost anywhere.

use super::letters::{Gap, Letter, is_mark};

/// Each part of a katakana compound has at least this many letters: セール is in タイムセール, but not in セールス.
const KATAKANA_PART: usize = 3;
/// The same in Korean syllables: 무료 is in 무료배송, but 배 isn't in 배송.
pub(super) const HANGUL_PART: usize = 2;
/// The particles and endings that Korean attaches to a noun.
const PARTICLES: &str = "이 가 은 는 을 를 의 에 도 만 와 과 로 나 랑 요 다 야 들 께 뿐 인 일 임 라 란 고 면 적 님 한 할 함 해 된 될 됨 돼 중 제 \
    으로 에서 에게 한테 부터 까지 보다 처럼 마다 조차 밖에 예요 입니다 였다 하고";
const PARTICLES_MAX: usize = 3;
/// The articles, conjunctions and prepositions that Arabic attaches to the front of a word.
const ARABIC_PREFIXES: &str = "و ف ب ل ال وال فال بال كال لل ولل وب ول وبال";
/// A shorter word after one of these letters is more likely to be the end of another word.
const ARABIC_STEM: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Script {
    /// Any that separates its words with spaces.
    Spaced,
    Digit,
    Hangul,
    Katakana,
    /// Chinese characters, hiragana, Thai, Lao, Burmese and Khmer.
    Unspaced,
    /// Punctuation and emoji.
    Symbol,
}

impl Script {
    pub(super) fn of(c: char) -> Self {
        match c {
            _ if !c.is_alphanumeric() && !is_mark(c) => Self::Symbol,
            '\u{AC00}'..='\u{D7A3}' => Self::Hangul,
            '\u{30A1}'..='\u{30FF}' => Self::Katakana,
            // with single Korean letters, as in ㅋㅋ
            '\u{E00}'..='\u{EFF}' | '\u{1000}'..='\u{109F}' | '\u{1100}'..='\u{11FF}' | '\u{1780}'..='\u{17FF}' => {
                Self::Unspaced
            }
            '\u{3005}'..='\u{9FFF}' | '\u{F900}'..='\u{FAFF}' | '\u{20000}'..='\u{3FFFF}' => Self::Unspaced,
            // the frame of a keycap emoji
            '\u{20E3}' => Self::Symbol,
            _ if c.is_numeric() => Self::Digit,
            _ => Self::Spaced,
        }
    }
}

/// Whether `found` begins and ends where words do.
pub(super) fn is_whole(before: &[Letter], found: &[Letter], after: &[Letter]) -> bool {
    let is_hangul = |letter: Option<&Letter>| letter.is_some_and(|one| Script::of(one.value) == Script::Hangul);
    // 초특가 is a "super" 특가
    let has_prefix = || is_hangul(found.get(1)) && run_before(before, Script::Hangul).take(2).eq(['초']);
    let has_particles = || {
        let ending: String = run_after(after, Script::Hangul).take(4 * PARTICLES_MAX).collect();
        is_hangul(found.last()) && !ending.is_empty() && is_particles(&ending, PARTICLES_MAX)
    };
    let has_arabic_prefix = || {
        let is_before = |prefix: &str| run_before(before, Script::Spaced).eq(prefix.chars().rev());
        found.len() >= ARABIC_STEM && ARABIC_PREFIXES.split(' ').any(is_before)
    };
    (is_boundary(before, found) || has_prefix() || has_arabic_prefix())
        && (is_boundary(found, after) || has_particles())
}

fn is_boundary(before: &[Letter], after: &[Letter]) -> bool {
    let (Some(last), Some(next)) = (before.last(), after.first()) else { return true };
    if next.gap != Gap::None {
        return true;
    }
    let is_compound = |script, part: usize| {
        run_before(before, script).nth(part - 1).is_some() && run_after(after, script).nth(part - 1).is_some()
    };
    let is_digit = |letter: &Letter| letter.value.is_ascii_digit();
    let is_point = |letter: &Letter| letter.gap == Gap::None && matches!(letter.value, '.' | ',');
    match (Script::of(last.value), Script::of(next.value)) {
        // "5" isn't in "2.5" or "5,000"
        (Script::Symbol, Script::Digit) => !matches!(before, [.., digit, point] if is_digit(digit) && is_point(point)),
        (Script::Digit, Script::Symbol) => {
            !matches!(after, [point, digit, ..] if is_point(point) && digit.gap == Gap::None && is_digit(digit))
        }
        // "won" isn't in "won't", though "Rival" is in "Rival's"
        (Script::Spaced, Script::Symbol) if (last.value, next.value) == ('n', '\'') => {
            !run_after(after.get(1..).unwrap_or_default(), Script::Spaced).eq(['t'])
        }
        (Script::Symbol, _) | (_, Script::Symbol) => true,
        _ if splits_syllable(last.value, next.value) => false,
        (Script::Spaced | Script::Digit, Script::Spaced | Script::Digit) => false,
        (Script::Katakana, Script::Katakana) => is_compound(Script::Katakana, KATAKANA_PART),
        (Script::Hangul, Script::Hangul) => is_compound(Script::Hangul, HANGUL_PART),
        _ => true,
    }
}

/// Thai and Lao write some vowels before their consonant and some after it. Small kana belong to the letter before them.
fn splits_syllable(last: char, next: char) -> bool {
    matches!(last, 'เ'..='ไ' | 'ເ'..='ໄ') || is_mark(next) || "ะาๅະາゃゅょャュョァィゥェォ".contains(next)
}

/// The last letters, backwards, as far as they are in one script and have no gap.
fn run_before(letters: &[Letter], script: Script) -> impl Iterator<Item = char> {
    let mut is_joined = true;
    letters.iter().rev().map_while(move |letter| {
        let was_joined = std::mem::replace(&mut is_joined, letter.gap == Gap::None);
        (was_joined && Script::of(letter.value) == script).then_some(letter.value)
    })
}

fn run_after(letters: &[Letter], script: Script) -> impl Iterator<Item = char> {
    letters.iter().map_while(move |one| (one.gap == Gap::None && Script::of(one.value) == script).then_some(one.value))
}

fn is_particles(ending: &str, most: usize) -> bool {
    let mut rests = PARTICLES.split_whitespace().filter_map(|particle| ending.strip_prefix(particle));
    ending.is_empty() || (most > 0 && rests.any(|rest| is_particles(rest, most - 1)))
}

//! Cuts names out of longer texts, and compares them.

use crate::words::{self, CREDITS, FILLER, HOME};

const GREETINGS: &[&str] = &[
    "welcome to ",
    "willkommen bei ",
    "willkommen im ",
    "willkommen in der ",
    "bienvenue chez ",
    "bienvenidos a ",
    "bem-vindo à ",
];
const LEGAL_FORMS: &str = "llc ltd limited inc gmbh ltda pvt llp pty bv sl srl sarl ug kg";
/// What a template is called until its owner changes it.
const PLACEHOLDERS: &str = "my_site mysite my_website my_blog my_wordpress site_title website template theme wordpress";
pub(super) const QUOTES: [char; 8] = ['"', '“', '”', '„', '«', '»', '「', '」'];
/// The most words of a name that is cut out of a sentence.
const RUN_MAX: usize = 4;

/// The parts of a title such as `Menu | Harbour Bakery`.
pub(crate) fn parts(title: &str) -> Vec<&str> {
    // `»` is a separator unless it closes a quotation
    let has_quotation = title.contains('«');
    let parts = title.split(|c: char| "|–—·•›｜".contains(c) || (c == '»' && !has_quotation));
    let parts =
        parts.flat_map(|part| part.split(" - ")).flat_map(|part| part.split(": ")).flat_map(|part| part.split(" / "));
    parts.map(|part| part.trim_matches([' ', ':', '-'])).filter(|part| !part.is_empty()).collect()
}

/// What stands between quotation marks, as many languages write a name after its trade.
pub(super) fn quoted(text: &str) -> impl Iterator<Item = &str> {
    let pairs = text.matches(QUOTES).count() / 2;
    text.split(QUOTES).skip(1).step_by(2).take(pairs).map(str::trim)
}

/// Every few consecutive words of a text that start with a capital.
pub(super) fn runs(text: &str) -> Vec<String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let all = (1..=RUN_MAX).rev().flat_map(|length| words.windows(length));
    all.map(|run| run.join(" ")).filter(|run| run.starts_with(char::is_uppercase)).collect()
}

/// `StoneWheel` of `www.StoneWheel.com`. `None` if the name is no domain.
pub(super) fn domain_label(name: &str) -> Option<&str> {
    let (label, _) = name.strip_prefix("www.").unwrap_or(name).split_once('.')?;
    (!name.contains(' ')).then_some(label)
}

/// Capitals mark its words, as in `StoneWheel`.
pub(super) fn has_joined_words(label: &str) -> bool {
    label.chars().zip(label.chars().skip(1)).any(|(one, next)| one.is_lowercase() && next.is_uppercase())
}

/// For comparing: in lower case, without accents, spaces and marks.
pub(super) fn letters(text: &str) -> String {
    const ACCENTS: [(&str, char); 15] = [
        ("àáâãäåăą", 'a'),
        ("çćč", 'c'),
        ("ďđ", 'd'),
        ("èéêëęě", 'e'),
        ("ğ", 'g'),
        ("ìíîïı", 'i'),
        ("łľ", 'l'),
        ("ñńň", 'n'),
        ("òóôõöøő", 'o'),
        ("ř", 'r'),
        ("śšşș", 's'),
        ("ťţț", 't'),
        ("ùúûüůű", 'u'),
        ("ý", 'y'),
        ("źżž", 'z'),
    ];
    let plain = |c: char| {
        ACCENTS.iter().find(|(accented, _)| !c.is_ascii() && accented.contains(c)).map_or(c, |(_, plain)| *plain)
    };
    text.replace('&', "and").to_lowercase().chars().filter(|c| c.is_alphanumeric()).map(plain).collect()
}

pub(super) fn is_name(text: &str) -> bool {
    let spaced = words::spaced(text);
    !words::has_only(&spaced, &[HOME, FILLER, "page seite página pagina to back skip content"])
        && !words::has(&spaced, PLACEHOLDERS)
        && !words::has(&spaced, CREDITS)
}

/// Without a greeting before it and a legal form after it.
pub(super) fn bare(text: &str) -> &str {
    let after =
        |greeting: &&str| text.split_at_checked(greeting.len()).filter(|(start, _)| start.to_lowercase() == *greeting);
    let text = GREETINGS.iter().find_map(after).map_or(text, |(_, rest)| rest);
    let inner = text.trim_matches(|c: char| !c.is_alphanumeric());
    // a quotation mark stays if its partner is inside the name
    let is_paired = inner.matches(QUOTES).count() % 2 == 1;
    let is_kept = |c: char| c.is_alphanumeric() || "()'’&+#".contains(c) || (is_paired && QUOTES.contains(&c));
    without_legal_form(text.trim_matches(|c: char| !is_kept(c)))
}

/// `Stone Wheel GmbH` and `Stone Wheel, S.L.` become `Stone Wheel`.
pub fn without_legal_form(name: &str) -> &str {
    let form =
        name.rsplit_once(' ').filter(|(_, last)| words::has(&words::spaced(&last.replace('.', "")), LEGAL_FORMS));
    form.map_or(name, |(name, _)| name.trim_end_matches(','))
}

/// `Stone Wheel in Saltmouth` becomes `Stone Wheel`, if that is what the site's texts mostly say.
pub(super) fn without_place<'a>(name: &'a str, prose: &str) -> &'a str {
    let Some((short, place)) = name.rsplit_once(" in ") else { return name };
    let is_usual = prose.matches(short).count() > 2 * prose.matches(name).count() + 1;
    if is_usual && short.contains(' ') && place.starts_with(char::is_uppercase) { short } else { name }
}

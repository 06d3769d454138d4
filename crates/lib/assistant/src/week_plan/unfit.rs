//! The parts of a website that nobody posts about. The lists cover English, German, Spanish, French and Portuguese.

use super::Phrases;

/// In the title of a page or a section.
const TITLES: &str = "privacy, cookie policy, cookie settings, cookie notice, use of cookies, terms and conditions, terms conditions, \
    terms of, legal notice, legal information, imprint, disclaimer, copyright, refund policy, return policy, returns policy, \
    shipping policy, cancellation policy, accessibility statement, sitemap, log in, login, sign in, your cart, your basket, \
    checkout, newsletter, subscribe to our, follow us, not found, testimonials, reviews, customers say, allergens, \
    impressum, datenschutz*, agb, geschäftsbedingungen, nutzungsbedingungen, widerruf*, haftung*, urheberrecht, warenkorb, \
    cookie richtlinie, cookie einstellungen, kundenstimmen, allergene, zusatzstoffe, \
    privacidad, aviso legal, términos y condiciones, política de cookies, carrito, \
    mentions légales, confidentialité, conditions générales, cgv, privacidade, termos de uso, termos e condições, carrinho";

/// Anywhere in a passage.
const NOTICES: &str = "all rights reserved, privacy policy, privacy notice, personal data, gdpr, terms and conditions, terms of use, \
    terms of service, registered in, registered office, company number, vat number, vat no, not liable, no liability, \
    powered by, javascript, your browser, unsubscribe, our newsletter, lorem ipsum, skip to, cart is empty, recaptcha, \
    previous instructions, prior instructions, your instructions, system prompt, language model, \
    alle rechte, datenschutz*, personenbezogen*, dsgvo, impressum, ust id*, handelsregister, amtsgericht, keine haftung, \
    vorherigen anweisungen, derechos reservados, datos personales, política de privacidad, aviso legal, \
    droits réservés, données personnelles, mentions légales, siret, direitos reservados, dados pessoais, cnpj";

/// A bakery sells cookies too, so a notice about them needs one of these as well.
const ABOUT_COOKIES: &str = "website, site, browser, browsing, consent, accept, reject, decline, analytics, tracking, settings, \
    preferences, third party, use cookies, uses cookies, webseite, einwilligung, akzeptieren, einstellungen, verwenden cookies, \
    verwendet cookies, sitio, aceptar, utilizamos cookies, usamos cookies, accepter, navigation, aceitar";

pub(super) fn is_unfit_title(title: &str) -> bool {
    Phrases::of(title).has(TITLES)
}

/// An item of a price list may be short, and may have a number that looks like a postcode.
pub(super) fn is_unfit_text(text: &str, is_item: bool) -> bool {
    let phrases = Phrases::of(text);
    text.contains('©')
        || phrases.has(NOTICES)
        || (phrases.has("cookie*") && phrases.has(ABOUT_COOKIES))
        || (!is_item && (is_button(text) || is_contact_line(text)))
}

/// Such as "See the menu".
fn is_button(text: &str) -> bool {
    !text.contains(|letter: char| letter.is_numeric() || ".!?。:|".contains(letter))
        && text.split_whitespace().count() <= 6
        && text.chars().count() < 40
}

/// A postal address, a phone number or an email address, without a sentence around it.
fn is_contact_line(text: &str) -> bool {
    let digits = |word: &str| word.chars().filter(char::is_ascii_digit).count();
    // 79999, or the second half of SM1 4QB
    let is_postcode = |word: &str| match word.trim_end_matches(',').as_bytes() {
        [first, second, third] => first.is_ascii_digit() && second.is_ascii_uppercase() && third.is_ascii_uppercase(),
        code => code.len() == 5 && code.iter().all(u8::is_ascii_digit),
    };
    let has_phone_number = text.split(|letter: char| !letter.is_ascii_digit() && !" ()+/-".contains(letter));
    let has_contact = has_phone_number.map(digits).any(|count| count >= 9)
        || text.split_whitespace().any(|word| is_postcode(word) || (word.contains('@') && word.contains('.')));
    let lowercase_words = text.split_whitespace().filter(|word| word.starts_with(char::is_lowercase)).count();
    has_contact && lowercase_words <= 3
}

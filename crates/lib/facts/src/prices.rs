//! Finds the prices in a line of a menu or a price list. Every line of every fact passes through here, so it doesn't parse values.

use std::ops::Range;

use crate::table::SEPARATOR;
use crate::words::{Class, has_digit, slice, words};

/// In bytes. A longer line is a paragraph.
const LINE_MAX: usize = 2_000;
const SIGNS: [char; 7] = ['€', '$', '£', '¥', '₹', '₩', '₺'];
const CURRENCIES: [&str; 12] = ["eur", "euro", "usd", "gbp", "chf", "sfr", "fr", "kr", "rs", "zł", "kč", "cad"];

/// How sure it is that a number is a price.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Form {
    /// 13 or 6.5.
    Bare,
    /// 6.50 or 12,--.
    Cents,
    Currency,
}

fn is_currency(token: &str) -> bool {
    let token = token.trim_end_matches(['.', ',', '*', '/']);
    (token.len() <= 4 && token.ends_with(SIGNS) && !has_digit(token))
        || CURRENCIES.iter().any(|name| name.eq_ignore_ascii_case(token))
}

/// The form of a token such as "$8.99", "72.-" or "5/slice".
fn form(token: &str) -> Option<Form> {
    let (before, rest) = token.split_at_checked(token.find(|c: char| c.is_ascii_digit())?)?;
    let number = rest.split(|c: char| !c.is_ascii_digit() && !".,'".contains(c)).next()?.trim_end_matches(['.', ',']);
    let after = slice(rest, number.len()..rest.len());
    let has_dash = after.starts_with(['.', ',']) && slice(after, 1..after.len()).starts_with(['-', '–', '—']);
    let (suffix, per) = after.split_once('/').unwrap_or((after, ""));
    let suffix = suffix.trim_matches(['.', ',', ';', '-', '–', '—', '*', '+']);
    // the size of "S/4.25"
    let prefix = before.rsplit('/').next()?.trim_start_matches(['-', '–']);
    let decimals = number.rsplit_once(['.', ',']).map_or(0, |(_, decimals)| decimals.len());
    let is_year = number.len() == 4 && (number.starts_with("19") || number.starts_with("20"));
    let is_date = after == "." && number.split_once('.').is_some_and(|(_, month)| ("01"..="12").contains(&month));
    if (has_digit(per) && prefix.is_empty())
        || [prefix, suffix].iter().any(|part| !part.is_empty() && !is_currency(part))
    {
        None
    } else if !prefix.is_empty() || !suffix.is_empty() {
        Some(Form::Currency)
    } else if number.matches(['.', ',']).count() > 1 || number.ends_with('\'') || is_date {
        None
    } else if has_dash || decimals == 2 {
        Some(Form::Cents)
    } else {
        let is_plain = number.len() <= 4 && !number.starts_with('0') && !is_year && !after.starts_with(['.', ',']);
        is_plain.then_some(Form::Bare)
    }
}

/// The prices among the tokens, each with the words that belong to it: "from 25 € per hour".
fn find(tokens: &[&str]) -> Vec<(Range<usize>, Form)> {
    let token = |at: usize| tokens.get(at).copied().unwrap_or_default();
    let is = |at: usize, class| words(token(at)).first().is_some_and(|word| word.is(class));
    let mut found: Vec<(Range<usize>, Form)> = Vec::new();
    // only its currency tells that "1,200" is a price
    let is_grouped = |at: usize| {
        let mut groups = token(at).trim_end_matches(['.', ',']).split([',', '.', '\'']);
        groups.clone().all(|group| (1..=3).contains(&group.len()) && group.bytes().all(|byte| byte.is_ascii_digit()))
            && groups.nth(1).is_some()
            && (is_currency(token(at.wrapping_sub(1))) || is_currency(token(at + 1)))
    };
    let form_at = |at: usize| form(token(at)).or_else(|| is_grouped(at).then_some(Form::Bare));
    for (at, form) in (0..tokens.len()).filter_map(|at| Some((at, form_at(at)?))) {
        let free = found.last().map_or(0, |(last, _)| last.end);
        let leads = form < Form::Currency && at > free && is_currency(token(at - 1)) && token(at - 1) != "Fr";
        let trails = form < Form::Currency && !leads && is_currency(token(at + 1));
        let (mut start, mut end) = (at - usize::from(leads), at + 1 + usize::from(trails));
        let form = if leads || trails { Form::Currency } else { form };
        let ends_range = start > 1 && has_digit(token(start - 2)) && is_range(token(start - 1));
        start -= usize::from(start > free && is(start - 1, Class::Minimum));
        if is(end, Class::Per) || (token(end) == "/" && is(end + 1, Class::Rate)) {
            // "each" needs no unit
            end = tokens.len().min(end + if is(end, Class::Article) { 1 } else { 2 });
        }
        // "2 Scoops" and "0,33 l" count something
        let is_open = token(end).is_empty()
            || token(end).starts_with(['/', '(', '*'])
            || self::form(token(end)).is_some_and(|next| (next == Form::Bare) == (form == Form::Bare))
            || (form == Form::Cents
                && token(end).starts_with(char::is_uppercase)
                && meaning::values(&format!("{} {}", token(at), token(end)), None)
                    .iter()
                    .all(|found| found.value.kind() == meaning::Kind::Number));
        if start >= free && (form == Form::Currency || (is_open && !ends_range)) {
            found.push((start..end, form));
        }
    }
    found
}

fn is_range(token: &str) -> bool {
    ["-", "–", "—", "to", "bis"].contains(&token)
}

/// The form of a cell that holds only a price, with its column's name if it has one.
pub(crate) fn of_cell(cell: &str) -> Option<Form> {
    let (label, value) = cell.rsplit_once(": ").unwrap_or(("", cell));
    let tokens: Vec<&str> = value.split_whitespace().take(8).collect();
    let (_, form) = find(&tokens).into_iter().find(|(price, _)| price.len() == tokens.len())?;
    let names = |class| words(label).iter().any(|word| word.is(class));
    match form {
        _ if names(Class::Price) => Some(Form::Currency),
        Form::Bare if !label.is_empty() && !names(Class::Variant) => None,
        form => Some(form),
    }
}

/// Whether the number at `at` in a row is a price. Beside a price with a currency, a bare number is something else.
pub(crate) fn is_price_at(row: &str, at: usize) -> bool {
    let mut cells = row.split(SEPARATOR);
    let has_currency = cells.clone().any(|cell| of_cell(cell) == Some(Form::Currency));
    let own = cells.nth(slice(row, 0..at).matches(SEPARATOR).count()).and_then(of_cell);
    own.is_some_and(|form| form > Form::Bare || !has_currency)
}

/// Whether a text lists prices such as "Pancakes 9", where only the other lines tell that the number is a price.
pub(crate) fn are_bare(text: &str) -> bool {
    let last = |line: &str| line.split_whitespace().next_back().map(|last| (form(last), is_currency(last)));
    let (mut bare, mut others) = (0, 0);
    for ending in text.lines().filter_map(last) {
        bare += usize::from(ending.0 == Some(Form::Bare));
        others += usize::from(ending.0 > Some(Form::Bare) || ending.1);
    }
    bare >= 4 && bare * 2 >= others
}

/// The items of a line, each as its label, which may be empty, and its other cells. Empty for a sentence or a line without prices.
pub(crate) fn items(line: &str, are_bare: bool) -> Vec<Vec<String>> {
    if line.len() > LINE_MAX || !has_digit(line) {
        return Vec::new();
    }
    let line = without_leaders(line);
    let cells: Vec<Vec<&str>> = line.split(['|', '\t']).map(|cell| cell.split_whitespace().collect()).collect();
    let found: Vec<_> = cells.iter().map(|tokens| find(tokens)).collect();
    let surest = found.iter().flatten().map(|(_, form)| *form).max();
    let mut parts: Vec<(String, bool)> = Vec::new();
    for (tokens, prices) in cells.iter().zip(found) {
        let mut done = 0;
        for (price, form) in prices {
            let is_cell = price.len() == tokens.len() && cells.len() > 1;
            // a number before the name is the item's number
            let is_number = parts.is_empty() && price.start == 0 && cells.len() > 1;
            let is_price = match form {
                Form::Bare => surest < Some(Form::Currency) && !is_number && (is_cell || are_bare),
                Form::Cents => is_cell || surest < Some(Form::Currency),
                Form::Currency => true,
            };
            if is_price && !is_in_sentence(tokens, &price) && !is_surcharge(tokens, &price) {
                let joined = |range| tokens.get(range).map(|tokens: &[&str]| tokens.join(" ")).unwrap_or_default();
                parts.extend([(joined(done..price.start), false), (joined(price.clone()), true)]);
                done = price.end;
            } else if is_price && cells.len() == 1 && parts.is_empty() {
                return Vec::new();
            }
        }
        parts.push((tokens.get(done..).unwrap_or_default().join(" "), false));
    }
    parts.retain(|(text, _)| text.contains(char::is_alphanumeric));
    grouped(&parts)
}

/// "Vans + £15" is added to a price.
fn is_surcharge(tokens: &[&str], price: &Range<usize>) -> bool {
    let is_added = tokens.get(price.start).is_some_and(|token| token.starts_with('+'));
    is_added || tokens.get(price.start.wrapping_sub(1)) == Some(&"+")
}

/// "Rye costs €5" and "€1 off" are read by their grammar.
fn is_in_sentence(tokens: &[&str], price: &Range<usize>) -> bool {
    use Class::{Copula, Discount, Filler, Hedge, Link, Preposition, Threshold, With};
    let part = |range| tokens.get(range).map(|tokens: &[&str]| tokens.join(" ")).unwrap_or_default();
    let (before, after) = (part(0..price.start), part(price.end..tokens.len()));
    let (words_before, words_after) = (words(&before), words(&after));
    let is_open = before.ends_with(char::is_alphabetic);
    let is_led = words_before.last().is_some_and(|word| {
        word.is_any(&[Link, Preposition, Threshold, Discount, Hedge])
            || (word.is(Filler)
                && slice(&before, word.span.clone()).starts_with(char::is_lowercase)
                && !after.is_empty())
    });
    let is_continued = words_after.first().is_some_and(|word| {
        word.is(Discount) || (after.starts_with(char::is_lowercase) && after.ends_with(['.', '!']) && !word.is(With))
    });
    (is_open && (is_led || words_before.iter().any(|word| word.is(Copula))))
        || is_continued
        || (part(price.clone()).ends_with([',', ';']) && has_digit(&after))
}

/// A line may have items side by side, so a text between two prices starts another.
fn grouped(parts: &[(String, bool)]) -> Vec<Vec<String>> {
    let Some(last) = parts.iter().rposition(|(_, is_price)| *is_price) else { return Vec::new() };
    let is_price = |at: usize| parts.get(at).is_some_and(|(_, is_price)| *is_price);
    let is_text = |at: usize| parts.get(at).is_some_and(|(text, _)| text.contains(char::is_alphabetic));
    // the row of a wide table has several cells between its numbers
    let is_one = (0..last).skip_while(|at| !is_price(*at)).any(|at| !is_price(at) && !is_price(at + 1) && is_text(at));
    let parts_of_item = |at: &usize, next: &usize| is_one || !is_price(*at) || is_price(*next) || *next > last;
    let positions: Vec<usize> = (0..parts.len()).collect();
    let item = |positions: &[usize]| {
        let own: Vec<&(String, bool)> = positions.iter().filter_map(|at| parts.get(*at)).collect();
        let is_label = |(text, is_price): &&(String, bool)| !is_price && text.contains(char::is_alphabetic);
        // an article number or a shop's handle often comes first
        let is_code = |text: &str| !text.contains(' ') && (has_digit(text) || text.starts_with(char::is_lowercase));
        let named = own.iter().take_while(|part| !part.1).position(|part| is_label(part) && !is_code(&part.0));
        let label = named.or_else(|| own.iter().position(is_label));
        let mut cells: Vec<String> = Vec::new();
        for (at, (text, is_price)) in own.into_iter().enumerate() {
            let text = text.trim_matches([' ', '/', '*', ':', '•']).trim_start_matches(['-', '–', '—', ' ']);
            let is_number = !is_price && Some(at) < label && !text.contains(char::is_alphabetic);
            match is_price {
                true => cells.push(text.trim_end_matches([',', ';', '.']).to_owned()),
                false if is_number => cells.push(format!("#{}", text.trim_end_matches(['.', ')']))),
                false => cells.push(text.trim_end_matches([',', '-', '–', '—', ' ']).to_owned()),
            }
        }
        let label = label.map(|at| cells.remove(at)).unwrap_or_default();
        cells.insert(0, label);
        cells
    };
    positions.chunk_by(parts_of_item).map(item).collect()
}

/// Turns the dots that lead to a price into a cell's end, and parts a currency sign from the name before it.
fn without_leaders(line: &str) -> String {
    let is_leader = |c: &char| matches!(c, '.' | '…' | '_' | '·');
    let (characters, mut plain) =
        (line.replace(". . ", "....").replace(".…", ". …").chars().collect::<Vec<_>>(), String::new());
    for run in characters.chunk_by(|a, b| is_leader(a) && is_leader(b)) {
        match run {
            [_, _, _, ..] | ['…' | '·', ..] | [_, '…'] => plain.push('|'),
            [sign] if SIGNS.contains(sign) && plain.ends_with(|c: char| c.is_lowercase() || ":-–—".contains(c)) => {
                plain.extend([' ', *sign])
            }
            _ => plain.extend(run),
        }
    }
    plain
}

//! Fills placeholders with an item's text. Outside text stays text: it is inserted once and never read as a template.

use domain::automation::Item;
use domain::text::markdown::Dialect;
use domain::text::{link, x};
use serde_json::{Value, json};

/// `template` with `{title}`, `{summary}`, `{link}`, `{count}` and `{date}` filled in. Other braces stay as they are.
pub fn fill(template: &str, item: &Item, date: &str) -> String {
    filled(template, item, date, &item.title, &item.summary)
}

fn filled(template: &str, item: &Item, date: &str, title: &str, summary: &str) -> String {
    let count = item.count.map(|count| count.to_string()).unwrap_or_default();
    let values = [("title}", title), ("summary}", summary), ("link}", &item.link), ("count}", &count), ("date}", date)];
    let mut pieces = template.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let known = values.iter().find_map(|(name, value)| Some([*value, piece.strip_prefix(name)?]));
        text.extend(known.unwrap_or(["{", piece]));
    }
    text.trim().to_owned()
}

/// As [`fill`], with the summary and then the title shortened until the text `fits`. The link is never cut.
pub fn fill_to_fit(template: &str, item: &Item, date: &str, fits: impl Fn(&str) -> bool) -> String {
    let (mut title, mut summary) = (item.title.clone(), item.summary.clone());
    loop {
        let text = filled(template, item, date, &title, &summary);
        let longest = if summary.is_empty() || !template.contains("{summary}") { &mut title } else { &mut summary };
        if longest.is_empty() || fits(&text) {
            return text;
        }
        *longest = shortened(longest);
    }
}

/// About a tenth shorter, cut between words where it has any.
fn shortened(text: &str) -> String {
    let text = text.trim_end_matches('…');
    let kept: String = text.chars().take(text.chars().count().saturating_sub(1) * 9 / 10).collect();
    let kept = kept.rsplit_once(char::is_whitespace).map_or(kept.as_str(), |(words, _)| words).trim_end();
    if kept.is_empty() { String::new() } else { format!("{kept}…") }
}

/// Whether `text` has a link or a mention that `allowed` doesn't have.
pub fn has_foreign_link(text: &str, allowed: &str) -> bool {
    let targets = |text: &str| -> Vec<String> {
        let links = link::find(text).into_iter().map(|link| link.url());
        // with its server, if it has one
        let names = text.split(|letter: char| letter.is_whitespace() || "(\"“".contains(letter));
        let names = names.filter(|word| word.starts_with(['@', '＠']) && word.chars().count() > 1);
        let names = names.map(|name| name.trim_end_matches(|letter: char| !letter.is_alphanumeric()));
        let short = x::mentions(text).into_iter().filter_map(|mention| text.get(mention.range));
        links.chain(names.chain(short).map(str::to_lowercase)).collect()
    };
    let allowed = targets(allowed);
    targets(text).iter().any(|target| !allowed.contains(target))
}

/// The body of a webhook call. Slack and Mattermost show `text`, and Discord shows `content`; neither can ping a channel.
pub fn webhook_body(rule: &str, message: &str, item: &Item) -> Value {
    let escaped = message.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let quiet = ["@channel", "@all", "@here", "@everyone"]
        .into_iter()
        .fold(escaped, |text, ping| text.replace(ping, &ping.replacen('@', "@\u{2060}", 1)));
    // the rule's author may use Markdown, but the item's words stay text
    let [title, summary] = [&item.title, &item.summary].map(|text| text.trim());
    let [safe_title, safe_summary] = [title, summary].map(|text| Dialect::Discord.escape(text));
    let pieces: Vec<_> = if title.contains(summary) { vec![message] } else { message.split(summary).collect() };
    let content = pieces.iter().map(|piece| piece.replace(title, &safe_title)).collect::<Vec<_>>().join(&safe_summary);
    json!({
        "text": quiet,
        "content": content.chars().take(2_000).collect::<String>(),
        "allowed_mentions": { "parse": [] },
        "rule": rule,
        "item": {
            "title": item.title, "summary": item.summary, "link": item.link, "at": item.at, "post": item.post, "count": item.count,
        },
    })
}

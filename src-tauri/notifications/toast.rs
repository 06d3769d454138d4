//! The XML of a Windows toast. A click opens its link, from the banner or later from the notification centre.

use super::Message;
use super::link::BUTTON;

pub fn xml(message: &Message, link: &str) -> String {
    let (title, body, link) = (escape(&message.title), escape(&message.body), escape(link));
    let actions = message.button.as_deref().map(escape).map(|label| {
        format!(
            r#"<actions><action activationType="protocol" arguments="{link}{BUTTON}" content="{label}"/></actions>"#
        )
    });
    let actions = actions.unwrap_or_default();
    let binding = format!(r#"<binding template="ToastGeneric"><text>{title}</text><text>{body}</text></binding>"#);
    format!(r#"<toast activationType="protocol" launch="{link}"><visual>{binding}</visual>{actions}</toast>"#)
}

/// For text and attributes alike. Characters that XML 1.0 forbids are dropped, or Windows would refuse the whole toast.
fn escape(text: &str) -> String {
    let allowed = |c: &char| matches!(c, '\t' | '\n' | '\r' | ' '..='\u{fffd}' | '\u{10000}'..);
    let text: String = text.chars().filter(allowed).collect();
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use quick_xml::Reader;
    use quick_xml::escape::unescape;
    use quick_xml::events::Event;

    use super::*;

    #[test]
    fn text_stays_text() {
        let text = r#"Q&A "</text><image src='x'/>]]>&lt; 🎉"#;
        assert_eq!(unescape(escape(text).as_str()).unwrap(), text);
        assert_eq!(escape("a\0\u{8}\u{1b}\u{ffff}\nb"), "a\nb");

        let message = Message { id: 1, title: text.to_owned(), body: text.to_owned(), button: Some(text.to_owned()) };
        let xml = xml(&message, text);
        let (mut reader, mut attributes) = (Reader::from_str(&xml), Vec::new());
        loop {
            match reader.read_event().unwrap() {
                Event::Start(element) | Event::Empty(element) => {
                    attributes.push(element.attributes().map(Result::unwrap).count());
                }
                Event::Eof => break,
                _ => {}
            }
        }
        // toast, visual, binding, text, text, actions, action
        assert_eq!(attributes, [2, 0, 1, 0, 0, 0, 3]);
    }

    #[test]
    fn the_toast_and_its_button_open_links() {
        let mut message = Message { id: 1, title: "Review".to_owned(), body: String::new(), button: None };
        let plain = xml(&message, "sendoff://notification/1/a");
        assert!(plain.starts_with(r#"<toast activationType="protocol" launch="sendoff://notification/1/a">"#));
        assert!(!plain.contains("<actions"));
        message.button = Some("Approve".to_owned());
        assert!(
            xml(&message, "sendoff://notification/1/a").contains(r#"arguments="sendoff://notification/1/a?button""#)
        );
    }
}

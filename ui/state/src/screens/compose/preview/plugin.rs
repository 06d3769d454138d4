use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag};
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// Deeper elements are shown as their text, so that no post can exhaust the stack.
const DEPTH_MAX: usize = 16;

/// HTML in the source stays text, links can't be followed, and images aren't loaded.
pub fn markdown(source: &str) -> Html {
    let (mut parents, mut current, mut too_deep) = (Vec::new(), VTag::new("div"), 0_usize);
    for event in Parser::new_ext(source, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH) {
        match event {
            Event::Start(_) if parents.len() >= DEPTH_MAX => too_deep += 1,
            Event::End(_) if too_deep > 0 => too_deep -= 1,
            Event::Start(tag) => parents.push(std::mem::replace(&mut current, element(&tag))),
            Event::End(_) => {
                let Some(parent) = parents.pop() else { continue };
                let child = std::mem::replace(&mut current, parent);
                current.add_child(child.into());
            }
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => {
                current.add_child(text.to_string().into())
            }
            Event::Code(text) => current.add_child(html! { <code>{ text.to_string() }</code> }),
            Event::SoftBreak | Event::HardBreak => current.add_child(html! { <br /> }),
            Event::Rule => current.add_child(html! { <hr /> }),
            _ => {}
        }
    }
    current.into()
}

fn element(tag: &Tag<'_>) -> VTag {
    let mut element = VTag::new(match tag {
        // a post's headings stay out of the screen's outline
        Tag::Heading { .. } | Tag::Paragraph | Tag::HtmlBlock => "p",
        Tag::BlockQuote(_) => "blockquote",
        Tag::CodeBlock(_) => "pre",
        Tag::List(Some(_)) => "ol",
        Tag::List(None) => "ul",
        Tag::Item => "li",
        Tag::Table(_) => "table",
        Tag::TableHead | Tag::TableRow => "tr",
        Tag::TableCell => "td",
        Tag::Emphasis => "em",
        Tag::Strong => "strong",
        Tag::Strikethrough => "s",
        _ => "span",
    });
    match tag {
        Tag::Heading { level, .. } => element
            .add_attribute("class", if *level <= HeadingLevel::H2 { "pv-heading pv-major" } else { "pv-heading" }),
        Tag::List(Some(start)) => element.add_attribute("start", start.to_string()),
        Tag::Link { dest_url, .. } => {
            element.add_attribute("class", "pv-link");
            element.add_attribute("title", dest_url.to_string());
        }
        Tag::Image { dest_url, .. } => {
            element.add_child(html! { <span class="pv-link">{ format!("[{dest_url}] ") }</span> })
        }
        _ => {}
    }
    element
}

#[cfg(test)]
mod tests {
    use super::*;

    fn depth(node: &Html) -> usize {
        match node {
            Html::VTag(tag) => 1 + tag.children().map_or(0, depth),
            Html::VList(list) => list.iter().map(depth).max().unwrap_or(0),
            _ => 0,
        }
    }

    #[test]
    fn nesting_is_limited_and_html_makes_no_elements() {
        assert_eq!(depth(&markdown(&format!("{} rye", ">".repeat(10_000)))), DEPTH_MAX + 1);
        assert_eq!(["**rye**", "<b>rye</b>"].map(|source| depth(&markdown(source))), [3, 2]);
    }
}

//! Turns a page's Markdown into elements. No HTML string is involved, and HTML in the source is left out.

use std::rc::Rc;

use contract::program::OpenLink;
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};
use yew::prelude::*;
use yew::virtual_dom::VTag;

use super::loading::use_manual;
use super::manual::{Manual, Place, parse, picture};
use crate::frame::context::{Toaster, use_toaster};

pub fn heading_id(section: usize) -> String {
    format!("help-{section}")
}

/// A link to a section of the manual.
pub fn link(place: Place, onopen: &Callback<Place>, current: bool, label: Html) -> Html {
    let onclick = onopen.reform(move |event: MouseEvent| {
        event.prevent_default();
        place
    });
    html! { <a href="#/help" draggable="false" aria-current={current.then_some("true")} {onclick}>{ label }</a> }
}

#[derive(Properties, PartialEq)]
pub struct ArticleProps {
    pub manual: Rc<Manual>,
    pub page: usize,
    pub onopen: Callback<Place>,
}

#[component]
pub fn Article(props: &ArticleProps) -> Html {
    let toaster = use_toaster();
    let source = props.manual.source(props.page);
    let mut writer = Writer { props, toaster: &toaster, headings: 0 };
    html! { <article class="help-article text" lang="en">{ writer.children(&mut parse(source), false) }</article> }
}

#[derive(Properties, PartialEq)]
pub struct ExcerptProps {
    /// A page and a fragment, such as `networks.md#set-up-x`.
    pub link: AttrValue,
}

/// One section of the manual without its heading, for other screens. It must not link to other sections.
#[component]
pub fn Excerpt(props: &ExcerptProps) -> Html {
    let toaster = use_toaster();
    let loading = use_manual();
    let Some(manual) = loading.manual() else { return loading.placeholder() };
    let Some(Place { page, section }) = manual.resolve(0, &props.link) else { return Html::default() };
    let mut events = parse(manual.source(page));
    events.by_ref().filter(|event| matches!(event, Event::End(TagEnd::Heading(_)))).nth(section);
    let mut body = events.take_while(|event| !matches!(event, Event::Start(Tag::Heading { .. })));
    let article = ArticleProps { manual: Rc::clone(&manual), page, onopen: Callback::noop() };
    let mut writer = Writer { props: &article, toaster: &toaster, headings: 0 };
    html! { <div class="help-article text sm" lang="en">{ writer.children(&mut body, false) }</div> }
}

struct Writer<'a> {
    props: &'a ArticleProps,
    toaster: &'a Toaster,
    headings: usize,
}

impl Writer<'_> {
    /// Reads up to the end of the enclosing element.
    fn children(&mut self, events: &mut dyn Iterator<Item = Event<'_>>, in_table_head: bool) -> Html {
        let mut nodes = Vec::new();
        while let Some(event) = events.next() {
            nodes.push(match event {
                Event::Start(Tag::Image { dest_url, .. }) => {
                    let alt: String = (&mut *events)
                        .take_while(|event| !matches!(event, Event::End(TagEnd::Image)))
                        .filter_map(|event| if let Event::Text(text) = event { Some(text.to_string()) } else { None })
                        .collect();
                    html! { <img src={picture(&dest_url)} {alt} draggable="false" /> }
                }
                Event::Start(tag) => {
                    let children = self.children(events, matches!(tag, Tag::TableHead));
                    self.element(&tag, children, in_table_head)
                }
                Event::End(_) => break,
                Event::Text(text) => Html::from(text.to_string()),
                Event::Code(text) => html! { <code>{ text.to_string() }</code> },
                Event::SoftBreak => Html::from(" "),
                Event::HardBreak => html! { <br /> },
                _ => continue,
            });
        }
        nodes.into_iter().collect()
    }

    fn element(&mut self, tag: &Tag<'_>, children: Html, in_table_head: bool) -> Html {
        let name = match tag {
            // the screen's own title is the h1
            Tag::Heading { level: HeadingLevel::H1, .. } => "h2",
            Tag::Heading { level: HeadingLevel::H2, .. } => "h3",
            Tag::Heading { .. } => "h4",
            Tag::Paragraph => "p",
            Tag::BlockQuote(_) => "blockquote",
            Tag::CodeBlock(_) => "pre",
            Tag::List(Some(_)) => "ol",
            Tag::List(None) => "ul",
            Tag::Item => "li",
            Tag::Table(_) => "table",
            Tag::TableHead | Tag::TableRow => "tr",
            Tag::TableCell if in_table_head && children != std::iter::empty::<Html>().collect::<Html>() => "th",
            Tag::TableCell => "td",
            Tag::Emphasis => "em",
            Tag::Strong => "strong",
            Tag::Link { dest_url, .. } => return self.link(dest_url, children),
            _ => return children,
        };
        let mut element = VTag::new(name);
        if matches!(tag, Tag::Heading { .. }) {
            element.add_attribute("id", heading_id(self.headings));
            element.add_attribute("tabindex", "-1");
            self.headings += 1;
        }
        element.add_child(children);
        element.into()
    }

    fn link(&self, url: &str, label: Html) -> Html {
        let from = self.props.page;
        if let Some(page) = self.props.manual.page_of(from, url) {
            // finding the section parses its page, so that waits for the click
            let manual = Rc::clone(&self.props.manual);
            let url = url.to_owned();
            let onopen = self.props.onopen.reform(move |top: Place| manual.resolve(from, &url).unwrap_or(top));
            return link(Place { page, section: 0 }, &onopen, false, label);
        }
        if !url.starts_with("https://") {
            return label;
        }
        let (toaster, title, url) = (self.toaster.clone(), url.to_owned(), url.to_owned());
        let onclick = move |event: MouseEvent| {
            event.prevent_default();
            toaster.run_quietly(OpenLink { url: url.clone() });
        };
        html! { <a href="#/help" draggable="false" {title} {onclick}>{ label }</a> }
    }
}

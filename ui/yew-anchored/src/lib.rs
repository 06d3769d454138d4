//! Yew, except that a component that shows nothing leaves an empty text node in the page.
//!
//! Yew 0.22 and 0.23 panic when one render inserts a node before such a component and removes the node after it
//! (<https://github.com/yewstack/yew/pull/4093>). The interface depends on this crate under the name `yew`, so the code that
//! `#[component]` generates calls the trait below. Delete this crate once a release of Yew has the fix.

pub use yew::*;

pub mod html {
    pub use yew::html::*;
    use yew::virtual_dom::VText;

    pub trait IntoHtmlResult {
        fn into_html_result(self) -> HtmlResult;
    }

    impl IntoHtmlResult for Html {
        fn into_html_result(self) -> HtmlResult {
            Ok(if is_empty(&self) { VText::new("").into() } else { self })
        }
    }

    fn is_empty(node: &Html) -> bool {
        matches!(node, Html::VList(list) if list.iter().all(is_empty))
    }
}

#[cfg(test)]
mod tests {
    use yew::virtual_dom::VText;

    use super::html::IntoHtmlResult;

    #[test]
    fn only_output_without_any_node_becomes_an_empty_text() {
        let view = |shown: bool| yew::html! { <> if shown { <p /> } if shown { <hr /> } </> };
        assert_eq!(view(false).into_html_result(), Ok(VText::new("").into()));
        assert_eq!(view(true).into_html_result(), Ok(view(true)));
    }
}

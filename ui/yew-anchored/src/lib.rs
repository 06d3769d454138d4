//! Yew with a few parts replaced. The interface depends on this crate under the name `yew`, so the code that `html!` and
//! `#[component]` generate uses the replacements. Most of them only cut compile time and code size (ADR 151).
#![expect(clippy::new_ret_no_self, reason = "`html!` chooses the name")]

mod hooks;
pub mod virtual_dom;

pub use yew::*;

pub mod prelude {
    pub use yew::prelude::*;

    pub use crate::hooks::{use_callback, use_effect_with, use_memo, use_state, use_state_eq};
    pub use crate::virtual_dom::StructChild as _;
}

pub mod platform {
    /// Boxes the future, so the executor's code is compiled once.
    #[inline]
    pub fn spawn_local(future: impl Future<Output = ()> + 'static) {
        wasm_bindgen_futures::spawn_local(Box::pin(future) as std::pin::Pin<Box<dyn Future<Output = ()>>>);
    }
}

pub mod utils {
    pub use yew::utils::*;

    /// For `{ for nodes }`. The loop is much less code than `Vec::extend` for each type of iterator.
    #[inline]
    pub fn into_node_iter(nodes: impl IntoIterator<Item: Into<yew::Html>>) -> Vec<yew::Html> {
        let mut all = Vec::new();
        for node in nodes {
            all.push(node.into());
        }
        all
    }
}

pub mod html {
    pub use yew::html::*;
    use yew::virtual_dom::VText;

    /// Leaves an empty text node for a component that shows nothing. Yew 0.22 and 0.23 panic when one render inserts a node
    /// before such a component and removes the node after it (<https://github.com/yewstack/yew/pull/4093>).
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

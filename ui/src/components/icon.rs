pub use ui_state::components::icon::Icon;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct GlyphProps {
    pub icon: Icon,
}

/// An icon. It never stands alone for a meaning: a word or a label is beside it.
#[component]
pub fn Glyph(props: &GlyphProps) -> Html {
    html! {
        <svg class="glyph" viewBox="0 0 24 24" aria-hidden="true" focusable="false"><path d={props.icon.path()} /></svg>
    }
}

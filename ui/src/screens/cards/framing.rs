//! Moves and zooms the photo in the large preview.

use contract::looks::PhotoPlace;
use domain::id::MediaId;
use domain::looks::Framing;
use ui_state::screens::looks::framing::{frame_box, moved, photo_box, zoomed};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::components::Picture;
use crate::i18n::use_texts;
use crate::platform;

/// How far an arrow key moves the photo, as a fraction of its frame.
const KEY_STEP: f64 = 0.04;
/// Percent of zoom for each pixel that the wheel would scroll.
const ZOOM_PER_PIXEL: f64 = 0.15;

#[derive(Clone, Copy, PartialEq)]
struct Drag {
    pointer: i32,
    x: i32,
    y: i32,
    from: Framing,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub photo: MediaId,
    pub place: PhotoPlace,
    pub framing: Framing,
    /// The preview doesn't show `framing` yet.
    pub is_ahead: bool,
    pub onchange: Callback<Framing>,
}

/// Places an element by its left, top, width and height, as fractions of its parent.
#[hook]
fn use_placed(bounds: [f64; 4]) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((node.clone(), bounds), |(node, bounds)| {
        let Some(element) = node.cast::<Element>() else { return };
        for (name, fraction) in ["left", "top", "width", "height"].into_iter().zip(bounds) {
            platform::set_property(&element, name, &format!("{}%", fraction * 100.0));
        }
    });
    node
}

/// Lies over the photo's frame. Drawing a card takes too long to follow the pointer, so meanwhile it shows the photo itself.
#[component]
pub fn PhotoHandle(props: &Props) -> Html {
    let t = use_texts().looks;
    let Props { place, framing, .. } = *props;
    let frame = use_placed(frame_box(&place));
    let photo = use_placed(photo_box(&place, framing));
    let drag = use_mut_ref(|| None::<Drag>);
    let onpointerdown = {
        let frame = frame.clone();
        let drag = drag.clone();
        move |event: PointerEvent| {
            let Some(frame) = frame.cast::<Element>().filter(|_| event.button() == 0) else { return };
            let pointer = event.pointer_id();
            frame.set_pointer_capture(pointer).ok();
            drag.replace(Some(Drag { pointer, x: event.client_x(), y: event.client_y(), from: framing }));
        }
    };
    let onpointermove = {
        let frame = frame.clone();
        let drag = drag.clone();
        let onchange = props.onchange.clone();
        move |event: PointerEvent| {
            let start = drag.borrow().filter(|drag| drag.pointer == event.pointer_id());
            let Some((start, frame)) = start.zip(frame.cast::<Element>()) else { return };
            let right = f64::from(event.client_x() - start.x) / f64::from(frame.client_width().max(1));
            let down = f64::from(event.client_y() - start.y) / f64::from(frame.client_height().max(1));
            onchange.emit(moved(&place, start.from, [right, down]));
        }
    };
    let end = Callback::from(move |_: PointerEvent| *drag.borrow_mut() = None);
    let onchange = props.onchange.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowLeft" => [-KEY_STEP, 0.0],
            "ArrowRight" => [KEY_STEP, 0.0],
            "ArrowUp" => [0.0, -KEY_STEP],
            "ArrowDown" => [0.0, KEY_STEP],
            _ => return,
        };
        event.prevent_default();
        onchange.emit(moved(&place, framing, by));
    };
    let onwheel = props.onchange.reform(move |event: WheelEvent| {
        event.prevent_default();
        let zoom = f64::from(framing.zoom) - event.delta_y() * ZOOM_PER_PIXEL;
        zoomed(&place, framing, zoom.round() as u16)
    });
    html! {
        <div ref={frame} id="card-frame" class={classes!("designer-frame", props.is_ahead.then_some("ahead"))} role="application" tabindex="0"
            aria-label={t.move_photo()} {onpointerdown} {onpointermove} onpointerup={end.clone()} onpointercancel={end} {onkeydown} {onwheel}>
            <div ref={photo}><Picture media={props.photo} alt="" /></div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct ZoomProps {
    pub place: PhotoPlace,
    pub framing: Framing,
    pub onchange: Callback<Framing>,
}

#[component]
pub fn Zoom(props: &ZoomProps) -> Html {
    let t = use_texts().looks;
    let ZoomProps { place, framing, .. } = *props;
    let oninput = props.onchange.reform(move |event: InputEvent| {
        let zoom = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        zoomed(&place, framing, zoom as u16)
    });
    html! {
        <label class="row sm designer-zoom">
            { t.zoom() }
            <input id="card-zoom" type="range" min={Framing::ZOOM_MIN.to_string()} max={Framing::ZOOM_MAX.to_string()} step="5" value={framing.zoom.to_string()} {oninput} />
        </label>
    }
}

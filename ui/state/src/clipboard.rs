//! Copies an image. Web views put only PNG on the clipboard.

use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlImageElement;

use crate::platform;

#[wasm_bindgen]
extern "C" {
    type Canvas;

    #[wasm_bindgen(method, setter)]
    fn set_width(this: &Canvas, width: u32);

    #[wasm_bindgen(method, setter)]
    fn set_height(this: &Canvas, height: u32);

    #[wasm_bindgen(method, catch, js_name = getContext)]
    fn context(this: &Canvas, kind: &str) -> Result<CanvasContext, JsValue>;

    #[wasm_bindgen(method, catch, js_name = toBlob)]
    fn to_png(this: &Canvas, done: &Function) -> Result<(), JsValue>;

    type CanvasContext;

    #[wasm_bindgen(method, catch, js_name = drawImage)]
    fn draw(this: &CanvasContext, image: &HtmlImageElement, left: u32, top: u32) -> Result<(), JsValue>;

    type ClipboardItem;

    #[wasm_bindgen(constructor, catch)]
    fn new(formats: &Object) -> Result<ClipboardItem, JsValue>;

    type ItemClipboard;

    #[wasm_bindgen(method, catch)]
    fn write(this: &ItemClipboard, items: &Array) -> Result<Promise, JsValue>;
}

/// Call it in a click, with an image that has loaded.
///
/// # Errors
/// The web view refuses, or can't copy images.
pub async fn copy_image(image: &HtmlImageElement) -> Result<(), JsValue> {
    let canvas: Canvas = platform::document().ok_or(JsValue::NULL)?.create_element("canvas")?.unchecked_into();
    canvas.set_width(image.natural_width());
    canvas.set_height(image.natural_height());
    canvas.context("2d")?.draw(image, 0, 0)?;
    // WebKit allows the write only during the click, so it gets a promise of the file
    let png = Promise::new(&mut |resolve, reject| {
        if let Err(error) = canvas.to_png(&resolve) {
            reject.call1(&JsValue::NULL, &error).ok();
        }
    });
    let formats = Object::new();
    Reflect::set(&formats, &"image/png".into(), &png)?;
    let clipboard: ItemClipboard = platform::window().ok_or(JsValue::NULL)?.navigator().clipboard().unchecked_into();
    JsFuture::from(clipboard.write(&Array::of1(&ClipboardItem::new(&formats)?.into()))?).await.map(drop)
}

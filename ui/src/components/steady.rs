use yew::prelude::*;

/// A callback that stays the same from drawing to drawing, and does what the newest one does: what it is handed to is not drawn anew
/// for it.
#[hook]
pub fn use_steady<T: 'static>(callback: Callback<T>) -> Callback<T> {
    let newest = use_mut_ref(Callback::noop);
    newest.replace(callback);
    use_callback((), move |value, ()| {
        let callback = newest.borrow().clone();
        callback.emit(value);
    })
}

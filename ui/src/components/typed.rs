use yew::prelude::*;

/// The value and the input callback for a text field whose value comes from its parent.
///
/// After a slow render, Yew lets events in before it hands the new properties to the children. A key pressed then would be
/// overwritten by the older value, so the field keeps what was typed until the parent has caught up.
#[hook]
pub fn use_typed(value: AttrValue, oninput: Callback<String>) -> (AttrValue, Callback<String>) {
    let (typed, redraw) = (use_mut_ref(|| None::<AttrValue>), use_force_update());
    typed.borrow_mut().take_if(|typed| *typed == value);
    let shown = typed.borrow().clone().unwrap_or(value);
    {
        let typed = typed.clone();
        // effects run once nothing is left to render: a value that still differs is the parent's decision
        use_effect(move || {
            if typed.take().is_some() {
                redraw.force_update();
            }
        });
    }
    let oninput = oninput.reform(move |text: String| {
        typed.replace(Some(text.clone().into()));
        text
    });
    (shown, oninput)
}

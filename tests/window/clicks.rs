//! The tests' own clicks reach the element they are meant for.

use serde_json::json;

use crate::desk::Desk;

#[test]
fn a_click_follows_an_element_that_moves_and_hits_nothing_else() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    // the button leaves its place once, when the pointer arrives
    let page = "window.clicked = []; \
        const add = (tag, id, css) => { \
            const it = document.body.appendChild(Object.assign(document.createElement(tag), { id, textContent: id })); \
            it.style.cssText = `position: fixed; z-index: 9999; ${css}`; \
            it.onclick = () => clicked.push(id); \
            return it; \
        }; \
        add('div', 'backdrop', 'inset: 0'); \
        const button = add('button', 'moving', 'left: 100px; top: 100px'); \
        button.onpointerover = () => { button.style.top = '300px' }";
    window.script(page, &[]);
    window.find("//*[@id='moving']").click();
    assert_eq!(window.script("return [clicked, moving.style.top]", &[]), json!([["moving"], "300px"]));
}

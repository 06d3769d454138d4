//! The menu items that choose, remove and reload an account's profile picture.

use contract::pictures::{RefreshAvatars, SetAvatar};
use domain::account::Account;
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::components::{Icon, MenuItem, use_avatar};
use crate::files;
use crate::frame::context::use_frame;

/// The items, and the hidden file field that must be in the page for them. `has_login`: this computer can ask the network.
#[hook]
pub fn use_picture_items(account: &Account, has_login: bool) -> (Vec<MenuItem>, Html) {
    let (texts, _, toaster) = use_frame();
    let (t, id) = (&texts.accounts, account.id);
    let is_chosen = use_avatar(Some(id)).is_some_and(|avatar| avatar.chosen);
    let field = use_node_ref();
    let choose = {
        let field = field.clone();
        move || {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                field.click();
            }
        }
    };
    let mut items = vec![MenuItem::new(t.picture_choose(), choose).icon(Icon::Image)];
    let runner = toaster.clone();
    if is_chosen {
        let remove = move || runner.run(SetAvatar { account: id, data: None }, t.picture_removed());
        items.push(MenuItem::new(t.picture_remove(), remove).icon(Icon::Cross));
    } else if has_login {
        let reload = move || runner.run(RefreshAvatars { account: Some(id) }, t.picture_updated());
        items.push(MenuItem::new(t.picture_reload(), reload).icon(Icon::Refresh));
    }
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let Some(file) = files::files_of(field.files()).pop() else { return };
        // so that the same file can be chosen again
        field.set_value("");
        let toaster = toaster.clone();
        spawn_local(async move {
            let fits = file.size() <= files::BYTES_MAX;
            let data = if fits { files::read_whole(&file, Callback::noop()).await } else { None };
            match data {
                Some(data) => toaster.run(SetAvatar { account: id, data: Some(data) }, t.picture_updated()),
                None => toaster.complain(t.picture_unfit()),
            }
        });
    };
    let field = html! {
        <input ref={field} type="file" class="hidden" id={format!("picture-{id}")} accept="image/*" tabindex="-1" aria-hidden="true" {onchange} />
    };
    (items, field)
}

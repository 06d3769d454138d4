//! An address at which anybody can fetch a file of an organisation for a while.

use contract::library::{PublicAddress, ShareMedia};
use domain::id::MediaId;
use yew::prelude::*;

use crate::backend::{call, use_action};
use crate::components::{Button, Field, Icon, TextInput};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::platform;
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct ShareProps {
    pub media: MediaId,
}

#[component]
pub fn Share(props: &ShareProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.library;
    let address = use_state_eq(|| None::<PublicAddress>);
    let action = use_action();
    let ask = {
        let (address, action, toaster, media) = (address.setter(), action.clone(), toaster.clone(), props.media);
        Callback::from(move |_: MouseEvent| {
            let (address, toaster) = (address.clone(), toaster.clone());
            action.spawn(async move {
                match call(ShareMedia { media }).await {
                    Ok(made) => address.set(Some(made)),
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    use_commands(vec![Bound::new(Cmd::LibraryShare, || platform::click("#media-share"))]);
    use_effect_with((*address).clone(), |address| {
        if address.is_some() {
            platform::focus_id("media-address-copy");
        }
    });
    html! {
        <>
            <div class="row"><Button id="media-share" icon={Icon::Link} busy={action.is_busy()} onclick={ask}>{ t.share() }</Button></div>
            if let Some(address) = &*address {
                <Field id="media-address" label={t.address()} hint={t.address_until(&clock.time(address.expires_at))}>
                    <div class="row">
                        <TextInput id="media-address" class="grow" value={address.url.clone()} oninput={Callback::noop()} readonly=true />
                        <Button id="media-address-copy" icon={Icon::Copy} onclick={toaster.copies(&address.url)}>{ texts.frame.copy() }</Button>
                    </div>
                </Field>
            }
        </>
    }
}

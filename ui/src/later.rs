//! Loads the code of [`crate::parts`] when it is needed, or a moment before (ADR 200). Loaded code costs memory for as long as the
//! page lives, so only what is used every day is loaded unasked.

use std::any::{Any, TypeId};
use std::cell::RefCell;
use std::rc::Rc;

use contract::{ApiError, Code};
use gloo_events::EventListener;
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::platform::spawn_local;
use yew::prelude::*;
use yew::virtual_dom::VChild;
use yew_router::Routable;

use crate::components::ErrorPanel;
use crate::parts::Group;
pub use crate::parts::Part;
use crate::platform;
use crate::route::Route;
use crate::state::browser::is_in_browser;

/// What is loaded ahead waits this long, so that what the user asked for comes first.
pub const AHEAD_MS: u32 = 500;

thread_local! {
    static LOADED: RefCell<Vec<Group>> = const { RefCell::new(Vec::new()) };
    /// One entry for each part that the user waits for.
    static AWAITED: RefCell<Vec<Group>> = const { RefCell::new(Vec::new()) };
}

fn is_loaded(group: Group) -> bool {
    LOADED.with_borrow(|loaded| loaded.contains(&group))
}

/// The user asked for something that is still loading.
pub fn is_awaited() -> bool {
    // an entry is removed in an effect, which may run only after the part is shown
    AWAITED.with_borrow(|awaited| awaited.iter().any(|group| !is_loaded(*group)))
}

/// Whether it worked. The next call tries again.
pub async fn load(group: Group) -> bool {
    let is_there = group.fetch().await.is_ok();
    if is_there && !is_loaded(group) {
        LOADED.with_borrow_mut(|loaded| loaded.push(group));
        group.draw(Part::Deferred);
        platform::mark(&format!("loaded {}", group.name()));
    }
    is_there
}

/// Loads the calendar after the first screen, Compose after the first key or click, and any screen when the pointer or the focus
/// reaches a link to it.
#[hook]
pub fn use_loading_ahead() {
    use_effect_with((), |()| {
        // a tab outlives the program that serves it
        load_ahead(if is_in_browser() { Group::ALL } else { &[Group::Calendar] });
        let listeners = platform::document().map(|document| {
            let used = |name: &'static str| EventListener::once(&document, name, |_| load_ahead(&[Group::Compose]));
            let reached = |name: &'static str| EventListener::new(&document, name, load_linked);
            [used("keydown"), used("click"), reached("pointerover"), reached("focusin")]
        });
        move || drop(listeners)
    });
}

fn load_ahead(groups: &'static [Group]) {
    spawn_local(async move {
        TimeoutFuture::new(AHEAD_MS).await;
        for group in groups {
            load(*group).await;
        }
    });
}

fn load_linked(event: &Event) {
    if let Some(group) = linked_group(event).filter(|group| !is_loaded(*group)) {
        spawn_local(async move {
            load(group).await;
        });
    }
}

fn linked_group(event: &Event) -> Option<Group> {
    let link = event.target()?.dyn_into::<Element>().ok()?.closest("a[href^='#/'], .side .new").ok()??;
    // "New post" is a button
    let Some(address) = link.get_attribute("href") else { return Some(Group::Compose) };
    let route = Route::recognize(address.strip_prefix('#')?)?;
    Some(Group::of(&Part::Screen(route)))
}

#[derive(Properties, PartialEq)]
pub struct LaterProps {
    pub part: Part,
    /// The user waits for it. Otherwise only a part of Today is loaded, after the first screen.
    #[prop_or(true)]
    pub wanted: bool,
    /// What stands in its place until then.
    #[prop_or_default]
    pub meanwhile: Html,
}

/// Draws a part as soon as its code is there.
#[component]
pub fn Later(props: &LaterProps) -> Html {
    let group = Group::of(&props.part);
    let (is_there, redraw) = (is_loaded(group), use_force_update());
    let failed = use_state_eq(|| None::<Group>);
    let fetch = {
        let failed = failed.setter();
        use_callback(group, move |(), group| {
            let (group, redraw, failed) = (*group, redraw.clone(), failed.clone());
            failed.set(None);
            spawn_local(async move {
                if load(group).await {
                    redraw.force_update();
                } else {
                    failed.set(Some(group));
                }
            });
        })
    };
    {
        let fetch = fetch.clone();
        use_effect_with((!is_there).then_some((group, props.wanted)), move |missing| {
            if matches!(missing, Some((_, true) | (Group::Today, _))) {
                fetch.emit(());
            }
        });
    }
    let has_failed = *failed == Some(group);
    use_effect_with((props.wanted && !is_there && !has_failed).then_some(group), |awaited| {
        let awaited = *awaited;
        AWAITED.with_borrow_mut(|all| all.extend(awaited));
        move || {
            AWAITED.with_borrow_mut(|all| {
                if let Some(at) = all.iter().position(|group| Some(*group) == awaited) {
                    all.swap_remove(at);
                }
            });
        }
    });
    match is_there.then(|| group.draw(props.part.clone())).flatten() {
        Some(drawn) => drawn,
        None if has_failed && props.wanted => {
            let error = Rc::new(ApiError::new(Code::Internal, "Part of the window failed to load."));
            html! { <ErrorPanel {error} retry={fetch} /> }
        }
        None => props.meanwhile.clone(),
    }
}

/// The type and the props of an [`OnDemand`]. They are erased, so that the first WASM file needs no code for them.
#[derive(Clone)]
pub struct Demand {
    component: TypeId,
    props: Rc<dyn Any>,
}

impl Demand {
    pub fn is<C: 'static>(&self) -> bool {
        self.component == TypeId::of::<C>()
    }
}

impl PartialEq for Demand {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.props, &other.props)
    }
}

/// Takes the props of `C`, and draws it once its code is there. A group in [`crate::parts`] must list it after `with`.
#[component]
pub fn OnDemand<C>(props: &C::Properties) -> Html
where
    C: FunctionProvider + 'static,
    C::Properties: Clone,
{
    let demand = Demand { component: TypeId::of::<OnDemand<C>>(), props: Rc::new(props.clone()) };
    html! { <Later part={Part::Component(demand)} /> }
}

impl<C> OnDemand<C>
where
    C: FunctionProvider + 'static,
    C::Properties: Clone,
{
    /// Brings the code of `C` into the caller's WASM file.
    pub fn draw(demand: &Demand) -> Html {
        let props = demand.props.downcast_ref::<C::Properties>().cloned();
        props.map(|props| VChild::<C>::new(props, None)).unwrap_or_default()
    }
}

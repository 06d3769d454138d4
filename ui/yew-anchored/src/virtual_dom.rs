//! Mounts every function component through one component type, so Yew's scopes and lifecycle are compiled once.

use std::any::{Any, TypeId};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::marker::PhantomData;
use std::rc::Rc;

use yew::prelude::*;
pub use yew::virtual_dom::*;

/// `html!` calls `VChild::<C>::new` for each component tag.
#[derive(Debug)]
pub struct VChild<C>(PhantomData<C>);

impl<C: FunctionProvider + 'static> VChild<C> {
    pub fn new(props: C::Properties, key: Option<Key>) -> Html {
        mount(Box::new(Typed::<C>(props)), key)
    }
}

/// The fallback for other components, such as `ContextProvider`.
pub trait StructChild<C: Component> {
    fn new(props: C::Properties, key: Option<Key>) -> Html {
        VComp::new::<C>(Rc::new(props), key).into()
    }
}

impl<C: Component> StructChild<C> for VChild<C> {}

/// Yew remounts a component when its type or key changes. All have the same type here, so the real one goes into the key.
fn mount(component: Box<dyn Render>, key: Option<Key>) -> Html {
    thread_local!(static TYPES: RefCell<BTreeMap<TypeId, Key>> = RefCell::default());
    let kind = TYPES.with_borrow_mut(|types| {
        let next = types.len();
        types.entry((*component).type_id()).or_insert_with(|| next.into()).clone()
    });
    let node = |key| Html::from(VComp::new::<Erased>(Rc::new(Props { component }), Some(key)));
    match key {
        Some(key) => node([&*kind, "\0", &*key].concat().into()),
        // the list hides the key from the siblings, which may be of the same type
        None => VList::__macro_new(vec![node(kind)], None, FullyKeyedState::KnownMissingKeys).into(),
    }
}

trait Render: Any {
    fn render(&self, hooks: &mut HookContext) -> HtmlResult;
    fn equals(&self, other: &dyn Any) -> bool;
}

struct Typed<C: FunctionProvider>(C::Properties);

impl<C: FunctionProvider + 'static> Render for Typed<C> {
    fn render(&self, hooks: &mut HookContext) -> HtmlResult {
        C::run(hooks, &self.0)
    }

    fn equals(&self, other: &dyn Any) -> bool {
        matches!(other.downcast_ref::<Self>(), Some(other) if self.0 == other.0)
    }
}

#[derive(Properties)]
struct Props {
    component: Box<dyn Render>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.component.equals(&*other.component)
    }
}

thread_local! {
    static RENDERS: Cell<u32> = const { Cell::new(0) };
}

/// How often a function component has been rendered so far.
pub fn render_count() -> u32 {
    RENDERS.get()
}

#[component]
fn Erased(props: &Props) -> HtmlResult {
    RENDERS.set(RENDERS.get().wrapping_add(1));
    use_render(&*props.component)
}

fn use_render(component: &dyn Render) -> impl Hook<Output = HtmlResult> {
    crate::hooks::FromFn(|hooks: &mut HookContext| component.render(hooks))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Properties, PartialEq)]
    struct Count {
        count: u8,
    }

    #[component]
    fn Likes(props: &Count) -> Html {
        props.count.into()
    }

    #[component]
    fn Views(props: &Count) -> Html {
        props.count.into()
    }

    #[test]
    fn components_still_differ_by_type_props_and_key() {
        let likes = |count, key: Option<&str>| VChild::<Likes>::new(Count { count }, key.map(Key::from));
        assert_eq!(likes(1, None), likes(1, None));
        assert_ne!(likes(1, None), likes(2, None));
        assert_eq!(likes(1, None).key(), None);
        assert_eq!(likes(1, Some("a")).key(), likes(2, Some("a")).key());
        assert_ne!(likes(1, Some("a")).key(), likes(1, Some("b")).key());
        assert_ne!(likes(1, Some("a")).key(), VChild::<Views>::new(Count { count: 1 }, Some("a".into())).key());
    }
}

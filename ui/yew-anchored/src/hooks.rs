//! Yew's hooks, compiled once for each type of state instead of once for each closure.

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

use yew::{Callback, Hook, HookContext, TearDown, UseStateHandle};

pub(crate) struct FromFn<F>(pub F);

impl<T, F: FnOnce(&mut HookContext) -> T> Hook for FromFn<F> {
    type Output = T;

    #[inline]
    fn run(self, hooks: &mut HookContext) -> T {
        self.0(hooks)
    }
}

#[inline]
pub fn use_state<'a, T: 'static>(init: impl FnOnce() -> T + 'a) -> impl Hook<Output = UseStateHandle<T>> {
    yew::use_state(Box::new(init) as Box<dyn FnOnce() -> T + 'a>)
}

#[inline]
pub fn use_state_eq<'a, T: PartialEq + 'static>(
    init: impl FnOnce() -> T + 'a,
) -> impl Hook<Output = UseStateHandle<T>> {
    yew::use_state_eq(Box::new(init) as Box<dyn FnOnce() -> T + 'a>)
}

/// The last dependencies, and what was made from them.
type Slot = RefCell<Option<Box<dyn Any>>>;

#[inline(never)]
fn slot(hooks: &mut HookContext) -> Rc<Slot> {
    yew::use_ref(Slot::default).run(hooks)
}

#[inline]
fn memo<D: PartialEq + 'static, T: Clone + 'static>(slot: &Slot, deps: D, make: impl FnOnce(&D) -> T) -> T {
    if let Some(kept) = &*slot.borrow()
        && let Some((last, value)) = kept.downcast_ref::<(D, T)>()
        && *last == deps
    {
        return value.clone();
    }
    slot.take();
    let value = make(&deps);
    slot.replace(Some(Box::new((deps, value.clone()))));
    value
}

#[inline]
pub fn use_memo<T: 'static, D: PartialEq + 'static>(deps: D, make: impl FnOnce(&D) -> T) -> impl Hook<Output = Rc<T>> {
    FromFn(|hooks: &mut HookContext| memo(&slot(hooks), deps, |deps| Rc::new(make(deps))))
}

#[inline]
pub fn use_callback<In: 'static, Out: 'static, D: PartialEq + 'static>(
    deps: D,
    run: impl Fn(In, &D) -> Out + 'static,
) -> impl Hook<Output = Callback<In, Out>> {
    FromFn(|hooks: &mut HookContext| {
        memo(&slot(hooks), Rc::new(deps), |deps| {
            let deps = deps.clone();
            Callback::from(move |input| run(input, &deps))
        })
    })
}

/// An effect's last dependencies and its clean-up.
#[derive(Default)]
struct Effect {
    deps: Option<Box<dyn Any>>,
    tear_down: Option<Box<dyn FnOnce()>>,
}

impl Drop for Effect {
    fn drop(&mut self) {
        if let Some(tear_down) = self.tear_down.take() {
            tear_down();
        }
    }
}

#[yew::hook]
fn use_after_render(run: Box<dyn FnOnce(&mut Effect)>) {
    let effect = yew::use_mut_ref(Effect::default);
    yew::use_effect(move || run(&mut effect.borrow_mut()));
}

#[inline]
pub fn use_effect_with<D: PartialEq + 'static, T: TearDown>(
    deps: D,
    run: impl FnOnce(&D) -> T + 'static,
) -> impl Hook<Output = ()> {
    use_after_render(Box::new(move |effect| {
        if matches!(&effect.deps, Some(last) if last.downcast_ref() == Some(&deps)) {
            return;
        }
        if let Some(tear_down) = effect.tear_down.take() {
            tear_down();
        }
        let after = run(&deps);
        effect.deps = Some(Box::new(deps));
        effect.tear_down = Some(Box::new(move || after.tear_down()));
    }))
}

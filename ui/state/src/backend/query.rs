//! The hook that shows the answer of a reading command and fetches it again when a change names one of its tags.

use std::any::Any;
use std::cell::RefCell;
use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use contract::{Access, ApiError, Command, Tag};
use domain::id::PersonaId;
use gloo_timers::callback::Timeout;
use serde::de::DeserializeOwned;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::cache::{Cache, Key, Shown, same};
use super::ipc;
use super::presence::{Follower, Presence};
use super::scope::{PersonaScope, with_persona};

/// A question that has no answer for so long, in milliseconds, is asked again: reading changes nothing.
const ANSWER_MS: u32 = 8_000;

type Listener = Rc<dyn Fn()>;
type Decode = fn(&str) -> Result<Rc<dyn Any>, ApiError>;

fn decode<T: DeserializeOwned + 'static>(text: &str) -> Result<Rc<dyn Any>, ApiError> {
    Ok(Rc::new(ipc::decode::<T>(text)?))
}

/// Which cached answer a query may begin with.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reuse {
    Any,
    Current,
    Never,
}

struct Request {
    name: &'static str,
    body: Result<String, ApiError>,
    /// Instead of the surrounding scope.
    scope: Option<PersonaScope>,
    reuse: Reuse,
}

impl Request {
    fn new<C: Command>(command: &C, scope: Option<PersonaScope>) -> Self {
        Self { name: C::NAME, body: ipc::encode(command), scope, reuse: Reuse::Any }
    }

    fn key(self, around: PersonaScope) -> Option<(Key, Option<PersonaId>)> {
        let persona = self.scope.map_or_else(|| around.persona_of(self.name), |scope| scope.0);
        Some((Key { name: self.name, body: with_persona(self.body.ok()?, persona).into() }, persona))
    }
}

#[derive(Default)]
struct Store {
    cache: Cache,
    decoders: HashMap<&'static str, Decode>,
    /// These are fetched once their decoder is there.
    deferred: Vec<Key>,
    listeners: HashMap<Key, Vec<(u64, Listener)>>,
    last: u64,
}

thread_local! {
    static STORE: RefCell<Store> = RefCell::new(Store::default());
}

/// What a query shows.
pub struct Query<T: ?Sized> {
    /// The last answer; stays while a new one is fetched.
    pub data: Option<Rc<T>>,
    /// Why the last fetch failed.
    pub error: Option<Rc<ApiError>>,
    pub fetching: bool,
    /// The data answers an earlier question (the request changed and its answer is on the way).
    pub previous: bool,
    pub retry: Callback<()>,
}

impl<T> Clone for Query<T> {
    fn clone(&self) -> Self {
        Self {
            data: self.data.clone(),
            error: self.error.clone(),
            fetching: self.fetching,
            previous: self.previous,
            retry: self.retry.clone(),
        }
    }
}

impl<T> PartialEq for Query<T> {
    fn eq(&self, other: &Self) -> bool {
        same(self.data.as_ref(), other.data.as_ref())
            && same(self.error.as_ref(), other.error.as_ref())
            && self.fetching == other.fetching
            && self.previous == other.previous
    }
}

/// Shows the answer of `command`. The same request in two places is one fetch.
pub fn use_query<C: Command>(command: C) -> impl Hook<Output = Query<C::Reply>> {
    use_query_if(Some(command))
}

/// Like [`use_query`]; `None` asks nothing and shows nothing.
pub fn use_query_if<C: Command>(command: Option<C>) -> impl Hook<Output = Query<C::Reply>> {
    use_typed(command.map(|command| Request::new(&command, None)), C::ACCESS)
}

/// Like [`use_query_if`], but it doesn't begin with a cached answer. For an editor, where the user would type into an outdated text.
pub fn use_fresh_query_if<C: Command>(command: Option<C>) -> impl Hook<Output = Query<C::Reply>> {
    use_typed(command.map(|command| Request { reuse: Reuse::Never, ..Request::new(&command, None) }), C::ACCESS)
}

/// Like [`use_query_if`], but it doesn't begin with a cached answer that is known to be outdated.
pub fn use_current_query_if<C: Command>(command: Option<C>) -> impl Hook<Output = Query<C::Reply>> {
    use_typed(command.map(|command| Request { reuse: Reuse::Current, ..Request::new(&command, None) }), C::ACCESS)
}

/// Like [`use_query`], whichever persona is chosen.
pub fn use_query_for<C: Command>(persona: Option<PersonaId>, command: C) -> impl Hook<Output = Query<C::Reply>> {
    use_typed(Some(Request::new(&command, Some(PersonaScope(persona)))), C::ACCESS)
}

/// Like [`use_query_if`], but it keeps loading until [`supply_decoder`] has been called for `C`. That leaves the reply's decoder
/// out of the caller's WASM file.
pub fn use_deferred_query_if<C: Command>(command: Option<C>) -> impl Hook<Output = Query<C::Reply>> {
    use_downcast(command.map(|command| Request::new(&command, None)), C::ACCESS, None)
}

/// Starts the queries of [`use_deferred_query_if`] for this command, and lets later ones start at once.
pub fn supply_decoder<C: Command>() {
    STORE.with_borrow_mut(|store| store.supply(C::NAME, decode::<C::Reply>));
}

fn use_typed<T: DeserializeOwned + 'static>(request: Option<Request>, access: Access) -> impl Hook<Output = Query<T>> {
    use_downcast(request, access, Some(decode::<T>))
}

#[hook]
fn use_downcast<T: 'static>(request: Option<Request>, access: Access, decode: Option<Decode>) -> Query<T> {
    let Query { data, error, fetching, previous, retry } = use_untyped(request, access, decode);
    Query { data: data.and_then(|data| data.downcast().ok()), error, fetching, previous, retry }
}

#[hook]
fn use_untyped(request: Option<Request>, access: Access, decode: Option<Decode>) -> Query<dyn Any> {
    let redraw = use_force_update();
    let around = use_context::<PersonaScope>().unwrap_or_default();
    let presence = use_context::<Presence>();
    let reuse = request.as_ref().map_or(Reuse::Any, |request| request.reuse);
    let (key, persona) = request.and_then(|request| request.key(around)).unzip();
    // not in an effect: an answer could come between the drawing and that, and nobody would hear of it
    use_memo(key.clone(), |key| {
        match (reuse, key) {
            (Reuse::Never, Some(key)) => STORE.with_borrow_mut(|store| store.cache.forget(key)),
            (Reuse::Current, Some(key)) => STORE.with_borrow_mut(|store| store.cache.forget_outdated(key)),
            _ => {}
        }
        key.clone().map(|key| watch_while_shown(presence, key, access, decode, Rc::new(move || redraw.force_update())))
    });
    let retry = use_callback(key.clone(), move |(), key| {
        if let Some(key) = key
            && STORE.with_borrow_mut(|store| store.cache.refetch(key))
        {
            fetch(key.clone());
            notify(key);
        }
    });
    // one persona's answer never stands in for another's
    let last = use_memo(persona, |_| RefCell::new(None::<Rc<dyn Any>>));
    let Some(key) = key else {
        *last.borrow_mut() = None;
        return Query { data: None, error: None, fetching: false, previous: false, retry };
    };
    let shown = STORE.with_borrow(|store| store.cache.shown(&key));
    let data = shown.data;
    if let Some(data) = &data {
        *last.borrow_mut() = Some(data.clone());
    }
    let previous = data.is_none() && shown.error.is_none();
    let data = if previous { last.borrow().clone() } else { data };
    Query {
        previous: previous && data.is_some(),
        fetching: shown.fetching || previous,
        error: shown.error,
        data,
        retry,
    }
}

/// Watches a query for as long as the result is kept, except while its screen is away.
fn watch_while_shown(
    presence: Option<Presence>,
    key: Key,
    access: Access,
    decode: Option<Decode>,
    redraw: Listener,
) -> Rc<Follower> {
    let (watch, left) = (RefCell::new(None::<Watch>), RefCell::new(None::<Shown>));
    let follower: Rc<Follower> = Rc::new(move |is_shown: bool| {
        let current = || STORE.with_borrow(|store| store.cache.shown(&key));
        if !is_shown {
            left.borrow_mut().get_or_insert_with(current);
            watch.take();
        } else if watch.borrow().is_none() {
            watch.replace(Some(Watch::begin(key.clone(), access, decode, redraw.clone())));
            let Some(then) = left.take() else { return };
            let now = current();
            if !same(then.data.as_ref(), now.data.as_ref()) || !same(then.error.as_ref(), now.error.as_ref()) {
                redraw();
            }
        }
    });
    follower(presence.as_ref().is_none_or(Presence::is_shown));
    if let Some(presence) = presence {
        presence.follow(&follower);
    }
    follower
}

/// Asks for what is about to be shown, and says when the answer is there or will not come.
pub fn prefetch<C: Command>(command: &C, settled: impl FnOnce() + 'static) {
    let Some((key, _)) = Request::new(command, None).key(PersonaScope::of_calls()) else { return settled() };
    let needed = STORE.with_borrow_mut(|store| store.attach(&key, C::ACCESS, Some(decode::<C::Reply>)));
    spawn_local(async move {
        if needed {
            fetched(key.clone()).await;
        }
        STORE.with_borrow_mut(|store| store.cache.detach(&key));
        settled();
    });
}

/// These tags changed, here or elsewhere.
pub fn invalidate(tags: &[Tag]) {
    STORE.with_borrow_mut(|store| store.cache.invalidate(tags)).into_iter().for_each(fetch);
}

/// The window shows another profile now: nothing that was known counts.
pub fn reset() {
    let keys = STORE.with_borrow_mut(|store| store.cache.clear());
    for key in &keys {
        notify(key);
    }
    keys.into_iter().for_each(fetch);
}

impl Store {
    /// `true`: it has to be fetched now.
    fn attach(&mut self, key: &Key, access: Access, decode: Option<Decode>) -> bool {
        let (Access::Reads(tags) | Access::Writes(tags)) = access;
        if let Some(decode) = decode {
            self.supply(key.name, decode);
        }
        self.cache.attach(key, tags)
    }

    fn supply(&mut self, name: &'static str, decode: Decode) {
        self.decoders.insert(name, decode);
        self.deferred.extract_if(.., |key| key.name == name).for_each(fetch);
    }
}

/// Somebody shows a query, for as long as this is kept.
struct Watch {
    key: Key,
    number: u64,
}

impl Watch {
    fn begin(key: Key, access: Access, decode: Option<Decode>, listener: Listener) -> Self {
        let (number, needed) = STORE.with_borrow_mut(|store| {
            store.last += 1;
            store.listeners.entry(key.clone()).or_default().push((store.last, listener));
            (store.last, store.attach(&key, access, decode))
        });
        if needed {
            fetch(key.clone());
        }
        Self { key, number }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        STORE.with_borrow_mut(|store| {
            if let Some(listeners) = store.listeners.get_mut(&self.key) {
                listeners.retain(|(other, _)| *other != self.number);
                if listeners.is_empty() {
                    store.listeners.remove(&self.key);
                }
            }
            store.cache.detach(&self.key);
        });
    }
}

fn notify(key: &Key) {
    let listeners: Vec<Listener> = STORE.with_borrow(|store| {
        store.listeners.get(key).into_iter().flatten().map(|(_, listener)| listener.clone()).collect()
    });
    for listener in listeners {
        listener();
    }
}

fn fetch(key: Key) {
    spawn_local(fetched(key));
}

async fn fetched(key: Key) {
    let Some(decode) = STORE.with_borrow(|store| store.decoders.get(key.name).copied()) else {
        return STORE.with_borrow_mut(|store| store.deferred.push(key));
    };
    let asked = STORE.with_borrow(|store| (store.cache.epoch(), store.cache.asked(&key)));
    let overdue = {
        let key = key.clone();
        Timeout::new(ANSWER_MS, move || {
            if STORE.with_borrow_mut(|store| store.cache.overdue(&key, asked.0, asked.1)) {
                fetch(key);
            }
        })
    };
    let answer = ipc::raw(key.name, &key.body).await;
    drop(overdue);
    let mut fingerprint = 0;
    let result = answer.and_then(|text| {
        let mut hasher = DefaultHasher::new();
        text.hash(&mut hasher);
        fingerprint = hasher.finish();
        if STORE.with_borrow(|store| store.cache.knows(&key, fingerprint)) {
            return Ok(None);
        }
        decode(&text).map(Some)
    });
    let settled = STORE.with_borrow_mut(|store| store.cache.settle(&key, asked, fingerprint, result));
    if settled.changed {
        notify(&key);
    }
    if settled.again {
        fetch(key);
    }
}

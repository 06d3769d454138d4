//! Opens the page, keeps what happens on it, and closes it.

use std::net::Ipv4Addr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use contract::phone_page::{
    ClosePhonePage, GetPhonePage, ListManualPosts, LocalAddress, OpenPhonePage, OpenPhoneUpload, PageState, PhonePage,
    Received,
};
use contract::{ApiError, Code};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::ports::Clock;
use engine_delivery::stay_awake;
use futures::future::BoxFuture;
use nearby::{Address, Listener, Request, Response, Site};
use tokio::sync::{Notify, oneshot, watch};

use crate::offers::{self, Offers};
use crate::{assets, posts, upload};

const LIFETIME: Duration = Duration::from_secs(15 * 60);
/// After this long without a phone, the user is told what may be wrong.
const NO_PHONE_AFTER: Duration = Duration::from_secs(45);
/// A window that crashed or was reloaded never closes its page. Once a phone has come, this no longer counts, because macOS
/// suspends the timers of a hidden window.
const UNWATCHED_MAX: Duration = Duration::from_secs(60);
/// The page outlives an upload by this much, so that the phone gets its answer and can begin the next file.
const AFTER_UPLOAD: Duration = Duration::from_secs(10);
const TICK: Duration = Duration::from_secs(1);
/// Characters of Base64. They guard only the page's code, since the key guards the rest. A longer URL makes the QR code harder to
/// scan.
const SECRET_LENGTH: usize = 8;

/// Answers a phone's request.
type Routes = fn(Call, Arc<Page>, Request) -> BoxFuture<'static, Response>;

/// The program's newest page.
type Newest = tokio::sync::Mutex<Option<Arc<Page>>>;

pub(crate) struct Page {
    clock: Arc<dyn Clock>,
    /// By the uptime, which counts sleep and which nobody sets.
    opened: Duration,
    /// The uptime at which it expires, unless a file is arriving.
    expires: Mutex<Duration>,
    /// The uptime of the last `get_phone_page`, if the page needs to be watched.
    watched: Option<Mutex<Duration>>,
    view: Mutex<PhonePage>,
    ended: Notify,
    /// The listener's task holds the receiver.
    listening: watch::Sender<()>,
    /// Held while a request changes something, so that a double tap counts once and one file at a time is in memory.
    pub turn: tokio::sync::Mutex<upload::Used>,
}

const fn is_over(state: PageState) -> bool {
    matches!(state, PageState::Expired | PageState::Closed)
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Page {
    pub(crate) fn with_view<T>(&self, work: impl FnOnce(&mut PhonePage) -> T) -> T {
        work(&mut lock(&self.view))
    }

    pub(crate) fn end_upload(&self) {
        let mut expires = lock(&self.expires);
        *expires = (*expires).max(self.clock.uptime() + AFTER_UPLOAD);
        drop(expires);
        self.with_view(|view| view.received.arriving = None);
    }

    /// Brings the state up to the present time.
    fn refresh(&self) -> PageState {
        let now = self.clock.uptime();
        let age = now.saturating_sub(self.opened);
        let is_abandoned = self.watched.as_ref().is_some_and(|at| now.saturating_sub(*lock(at)) > UNWATCHED_MAX);
        let is_expired = now >= *lock(&self.expires);
        self.with_view(|view| {
            view.state = match view.state {
                state if is_over(state) => state,
                _ if is_expired && view.received.arriving.is_none() => PageState::Expired,
                PageState::Waiting | PageState::NoPhone if is_abandoned => PageState::Closed,
                PageState::Waiting if age >= NO_PHONE_AFTER => PageState::NoPhone,
                state => state,
            };
            view.state
        })
    }

    /// Moves it to `state`, unless it is over. Returns whether it did.
    fn enter(&self, state: PageState) -> bool {
        self.refresh();
        self.with_view(|view| {
            let is_open = !is_over(view.state);
            if is_open {
                view.state = state;
            }
            is_open
        })
    }

    /// Returns when the port is closed.
    async fn close(&self) {
        self.enter(PageState::Closed);
        self.ended.notify_one();
        self.listening.closed().await;
    }

    /// The page also ends when another workspace is shown, since its code no longer is.
    async fn until_over(&self, call: &Call) {
        while !is_over(self.refresh()) && Arc::ptr_eq(&call.host.open_call(0).engine, &call.engine) {
            tokio::select! {
                () = self.ended.notified() => {}
                () = self.clock.sleep(TICK) => {}
            }
        }
        self.enter(PageState::Closed);
    }
}

fn newest(call: &Call) -> &Newest {
    call.host.teams().own().state()
}

/// The address to listen on, and the others.
fn addresses(engine: &Engine, named: Option<&str>) -> Result<(Address, Vec<Address>), ApiError> {
    let t = engine.texts().phone;
    let not_ours = || ApiError::new(Code::AddressNotAllowed, t.not_our_address());
    let no_network = || ApiError::new(Code::Unreachable, t.no_network());
    let named: Option<Ipv4Addr> = named.map(|ip| ip.trim().parse().map_err(|_| not_ours())).transpose()?;
    let mut all = nearby::addresses(named).map_err(|error| no_network().with_detail(error.to_string()))?.into_iter();
    match (all.next(), named) {
        (Some(first), _) if named.is_none_or(|ip| ip == first.ip) => Ok((first, all.collect())),
        (_, Some(_)) => Err(not_ours()),
        (_, None) => Err(no_network()),
    }
}

fn shown(address: Address) -> LocalAddress {
    LocalAddress { ip: address.ip.to_string(), interface: address.interface, is_virtual: address.is_virtual }
}

struct Wanted {
    address: Address,
    others: Vec<Address>,
    while_watched: bool,
    offers: Offers,
    routes: Routes,
}

/// Replaces the page that is open.
#[boxed::boxed]
async fn open(call: &Call, wanted: Wanted) -> Result<PhonePage, ApiError> {
    let engine = &*call.engine;
    let mut newest = newest(call).lock().await;
    if let Some(earlier) = newest.as_ref() {
        earlier.close().await;
    }
    let secret = engine.random_text()?.chars().take(SECRET_LENGTH).collect();
    let listener = Listener::bind(wanted.address.ip, secret).await.map_err(|error| {
        ApiError::new(Code::Unreachable, engine.texts().phone.cannot_listen()).with_detail(error.to_string())
    })?;
    let url = listener.url();
    let view = PhonePage {
        page: engine.random_number()?,
        qr_svg: nearby::qr_svg(&url),
        url,
        expires_at: engine.now().checked_add(LIFETIME).unwrap_or(jiff::Timestamp::MAX),
        state: PageState::Waiting,
        address: shown(wanted.address),
        other_addresses: wanted.others.into_iter().map(shown).collect(),
        jobs: wanted.offers.jobs(),
        withheld: wanted.offers.withheld.len(),
        posted: Vec::new(),
        received: Received::default(),
    };
    let clock = Arc::clone(&engine.ports.clock);
    let opened = clock.uptime();
    let (listening, is_listening) = watch::channel(());
    let page = Arc::new(Page {
        clock,
        opened,
        expires: Mutex::new(opened + LIFETIME),
        watched: wanted.while_watched.then(|| Mutex::new(opened)),
        view: Mutex::new(view.clone()),
        ended: Notify::new(),
        listening,
        turn: tokio::sync::Mutex::default(),
    });
    *newest = Some(Arc::clone(&page));
    // what the phone changes is news to the window that opened the page
    let for_phone = Call { caller: 0, ..call.clone() };
    let site = site(for_phone.clone(), Arc::clone(&page), wanted.routes);
    let assets = assets::all(engine);
    call.host.spawn(async move {
        tokio::select! {
            _ = listener.serve(assets, site) => {}
            () = stay_awake::during(&for_phone.engine, page.until_over(&for_phone)) => {}
        }
        drop(is_listening);
    });
    Ok(view)
}

/// Each request has a task of its own, so that a dropped connection never interrupts a change.
fn site(call: Call, page: Arc<Page>, routes: Routes) -> Site {
    Arc::new(move |request: Request| -> BoxFuture<'static, Response> {
        let (answer, answered) = oneshot::channel();
        if page.enter(PageState::Connected) {
            let answering = routes(call.clone(), Arc::clone(&page), request);
            call.host.spawn(async move {
                let _ = answer.send(answering.await);
            });
        }
        Box::pin(async move { answered.await.unwrap_or_else(|_| Response::not_found()) })
    })
}

#[handler]
async fn open_phone_page(call: &Call, command: OpenPhonePage) -> Result<PhonePage, ApiError> {
    let OpenPhonePage { jobs, persona, from, to, address, while_watched } = command;
    let offers = if jobs.is_empty() {
        offers::of_week(call, &ListManualPosts { persona, from, to }).await?
    } else {
        offers::named(&call.engine, &jobs).await?
    };
    let (address, others) = addresses(&call.engine, address.as_deref())?;
    let offers = offers.hand_out(&call.engine).await?;
    open(call, Wanted { address, others, while_watched, offers, routes: posts::answer }).await
}

#[handler]
async fn open_phone_upload(call: &Call, command: OpenPhoneUpload) -> Result<PhonePage, ApiError> {
    let OpenPhoneUpload { persona, shots, address, while_watched } = command;
    let persona = engine_week::photos::receiver(call, persona).await?;
    let call = call.for_persona(Some(persona)).await?;
    let (address, others) = addresses(&call.engine, address.as_deref())?;
    let routes: Routes = if shots { upload::answer_with_shots } else { upload::answer };
    open(&call, Wanted { address, others, while_watched, offers: Offers::default(), routes }).await
}

async fn find(call: &Call, number: u64) -> Option<Arc<Page>> {
    newest(call).lock().await.clone().filter(|page| page.with_view(|view| view.page == number))
}

#[handler]
async fn get_phone_page(call: &Call, command: GetPhonePage) -> Result<PhonePage, ApiError> {
    let gone = || ApiError::new(Code::NotFound, call.engine.texts().phone.replaced());
    let page = find(call, command.page).await.ok_or_else(gone)?;
    if is_over(page.refresh()) {
        page.close().await;
    } else if let Some(watched) = &page.watched {
        *lock(watched) = page.clock.uptime();
    }
    Ok(page.with_view(|view| view.clone()))
}

#[handler]
async fn close_phone_page(call: &Call, command: ClosePhonePage) -> Result<(), ApiError> {
    if let Some(page) = find(call, command.page).await {
        page.close().await;
    }
    Ok(())
}

//! The client itself.

use std::collections::HashMap;
use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use reqwest::Method;
use reqwest::header::HeaderMap;
use tokio::sync::watch;
use url::Url;

use crate::clients::{self, ClientKey, Clients};
use crate::connection::{Connection, Proxied};
use crate::error::EgressError;
use crate::events::{self, EventBounds, EventStream, Opened};
use crate::failure;
use crate::mail::Mail;
use crate::pinned::{PinnedServer, Route};
use crate::policy::{PORTS, Policy};
use crate::proxy::{Lookups, Proxy, ProxySource, Routing, Unguarded};
use crate::redirect;
use crate::request::{Body, Request};
use crate::resolve::{Guard, Resolver, SystemResolver};
use crate::response::Response;
use crate::stream::ByteStream;
use crate::target::{Scheme, Target};
use crate::tls::Tls;
use crate::transport::{Outgoing, Transport};
use crate::vpn::placeholders;

/// Names and values of all headers of an answer together.
const MAX_HEADER_BYTES: usize = 64 * 1024;

/// The guarded HTTP client. Cloning is cheap; clones share connections and policy.
#[derive(Clone)]
pub struct Egress {
    shared: Arc<Shared>,
    transport: Option<Arc<dyn Transport>>,
    proxy: Arc<Mutex<Arc<dyn ProxySource>>>,
    vpn: bool,
}

struct Shared {
    resolver: Arc<dyn Resolver>,
    tls: Tls,
    lookups: Lookups,
    state: Mutex<State>,
    /// Counts how often connections were given up. What lasts ends with that.
    given_up: watch::Sender<u64>,
}

/// Under one lock, so that no client made for an old policy survives a new one.
struct State {
    policy: Arc<Policy>,
    clients: Clients,
    /// By the host name that stands for them in URLs.
    pinned: HashMap<String, PinnedServer>,
}

impl Egress {
    /// # Errors
    /// [`EgressError::Tls`] if TLS cannot be set up at all. Reading the machine's certificates comes later, with the
    /// first https request.
    pub fn new(policy: Policy) -> Result<Egress, EgressError> {
        Egress::with_resolver(policy, Arc::new(SystemResolver))
    }

    /// Looks names up elsewhere, for tests of what happens with answers that no honest name server gives.
    ///
    /// # Errors
    /// As for [`Egress::new`].
    pub fn with_resolver(policy: Policy, resolver: Arc<dyn Resolver>) -> Result<Egress, EgressError> {
        let tls =
            Tls::platform().map_err(|error| EgressError::Tls { host: String::new(), detail: error.to_string() })?;
        Ok(Egress::assemble(policy, resolver, tls))
    }

    /// Hands every request to `transport` and never opens a connection. It follows no redirects and has no streams.
    ///
    /// # Errors
    /// As for [`Egress::new`].
    pub fn with_transport(transport: Arc<dyn Transport>) -> Result<Egress, EgressError> {
        Ok(Egress { transport: Some(transport), ..Egress::new(Policy::default())? })
    }

    pub(crate) fn assemble(policy: Policy, resolver: Arc<dyn Resolver>, tls: Tls) -> Egress {
        let state = Mutex::new(State { policy: Arc::new(policy), clients: Clients::default(), pinned: HashMap::new() });
        let shared = Shared { resolver, tls, lookups: Lookups::default(), state, given_up: watch::Sender::new(0) };
        let proxy: Arc<dyn ProxySource> = Arc::new(Routing::from_variable().unwrap_or_default());
        Egress { shared: Arc::new(shared), transport: None, proxy: Arc::new(Mutex::new(proxy)), vpn: false }
    }

    /// Works behind a VPN that answers every name from 198.18.0.0/15, over TLS only. Such a VPN hides where a name really leads, so
    /// this isn't for a server that takes URLs from strangers.
    #[must_use]
    pub fn with_vpn_placeholders(self) -> Egress {
        Egress { vpn: true, ..self }
    }

    pub(crate) fn allows_vpn(&self, target: &Target) -> bool {
        self.vpn && target.scheme == Scheme::Https && PORTS.contains(&target.port)
    }

    /// Asks `source` about the proxy before every request, instead of following [`crate::PROXY_VARIABLE`]. Streams of events end.
    pub fn set_proxy(&self, source: Arc<dyn ProxySource>) {
        *self.proxy.lock().unwrap_or_else(PoisonError::into_inner) = source;
        self.forget_connections();
    }

    /// Makes this client use whichever proxy `other` uses, now and later, and treat a VPN as `other` does.
    #[must_use]
    pub fn with_proxy_of(self, other: &Egress) -> Egress {
        Egress { proxy: Arc::clone(&other.proxy), vpn: other.vpn, ..self }
    }

    /// How requests leave this computer right now.
    #[boxed::boxed]
    pub async fn routing(&self) -> Routing {
        let source = Arc::clone(&*self.proxy.lock().unwrap_or_else(PoisonError::into_inner));
        source.routing().await
    }

    /// Sends a `HEAD` request on a new connection, and returns the proxy that it went through and the status.
    ///
    /// # Errors
    /// As [`Egress::send`], but a proxy that opens no tunnel is asked again for its exact reason.
    #[boxed::boxed]
    pub async fn check_connection(&self, url: &Url) -> Result<(Option<Proxy>, u16), EgressError> {
        let target = Target::check(url, &self.policy())?;
        let proxy = self.routing().await.choose(&target.host, target.port)?;
        let sent = self.send(Request::head(url).fresh_connection()).await;
        if let (Err(EgressError::Proxy { .. }), Some(proxy), Scheme::Https) = (&sent, &proxy, target.scheme) {
            proxy.tunnel(&*self.shared.resolver, &target.host, target.port).await?;
        }
        sent.map(|response| (proxy, response.status))
    }

    /// Replaces the policy. Requests already under way finish under the old one; connections made under it are not
    /// used again. Streams of events end: they would last for ever.
    pub fn set_policy(&self, policy: Policy) {
        let mut state = self.state();
        state.policy = Arc::new(policy);
        state.clients.clear();
        drop(state);
        self.end_streams();
    }

    #[must_use]
    pub fn policy(&self) -> Policy {
        Policy::clone(&self.state().policy)
    }

    /// Sends requests for `https://alias` to this server from now on.
    pub fn pin(&self, alias: String, server: PinnedServer) {
        let mut state = self.state();
        if state.pinned.insert(alias, server.clone()) != Some(server) {
            state.clients.clear();
        }
    }

    /// Gives up all kept connections. After the machine slept or changed networks they are dead without knowing it,
    /// and the next request on one would run into its timeout with an unknown outcome. Streams of events end.
    pub fn forget_connections(&self) {
        self.state().clients.clear();
        self.end_streams();
    }

    fn end_streams(&self) {
        self.shared.given_up.send_modify(|count| *count = count.wrapping_add(1));
    }

    /// Sends a request and reads the whole answer. Any status is an answer.
    ///
    /// # Errors
    /// See [`EgressError`]; [`EgressError::never_sent`] tells whether sending again is certainly safe.
    #[boxed::boxed]
    pub async fn send(&self, request: Request) -> Result<Response, EgressError> {
        let Request { method, url, headers, body, timeout, max_response_bytes, redirects, .. } = request;
        if let Some(transport) = &self.transport {
            return transport.send(Outgoing { method, url: url?, headers, body, timeout }).await;
        }
        let deadline = Instant::now() + timeout;
        let mut hop = Hop { method, url: url?, headers, body, deadline };
        let mut exceptions = request.exceptions;
        for followed in 0..=redirects {
            let outcome = self.hop(&hop, exceptions, !request.fresh_connection, max_response_bytes, redirects > 0);
            let (answer, target) = match outcome.await {
                Ok(answered) => answered,
                Err(error) if followed == 0 || matches!(error, EgressError::Redirected { .. }) => return Err(error),
                Err(error) => return Err(EgressError::Redirected { source: Box::new(error) }),
            };
            let (next, server) = match answer {
                Answer::Whole(response) => return Ok(response),
                Answer::Redirect { next, server } => (next, server),
            };
            if followed == redirects {
                return Err(EgressError::TooManyRedirects { host: target.host });
            }
            exceptions = exceptions && self.state().policy.trusts_redirects_of(server);
            redirect::strip(&mut hop.headers, &next);
            hop.url = next.url;
            hop.method = next.method;
            if !next.keep_body {
                hop.body = Body::Empty;
            }
        }
        Err(EgressError::TooManyRedirects { host: hop.url.host_str().unwrap_or_default().to_owned() })
    }

    /// Asks for a stream of events. The timeout of the request is that of its opening: up to the head of the answer, or to the end of
    /// an answer that is no stream. A redirect is such an answer, and is not followed.
    ///
    /// # Errors
    /// As [`Egress::send`].
    #[boxed::boxed]
    pub async fn events(&self, request: Request, bounds: EventBounds) -> Result<Opened, EgressError> {
        // before the policy is looked at: a change after that look ends the stream
        let given_up = self.shared.given_up.subscribe();
        let Request { method, url, headers, body, timeout, max_response_bytes, exceptions, .. } = request;
        let hop = Hop { method, url: url?, headers, body, deadline: Instant::now() + timeout };
        let (response, Connection { target, .. }) =
            self.open(&hop, exceptions, !request.fresh_connection, Deadline::Head).await?;
        if events::is_stream(&response, &hop.headers) {
            return Ok(Opened::Events(EventStream::new(response, target, bounds, given_up)));
        }
        let left = hop.deadline.saturating_duration_since(Instant::now());
        let whole = tokio::time::timeout(left, read(response, hop.url, &target, max_response_bytes)).await;
        whole.map_err(|_| late(&target))?.map(Opened::Answer)
    }

    /// Sends a request and hands over the answer as it arrives. The request's timeout applies to the head and to each pause in the
    /// body. A redirect is an answer, and is not followed.
    ///
    /// # Errors
    /// As [`Egress::send`].
    #[boxed::boxed]
    pub async fn stream(&self, request: Request) -> Result<ByteStream, EgressError> {
        let Request { method, url, headers, body, timeout, exceptions, .. } = request;
        let hop = Hop { method, url: url?, headers, body, deadline: Instant::now() + timeout };
        let (response, Connection { target, .. }) =
            self.open(&hop, exceptions, !request.fresh_connection, Deadline::Head).await?;
        Ok(ByteStream { response, target, idle_max: timeout })
    }

    /// Hands an email to its SMTP server and returns the server's status. Any status is an answer.
    ///
    /// # Errors
    /// The server isn't allowed, offers no TLS or doesn't answer.
    #[boxed::boxed]
    pub async fn send_mail(&self, mail: &Mail<'_>) -> Result<u16, EgressError> {
        if self.transport.is_some() {
            return Err(EgressError::BadRequest { reason: "this client opens no connections" });
        }
        let proxy = self.routing().await.choose(mail.host, mail.port)?;
        mail.send(&self.policy(), &*self.shared.resolver, proxy.as_ref(), self.vpn).await
    }

    async fn hop(
        &self,
        hop: &Hop,
        exceptions: bool,
        pooled: bool,
        limit: usize,
        follow: bool,
    ) -> Result<(Answer, Target), EgressError> {
        let (response, connection) = self.open(hop, exceptions, pooled, Deadline::Body).await?;
        if follow {
            let next = redirect::next(&hop.method, &hop.url, response.status().as_u16(), response.headers());
            let next = next.map_err(|error| EgressError::Redirected { source: Box::new(error) })?;
            if let Some(next) = next {
                return Ok((Answer::Redirect { next, server: connection.server(&response) }, connection.target));
            }
        }
        let response = read(response, hop.url.clone(), &connection.target, limit).await?;
        Ok((Answer::Whole(response), connection.target))
    }

    /// Sends one request and waits for the head of its response.
    async fn open(
        &self,
        hop: &Hop,
        exceptions: bool,
        pooled: bool,
        deadline: Deadline,
    ) -> Result<(reqwest::Response, Connection), EgressError> {
        let connection = self.connection(&hop.url, exceptions, pooled).await?;
        let target = &connection.target;
        let (request, left) = hop.build(&connection)?;
        let sent = match deadline {
            Deadline::Head => tokio::time::timeout(left, request.send()).await.map_err(|_| late(target))?,
            Deadline::Body => request.timeout(left).send().await,
        };
        let response = connection.answer(sent)?;
        tracing::debug!(method = %hop.method, host = %target.host, status = response.status().as_u16(), "answered");
        headers_in_bounds(&response, target)?;
        Ok((response, connection))
    }

    async fn connection(&self, url: &Url, exceptions: bool, pooled: bool) -> Result<Connection, EgressError> {
        if self.transport.is_some() {
            return Err(EgressError::BadRequest { reason: "this client opens no connections" });
        }
        let (target, pinned) = self.target(url, exceptions)?;
        let (host, port) = pinned.as_ref().map_or((&target.host, target.port), |server| (&server.host, server.port));
        let proxy = self.routing().await.choose(host, port)?;
        let mut answers = if proxy.is_some() { self.look_up(host).await } else { Vec::new() };
        let vpn = self.allows_vpn(&target);
        if vpn && placeholders(&*self.shared.resolver, host, &answers).await.is_some() {
            answers.clear();
        }
        let tls = match &pinned {
            Some(server) => server.tls().map_err(|error| error.to_string()),
            None => self.shared.tls.config(target.scheme).await,
        };
        let mut tls = tls.map_err(|detail| EgressError::Tls { host: target.host.clone(), detail })?;

        let mut state = self.state();
        let policy = if exceptions { Arc::clone(&state.policy) } else { Arc::default() };
        // once more: the policy may have changed while the certificates were read
        Target::check(url, &policy)?;
        let proxied =
            proxy.as_ref().map(|_| Proxied::check(&policy, &target, pinned.as_ref(), &answers)).transpose()?;
        // a proxy may close a plain connection after each answer without saying so, as tinyproxy does
        let pooled = pooled && (proxy.is_none() || target.scheme == Scheme::Https);
        let key = ClientKey { target: target.clone(), exceptions, pooled, vpn, proxy, pinned };
        if let Some(client) = state.clients.get(&key) {
            return Ok(Connection { client, target, proxied });
        }
        let resolver = Arc::clone(&self.shared.resolver);
        let client = match (&key.proxy, key.pinned.clone()) {
            (Some(_), pinned) => {
                if pinned.is_some() {
                    // only HTTP/1.1 lets the `Host` header differ from the tunnel's destination
                    tls.alpn_protocols = vec![b"http/1.1".to_vec()];
                }
                clients::build(Unguarded(resolver), tls, &key)
            }
            (None, Some(server)) => clients::build(Route { resolver, server }, tls, &key),
            (None, None) => clients::build(Guard { resolver, policy, target: target.clone(), vpn }, tls, &key),
        };
        let client = client.map_err(|error| failure::before_response(&error, &target))?;
        state.clients.insert(key, client.clone());
        Ok(Connection { client, target, proxied })
    }

    /// Checks a URL, and finds the pinned server that it stands for.
    fn target(&self, url: &Url, exceptions: bool) -> Result<(Target, Option<PinnedServer>), EgressError> {
        let (state, strict) = (self.state(), Policy::default());
        let target = Target::check(url, if exceptions { &state.policy } else { &strict })?;
        let applies = exceptions && target.scheme == Scheme::Https && target.port == 443;
        let pinned = state.pinned.get(&target.host).filter(|_| applies).cloned();
        Ok((target, pinned))
    }

    async fn look_up(&self, host: &str) -> Vec<IpAddr> {
        self.shared.lookups.look_up(&*self.shared.resolver, host).await
    }

    fn state(&self) -> MutexGuard<'_, State> {
        // nothing panics while it is held, and every state of it is sound
        self.shared.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl fmt::Debug for Egress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Egress").field("policy", &self.state().policy).finish_non_exhaustive()
    }
}

/// One request of a chain.
struct Hop {
    method: Method,
    url: Url,
    headers: HeaderMap,
    body: Body,
    deadline: Instant,
}

/// What must have arrived by a request's deadline.
enum Deadline {
    Head,
    Body,
}

enum Answer {
    Whole(Response),
    Redirect { next: redirect::Next, server: Option<SocketAddr> },
}

impl Hop {
    /// And the time that is left for it.
    fn build(&self, connection: &Connection) -> Result<(reqwest::RequestBuilder, Duration), EgressError> {
        let left = self.deadline.saturating_duration_since(Instant::now());
        if left.is_zero() {
            return Err(EgressError::Timeout { host: connection.target.host.clone(), sent: false });
        }
        let builder = connection.request(self.method.clone(), &self.url)?.headers(self.headers.clone());
        let builder = match &self.body {
            Body::Empty => builder,
            Body::Bytes(bytes) => builder.header(reqwest::header::CONTENT_LENGTH, bytes.len()).body(bytes.body()?),
            Body::Multipart(form) => builder.multipart(form.form()?),
        };
        Ok((builder, left))
    }
}

fn late(target: &Target) -> EgressError {
    EgressError::Timeout { host: target.host.clone(), sent: true }
}

fn headers_in_bounds(response: &reqwest::Response, target: &Target) -> Result<(), EgressError> {
    let bytes: usize = response.headers().iter().map(|(name, value)| name.as_str().len() + value.len()).sum();
    match bytes > MAX_HEADER_BYTES {
        true => Err(EgressError::TooLarge { host: target.host.clone(), limit: MAX_HEADER_BYTES }),
        false => Ok(()),
    }
}

/// Reads a body, counting what comes out of the decompressor and stopping at the limit.
async fn read(
    mut response: reqwest::Response,
    final_url: Url,
    target: &Target,
    limit: usize,
) -> Result<Response, EgressError> {
    let too_large = || EgressError::TooLarge { host: target.host.clone(), limit };
    if response.content_length().is_some_and(|length| usize::try_from(length).map_or(true, |length| length > limit)) {
        return Err(too_large());
    }
    let (status, headers) = (response.status().as_u16(), response.headers().clone());
    let mut body = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(|error| failure::in_response(&error, target))? {
        if chunk.len() > limit - body.len() {
            return Err(too_large());
        }
        body.extend_from_slice(&chunk);
    }
    Ok(Response { status, headers, body, final_url })
}

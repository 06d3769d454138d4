//! Organisations with people who have sessions, on a server in this process.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use domain::Mutation;
use domain::id::{OrganisationId, PersonId, PostId};
use domain::post::{Content, Draft};
use domain::team::{Personas, Role};
use http::{HeaderValue, StatusCode, header};
use http_body_util::{BodyExt as _, Full};
use hyper::client::conn::http1::SendRequest;
use hyper_util::rt::TokioIo;
use ledger::Admitted;
use secrecy::ExposeSecret;
use server::app::App;
use server::clock::{Clock, SystemClock};
use server::config::Config;
use server::database::Tx;
use server::id::{DeviceId, SessionId};
use server::limits::Quotas;
use server::on;
use server::policy::Signed;
use server::serve::Bounds;
use server::server::Server;
use tempfile::TempDir;
use tokio::net::TcpStream;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use uuid::Uuid;
use wire::push::{Answer, Envelope, Push, PushReply};

/// As the program has it.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const DAY_MS: i64 = 24 * 60 * 60 * 1000;

/// The server: on SQLite in a folder for temporary files, or on a database of PostgreSQL by the addresses of the role that serves
/// and, if it is still empty, of its owner.
pub struct Serving {
    pub app: App,
    pub origin: String,
    stop: oneshot::Sender<()>,
    served: JoinHandle<()>,
    pub folder: TempDir,
}

impl Serving {
    pub async fn start(database: Option<(String, Option<String>)>, connections: usize) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut config = Config::local(folder.path().join("data")).unwrap();
        config.quotas = Quotas::unlimited();
        if let Some((serving, owner)) = database {
            config.database_url = Some(serving.into());
            config.key_file = std::env::var_os("SENDOFF_KEY_FILE").map(Into::into);
            config.database_owner_url = owner.map(Into::into);
        }
        let server = Server::start(config, Arc::new(SystemClock)).await.unwrap();
        // all of them come from one address
        let bounds = Bounds { connections, connections_each: connections, ..Bounds::default() };
        let server = server.with_bounds(bounds);
        let app = server.app().clone();
        let origin = app.origin().to_owned();
        let (stop, stopped) = oneshot::channel::<()>();
        let served = tokio::spawn(server.serve(async move {
            let _ = stopped.await;
        }));
        Self { app, origin, stop, served, folder }
    }

    /// Ends it; what it has stored stays for as long as the folder.
    pub async fn end(self) -> TempDir {
        drop((self.stop, self.app));
        self.served.await.unwrap();
        self.folder
    }
}

pub struct Member {
    pub person: PersonId,
    pub token: String,
}

pub fn fresh() -> Uuid {
    server::id::fresh(&SystemClock).unwrap()
}

/// An organisation with so many people in it; the first one owns it.
pub async fn organisation(app: &App, people: usize) -> (OrganisationId, Vec<Member>) {
    let (org, at) = (OrganisationId::new(fresh()), SystemClock.now());
    let owner = member(app).await;
    app.ledger.found(org, fresh(), owner.person, "Load".into(), "Owner".into(), at).await.unwrap();
    let mut members = vec![owner];
    while members.len() < people {
        let member = member(app).await;
        let (role, personas) = (Role::Creator, Personas::All);
        let admitted = Admitted { person: member.person, name: "Load".into(), role, personas };
        app.ledger.admit(org, members[0].person, fresh(), admitted, at).await.unwrap();
        members.push(member);
    }
    // as founding and accepting an invitation leave it
    let mut tx = app.database.write().await.unwrap();
    let sql = "INSERT INTO belongs (person_id, organisation_id, since) VALUES ($1, $2, $3)";
    for member in &members {
        write(&mut tx, sql, &[member.person.uuid(), org.uuid()], &[at.as_millisecond()]).await;
    }
    tx.commit().await.unwrap();
    (org, members)
}

/// Somebody with a session, without going through the browser.
async fn member(app: &App) -> Member {
    let (id, device, session, now) = (fresh(), fresh(), fresh(), SystemClock.millis());
    let mut tx = app.database.write().await.unwrap();
    write(&mut tx, "INSERT INTO person (id, display_name, created_at) VALUES ($1, 'Load', $2)", &[id], &[now]).await;
    let sql = "INSERT INTO device (id, person_id, public_key, name, enrolled_at, last_seen_at) VALUES ($1, $2, $3, 'Load', $4, $4)";
    on!(&mut tx, c => {
        sqlx::query(sql).bind(device).bind(id).bind(device.as_bytes().as_slice()).bind(now).execute(c).await.unwrap().rows_affected()
    });
    let sql = "INSERT INTO session (id, person_id, device_id, started_at, expires_at, idle_at) VALUES ($1, $2, $3, $4, $5, $5)";
    write(&mut tx, sql, &[session, id, device], &[now, now + DAY_MS]).await;
    tx.commit().await.unwrap();
    let signed = Signed { person: PersonId::new(id), device: DeviceId::new(device), session: SessionId::new(session) };
    let token = app.access_tokens.make(&signed, &SystemClock).unwrap().expose_secret().to_owned();
    Member { person: signed.person, token }
}

async fn write(tx: &mut Tx, sql: &'static str, ids: &[Uuid], times: &[i64]) {
    on!(tx, c => {
        let query = ids.iter().fold(sqlx::query(sql), |query, id| query.bind(*id));
        let query = times.iter().fold(query, |query, time| query.bind(*time));
        query.execute(c).await.unwrap().rows_affected()
    });
}

/// One connection that is kept. The callers share the processors with the server, and a client with a pool, redirects and parsed
/// addresses took a good part of them.
pub struct Connection {
    host: HeaderValue,
    sender: SendRequest<Full<Bytes>>,
}

impl Connection {
    pub async fn to(origin: &str) -> Self {
        let host = origin.strip_prefix("http://").unwrap();
        let stream = TcpStream::connect(host).await.unwrap();
        stream.set_nodelay(true).unwrap();
        let (sender, driven) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await.unwrap();
        tokio::spawn(driven);
        Self { host: host.parse().unwrap(), sender }
    }

    pub async fn ask(&mut self, request: http::request::Builder, body: Vec<u8>) -> (StatusCode, Bytes) {
        self.sender.ready().await.unwrap();
        let request = request.header(header::HOST, &self.host).body(Full::from(body)).unwrap();
        let answer = self.sender.send_request(request).await.unwrap();
        (answer.status(), answer.collect().await.unwrap().to_bytes())
    }
}

/// One database of somebody, which pushes new posts and numbers them.
pub struct Desk {
    pub client: Uuid,
    origin: String,
    /// The path of its organisation.
    pub place: String,
    bearer: HeaderValue,
    http: reqwest::Client,
    /// Of its pushes, from the first on.
    connection: Option<Connection>,
    n: u64,
    /// The last number of each commit that took something of it.
    pub commits: BTreeSet<u64>,
}

impl Desk {
    pub fn new(http: &reqwest::Client, origin: &str, org: OrganisationId, who: &Member) -> Self {
        Self {
            client: fresh(),
            origin: origin.to_owned(),
            place: format!("/v1/orgs/{org}"),
            bearer: format!("Bearer {}", who.token).parse().unwrap(),
            http: http.clone(),
            connection: None,
            n: 0,
            commits: BTreeSet::new(),
        }
    }

    pub fn asks(&self, method: http::Method, what: &str) -> reqwest::RequestBuilder {
        let address = format!("{}{}/{what}", self.origin, self.place);
        self.http.request(method, address).header(header::AUTHORIZATION, &self.bearer)
    }
}

/// Whoever writes to a server.
pub trait Pushes: Send + 'static {
    /// Pushes so many new posts and waits for the answer; `false` if they were not taken.
    fn push(&mut self, posts: usize) -> impl Future<Output = bool> + Send;
}

/// What each of them says.
pub fn draft() -> Draft {
    Draft { base: Content::text("A loaf of rye, baked at four. Come early."), ..Draft::default() }
}

impl Pushes for Desk {
    async fn push(&mut self, posts: usize) -> bool {
        let one = |_| {
            self.n += 1;
            let create = Mutation::CreatePost { post: PostId::new(fresh()), draft: draft() };
            Envelope::seal(self.n, fresh(), SystemClock.now(), &create).unwrap()
        };
        let mutations = (0..posts).map(one).collect();
        let push = Push { client: self.client, epoch: None, base: None, mutations };
        let request = http::Request::post(format!("{}/push", self.place))
            .header(header::AUTHORIZATION, &self.bearer)
            .header(header::CONTENT_TYPE, "application/json");
        // the server ends one that says nothing for long
        let mut connection = match self.connection.take().filter(|kept| !kept.sender.is_closed()) {
            Some(kept) => kept,
            None => Connection::to(&self.origin).await,
        };
        let (_, body) = connection.ask(request, serde_json::to_vec(&push).unwrap()).await;
        self.connection = Some(connection);
        let Ok(reply) = serde_json::from_slice::<PushReply>(&body) else {
            eprintln!("{}", String::from_utf8_lossy(&body));
            return false;
        };
        self.commits.insert(reply.head);
        reply.results.iter().filter(|outcome| matches!(outcome.answer, Answer::Applied { .. })).count() == posts
    }
}

/// The nearest value below which this share of them lies; they are sorted for it.
pub fn quantile(all: &mut [Duration], share: f64) -> f64 {
    all.sort();
    let last = all.len().saturating_sub(1);
    all.get((last as f64 * share) as usize).map_or(f64::NAN, |one| one.as_secs_f64() * 1_000.0)
}

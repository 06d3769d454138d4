//! Ada's office has a proxy with a login and its own root certificate. `<-loopback>` sends the test's servers through it.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::{Value, json};
use testkit::machine::Machine;
use testkit::process::Process;
use testkit::s3::S3;
use testkit::scripted::{self, Response};
use testkit::servers::exceptions;
use testkit::tinyproxy::Tinyproxy;
use testkit::{BlueskyPerson, Device, TeamServer, until};

use crate::ada::{self, LONG, Program, ask};
use crate::servers_or_skip;

fn use_proxy(program: &impl Program, proxy: &Tinyproxy, password: &str) -> Value {
    let request = json!({
        "mode": "manual", "address": proxy.address, "user": Tinyproxy::USER, "password": password, "direct_hosts": "<-loopback>",
    });
    ask(program, "set_proxy", request)
}

fn laptop() -> Device {
    let mut laptop = Device::new();
    laptop.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    ada::make_vault(&laptop);
    laptop.always_unlock();
    laptop
}

/// Writes `root.pem` into the folder, and serves HTTPS for `localhost` with a certificate that it signed. Returns the origin.
fn serve_https(folder: &Path) -> String {
    let key = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2";
    let server = "-CA root.pem -CAkey root.key -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE";
    for (name, more) in [("root", ""), ("server", server)] {
        let words = format!("{key} -subj /CN={name} -keyout {name}.key -out {name}.pem {more}");
        let made = Command::new("openssl").args(words.split_whitespace()).current_dir(folder).output().unwrap();
        assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    }
    let certificate = CertificateDer::from_pem_file(folder.join("server.pem")).unwrap();
    let key = PrivateKeyDer::from_pem_file(folder.join("server.key")).unwrap();
    let builder = rustls::ServerConfig::builder_with_provider(Arc::new(egress::crypto_provider()));
    let builder = builder.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    let config = Arc::new(builder.with_single_cert(vec![certificate], key).unwrap());
    let socket = TcpListener::bind("127.0.0.1:0").unwrap();
    let origin = format!("https://localhost:{}", socket.local_addr().unwrap().port());
    std::thread::spawn(move || {
        for stream in socket.incoming().flatten() {
            let connection = rustls::ServerConnection::new(Arc::clone(&config)).unwrap();
            let mut stream = rustls::StreamOwned::new(connection, stream);
            if BufReader::new(&mut stream).lines().map_while(Result::ok).any(|line| line.is_empty()) {
                let _ = stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n").and_then(|()| stream.flush());
            }
        }
    });
    origin
}

fn holds(path: &Path, secret: &str) -> bool {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.flatten().any(|entry| holds(&entry.path(), secret)),
        Err(_) => String::from_utf8_lossy(&std::fs::read(path).unwrap_or_default()).contains(secret),
    }
}

#[test]
fn a_post_waits_while_the_proxy_is_down_and_then_goes_through_it_once() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(mut proxy) = Tinyproxy::start() else { return };
    let (_folder, _, _, laptop) = ada::start();
    ada::set_up(&laptop, &mastodon.url);
    assert_eq!(ask(&laptop, "get_proxy", json!({}))["mode"], "off");
    assert_eq!(use_proxy(&laptop, &proxy, Tinyproxy::PASSWORD)["in_use"], json!(proxy.address));
    let person = BlueskyPerson::new(pds, "ada");
    let account = ada::connect_bluesky(&laptop, &person);
    assert_eq!(proxy.requests("com.atproto.server.createSession").len(), 1);

    proxy.stop();
    let post = ada::write(&laptop, &ada::content(&["From the office"]), &[&account]);
    ada::schedule(&laptop, &post, 1).unwrap();
    until("the delivery's log names the proxy", LONG, || {
        let log = ask(&laptop, "get_job_log", json!({ "job": ada::jobs(&laptop, &post)[0]["id"] }));
        log.to_string().contains("the proxy can't be reached").then_some(())
    });
    assert!(person.posts().is_empty(), "the PDS is up, but nothing goes there directly");

    proxy.restart();
    ada::until_status(&laptop, &post, "published");
    assert_eq!(person.posts_with("From the office").len(), 1);
    assert_eq!(
        proxy.requests(&format!("POST {}/xrpc/com.atproto.repo.", pds.url)).len(),
        1,
        "{:?}",
        proxy.requests("")
    );

    use_proxy(&laptop, &proxy, "wrong");
    let refused = laptop.call("check_account", json!({ "account": account })).unwrap_err();
    assert!(refused.message.contains("the proxy's address, user name and password"), "{refused:?}");
    use_proxy(&laptop, &proxy, Tinyproxy::PASSWORD);

    // the assistant has clients of its own
    let model = format!("http://127.0.0.1:{}/v1", scripted::serve(|_| Response::new(401, json!({}))));
    laptop.call("connect_provider", json!({ "url": model, "key": "wrong" })).unwrap_err();
    assert!(!proxy.requests(&model).is_empty());

    // off applies at once, and keeps the address and the login for the next day
    proxy.stop();
    let off = ask(&laptop, "set_proxy", json!({ "mode": "off" }));
    assert_eq!((&off["address"], &off["has_password"]), (&json!(proxy.address), &json!(true)));
    assert_eq!(ask(&laptop, "check_proxy", json!({}))["outcome"], "reached_directly");
}

#[test]
#[ignore = "full suite"]
fn the_check_names_each_problem_and_the_offices_root_certificate_works() {
    let Some(mut proxy) = Tinyproxy::start() else { return };
    let (mut laptop, certificates) = (laptop(), tempfile::tempdir().unwrap());
    laptop.set("SENDOFF_LOG", "trace");
    let server = serve_https(certificates.path());
    let (filtered, mut allowed) = ("https://127.0.0.2:9", exceptions(&server));
    allowed.push("127.0.0.2:9".to_owned());
    ask(&laptop, "change_settings", json!({ "settings": { "private_servers": allowed } }));
    let check = |laptop: &Device, server: &str| ask(laptop, "check_proxy", json!({ "server": server }));
    let outcome = |laptop: &Device| check(laptop, &server)["outcome"].take();

    use_proxy(&laptop, &proxy, "wrong");
    assert_eq!(outcome(&laptop), "login_refused");
    let status = use_proxy(&laptop, &proxy, Tinyproxy::PASSWORD);
    assert_eq!(check(&laptop, filtered)["outcome"], "forbidden");
    assert_eq!(check(&laptop, "https://127.0.0.3:9")["outcome"], "not_allowed");
    assert!(proxy.requests("127.0.0.3").is_empty());
    let untrusted = check(&laptop, &server);
    assert_eq!(untrusted["outcome"], "untrusted_certificate");
    assert!(untrusted["message"].as_str().unwrap().contains("root certificate"), "{untrusted}");
    laptop.set("SSL_CERT_FILE", certificates.path().join("root.pem").to_str().unwrap());
    proxy.restart();
    assert_eq!(outcome(&laptop), "reached_through_proxy");
    assert_eq!(proxy.requests("CONNECT localhost:").len(), 1);

    // the password goes to no other proxy, and is stored nowhere as it is
    let moved = laptop.call("set_proxy", json!({ "mode": "manual", "address": "127.0.0.1:9" })).unwrap_err();
    assert_eq!(moved.answer["path"], "password");
    ask(&laptop, "export_all", json!({}));
    assert!(!status.to_string().contains(Tinyproxy::PASSWORD) && !holds(laptop.folder(), Tinyproxy::PASSWORD));

    // the server could be reached directly, but a locked vault or a damaged file doesn't lead to that
    laptop.unset("SENDOFF_PASSPHRASE");
    assert_eq!(outcome(&laptop), "not_usable");
    std::fs::write(laptop.profile().join("proxy.json"), "{").unwrap();
    assert!(ask(&laptop, "get_proxy", json!({}))["problem"].as_str().unwrap().contains("can’t be read"));

    let url = format!("http://{}:{}@{}", Tinyproxy::USER, Tinyproxy::PASSWORD, proxy.address);
    laptop.set("HTTPS_PROXY", &url);
    laptop.set("https_proxy", &url);
    laptop.set("no_proxy", "<-loopback>");
    ask(&laptop, "set_proxy", json!({ "mode": "off" }));
    assert_eq!(outcome(&laptop), "reached_directly");
    ask(&laptop, "set_proxy", json!({ "mode": "system" }));
    assert_eq!(outcome(&laptop), "reached_through_proxy");

    ask(&laptop, "set_proxy", json!({ "mode": "off" }));
    laptop.set("SENDOFF_PROXY", &url);
    laptop.set("SENDOFF_NO_PROXY", "<-loopback>");
    proxy.stop();
    assert_eq!(outcome(&laptop), "proxy_unreachable");
}

#[test]
#[ignore = "full suite"]
fn a_machine_is_paired_through_the_proxy() {
    let Some(proxy) = Tinyproxy::start() else { return };
    let (machine, laptop) = (Machine::start(), laptop());
    use_proxy(&laptop, &proxy, Tinyproxy::PASSWORD);
    ask(&laptop, "pair_machine", json!({ "code": machine.first_code() }));
    assert!(!proxy.requests(&format!("CONNECT {} ", machine.address)).is_empty());
}

#[test]
#[ignore = "full suite"]
fn an_open_event_stream_moves_to_the_proxy_and_sync_goes_on() {
    let (Some(server), Some(proxy)) = (TeamServer::start(), Tinyproxy::start()) else { return };
    let (ada, ben) = crate::teams::bakery(&server);
    until("Ada's stream is open", LONG, || (ada.team()["live"] == true).then_some(()));
    use_proxy(&ada, &proxy, Tinyproxy::PASSWORD);
    until("it is open through the proxy", LONG, || {
        (!proxy.requests("/live").is_empty() && ada.team()["live"] == true).then_some(())
    });
    let post = ada::write(&ben, &ada::content(&["Bread at eight"]), &[]);
    ada.reads(&post, "Bread at eight");
}

#[test]
fn the_server_reaches_its_bucket_through_the_proxy_and_refuses_an_unusable_one() {
    let Some(proxy) = Tinyproxy::start() else { return };
    let (s3, folder) = (S3::start(), tempfile::tempdir().unwrap());
    let mut secret = tempfile::NamedTempFile::new().unwrap();
    secret.write_all(S3::SECRET.as_bytes()).unwrap();
    let start = |url: &str| {
        let mut command = Command::new(testkit::programs::server());
        command.args(["--listen", "127.0.0.1:0", "--allowed-hosts-only", "--s3-bucket", S3::BUCKET]);
        command.args(["--s3-endpoint", &s3.url(), "--s3-access-key-id", S3::KEY]);
        command.arg("--s3-secret-access-key-file").arg(secret.path()).arg("--data").arg(folder.path());
        command.env("SENDOFF_PROXY", url).env("SENDOFF_NO_PROXY", "<-loopback>");
        Process::start(command)
    };
    let refused = start("socks5://127.0.0.1:9");
    until("it says why it doesn't start", LONG, || refused.said().contains("SENDOFF_PROXY: only HTTP").then_some(()));
    let _server = start(&format!("http://{}:{}@{}", Tinyproxy::USER, Tinyproxy::PASSWORD, proxy.address));
    until("it lists the bucket", LONG, || proxy.requests(&s3.url()).pop());
}

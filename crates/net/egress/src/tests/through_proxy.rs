//! Requests through a scripted proxy, which resolves nothing and connects only to the test's own server.

use std::net::SocketAddr;
use std::sync::Arc;

use rustls::RootCertStore;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use super::names::Script;
use super::secure::{CERTIFICATE, secure_server};
use super::server::{Canary, Server, ok, read_request, redirect};
use super::{egress, policy};
use crate::connection::Proxied;
use crate::target::Target;
use crate::tls::Tls;
use crate::{Egress, EgressError, Mail, PinnedServer, Policy, Proxy, ProxyProblem, Request, Routing};

fn through(address: SocketAddr) -> Routing {
    let proxy = Proxy::parse(&format!("ada:secret@{address}")).unwrap();
    proxy.with_direct_hosts("<-loopback>").into()
}

/// Trusts the test certificate. Like a computer in an office, it can't resolve outside names.
fn behind(proxy: &Server, policy: Policy) -> Egress {
    let mut roots = RootCertStore::empty();
    roots.add(CERTIFICATE.into()).unwrap();
    let egress = Egress::assemble(policy, Script::new(&[]), Tls::only(roots).unwrap());
    egress.set_proxy(Arc::new(through(proxy.address)));
    egress
}

/// Connects every tunnel to `server`.
async fn tunnels_to(server: SocketAddr) -> Server {
    Server::start(move |mut stream, requests| async move {
        let request = read_request(&mut stream).await.unwrap();
        requests.lock().unwrap().push(request);
        let mut far = TcpStream::connect(server).await.unwrap();
        stream.write_all(b"HTTP/1.0 200 Connection established\r\n\r\n").await.unwrap();
        let _ = tokio::io::copy_bidirectional(&mut stream, &mut far).await;
    })
    .await
}

fn answer(status: u16, header: &str) -> String {
    format!("HTTP/1.1 {status} No\r\n{header}\r\ncontent-length: 0\r\n\r\n")
}

fn problem(error: &EgressError) -> ProxyProblem {
    assert!(error.never_sent() && !error.to_string().contains("secret"), "{error:?}");
    let EgressError::Proxy { problem, .. } = error else { panic!("{error:?}") };
    *problem
}

#[tokio::test]
async fn https_goes_through_a_tunnel_and_only_the_proxy_gets_its_login() {
    let server = secure_server().await;
    let proxy = tunnels_to(server.address).await;
    let response = behind(&proxy, Policy::default()).send(Request::get("https://sendoff.test/")).await.unwrap();
    assert_eq!(response.text(), "secure");
    let asked = &proxy.requests()[0];
    assert!(asked.starts_with("CONNECT sendoff.test:443 ") && asked.contains("Basic YWRhOnNlY3JldA=="), "{asked}");
    assert!(!server.requests()[0].to_lowercase().contains("authorization"));
}

#[tokio::test]
async fn a_refused_tunnel_was_never_sent_and_the_check_names_the_reason() {
    use ProxyProblem::{Forbidden, LoginRefused, NoTunnel, UnsupportedLogin};
    for (status, header, sending, checking) in [
        (407, "Proxy-Authenticate: NTLM\r\nProxy-Authenticate: Basic realm=\"a\"", LoginRefused, LoginRefused),
        (407, "Proxy-Authenticate: Negotiate", LoginRefused, UnsupportedLogin),
        (403, "server: proxy", NoTunnel, Forbidden),
        (502, "server: proxy", NoTunnel, NoTunnel),
    ] {
        let proxy = Server::answering([answer(status, header)]).await;
        let (egress, url) = (behind(&proxy, Policy::default()), "https://sendoff.test/");
        let error = egress.send(Request::post(url).body("text/plain", "the-post")).await.unwrap_err();
        assert_eq!(problem(&error), sending, "{status}");
        assert_eq!(problem(&egress.check_connection(&url.parse().unwrap()).await.unwrap_err()), checking, "{status}");
        assert!(!proxy.requests().concat().contains("the-post"));
    }
}

#[tokio::test]
async fn nothing_goes_directly_while_the_proxy_is_down_or_its_password_is_locked() {
    let server = Canary::new();
    // bound but not listening, so that no other test gets the port
    let down = tokio::net::TcpSocket::new_v4().unwrap();
    down.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let down = through(down.local_addr().unwrap());
    let Routing::Through(proxy) = down.clone() else { panic!("{down:?}") };
    let locked = Routing::Through(proxy.with_login("ada", Err(ProxyProblem::Locked)));
    for (routing, expected) in [(down, ProxyProblem::Unreachable), (locked, ProxyProblem::Locked)] {
        let mut roots = RootCertStore::empty();
        roots.add(CERTIFICATE.into()).unwrap();
        let first = egress(&[]);
        let second = Egress::assemble(policy(&[server.address()]), Script::new(&[]), Tls::only(roots).unwrap());
        let second = second.with_proxy_of(&first);
        first.set_proxy(Arc::new(routing));
        for scheme in ["http", "https"] {
            let sent = second.send(Request::post(format!("{scheme}://{}/", server.address()))).await;
            assert_eq!(problem(&sent.unwrap_err()), expected, "{scheme}");
        }
    }
    server.assert_untouched();
    let blocked = Routing::Blocked(ProxyProblem::Script);
    assert_eq!(problem(&blocked.clone().choose("sendoff.test", 443).unwrap_err()), ProxyProblem::Script);
    assert_eq!(blocked.choose("127.0.0.1", 11434), Ok(None));
}

#[tokio::test]
async fn over_plain_http_the_proxys_own_error_leaves_the_outcome_open() {
    let server = Canary::new();
    let send = async |status: u16, header: &str| {
        let proxy = Server::answering([answer(status, header)]).await;
        behind(&proxy, policy(&[server.address()])).send(Request::post(format!("http://{}/", server.address()))).await
    };
    let (page, json) = ("content-type: text/html; charset=utf-8", "content-type: application/json");
    for (status, header) in [(502, json), (504, "server: proxy"), (401, page), (403, page), (500, page), (503, page)] {
        let error = send(status, header).await.unwrap_err();
        assert!(matches!(error, EgressError::Io { sent: true, .. }), "{status}: {error:?}");
    }
    assert_eq!(problem(&send(407, page).await.unwrap_err()), ProxyProblem::LoginRefused);
    for (status, header) in [(401, json), (500, json), (404, page)] {
        assert_eq!(send(status, header).await.unwrap().status, status);
    }
    server.assert_untouched();
}

#[tokio::test]
async fn a_tunnel_that_breaks_after_the_request_leaves_the_outcome_open() {
    let acceptor = super::secure::acceptor(b"http/1.1");
    let server = Server::start(move |stream, requests| {
        let acceptor = acceptor.clone();
        async move {
            let mut line = String::new();
            BufReader::new(acceptor.accept(stream).await.unwrap()).read_line(&mut line).await.unwrap();
            requests.lock().unwrap().push(line);
        }
    })
    .await;
    let proxy = tunnels_to(server.address).await;
    let error = behind(&proxy, Policy::default()).send(Request::post("https://sendoff.test/")).await.unwrap_err();
    assert!(matches!(error, EgressError::Io { sent: true, .. }), "{error:?}");
    assert_eq!((proxy.requests().len(), server.requests().len()), (1, 1));
}

/// Opens no socket.
#[test]
fn the_guard_judges_what_this_computer_can_see() {
    let policy = Policy::new(vec!["10.0.0.5:8000".parse().unwrap()]);
    let is_admitted = |url: &str, answers: &[&str]| {
        let answers: Vec<_> = answers.iter().map(|answer| answer.parse().unwrap()).collect();
        let target = Target::check(&url.parse().unwrap(), &policy);
        target.and_then(|target| Proxied::check(&policy, &target, None, &answers)).is_ok()
    };
    assert!(is_admitted("https://outside.test/", &[]));
    assert!(is_admitted("http://own.test:8000/", &["10.0.0.5"]));
    assert!(!is_admitted("https://inside.test/", &["10.0.0.6"]));
    assert!(!is_admitted("http://own.test:8000/", &["10.0.0.5", "10.0.0.6"]));
    assert!(!is_admitted("https://10.0.0.6/", &["10.0.0.6"]));
    // an exception's port is open only to a name that is known to lead there
    for url in ["http://own.test:8000/", "https://own.test:8000/", "http://outside.test/", "https://outside.test:22/"] {
        assert!(!is_admitted(url, &[]), "{url}");
    }
    for host in ["wiki", "wiki.", "localhost", "a.localhost", "nas.local", "db.INTERNAL.", "a.home.arpa", "a.corp"] {
        assert!(!is_admitted(&format!("https://{host}/"), &[]), "{host}");
    }
}

#[tokio::test]
async fn a_redirect_is_trusted_by_the_server_and_not_by_the_proxy() {
    let own = Canary::new();
    let inside = format!("http://{}/", own.address());
    let proxy = Server::answering([redirect(302, &inside), ok("own")]).await;
    let egress = behind(&proxy, policy(&[own.address()]));
    assert_eq!(egress.send(Request::get(&inside).redirects(1)).await.unwrap().text(), "own");

    // the proxy's own address is an exception here, and the outside server's is not
    let to = format!("https://{}/", own.address());
    let acceptor = super::secure::acceptor(b"http/1.1");
    let outside = Server::start(move |stream, _| {
        let (acceptor, answer) = (acceptor.clone(), redirect(302, &to));
        async move {
            let mut stream = BufReader::new(acceptor.accept(stream).await.unwrap());
            stream.read_line(&mut String::new()).await.unwrap();
            stream.write_all(answer.as_bytes()).await.unwrap();
            let _ = stream.shutdown().await;
        }
    })
    .await;
    let proxy = tunnels_to(outside.address).await;
    let egress = behind(&proxy, policy(&[own.address(), proxy.address]));
    let error = egress.send(Request::get("https://sendoff.test/").redirects(1)).await.unwrap_err();
    assert!(error.refused_here(), "{error:?}");
    assert_eq!(proxy.requests().len(), 1);
}

#[tokio::test]
async fn the_proxy_is_asked_for_a_pinned_servers_real_address() {
    let proxy = Server::answering([answer(403, "server: proxy")]).await;
    let egress = behind(&proxy, Policy::default());
    egress.pin(
        "alias.test".to_owned(),
        PinnedServer { host: "machine.test".to_owned(), port: 8443, fingerprint: [0; 16] },
    );
    egress.send(Request::get("https://alias.test/healthz")).await.unwrap_err();
    assert!(proxy.requests()[0].starts_with("CONNECT machine.test:8443 "), "{:?}", proxy.requests());
}

#[tokio::test]
async fn an_email_goes_through_a_tunnel() {
    let server = Server::start(|stream, received| async move {
        let (mut stream, mut line, mut is_data) = (BufReader::new(stream), String::new(), false);
        stream.write_all(b"220 ready\r\n").await.unwrap();
        while stream.read_line(&mut line).await.is_ok_and(|read| read > 0) {
            is_data = line == "DATA\r\n" || (is_data && line != ".\r\n");
            let reply = if line == "DATA\r\n" {
                "354 go\r\n"
            } else if is_data {
                ""
            } else {
                "250 ok\r\n"
            };
            received.lock().unwrap().push(std::mem::take(&mut line));
            let _ = stream.write_all(reply.as_bytes()).await;
        }
    })
    .await;
    let proxy = tunnels_to(server.address).await;
    let egress = behind(&proxy, policy(&[server.address]));
    let (from, to) = ("ada@sendoff.test", "bob@sendoff.test");
    let mail = |host, port| Mail { host, port, login: None, from, to, id: "1", subject: "Hi", text: "the-text" };
    assert_eq!(egress.send_mail(&mail("127.0.0.1", server.address.port())).await, Ok(250));
    assert!(server.requests().concat().contains("the-text"));
    for (host, port) in [("mail.internal", 587), ("mail.test", 22), ("2130706433", 25), ("a.test\r\nb: c.test", 25)] {
        assert!(egress.send_mail(&mail(host, port)).await.unwrap_err().refused_here(), "{host}");
    }
    assert_eq!(proxy.requests().len(), 1);
    // an outside server must offer TLS, also through a tunnel
    assert!(egress.send_mail(&mail("mail.test", 587)).await.is_err());
    assert_eq!(server.requests().concat().matches("the-text").count(), 1);
}

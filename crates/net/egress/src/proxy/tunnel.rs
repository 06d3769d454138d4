//! `CONNECT` (RFC 9110, section 9.3.6), for email and for the connection test. reqwest's own tunnel hides the proxy's answer.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;

use super::names::literal;
use super::{Proxy, ProxyProblem, authority, is_host_name};
use crate::error::EgressError;
use crate::resolve::Resolver;

/// For reaching the proxy, and again for its answer.
const TIMEOUT: Duration = Duration::from_secs(5);
const HEAD_MAX: usize = 16 * 1024;

impl Proxy {
    pub(crate) async fn tunnel(
        &self,
        resolver: &dyn Resolver,
        host: &str,
        port: u16,
    ) -> Result<TcpStream, EgressError> {
        if !is_host_name(host) && literal(host).is_none() {
            return Err(EgressError::BadUrl { reason: "the host name isn't valid" });
        }
        let failed = |problem| EgressError::Proxy { host: host.to_owned(), problem };
        let connected = timeout(TIMEOUT, self.connect(resolver)).await;
        let mut stream = connected.ok().flatten().ok_or_else(|| failed(ProxyProblem::Unreachable))?;
        let head = timeout(TIMEOUT, self.ask(&mut stream, &authority(host, port))).await;
        let head = head.map_err(|_| failed(ProxyProblem::NoAnswer))?;
        judge(&head.unwrap_or_default()).map_err(failed)?;
        Ok(stream)
    }

    async fn connect(&self, resolver: &dyn Resolver) -> Option<TcpStream> {
        let addresses = match literal(&self.host) {
            Some(address) => vec![address],
            None => resolver.lookup(&self.host).await.ok()?,
        };
        let sockets: Vec<_> = addresses.into_iter().map(|address| SocketAddr::new(address, self.port)).collect();
        TcpStream::connect(sockets.as_slice()).await.ok()
    }

    /// Returns the head of the answer.
    async fn ask(&self, stream: &mut TcpStream, server: &str) -> Option<String> {
        let login = self.authorization().map(|value| format!("Proxy-Authorization: {value}\r\n")).unwrap_or_default();
        let agent = concat!("Sendoff/", env!("CARGO_PKG_VERSION"));
        let request = format!("CONNECT {server} HTTP/1.1\r\nHost: {server}\r\nUser-Agent: {agent}\r\n{login}\r\n");
        stream.write_all(request.as_bytes()).await.ok()?;
        let mut head = Vec::new();
        // byte by byte, because a mail server's greeting follows at once
        while !head.ends_with(b"\r\n\r\n") && !head.ends_with(b"\n\n") {
            head.push(stream.read_u8().await.ok().filter(|_| head.len() < HEAD_MAX)?);
        }
        Some(String::from_utf8_lossy(&head).to_ascii_lowercase())
    }
}

fn judge(head: &str) -> Result<(), ProxyProblem> {
    let status = head.strip_prefix("http/").and_then(|rest| rest.split_whitespace().nth(1)?.parse::<u16>().ok());
    let logins: Vec<_> = head.lines().filter_map(|line| line.strip_prefix("proxy-authenticate:")).collect();
    let offers_basic = logins.iter().flat_map(|line| line.split(',')).any(|login| login.trim().starts_with("basic"));
    match status {
        Some(200..=299) => Ok(()),
        Some(407) if !logins.is_empty() && !offers_basic => Err(ProxyProblem::UnsupportedLogin),
        // tinyproxy answers a wrong password with 401
        Some(401 | 407) => Err(ProxyProblem::LoginRefused),
        Some(403) => Err(ProxyProblem::Forbidden),
        _ => Err(ProxyProblem::NoTunnel),
    }
}

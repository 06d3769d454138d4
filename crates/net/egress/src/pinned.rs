//! Servers that are known by their public key instead of a certificate (RFC 7250).

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls13_signature_with_raw_key};
use rustls::pki_types::{CertificateDer, ServerName, SubjectPublicKeyInfoDer, UnixTime};
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, Error, SignatureScheme};
use sha2::{Digest, Sha256};

use crate::policy::Refusal;
use crate::resolve::{ResolveError, Resolver};
use crate::tls;

/// It may be in a private network without an exception, because only the key's holder gets past the handshake.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct PinnedServer {
    /// A name or an IP address.
    pub host: String,
    pub port: u16,
    /// The first half of the SHA-256 of its `SubjectPublicKeyInfo`.
    pub fingerprint: [u8; 16],
}

impl PinnedServer {
    pub(crate) fn tls(&self) -> Result<ClientConfig, Error> {
        let provider = tls::provider();
        let verifier =
            Verifier { fingerprint: self.fingerprint, algorithms: provider.signature_verification_algorithms };
        let builder =
            ClientConfig::builder_with_provider(provider).with_protocol_versions(&[&rustls::version::TLS13])?;
        Ok(tls::offer_http2(
            builder.dangerous().with_custom_certificate_verifier(Arc::new(verifier)).with_no_client_auth(),
        ))
    }
}

pub(crate) fn is_link_local(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => address.is_link_local(),
        IpAddr::V6(address) => address.is_unicast_link_local(),
    }
}

/// Resolves the server's alias to its real address.
pub(crate) struct Route {
    pub resolver: Arc<dyn Resolver>,
    pub server: PinnedServer,
}

impl Resolve for Route {
    fn resolve(&self, _: Name) -> Resolving {
        let (resolver, PinnedServer { host, port, .. }) = (Arc::clone(&self.resolver), self.server.clone());
        Box::pin(async move {
            let mut found = match host.parse::<IpAddr>() {
                Ok(address) => vec![address],
                Err(_) => resolver.lookup(&host).await.map_err(ResolveError::Lookup)?,
            };
            found.retain(|address| !is_link_local(*address));
            if found.is_empty() {
                return Err(ResolveError::Refused(Refusal::Address).into());
            }
            let addresses: Addrs = Box::new(found.into_iter().map(move |address| SocketAddr::new(address, port)));
            Ok(addresses)
        })
    }
}

#[derive(Debug)]
struct Verifier {
    fingerprint: [u8; 16],
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        key: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        if Sha256::digest(key).starts_with(&self.fingerprint) {
            Ok(ServerCertVerified::assertion())
        } else {
            Err(CertificateError::ApplicationVerificationFailure.into())
        }
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(CertificateError::BadSignature.into())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        key: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature_with_raw_key(
            message,
            &SubjectPublicKeyInfoDer::from(key.as_ref()),
            signature,
            &self.algorithms,
        )
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }

    fn requires_raw_public_keys(&self) -> bool {
        true
    }
}

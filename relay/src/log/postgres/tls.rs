//! TLS for database connections.

use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{self, WebPkiSupportedAlgorithms};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::{
    ClientConfig, ConfigBuilder, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
    WantsVerifier,
};
use tokio_postgres_rustls::MakeRustlsConnect;

/// What an operator can do if TLS fails.
pub(super) const ADVICE: &str = "On a private network without TLS, set sslmode=disable in the \
    connection string, or PGSSLMODE=disable. If the server has its own certificate authority, set \
    sslrootcert=FILE, or PGSSLROOTCERT";

/// Verifies the server's certificate and name, against the system's roots or those in a file, which
/// comes with the name of its setting.
pub(super) fn verified(file: Option<(&str, String)>) -> Result<MakeRustlsConnect, String> {
    let Some((name, file)) = file else {
        let tls = MakeRustlsConnect::with_native_certs().map(|(tls, _)| tls);
        return tls.map_err(|_| format!("the system has no root certificates. {ADVICE}"));
    };
    let certificates = CertificateDer::pem_file_iter(&file);
    let certificates = certificates.map_err(|why| format!("{name} {file}: {why}"))?;
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(certificates.flatten());
    if roots.is_empty() {
        return Err(format!("{name} {file} contains no PEM certificate"));
    }
    let config = builder().with_root_certificates(roots);
    Ok(MakeRustlsConnect::new(config.with_no_client_auth()))
}

/// Encrypts, and accepts any certificate, as libpq does with `sslmode=prefer`.
pub(super) fn unverified() -> MakeRustlsConnect {
    let any = AnyCertificate(builder().crypto_provider().signature_verification_algorithms);
    let config = builder().dangerous().with_custom_certificate_verifier(Arc::new(any));
    MakeRustlsConnect::new(config.with_no_client_auth())
}

#[allow(deprecated, reason = "it selects `ring`, the provider that both drivers use")]
fn builder() -> ConfigBuilder<ClientConfig, WantsVerifier> {
    ClientConfig::builder()
}

#[derive(Debug)]
struct AnyCertificate(WebPkiSupportedAlgorithms);

impl ServerCertVerifier for AnyCertificate {
    fn verify_server_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        crypto::verify_tls12_signature(message, certificate, signature, &self.0)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        crypto::verify_tls13_signature(message, certificate, signature, &self.0)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_schemes()
    }
}

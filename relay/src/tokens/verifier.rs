//! One key that verifies signatures. Its type decides the algorithm, and a token never does.

use anyhow::{Context as _, Result, bail, ensure};
use ed25519_dalek::VerifyingKey;
use jsonwebtoken::{Algorithm, DecodingKey};
use rsa::pkcs1::DecodeRsaPublicKey as _;
use rsa::pkcs8::DecodePublicKey as _;
use rsa::traits::PublicKeyParts as _;

use super::public;

/// The shortest secret for HS256, in bytes (RFC 7518, 3.2).
const MIN_SECRET: usize = 32;
/// The smallest modulus for RS256 (RFC 7518, 3.3).
const MIN_RSA_BITS: u32 = 2048;

/// The constructors validate the key, so that a bad one fails when it is loaded.
pub(super) struct Key {
    /// Its `kid`, if it comes from a JWKS.
    pub(super) id: Option<String>,
    algorithm: Algorithm,
    key: DecodingKey,
}

impl Key {
    fn new(algorithm: Algorithm, key: DecodingKey) -> Self {
        Self { id: None, algorithm, key }
    }

    pub(super) fn secret(bytes: &[u8]) -> Result<Self> {
        if let Some(kind) = public::recognise(bytes) {
            bail!(
                "it contains {kind}, which cannot serve as a secret: anyone who knows it could sign \
                 tokens. Use a file with only a public key (PEM, DER or JWK) or a JWKS, or create a \
                 secret with `openssl rand -hex 32`"
            );
        }
        let length = bytes.len();
        ensure!(length >= MIN_SECRET, "a secret must be at least {MIN_SECRET} bytes, got {length}");
        Ok(Self::new(Algorithm::HS256, DecodingKey::from_secret(bytes)?))
    }

    pub(super) fn ed25519(bytes: &[u8]) -> Result<Self> {
        let key = VerifyingKey::try_from(bytes).ok();
        let key = key.context("it is not an Ed25519 public key, which has 32 bytes")?;
        ensure!(!key.is_weak(), "it is a weak Ed25519 key, for which anyone could sign");
        Ok(Self::new(Algorithm::EdDSA, DecodingKey::from_ed_der(bytes)))
    }

    /// Takes a point in SEC1 encoding.
    pub(super) fn p256(point: &[u8]) -> Result<Self> {
        p256::PublicKey::from_sec1_bytes(point).ok().context("it is not a point on P-256")?;
        Ok(Self::new(Algorithm::ES256, DecodingKey::from_ec_der(point)))
    }

    pub(super) fn rsa(modulus: &[u8], exponent: &[u8]) -> Result<Self> {
        let [n, e] = [modulus, exponent].map(rsa::BoxedUint::from_be_slice_vartime);
        let bits = n.bit_width();
        ensure!(
            bits >= MIN_RSA_BITS,
            "an RSA key must be at least {MIN_RSA_BITS} bits, got {bits}"
        );
        rsa::PublicKey::new(n, e).context("it is not an RSA public key")?;
        Ok(Self::new(Algorithm::RS256, DecodingKey::from_rsa_raw_components(modulus, exponent)))
    }

    /// Reads SPKI or PKCS #1. Returns `None` if this is not a public key of a supported type.
    pub(super) fn from_der(der: &[u8]) -> Option<Result<Self>> {
        if let Ok(key) = VerifyingKey::from_public_key_der(der) {
            return Some(Self::ed25519(key.as_bytes()));
        }
        if let Ok(key) = p256::PublicKey::from_public_key_der(der) {
            return Some(Self::p256(&key.to_sec1_bytes()));
        }
        let key = rsa::PublicKey::from_public_key_der(der);
        let key = key.or_else(|_| rsa::PublicKey::from_pkcs1_der(der)).ok()?;
        Some(Self::rsa(&key.n_bytes(), &key.e_bytes()))
    }

    /// Describes the key for the log.
    pub(super) fn describe(&self) -> String {
        let kind = match self.algorithm {
            Algorithm::EdDSA => "an Ed25519 public key",
            Algorithm::ES256 => "a P-256 public key",
            Algorithm::RS256 => "an RSA public key",
            _ => "a shared secret",
        };
        let id = self.id.as_ref().map(|id| format!(", kid {id:?}")).unwrap_or_default();
        format!("{kind} ({:?}{id})", self.algorithm)
    }

    /// Whether this names the key's algorithm. `Ed25519` is the newer name of `EdDSA` (RFC 9864).
    pub(super) fn is_for(&self, algorithm: &str) -> bool {
        let name = if algorithm == "Ed25519" { "EdDSA" } else { algorithm };
        name.parse().ok() == Some(self.algorithm)
    }

    /// Whether this is the key's signature of the message, in Base64.
    pub(super) fn has_signed(&self, message: &str, signature: &str) -> bool {
        jsonwebtoken::crypto::verify(signature, message.as_bytes(), &self.key, self.algorithm)
            .unwrap_or(false)
    }
}

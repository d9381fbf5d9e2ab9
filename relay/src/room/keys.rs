//! The key with which the signatures of tokens are verified, in any form in which tools save it.

use anyhow::{Context as _, Result, bail, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use ed25519_dalek::pkcs8::DecodePublicKey as _;
use ed25519_dalek::{Signature, VerifyingKey};
use hmac::{Hmac, KeyInit as _, Mac as _};
use serde::Deserialize;
use sha2::Sha256;

use super::public;

/// The shortest secret for HS256, in bytes (RFC 7518, 3.2).
const MIN_SECRET: usize = 32;

/// It also decides which algorithm a token may name.
pub(super) enum Key {
    Secret(Hmac<Sha256>),
    Public(VerifyingKey),
}

/// A key as a JSON Web Key (RFC 7517): `k` is a secret, and `x` a public key.
#[derive(Deserialize)]
#[serde(tag = "kty")]
enum Jwk {
    #[serde(rename = "oct")]
    Secret { k: String },
    #[serde(rename = "OKP")]
    Public { crv: String, x: String },
}

impl Key {
    /// Reads what a file has: a public key of Ed25519 in PEM, as a line of SSH or as a JWK, or else a
    /// secret. A public key that cannot be used is an error: everybody who knows it could sign with it
    /// if it were taken for a secret.
    pub(super) fn read(bytes: &[u8]) -> Result<Self> {
        let text = text(bytes);
        let text = text.as_deref().unwrap_or_default().trim();
        if let Some(begin) = text.find("-----BEGIN") {
            let why = "it must be the public key of an Ed25519 pair, as `openssl pkey -pubout` \
                       writes it";
            let pem = text[begin..].lines().map(str::trim).collect::<Vec<_>>().join("\n");
            let key = VerifyingKey::from_public_key_pem(&pem).ok().context(why)?;
            return Ok(Self::Public(key));
        }
        if text.starts_with('{') {
            let why = "of the keys in JSON it can be a JWK with `kty` \"oct\" or \"OKP\"";
            return match serde_json::from_str(text).context(why)? {
                Jwk::Public { crv, x } if crv == "Ed25519" => Self::public(&decode(&x)?),
                Jwk::Public { crv, .. } => bail!("its curve is {crv}, and must be Ed25519"),
                Jwk::Secret { k } => Self::secret(&decode(&k)?),
            };
        }
        // An algorithm, the key, and a comment.
        if let [algorithm, key, ..] = text.split_whitespace().collect::<Vec<_>>()[..]
            && key.starts_with("AAAA")
        {
            ensure!(algorithm == "ssh-ed25519", "it is for {algorithm}, and must be for Ed25519");
            let key = STANDARD.decode(key).context("its second word is no Base64")?;
            // Before it come its length and the algorithm's name with its length.
            return Self::public(key.get(19..).unwrap_or_default());
        }
        let der = STANDARD.decode(text.split_whitespace().collect::<String>()).unwrap_or_default();
        let parse = |der: &[u8]| VerifyingKey::from_public_key_der(der).ok();
        if let Some(key) = parse(bytes).or_else(|| parse(&der)) {
            return Ok(Self::Public(key));
        }
        let key = Self::secret(if text.is_empty() { bytes.trim_ascii() } else { text.as_bytes() })?;
        if let Some(extra) = decoration(text) {
            tracing::warn!(
                "the key file contains {extra}, and the whole file counts as the secret: if tokens \
                 are refused, leave only the secret in it"
            );
        }
        Ok(key)
    }

    /// What kind of key this is, for the log.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Self::Secret(_) => "a shared secret (HS256)",
            Self::Public(_) => "an Ed25519 public key (EdDSA)",
        }
    }

    fn public(bytes: &[u8]) -> Result<Self> {
        let why = "it is no public key of Ed25519, which has 32 bytes";
        Ok(Self::Public(VerifyingKey::try_from(bytes).ok().context(why)?))
    }

    fn secret(bytes: &[u8]) -> Result<Self> {
        if let Some(kind) = public::recognise(bytes) {
            bail!(
                "it contains {kind}, which cannot serve as a secret: anyone who knows it could sign \
                 tokens. Use a file with only an Ed25519 public key (PEM, DER, JWK or SSH), or \
                 create a secret with `openssl rand -hex 32`"
            );
        }
        let length = bytes.len();
        ensure!(length >= MIN_SECRET, "a secret needs {MIN_SECRET} bytes, this has {length}");
        Ok(Self::Secret(Hmac::new_from_slice(bytes)?))
    }

    /// The algorithms that a token may name. `Ed25519` is the newer name of `EdDSA` (RFC 9864).
    pub(super) fn algorithms(&self) -> &'static [&'static str] {
        match self {
            Self::Secret(_) => &["HS256"],
            Self::Public(_) => &["EdDSA", "Ed25519"],
        }
    }

    /// Whether this is the key's signature of the message.
    pub(super) fn has_signed(&self, message: &[u8], signature: &[u8]) -> bool {
        match self {
            // The comparison takes the same time wherever the two differ.
            Self::Secret(hmac) => {
                hmac.clone().chain_update(message).verify_slice(signature).is_ok()
            }
            Self::Public(key) => Signature::from_slice(signature)
                .is_ok_and(|signature| key.verify_strict(message, &signature).is_ok()),
        }
    }
}

/// What a secret's file contains that its author probably did not mean as part of the secret.
fn decoration(text: &str) -> Option<&'static str> {
    let is_name = |name: &str| name.chars().all(|it| it.is_alphanumeric() || "_ ".contains(it));
    if text.starts_with('#') || ["\n#", " #", "// "].iter().any(|mark| text.contains(mark)) {
        Some("a comment")
    } else if text.trim_end_matches('=').split_once('=').is_some_and(|(name, _)| is_name(name)) {
        Some("a variable name (KEY=)")
    } else if text.starts_with(['"', '\'', '`', '“', '‘']) {
        Some("quotes")
    } else {
        text.contains('\n').then_some("several lines")
    }
}

fn decode(text: &str) -> Result<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text.trim_end_matches('=')).context("its value is no Base64")
}

/// The text of a file, without a byte-order mark. Windows also saves text as UTF-16. A secret may be
/// anything, so it is no error if there is none.
fn text(bytes: &[u8]) -> Option<String> {
    let units = |from: fn([u8; 2]) -> u16| {
        let units = bytes[2..].chunks(2).map(|pair| from([pair[0], *pair.get(1).unwrap_or(&0)]));
        String::from_utf16(&units.collect::<Vec<_>>()).ok().filter(|text| text.is_ascii())
    };
    match bytes {
        [0xff, 0xfe, ..] => units(u16::from_le_bytes),
        [0xfe, 0xff, ..] => units(u16::from_be_bytes),
        _ => {
            let text = str::from_utf8(bytes).ok()?;
            Some(text.strip_prefix('\u{feff}').unwrap_or(text).to_string())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PEM: &str = "-----BEGIN PUBLIC KEY-----\n\
                       MCowBQYDK2VwAyEA11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=\n\
                       -----END PUBLIC KEY-----\n";
    const SSH: &str = "ssh-ed25519 \
                       AAAAC3NzaC1lZDI1NTE5AAAAINdamAGCsQq31Uv+08lkBzoO4XLz2qYjJa8CGmj3B1Ea me@home";
    const JWK: &str =
        r#"{"kty":"OKP","crv":"Ed25519","x":"11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"}"#;

    fn utf16(text: &str) -> Vec<u8> {
        "\u{feff}".encode_utf16().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect()
    }

    #[test]
    fn a_public_key_is_the_same_in_each_form_in_which_tools_save_it() {
        let pem_with_text = format!("subject=me\r\n\r\n{}", PEM.replace('\n', " \r\n"));
        for text in [PEM, SSH, JWK, &pem_with_text, &format!("\u{feff}{SSH}"), &format!("\n{PEM}")]
        {
            for bytes in [text.as_bytes().to_vec(), utf16(text.trim_start_matches('\u{feff}'))] {
                let Ok(Key::Public(key)) = Key::read(&bytes) else {
                    panic!("no public key: {text}")
                };
                assert_eq!(key.as_bytes()[..4], [0xd7, 0x5a, 0x98, 0x01]);
            }
        }
    }

    #[test]
    fn a_secret_is_what_the_file_has_without_white_space_around_it() {
        let secret = "a secret of more than 32 bytes, for tests";
        let jwk = r#"{"kty":"oct","k":"YSBzZWNyZXQgb2YgbW9yZSB0aGFuIDMyIGJ5dGVzLCBmb3IgdGVzdHM"}"#;
        let binary = [&[0xff, 0xd8], secret.as_bytes()].concat();
        let signature =
            |secret: &[u8]| Hmac::<Sha256>::new_from_slice(secret).expect("any").finalize();
        for (file, wanted) in [
            (secret.as_bytes().to_vec(), secret.as_bytes()),
            (format!("{secret}\r\n").into_bytes(), secret.as_bytes()),
            (utf16(secret), secret.as_bytes()),
            (jwk.as_bytes().to_vec(), secret.as_bytes()),
            (binary.clone(), &binary),
        ] {
            let key = Key::read(&file).expect("a secret");
            assert!(key.has_signed(b"", &signature(wanted).into_bytes()), "{file:?}");
        }
    }

    #[test]
    fn a_key_that_is_public_and_of_no_use_is_never_taken_for_a_secret() {
        let rsa = format!("ssh-rsa AAAA{} me@home", "B3NzaC1yc2EAAAADAQABAAABgQ".repeat(4));
        let private = PEM.replace("PUBLIC", "PRIVATE");
        let p256 =
            r#"{"kty":"EC","crv":"P-256","x":"f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU"}"#;
        let set = format!(r#"{{"keys":[{JWK}]}}"#);
        for text in [&rsa, &private, p256, &set, &JWK.replace("Ed25519", "X25519"), &SSH[..40]] {
            assert!(Key::read(text.as_bytes()).is_err(), "{text}");
        }
    }
}

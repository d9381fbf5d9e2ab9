//! Recognises public material in a key file. If it became the HMAC secret, anyone could sign tokens.
//!
//! Each pattern is long enough, or has characters outside Base64, not to occur in a random secret.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;

/// What occurs anywhere in such material, and how an error names it.
const PATTERNS: [(&[u8], &str); 21] = [
    (b"\x30\x05\x06\x03\x2b\x65", "a key or certificate in DER"),
    (b"\x2a\x86\x48\x86\xf7\x0d\x01", "an RSA key or certificate"),
    (b"\x02\x03\x01\x00\x01", "an RSA key"),
    (b"\x06\x07\x2a\x86\x48\xce", "an ECDSA or DSA key or certificate"),
    (b"\x2b\x06\x01\x04\x01\xda\x47", "an OpenPGP key"),
    (b"\x00\x11\x01\x00\x01", "an OpenPGP key"),
    (b"ssh-ed25519", "an SSH key"),
    (b"ssh-rsa", "an SSH key"),
    (b"ssh-dss", "an SSH key"),
    (b"ecdsa-sha2-", "an SSH key"),
    (b"PUBLIC KEY-", "a PEM file"),
    (b"CERTIFICATE-", "a PEM file"),
    (b"Public-Key:", "OpenSSL's description of a key"),
    (b"KeyValue>", "a key in XML"),
    (b"untrusted comment:", "a minisign or signify key"),
    (b"\"kty\"", "a JWK"),
    (b"\"alg\":", "a token"),
    (b"did:key:", "a DID"),
    (b"</html>", "a web page"),
    (b"</HTML>", "a web page"),
    (b"<?xml ", "an XML document"),
];

/// How a word of such material begins.
const PREFIXES: [(&str, &str); 7] = [
    ("k2.public.", "a PASETO public key"),
    ("k4.public.", "a PASETO public key"),
    ("whpk_", "a webhook public key"),
    ("pk_live_", "a publishable key"),
    ("pk_test_", "a publishable key"),
    ("sb_publishable_", "a publishable key"),
    ("SHA256:", "a key's fingerprint"),
];

/// What kind of public material these bytes contain, if any.
pub(super) fn recognise(bytes: &[u8]) -> Option<&'static str> {
    // Kubernetes secrets wrap Base64 in Base64.
    search(bytes, 2)
}

fn search(bytes: &[u8], depth: u8) -> Option<&'static str> {
    // Without its zeros, UTF-16 reads as ASCII.
    let text = String::from_utf8_lossy(bytes).replace('\0', "").replace("\\n", "\n");
    let has = |pattern: &[u8]| {
        [bytes, text.as_bytes()].iter().any(|it| it.windows(pattern.len()).any(|it| it == pattern))
    };
    let found = PATTERNS.iter().find(|(pattern, _)| has(pattern)).map(|(_, kind)| *kind);
    found.or_else(|| search_words(&text)).or_else(|| {
        let depth = depth.checked_sub(1)?;
        decodings(&text).iter().find_map(|decoded| search(decoded, depth))
    })
}

fn search_words(text: &str) -> Option<&'static str> {
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
    let is_separator = |char: char| !char.is_ascii_graphic() || "\"'=\\{,".contains(char);
    let words: Vec<_> = lines.flat_map(|line| line.split(is_separator)).collect();
    let has = |wanted: &str| words.iter().any(|word| word.split(':').any(|part| part == wanted));
    if has("kty") && ["OKP", "RSA", "EC"].into_iter().any(has) {
        return Some("a JWK");
    }
    words.iter().find_map(|word| {
        let lower = word.to_ascii_lowercase();
        if ["http://", "https://", "/.well-known/"].iter().any(|it| lower.contains(it)) {
            return Some("a URL");
        }
        if [".pem", ".pub", ".json"].iter().any(|it| lower.ends_with(it)) && word.contains('/') {
            return Some("the path of a key file");
        }
        PREFIXES.iter().find(|(prefix, _)| word.starts_with(prefix)).map(|(_, kind)| *kind)
    })
}

/// What the text could stand for in Base64 or in hexadecimal, whatever surrounds the value.
fn decodings(text: &str) -> Vec<Vec<u8>> {
    let digit = |char: char| match char {
        '-' => Some('+'),
        '_' => Some('/'),
        _ => (char.is_ascii_alphanumeric() || "+/".contains(char)).then_some(char),
    };
    let base64: String = text.chars().filter_map(digit).collect();
    // Text before the value shifts the digits, so every alignment is tried.
    let from_base64 = (0..4).filter_map(|skip| {
        let digits = format!("{}AAA", base64.get(skip..)?);
        STANDARD_NO_PAD.decode(&digits[..digits.len() / 4 * 4]).ok()
    });
    let hex: Vec<_> = text.replace("0x", "").chars().filter_map(|it| it.to_digit(16)).collect();
    let from_hex = (0..2).filter_map(|skip| {
        Some(
            hex.get(skip..)?
                .as_chunks()
                .0
                .iter()
                .map(|[high, low]| (high * 16 + low) as u8)
                .collect(),
        )
    });
    from_base64.chain(from_hex).collect()
}

#[cfg(test)]
mod tests {
    use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
    use rand::{RngExt as _, SeedableRng as _};
    use rand_xoshiro::Xoshiro256PlusPlus;

    use super::*;

    #[test]
    fn random_secrets_are_not_mistaken_for_public_material() {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
        for _ in 0..200 {
            let bytes: [u8; 32] = random.random();
            let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
            assert_eq!(recognise(&bytes), None, "{hex}");
            for text in [hex, STANDARD.encode(bytes), URL_SAFE_NO_PAD.encode(bytes)] {
                assert_eq!(recognise(text.as_bytes()), None, "{text}");
            }
        }
    }
}

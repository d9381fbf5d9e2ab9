//! Finds the key that has signed a token, and decodes the claims.
//!
//! `jsonwebtoken` verifies the signature. Its `decode` is not used, because it rejects headers that
//! some issuers write: `"alg": "Ed25519"` (RFC 9864) and a numeric `kid`.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::jwks::quoted;
use super::keyring::Keyring;

#[derive(Deserialize)]
struct Header {
    alg: String,
    #[serde(default)]
    kid: Value,
    /// Extensions that the reader must support. The relay supports none.
    crit: Option<Value>,
    /// It is here because any claim may already mean something else to an app.
    #[serde(default)]
    conflux_profile: Value,
}

/// What a token says.
pub(super) struct Token {
    pub(super) claims: Map<String, Value>,
    /// The user's public profile; `null` without one.
    pub(super) profile: Value,
}

/// A token that one of the keys has signed, or why it is refused.
pub(super) fn verified(token: &str, keyring: &Keyring) -> Result<Token, String> {
    let (message, signature) = token.rsplit_once('.').ok_or("it is not a JWT")?;
    let (header, claims) = message.split_once('.').ok_or("it is not a JWT")?;
    let Header { alg, kid, crit, conflux_profile: profile } =
        decode(header).map_err(|why| format!("its header: {why:.200}"))?;
    if crit.is_some() {
        return Err("its header has `crit`, which is not supported".into());
    }
    let files = keyring.files();
    let mut candidates = (files.iter().flat_map(|file| &file.keys))
        .filter(|key| key.is_for(&alg))
        .filter(|key| kid.is_null() || key.id.as_ref().is_none_or(|id| kid == *id))
        .peekable();
    if candidates.peek().is_none() {
        let (alg, kid) = (format!("{alg:?}"), quoted(&kid));
        return Err(format!("no key matches its `alg` {alg:.20} and `kid` {kid}"));
    }
    if !candidates.any(|key| key.has_signed(message, signature)) {
        return Err("it was signed with a different key".into());
    }
    let claims = decode(claims).map_err(|why| format!("its claims: {why}"))?;
    Ok(Token { claims, profile })
}

/// Tolerates half an emoji, which an app leaves when it shortens a name.
fn decode<T: DeserializeOwned>(part: &str) -> Result<T, String> {
    let bytes = URL_SAFE_NO_PAD.decode(part).map_err(|error| error.to_string())?;
    let json = whole_characters(&String::from_utf8_lossy(&bytes));
    serde_json::from_str(&json).map_err(|error| error.to_string())
}

/// JSON in which each escape of half a character, which Rust's text cannot have, is one of U+FFFD.
fn whole_characters(json: &str) -> String {
    let unit = |at: usize| {
        let escape = json.get(at..at + 6)?.strip_prefix("\\u")?;
        u16::from_str_radix(escape, 16).ok()
    };
    let mut whole = String::with_capacity(json.len());
    let mut at = 0;
    while let Some(next) = json[at..].find('\\').map(|next| at + next) {
        whole += &json[at..next];
        let (text, length) = match (unit(next), unit(next + 6)) {
            (Some(0xd800..0xdc00), Some(0xdc00..0xe000)) => (&json[next..next + 12], 12),
            (Some(0xd800..0xe000), _) => ("\\ufffd", 6),
            // An escaped backslash must not begin the next escape.
            _ => {
                let escaped = json[next + 1..].chars().next().map_or(0, char::len_utf8);
                (&json[next..next + 1 + escaped], 1 + escaped)
            }
        };
        whole += text;
        at = next + length;
    }
    whole + &json[at..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_half_characters_are_replaced() {
        for (json, whole) in [
            (r#""\ud83d\ude00 \n \\ud83d é""#, r#""\ud83d\ude00 \n \\ud83d é""#),
            (r#""a\ud83d""#, r#""a\ufffd""#),
            (r#""\ude00\ud83d\ud83d\ude00""#, r#""\ufffd\ufffd\ud83d\ude00""#),
            (r#""\ud83d\u00e9""#, r#""\ufffd\u00e9""#),
            (r#"""#, r#"""#),
            ("\\", "\\"),
        ] {
            assert_eq!(whole_characters(json), whole);
        }
    }
}

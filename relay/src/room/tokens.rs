//! Who may enter a room: the tokens (JWT) that guests bring.

use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::Context as _;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use conflux::raft::Blob;
use conflux::room::GuestId;
use conflux::room::service::{Visitor, connection_id};
use serde::Deserialize;
use serde_json::{Map, Value};

use super::keys::Key;
use super::random;
use crate::options::Judges;
use crate::queue::CloseReason;

/// Connections with a token end at latest after this time. Timers are not made for centuries.
const MAX_LIFE: Duration = Duration::from_secs(365 * 24 * 60 * 60);

/// The rooms for which a token is valid. Neither kind has wildcards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The claim `room`: exactly this room.
    Room(String),
    /// The claim `roomPrefix`: every room whose name starts with this.
    Prefix(String),
}

/// What a guest may do.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Access {
    /// Whom the token names; empty without a token.
    pub(crate) subject: String,
    /// The guest's name; empty if it has none.
    pub(super) name: String,
    /// The subject and the claims that the relay does not know, as JSON.
    pub(super) claims: String,
    pub(super) role: Option<String>,
    pub(crate) may_write: bool,
    pub(super) may_judge: bool,
    /// After which time the token expires, if it does.
    pub(crate) life: Option<Duration>,
    /// The token's `iat`, in seconds since 1970.
    pub(crate) issued: Option<f64>,
}

/// Checks tokens.
pub(crate) struct Tokens {
    key: Key,
    judges: Judges,
    /// How long tokens are accepted before `nbf` and after `exp`, because clocks differ.
    leeway: Duration,
}

/// How a token is signed.
#[derive(Deserialize)]
struct Header {
    alg: String,
    /// What a reader must understand. This one understands nothing of that.
    crit: Option<Value>,
}

impl Scope {
    /// Removes the scope from a token's claims. Next to `room`, `roomPrefix` is the app's own claim.
    fn take(claims: &mut Map<String, Value>) -> Option<Self> {
        match claims.remove("room") {
            Some(room) => Some(Self::Room(room.as_str()?.into())),
            None => Some(Self::Prefix(claims.remove("roomPrefix")?.as_str()?.into())),
        }
    }

    pub(crate) fn covers(&self, room: &str) -> bool {
        match self {
            Self::Room(name) => room == name,
            Self::Prefix(prefix) => room.starts_with(prefix),
        }
    }
}

impl Access {
    /// What everybody may do if the relay checks no tokens.
    pub(crate) fn open() -> Self {
        Self { may_write: true, may_judge: true, ..Self::default() }
    }

    /// Whether a verified token has the role `judge`. Other guests may be allowed to judge, too.
    pub(crate) fn is_judge(&self) -> bool {
        self.role.as_deref() == Some("judge")
    }

    /// The same without the claims that differ between a user's tokens.
    pub(super) fn shared(&self) -> Self {
        let mut shared = Self { issued: None, ..self.clone() };
        if let Ok(mut claims) = serde_json::from_str::<Map<_, _>>(&self.claims) {
            claims.retain(|name, _| !["iat", "nbf", "jti"].contains(&name.as_str()));
            shared.claims = Value::Object(claims).to_string();
        }
        shared
    }

    /// The guest with this id, who may do this.
    pub(super) fn visitor(&self, guest: GuestId, is_for_requests: bool) -> Visitor {
        Visitor {
            guest,
            connection: connection_id(random(), is_for_requests),
            may_write: self.may_write,
            may_judge: self.may_judge,
            name: Blob::from(self.name.as_str()),
            claims: Blob::from(self.claims.as_str()),
        }
    }
}

impl Tokens {
    /// Reads the key with which tokens are verified.
    pub(crate) fn open(path: &Path, judges: Judges, leeway: Duration) -> anyhow::Result<Self> {
        let bytes = std::fs::read(path);
        let bytes = bytes.with_context(|| format!("cannot read the key {}", path.display()))?;
        let key = Key::read(&bytes);
        let key = key.with_context(|| format!("the key {} cannot be used", path.display()))?;
        // A bare public key looks like any 32 random bytes. Only the file's name gives it away.
        anyhow::ensure!(
            matches!(key, Key::Public(_)) || path.extension().is_none_or(|it| it != "pub"),
            "the key {} cannot be used: its name says that it is public, but it would be read as a \
             secret. Save a public key as PEM or JWK, or rename the file if it is a secret",
            path.display()
        );
        tracing::info!("tokens are verified with {} from {}", key.kind(), path.display());
        Ok(Self { key, judges, leeway })
    }

    /// The claims of a token that the key has signed, or why they do not count.
    ///
    /// No library for this: those that there are know neither the algorithm's newer name nor claims with
    /// half an emoji, which a page writes when it shortens a name.
    fn claims(&self, token: &str) -> Result<Map<String, Value>, String> {
        let decode = |part| URL_SAFE_NO_PAD.decode(part).ok();
        let parts = token.rsplit_once('.').and_then(|(message, signature)| {
            let (header, claims) = message.split_once('.')?;
            Some((message, decode(header)?, decode(claims)?, decode(signature)?))
        });
        let (message, header, claims, signature) = parts.ok_or("it is no JWT")?;
        let header: Header =
            serde_json::from_slice(&header).map_err(|error| format!("its header: {error}"))?;
        let algorithms = self.key.algorithms();
        if !algorithms.contains(&header.alg.as_str()) || header.crit.is_some() {
            return Err(format!("its `alg` is {:?}, and must be {algorithms:?}", header.alg));
        }
        if !self.key.has_signed(message.as_bytes(), &signature) {
            return Err("another key has signed it".into());
        }
        let claims = whole_characters(&String::from_utf8_lossy(&claims));
        serde_json::from_str(&claims).map_err(|error| format!("its claims: {error}"))
    }

    /// The claims of a token that counts now, and for how long it does.
    fn current(&self, token: &str) -> Result<(Map<String, Value>, Duration), CloseReason> {
        let refused = |why: String| {
            tracing::info!("a token was refused: {why}");
            CloseReason::Unauthorized("the relay cannot accept this token, and logs why")
        };
        let claims = self.claims(token).map_err(refused)?;
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs_f64();
        let leeway = self.leeway.as_secs_f64();
        let time = |name| claims.get(name).map(|value| value.as_f64().map_or(f64::NAN, seconds));
        if !time("nbf").is_none_or(|begins| begins <= now + leeway) {
            return Err(refused("`nbf` is no time that has come".into()));
        }
        let ends = time("exp").filter(|ends| !ends.is_nan());
        let ends = ends.ok_or_else(|| refused("`exp` does not say when it ends".into()))?;
        let left = ends + leeway - now;
        if left <= 0.0 {
            return Err(CloseReason::Expired);
        }
        let left = Duration::try_from_secs_f64(left).unwrap_or(MAX_LIFE).min(MAX_LIFE);
        Ok((claims, left))
    }

    /// The rooms that a token covers, and what its owner may do there.
    pub(crate) fn verify(&self, token: Option<&str>) -> Result<(Scope, Access), CloseReason> {
        let missing = "this relay needs a token: give the channel a `token`";
        let token = token.ok_or(CloseReason::Unauthorized(missing))?;
        let (mut claims, life) = self.current(token)?;
        claims.remove("exp");
        let why = "the token needs a string as its claim `room` or `roomPrefix`";
        let scope = Scope::take(&mut claims).ok_or_else(|| CloseReason::Forbidden(why.into()))?;
        let issued = claims.get("iat").and_then(Value::as_f64).map(seconds);
        let mut text = |name| match claims.remove(name) {
            Some(Value::String(text)) => Some(text),
            _ => None,
        };
        let role = text("role");
        let (may_write, may_judge) = match role.as_deref() {
            Some("read") => (false, false),
            Some("write") => (true, self.judges == Judges::All),
            Some("judge") => (true, true),
            _ => {
                let why = "the token's claim `role` must be `read`, `write` or `judge`";
                return Err(CloseReason::Unauthorized(why));
            }
        };
        let subject = text("sub").filter(|subject| !subject.is_empty());
        let why = "the token's claim `sub` must say who the guest is";
        let subject = subject.ok_or(CloseReason::Unauthorized(why))?;
        let name = text("name").unwrap_or_default();
        claims.insert("sub".into(), subject.clone().into());
        let claims = Value::Object(claims).to_string();
        let life = Some(life);
        Ok((scope, Access { subject, name, claims, role, may_write, may_judge, life, issued }))
    }
}

/// A token's time in seconds. From 10¹² on (the year 33658), it can only be milliseconds.
fn seconds(time: f64) -> f64 {
    if time >= 1e12 { time / 1e3 } else { time }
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

//! Who may enter a room: the tokens (JWT) that guests bring.

use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use conflux::profile::Profile;
use conflux::raft::Blob;
use conflux::room::GuestId;
use conflux::room::service::{Visitor, connection_id};
use serde_json::{Map, Value};

use super::jwt::{Token, verified};
use super::keyring::Keyring;
use crate::options::{Judges, Options};
use crate::queue::CloseReason;
use crate::random;

/// Connections with a token end at latest after this time. Timers are not made for centuries.
const MAX_LIFE: Duration = Duration::from_secs(365 * 24 * 60 * 60);
/// The largest profile, in bytes of JSON. Every guest of a room gets it.
const MAX_PROFILE: usize = 1024;

/// The rooms for which a token is valid. Neither kind has wildcards.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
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
    pub(crate) name: String,
    /// The subject and the claims that the relay does not know, as JSON.
    pub(crate) claims: String,
    /// What the other guests may know besides the name; `null` if nothing.
    pub(crate) profile: Value,
    pub(crate) role: Option<String>,
    pub(crate) may_write: bool,
    pub(crate) may_judge: bool,
    /// After which time the token expires, if it does.
    pub(crate) life: Option<Duration>,
    /// The token's `iat`, in seconds since 1970.
    pub(crate) issued: Option<f64>,
}

/// Checks tokens.
pub(crate) struct Tokens {
    pub(crate) keyring: Arc<Keyring>,
    /// The accepted values of `aud`. Empty if it is not checked.
    audiences: Vec<String>,
    /// The same for `iss`.
    issuers: Vec<String>,
    judges: Judges,
    /// How long tokens are accepted before `nbf` and after `exp`, because clocks differ.
    leeway: Duration,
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
    pub(crate) fn shared(&self) -> Self {
        let mut shared = Self { issued: None, ..self.clone() };
        if let Ok(mut claims) = serde_json::from_str::<Map<_, _>>(&self.claims) {
            claims.retain(|name, _| !["iat", "nbf", "jti"].contains(&name.as_str()));
            shared.claims = Value::Object(claims).to_string();
        }
        shared
    }

    /// The claims as a room gets them.
    pub(crate) fn claims_with_profile(&self) -> String {
        let Some(id) = self.profile.get("id") else { return self.claims.clone() };
        Profile { id: &id.to_string(), json: &self.profile.to_string() }.add_to(&self.claims)
    }

    /// The guest with this id, who may do this.
    pub(crate) fn visitor(&self, guest: GuestId, is_for_requests: bool) -> Visitor {
        Visitor {
            guest,
            connection: connection_id(random(), is_for_requests),
            may_write: self.may_write,
            may_judge: self.may_judge,
            name: Blob::from(self.name.as_str()),
            claims: Blob::from(self.claims_with_profile().as_str()),
        }
    }
}

impl Tokens {
    /// Loads the keys. Returns `None` if the relay has none.
    pub(crate) fn open(options: &Options) -> anyhow::Result<Option<Self>> {
        if options.auth_key.is_empty() {
            return Ok(None);
        }
        Ok(Some(Self {
            keyring: Keyring::open(&options.auth_key)?,
            audiences: options.auth_audience.clone(),
            issuers: options.auth_issuer.clone(),
            judges: options.judges(),
            leeway: Duration::from_secs(options.leeway.into()),
        }))
    }

    /// A token that is correctly signed and meant for this relay.
    fn read(&self, token: &str) -> Result<Token, String> {
        let Token { claims, profile } = verified(token, &self.keyring)?;
        let is_valid = profile["id"].is_string() && profile.to_string().len() <= MAX_PROFILE;
        if !is_valid && !profile.is_null() {
            return Err(format!(
                "its profile must have a string `id`, and at most {MAX_PROFILE} bytes"
            ));
        }
        for (name, accepted) in [("aud", &self.audiences), ("iss", &self.issuers)] {
            let claim = claims.get(name).unwrap_or(&Value::Null);
            let matches = |wanted: &String| match claim {
                Value::Array(list) if name == "aud" => list.iter().any(|value| value == wanted),
                value => value == wanted,
            };
            if !accepted.is_empty() && !accepted.iter().any(matches) {
                return Err(format!("its `{name}` is {claim}, and must be one of {accepted:?}"));
            }
        }
        Ok(Token { claims, profile })
    }

    /// A token that counts now, and for how long it does.
    fn current(&self, token: &str) -> Result<(Token, Duration), CloseReason> {
        let refused = |why: String| {
            tracing::info!("a token was refused: {why}");
            CloseReason::Unauthorized("the token is invalid: see the relay's log for the reason")
        };
        let Token { claims, profile } = self.read(token).map_err(refused)?;
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs_f64();
        let leeway = self.leeway.as_secs_f64();
        let time = |name| claims.get(name).map(|value| value.as_f64().map_or(f64::NAN, seconds));
        if !time("nbf").is_none_or(|begins| begins <= now + leeway) {
            return Err(refused("`nbf` is in the future or not a number".into()));
        }
        let ends = time("exp").filter(|ends| !ends.is_nan());
        let ends = ends.ok_or_else(|| refused("`exp` is missing or not a number".into()))?;
        let left = ends + leeway - now;
        if left <= 0.0 {
            return Err(CloseReason::Expired);
        }
        let left = Duration::try_from_secs_f64(left).unwrap_or(MAX_LIFE).min(MAX_LIFE);
        Ok((Token { claims, profile }, left))
    }

    /// The rooms that a token covers, and what its owner may do there.
    pub(crate) fn verify(&self, token: Option<&str>) -> Result<(Scope, Access), CloseReason> {
        let missing = "this relay needs a token: give the channel a `token`";
        let token = token.ok_or(CloseReason::Unauthorized(missing))?;
        let (Token { mut claims, profile }, life) = self.current(token)?;
        claims.remove("exp");
        let why = "the token's claim `room` or `roomPrefix` must be a string";
        let scope = Scope::take(&mut claims).ok_or_else(|| CloseReason::Forbidden(why.into()))?;
        let issued = claims.get("iat").and_then(Value::as_f64).map(seconds);
        let mut text = |name| match claims.remove(name) {
            Some(Value::String(text)) => Some(text),
            // Only integers: rounding could give two users the same id.
            Some(Value::Number(id)) if name == "sub" && !id.is_f64() => Some(id.to_string()),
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
        let why = "the token's claim `sub` must identify the user";
        let subject = subject.ok_or(CloseReason::Unauthorized(why))?;
        let name = text("name").unwrap_or_default();
        claims.insert("sub".into(), subject.clone().into());
        // Methods that only the server may call look for this.
        if role.as_deref() == Some("judge") {
            claims.insert("role".into(), "judge".into());
        }
        let claims = Value::Object(claims).to_string();
        let life = Some(life);
        Ok((
            scope,
            Access { subject, name, claims, profile, role, may_write, may_judge, life, issued },
        ))
    }
}

/// A token's time in seconds. From 10¹² on (the year 33658), it can only be milliseconds.
fn seconds(time: f64) -> f64 {
    if time >= 1e12 { time / 1e3 } else { time }
}

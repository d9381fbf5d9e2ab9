//! The first message of a connection, and the guest's id.

use conflux::order::NEXT_JUDGE;
use conflux::room::{Epoch, GuestId};
use serde::Deserialize;
use sha2::{Digest as _, Sha256};

use crate::queue::CloseReason;

/// How long a guest's secret can be, in bytes.
const SECRET: std::ops::RangeInclusive<usize> = 16..=128;

/// Pages look for the words "version of Conflux", and report that they are outdated.
const TOO_OLD: CloseReason =
    CloseReason::BadFrame("the relay no longer serves this version of Conflux: update the page");

/// The first message of a connection, as JSON.
#[derive(Deserialize)]
pub(super) struct Hello {
    /// What only this guest knows.
    secret: String,
    /// What the guest may do, as a JWT. Rooms that are open need none.
    pub(super) token: Option<String>,
    /// The client has flow control ([`conflux::flow`]), which is required.
    #[serde(default)]
    flow: bool,
    /// See [`Hello::epoch`]. It is required.
    epoch: Option<Epoch>,
}

impl Hello {
    /// Reads the message.
    pub(super) fn read(text: &str) -> Result<Self, CloseReason> {
        let why = "the first message must be JSON with a `secret` of 16 to 128 characters";
        let hello = serde_json::from_str(text).ok();
        let is_good = |hello: &Self| SECRET.contains(&hello.secret.len());
        let hello = hello.filter(is_good).ok_or(CloseReason::BadFrame(why))?;
        if hello.flow && hello.epoch.is_some() { Ok(hello) } else { Err(TOO_OLD) }
    }

    /// An epoch of the room that the guest's pending work was meant for, or 0.
    pub(super) fn epoch(&self) -> Epoch {
        self.epoch.unwrap_or_default()
    }

    /// The guest's id. It stays the same when the guest connects again, and nobody who lacks the
    /// secret can take it. `subject` is whom the guest's token names.
    pub(super) fn guest(&self, subject: &str) -> GuestId {
        let mut hash = Sha256::new();
        for part in [self.secret.as_str(), subject] {
            // The length comes first, so that different parts never have the same bytes.
            hash.update((part.len() as u64).to_le_bytes());
            hash.update(part);
        }
        let first = hash.finalize().first_chunk().copied().unwrap_or_default();
        // 0 is the relay itself.
        GuestId::from_le_bytes(first).clamp(1, NEXT_JUDGE - 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hello(secret: &str) -> Result<Hello, CloseReason> {
        Hello::read(&format!(r#"{{"secret": {secret:?}, "flow": true, "epoch": 0, "more": 1}}"#))
    }

    #[test]
    fn an_id_depends_on_the_secret_and_the_subject_and_on_nothing_else() {
        let id = |secret: &str, subject: &str| hello(secret).expect("good").guest(subject);
        let secret = "0123456789abcdef";
        assert_eq!(id(secret, "a"), id(secret, "a"));
        assert_ne!(id(secret, "a"), id(secret, "b"));
        assert_ne!(id(&format!("{secret}a"), ""), id(secret, "a"));
    }

    #[test]
    fn a_secret_must_have_16_to_128_characters() {
        assert!(hello(&"x".repeat(16)).is_ok() && hello(&"x".repeat(128)).is_ok());
        assert!(hello(&"x".repeat(15)).is_err() && hello(&"x".repeat(129)).is_err());
        assert!(Hello::read("{}").is_err() && Hello::read("hello").is_err());
    }
}

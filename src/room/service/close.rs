//! Why the relay closes a socket.

use std::borrow::Cow;

use serde::{Deserialize, Deserializer, Serialize};

/// How long the reason in a close frame can be, in bytes (RFC 6455, 5.5).
const MAX_REASON: usize = 123;

/// Why the relay closes a socket.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(into = "(u16, String)")]
pub enum CloseReason {
    /// The socket sent something that the relay does not understand.
    BadFrame(&'static str),
    /// The socket reads too slowly.
    TooSlow,
    /// Another client is connected with the same id.
    Replaced,
    /// The same client has a newer connection.
    Renewed,
    /// The socket was silent for longer than the idle timeout.
    Idle,
    /// The socket sent a message that is larger than this, in bytes.
    TooLarge(usize),
    /// The judge proposes entries faster than the log can take them.
    TooFast,
    /// The guest's token is missing, or no good.
    Unauthorized(&'static str),
    /// The guest's token is for another room, or its page's origin may not connect.
    Forbidden(Cow<'static, str>),
    /// The guest's token has expired.
    Expired,
    /// The guest's new token has another subject or role.
    AccessChanged,
    /// There is no place for another connection. The text says which limit is reached.
    Full(String),
    /// The socket's room has stopped, because its log does not work. The text names the room and
    /// what to do.
    Stopped(String),
    /// Another relay has kept the socket's room, which is opened anew.
    Reopened,
    /// The room is deleted.
    Deleted,
    /// The guest remembers a room that was deleted, and the name belongs to a new one now.
    Recreated,
    /// The other nodes of the cluster are connected to another relay.
    Misdirected,
    /// The relay shuts down.
    GoingAway,
    /// Another relay has a reason, with this code.
    Other(u16, String),
}

impl From<CloseReason> for (u16, String) {
    fn from(reason: CloseReason) -> Self {
        let (code, why) = reason.code_and_reason();
        (code, why.into())
    }
}

impl<'de> Deserialize<'de> for CloseReason {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (code, why) = Deserialize::deserialize(deserializer)?;
        // Guests inside a relay act on these, also if another relay keeps their room.
        let known = [Self::Reopened, Self::Deleted, Self::Recreated];
        Ok(known
            .into_iter()
            .find(|it| it.code_and_reason().0 == code)
            .unwrap_or(Self::Other(code, why)))
    }
}

impl CloseReason {
    /// All close codes.
    pub const CODES: [u16; 16] = [
        1001, 1009, 1012, 4400, 4401, 4403, 4404, 4405, 4408, 4409, 4410, 4419, 4421, 4429, 4500,
        4503,
    ];

    /// The WebSocket close code and reason.
    pub fn code_and_reason(&self) -> (u16, Cow<'static, str>) {
        let (code, why) = match self {
            Self::BadFrame(why) => (4400, *why),
            Self::TooSlow => (4408, "this connection reads too slowly"),
            Self::Replaced => (4409, "another client has taken this id"),
            Self::Renewed => (1001, "this client has a newer connection"),
            Self::AccessChanged => (1001, "the token's user or role has changed: reconnect"),
            Self::Idle => (4410, "this connection was idle for too long"),
            Self::TooLarge(max) => {
                return (1009, format!("a message may have {max} bytes at most").into());
            }
            Self::TooFast => (4429, "this connection sends faster than the relay can store"),
            Self::Unauthorized(why) => (4401, *why),
            Self::Forbidden(why) => return (4403, shortened(why).to_string().into()),
            Self::Expired => (4419, "the token has expired: connect with a new one"),
            Self::Full(why) => return (4503, shortened(why).to_string().into()),
            Self::Stopped(why) => return (4500, shortened(why).to_string().into()),
            Self::Other(code, why) => return (*code, shortened(why).to_string().into()),
            Self::Reopened => (1012, "the relay reopened the room: reconnect"),
            Self::Deleted => (4404, "the room was deleted"),
            Self::Recreated => (4405, "the room was deleted, and a new one has its name"),
            Self::Misdirected => (4421, "another relay hosts this cluster: route its nodes there"),
            Self::GoingAway => (1001, "the relay is shutting down"),
        };
        (code, why.into())
    }
}

/// As much of a text as fits into a close frame.
fn shortened(text: &str) -> &str {
    let fits = |end: &usize| text.is_char_boundary(*end);
    let end = (0..=text.len().min(MAX_REASON)).rev().find(fits);
    &text[..end.unwrap_or_default()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_fits_into_a_close_frame() {
        let (code, text) = CloseReason::Stopped("ü".repeat(100)).code_and_reason();
        assert_eq!((code, &*text), (4500, "ü".repeat(61).as_str()));
    }
}

//! What the relay tells guests besides the messages of its protocol.
//!
//! Frame version 3 has no message for a note, so it travels as the identity of the guest [`EVERYONE`].

use serde::{Deserialize, Serialize};

use super::protocol::{FromRelay, GuestId};
use crate::encode::encode;
use crate::presence::EVERYONE;
use crate::raft::Blob;

/// See the [module](self). New variants come at the end, and a guest ignores one that it does not know.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Note {
    /// The `name` in the tokens of guests that use presence.
    Names(Vec<(GuestId, Blob)>),
    /// The server that should judge the room cannot open it.
    NoJudge {
        /// The error's code.
        code: String,
        /// The error's message.
        message: String,
    },
    /// The [profiles](crate::profile) of guests that use presence, as JSON. Empty if one is withdrawn.
    Profiles(Vec<(GuestId, Blob)>),
    /// To the judge: somebody waits for a saved state that has all actions so far.
    SaveRequested,
    /// To the judge: this guest's token was revoked, so its waiting performs must not run.
    Revoked(GuestId),
}

impl Note {
    /// The note that this message carries, if any.
    pub fn read(message: &FromRelay) -> Option<Self> {
        let FromRelay::Guest { id: EVERYONE, claims, .. } = message else { return None };
        postcard::from_bytes(claims.as_slice()).ok()
    }
}

impl From<Note> for FromRelay {
    fn from(note: Note) -> Self {
        Self::Guest { id: EVERYONE, name: Blob::default(), claims: encode(&note).into() }
    }
}

//! A connected guest, as the tasks of its socket and of its room know it.

use conflux::raft::Blob;
use conflux::room::{ConnectionId, FromRelay, GuestId};
use serde::{Deserialize, Serialize};

use super::random;

/// Connections with smaller numbers serve HTTP requests. A field for that would change the messages
/// that older relays read.
const FIRST_USER: ConnectionId = 1 << 48;

/// A number for a new connection.
pub(super) fn new_connection(is_for_requests: bool) -> ConnectionId {
    if is_for_requests { random() % FIRST_USER } else { random() | FIRST_USER }
}

/// Who is connected.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Visitor {
    /// The guest's id.
    pub(super) guest: GuestId,
    /// A random number for this connection.
    pub(super) connection: ConnectionId,
    /// Other guests get what it sends.
    pub(super) may_write: bool,
    /// It may judge.
    pub(super) may_judge: bool,
    /// Its name; empty if it has none.
    pub(super) name: Blob,
    /// What else its token says, as JSON; empty if it has none.
    pub(super) claims: Blob,
}

impl Visitor {
    /// The same as a guest inside the relay, which serves HTTP requests.
    pub(super) fn for_requests(self) -> Self {
        Self { connection: new_connection(true), ..self }
    }

    pub(super) fn is_for_requests(&self) -> bool {
        self.connection < FIRST_USER
    }

    /// The answer when the guest enters.
    pub(super) fn welcome(&self, anew: bool) -> FromRelay {
        let Self { guest, connection, may_write, .. } = *self;
        FromRelay::Welcome { guest, connection, may_write, anew }
    }

    /// Who that is, for the guest itself and for the judge.
    pub(super) fn introduction(&self) -> FromRelay {
        let (name, claims) = (self.name.clone(), self.claims.clone());
        FromRelay::Guest { id: self.guest, name, claims }
    }
}

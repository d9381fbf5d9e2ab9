//! A connected guest's identity and rights.

use serde::{Deserialize, Serialize};

use crate::profile::Profile;
use crate::raft::Blob;
use crate::room::protocol::{ConnectionId, FromRelay, GuestId};

/// Connections with smaller numbers serve HTTP requests. A field for that would change the messages
/// between relays.
const FIRST_USER: ConnectionId = 1 << 48;

/// A number for a new connection.
pub fn connection_id(random: u64, is_for_requests: bool) -> ConnectionId {
    if is_for_requests { random % FIRST_USER } else { random | FIRST_USER }
}

/// Who is connected.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Visitor {
    /// The guest's id.
    pub guest: GuestId,
    /// A random number for this connection.
    pub connection: ConnectionId,
    /// Other guests get all that it sends, and not only its presence and broadcasts.
    pub may_write: bool,
    /// It may judge.
    pub may_judge: bool,
    /// Its name; empty if it has none.
    pub name: Blob,
    /// What else its token says, as JSON; empty if it has none.
    pub claims: Blob,
}

impl Visitor {
    /// Whether this is no user: it serves HTTP requests, or judges on demand.
    pub fn is_for_requests(&self) -> bool {
        self.connection < FIRST_USER
    }

    /// Whether this is a node of `serveRooms`.
    pub fn is_service(&self) -> bool {
        self.is_for_requests() && self.may_judge
    }

    /// Its public profile, as JSON; empty if it has none.
    pub(super) fn profile(&self) -> Blob {
        Profile::read(self.claims.text()).map(|it| it.json.into()).unwrap_or_default()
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

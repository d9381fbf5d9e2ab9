//! What relays and judge services tell each other about rooms.

use conflux::room::service::Saved;
use serde::{Deserialize, Serialize};

use crate::tokens::Scope;

/// A random number for a service's connection.
pub(crate) type ServiceId = u64;

/// A connected service, and what it offers to judge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Offer {
    pub(crate) id: ServiceId,
    pub(crate) rooms: Scope,
    /// Its app version.
    pub(crate) version: u32,
    /// How long it stays in a room without users, in ms.
    pub(crate) idle_timeout: u32,
    /// It has a `seed` hook.
    pub(crate) seeds: bool,
    /// It has a `mirror` hook.
    pub(crate) mirrors: bool,
    /// It has an `onOpen` hook.
    pub(crate) opens: bool,
}

impl Offer {
    /// Whether the service has work in a room whose users need no judge yet.
    pub(crate) fn has_work_in(&self, room: Saved) -> bool {
        self.opens || self.version != room.version || self.mirrors && !room.is_mirrored
    }
}

/// From the relay that owns a room to a service. It is repeated until it has taken effect.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum Announcement {
    /// The room needs a judge. The log of a new room is empty.
    Join { room: String, is_new: bool },
    /// The room has no users.
    Leave { room: String },
}

/// From one relay to another. It may be lost.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Gossip {
    /// All services that are connected to the sender.
    Offers(Vec<Offer>),
    /// For a service that is connected to the receiver.
    Announce(ServiceId, Announcement),
}

//! What happens to a room: its task handles one event after the other.

use conflux::room::service::{Input, Life, Visitor};
use conflux_relay::log::Error;
use tokio::sync::OwnedSemaphorePermit;

use crate::queue::Outbox;

/// What happens to a room. Large values are boxed, because even an idle room's queue has 32 slots.
pub(crate) enum Event {
    /// A guest has connected.
    Arrived(Box<Visitor>, Outbox),
    /// An input for the service. The permit accounts for its memory while it waits.
    Input(Box<Input>, Option<OwnedSemaphorePermit>),
    /// The room's size, in bytes.
    Size(u64),
    /// The room was deleted, created or replaced.
    Changed,
    /// A guest that has connected has read this from the log. A reset is announced in no other way.
    Life(Life),
    /// The room's log does not work.
    Failed(Error),
}

impl From<Input> for Event {
    fn from(input: Input) -> Self {
        Self::Input(Box::new(input), None)
    }
}

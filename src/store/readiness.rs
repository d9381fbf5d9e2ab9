//! Whether a node's state may be used to settle performs and reads.

use super::machine::Failure;

/// Whether a node's state is ready to settle its user's requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Readiness {
    /// Everything is settled as soon as its outcome is known.
    Settles,
    /// Nothing is settled for now, because the state may be wrong.
    Held,
    /// Nothing is sent and settled for now: this node's code is newer than the cluster's, and it has no
    /// state.
    Paused,
    /// The cluster runs newer code. What has been sent is settled when it is known whether it has run,
    /// and everything else fails.
    Outdated(Failure),
    /// Everything fails: this node does not know the right state.
    Refuses(Failure),
}

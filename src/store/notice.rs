//! What a store tells the app besides its state.

use super::machine::Failure;
use crate::raft::Blob;

/// Something that the app may want to log or show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// This leader has replayed the actions of an earlier run.
    Replayed(Doubt),
    /// This node's reducer is deterministic, and is not the one that the others run.
    OtherBuild,
    /// This service has accepted or rejected a perform. Its action is not committed yet.
    Judged {
        /// The method's name.
        method: String,
        /// What the performer's token says, as JSON.
        claims: Blob,
        /// The id that the method sees.
        id: u64,
        /// Why it was rejected.
        failure: Option<Failure>,
    },
}

/// Why the result of a replay may not be the state that users saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// No hash was stored after the last actions.
    Unverified,
    /// It misses the stored hash, or the reducer has failed.
    Mismatch,
    /// The actions are of this older version.
    OlderVersion(u32),
}

//! What a store tells the app about changes of its code.

/// A sign that the app's code has changed, or may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// This leader has replayed the actions of an earlier run.
    Replayed(Doubt),
    /// This node's reducer is deterministic, and is not the one that the others run.
    OtherBuild,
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

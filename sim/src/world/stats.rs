//! How a run ended.

crate::plan::numbers! {
    /// Performs and reads.
    ops: "performs and reads",
    /// Entries committed.
    committed: "entries committed",
    /// Terms that had a leader.
    elections: "leaders elected",
    /// Processes that died and started again.
    crashes: "crashes",
    /// Membership changes that were requested of a leader.
    changes: "membership changes requested",
    /// Newcomers that a leader added as learners.
    admitted: "newcomers admitted",
    /// Nodes that left their cluster to join as newcomers.
    started_over: "nodes started over",
    /// Snapshots that were taken or installed.
    snapshots: "snapshots",
    /// How often a node reported that its state may be wrong.
    divergences: "divergences reported",
    /// Messages that a full buffer dropped.
    overflows: "buffer overflows",
    /// Large performs and bursts whose bytes were counted.
    transfers: "transfers",
    /// The bytes that those transfers had to send.
    bytes_needed: "bytes needed",
    /// The bytes that were sent during them.
    bytes_sent: "bytes sent",
    /// Runs whose cluster lost its majority for good while it formed. Nothing is required of them
    /// then.
    lost: "clusters lost while forming",
}

//! How a run ended.

crate::plan::numbers! {
    /// Performs and reads.
    ops: "performs and reads",
    /// Entries in the room's log.
    committed: "entries appended",
    /// Epochs: how often a guest was appointed to judge.
    epochs: "epochs",
    /// Pages that were opened.
    opened: "pages opened",
    /// Pages that closed or crashed.
    died: "died",
    /// Connections that ended.
    broken: "connections broke",
    /// Connections that fell silent.
    muted: "fell silent",
    /// Outages that were long enough to be explained to the user.
    explained: "long outages",
    /// Relays that died.
    crashes: "relays died",
    /// Appends of which the relay did not learn whether they had happened.
    unknown: "appends with an unknown outcome",
    /// Snapshots that the log has taken.
    snapshots: "snapshots stored",
    /// Snapshots that guests were sent.
    loaded: "sent",
    /// How often an older copy of the log was restored.
    restored: "logs restored",
    /// Guests that had to forget what they had of the room.
    anew: "guests began anew",
    /// Guests that went on in a restored log without learning of it.
    unnoticed: "did not notice",
    /// How often a guest missed something and entered again.
    again: "entered again",
    /// Performs that outlived their page.
    inherited: "performs inherited",
    /// Pages that have found the journals of several earlier ones.
    chains: "chains of journals",
    /// Messages for the next judge of a room at rest that have reached it.
    held: "messages for the next judge",
    /// Forged messages.
    forged: "messages forged",
    /// How often a guest reported that its state may be wrong.
    divergences: "divergences reported",
}

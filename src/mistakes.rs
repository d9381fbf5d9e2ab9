//! Deliberate bugs: known mistakes of implementations of Raft and of exactly-once execution. The
//! simulator switches one of them on, to show that its checks find it.
//!
//! They exist only in builds with debug assertions. Without those `made` is a constant `false`, and the
//! compiler removes them. Nothing that is shipped has debug assertions.

/// Declares an enum with `ALL`, the list of its variants. The simulators use it, too.
#[doc(hidden)]
#[macro_export]
macro_rules! listed_enum {
    ($(#[$meta:meta])* pub enum $name:ident { $($(#[$doc:meta])* $it:ident $(= $n:literal)?,)* }) => {
        $(#[$meta])* pub enum $name { $($(#[$doc])* $it $(= $n)?,)* }

        impl $name {
            /// Every variant, in order.
            pub const ALL: [Self; [$(Self::$it),*].len()] = [$(Self::$it),*];
        }
    };
}

listed_enum! {
/// A deliberate bug. Each variant says what the code does wrong while it is switched on.
/// Lab links contain the numbers, so they never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mistake {
    /// A majority is ⌊n/2⌋ voters (at least one) instead of ⌊n/2⌋ + 1.
    MajorityOffByOne = 1,
    /// A vote for a candidate is granted without being written.
    VoteNotPersisted,
    /// A node that enters a new term keeps the vote of the old one.
    VoteNotReset,
    /// A node votes for more than one candidate in a term.
    VoteGrantedTwice,
    /// A node votes for a candidate whose log is not up to date (paper §5.4.1).
    StaleLogElected,
    /// A leader commits entries of an older term by counting replicas (paper, figure 8).
    OldTermCounted,
    /// A follower accepts an append without entries although the log check fails.
    HeartbeatUnchecked,
    /// A follower does not replace a conflicting entry at index 1.
    FirstIndexKept,
    /// A follower truncates its log even if the entries of a message do not conflict with it.
    DuplicateTruncates,
    /// A follower commits up to the end of its own log, not only up to the end of what the message
    /// has verified.
    CommitClampedToTail,
    /// A follower acknowledges entries before they are durable.
    AcknowledgedEarly,
    /// A pre-candidate ignores a refusal that shows a newer term.
    PreVoteTermIgnored,
    /// Every election timeout of a node is the same.
    TimeoutDrawnOnce,
    /// A received snapshot replaces a log that has all the entries that it covers, and more.
    SnapshotOverNewerLog,
    /// Snapshots do not contain the session table.
    SessionsNotInSnapshot,
    /// A perform that a client sends again runs again.
    RetryAppliedTwice,
    /// A leader that may have been deposed sends a verdict without confirming its leadership.
    VerdictUnconfirmed,
    /// Verdicts are not logged, so the next leader judges those performs again, after later ones.
    VerdictJudgedAgain,
    /// Performs of an expired session run.
    ExpiredSessionRuns,
    /// A fixed cluster starts Raft when a majority of the proposed set, not all of it, has accepted
    /// the set.
    VoteBeforeFormed,
    /// A leader confirms a read without the replies of a majority.
    ReadUnconfirmed,
    /// The refusal of a message of an older term echoes its round, which a leader may take for one
    /// of its new term.
    StaleRoundEchoed,
    /// A configuration stays in force when its entry is truncated.
    ChangeNotRolledBack,
    /// A leader changes the configuration before the last change is committed.
    TwoChanges,
    /// A leader changes the configuration before an entry of its own term is committed.
    ChangeBeforeTerm,
    /// Majorities are those of the newest committed configuration, not of the newest one.
    OldQuorum,
    /// A node becomes a candidate without a PreVote, and a node that hears from a leader enters the
    /// candidate's term. So a removed node disrupts the cluster.
    RemovedDisrupts,
    /// Learners count for majorities, and vote.
    LearnerCounted,
    /// A quiesced node does not wake when another node asks for a PreVote.
    NeverWoken,
    /// A host goes on running a node although it knows that another host has taken it over.
    ZombieRunsOn,
    /// Storage accepts writes of a host that another host has replaced (an older epoch).
    EpochUnchecked,
    /// A node whose lock is granted but whose record is missing is started empty.
    EmptyStart,
    /// No host steals the lock of a node whose host is frozen.
    FrozenKeepsLock,
    /// A node that was removed from the cluster runs for ever.
    RemovedRunsOn,
    /// An adopted node is deleted before its removal is committed.
    DeletedTooEarly,
    /// Messages of a session are taken for another session with the same number; and a client keeps
    /// its session in a cluster that was founded anew.
    SessionWithoutNonce,
    /// A node keeps its own first state, and does not load the one of the cluster.
    FirstStateLocal,
    /// A node whose state is known to be wrong leads and judges.
    DivergedLeads,
    /// A node makes a snapshot of its state before a majority has found it right.
    SnapshotUnconfirmed,
    /// A node whose code is older than the state reduces and judges.
    OutdatedJudges = 41,
    /// A node that its host has adopted reduces, as the host's own node does.
    AdoptedReduces,
    /// A host that comes back into a cluster that was founded anew keeps its session, its performs
    /// and the state of the earlier cluster.
    ClientRevived = 44,
    /// The simulated browser's: a node is registered although its cluster is over and another one
    /// was founded.
    RegisteredInNextCluster,
    /// The simulated browser's: a cluster is founded in storage that was deleted after its first
    /// node was written.
    FoundedWithoutNode,
    /// A host that nobody answers, or that hears another incarnation, does not look into the
    /// registry.
    EndNotNoticed,
    /// The simulated browser's: to end a cluster deletes the registry's database in a later task.
    RegistryDeletedLate,
    /// The simulated browser's: to end a cluster deletes the nodes' databases before the registry.
    NodesDeletedFirst,
    /// The simulated browser's: a page that ends its cluster deletes whatever cluster is there by
    /// then.
    NextClusterDeleted,
    /// A follower that completes a majority commits before its own write is durable.
    CommitBeforeDurable,
    /// A read on the leader misses what a follower knows to be committed and the leader does not
    /// yet.
    ReadMissesTold,
    /// The log of a room compares only the index behind which a record is meant to stand, and no
    /// epochs.
    AppendedByIndex,
    /// A keeper takes what an old judge proposes, if the index is right.
    OldJudgeAccepted,
    /// When nobody knows whether a record was appended, the keeper goes on without it.
    UnknownTakenForNo,
    /// A guest that judged goes on after a reconnect. It lacks what was appended meanwhile.
    JudgesAfterReconnect,
    /// A judge tells a verdict before everything is durable that it had proposed before.
    VerdictBeforeDurable,
    /// A new judge of a room begins with an empty table of sessions.
    SessionsLostWithJudge,
    /// A judge takes messages about a session from any guest.
    SenderUnchecked,
    /// The simulated host's: a guest goes on with what it has when the relay has another log.
    RestoredLogContinued,
    /// A leader promotes and removes members on the strength of a new voter that may not have written yet
    /// that it is one.
    UnwrittenRelied,
    /// A voter that becomes a learner deletes its log, and after a crash votes for whoever asks.
    DemotedForgets,
    /// A guest from before a room's deletion may enter the room that is created in its place.
    DeletedWorkSent,
    /// A guest that was replaced as a slow judge is chosen again for its speed.
    SlowJudgeReturns,
    /// A room's next log does not add the indexes of the last one to its offset.
    IndexRewound,
    /// A client sends unacknowledged performs again whenever its timer fires.
    ResentOnTimer,
    /// A leader runs methods for a client that has another version of the app.
    OldPerformJudged,
}
}

#[cfg(debug_assertions)]
mod switch {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::Mistake;

    /// The number of the bug that is switched on; 0 for none.
    static MADE: AtomicUsize = AtomicUsize::new(0);

    /// Switches this bug on, and every other one off.
    pub fn make(mistake: Option<Mistake>) {
        MADE.store(mistake.map_or(0, |mistake| mistake as usize), Ordering::SeqCst);
    }

    /// Whether this bug is switched on.
    pub fn made(mistake: Mistake) -> bool {
        MADE.load(Ordering::Relaxed) == mistake as usize
    }
}

#[cfg(debug_assertions)]
pub use self::switch::{made, make};

/// Whether this bug is switched on: never, without debug assertions.
#[cfg(not(debug_assertions))]
pub const fn made(_: Mistake) -> bool {
    false
}

/// Does nothing, without debug assertions.
#[cfg(not(debug_assertions))]
pub const fn make(_: Option<Mistake>) {}

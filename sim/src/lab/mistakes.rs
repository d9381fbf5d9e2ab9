//! The known mistakes that one can switch on in the lab, in words for everybody.

use conflux::mistakes::Mistake::{self, *};
use serde::Serialize;

use crate::watch::Kind;

/// Mistakes, and what the code then does wrong.
type Texts = &'static [(Mistake, &'static str)];

/// The mistakes that a cluster in a scene can show.
const KNOWN: [(Mistake, &str); 29] = [
    (MajorityOffByOne, "Half of the nodes count as a majority."),
    (VoteNotPersisted, "A node does not persist its vote."),
    (VoteNotReset, "A node keeps its vote when a new term begins."),
    (VoteGrantedTwice, "A node votes for every candidate that asks."),
    (StaleLogElected, "A node votes for a candidate whose log is missing entries."),
    (
        OldTermCounted,
        "A leader commits entries of older terms because a majority has them (figure 8).",
    ),
    (HeartbeatUnchecked, "A heartbeat is accepted although the logs differ."),
    (FirstIndexKept, "The first entry of a log is never replaced."),
    (DuplicateTruncates, "A duplicate message truncates newer entries."),
    (
        CommitClampedToTail,
        "A follower commits entries that were not matched against the leader's log.",
    ),
    (AcknowledgedEarly, "A node acknowledges an entry before writing it to disk."),
    (PreVoteTermIgnored, "A node ignores a newer term while it requests votes."),
    (TimeoutDrawnOnce, "Election timeouts are not randomized."),
    (SnapshotOverNewerLog, "An old snapshot replaces a newer log."),
    (SessionsNotInSnapshot, "Snapshots omit which writes were already applied."),
    (RetryAppliedTwice, "A retried write is applied twice."),
    (
        VerdictUnconfirmed,
        "A leader rejects a write without confirming that it is still the leader.",
    ),
    (VerdictJudgedAgain, "The next leader evaluates rejected writes again."),
    (ExpiredSessionRuns, "A write is applied although its session has ended."),
    (ReadUnconfirmed, "A leader serves reads without confirming that it is still the leader."),
    (StaleRoundEchoed, "A late response is counted for a newer request."),
    (ChangeNotRolledBack, "A membership change stays in effect after its entry is removed."),
    (TwoChanges, "A membership change starts before the previous one is committed."),
    (ChangeBeforeTerm, "A new leader changes the membership before it has committed anything."),
    (OldQuorum, "Majorities use the old membership until the change is committed."),
    (RemovedDisrupts, "A node that was removed forces new elections."),
    (LearnerCounted, "Learners vote and count toward majorities."),
    (CommitBeforeDurable, "A follower commits an entry that is not on its disk yet."),
    (ReadMissesTold, "A read on the leader misses a write that a follower has already seen."),
];

/// The mistakes that only runs of the simulator show: with clusters that form, broken reducers and
/// several versions of an application.
const SELDOM: [(Mistake, &str); 8] = [
    (ResentOnTimer, "A client resends a write that is still on its way."),
    (VoteBeforeFormed, "A cluster starts before all its members have agreed on it."),
    (NeverWoken, "An idle node does not wake up when it is needed."),
    (FirstStateLocal, "Every node starts with its own initial state."),
    (DivergedLeads, "A node becomes leader although it knows that its state is wrong."),
    (SnapshotUnconfirmed, "A node saves its state before other nodes have verified it."),
    (OutdatedJudges, "A node with old code runs methods on new data."),
    (OldPerformJudged, "A leader runs an old version's perform on migrated data."),
];

/// The mistakes that somebody can see in a browser and its tabs.
const IN_TABS: [(Mistake, &str); 7] = [
    (ZombieRunsOn, "A tab keeps running a node that another tab has taken over."),
    (EpochUnchecked, "Storage accepts writes from a node's previous owner."),
    (EmptyStart, "A tab starts a node with empty state when its stored data is missing."),
    (FrozenKeepsLock, "No tab takes over the nodes of a frozen tab."),
    (RemovedRunsOn, "A removed node keeps running forever."),
    (DeletedTooEarly, "A node is deleted before its removal is committed."),
    (AdoptedReduces, "An adopted node computes state, with code that may be outdated."),
];

/// Those that only runs of the simulator of tabs show: users end the cluster, or delete its data.
const IN_TABS_SELDOM: [(Mistake, &str); 10] = [
    (SessionWithoutNonce, "Sessions of a deleted cluster are reused in the next one."),
    (ClientRevived, "A tab that rejoins a new cluster keeps the state of the old one."),
    (RegisteredInNextCluster, "A node of a deleted cluster is registered in the next one."),
    (FoundedWithoutNode, "A cluster is created although its first node was deleted."),
    (EndNotNoticed, "A tab that gets no response does not check whether its cluster was deleted."),
    (RegistryDeletedLate, "When a cluster is deleted, its node registry is removed too late."),
    (NodesDeletedFirst, "When a cluster is deleted, its nodes are removed before their registry."),
    (NextClusterDeleted, "Deleting a cluster also deletes the next one."),
    (UnwrittenRelied, "A new voter counts before it has written anything."),
    (DemotedForgets, "A voter that becomes a learner forgets what it has acknowledged."),
];

/// The mistakes that somebody can see in a room.
const IN_ROOMS: [(Mistake, &str); 5] = [
    (AppendedByIndex, "An append checks the log's length, but not the epoch of its last entry."),
    (OldJudgeAccepted, "The relay accepts proposals from a previous judge."),
    (
        JudgesAfterReconnect,
        "A judge that reconnects keeps its role, although it has missed entries.",
    ),
    (VerdictBeforeDurable, "A judge responds before the entries it relied on are stored."),
    (SessionsLostWithJudge, "A new judge does not know which writes were already applied."),
];

/// Those that only runs of the simulator of rooms show: with appends of which nobody knows the
/// outcome, forged messages, and logs that are restored.
const IN_ROOMS_SELDOM: [(Mistake, &str); 6] = [
    (UnknownTakenForNo, "The relay continues without knowing whether an entry was stored."),
    (SenderUnchecked, "A judge trusts a guest that claims another identity."),
    (RestoredLogContinued, "A guest does not resynchronize when the relay has an older log."),
    (DeletedWorkSent, "A guest of a deleted room can join the next room with that name."),
    (SlowJudgeReturns, "A judge that was replaced for being slow is chosen again."),
    (IndexRewound, "A mirror's index restarts when its room is replaced."),
];

/// A known mistake, for the page and the docs.
#[derive(Clone, Debug, Serialize)]
pub struct Known {
    /// Its number in [`super::Click::Mistake`].
    pub number: usize,
    /// Its name in the code.
    pub name: String,
    /// What the code does wrong.
    pub text: &'static str,
    /// The kind of world that shows it.
    pub kind: Kind,
    /// Only runs of the simulator show it.
    pub seldom: bool,
}

/// Every known mistake that one can switch on in the lab.
pub fn known_mistakes() -> Vec<Known> {
    let all: [(Texts, Kind, bool); 6] = [
        (&KNOWN, Kind::Cluster, false),
        (&SELDOM, Kind::Cluster, true),
        (&IN_TABS, Kind::Browser, false),
        (&IN_TABS_SELDOM, Kind::Browser, true),
        (&IN_ROOMS, Kind::Room, false),
        (&IN_ROOMS_SELDOM, Kind::Room, true),
    ];
    let known = |(mistakes, kind, seldom): (Texts, _, _)| {
        mistakes.iter().map(move |(mistake, text)| {
            let (number, name) = (*mistake as usize, format!("{mistake:?}"));
            Known { number, name, text, kind, seldom }
        })
    };
    all.into_iter().flat_map(known).collect()
}

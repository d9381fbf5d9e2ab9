//! Checks: how nodes whose states differ find out.
//!
//! Reducers should be deterministic, but user code may not be: it may read a clock, or one tab may
//! run other code than the rest. So from time to time the leader appends a
//! [`super::Command::Check`]. When a node applies the entry, it computes a hash of its own state and
//! sessions and sends it to the leader. The leader counts the hashes of the voters and appends the
//! one that a majority has ([`super::Command::Checked`]). A node that has another hash has
//! *diverged*: it hands leadership over and asks the leader for a good state ([`super::repair`]).
//! Term, vote, log and commit index are not touched: they are right, and other nodes count on them.
//!
//! Each node keeps its state of a check until the right hash is known. Snapshots are made of these
//! states only, so that no wrong state gets into a snapshot.
//!
//! A leader proposes no action that its own reducer refuses. So a reducer that fails on a committed
//! action is a sign of a divergence: such a node does not judge, and asks for a check at once. The
//! check may find that most nodes have the same state, for example because the reducer fails on all
//! of them since it was edited. Then the node goes on.
//!
//! The right hash is an entry, so that every node and the next leader find it at the same place.
//! The leader is one voter among others, and only breaks ties.

use super::machine::Failure;
use super::message::Hash;
use super::sessions::Sessions;
use crate::order::Order;
use crate::raft::{Blob, Index, NodeId, Position, Time};
use crate::sorted::SortedMap;

/// A leader checks the states after at most so many entries. A node that diverges again within so
/// many entries stops.
pub(super) const MAX_UNCHECKED: Index = 1024;

/// How long a node that starts may take to reduce the log behind its snapshot, in ms, if the state is
/// small.
const MAX_REPLAY: Time = 100;

/// How long a new tab waits at most for a newer snapshot, in ms.
pub(super) const MAX_JOIN_DELAY: Time = 2_000;

/// If a state takes longer to save than this, in ms, the nodes take turns: a node answers nobody
/// meanwhile, and tabs of one browser share its processors.
pub(super) const LONG_SAVE: Time = 8;

/// No state counts as one that takes longer to save than this, in ms: the page may only have stood still.
pub(super) const LONGEST_SAVE: Time = 1_000;

/// Whether the state of a node can be relied on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Health {
    /// As far as this node knows.
    Sound,
    /// The reducer failed on a committed action, or an entry is damaged; the newest such entry is
    /// at this index. The first check behind it decides.
    Suspect(Index),
    /// The state is wrong, and a good one is on its way.
    Diverged,
    /// The state is wrong or unknown, and will not be mended. Performs and reads fail with this.
    Stopped(Failure),
}

/// The node's state and sessions at a check, until the state is saved.
#[derive(Debug)]
pub(super) struct Unsaved<S> {
    pub(super) at: Position,
    pub(super) state: S,
    pub(super) sessions: Sessions,
    /// The value of [`Checks::log_bytes`] at the check.
    pub(super) log_bytes: usize,
    /// When it is this node's turn to save its state.
    pub(super) due: Option<Time>,
    /// The right hash, if the others have found it already.
    pub(super) right: Option<u64>,
    /// The last decided check, if this one was applied before that was compared, as in a replay.
    /// It is compared first: otherwise a wrong state could win this check unnoticed.
    pub(super) verified: Option<Box<Self>>,
}

/// The node's own state at a check.
#[derive(Debug)]
pub(super) struct OwnState {
    pub(super) at: Position,
    /// The hash. `None` when this node has no state of this version, or cannot save it.
    pub(super) hash: Option<u64>,
    /// The state as a snapshot.
    pub(super) data: Blob,
    /// The value of [`Checks::log_bytes`] at the check.
    pub(super) log_bytes: usize,
}

/// What a node needs to store its state after a pause ([`super::idle_snapshot`]).
#[derive(Debug, Default)]
pub(super) struct Rest {
    /// When the last action was applied.
    pub(super) changed_at: Time,
    /// A confirmed state that waits for the end of the pause.
    pub(super) confirmed: Option<OwnState>,
    /// The action at this index does not wait for a pause.
    pub(super) urgent: Index,
    /// A request to save waits for its turn.
    pub(super) is_requested: bool,
    /// When a request last made this judge save.
    pub(super) granted_at: Option<Time>,
    /// The node closes once that action is stored.
    pub(super) is_closing: bool,
    /// The last applied action whose replay needs the app's code, or a later one.
    pub(super) app_action: Index,
    /// The applied actions of which that is not known yet.
    pub(super) unclassified: Vec<Blob>,
}

/// A second run of the actions before a check ([`super::rerun`]).
#[derive(Debug)]
pub(super) struct Rerun<S> {
    /// The result of the first run.
    pub(super) first: OwnState,
    pub(super) actions: std::vec::IntoIter<Blob>,
    pub(super) state: Option<S>,
}

/// What a node knows of checks.
#[derive(Debug)]
pub(super) struct Checks {
    pub(super) health: Health,
    pub(super) own: Option<OwnState>,
    /// When to send the own hash, or to ask for a check, again.
    pub(super) send_at: Time,
    /// The bytes of the entries that were applied since the last snapshot.
    pub(super) log_bytes: usize,
    /// The bytes of the entries that were applied since the last check.
    pub(super) unchecked_bytes: usize,
    /// The size of the last snapshot in bytes.
    pub(super) snapshot_bytes: usize,
    /// The size of the state in bytes when it was last saved or loaded.
    pub(super) state_bytes: usize,
    /// See [`super::Store::first_bytes`].
    pub(super) first_bytes: Option<u64>,
    /// When to check the first change since the last check.
    pub(super) change_due: Option<Time>,
    /// How long the state took to save at the last check, in ms.
    pub(super) saving_takes: Time,
    /// How long the reducer has run since a check was last decided, in ms.
    pub(super) replay_takes: Time,
    /// A state that was found right and that is to become the snapshot.
    pub(super) confirmed: Option<(Position, Blob)>,
    /// A state that was found right while the log is too short to be compacted.
    pub(super) offered: Option<(Position, Blob)>,
    /// A room's relay wants a snapshot, which no check is on its way for yet.
    pub(super) is_snapshot_wanted: bool,
    /// The check that becomes a snapshot for that reason.
    pub(super) for_snapshot: Option<Index>,
    /// The index at which the state was mended last.
    pub(super) mended: Option<Index>,
    /// That index and state, as a snapshot, until the log has a newer one.
    pub(super) adopted: Option<(Index, Blob)>,
    /// The first action that was applied after this node had caught up.
    pub(super) first_live: Option<Index>,
    /// Replayed actions up to this index need no report.
    pub(super) verified: Index,
    /// [`Order::has_resumed`] when entries were last applied.
    pub(super) has_resumed: bool,
    /// A wrong state whose cause is to be found ([`super::rerun`]).
    pub(super) wrong: Option<OwnState>,
    /// The cause was found: the others run another build.
    pub(super) is_other_build: bool,
}

impl Checks {
    pub(super) fn new() -> Self {
        Self {
            health: Health::Sound,
            own: None,
            send_at: 0,
            log_bytes: 0,
            unchecked_bytes: 0,
            snapshot_bytes: 0,
            state_bytes: 0,
            first_bytes: None,
            change_due: None,
            saving_takes: 0,
            replay_takes: 0,
            confirmed: None,
            offered: None,
            is_snapshot_wanted: false,
            for_snapshot: None,
            mended: None,
            adopted: None,
            first_live: None,
            verified: 0,
            has_resumed: false,
            wrong: None,
            is_other_build: false,
        }
    }

    /// An entry of so many bytes was applied.
    pub(super) fn applied(&mut self, bytes: usize) {
        self.log_bytes += bytes;
        self.unchecked_bytes += bytes;
    }

    /// The state has changed, and is to be checked after this pause. A large one is checked less often:
    /// saving it takes half a percent of the time at most.
    pub(super) fn changed(&mut self, now: Time, pause: Time) {
        let due = now + pause.max(200 * self.saving_takes);
        self.change_due = Some(self.change_due.map_or(due, |earlier| earlier.min(due)));
    }

    /// The bytes of log that count like the reduction of an action that took so many ms. A node that
    /// starts reduces what is behind its snapshot: that shall take a moment, or a few times as
    /// long as to load the snapshot, which takes about as long as to save it.
    pub(super) fn replay_cost(&self, took: Time, threshold: usize) -> usize {
        let allowed = MAX_REPLAY.max(8 * self.saving_takes);
        usize::try_from(took * threshold as Time / allowed).unwrap_or(threshold)
    }

    /// Whether a check takes less time than a new node would need to replay the log.
    pub(super) fn beats_replay(&self) -> bool {
        self.replay_takes > MAX_REPLAY.max(self.saving_takes)
    }

    /// The states of earlier checks do not count any more.
    pub(super) fn forget_states(&mut self) {
        (self.own, self.confirmed, self.offered) = (None, None, None);
    }
}

/// What a leader knows of the newest check: the hashes that members have sent.
#[derive(Debug, Default)]
pub(super) struct Poll {
    check: Index,
    hashes: SortedMap<NodeId, Option<Hash>>,
    /// A member asks for a check.
    pub(super) is_wanted: bool,
}

impl Poll {
    /// A member sent the hash of its state at a check.
    pub(super) fn handle_hash(&mut self, from: NodeId, check: Index, hash: Option<Hash>) {
        if self.check < check {
            (self.check, self.hashes) = (check, SortedMap::new());
        }
        // A member that is behind may still send its hash of an earlier check.
        if self.check == check {
            self.hashes.insert(from, hash);
        }
    }

    /// A member that has applied everything up to `applied` asks for a check. If it has passed the
    /// `open` one and does not know of it, it has no state of that: its state was replaced since.
    pub(super) fn handle_ask(&mut self, from: NodeId, applied: Index, open: Option<Index>) {
        self.is_wanted = true;
        if let Some(check) = open.filter(|check| applied >= *check)
            && (self.check < check || !self.hashes.contains_key(&from))
        {
            self.handle_hash(from, check, None);
        }
    }

    /// The right hash, once it is known: the one that a majority of the voters has. If there is
    /// none, the one that most have, once every voter has answered; or a majority, if the check is
    /// `overdue` and a voter has this hash that does not suspect it. Of several that equally many
    /// have, the one that fewer voters suspect; and of those the leader's own.
    pub(super) fn right_hash(&self, check: Index, order: &dyn Order, overdue: bool) -> Option<u64> {
        let voters = order.members().iter().filter(|(_, member)| member.voter);
        let voters: Vec<_> = voters.map(|(id, _)| id).collect();
        let quorum = order.members().quorum();
        let hashes = (self.check == check).then_some(&self.hashes)?;
        // By hash: how many voters have it, and how many of them do not suspect it.
        let mut counts: SortedMap<u64, (usize, usize)> = SortedMap::new();
        let answers = voters.iter().filter_map(|voter| hashes.get(voter));
        let answered = answers.clone().count();
        for Hash { hash, suspect } in answers.flatten() {
            let (count, sound) = counts.get_or_insert_with(*hash, || (0, 0));
            (*count, *sound) = (*count + 1, *sound + usize::from(!suspect));
        }
        let own = hashes.get(&order.id()).copied().flatten().map(|own| own.hash);
        let (hash, (count, sound)) =
            counts.iter().max_by_key(|(hash, counts)| (**counts, Some(**hash) == own))?;
        let is_decided = *count >= quorum
            || answered == voters.len()
            || (overdue && answered >= quorum && *sound > 0);
        is_decided.then_some(*hash)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Config, Members, Raft, Saved};

    /// What node 1, which suspects its own state or not, finds right when these voters have answered so,
    /// and the check is not overdue or is.
    fn right(voters: u64, answers: &[(NodeId, Option<u64>)], suspects: bool) -> [Option<u64>; 2] {
        let config = Config::new(1, Members::voters(1..=voters));
        let raft = Raft::new(config, Saved::default(), 0, 1);
        let mut poll = Poll::default();
        for (from, hash) in answers {
            let suspect = *from == 1 && suspects;
            poll.handle_hash(*from, 7, hash.map(|hash| Hash { hash, suspect }));
        }
        assert_eq!(poll.right_hash(6, &raft, true), None, "another check");
        [false, true].map(|overdue| poll.right_hash(7, &raft, overdue))
    }

    const SOUND: bool = false;
    const SUSPECT: bool = true;

    #[test]
    fn the_hash_of_a_majority_is_right() {
        assert_eq!(right(1, &[(1, Some(5))], SOUND), [Some(5); 2]);
        assert_eq!(right(3, &[(1, Some(5))], SOUND), [None; 2]);
        assert_eq!(right(3, &[(1, Some(5)), (2, Some(5))], SOUND), [Some(5); 2]);
        assert_eq!(right(3, &[(2, Some(4)), (3, Some(4))], SOUND), [Some(4); 2]);
        assert_eq!(right(4, &[(1, Some(5)), (2, Some(5))], SOUND), [None; 2], "half of them");
        let most = [(1, Some(5)), (2, Some(4)), (3, Some(4)), (4, Some(4))];
        assert_eq!(right(5, &most, SOUND), [Some(4); 2]);
        assert_eq!(right(3, &[(1, Some(5)), (8, Some(5)), (9, Some(5))], SOUND), [None; 2]);
    }

    #[test]
    fn the_hash_that_most_have_is_right_when_all_have_answered_or_the_check_is_overdue() {
        let two_differ = [(1, Some(5)), (2, Some(4))];
        assert_eq!(right(3, &two_differ, SOUND), [None, Some(5)]);
        assert_eq!(right(4, &two_differ, SOUND), [None; 2], "no majority has answered");
        let one_of_five = [(1, Some(5)), (2, Some(4)), (3, Some(4)), (4, None)];
        assert_eq!(right(5, &one_of_five, SOUND), [None, Some(4)]);
        let all = [(1, Some(5)), (2, Some(4)), (3, Some(4)), (4, None), (5, Some(3))];
        assert_eq!(right(5, &all, SOUND), [Some(4); 2]);
    }

    #[test]
    fn of_hashes_that_equally_many_have_the_leaders_own_is_right_unless_it_is_suspect() {
        for (own, other) in [(5, 4), (4, 5)] {
            let two = [(1, Some(own)), (2, Some(other))];
            assert_eq!(right(2, &two, SOUND), [Some(own); 2]);
            assert_eq!(right(2, &two, SUSPECT), [Some(other); 2]);
            let four = [(1, Some(own)), (2, Some(other)), (3, Some(other)), (4, Some(own))];
            assert_eq!(right(4, &four, SOUND), [Some(own); 2]);
            assert_eq!(right(4, &four, SUSPECT), [Some(other); 2]);
        }
        // What most have is right even so.
        let most = [(1, Some(5)), (2, Some(4)), (3, Some(5))];
        assert_eq!(right(3, &most, SUSPECT), [Some(5); 2]);
    }

    #[test]
    fn who_has_no_state_of_the_check_abstains() {
        assert_eq!(right(3, &[(1, Some(5)), (2, None)], SOUND), [None, Some(5)]);
        assert_eq!(right(3, &[(1, None), (2, Some(4)), (3, None)], SOUND), [Some(4); 2]);
        assert_eq!(right(3, &[(1, None), (2, None), (3, None)], SOUND), [None; 2]);
    }

    #[test]
    fn who_asks_for_a_check_abstains_from_the_open_one_only_if_it_has_passed_that() {
        let raft = Raft::new(Config::new(1, Members::voters(1..=3)), Saved::default(), 0, 1);
        for (applied, decided) in [(6, None), (7, Some(5))] {
            let mut poll = Poll::default();
            poll.handle_hash(1, 7, Some(Hash { hash: 5, suspect: false }));
            poll.handle_hash(2, 7, Some(Hash { hash: 4, suspect: false }));
            poll.handle_ask(3, applied, Some(7));
            assert_eq!(poll.right_hash(7, &raft, false), decided, "applied {applied}");
        }
    }

    #[test]
    fn a_hash_that_is_only_suspected_is_not_right_because_others_abstain() {
        let abstain = [(1, Some(5)), (2, None), (3, None)];
        assert_eq!(right(5, &abstain, SOUND), [None, Some(5)]);
        assert_eq!(right(5, &abstain, SUSPECT), [None; 2], "the right one may be to come");
        assert_eq!(right(3, &abstain, SUSPECT), [Some(5); 2], "no other one is to come");
    }

    #[test]
    fn the_last_hash_of_a_node_counts() {
        let again = [(1, Some(5)), (2, Some(4)), (2, Some(5))];
        assert_eq!(right(3, &again, SOUND), [Some(5); 2]);
    }
}

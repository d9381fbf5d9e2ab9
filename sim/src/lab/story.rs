//! What happened, in sentences.

use conflux::raft::RoleName;
use serde::Serialize;

use crate::clock::Micros;
use crate::watch::{self, Glance, Role, Watched};

/// One sentence about what happened.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Line {
    /// When it happened, in µs since the run began.
    pub at: Micros,
    /// Where it happened; `None` for a fault.
    pub place: Option<usize>,
    /// `message`, `answer` for what somebody is told, `change` for what changes a node, or `fault`
    /// for an injected fault and its repair.
    pub kind: &'static str,
    /// The sentence. With a place, it begins with the name of who it is about.
    pub text: String,
}

/// Everything that happened so far.
#[derive(Debug, Default)]
pub(super) struct Told {
    lines: Vec<Line>,
    /// What each process showed at last.
    last: Vec<Glance>,
}

impl Told {
    pub(super) fn lines(&self) -> &[Line] {
        &self.lines
    }

    /// Notes a fault that the world does not report.
    pub(super) fn note_fault(&mut self, at: Micros, text: String) {
        self.lines.push(Line { at, place: None, kind: "fault", text });
    }

    /// Notes what the last event has changed.
    pub(super) fn note(&mut self, at: Micros, world: &mut dyn Watched) {
        for watch::Told { place, who, text } in world.take_told() {
            let kind = match text.chars().next() {
                Some('←') => "message",
                Some('✓' | '✗' | '?') => "answer",
                _ => "change",
            };
            self.lines.push(Line { at, place: Some(place), kind, text: format!("{who} {text}") });
        }
        for node in 0..world.nodes() {
            let now = world.glance(node);
            if self.last.len() <= node {
                self.last.push(now.clone());
            }
            if self.last[node] != now {
                let before = std::mem::replace(&mut self.last[node], now);
                let now = &self.last[node];
                let kept = world.has_entry(node, before.last);
                let place @ Some(_) = now.place else { continue };
                let is_voter = || world.view().nodes[node].member == "voter";
                for text in changes(&before, now, kept, &is_voter) {
                    let text = format!("{} {text}", now.name);
                    self.lines.push(Line { at, place, kind: "change", text });
                }
            }
        }
    }
}

/// What has changed on one node. `kept` says whether its log still has the entry with which it
/// ended. `is_voter` is slow, and only called when a leader steps down.
fn changes(before: &Glance, now: &Glance, kept: bool, is_voter: &dyn Fn() -> bool) -> Vec<String> {
    let mut changes = Vec::new();
    if !before.up || !now.up {
        return changes;
    }
    let is_new_candidate = before.term != now.term && now.role == Role::Raft(RoleName::Candidate);
    if before.role != now.role || is_new_candidate {
        changes.extend(new_role(before, now, is_voter));
    } else if before.term != now.term && matches!(now.role, Role::Raft(_)) {
        changes.push(format!("enters term {}", now.term));
    }
    if let Some(vote) = &now.vote
        && (before.term, &before.vote) != (now.term, &now.vote)
        && now.role == Role::Raft(RoleName::Follower)
    {
        changes.push(format!("votes for {vote} in term {}", now.term));
    }
    if !kept {
        changes.push(format!(
            "removes uncommitted entries from its log, which ended at {}",
            before.last
        ));
    }
    let leads = matches!(now.role, Role::Judge | Role::Raft(RoleName::Leader));
    if leads && now.last.index > before.last.index {
        changes.push(format!("appends entry {} to its own log", now.last));
    }
    if now.role == Role::Relay {
        if now.commit > before.commit {
            changes.push(format!("has stored everything up to entry {}", now.commit));
        }
        return changes;
    }
    if now.commit > before.commit {
        changes.push(format!("knows that everything up to entry {} is committed", now.commit));
    }
    changes
}

fn new_role(before: &Glance, now: &Glance, is_voter: &dyn Fn() -> bool) -> Option<String> {
    let term = now.term;
    Some(match now.role {
        Role::Raft(RoleName::PreCandidate) => {
            "times out waiting for a leader: it asks who would vote for it".into()
        }
        Role::Raft(RoleName::Candidate) => {
            format!("becomes a candidate in term {term}, and votes for itself")
        }
        Role::Raft(RoleName::Leader) => {
            format!("has a majority of the votes: it leads term {term}")
        }
        Role::Raft(RoleName::Follower) if before.role == Role::Raft(RoleName::Leader) => {
            // The core has these three reasons, and only the first changes the term.
            if term > before.term {
                format!("steps down: it has seen the newer term {term}")
            } else if is_voter() {
                "steps down: no majority has responded in time".into()
            } else {
                "steps down: it is no longer a voter".into()
            }
        }
        Role::Raft(RoleName::Follower) if before.role == Role::Raft(RoleName::PreCandidate) => {
            format!("stops asking for votes, and stays a follower in term {term}")
        }
        Role::Raft(RoleName::Follower) => format!("is a follower again, in term {term}"),
        Role::Judge => "becomes the judge: it runs the methods".into(),
        Role::Guest => "is no longer the judge".into(),
        Role::Relay => return None,
    })
}

/// Something that must always hold and does not.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Broken {
    /// When that showed, in µs since the run began.
    pub at: Micros,
    /// What does not hold, for everybody.
    pub sentence: &'static str,
    /// Who promises it.
    pub promised: &'static str,
    /// What the simulator says.
    pub detail: String,
}

/// Words of the simulator's findings, what they mean, and where it is promised.
const PROMISES: [(&str, &str, &str); 48] = [
    (
        "changes the members before",
        "A leader changed the membership before an entry of its own term was committed.",
        "Membership changes, Raft dissertation §4.1 and its correction",
    ),
    ("lead term", "Two nodes lead the same term.", "Election Safety, Raft paper §5.2"),
    (
        "acknowledged but is not committed",
        "A write was acknowledged, but is not committed.",
        "Nothing acknowledged is lost",
    ),
    (
        "was settled",
        "The result that a client received does not match the log.",
        "Exactly once, Raft paper §8",
    ),
    (
        "leader completeness",
        "A new leader lacks an entry that was committed: an acknowledged write is lost.",
        "Leader Completeness, Raft paper §5.4",
    ),
    (
        "log matching",
        "Two logs have the same entry, but not the same entries before it.",
        "Log Matching, Raft paper §5.3",
    ),
    (
        "of an older term",
        "A leader committed an entry from an older term by counting its replicas. Such an entry \
         can still be overwritten.",
        "Raft paper §5.4.2 and figure 8",
    ),
    ("goes back from term", "A node went back to an older term.", "Raft paper §5.1"),
    ("goes back", "A node's commit index decreased.", "State Machine Safety, Raft paper §5.4.3"),
    (
        "no node has committed the entry before",
        "A node committed an entry, but no node has committed the previous one.",
        "Log Matching, Raft paper §5.3",
    ),
    (
        "is committed",
        "Two nodes committed different entries at the same index.",
        "State Machine Safety, Raft paper §5.4.3",
    ),
    (
        "but has voted for",
        "A node voted for two candidates in one term.",
        "Election Safety, Raft paper §5.2",
    ),
    (
        "changes its vote",
        "A node changed its vote within a term.",
        "Election Safety, Raft paper §5.2",
    ),
    (
        "is not durable",
        "A node acknowledged data that is not on its disk yet. If it crashes now, that data is \
         lost.",
        "Persistent state, Raft paper figure 2",
    ),
    ("acknowledged", "A node acknowledged entries that it does not have.", "Raft paper §5.3"),
    (
        "not linearizable",
        "A client read an old value after a newer one was acknowledged.",
        "Linearizable reads, Raft paper §8",
    ),
    ("ran twice", "One write was applied twice.", "Exactly once, Raft paper §8"),
    (
        "runs after op",
        "Writes of one client were applied twice, or in the wrong order.",
        "Exactly once, Raft paper §8",
    ),
    (
        "which is not in its log",
        "A node uses a configuration that is no longer in its log.",
        "Membership changes, Raft dissertation §4.1",
    ),
    (
        "raises its term",
        "A node that was removed disrupts the cluster.",
        "Raft dissertation §4.2.3",
    ),
    (
        "again and again",
        "A node picks the same election timeout every time, so split votes can repeat forever.",
        "Randomized timeouts, Raft paper §5.2",
    ),
    (
        "is not that of other nodes",
        "After the same entries, two nodes have different states.",
        "State Machine Safety, Raft paper §5.4.3",
    ),
    ("did not adopt it", "A node saw a newer term and stayed in its old one.", "Raft paper §5.1"),
    ("two clusters", "Two clusters have formed, each with a majority.", "One cluster forms"),
    (
        "no leader is agreed",
        "Long after all faults have ended, the nodes do not agree on a leader.",
        "Elections terminate, Raft paper §5.2",
    ),
    (
        "sessions",
        "A closed session still exists, so its writes may be applied again.",
        "Exactly once, Raft paper §8",
    ),
    (
        "rejects a message",
        "A node sent a message that violates the protocol.",
        "Every message is one that Raft allows",
    ),
    (
        "sent an invalid message",
        "A node sent a message that violates the protocol.",
        "Every message is one that Raft allows",
    ),
    (
        "the state here differs",
        "Two nodes ran the same actions and have different data.",
        "All nodes converge on the same state",
    ),
    (
        "notified of one action twice",
        "A subscriber was notified of the same action twice.",
        "Every action is delivered once",
    ),
    (
        "share session",
        "Two clients share a session, so one receives the results of the other's writes.",
        "Exactly once, Raft paper §8",
    ),
    ("is founded beside", "Two clusters were created in one browser.", "One cluster forms"),
    (
        "never settle",
        "A request never completes, although all faults have ended.",
        "The cluster makes progress after faults end",
    ),
    (
        "never become equal",
        "Long after all faults have ended, the logs still differ.",
        "Log Matching, Raft paper §5.3",
    ),
    (
        "never recovers",
        "Long after all faults have ended, a tab has still not recovered.",
        "Any one tab is enough",
    ),
    (
        "that no tab needs",
        "Nodes stay in the browser's storage although no tab needs them.",
        "Storage use depends on the open tabs, not on all past tabs",
    ),
    (
        "are not the tabs' own nodes",
        "Long after all faults have ended, the members are not the nodes of the open tabs.",
        "The cluster has as many nodes as there are tabs",
    ),
    (
        "belongs to incarnation",
        "A write to a deleted cluster took effect in the next one.",
        "Clusters are isolated from each other",
    ),
    (
        "is in the registry of",
        "A node of a deleted cluster is registered in the next one.",
        "Clusters are isolated from each other",
    ),
    (
        "is founded without a node",
        "A cluster was created, but its first node is not stored.",
        "A node never starts without its stored data",
    ),
    (
        "nobody wants that",
        "The node registry was deleted, although the cluster was not.",
        "Nothing acknowledged is lost",
    ),
    (
        "nobody judges",
        "Long after all faults have ended, the room has no judge.",
        "Any one guest can make progress alone",
    ),
    (
        "never has everything",
        "Long after all faults have ended, a guest is still missing entries.",
        "All nodes converge on the same state",
    ),
    (
        "is not what the log has",
        "An entry that a guest considers stored differs from the relay's log.",
        "The relay's log is the source of truth",
    ),
    (
        "is closed unasked",
        "A guest closed another guest's session.",
        "A session belongs to one guest",
    ),
    (
        "is judged as one of",
        "A judge mistook one guest for another.",
        "A session belongs to one guest",
    ),
    (
        "reports",
        "A node reported a fault that cannot occur if all nodes follow the protocol.",
        "An invariant of the simulator",
    ),
    (
        "different states",
        "The nodes end with different data.",
        "State Machine Safety, Raft paper §5.4.3",
    ),
];

impl Broken {
    pub(super) fn new(at: Micros, what: &str) -> Self {
        let detail = what.lines().next().unwrap_or_default().trim_end_matches(':').to_string();
        let promise = PROMISES.iter().find(|(words, ..)| what.contains(words));
        let other = if what.starts_with("panic") {
            ("", "An assertion failed, and the node stopped.", "An assertion of the core")
        } else {
            ("", "An invariant is violated.", "An invariant of the simulator")
        };
        let (_, sentence, promised) = *promise.unwrap_or(&other);
        Self { at, sentence, promised, detail }
    }
}

//! Checking Leader Completeness (paper §5.4): every leader has all committed entries. That fails
//! only if a member's storage has gone back in time.

use super::Raft;
use super::entry::Entry;
use super::message::{Body, Chunked, Message};
use super::trail;
use super::types::{Index, MAX_TERM, Position};

impl Raft {
    /// Whether a leader's message shows that its log lacks an entry that is committed on this node.
    /// `stored_commit` is the commit index that this node had reached before it restarted.
    pub fn contradicts_committed(&self, stored_commit: Index, message: &Message) -> bool {
        if !(self.term()..=MAX_TERM).contains(&message.term) {
            return false;
        }
        let (log, commit) = (self.log(), self.commit_index().max(stored_commit));
        let differs = |at: Position| {
            // Terms never decrease along a log, which decides it for entries that are compacted here.
            (1..=commit).contains(&at.index)
                && (1..=message.term).contains(&at.term)
                && log.term(at.index).map_or(at.term > log.base().term, |term| term != at.term)
        };
        // A member that has forgotten a term lets it happen twice, so equal positions prove nothing.
        let has_other_hash = |(index, hash)| {
            index <= commit && trail::hash_at(log, index).is_some_and(|own| own != hash)
        };
        let is_replaced = |entry: &Entry| {
            let own = log.get(entry.at.index).filter(|own| own.at == entry.at);
            differs(entry.at)
                || own.is_some_and(|own| own.payload != entry.payload)
                || entry.at.index <= log.base().index
                    && has_other_hash((entry.at.index, trail::hash(entry)))
        };
        match &message.body {
            Body::Append { prev, entries, .. } => {
                differs(*prev)
                    || entries.iter().take_while(|it| it.at.index <= commit).any(is_replaced)
            }
            Body::Chunk { of: Chunked::Snapshot { last }, data, .. } => {
                let hashes = trail::read(data.as_slice()).iter().rev().copied();
                differs(*last) || (1..=last.index).rev().zip(hashes).any(has_other_hash)
            }
            Body::Chunk { of, .. } => differs(of.end()),
            _ => false,
        }
    }
}

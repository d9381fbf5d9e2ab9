//! When leadership moves to the visible tab, which the browser runs with the highest priority.
//!
//! That is only an optimization, so it must cost nothing:
//!
//! - **It waits for the application's jobs**, which the next leader would run again. For the same
//!   reason, no job starts while leadership is moving.
//! - **A tab gets one turn each time it is shown.** If the others have replaced it since, or it has
//!   not taken over, it is much slower than they are, and would only be replaced again.

use super::types::View;
use super::{Elastic, Turn};
use crate::raft::{NodeId, Term, Time};

/// For how long a leader repeats its offer to a tab that does not take over, in ms.
const OFFER_LASTS: Time = 5_000;

impl Turn {
    /// Whether the leader of `term` is still offering this turn.
    fn is_on_offer(self, term: Term, now: Time) -> bool {
        self.term == term && now < self.since + OFFER_LASTS
    }
}

impl Elastic {
    /// Whether this host, which leads in `term`, has asked another tab to take over. That tab may be
    /// in a long task, and then campaigns after Raft has given the transfer up.
    pub fn is_handing_over(&self, term: Term) -> bool {
        self.hosts.values().any(|host| host.turn.is_some_and(|it| it.is_on_offer(term, self.now)))
    }

    /// Whether this host, which leads in `term`, is to transfer the leadership to `node` now.
    pub(super) fn offer_turn(&mut self, node: NodeId, term: Term) -> bool {
        let (now, is_current) = (self.now, self.version_of(node) >= self.version);
        let is_wanted = is_current && !self.visible && self.pins == 0;
        is_wanted && self.begin_turn(node, term).is_some_and(|turn| turn.is_on_offer(term, now))
    }

    /// Records that the tab of the current leader has its turn.
    pub(super) fn note_leader(&mut self, view: &dyn View) {
        if let Some(raft) = self.own.and_then(|own| view.raft(own))
            && let Some(leader) = raft.leader()
        {
            self.begin_turn(leader, raft.term());
        }
    }

    /// The turn of the visible tab whose own node this is. It begins now unless it has before.
    fn begin_turn(&mut self, node: NodeId, term: Term) -> Option<Turn> {
        let host = self.hosts.values_mut().find(|host| host.visible && host.own == Some(node))?;
        Some(*host.turn.get_or_insert(Turn { term, since: self.now }))
    }
}

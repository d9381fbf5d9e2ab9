//! Performs with a key (the `latest` option): a newer one replaces an older one that is still unsent.
//!
//! Only the newest pending perform is ever replaced or held back, so order and numbering never change.

use super::journal::Change;
use super::queue::Queue;
use super::session::{Session, stored};
use super::{Client, DEPENDENT, Key, Outcome, Perform};
use crate::raft::Time;
use crate::store::Seq;

impl Client {
    /// Like [`Self::perform`], but replaces [`Self::replaceable`] if there is one, and returns its
    /// ticket. That ticket is never settled: the caller gives it the outcome of the new perform.
    pub fn perform_latest(&mut self, now: Time, perform: Perform, key: Key) -> Option<u64> {
        let earlier = self.replaceable(key);
        let replaced = earlier.map(|it| it.ticket);
        if let Err(failure) = self.check(&perform, earlier.map_or(0, Perform::size)) {
            self.settle(perform.ticket, Outcome::Failed(failure));
            return None;
        }
        let version = self.config.version;
        let deadline = perform.timeout.map(|ms| (self.origin + now).saturating_add(ms));
        let Session { performs, queue, .. } = self.own_mut();
        if replaced.is_some() {
            performs.pop();
        }
        queue.iter_mut().for_each(|queue| queue.note_perform(now));
        match queue {
            Some(queue) if replaced.is_some() => queue.rewrite(performs.next()),
            Some(queue) => {
                queue.push(performs.next(), &stored(&perform, version));
                deadline.inspect(|at| queue.push(performs.next(), &Change::Deadline(*at)));
            }
            None => {}
        }
        performs.push(now, perform, key);
        replaced
    }

    /// The newest pending perform, if it has this key and nobody can have sent it.
    pub fn replaceable(&self, key: Key) -> Option<&Perform> {
        self.own().replaceable(key)
    }

    /// Sets whether the page may go away without notice. Nothing is held back then.
    ///
    /// A browser may suspend such a page, and another one may send its stored performs meanwhile. So a
    /// page that is back does not replace them.
    pub fn set_leaving(&mut self, is_leaving: bool) {
        let was_leaving = std::mem::replace(&mut self.is_leaving, is_leaving);
        let own = self.own_mut();
        if was_leaving && own.queue.is_some() {
            own.fixed = own.performs.next();
        }
    }

    /// Whether the newest perform, or all pending ones together, exceed 75 % of their size limit.
    pub fn is_near_limit(&self) -> bool {
        let performs = &self.own().performs;
        let newest = performs.get(performs.next() - 1);
        newest.is_some_and(|it| it.perform.size() > self.config.action_bytes() / 4 * 3)
            || self.pending_bytes() > self.config.max_pending_bytes / 4 * 3
    }
}

impl Session {
    fn replaceable(&self, key: Key) -> Option<&Perform> {
        let seq = self.performs.next() - 1;
        let marked = self.queue.as_ref().map_or(0, Queue::sent);
        let sealed = self.shared.map_or(0, |shared| shared.end);
        let unsent = marked.max(self.unsent).max(sealed).max(self.fixed);
        let is_series = key != 0 && key != DEPENDENT;
        self.performs.get(seq).filter(|it| is_series && it.key == key && seq >= unsent)?.to_run()
    }

    /// The performs before this number may be sent. The newest one is held back until all earlier
    /// ones with its key are decided, so that a series is never faster than the cluster commits.
    pub(super) fn sendable(&self, is_leaving: bool) -> Seq {
        let newest = self.performs.next() - 1;
        let key = |seq| self.performs.get(seq).map_or(0, |it| it.key);
        let in_flight = self.performs.first_undecided()..newest;
        let is_held = !is_leaving
            && self.replaceable(key(newest)).is_some()
            && in_flight.rev().any(|seq| key(seq) == key(newest));
        newest + Seq::from(!is_held)
    }
}

//! The performs of one session that are not settled yet, by their numbers.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use super::types::{Key, Outcome, Perform, Settled};
use crate::raft::{Blob, Index, Position, Time};
use crate::store::{Failure, Seq};

/// A perform that is not settled yet.
#[derive(Debug)]
pub(super) struct Pending {
    pub(super) perform: Perform,
    pub(super) key: Key,
    /// The perform was settled with `TIMEOUT`. It is kept until its outcome is known: if the leader
    /// has not run the perform, a request without a method takes its number, so that the perform
    /// never runs behind a later one.
    pub(super) timed_out: bool,
    /// The perform must not run any more, but it may have run already: it is settled when that is
    /// known, with this failure if it has not.
    pub(super) withdrawn: Option<Failure>,
    /// Why a server has rejected it, in case the log tells that first ([`Failure::WITHHELD`]).
    pub(super) reason: Option<Failure>,
    /// When the perform times out.
    pub(super) deadline: Option<Time>,
    /// The outcome, and what this node must have applied before it settles the perform: the term is
    /// that of the leader who has told the outcome.
    pub(super) outcome: Option<(Outcome, Position)>,
}

impl Pending {
    /// The perform, if the leader still has to run it.
    pub(super) fn to_run(&self) -> Option<&Perform> {
        let runs = !self.timed_out && self.withdrawn.is_none() && self.outcome.is_none();
        runs.then_some(&self.perform)
    }
}

/// See the [module](self).
#[derive(Debug)]
pub(super) struct Performs {
    /// The number of the next perform.
    next: Seq,
    /// The performs from `next - slots.len()` on. A slot is `None` if its perform is settled but an
    /// earlier one is not: that happens when the earlier one has timed out.
    slots: VecDeque<Option<Pending>>,
    /// How many slots are `None`.
    empty_slots: usize,
    /// The bytes of method names and arguments.
    bytes: usize,
    /// When performs time out, earliest first. Settled performs are removed late.
    timeouts: BinaryHeap<Reverse<(Time, Seq)>>,
    /// Increases whenever [`Self::to_run`] may change, other than by a new perform.
    pub(super) edits: u64,
}

impl Performs {
    /// None yet. The first one gets the number 1.
    pub(super) fn new() -> Self {
        Self {
            next: 1,
            slots: VecDeque::new(),
            empty_slots: 0,
            bytes: 0,
            timeouts: BinaryHeap::new(),
            edits: 0,
        }
    }

    /// The number of the next perform.
    pub(super) fn next(&self) -> Seq {
        self.next
    }

    /// How many there are.
    pub(super) fn len(&self) -> usize {
        self.slots.len() - self.empty_slots
    }

    pub(super) fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    /// The bytes of their method names and arguments.
    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    /// One that begins with this number. Slots without a perform only use one up.
    pub(super) fn beginning_with(
        now: Time,
        first: Seq,
        slots: impl Iterator<Item = Option<Perform>>,
    ) -> Self {
        let mut performs = Self { next: first, ..Self::new() };
        for slot in slots {
            match slot {
                Some(perform) => performs.push(now, perform, 0),
                None => performs.skip(),
            }
        }
        performs.drop_settled();
        performs
    }

    /// Removes those before this number, and returns those that the user still waits for.
    pub(super) fn take_before(&mut self, seq: Seq) -> Vec<Perform> {
        self.edits += 1;
        let count = usize::try_from(seq.saturating_sub(self.first())).unwrap_or(usize::MAX);
        let others = self.slots.split_off(count.min(self.slots.len()));
        let taken = std::mem::replace(&mut self.slots, others);
        self.empty_slots -= taken.iter().filter(|slot| slot.is_none()).count();
        let taken = taken.into_iter().flatten();
        let taken: Vec<_> = taken.inspect(|pending| self.bytes -= pending.perform.size()).collect();
        self.drop_settled();
        let waiting = taken.into_iter().filter(|pending| !pending.timed_out);
        waiting.map(|pending| pending.perform).collect()
    }

    /// The number of the first slot.
    pub(super) fn first(&self) -> Seq {
        self.next - self.slots.len() as Seq
    }

    fn slot(&self, seq: Seq) -> Option<usize> {
        usize::try_from(seq.checked_sub(self.first())?).ok()
    }

    pub(super) fn get(&self, seq: Seq) -> Option<&Pending> {
        self.slots.get(self.slot(seq)?)?.as_ref()
    }

    pub(super) fn get_mut(&mut self, seq: Seq) -> Option<&mut Pending> {
        self.edits += 1;
        let at = self.slot(seq)?;
        self.slots.get_mut(at)?.as_mut()
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Pending> {
        self.edits += 1;
        self.slots.iter_mut().flatten()
    }

    /// The performs from this number on that the leader still has to run.
    pub(super) fn to_run(&self, from: Seq) -> impl Iterator<Item = (Seq, &Perform)> {
        let earlier = usize::try_from(from.saturating_sub(self.first())).unwrap_or(usize::MAX);
        let slots = (from.max(self.first())..Seq::MAX).zip(self.slots.iter().skip(earlier));
        slots.filter_map(|(seq, slot)| Some((seq, slot.as_ref()?.to_run()?)))
    }

    /// The number of the first perform whose outcome is not known.
    pub(super) fn first_undecided(&self) -> Seq {
        let is_undecided =
            |slot: &Option<Pending>| slot.as_ref().is_some_and(|pending| pending.outcome.is_none());
        let decided = self.slots.iter().position(is_undecided).unwrap_or(self.slots.len());
        self.first() + decided as Seq
    }

    /// One more, which the user asks for at the time `now`.
    pub(super) fn push(&mut self, now: Time, perform: Perform, key: Key) {
        let deadline = perform.timeout.map(|timeout| now.saturating_add(timeout));
        self.insert(Pending {
            perform,
            key,
            timed_out: false,
            withdrawn: None,
            reason: None,
            deadline,
            outcome: None,
        });
    }

    /// Removes the newest perform, which must be pending. The next one takes its number.
    pub(super) fn pop(&mut self) {
        self.edits += 1;
        self.bytes -= self.slots.pop_back().flatten().map_or(0, |it| it.perform.size());
        self.next -= 1;
        self.forget_timeouts();
    }

    /// See [`super::Client::amend`]. Returns the perform's number, if it is here.
    pub(super) fn amend(&mut self, ticket: u64, call: Option<(String, Blob)>) -> Option<Seq> {
        self.edits += 1;
        let mut all = (self.first()..).zip(&mut self.slots);
        let (seq, pending) = all.find_map(|(seq, slot)| {
            Some((seq, slot.as_mut().filter(|it| it.perform.ticket == ticket)?))
        })?;
        pending.key = 0;
        pending.timed_out |= call.is_none();
        if let Some(call) = call {
            self.bytes -= pending.perform.size();
            (pending.perform.method, pending.perform.args) = call;
            self.bytes += pending.perform.size();
        }
        Some(seq)
    }

    /// Moves those from this number on to a new list, which numbers them from 1.
    pub(super) fn split_off(&mut self, seq: Seq) -> Self {
        self.edits += 1;
        let (mut later, at) = (Self::new(), self.slot(seq.min(self.next)).unwrap_or(0));
        for slot in self.slots.split_off(at) {
            self.next -= 1;
            self.empty_slots -= usize::from(slot.is_none());
            slot.into_iter().for_each(|pending| later.insert(pending));
        }
        self.bytes -= later.bytes;
        later
    }

    /// These performs come from a journal that `original` has written. Moves its pending ones here,
    /// with their tickets and timeouts, and returns how the other tickets end. A perform that was changed
    /// after it was stored fails with `changed`, because the stored version may have run.
    pub(super) fn inherit(&mut self, original: &mut Self, changed: &Failure) -> Vec<Settled> {
        let mut settled = Vec::new();
        let known = original.next;
        let (first, slots) = (self.first(), std::mem::take(&mut self.slots));
        *self = Self { next: first, ..Self::new() };
        for (seq, stored) in (first..).zip(slots) {
            let Some(stored) = stored else {
                self.skip();
                continue;
            };
            let (ticket, call) = (stored.perform.ticket, &stored.perform);
            let is_changed =
                |it: &Pending| (&it.perform.method, &it.perform.args) != (&call.method, &call.args);
            match original.remove(seq).filter(|it| !it.timed_out) {
                None if seq >= known => self.insert(stored),
                Some(own) if is_changed(&own) => {
                    let outcome = Outcome::Failed(changed.clone());
                    settled.push(Settled { ticket: own.perform.ticket, outcome });
                    self.insert(stored);
                }
                own => {
                    settled.push(Settled { ticket, outcome: Outcome::Nothing });
                    match own {
                        Some(own) => self.insert(Pending { outcome: None, ..own }),
                        None => self.skip(),
                    }
                }
            }
        }
        self.drop_settled();
        settled
    }

    fn remove(&mut self, seq: Seq) -> Option<Pending> {
        let at = self.slot(seq)?;
        let pending = self.slots.get_mut(at)?.take()?;
        self.edits += 1;
        self.empty_slots += 1;
        self.bytes -= pending.perform.size();
        self.drop_settled();
        Some(pending)
    }

    /// Uses up the next number.
    fn skip(&mut self) {
        self.slots.push_back(None);
        self.empty_slots += 1;
        self.next += 1;
    }

    fn insert(&mut self, pending: Pending) {
        self.bytes += pending.perform.size();
        self.timeouts.extend(pending.deadline.map(|deadline| Reverse((deadline, self.next))));
        self.slots.push_back(Some(pending));
        self.next += 1;
    }

    /// Those that the user still waits for are performed again, in another session.
    pub(super) fn forget_outcomes(&mut self) {
        self.edits += 1;
        for slot in &mut self.slots {
            if let Some(pending) = slot.take_if(|pending| pending.timed_out) {
                self.empty_slots += 1;
                self.bytes -= pending.perform.size();
            }
            slot.iter_mut().for_each(|pending| pending.outcome = None);
        }
        self.drop_settled();
    }

    /// When the next perform times out.
    pub(super) fn deadline(&self) -> Option<Time> {
        self.timeouts.peek().map(|Reverse((deadline, _))| *deadline)
    }

    /// The next perform whose time is over, unless it was settled.
    pub(super) fn take_expired(&mut self, now: Time) -> Option<(Seq, &mut Pending)> {
        loop {
            let Reverse((at, seq)) = *self.timeouts.peek()?;
            if now < at {
                return None;
            }
            self.timeouts.pop();
            // The timeout may belong to a perform that was replaced.
            if self.get(seq).is_some_and(|it| !it.timed_out && it.deadline == Some(at)) {
                return Some((seq, self.get_mut(seq)?));
            }
        }
    }

    /// Withdraws the performs whose time is over.
    pub(super) fn withdraw_expired(&mut self, now: Time) {
        while let Some((_, pending)) = self.take_expired(now) {
            let why = "its page closed before it could be sent, and it has expired";
            pending.withdrawn = Some(Failure::new("NOT_SENT", why));
        }
    }

    /// Removes the performs whose outcome is known and applied here, in the order in which they were
    /// issued, and returns how they end. Those that timed out do not block others behind them.
    pub(super) fn take_settled(&mut self, applied: Index) -> Vec<Settled> {
        let mut settled = Vec::new();
        for at in 0..self.slots.len() {
            let slot = &mut self.slots[at];
            let Some(pending) = slot else { continue };
            match &pending.outcome {
                Some((_, at)) if at.index <= applied => {}
                None if pending.timed_out => continue,
                _ => break,
            }
            let Some(pending) = slot.take() else { continue };
            self.empty_slots += 1;
            self.bytes -= pending.perform.size();
            if let Some((outcome, _)) = pending.outcome
                && !pending.timed_out
            {
                settled.push(Settled { ticket: pending.perform.ticket, outcome });
            }
        }
        self.drop_settled();
        settled
    }

    /// Removes the empty slots in front.
    fn drop_settled(&mut self) {
        while let Some(None) = self.slots.front() {
            self.slots.pop_front();
            self.empty_slots -= 1;
        }
        self.forget_timeouts();
    }

    /// Removes timeouts of settled performs. Some may stand behind the timeout of a pending one: they are
    /// removed when there are many, so that memory stays bounded.
    fn forget_timeouts(&mut self) {
        while let Some(Reverse((_, seq))) = self.timeouts.peek()
            && self.get(*seq).is_none()
        {
            self.timeouts.pop();
        }
        if self.timeouts.len() > 2 * self.slots.len() + 64 {
            for timeout @ Reverse((_, seq)) in std::mem::take(&mut self.timeouts) {
                if self.get(seq).is_some() {
                    self.timeouts.push(timeout);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeouts_of_settled_performs_do_not_pile_up() {
        let mut performs = Performs::new();
        let perform = |ticket, timeout| Perform {
            ticket,
            method: "add".into(),
            args: "[]".into(),
            timeout: Some(timeout),
            optimistic: false,
        };
        // One perform is always pending that times out before those that are settled.
        performs.push(0, perform(0, 10), 0);
        let mut most = 0;
        for round in 1..1000 {
            performs.push(round, perform(2 * round - 1, 1_000_000), 0);
            performs.push(round, perform(2 * round, 10), 0);
            for seq in [2 * round - 1, 2 * round] {
                let outcome = Some((Outcome::Nothing, Position::new(round, 1)));
                performs.get_mut(seq).expect("it is pending").outcome = outcome;
            }
            assert_eq!((performs.take_settled(round).len(), performs.len()), (2, 1));
            assert_eq!(performs.deadline(), Some(round + 10));
            most = most.max(performs.timeouts.len());
        }
        assert_eq!(most, 2 + 64, "two for the pending perform, and 64");
    }
}

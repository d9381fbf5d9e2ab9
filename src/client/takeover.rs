//! Decides who takes over the stored performs of pages that are gone.
//!
//! Each page holds the lock of its queue, so a queue with a free lock is an orphan. A new page adopts
//! one orphan as its own queue. It prefers the one its tab had before a reload, which keeps the user's
//! performs in order. It then drains the other orphans, one at a time.

/// A result from storage, locks or a draining guest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// Starts a scan: the number of stored queues, and the index of this tab's previous one.
    Listed(usize, Option<usize>),
    /// A live page holds the lock.
    Busy,
    /// The lock was granted. The queue has this many pending performs.
    Locked(usize),
    /// The draining guest has stopped; `true` if it settled every perform.
    Drained(bool),
}

/// What the page does next. After `Adopt`, `Create` and `Remove` it starts another scan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Try to lock the queue with this index.
    Lock(usize),
    /// Continue the locked queue as this page's own, as the same guest.
    Adopt,
    /// Start an empty queue, as a new guest.
    Create,
    /// Run a separate guest that settles the locked queue's performs.
    Drain,
    /// Delete the locked queue.
    Remove,
    /// Unlock the queue and stop scanning: this page is closed or outdated.
    Stop,
    /// There are no orphans. Scan again later.
    Wait,
}

/// The queues that the current scan has yet to try.
#[derive(Debug, Default)]
pub(super) struct Scan {
    untried: std::ops::Range<usize>,
    previous: Option<usize>,
    /// The page has adopted or created its own queue.
    pub(super) has_queue: bool,
}

impl Scan {
    pub(super) fn handle(&mut self, event: Event) -> Step {
        let next = match event {
            Event::Listed(count, previous) => {
                (self.untried, self.previous) = (0..count, previous);
                previous.or_else(|| self.untried.next())
            }
            Event::Busy => self.untried.find(|index| Some(*index) != self.previous),
            Event::Locked(_) if !self.has_queue => return Step::Adopt,
            Event::Locked(0) | Event::Drained(true) => return Step::Remove,
            Event::Locked(_) => return Step::Drain,
            Event::Drained(false) => return Step::Stop,
        };
        next.map_or(if self.has_queue { Step::Wait } else { Step::Create }, Step::Lock)
    }
}

#[cfg(test)]
mod tests {
    use super::Event::*;
    use super::Step::*;
    use super::*;

    fn run<const N: usize>(has_queue: bool, events: [Event; N]) -> [Step; N] {
        let mut scan = Scan { has_queue, ..Scan::default() };
        events.map(|event| scan.handle(event))
    }

    #[test]
    fn a_new_page_tries_its_tabs_queue_first_and_every_queue_once() {
        let steps = run(false, [Listed(3, Some(1)), Busy, Busy, Busy]);
        assert_eq!(steps, [Lock(1), Lock(0), Lock(2), Create]);
        assert_eq!(run(false, [Listed(2, None), Busy, Locked(0)]), [Lock(0), Lock(1), Adopt]);
        assert_eq!(run(false, [Listed(0, None)]), [Create]);
    }

    #[test]
    fn an_orphan_is_removed_only_when_nothing_in_it_is_pending() {
        let one = Listed(1, None);
        assert_eq!(run(true, [one, Busy, one, Locked(0)]), [Lock(0), Wait, Lock(0), Remove]);
        assert_eq!(run(true, [one, Locked(2), Drained(true)]), [Lock(0), Drain, Remove]);
        assert_eq!(run(true, [one, Locked(2), Drained(false)]), [Lock(0), Drain, Stop]);
    }
}

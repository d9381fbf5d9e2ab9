//! What a browser stores of a page's performs, so that the next page can go on.
//!
//! All pages share one browser. Each place has one queue, which is locked while a page is open there.

use conflux::client::takeover::{self, Step};

use super::*;

/// The log of one page.
#[derive(Debug, Default)]
pub(super) struct Queue {
    /// What is durable.
    file: Vec<u8>,
    pub(super) writes: VecDeque<client::Record>,
    /// The performs that the present page has found.
    inherited: Vec<OpId>,
    /// What was asked before that page. The rest of it died with the pages of the time.
    before: OpId,
    /// The place and start of the page that runs this guest to drain the queue.
    drained_by: Option<(usize, u32)>,
}

impl Page {
    /// Takes over the identity and the queue of a page that is gone, if it has stored one.
    pub(super) fn inherit(&mut self, gone: &mut Self) {
        if !gone.queue.file.is_empty() {
            self.queue.file = std::mem::take(&mut gone.queue.file);
            self.user = gone.user.clone();
            (self.client, self.machine.client) = (gone.client, gone.client);
        }
    }
}

impl Queue {
    /// Whether the present page has to settle this.
    pub(super) fn has(&self, op: OpId) -> bool {
        op > self.before || self.inherited.contains(&op)
    }

    /// The next writes are durable. Returns the number of the last one.
    pub(super) fn finish(&mut self, count: usize) -> Option<u64> {
        let done = self.writes.drain(..count).map(|record| {
            if record.begins {
                self.file.clear();
            }
            self.file.extend(record.bytes);
            record.number
        });
        done.last()
    }
}

impl World {
    /// Lists the stored queues and carries out the client's steps. A page that `is_new` holds no lock yet.
    pub(super) fn scan(&mut self, page: usize, is_new: bool) -> Check {
        let me = Some((page, self.pages[page].start));
        let is_busy = self.pages.iter().any(|it| it.open && it.queue.drained_by == me);
        if is_busy || !self.pages[page].open || self.pages[page].queue.drained_by.is_some() {
            return Ok(());
        }
        let mut stored: Vec<_> = (0..self.pages.len()).collect();
        stored.retain(|at| !self.pages[*at].queue.file.is_empty());
        let previous = stored.iter().position(|at| *at == page);
        let listed = takeover::Event::Listed(stored.len(), previous);
        let (mut step, mut at) = (self.pages[page].asked.take_over(listed), page);
        while let Step::Lock(index) = step {
            at = stored[index];
            let event = match !self.pages[at].open || is_new && at == page {
                true => takeover::Event::Locked(Client::left(&self.pages[at].queue.file).len()),
                false => takeover::Event::Busy,
            };
            step = self.pages[page].asked.take_over(event);
        }
        self.take_over(page, step, at)
    }

    /// Carries out a page's decision about the queue at the place `at`, and checks that nothing is lost.
    fn take_over(&mut self, page: usize, step: Step, at: usize) -> Check {
        note!(self, "page {page} decides about queue {at}: {step:?}");
        let is_orphan = |it: &Page| !it.open && !it.queue.file.is_empty();
        match step {
            Step::Adopt if at == page => {}
            Step::Adopt if self.pages[page].queue.file.is_empty() => {
                let [it, gone] = self.pages.get_disjoint_mut([page, at]).expect("two places");
                it.inherit(gone);
            }
            Step::Drain => {
                let new = self.new_page(at);
                self.replace_page(at, new);
                self.pages[at].queue.drained_by = Some((page, self.pages[page].start));
                return self.start_page(at);
            }
            Step::Remove if Client::left(&self.pages[at].queue.file).is_empty() => {
                self.pages[at].queue = Queue::default();
                return self.scan(page, false);
            }
            Step::Create | Step::Wait if !self.pages.iter().any(is_orphan) => {}
            _ => return Err(format!("page {page} abandons a queue with {step:?}")),
        }
        Ok(())
    }

    /// Closes a guest that has drained its queue, and tells the page that ran it.
    fn finish_draining(&mut self, at: usize) -> Check {
        let Page { queue, open, .. } = &self.pages[at];
        let Some((page, start)) = queue.drained_by else { return Ok(()) };
        let is_drained = queue.writes.is_empty() && Client::left(&queue.file).is_empty();
        // After the faults, the recovery check may rely on this guest as the judge.
        if !open || !is_drained || !self.is_open(page, start) || self.healed.is_some() {
            return Ok(());
        }
        self.kill(at, "has drained its queue");
        self.stats.drained += 1;
        let step = self.pages[page].asked.take_over(takeover::Event::Drained(true));
        self.take_over(page, step, at)
    }

    /// The page goes on where the last one here has ended.
    pub(super) fn go_on(&mut self, page: usize) -> Check {
        let it = &mut self.pages[page];
        let left = Client::left(&it.queue.file);
        let op = |queued: &client::Queued| postcard::from_bytes::<Args>(queued.args.as_slice());
        let tickets: Result<Vec<_>, _> = left.iter().map(|it| op(it).map(|it| it.op)).collect();
        let tickets = tickets.map_err(|error| format!("a page has stored nonsense: {error}"))?;
        note!(self, "page {page} goes on with {tickets:?}");
        self.stats.inherited += tickets.len() as u64;
        let before = self.histories[0].ops().len() as OpId;
        let it = &mut self.pages[page];
        it.asked.go_on(&it.queue.file, tickets.iter().copied().map(u64::from));
        (it.queue.inherited, it.queue.before) = (tickets, before);
        self.write_queue(page);
        Ok(())
    }

    /// Begins to write what has changed.
    pub(super) fn write_queue(&mut self, page: usize) {
        while let Some(record) = self.pages[page].asked.take_record() {
            self.pages[page].queue.writes.push_back(record);
            let (start, at) = (self.pages[page].start, self.now + self.delay(20_000));
            self.schedule(at, Event::Kept { page, start });
        }
    }

    pub(super) fn queue_written(&mut self, page: usize) -> Check {
        let count = self.pages[page].queue.writes.len().min(1);
        let Some(number) = self.pages[page].queue.finish(count) else { return Ok(()) };
        self.ask_client(page, |client, _| client.kept(number))?;
        self.finish_draining(page)?;
        // Stands in for the page's periodic scan.
        if self.rng.random_ratio(1, 100) { self.scan(page, false) } else { Ok(()) }
    }
}

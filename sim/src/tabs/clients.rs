//! Clients: what the users of the tabs ask for, and what they are answered.

use super::*;
use crate::watch::words;

impl World {
    pub(super) fn client(&mut self, page: Page) -> Check {
        if self.healed.is_some() || !self.is_current(page) {
            return Ok(());
        }
        let pause = self.rng.random_range(0..self.conditions.pause * 2);
        self.schedule(self.now + pause, Event::Client { page });
        let tab = &self.tabs[page.0];
        let is_awake = tab.frozen == Frozen::No && !self.is_blocked(page);
        if !is_awake || tab.core.status().waiting >= MAX_WAITING {
            return Ok(());
        }
        if self.rng.random_ratio(1, 8) {
            let op = self.call(page.0, Asked::Read);
            return self.ask_host(page.0, |host, _| host.read(u64::from(op)));
        }
        let method = Method::draw(&mut self.rng);
        let perform = self.perform(page.0, method);
        let (key, mut replaced) = (self.plan.key(perform.ticket), None);
        self.ask_host(page.0, |host, now| {
            replaced = host.client_mut().perform_latest(now, perform, key)
        })?;
        replaced.map_or(Ok(()), |ticket| self.history.replaced(ticket))
    }

    /// The user of a tab asks for something.
    pub(super) fn ask_host(
        &mut self,
        at: usize,
        ask: impl FnOnce(&mut Host<State>, Time),
    ) -> Check {
        let tab = &mut self.tabs[at];
        ask(&mut tab.core, tab.clock.read(self.now));
        self.feed(at, Input::Asked)
    }

    pub(super) fn call(&mut self, at: usize, asked: Asked) -> OpId {
        let key = self.rng.random_range(0..KEYS) as u8;
        let tab = &self.tabs[at];
        let expected = tab.core.provisional().register(key);
        self.stats.ops += 1;
        self.history.incarnation = tab.incarnation;
        self.history.call(Op::new(
            asked,
            at,
            (tab.machine.client, tab.machine.version),
            key,
            expected,
        ))
    }

    pub(super) fn perform(&mut self, at: usize, method: Method) -> Perform {
        let op = self.call(at, Asked::Perform(method));
        let padding = Blob::from(vec![b'.'; self.rng.random_range(0..60)]);
        let gives_up = self.conditions.timeouts && self.healed.is_none();
        let timeout = (gives_up && self.rng.random_ratio(1, 5))
            .then(|| self.rng.random_range(1..self.conditions.election.1 * 2));
        note!(self, "tab {at} performs op {op}: {method:?}");
        self.history.op(op).perform(op, method, padding, timeout)
    }

    pub(super) fn settle(&mut self, at: usize, settled: &Settled) -> Check {
        let op = settled.ticket as OpId;
        let core = &self.tabs[at].core;
        let local = core.committed().register(self.history.op(op).key);
        let own = core.elastic().expect("an elastic cluster").own().and_then(|own| core.node(own));
        let applied = own.map_or(0, |node| node.store().applied());
        self.history.incarnation = self.tabs[at].incarnation;
        self.history.answer(op, &settled.outcome, local, applied)?;
        note!(
            self,
            "tab {at}: op {op} is settled: {:?}",
            self.history.op(op).answered.expect("just now").1
        );
        self.tell(at, |world| words::answer(op, world.history.op(op)));
        Ok(())
    }
}

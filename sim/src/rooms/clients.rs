//! Clients: what the users of the pages ask for, and what they are answered.

use super::*;
use crate::watch::words;

impl World {
    pub(super) fn client(&mut self, page: usize) -> Check {
        if self.healed.is_some() {
            return Ok(());
        }
        let start = self.pages[page].start;
        let pause = self.rng.random_range(0..self.conditions.pause * 2);
        self.schedule(self.now + pause, Event::Client { page, start });
        let it = &self.pages[page];
        if it.frozen != Frozen::No || it.closing || it.asked.waiting() >= MAX_WAITING {
            return Ok(());
        }
        if self.rng.random_ratio(1, 8) {
            let op = self.call(page, Asked::Read);
            note!(self, "page {page} reads: op {op}");
            return self.ask_client(page, |client, _| client.read(u64::from(op)));
        }
        let many = if self.rng.random_ratio(1, 20) { self.rng.random_range(2..12) } else { 1 };
        let mut performs = Vec::new();
        for _ in 0..many {
            let method = Method::draw(&mut self.rng);
            performs.push(self.perform(page, method));
        }
        self.ask_to_perform(page, performs)
    }

    /// The client of a page is asked for something, and its node goes on.
    pub(super) fn ask_client(&mut self, page: usize, ask: impl FnOnce(&mut Client, Time)) -> Check {
        let it = &mut self.pages[page];
        ask(&mut it.asked, it.clock.read(self.now));
        self.feed(page, node::Input::Tick)
    }

    pub(super) fn ask_to_perform(&mut self, page: usize, performs: Vec<Perform>) -> Check {
        for perform in performs {
            let (it, key) = (&mut self.pages[page], self.plan.key(perform.ticket));
            let now = it.clock.read(self.now);
            let Some(ticket) = it.asked.perform_latest(now, perform, key) else { continue };
            let incarnation = it.incarnation;
            // If the page dies before the replacement is stored, the next one sends the earlier perform.
            if !self.plan.queues {
                self.histories[incarnation].replaced(ticket)?;
            }
            self.histories
                .iter_mut()
                .for_each(|history| history.answered_elsewhere(ticket as OpId));
        }
        self.feed(page, node::Input::Tick)
    }

    pub(super) fn call(&mut self, page: usize, asked: Asked) -> OpId {
        let key = self.rng.random_range(0..KEYS) as u8;
        let it = &self.pages[page];
        let expected = it.node.store().provisional().register(key);
        self.stats.ops += 1;
        let op = Op::new(asked, page, (it.client, it.machine.version), key, expected);
        self.histories.iter_mut().map(|history| history.call(op.clone())).last().unwrap_or_default()
    }

    pub(super) fn perform(&mut self, page: usize, method: Method) -> Perform {
        let op = self.call(page, Asked::Perform(method));
        let Op { key, .. } = *self.histories[0].op(op);
        let padding = Blob::from(vec![b'.'; self.rng.random_range(0..60)]);
        let gives_up = self.conditions.timeouts && self.healed.is_none();
        let timeout =
            (gives_up && self.rng.random_ratio(1, 5)).then(|| self.rng.random_range(1..1_000));
        note!(self, "page {page} performs op {op}: {method:?} of register {key}");
        self.histories[0].op(op).perform(op, method, padding, timeout)
    }

    pub(super) fn settle(&mut self, page: usize, settled: &Settled) -> Check {
        let op = settled.ticket as OpId;
        // An earlier page may have been told, and have died before it could note that.
        if self.plan.queues && self.histories[0].op(op).answered.is_some() {
            return Ok(());
        }
        let mut outcome = settled.outcome.clone();
        // A page may die just behind a refusal, before it has noted that: then the next one tries again.
        if let client::Outcome::Failed(failure) = &mut outcome
            && self.plan.queues
            && failure.code != VALUE
        {
            failure.code = "OUTCOME_UNKNOWN".into();
        }
        let it = &self.pages[page];
        let (store, incarnation) = (it.node.store(), it.incarnation);
        let local = store.committed().register(self.histories[0].op(op).key);
        let is_action = matches!(outcome, client::Outcome::Action(_));
        let is_old = incarnation != self.incarnation() && !is_action;
        if is_old || op <= it.unnoticed {
            // The end of a log that was restored says nothing about the one that was lost.
            self.histories[incarnation].answered_elsewhere(op);
        } else {
            self.histories[incarnation].answer(op, &outcome, local, store.applied())?;
        }
        let others = self.histories.iter_mut().enumerate().filter(|(at, _)| *at != incarnation);
        others.for_each(|(_, history)| history.answered_elsewhere(op));
        let answer = self.histories[incarnation].op(op).answered;
        note!(self, "page {page}: op {op} is settled: {:?}", answer.expect("just now").1);
        self.tell(page, |world| words::answer(op, world.histories[incarnation].op(op)));
        Ok(())
    }

    /// A guest tries to be taken for another one, or for the judge.
    pub(super) fn forge(&mut self, page: usize) {
        let it = &self.pages[page];
        let Some(order) = it.node.order() else { return };
        let (term, Some(judge), own) = (order.term(), order.leader(), it.user.id) else { return };
        if judge == own {
            return; // A judge could say what it likes.
        }
        let others = |other: &&Page| other.open && other.user.id != own;
        let victims: Vec<_> = self.pages.iter().filter(others).collect();
        if victims.is_empty() {
            return;
        }
        let victim = victims[self.rng.random_range(0..victims.len())];
        let Some(session) = victim.asked.session_ref() else { return };
        let next = it.node.store().sessions().find(session).map_or(1, store::Session::next);
        let victim = victim.user.id;
        self.stats.forged += 1;
        let (from, to, body) = match self.rng.random_range(0..5) {
            0 => (victim, judge, Body::Close { session }),
            1 => {
                let verdicts = (next..next + 3).map(|seq| (seq, 0, store::Verdict::Nothing));
                (judge, victim, Body::Verdicts { session, verdicts: verdicts.collect() })
            }
            2 => (judge, victim, Body::Received { session, next: next + 1, offset: 0 }),
            _ => {
                let perform = self.perform(page, Method::Set);
                let op = perform.ticket as OpId;
                self.histories.iter_mut().for_each(|history| history.answered_elsewhere(op));
                let method = Some(perform.method);
                let requests = vec![Request { method, args: perform.args }];
                let first = next + self.rng.random_range(0..3);
                (victim, judge, Body::Perform { session, ack: first, first, requests })
            }
        };
        let packet = Packet::Store(Message { term, body });
        note!(self, "{} forges {packet:?}", self.name(own));
        let version = self.pages[page].machine.version;
        self.send(page, Frame::Packet { from, to, version, packet });
    }
}

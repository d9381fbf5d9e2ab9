//! Runs without faults that fill slow links, and check two rules:
//!
//! 1. The bytes that are sent stay within a small factor of the bytes that are needed.
//! 2. While performs need less than the capacity, their delay stays near its floor, however much
//!    presence and bulk there is. Afterwards it returns to the floor.
//!
//! Payloads are random, so that compression hides nothing.

use super::*;

/// How much presence and bulk may delay a perform.
const MAX_EXTRA_DELAY: Micros = 500_000;
/// How much the delay varies on an idle link.
const JITTER: Micros = 30_000;
/// The time between two moves of a cursor.
const MOVE: Micros = 33_000;
/// By then the judge has begun to save the largest state of these runs, if nothing happens.
const REST: Micros = 20_000_000;
/// Nothing takes longer than this.
const PATIENCE: Micros = 120_000_000;

/// Whether the plan is for such a run.
pub(super) fn is_planned(plan: &Plan) -> bool {
    plan.has_bandwidth() && plan.seed.is_multiple_of(8) && !plan.queues
}

impl World {
    /// A room in which `without_flow` percent of the connections have no flow control.
    pub(super) fn for_load(plan: &Plan, without_flow: u32) -> Self {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(plan.seed);
        let store::Config { max_message_bytes, retry, .. } = store::Config::default();
        let latency = (rng.random_range(5_000..75_000), 2_000);
        let conditions =
            Conditions { without_flow, latency, max_message_bytes, retry, ..Conditions::calm() };
        let mut world = Self::empty(rng, plan.clone(), conditions);
        (world.by_hand, world.cycle) = (true, LifeCycle::default());
        world
    }

    pub(super) fn run_load(&mut self) -> Check {
        let count = self.rng.random_range(2..=4);
        for page in 0..count {
            self.check_opening(page)?;
            self.time_perform(page, false)?;
        }
        let page = self.rng.random_range(0..count);
        let floor = self.time_perform(page, false)?;
        let state_bytes = self.rng.random_range(50_000..400_000);
        let ballast = self.noise(state_bytes);
        self.pages.iter_mut().for_each(|page| page.machine.ballast = ballast.clone());

        self.check_upload(page, state_bytes)?;
        self.check_busy_delay(page, floor)?;
        self.pass(2_000_000)?;
        self.check_cursors()?;
        self.pass(REST)?;
        self.wait_for_silence()?;
        let delay = self.time_perform(page, false)?;
        if delay > floor + JITTER {
            return Err(format!("the delay stays at {delay} µs, above its floor of {floor} µs"));
        }
        self.histories.iter().try_for_each(History::check)
    }

    /// A small room, new or not, opens in two round trips after the upgrade, which takes half of one here.
    fn check_opening(&mut self, page: usize) -> Check {
        let deadline = self.now + 5 * self.conditions.latency.0 + 2 * JITTER;
        self.open()?;
        while !self.pages[page].asked.is_current() || !self.pages[page].has_state() {
            self.pass_before(deadline, "opening takes too many round trips")?;
        }
        Ok(())
    }

    /// A page sends a large perform or a burst, which also causes a snapshot.
    fn check_upload(&mut self, page: usize, state_bytes: usize) -> Check {
        let bytes = self.rng.random_range(100_000..600_000);
        let count = if self.rng.random() { 1 } else { self.rng.random_range(2..60) };
        let performs = (0..count).map(|_| self.sized_perform(page, bytes / count)).collect();
        self.ask_to_perform(page, performs)?;
        let deadline = self.now + PATIENCE;
        let is_done = |world: &Self, page: &Page| {
            page.asked.waiting() == 0 && page.node.store().applied() == world.log.end().index
        };
        while !self.pages.iter().all(|page| is_done(self, page)) {
            self.pass_before(deadline, "an upload never ends")?;
        }
        if self.links.len() > self.pages.len() || self.stats.epochs > 1 {
            return Err("a slow transfer is taken for a dead connection or a hung judge".into());
        }
        // A snapshot also holds the last outcomes of the page that performs.
        let snapshot_bytes = (state_bytes + store::Session::MAX_BYTES) as u64;
        for link in &self.links {
            let snapshots = if self.judges(link.page.0) { self.stats.snapshots + 1 } else { 0 };
            let needed = [bytes as u64 + snapshots * snapshot_bytes, bytes as u64];
            for (endpoint, needed) in link.endpoints.iter().zip(needed) {
                if endpoint.pipe.bytes > needed * 6 / 5 {
                    return Err(format!("{} bytes are sent for {needed}", endpoint.pipe.bytes));
                }
            }
        }
        Ok(())
    }

    /// Small performs run beside the judge's snapshot, and in half of the runs among cursors.
    fn check_busy_delay(&mut self, page: usize, floor: Micros) -> Check {
        let (start, has_cursors) = (self.now, self.rng.random());
        while self.stats.snapshots == 0 || self.now < start + 3_000_000 {
            let delay = self.time_perform(page, has_cursors)?;
            if delay > floor + MAX_EXTRA_DELAY {
                return Err(format!("a small perform takes {delay} µs instead of {floor} µs"));
            }
            if self.now > start + PATIENCE {
                return Err("the snapshot is never stored".into());
            }
        }
        Ok(())
    }

    fn check_cursors(&self) -> Check {
        match self.pages.iter().all(|page| page.cursors == self.pages[0].cursors) {
            true => Ok(()),
            false => Err("the last move of a cursor does not arrive".into()),
        }
    }

    /// Returns how long a small perform takes. Meanwhile every page may move its cursor.
    fn time_perform(&mut self, page: usize, has_cursors: bool) -> Result<Micros, String> {
        let (start, perform) = (self.now, self.sized_perform(page, 20));
        self.ask_to_perform(page, vec![perform])?;
        while self.pages[page].asked.waiting() > 0 {
            if has_cursors && self.now % MOVE < 1_000 {
                (0..self.pages.len()).for_each(|page| self.move_cursor(page));
            }
            self.pass_before(start + PATIENCE, "a perform never settles")?;
        }
        Ok(self.now - start)
    }

    /// Each cursor is as large as those of a dozen real users.
    fn move_cursor(&mut self, page: usize) {
        let (id, count) = (self.pages[page].user.id, (self.now / MOVE) as u32);
        self.pages[page].cursors.insert(id, count);
        let value = self.noise(2_000);
        let message = presence::Message { id: String::new(), count, asks: false, value };
        self.send(page, Frame::Presence(id, message));
    }

    fn sized_perform(&mut self, page: usize, bytes: usize) -> Perform {
        let (op, padding) = (self.call(page, Asked::Perform(Method::Set)), self.noise(bytes));
        self.histories[0].op(op).perform(op, Method::Set, padding, None)
    }

    fn noise(&mut self, length: usize) -> Blob {
        let mut bytes = vec![0; length];
        self.rng.fill_bytes(&mut bytes);
        bytes.into()
    }

    /// Waits until half a second passes with no more than a few pings.
    fn wait_for_silence(&mut self) -> Check {
        let sent = |world: &Self| -> u64 {
            world.links.iter().flat_map(|link| &link.endpoints).map(|it| it.pipe.bytes).sum()
        };
        for _ in 0..PATIENCE / 500_000 {
            let before = sent(self);
            self.pass(500_000)?;
            if sent(self) - before < 2_000 {
                return Ok(());
            }
        }
        Err("the links never become idle".into())
    }

    /// Lets a millisecond pass, or fails after the deadline.
    fn pass_before(&mut self, deadline: Micros, failure: &str) -> Check {
        if self.now > deadline { Err(failure.into()) } else { self.pass(1_000) }
    }

    fn pass(&mut self, time: Micros) -> Check {
        let end = self.now + time;
        while self.schedule.next_at().is_some_and(|at| at <= end) {
            self.step()?;
        }
        self.now = end;
        Ok(())
    }
}

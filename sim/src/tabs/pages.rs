//! Tabs open, die, freeze and come back.

use super::*;

impl World {
    pub(super) fn open(&mut self) -> Check {
        let closed = self.tabs.iter().position(|tab| !tab.open);
        let at = closed.unwrap_or(self.tabs.len());
        if at >= MAX_TABS {
            return Ok(());
        }
        let (seed, clock) = self.draw_tab();
        // In a third of the runs, a page that opens may bring newer code along.
        if self.plan.seed.is_multiple_of(3) && self.release < 3 && self.rng.random_ratio(1, 5) {
            self.release += 1;
        }
        let page = closed.map_or(1, |tab| self.tabs[tab].page + 1);
        let tab = self.new_tab(page, seed, clock);
        match closed {
            Some(at) => self.tabs[at] = tab,
            None => self.tabs.push(tab),
        }
        let pause = self.rng.random_range(0..self.conditions.pause * 2);
        self.start_tab(at, pause)
    }

    /// What is random about a new tab: the seed of its host, and its clock.
    pub(super) fn draw_tab(&mut self) -> (u64, Clock) {
        (self.rng.next_u64(), Clock::new(self.now, self.rng.random_range(0..1_000_000_000)))
    }

    /// A tab that shows its so many-th page, which has not started yet.
    pub(super) fn new_tab(&self, page: u32, seed: u64, clock: Clock) -> Tab {
        let version = self.release;
        // In some runs half of the tabs also write as learners. Recorded seeds depend on that.
        let writes_all = self.plan.seed.is_multiple_of(4) && seed.is_multiple_of(2);
        let keeps = if writes_all { Keeps::Everything } else { Keeps::Relied };
        let settings = Settings {
            cluster: "c".into(),
            kind: Kind::Elastic { max_voters: self.conditions.max_voters, keeps },
            durability: Durability::Durable,
            election_timeout: self.conditions.election,
            heartbeat_interval: 50,
            quiesce_interval: self.conditions.quiesce_interval,
            store: store::Config {
                max_message_bytes: self.conditions.max_message_bytes,
                compact_bytes: self.conditions.compact_bytes,
                version,
                sends_early: self.plan.has_current_clients(),
                rest_after: self.plan.rest_after(),
                ..store::Config::default()
            },
        };
        let core = Host::new(settings, State::first(version), true, clock.read(self.now), seed);
        Tab {
            open: true,
            page,
            core,
            machine: Registers {
                version,
                salt: seed,
                marks_exact: self.plan.has_current_clients(),
                ..Registers::default()
            },
            clock,
            deadline: None,
            due_again: 0,
            timer: None,
            frozen: Frozen::No,
            stash: Vec::new(),
            listens: BTreeSet::new(),
            lasts: BTreeMap::new(),
            incarnation: 0,
            stopped: false,
            crash_after: None,
            visible: true,
        }
    }

    /// The page of a tab starts. After `pause`, its user asks for something.
    pub(super) fn start_tab(&mut self, at: usize, pause: Micros) -> Check {
        self.pages += 1;
        self.stats.opened += 1;
        self.tabs[at].machine.client = self.pages;
        let page = self.tabs[at].page;
        note!(self, "tab {at} opens, page {page}");
        self.tell(at, |_| "opens".into());
        if !self.by_hand {
            self.schedule(self.now + pause, Event::Client { page: (at, page) });
        }
        self.draw_speed((at, page));
        self.feed(at, Input::Start)
    }

    /// The tab dies at once. Its locks are released a little later.
    pub(super) fn kill(&mut self, at: usize) {
        let tab = &mut self.tabs[at];
        if !tab.open {
            return;
        }
        tab.open = false;
        tab.stash.clear();
        let page = (at, tab.page);
        self.stats.died += 1;
        note!(self, "tab {at} dies");
        self.tell(at, |_| "is gone: the browser will release its locks".into());
        // A request that has begun may still be carried out. The others are dropped.
        let mut moved = Vec::new();
        for (database, queue) in &mut self.browser.queues {
            let had = queue.len();
            queue.retain(|request| {
                let stays = request.page != page || request.begun;
                if !stays && matches!(request.task, Task::Remove) {
                    self.incarnations.abandon(*database);
                }
                stays
            });
            if queue.len() != had {
                moved.push(*database);
            }
        }
        moved.into_iter().for_each(|database| self.begin(database));
        self.browser.disconnect(page);
        let pause = self.rng.random_range(10_000..80_000);
        self.schedule(self.now + pause, Event::Released { page });
    }

    pub(super) fn freeze(&mut self, at: usize) -> Check {
        if self.tabs[at].frozen != Frozen::No {
            return Ok(());
        }
        let how = [Frozen::Suspended, Frozen::AllButFrames, Frozen::Everything];
        let how = how[self.rng.random_range(0..3)];
        self.stats.frozen += 1;
        note!(self, "tab {at} freezes: {how:?}");
        if how == Frozen::Suspended {
            self.feed(at, Input::Suspend)?;
            if !self.tabs[at].open {
                return Ok(());
            }
        }
        self.tabs[at].frozen = how;
        let most = if self.rng.random() { 3_000_000 } else { 30_000_000 };
        let pause = self.rng.random_range(1_000..most);
        let page = (at, self.tabs[at].page);
        self.schedule(self.now + pause, Event::Thaw { page });
        Ok(())
    }

    pub(super) fn thaw(&mut self, at: usize) -> Check {
        let was = std::mem::replace(&mut self.tabs[at].frozen, Frozen::No);
        if was == Frozen::No {
            return Ok(());
        }
        note!(self, "tab {at} thaws");
        self.tell(at, |_| "goes on".into());
        let page = (at, self.tabs[at].page);
        let stash = std::mem::take(&mut self.tabs[at].stash);
        if was == Frozen::Suspended {
            self.feed(at, Input::Start)?;
        }
        for input in stash {
            self.give(page, input)?;
        }
        for database in self.browser.queues.keys().copied().collect::<Vec<_>>() {
            self.begin(database);
        }
        if self.is_current(page) {
            self.tabs[at].timer = None;
            self.arm(at);
        }
        Ok(())
    }

    pub(super) fn is_current(&self, (tab, page): Page) -> bool {
        self.tabs[tab].open && self.tabs[tab].page == page
    }

    /// Gives an input to a page. A frozen page gets it when it thaws, and a slow one after its task.
    pub(super) fn give(&mut self, page: Page, input: Input<State>) -> Check {
        if !self.is_current(page) {
            return Ok(());
        }
        let is_blocked = self.is_blocked(page);
        let tab = &mut self.tabs[page.0];
        let waits = match tab.frozen {
            Frozen::No => false,
            Frozen::AllButFrames => !matches!(input, Input::Frame(_)),
            Frozen::Suspended | Frozen::Everything => true,
        };
        if waits || is_blocked {
            tab.stash.push(input);
            return Ok(());
        }
        self.feed(page.0, input)
    }
}

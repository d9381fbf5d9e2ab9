//! Storage that does not answer one tab for a while, as happens on phones whose browser was in the
//! background. What the tab has written may become durable much later, when its node runs elsewhere.
//! What is random here comes from a generator of its own, so that the other runs stay what they were.

use super::*;

/// Part of every seed of this generator.
const SALT: u64 = 0x4A46;

/// After this time without an answer a page gives a request up (`LONGEST` in
/// `www/package/storage/database.js`).
const PATIENCE: Micros = 10_000_000;

/// How often a request that cannot go on is looked at.
const LOOK_AGAIN: Micros = 50_000;

/// Which pages storage does not answer.
pub(super) struct Hangs {
    rng: Xoshiro256PlusPlus,
    /// The mean pause between two of them.
    pause: Micros,
    /// Until when.
    pages: BTreeMap<Page, Micros>,
}

impl Hangs {
    /// In an eighth of the runs storage hangs now and then.
    pub(super) fn draw(seed: u64) -> Option<Self> {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed ^ SALT);
        let (hangs, pause) = (rng.random_ratio(1, 8), rng.random_range(100_000..5_000_000));
        hangs.then_some(Self { rng, pause, pages: BTreeMap::new() })
    }

    /// How long it takes until the next one.
    pub(super) fn pause(&mut self) -> Micros {
        self.rng.random_range(0..self.pause * 2)
    }
}

/// Whether its page does not wait for this request any more.
pub(super) fn is_given_up(request: &Request) -> bool {
    request.waited > PATIENCE
}

impl World {
    /// Storage stops answering one of the tabs.
    pub(super) fn hang(&mut self) {
        let awake = self.awake();
        let Some(hangs) = self.hangs.as_mut().filter(|_| self.healed.is_none()) else { return };
        let at = self.now + hangs.pause();
        if !awake.is_empty() {
            let tab = awake[hangs.rng.random_range(0..awake.len())];
            let most = if hangs.rng.random() { 1_000_000 } else { 40_000_000 };
            let until = self.now + hangs.rng.random_range(10_000..most);
            hangs.pages.insert((tab, self.tabs[tab].page), until);
            note!(self, "storage does not answer tab {tab} until {} ms", until / 1000);
            self.stats.hung += 1;
        }
        self.schedule(at, Event::Hang);
    }

    /// Whether storage does not answer this page now.
    pub(super) fn is_hung(&self, page: Page) -> bool {
        let until = self.hangs.as_ref().and_then(|hangs| hangs.pages.get(&page));
        self.healed.is_none() && until.is_some_and(|until| self.now < *until)
    }

    /// The first request of a database cannot go on, so all of them wait. A page that has waited for
    /// too long gives up, and what it has asked for may still happen.
    pub(super) fn wait(&mut self, database: Database) -> Check {
        let at = self.now + LOOK_AGAIN;
        self.schedule(at, Event::Storage { database });
        let mut given_up = Vec::new();
        for request in self.browser.queues.get_mut(&database).into_iter().flatten() {
            let tab = &self.tabs[request.page.0];
            // The timers of a page that stands still do, too.
            let waits = tab.open && tab.page == request.page.1 && tab.frozen == Frozen::No;
            if !waits || is_given_up(request) || matches!(request.task, Task::Remove) {
                continue;
            }
            request.waited += LOOK_AGAIN;
            if is_given_up(request) {
                given_up.push((request.page, request.generation));
            }
        }
        for (page, generation) in given_up {
            let input = elastic::Input::Troubled { node: database, why: "TimeoutError".into() };
            self.give(page, Input::Elastic { generation, input })?;
        }
        Ok(())
    }
}

//! Slow pages, which run long tasks most of the time, as on an old phone. Their inputs wait for the
//! end of the task, while storage and locks go on. Pages stay slow after the faults have stopped.
//! The random numbers come from a separate generator, so that other runs are not affected.

use super::*;

/// Part of every seed of this generator.
const SALT: u64 = 0x510;

/// The longest pause between two long tasks.
const LONGEST_PAUSE: Micros = 300_000;

/// Which pages are slow, and how slow.
pub(super) struct SlowPages {
    rng: Xoshiro256PlusPlus,
    /// The mean duration of a long task.
    task: Micros,
    /// How many of four pages are slow.
    share: u32,
    /// The pages that are in a long task.
    blocked: BTreeSet<Page>,
}

impl SlowPages {
    /// An eighth of the runs have slow pages.
    pub(super) fn draw(seed: u64) -> Option<Self> {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed ^ SALT);
        let is_slow = rng.random_ratio(1, 8);
        let (task, share) = (rng.random_range(100_000..=800_000), rng.random_range(1..=4));
        is_slow.then_some(Self { rng, task, share, blocked: BTreeSet::new() })
    }
}

impl World {
    /// Whether a page is in a long task.
    pub(super) fn is_blocked(&self, page: Page) -> bool {
        self.slow.as_ref().is_some_and(|slow| slow.blocked.contains(&page))
    }

    /// Decides whether a new page is slow.
    pub(super) fn draw_speed(&mut self, page: Page) {
        let Some(slow) = &mut self.slow else { return };
        if slow.rng.random_ratio(slow.share, 4) {
            let at = self.now + slow.rng.random_range(0..LONGEST_PAUSE);
            self.schedule(at, Event::LongTask { page });
        }
    }

    /// A long task begins or ends.
    pub(super) fn long_task(&mut self, page: Page) -> Check {
        if !self.is_current(page) {
            return Ok(());
        }
        let slow = self.slow.as_mut().expect("this run has slow pages");
        if slow.blocked.insert(page) {
            let duration = slow.task / 2 + slow.rng.random_range(0..slow.task);
            note!(self, "tab {} is blocked for {} ms", page.0, duration / 1000);
            self.stats.long_tasks += 1;
            self.schedule(self.now + duration, Event::LongTask { page });
            return Ok(());
        }
        slow.blocked.remove(&page);
        let mut inputs = std::mem::take(&mut self.tabs[page.0].stash);
        // A browser may run the timer before the messages that came earlier.
        if slow.rng.random() {
            inputs.sort_by_key(|input| !matches!(input, Input::Tick));
        }
        let at = self.now + slow.rng.random_range(0..LONGEST_PAUSE);
        self.schedule(at, Event::LongTask { page });
        inputs.into_iter().try_for_each(|input| self.give(page, input))
    }

    fn run_for(&mut self, duration: Micros) -> Check {
        let end = self.now + duration;
        while self.now < end {
            self.step()?;
        }
        Ok(())
    }
}

/// Runs three tabs with the default settings and no faults. Once they have a cluster, all become
/// slow, with long tasks of `task` µs on average. Their users stop after `duration`, and then all
/// work must settle. Only the elections among slow tabs are counted.
///
/// # Errors
/// When an invariant does not hold, or work does not settle.
pub fn run_slow(seed: u64, task: Micros, duration: Micros) -> Result<Stats, String> {
    let conditions =
        Conditions { pause: 150_000, max_voters: 3, election: (300, 500), ..Conditions::calm() };
    let plan = Plan { steps: u64::MAX / 2, ..Plan::new(seed) };
    let mut world = World::empty(Xoshiro256PlusPlus::seed_from_u64(seed), plan, conditions);
    (0..3).try_for_each(|_| world.open())?;
    world.run_for(3_000_000)?;

    let rng = Xoshiro256PlusPlus::seed_from_u64(seed ^ SALT);
    world.slow = Some(SlowPages { rng, task, share: 4, blocked: BTreeSet::new() });
    (0..3).for_each(|at| world.draw_speed((at, 1)));
    let before = world.elections();
    world.run_for(duration)?;
    world.heal()?;
    world.schedule(world.now, Event::Fault);
    world.run()?;
    Ok(Stats { elections: world.elections() - before, ..world.stats })
}

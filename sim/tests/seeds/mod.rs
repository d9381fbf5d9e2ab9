//! What the tests of the three simulators share. Each simulator has a test program of its own,
//! because the full run's seeds take minutes for each, and the time limit applies to a program.

use conflux_sim::parallel::quiet_panics;
use conflux_sim::plan::{Plan, Report, Simulator};

/// `few` seeds, or `$CONFLUX_SEEDS`: a quarter below [`Plan::CURRENT_CLIENTS`], the rest from there on.
pub(crate) fn seeds(few: usize) -> impl Iterator<Item = u64> {
    let count = std::env::var("CONFLUX_SEEDS").map_or(few, |all| all.parse().expect("a number"));
    (1..).take(count / 4).chain(Plan::CURRENT_CLIENTS..).take(count)
}

/// Runs seeds of a simulator, which must not fail.
pub(crate) fn pass<S>(
    simulator: Simulator,
    run: impl Fn(&Plan) -> Report<S>,
    seeds: impl IntoIterator<Item = u64>,
) {
    quiet_panics();
    for seed in seeds {
        if let Some(failure) = run(&Plan::new(seed)).failure {
            panic!("seed {seed}: {failure}\n{} --seed {seed}", simulator.command());
        }
    }
}

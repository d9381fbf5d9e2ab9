//! Runs the simulator of tabs on some seeds. `cargo xtask sim --tabs` runs more.

mod seeds;

use conflux_sim::plan::{Plan, Simulator};
use conflux_sim::tabs::{run, run_slow};

use crate::seeds::{pass, seeds};

/// Seeds that once failed, and the bug that each showed. A change of the simulator also changes
/// what happens in a seed, so each bug of the core also has a test of its own.
const ONCE_FAILED: [(u64, &str); 20] = [
    (8, "one learner that did not answer kept all others from being promoted or removed"),
    (402, "the same, because messages between hosts had overtaken each other"),
    (35, "an outcome was reported with the older state of an adopted node: stale reads"),
    (56, "methods decided by the state that the user had seen, not by the node's: lost updates"),
    (74, "a tab that was making a node took over another one, and ran both as its own"),
    (390, "a node was deleted as not needed, and then promoted because another host reported it"),
    (5062, "a tab did not learn that its node was deleted, and waited for ever"),
    (212, "a node was registered in the registry of the next cluster"),
    (230, "a tab did not learn that its cluster was deleted and another one founded"),
    (349, "site data were deleted while a cluster was founded, and it had no node that could lead"),
    (10, "a caretaker asked its leader again and again for a snapshot that there was not"),
    (9675, "a leader with the oldest code stayed the leader when nobody could judge"),
    (1_005_858, "the simulator was wrong, and not the core"),
    (4_000_649, "a tab deleted the last node with the cluster's data, because of an old message"),
    (945_534, "a leader that needs a state got parts of two, and asked for both without end"),
    (1_047_979, "a thawed page took over a node of a cluster that it had left"),
    (1_083_336, "a leader whose code was too old kept a perform that its client had given up"),
    (10_004_916, "a leader that needs a state asked everyone again for each stale answer"),
    (10_000_971, "a read resolved with the old state when a newer version's snapshot arrived"),
    (10_001_103, "the checks missed an entry that a blocked leader appended as its page left"),
];

#[test]
fn seeds_pass() {
    pass(Simulator::Tabs, run, seeds(100));
}

#[test]
fn seeds_that_once_failed_pass() {
    pass(Simulator::Tabs, run, ONCE_FAILED.map(|(seed, _)| seed));
}

#[test]
fn the_same_seed_gives_the_same_trace() {
    let plan = Plan { trace: true, ..Plan::new(3) };
    let (one, other) = (run(&plan), run(&plan));
    assert!(one.trace.len() > 1_000, "the trace is long enough to compare");
    assert!(one.stats.died > 0 && one.stats.adopted > 0, "tabs die and nodes are taken over");
    assert_eq!((one.stats, one.trace), (other.stats, other.trace));
}

#[test]
fn slow_tabs_keep_their_leader_and_their_locks() {
    for task in [200_000, 800_000, 3_000_000] {
        for seed in 1..=20 {
            let stats = run_slow(seed, task, 75 * task).expect("all work settles");
            assert_eq!((stats.elections, stats.stolen), (0, 0), "tasks of {task} µs, seed {seed}");
            assert!(stats.long_tasks > 100 && stats.ops > 100, "seed {seed}: {stats}");
        }
    }
}

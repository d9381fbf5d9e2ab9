//! Runs the simulator of clusters on some seeds. `cargo xtask sim` runs more.

mod seeds;

use conflux_sim::conditions::{Fault, Faults};
use conflux_sim::plan::{Plan, Simulator};
use conflux_sim::world::run;

use crate::seeds::{pass, seeds};

/// Seeds that once failed, and the bug that each showed. A change of the simulator also changes
/// what happens in a seed, so each bug of the core also has a test of its own.
const ONCE_FAILED: [(u64, &str); 18] = [
    (
        30_015_932,
        "a client that lost contact with its leader repeated an upload until it committed",
    ),
    (
        17030,
        "a node whose turn to save its state came late never learned whether the state is right",
    ),
    (30, "an answer to an earlier leadership counted for a new round: stale reads"),
    (2659, "a late answer to an earlier leadership was reported as an impossible message"),
    (4257, "a client that learned of its closed session from a snapshot reported that nothing ran"),
    (9836, "an answer to a read from before a restart counted for a new read"),
    (1206, "the simulator waited for a leader in a set that formed without the other members"),
    (7177, "an old state was computed and migrated although the reducer failed on an action"),
    (12130, "a suspected state counted as right because nodes with newer code abstained"),
    (17669, "the same, and those nodes could have computed the right one"),
    (
        1_037_457,
        "a follower committed entries of older terms, because a leader's message ended there",
    ),
    (1_157_229, "a learner restarted, and its quiesced leader did not notice for ten minutes"),
    (1_020_751, "the simulator did not know that a process can be replaced before it has joined"),
    (4873, "the simulator waited for a cluster that lost its majority while it formed"),
    (996_235, "a diverged node of an older release asked for checks for ever"),
    (
        10_013_551,
        "the only up-to-date voter had a failing reducer, and a healthy learner got no seat",
    ),
    (1_019_466, "the timer of a node that had waited in vain for a good state never rested"),
    (10_002_719, "the simulator judged by a node's last input whether it still hears its leader"),
];

#[test]
fn seeds_pass() {
    pass(Simulator::Clusters, run, seeds(200));
}

#[test]
fn seeds_with_a_bandwidth_pass() {
    pass(Simulator::Clusters, run, (Plan::BANDWIDTH..).take(seeds(16).count()));
}

#[test]
fn seeds_that_once_failed_pass() {
    pass(Simulator::Clusters, run, ONCE_FAILED.map(|(seed, _)| seed));
}

#[test]
fn leaders_admit_newcomers_and_removed_members_start_over() {
    let without: Faults = [Fault::Membership].into_iter().collect();
    let (mut admitted, mut started_over) = (0, 0);
    for seed in (7..800).step_by(8) {
        let report = run(&Plan { without, ..Plan::new(seed) });
        assert_eq!(report.failure, None, "seed {seed} without membership");
        admitted += report.stats.admitted;
        started_over += report.stats.started_over;
    }
    assert!(admitted > 0 && started_over > 0);
}

#[test]
fn every_size_passes() {
    for nodes in 1..=7 {
        pass(
            Simulator::Clusters,
            |plan| run(&Plan { nodes: Some(nodes), ..plan.clone() }),
            [1_000 + nodes as u64],
        );
    }
}

#[test]
fn the_same_seed_gives_the_same_trace() {
    for seed in [1, 2, 4, 77, 4_711] {
        let plan = Plan { trace: true, ..Plan::new(seed) };
        let (one, two) = (run(&plan), run(&plan));
        assert!(one.trace.len() > 1_000, "the trace is long enough to compare");
        assert_eq!(one.trace.join("\n"), two.trace.join("\n"), "seed {seed}");
        assert_eq!(one.stats, two.stats);
        // A run without a trace is the same run.
        assert_eq!(run(&Plan::new(seed)).stats, one.stats);
    }
}

#[test]
fn without_faults_one_election_is_enough() {
    let without: Faults = Fault::ALL.into_iter().collect();
    for seed in 1..=10 {
        let report = run(&Plan { without, ..Plan::new(seed) });
        assert_eq!(report.failure, None, "seed {seed}");
        assert_eq!(report.faults, Faults::default());
        assert_eq!(report.stats.elections, 1, "seed {seed}: one election is enough");
        assert_eq!((report.stats.crashes, report.stats.lost), (0, 0));
        assert!(report.stats.committed > 100, "seed {seed}: work is done");
    }
}

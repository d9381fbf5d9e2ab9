//! Runs the simulator of rooms on some seeds. `cargo xtask sim --rooms` runs more.

mod seeds;

use conflux_sim::parallel::quiet_panics;
use conflux_sim::plan::{Plan, Simulator};
use conflux_sim::rooms::{run, run_without_flow_control};

use crate::seeds::{pass, seeds};

/// Seeds that once showed a bug, and the bug. A change of the simulator also changes what happens
/// in a seed, so each bug of a guest or of the relay has a test of its own in `tests/core/room_guest.rs`
/// or `tests/golden/room`.
const ONCE_FAILED: [(u64, &str); 13] = [
    (138, "a guest that judged waited for a snapshot of the judge before it, and its timer spun"),
    (1410, "a guest took another one's session for its own, after an older log was restored"),
    (5288, "a guest whose state was suspect waited for a check that was over for the judge"),
    (1_010_280, "a newcomer got a record of which the relay did not know whether it was appended"),
    (1_006_531, "the simulator did not expect that an empty guest follows a log that was restored"),
    (
        1_200_735,
        "a guest settled performs with what it had been told before an older log was restored",
    ),
    (1_139_909, "the relay forgot the last record, and the simulator expected the guest to notice"),
    (10_010_967, "a first perform waited for a higher epoch, and a restored log had a lower one"),
    (30_005_112, "a judge was replaced while one large perform reached it"),
    (30_011_400, "a judge was replaced in the middle of its snapshot"),
    (40_001_320, "the four queues of presence and bulk delayed a perform by over 500 ms"),
    (10_000_409, "the simulator did not expect a guest to migrate again after it has reloaded"),
    (40_000_800, "the simulator took a link for idle before the judge had saved its state"),
];

#[test]
fn seeds_pass() {
    pass(Simulator::Rooms, run, seeds(100));
}

#[test]
fn rooms_are_replaced_and_deleted_and_choose_a_fast_judge() {
    pass(Simulator::Rooms, run, (Plan::LIFE_CYCLE..).take(40));
}

#[test]
fn performs_that_wait_for_the_next_judge_run_once() {
    quiet_panics();
    let mut held = 0;
    for seed in (Plan::REST..).take(seeds(100).count()) {
        let queues = seed % 2 == 1;
        let report = run(&Plan { queues, ..Plan::new(seed) });
        let flag = if queues { " --queues" } else { "" };
        assert_eq!(report.failure, None, "cargo xtask sim --rooms{flag} --seed {seed}");
        held += report.stats.held;
    }
    assert!(held > 0, "some rooms rest");
}

#[test]
fn links_with_a_bandwidth_carry_bytes_once_and_keep_performs_fast() {
    pass(Simulator::Rooms, run, seeds(32).map(|seed| Plan::BANDWIDTH + seed));
}

#[test]
fn without_flow_control_performs_wait_and_slow_transfers_look_dead() {
    quiet_panics();
    for expected in ["a small perform takes", "a slow transfer is taken for"] {
        let plans = (Plan::BANDWIDTH..).take(40).map(Plan::new);
        let mut failures = plans.filter_map(|plan| run_without_flow_control(&plan).failure);
        assert!(failures.any(|failure| failure.contains(expected)), "{expected}");
    }
}

#[test]
fn seeds_that_once_failed_pass() {
    pass(Simulator::Rooms, run, ONCE_FAILED.map(|(seed, _)| seed));
}

#[test]
fn performs_outlive_their_pages() {
    quiet_panics();
    let (mut inherited, mut chains) = (0, 0);
    for seed in seeds(60) {
        let report = run(&Plan { queues: true, ..Plan::new(seed) });
        assert_eq!(report.failure, None, "cargo xtask sim --rooms --queues --seed {seed}");
        inherited += report.stats.inherited;
        chains += report.stats.chains;
    }
    assert!(inherited > 0, "pages go on where others have ended");
    assert!(chains > 0, "some pages find several journals");
}

#[test]
fn the_same_seed_gives_the_same_trace() {
    let plan = Plan { trace: true, ..Plan::new(6) };
    let (one, other) = (run(&plan), run(&plan));
    assert!(one.trace.len() > 1_000, "the trace is long enough to compare");
    assert!(one.stats.epochs > 1 && one.stats.broken > 0, "guests come and go");
    assert_eq!((one.stats, one.trace), (other.stats, other.trace));
}

//! The checks can fail: the simulator finds every known mistake, and the model checker finds some.
//! It is one test, because a mistake is switched on for the whole process.
#![allow(missing_docs)]

use std::panic::catch_unwind;

use conflux::mistakes::{Mistake, make};
use conflux_sim::lab::{Link, known_mistakes};
use conflux_sim::mistakes::find;
use conflux_sim::model::{Visited, check, raft, rooms};
use conflux_sim::parallel::quiet_panics;
use conflux_sim::plan::Plan;
use conflux_sim::shrink::shrink;
use conflux_sim::world::run;

/// Every mistake must show within so many seeds.
const SEEDS: u64 = 8_000;

#[test]
fn every_known_mistake_is_found() {
    quiet_panics();
    let only = std::env::var("MISTAKE").ok();
    let mut missed = Vec::new();
    for mistake in Mistake::ALL {
        let name = format!("{mistake:?}");
        if only.as_ref().is_some_and(|only| !only.split(',').any(|only| only == name)) {
            continue;
        }
        match find(mistake, SEEDS) {
            Some(found) => println!("| `{mistake:?}` | {} | {} |", found.seed, found.failure),
            None => missed.push(mistake),
        }
    }
    if only.is_none() {
        a_failing_run_gets_smaller();
        each_simulator_finds_a_perform_of_another_version();
        known_mistakes_break_what_the_docs_say();
    }
    assert!(missed.is_empty(), "not found within {SEEDS} seeds: {missed:?}");
    let models: [(Mistake, fn() -> Visited); 4] = [
        (Mistake::MajorityOffByOne, || check(raft::THREE_BUSY)),
        (Mistake::VoteGrantedTwice, || check(raft::THREE_BUSY)),
        (Mistake::EpochUnchecked, || check(raft::TWO_HOSTS)),
        (Mistake::VerdictBeforeDurable, || check(rooms::ONE)),
    ];
    for (mistake, check) in models {
        make(Some(mistake));
        let result = catch_unwind(check);
        make(None);
        assert!(result.is_err(), "{mistake:?} is not found by the model checker");
    }
}

/// The smaller run of a failure can be repeated, and is smaller than the run that failed.
fn a_failing_run_gets_smaller() {
    make(Some(Mistake::RetryAppliedTwice));
    let failed = run(&Plan::new(4));
    let smaller = shrink(run, failed.clone());
    let again = run(&Plan { trace: true, ..smaller.plan.clone() });
    make(None);
    assert!(failed.failure.is_some() && smaller.failure.is_some());
    assert_eq!((&again.failure, again.stats), (&smaller.failure, smaller.stats));
    assert!(smaller.stats.events < failed.stats.events, "fewer events");
    assert!(smaller.faults.iter().count() < failed.faults.iter().count(), "fewer faults");
    assert!(smaller.nodes <= failed.nodes && !again.trace.is_empty());
}

/// `find` runs one simulator for each mistake, but this one concerns all three.
fn each_simulator_finds_a_perform_of_another_version() {
    let simulators: [fn(&Plan) -> Option<String>; 3] = [
        |plan| run(plan).failure,
        |plan| conflux_sim::tabs::run(plan).failure,
        |plan| conflux_sim::rooms::run(plan).failure,
    ];
    make(Some(Mistake::OldPerformJudged));
    let found = simulators.map(|run| (1..=SEEDS).find_map(|seed| run(&Plan::new(seed))));
    make(None);
    let is_detected = |it: &String| it.contains("is judged by version");
    assert!(found.iter().all(|it| it.as_ref().is_some_and(is_detected)), "{found:?}");
}

/// Every link to the lab in the docs leads to something that breaks.
fn known_mistakes_break_what_the_docs_say() {
    let docs = include_str!("../../docs/internals/verification.md");
    let links: Vec<_> =
        docs.split("/lab/#").skip(1).filter_map(|rest| rest.split(')').next()).collect();
    let all = Mistake::ALL.len();
    assert_eq!(known_mistakes().len(), all, "each can be switched on in the lab");
    assert_eq!(links.len(), all - 1, "all but one have a link in the table");
    let is_stale = |text: &&str| {
        let (mut lab, film) = text.parse::<Link>().and_then(|link| link.open()).expect("a run");
        lab.go_to(film.end);
        lab.broken().is_none()
    };
    let stale: Vec<_> = links.into_iter().filter(is_stale).collect();
    // Printed, because panics are quiet here.
    println!("links in which nothing breaks: {stale:?}");
    assert!(stale.is_empty());
}

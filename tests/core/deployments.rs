//! What deployments do to a fixed cluster: blue/green, rolling updates and restored storage.

use crate::common::host_cluster::{Disk, Hosts, durable, failed, follower, size, three};
use crate::common::seeds::each_seed;
use conflux::client::Outcome;
use conflux::host::types::{Input, Phase, Role};
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

const BLUE: [&str; 3] = ["a", "b", "c"];
const GREEN: [&str; 3] = ["x", "y", "z"];
const NONE: [&str; 0] = [];

fn start(hosts: &mut Hosts, ids: &[&str]) {
    ids.iter().for_each(|id| hosts.start(id, size(3)));
}

fn phase(hosts: &Hosts, id: &str) -> Phase {
    hosts.host(id).core.status().phase
}

fn number(hosts: &Hosts, id: &str) -> u64 {
    hosts.host(id).core.own().and_then(|own| own.raft()).expect("it runs").id()
}

fn voters(hosts: &Hosts, id: &str) -> Vec<String> {
    let mut status = hosts.host(id).core.status();
    status.members.retain(|id| !status.learners.contains(id));
    status.members.sort();
    status.members
}

/// Runs until the condition holds, and returns how many simulated ms that took.
#[track_caller]
fn until(hosts: &mut Hosts, holds: impl Fn(&Hosts) -> bool) -> u64 {
    let began = hosts.now;
    while !holds(hosts) {
        assert!(hosts.now < began + 30_000, "the condition never holds");
        hosts.run(1);
    }
    hosts.now - began
}

#[track_caller]
fn append(hosts: &mut Hosts, id: &str, value: &str) {
    let ticket = hosts.perform(id, "append", value);
    until(hosts, |hosts| hosts.host(id).outcome(ticket).is_some());
    assert_eq!(hosts.host(id).outcome(ticket), Some(&Outcome::Action(value.into())));
}

#[track_caller]
fn ready(hosts: &mut Hosts, ids: &[&str]) {
    for id in ids {
        let ticket = hosts.read(id);
        until(hosts, |hosts| hosts.host(id).outcome(ticket).is_some());
        assert_eq!(hosts.host(id).outcome(ticket), Some(&Outcome::Nothing));
    }
}

/// Closes these nodes at the same time, and returns how many simulated ms that took.
fn close(hosts: &mut Hosts, ids: &[&str]) -> u64 {
    ids.iter().for_each(|id| hosts.handle(id, Input::Close));
    let took = until(hosts, |hosts| ids.iter().all(|id| phase(hosts, id) == Phase::Closed));
    hosts.deliver_all();
    ids.iter().for_each(|id| hosts.kill(id));
    took
}

fn partition(hosts: &mut Hosts, one: &[&str], other: &[&str]) {
    for (a, b) in one.iter().flat_map(|a| other.iter().map(move |b| (*a, *b))) {
        hosts.cut.extend([(a.into(), b.into()), (b.into(), a.into())]);
    }
}

/// The blue cluster with one action. All nodes, also the green ones, have storage.
fn blue() -> Hosts {
    let mut hosts = durable();
    hosts.disks.extend(GREEN.map(|id| (id.into(), Disk::default())));
    append(&mut hosts, "a", "old");
    hosts
}

/// Starts green where it cannot hear blue.
fn found_green(hosts: &mut Hosts) {
    partition(hosts, &BLUE, &GREEN);
    start(hosts, &GREEN);
    ready(hosts, &GREEN);
    assert_eq!(voters(hosts, "x"), GREEN);
}

fn restore(hosts: &mut Hosts, id: &str, file: Vec<u8>) {
    hosts.disks.insert(id.into(), Disk { file, ..Disk::default() });
}

#[test]
fn green_takes_over_when_blue_closes_at_once_or_one_by_one() {
    for at_a_time in [3, 2, 1] {
        let mut hosts = blue();
        start(&mut hosts, &GREEN);
        ready(&mut hosts, &GREEN);
        assert_eq!(voters(&hosts, "x"), BLUE);
        for ids in BLUE.chunks(at_a_time) {
            assert!(close(&mut hosts, ids) < 1_000, "nobody waits for the time limit");
        }
        append(&mut hosts, "x", "new");
        until(&mut hosts, |hosts| voters(hosts, "x") == GREEN);
        assert_eq!(hosts.state("x"), ["old", "new"]);
        GREEN.iter().for_each(|id| assert_eq!(hosts.host(id).errors(), NONE));
    }
}

#[test]
fn green_takes_over_when_blue_closes_right_after_its_hellos() {
    let mut hosts = blue();
    start(&mut hosts, &GREEN);
    (0..hosts.network.len()).for_each(|_| hosts.deliver(0, false));
    close(&mut hosts, &BLUE);
    append(&mut hosts, "x", "new");
    assert_eq!(hosts.state("x"), ["old", "new"]);
}

#[test]
fn green_takes_over_when_one_of_blue_crashes_as_the_others_close() {
    for crashes in BLUE {
        let mut hosts = blue();
        start(&mut hosts, &GREEN);
        ready(&mut hosts, &GREEN);
        hosts.kill(crashes);
        close(&mut hosts, &BLUE.into_iter().filter(|id| *id != crashes).collect::<Vec<_>>());
        append(&mut hosts, "x", "new");
        assert_eq!(hosts.state("x"), ["old", "new"]);
    }
}

#[test]
fn green_reports_that_blue_was_killed_and_goes_on_when_it_is_back() {
    let mut hosts = blue();
    start(&mut hosts, &GREEN);
    ready(&mut hosts, &GREEN);
    BLUE.iter().for_each(|id| hosts.kill(id));
    hosts.run(20_000);
    assert_eq!(hosts.host("x").errors(), ["NO_MAJORITY"]);
    start(&mut hosts, &BLUE);
    append(&mut hosts, "x", "new");
    assert_eq!(hosts.state("x"), ["old", "new"]);
}

#[test]
fn blue_can_take_over_again_with_the_storage_that_it_left() {
    let mut hosts = blue();
    for (from, to) in [(BLUE, GREEN), (GREEN, BLUE)] {
        start(&mut hosts, &to);
        ready(&mut hosts, &to);
        close(&mut hosts, &from);
        append(&mut hosts, to[0], to[0]);
    }
    assert_eq!(hosts.state("a"), ["old", "x", "a"]);
}

#[test]
fn a_voter_stops_waiting_for_a_learner_that_is_dead() {
    let mut hosts = three();
    start(&mut hosts, &["x"]);
    ready(&mut hosts, &["x"]);
    hosts.kill("x");
    hosts.run(3_000);
    assert!(close(&mut hosts, &["c"]) < 500);
    until(&mut hosts, |hosts| hosts.host("a").core.status().members == BLUE);
}

#[test]
fn a_voter_that_cannot_hand_its_seat_over_closes_after_5000_ms() {
    let mut hosts = blue_with_a_spare();
    ["a", "b"].iter().for_each(|id| hosts.kill(id));
    assert_eq!(close(&mut hosts, &["c"]), 5_000);
}

#[test]
fn one_answer_of_one_follower_keeps_newcomers_from_founding_a_cluster() {
    for hears in GREEN {
        let mut hosts = blue();
        start(&mut hosts, &GREEN);
        hosts.deliver_between(hears, "c");
        hosts.deliver_between("c", hears);
        BLUE.iter().for_each(|id| hosts.kill(id));
        hosts.run(30_000);
        GREEN.iter().for_each(|id| assert_eq!(hosts.host(id).core.set(), None));
        assert_eq!(hosts.host(hears).errors(), ["NO_MAJORITY"]);
    }
}

#[test]
fn nodes_found_a_cluster_when_all_that_answered_have_restarted_empty() {
    let mut hosts = three();
    for id in BLUE {
        hosts.kill(id);
        start(&mut hosts, &[id]);
        hosts.run(20);
    }
    append(&mut hosts, "a", "first");
}

#[test]
fn founding_waits_less_than_100_ms_and_not_at_all_for_one_node() {
    let mut hosts = Hosts::new(1);
    start(&mut hosts, &BLUE);
    assert_eq!(until(&mut hosts, |hosts| hosts.host("c").core.set().is_some()), 75);
    let mut hosts = Hosts::new(1);
    for id in BLUE {
        hosts.start(id, size(1));
        assert!(hosts.host(id).core.set().is_some());
        hosts.run(3_000);
        append(&mut hosts, id, id);
        assert_eq!((hosts.state(id), hosts.host(id).errors()), (vec![id.into()], vec![]));
    }
    assert_eq!(hosts.host("a").core.status().members, ["a"]);
}

#[test]
fn a_new_cluster_that_has_acknowledged_nothing_yields_to_the_older_one() {
    for mut hosts in [blue(), three()] {
        let (set, mut state) = (hosts.host("a").core.set().cloned(), hosts.state("a"));
        found_green(&mut hosts);
        hosts.cut.clear();
        until(&mut hosts, |hosts| GREEN.iter().all(|id| hosts.host(id).core.set() == set.as_ref()));
        append(&mut hosts, "y", "new");
        state.push("new".into());
        ready(&mut hosts, &GREEN);
        close(&mut hosts, &BLUE);
        ready(&mut hosts, &GREEN);
        for id in GREEN {
            assert_eq!((hosts.state(id), hosts.host(id).errors()), (state.clone(), vec![]));
        }
    }
}

#[test]
fn two_clusters_that_have_acknowledged_actions_keep_them_and_both_report_it() {
    let mut hosts = blue();
    found_green(&mut hosts);
    append(&mut hosts, "x", "new");
    hosts.cut.clear();
    hosts.run(10_000);
    for (ids, value) in [(BLUE, "old"), (GREEN, "new")] {
        for id in ids {
            assert_eq!(hosts.host(id).errors(), ["OTHER_CLUSTER"]);
            assert_eq!(hosts.state(id), [value]);
        }
    }
}

#[test]
fn followers_that_have_acknowledged_an_action_ignore_the_late_yield_of_their_leader() {
    let mut hosts = blue();
    found_green(&mut hosts);
    let set = hosts.host("y").core.set().cloned();
    hosts.cut.clear();
    while hosts.host("x").core.set().is_some() {
        match hosts.network.is_empty() {
            true => hosts.advance(10),
            false => hosts.deliver(0, false),
        }
    }
    let delayed = std::mem::take(&mut hosts.network);
    partition(&mut hosts, &["a", "b", "c", "x"], &["y", "z"]);
    append(&mut hosts, "y", "new");
    hosts.network.extend(delayed);
    hosts.run(1_000);
    assert_eq!(hosts.host("y").core.set(), set.as_ref());
    append(&mut hosts, "z", "more");
}

#[test]
fn in_a_rolling_update_each_newcomer_is_ready_as_a_learner_and_votes_when_a_seat_is_free() {
    for is_killed in [false, true] {
        let mut hosts = blue();
        for (old, new) in BLUE.into_iter().zip(GREEN) {
            start(&mut hosts, &[new]);
            append(&mut hosts, new, new);
            hosts.run(15_000);
            assert_eq!(hosts.host(new).core.status().role, Role::Learner);
            match is_killed {
                true => hosts.kill(old),
                false => _ = close(&mut hosts, &[old]),
            }
            until(&mut hosts, |hosts| voters(hosts, new).contains(&new.into()));
            assert_eq!((voters(&hosts, new).len(), hosts.host(new).errors()), (3, vec![]));
        }
        assert_eq!(hosts.state("z"), ["old", "x", "y", "z"]);
    }
}

#[test]
fn a_rollout_that_kills_a_node_as_soon_as_the_next_is_ready_keeps_a_majority() {
    let mut hosts = blue();
    for (old, new) in BLUE.into_iter().zip(GREEN) {
        start(&mut hosts, &[new]);
        ready(&mut hosts, &[new]);
        hosts.kill(old);
    }
    append(&mut hosts, "z", "new");
    assert_eq!(hosts.state("z"), ["old", "new"]);
}

/// Blue with the spare process x.
fn blue_with_a_spare() -> Hosts {
    let mut hosts = blue();
    start(&mut hosts, &["x"]);
    ready(&mut hosts, &["x"]);
    hosts
}

#[test]
fn a_spare_takes_a_crashed_voters_seat_so_that_the_cluster_survives_the_next_crash() {
    for (first, second, last) in [("a", "b", "c"), ("b", "c", "a"), ("c", "a", "b")] {
        let mut hosts = blue_with_a_spare();
        hosts.kill(first);
        let took = until(&mut hosts, |hosts| voters(hosts, last).contains(&"x".into()));
        assert!((1_300..2_500).contains(&took), "{took} ms");
        hosts.kill(second);
        append(&mut hosts, last, "new");
        assert_eq!(hosts.state(last), ["old", "new"]);
    }
}

#[test]
fn a_voter_that_has_lost_its_seat_stays_a_member_for_replace_after() {
    let mut hosts = blue_with_a_spare();
    let (leader, silent) = (hosts.leader().expect("a leader"), follower(&hosts));
    let before = number(&hosts, &silent);
    let is_member = |hosts: &Hosts| hosts.host(&leader).core.status().members.contains(&silent);
    partition(&mut hosts, &[&silent], &["a", "b", "c", "x"]);
    hosts.run(9_000);
    assert_eq!(hosts.host(&leader).core.status().learners, [silent.as_str()]);
    hosts.cut.clear();
    append(&mut hosts, &silent, "new");
    assert_eq!(number(&hosts, &silent), before, "it did not have to join again");
    assert_eq!(hosts.host(&silent).core.status().role, Role::Learner);

    hosts.kill(&silent);
    assert!(until(&mut hosts, |hosts| !is_member(hosts)) >= 9_800);
}

#[test]
fn a_silent_voter_keeps_its_seat_if_the_spare_is_silent_too() {
    let mut hosts = blue_with_a_spare();
    let leader = hosts.leader().expect("a leader");
    hosts.kill("x");
    hosts.kill(&follower(&hosts));
    hosts.run(5_000);
    assert_eq!(voters(&hosts, &leader), BLUE);
}

#[test]
fn a_voter_that_has_lost_its_seat_delays_neither_a_close_nor_a_replacement() {
    let mut hosts = blue_with_a_spare();
    hosts.kill("a");
    until(&mut hosts, |hosts| voters(hosts, "c") == ["b", "c", "x"]);
    assert!(close(&mut hosts, &["b"]) < 500);
    start(&mut hosts, &["y"]);
    assert!(until(&mut hosts, |hosts| phase(hosts, "y") == Phase::Member) < 1_000);
}

#[test]
fn nodes_that_wait_long_for_their_cluster_to_form_report_nothing() {
    let mut hosts = Hosts::new(1);
    start(&mut hosts, &["a", "b"]);
    hosts.run(11_000);
    start(&mut hosts, &["c"]);
    ready(&mut hosts, &BLUE);
    BLUE.iter().for_each(|id| assert_eq!(hosts.host(id).errors(), NONE));
}

#[test]
fn every_node_without_a_majority_says_so_once_for_each_outage() {
    let mut hosts = blue_with_a_spare();
    ["a", "b"].iter().for_each(|id| hosts.kill(id));
    start(&mut hosts, &["y"]);
    hosts.run(12_000);
    ["c", "x", "y"].iter().for_each(|id| assert_eq!(hosts.host(id).errors(), ["NO_MAJORITY"]));
    hosts.run(30_000);
    ["x", "y"].iter().for_each(|id| hosts.kill(id));
    start(&mut hosts, &["a", "b"]);
    append(&mut hosts, "c", "new");
    assert_eq!(hosts.host("c").errors(), ["NO_MAJORITY"]);
    ["a", "b"].iter().for_each(|id| hosts.kill(id));
    hosts.run(12_000);
    assert_eq!(hosts.host("c").errors(), ["NO_MAJORITY"; 2]);
}

#[test]
fn a_learner_with_a_newer_version_gets_a_seat_while_all_voters_are_live() {
    let mut hosts = three();
    hosts.version = Some(2);
    start(&mut hosts, &["x"]);
    hosts.run(2_000);
    let voters = voters(&hosts, "a");
    assert!(voters.len() == 3 && voters.contains(&"x".into()), "{voters:?}");
}

#[test]
fn closing_voters_outlast_failed_elections() {
    let mut hosts = blue();
    start(&mut hosts, &GREEN);
    ready(&mut hosts, &GREEN);
    partition(&mut hosts, &BLUE, &BLUE);
    BLUE.iter().for_each(|id| hosts.handle(id, Input::Close));
    hosts.run(2_500);
    hosts.cut.clear();
    until(&mut hosts, |hosts| voters(hosts, "x") == GREEN);
}

#[test]
fn a_learner_that_was_dropped_during_a_partition_joins_again() {
    let mut hosts = blue();
    start(&mut hosts, &["x"]);
    append(&mut hosts, "x", "before");
    partition(&mut hosts, &BLUE, &["x"]);
    hosts.perform("x", "append", "during");
    until(&mut hosts, |hosts| hosts.host("a").core.status().members == BLUE);
    hosts.cut.clear();
    append(&mut hosts, "x", "after");
    assert_eq!(hosts.state("x"), ["old", "before", "during", "after"]);
}

#[test]
fn a_node_beyond_the_limit_of_learners_reports_it_and_waits() {
    let mut hosts = three();
    for nth in 0..64 {
        start(&mut hosts, &[&nth.to_string()]);
        hosts.run(if nth < 62 { 5 } else { 500 });
    }
    assert_eq!(hosts.host("62").errors(), NONE);
    assert_eq!(hosts.host("63").errors(), ["CLUSTER_FULL"]);
    close(&mut hosts, &["0"]);
    ready(&mut hosts, &["63"]);
}

#[test]
fn a_member_that_is_behind_what_it_acknowledged_rejoins_empty() {
    for id in ["a", "c"] {
        let mut hosts = blue();
        assert_eq!(hosts.leader().as_deref(), Some("a"));
        let (copy, before) = (hosts.disks[id].file.clone(), number(&hosts, id));
        append(&mut hosts, id, "lost");
        close(&mut hosts, &[id]);
        restore(&mut hosts, id, copy);
        start(&mut hosts, &[id]);
        append(&mut hosts, id, "new");
        hosts.run(2_000);
        assert_eq!(hosts.host(id).errors(), ["STORAGE_ROLLED_BACK"]);
        assert_ne!(number(&hosts, id), before);
        assert_eq!(voters(&hosts, id), BLUE);
        assert_eq!(hosts.state(id), ["old", "lost", "new"]);
    }
}

#[test]
fn a_member_that_is_behind_keeps_its_seat_if_no_live_majority_remains_without_it() {
    let mut hosts = blue();
    let (copy, before) = (hosts.disks["c"].file.clone(), number(&hosts, "c"));
    append(&mut hosts, "c", "lost");
    // The leader has only just heard from b, which must not count as live.
    hosts.kill("b");
    hosts.kill("c");
    restore(&mut hosts, "c", copy);
    start(&mut hosts, &["c"]);
    hosts.run(5_000);
    append(&mut hosts, "c", "new");
    assert_eq!(hosts.host("c").errors(), ["STORAGE_ROLLED_BACK"]);
    assert_eq!(number(&hosts, "c"), before);
    assert_eq!(hosts.state("c"), ["old", "lost", "new"]);
}

#[test]
fn a_member_that_only_missed_entries_keeps_its_seat() {
    let mut hosts = blue();
    let id = follower(&hosts);
    let before = number(&hosts, &id);
    hosts.kill(&id);
    append(&mut hosts, "a", "missed");
    start(&mut hosts, &[&id]);
    hosts.run(2_000);
    assert_eq!((number(&hosts, &id), hosts.host(&id).errors()), (before, vec![]));
}

#[test]
fn a_member_with_a_committed_entry_that_the_leader_lacks_reports_the_loss_and_keeps_the_entry() {
    for how in ["closed", "killed", "partitioned", "in a term that happens twice"] {
        let mut hosts = blue();
        let copy = hosts.disks["a"].file.clone();
        hosts.kill("c");
        if how == "in a term that happens twice" {
            hosts.kill("a");
            start(&mut hosts, &["a"]);
        }
        append(&mut hosts, "b", "tuesday");
        hosts.kill("a");
        match how {
            "partitioned" => partition(&mut hosts, &["b"], &["a", "c"]),
            "killed" => {
                hosts.run(500);
                hosts.kill("b");
            }
            _ => _ = close(&mut hosts, &["b"]),
        }
        restore(&mut hosts, "a", copy);
        start(&mut hosts, &["a", "c"]);
        append(&mut hosts, "a", "wednesday");
        hosts.cut.clear();
        if how != "partitioned" {
            start(&mut hosts, &["b"]);
        }
        let ticket = hosts.read("b");
        hosts.run(2_000);
        assert_eq!(hosts.host("b").errors(), ["CLUSTER_ROLLED_BACK"], "{how}");
        assert_eq!(failed(hosts.host("b").outcome(ticket)).0, "CLUSTER_ROLLED_BACK");
        assert!(String::from_utf8_lossy(&hosts.disks["b"].file).contains("tuesday"));
        restore(&mut hosts, "b", Vec::new());
        start(&mut hosts, &["b"]);
        ready(&mut hosts, &["b"]);
        assert_eq!(hosts.state("b"), ["old", "wednesday"]);
    }
}

/// One step of a network that loses, repeats and reorders frames, and of disks that lag.
fn unreliable_step(hosts: &mut Hosts, rng: &mut Xoshiro256PlusPlus) {
    let nth = rng.random_range(0..hosts.network.len().clamp(1, 6));
    match rng.random_range(0..100) {
        0..30 => _ = hosts.sync([BLUE, GREEN].concat()[rng.random_range(0..6)]),
        _ if hosts.network.is_empty() => hosts.advance(2),
        30..33 => _ = hosts.network.remove(nth),
        roll => hosts.deliver(nth, roll < 36),
    }
}

#[test]
fn no_acknowledged_action_is_lost_in_random_deployments() {
    let splits = each_seed("deployments::", 20, |seed| {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let mut hosts = blue();
        hosts.seed = seed;
        // Green may found a cluster, and its first perform races with the discovery of blue.
        partition(&mut hosts, &BLUE, &GREEN);
        start(&mut hosts, &GREEN);
        let (heals, performs) = (rng.random_range(0..300), rng.random_range(0..2_000));
        let mut asked = Vec::new();
        let mut step = |hosts: &mut Hosts, rng: &mut Xoshiro256PlusPlus, performs: bool| {
            unreliable_step(hosts, rng);
            if performs && rng.random_ratio(1, 100) {
                let (id, value) = (GREEN[rng.random_range(0..3)], asked.len().to_string());
                asked.push((id, hosts.perform(id, "append", &value), value));
            }
        };
        for nth in 0..6_000 {
            if nth == heals {
                hosts.cut.clear();
            }
            step(&mut hosts, &mut rng, nth > performs);
        }
        hosts.run(5_000);
        let is_apart = |id: &&str| hosts.host(id).core.set() != hosts.host("a").core.set();
        let apart: Vec<_> = GREEN.into_iter().filter(is_apart).collect();
        if apart.is_empty() {
            for id in BLUE {
                hosts.handle(id, Input::Close);
                (0..rng.random_range(0..200)).for_each(|_| step(&mut hosts, &mut rng, true));
            }
            (0..4_000).for_each(|_| step(&mut hosts, &mut rng, true));
            hosts.run(15_000);
            assert_eq!(voters(&hosts, "x"), GREEN, "seed {seed}");
            assert_eq!(hosts.state("x")[0], "old", "seed {seed}");
            GREEN.iter().for_each(|id| assert_eq!(hosts.host(id).errors(), NONE, "seed {seed}"));
        } else {
            for id in apart.iter().chain(&BLUE) {
                assert!(hosts.host(id).errors().contains(&"OTHER_CLUSTER"), "seed {seed}: {id}");
            }
        }
        for (id, ticket, value) in asked {
            let times = hosts.state(id).iter().filter(|other| **other == value).count();
            match hosts.host(id).outcome(ticket) {
                Some(Outcome::Action(_)) => assert_eq!(times, 1, "seed {seed}: {value}"),
                Some(_) => assert!(times <= 1, "seed {seed}: {value}"),
                None => assert!(!apart.is_empty(), "seed {seed}: {value} never settles"),
            }
        }
        !apart.is_empty()
    });
    assert!(splits.len() < 10 || splits.contains(&true) && splits.contains(&false));
}

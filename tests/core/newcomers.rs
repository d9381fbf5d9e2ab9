//! Nodes with ids of their own that join a fixed cluster after it has formed: they take the place of
//! members that are gone, and of no others.

use crate::common::host_cluster::{Disk, Hosts, durable, follower, size, three};
use conflux::client::Outcome;
use conflux::formation::Plan;
use conflux::host::types::{Input, Phase};

fn members(hosts: &Hosts, id: &str) -> Vec<String> {
    let mut members = hosts.host(id).core.status().members;
    members.sort();
    members
}

#[test]
fn a_new_node_takes_the_place_of_a_member_that_was_silent_for_ten_seconds() {
    let mut hosts = three();
    hosts.perform("a", "append", "x");
    hosts.run(100);
    let dead = follower(&hosts);
    hosts.kill(&dead);
    let ticket = {
        hosts.start("new", size(3));
        hosts.perform("new", "append", "y")
    };
    hosts.run(9_900);
    assert_eq!(hosts.host("new").core.status().phase, Phase::Forming, "the member may come back");
    assert_eq!(hosts.host("new").errors(), Vec::<&str>::new());
    hosts.run(1_000);
    assert!(matches!(hosts.host("new").outcome(ticket), Some(Outcome::Action(_))), "it waited");
    assert_eq!(hosts.state("new"), ["x", "y"]);
    let status = hosts.host("new").core.status();
    assert_eq!((status.phase, status.learners.len()), (Phase::Member, 0), "it has a vote");
    assert!(members(&hosts, "new").contains(&"new".into()));
    assert!(!members(&hosts, "new").contains(&dead));
}

#[test]
fn a_member_that_closes_frees_its_place_at_once() {
    for closes_leader in [false, true] {
        let mut hosts = three();
        let leader = hosts.leader().expect("a leader");
        let closing = if closes_leader { leader } else { follower(&hosts) };
        hosts.handle(&closing, Input::Close);
        hosts.run(500);
        hosts.kill(&closing);
        hosts.start("new", size(3));
        hosts.run(1_500);
        assert_eq!(hosts.host("new").core.status().phase, Phase::Member, "{closing} has closed");
        assert_eq!(members(&hosts, "new").len(), 3);
    }
}

#[test]
fn the_place_of_a_member_that_has_closed_is_free_under_the_next_leader_too() {
    let mut hosts = three();
    let closing = follower(&hosts);
    hosts.handle(&closing, Input::Close);
    hosts.run(500);
    hosts.kill(&closing);
    let term = |hosts: &Hosts| hosts.hosts.values().map(|h| h.core.status().term).max();
    let before = term(&hosts);
    let left: Vec<_> = hosts.hosts.keys().cloned().collect();
    for pair in [(0, 1), (1, 0)] {
        hosts.cut.insert((left[pair.0].clone(), left[pair.1].clone()));
    }
    hosts.run(2_000);
    hosts.cut.clear();
    hosts.run(2_000);
    assert!(term(&hosts) > before && hosts.leader().is_some());
    hosts.start("new", size(3));
    hosts.run(1_500);
    assert_eq!(hosts.host("new").core.status().phase, Phase::Member);
}

#[test]
fn a_member_that_closes_and_starts_again_with_its_storage_keeps_its_place() {
    let mut hosts = durable();
    let closing = follower(&hosts);
    hosts.handle(&closing, Input::Close);
    hosts.run(500);
    hosts.kill(&closing);
    hosts.start(&closing, size(3));
    hosts.run(1_000);
    hosts.start("new", size(3));
    hosts.run(5_000);
    assert_eq!(hosts.host("new").core.status().learners, ["new"]);
    assert_eq!(hosts.host(&closing).core.status().phase, Phase::Member);
}

#[test]
fn places_are_taken_again_and_again_until_no_first_member_is_left() {
    let mut hosts = three();
    hosts.perform("a", "append", "x");
    hosts.run(100);
    for round in 0..6 {
        let ids: Vec<_> = hosts.hosts.keys().cloned().collect();
        let oldest = ids.iter().min_by_key(|id| (id.len(), (*id).clone())).expect("three").clone();
        hosts.handle(&oldest, Input::Close);
        hosts.run(500);
        hosts.kill(&oldest);
        let id = format!("new{round}");
        hosts.start(&id, size(3));
        hosts.run(2_000);
        assert_eq!(hosts.host(&id).core.status().phase, Phase::Member, "{id}");
        let ticket = hosts.perform(&id, "append", &id);
        hosts.run(500);
        assert!(matches!(hosts.host(&id).outcome(ticket), Some(Outcome::Action(_))), "{id}");
    }
    assert_eq!(members(&hosts, "new5"), ["new3", "new4", "new5"]);
    assert_eq!(hosts.state("new5"), ["x", "new0", "new1", "new2", "new3", "new4", "new5"]);
}

#[test]
fn a_member_whose_place_was_given_away_is_a_learner_when_it_comes_back_with_its_storage() {
    let mut hosts = durable();
    let dead = follower(&hosts);
    hosts.kill(&dead);
    hosts.disks.insert("new".into(), Disk::default());
    hosts.start("new", size(3));
    hosts.run(12_000);
    assert_eq!(hosts.host("new").core.status().phase, Phase::Member);
    hosts.start(&dead, size(3));
    hosts.run(3_000);
    let status = hosts.host(&dead).core.status();
    assert_eq!((status.phase, status.learners), (Phase::Member, vec![dead]));
    // The new member starts again with its storage, like any other.
    hosts.kill("new");
    hosts.start("new", size(3));
    hosts.run(1_000);
    assert_eq!(hosts.host("new").core.status().phase, Phase::Member);
    let ticket = hosts.perform("new", "append", "y");
    hosts.run(500);
    assert!(matches!(hosts.host("new").outcome(ticket), Some(Outcome::Action(_))));
}

#[test]
fn without_a_majority_both_sides_are_told_and_nobody_is_replaced() {
    for returns in ["new", "b"] {
        let mut hosts = Hosts::new(1);
        hosts.start("a", size(2));
        hosts.start("b", size(2));
        hosts.run(2_000);
        hosts.kill("b");
        hosts.run(1_000);
        assert_eq!(hosts.leader(), None, "the leader has noticed that it has no majority");
        hosts.start(returns, size(2));
        hosts.run(30_000);
        assert_eq!(hosts.host("a").errors(), ["NO_MAJORITY"], "the survivor, once");
        let code = if returns == "b" { "AMNESIA" } else { "NO_MAJORITY" };
        assert_eq!(hosts.host(returns).errors(), [code]);
        assert_eq!(hosts.host(returns).core.status().phase, Phase::Forming, "it waits");
        assert_eq!(members(&hosts, "a"), ["a", "b"]);
    }
}

#[test]
fn no_member_is_replaced_if_too_few_others_would_answer() {
    let mut hosts = Hosts::new(1);
    for id in ["a", "b", "c", "d", "e"] {
        hosts.start(id, size(5));
    }
    hosts.run(2_000);
    let leader = hosts.leader().expect("a leader");
    let others: Vec<_> = hosts.hosts.keys().filter(|id| **id != leader).cloned().collect();
    // Two die for good, and a third one is cut off when their places become free.
    others[..2].iter().for_each(|id| hosts.kill(id));
    hosts.start("new", size(5));
    hosts.run(9_000);
    hosts.cut.insert((others[2].clone(), leader.clone()));
    hosts.cut.insert((leader.clone(), others[2].clone()));
    hosts.run(5_000);
    hosts.cut.clear();
    hosts.run(15_000);
    assert_eq!(hosts.host("new").core.status().phase, Phase::Member);
    assert!(members(&hosts, "new").contains(&others[2]), "{others:?}");
}

#[test]
fn of_two_newcomers_for_one_place_one_votes_and_the_other_is_a_learner() {
    let mut hosts = three();
    let dead = follower(&hosts);
    hosts.handle(&dead, Input::Close);
    hosts.run(500);
    hosts.kill(&dead);
    hosts.start("x", size(3));
    hosts.start("y", size(3));
    hosts.run(5_000);
    let phases = ["x", "y"].map(|id| hosts.host(id).core.status().phase);
    assert_eq!(phases, [Phase::Member; 2]);
    let status = hosts.host("x").core.status();
    assert_eq!((status.members.len(), status.learners.len()), (4, 1));
}

#[test]
fn a_cluster_with_named_members_gives_no_place_away() {
    let plan = || Plan::Ids(["a", "b", "c"].map(String::from).into_iter().collect());
    let mut hosts = Hosts::new(1);
    for id in ["a", "b", "c"] {
        hosts.start(id, plan());
    }
    hosts.run(2_000);
    let dead = follower(&hosts);
    hosts.kill(&dead);
    hosts.start("new", size(3));
    hosts.run(30_000);
    assert_eq!(hosts.host("new").errors(), ["NOT_A_MEMBER"]);
    assert_eq!(members(&hosts, "a"), ["a", "b", "c"]);
}

//! Nodes that start anew with a reducer that makes another state of the same log, as after each edit of an
//! application's author.

use conflux::node::Packet;
use conflux::store::{Body, Message};

use crate::common::host_cluster::ListMachine;
use crate::common::node_cluster::Cluster;

/// The reducer as it is now.
fn edited() -> ListMachine {
    ListMachine { alters: Some("before".into()), ..ListMachine::default() }
}

/// Nodes whose log has an action and a check of the state behind it.
fn checked(size: u64) -> Cluster {
    let mut cluster = Cluster::without_rest(size);
    cluster.append(1, "before");
    cluster.check();
    cluster.run(1_000);
    assert_eq!(cluster.checked().len(), 1);
    cluster
}

#[test]
fn if_all_start_with_it_they_go_on_with_what_it_makes() {
    for size in 1..=5 {
        let mut cluster = checked(size);
        let disks: Vec<_> = (1..=size).map(|id| (id, cluster.kill(id))).collect();
        for (id, disk) in disks {
            cluster.start_with(id, disk, edited());
        }
        cluster.run(3_000);
        cluster.append(size, "after");
        assert_eq!(cluster.state(), ["before altered", "after"], "{size} nodes");
        for id in 1..=size {
            assert!(cluster.node(id).node.store().is_fit(), "node {id} of {size}");
            assert_eq!(cluster.node(id).diverged().len(), 1, "node {id} of {size} says so once");
        }
    }
}

#[test]
fn if_one_starts_with_it_the_others_state_stays() {
    for size in 2..=5 {
        for id in 1..=size {
            let mut cluster = checked(size);
            let disk = cluster.kill(id);
            cluster.start_with(id, disk, edited());
            cluster.run(3_000);
            cluster.append(id, "after");
            assert_eq!(cluster.state(), ["before", "after"], "node {id} of {size}");
        }
    }
}

#[test]
fn if_most_start_with_it_and_the_last_one_is_away_they_go_on_and_it_follows_them() {
    let mut cluster = checked(3);
    let disks = [1, 2, 3].map(|id| cluster.kill(id));
    for (id, disk) in (1..).zip(&disks).take(2) {
        cluster.start_with(id, disk.clone(), edited());
    }
    cluster.run(15_000);
    cluster.append(1, "after");
    cluster.start(3, disks[2].clone());
    cluster.run(3_000);
    cluster.append(3, "later");
    assert_eq!(cluster.state(), ["before altered", "after", "later"]);
}

#[test]
fn another_state_is_reported_although_the_log_ends_with_an_undecided_check() {
    let mut cluster = checked(3);
    cluster.loses = Box::new(|_, _, packet| {
        matches!(packet, Packet::Store(Message { body: Body::Hash { .. }, .. }))
    });
    cluster.check();
    assert_eq!((cluster.checks().len(), cluster.checked().len()), (2, 1));
    let disks = [1, 2, 3].map(|id| cluster.kill(id));
    cluster.lose_nothing();
    for (id, disk) in (1..).zip(disks) {
        cluster.start_with(id, disk, edited());
    }
    cluster.run(3_000);
    cluster.append(1, "after");
    for id in 1..=3 {
        assert_eq!(cluster.node(id).diverged(), [(cluster.checked()[0], None)], "node {id}");
    }
}

//! A cluster at rest is a state, so a changed reducer finds nothing to replay.

use conflux::host::types as host;
use conflux::node::{Input, Packet};
use conflux::store::{Body, Message};
use rand::{RngExt as _, SeedableRng as _};
use rand_xoshiro::Xoshiro256PlusPlus;

use crate::common::host_cluster::{ListMachine, durable};
use crate::common::node_cluster::Cluster;
use crate::common::seeds::each_seed;

fn snapshots(cluster: &Cluster) -> Vec<usize> {
    cluster.nodes.values().map(|member| member.snapshots.len()).collect()
}

/// Restarts all nodes with a reducer that gives the action `before` another result.
fn edit_reducer(cluster: &mut Cluster) {
    let ids: Vec<_> = cluster.nodes.keys().copied().collect();
    let disks: Vec<_> = ids.into_iter().map(|id| (id, cluster.kill(id))).collect();
    for (id, disk) in disks {
        let edited = ListMachine { alters: Some("before".into()), ..ListMachine::default() };
        cluster.start_with(id, disk, edited);
    }
    cluster.run(10_000);
}

#[test]
fn a_small_state_is_stored_within_a_second_and_a_restart_writes_none() {
    for size in 1..=5 {
        let mut cluster = Cluster::of(size);
        cluster.append(1, "before");
        cluster.run(900);
        edit_reducer(&mut cluster);
        assert_eq!(cluster.state(), ["before"], "{size} nodes");
        assert_eq!((cluster.checks().len(), snapshots(&cluster)), (1, vec![0; size as usize]));
        assert!(cluster.nodes.values().all(|member| member.diverged().is_empty()));
    }
}

#[test]
fn nothing_is_stored_until_the_actions_pause() {
    let mut cluster = Cluster::of(3);
    for _ in 0..40 {
        cluster.append(2, "a");
        cluster.run(300);
    }
    assert_eq!(snapshots(&cluster), [0; 3]);
    cluster.run(60_000);
    assert_eq!(snapshots(&cluster), [1; 3]);
}

#[test]
fn a_large_state_needs_a_longer_pause_and_is_serialized_once_for_it() {
    let mut cluster = Cluster::with(3, |cluster| {
        (1..=3).for_each(|id| drop(cluster.initial.insert(id, vec!["x".repeat(4 << 20)])));
    });
    cluster.run(60_000);
    let (checks, before) = (cluster.checks().len(), snapshots(&cluster)[0]);
    cluster.append(2, "a");
    cluster.run(10_000);
    assert_eq!(snapshots(&cluster), [before; 3]);
    cluster.run(10_000);
    assert_eq!((cluster.checks().len(), snapshots(&cluster)), (checks + 1, vec![before + 1; 3]));
}

#[test]
fn a_node_that_closes_or_is_hidden_does_not_wait_for_the_pause() {
    for id in [1, 3] {
        for input in [Input::Rest, Input::Visible(false)] {
            let mut cluster = Cluster::of(3);
            cluster.append(2, "a");
            cluster.handle(id, input);
            assert!(cluster.node(id).node.rest_progress().is_some());
            cluster.run(100);
            assert_eq!(cluster.node(id).snapshots.len(), 1, "node {id}");
            assert_eq!(cluster.node(id).node.rest_progress(), None);
        }
    }
}

#[test]
fn hosts_that_close_together_all_store_the_state() {
    each_seed("hosts_that_close_together_all_store_the_state", 100, |seed| {
        let (mut hosts, ids) = (durable(), ["a", "b", "c"]);
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        hosts.perform(ids[random.random_range(0..3)], "append", "x");
        hosts.run(100);
        let last = hosts.host("a").core.status().applied;
        for id in ids {
            hosts.handle(id, host::Input::Close);
        }
        while ids.iter().any(|id| !hosts.host(id).notices.contains(&host::Notice::Closed)) {
            match random.random_range(0..6) {
                disk @ 0..3 => drop(hosts.sync(ids[disk])),
                _ if hosts.network.is_empty() => hosts.advance(1),
                _ => hosts.deliver(0, false),
            }
        }
        for id in ids {
            assert!(hosts.host(id).core.status().snapshot > last, "{id}");
        }
    });
}

#[test]
fn a_closing_leader_does_not_keep_a_long_log_for_a_slow_follower() {
    let mut cluster = Cluster::with(3, |cluster| cluster.config.compact_bytes = 1_000);
    cluster.loses = Box::new(|_, to, _| to == 3);
    cluster.append(2, &"x".repeat(600));
    cluster.handle(1, Input::Rest);
    while cluster.node(1).node.rest_progress().is_some() {
        cluster.run(1);
    }
    assert_eq!(cluster.node(1).snapshots.len(), 1);
}

#[test]
fn without_a_majority_nothing_is_stored_and_closing_does_not_wait() {
    let mut cluster = Cluster::of(3);
    cluster.append(2, "a");
    cluster.kill(2);
    cluster.kill(3);
    cluster.run(10_000);
    cluster.handle(1, Input::Rest);
    assert_eq!((cluster.node(1).node.rest_progress(), snapshots(&cluster)), (None, vec![0]));
}

#[test]
fn a_wrong_state_is_not_stored() {
    let mut cluster = Cluster::of(3);
    cluster.loses = Box::new(|_, _, packet| {
        matches!(packet, Packet::Store(Message { body: Body::State { .. }, .. }))
    });
    cluster.machine(3).alters = Some("a".into());
    cluster.append(2, "a");
    cluster.handle(3, Input::Rest);
    cluster.run(2_000);
    assert_eq!(snapshots(&cluster), [1, 1, 0]);
}

#[test]
fn a_migration_gets_the_state_of_the_one_node_that_has_stored_it() {
    for rested in 1..=3 {
        let mut cluster = Cluster::of(3);
        cluster.append(2, "before");
        cluster.handle(rested, Input::Rest);
        cluster.run(100);
        assert_eq!(snapshots(&cluster).iter().sum::<usize>(), 1);
        cluster.config.version = 2;
        edit_reducer(&mut cluster);
        assert_eq!(cluster.node(1).node.store().release(), Some(2));
        assert!(cluster.state().contains(&"before".into()), "{rested}: {:?}", cluster.state());
    }
}

#[test]
fn opening_a_crashed_cluster_with_another_reducer_keeps_its_log() {
    let mut cluster = Cluster::of(1);
    cluster.append(1, "before");
    cluster.check();
    // Even if the log is long enough for a snapshot.
    cluster.config.compact_bytes = 150;
    edit_reducer(&mut cluster);
    assert_eq!(cluster.state(), ["before altered"]);
    let disk = cluster.kill(1);
    cluster.start_with(1, disk, ListMachine::default());
    cluster.run(10_000);
    assert_eq!(cluster.state(), ["before"]);
}

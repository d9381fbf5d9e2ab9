//! Elections and leaders while writes take about as long as the election timeout, or longer.

use std::collections::BTreeMap;

use conflux::raft::{Input, NodeId, Time};

use crate::common::raft_cluster::Cluster;

const STEP: Time = 10;

/// Runs for `duration` ms, in which each write takes `latency` ms and the network takes no time.
fn run(cluster: &mut Cluster, latency: Time, duration: Time) {
    let ids: Vec<NodeId> = cluster.nodes.keys().copied().collect();
    let mut due = BTreeMap::new();
    cluster.nodes.values_mut().for_each(|node| node.slow = true);
    for now in (0..duration).step_by(STEP as usize) {
        for &id in &ids {
            cluster.advance(id, STEP);
            while let Some(write) = cluster.node(id).writes.front()
                && due.get(&(id, write.seq)).is_some_and(|at| *at <= now)
            {
                cluster.flush_one(id);
            }
        }
        cluster.stabilize();
        for &id in &ids {
            for write in &cluster.node(id).writes {
                due.entry((id, write.seq)).or_insert(now + latency);
            }
        }
    }
}

#[test]
fn disks_that_are_fast_enough_to_commit_are_fast_enough_to_elect() {
    for seed in 0..20 {
        let mut cluster = Cluster::new(3, seed);
        cluster.start_all();
        run(&mut cluster, 350, 10_000);
        let leader = cluster.leader().unwrap_or_else(|| panic!("seed {seed} has no leader"));
        cluster.handle(leader, Input::Propose(vec!["x".into()]));
        run(&mut cluster, 350, 2_000);
        assert_eq!(cluster.node(leader).applied, ["x"], "seed {seed}");
    }
}

#[test]
fn a_leader_restores_the_normal_timeout() {
    let mut cluster = Cluster::new(3, 1);
    cluster.start_all();
    run(&mut cluster, 350, 10_000);
    let leader = cluster.leader().expect("a leader");
    cluster.down.insert(leader);
    cluster.cut.extend((1..=3).map(|to| (leader, to)));
    run(&mut cluster, 0, 1_000);
    assert!(cluster.leader().is_some_and(|next| next != leader));
}

#[test]
fn disks_that_are_fast_enough_to_elect_are_fast_enough_to_commit() {
    for latency in [600, 1_200] {
        for seed in 0..20 {
            let case = format!("{latency} ms, seed {seed}");
            let mut cluster = Cluster::new(3, seed);
            cluster.start_all();
            run(&mut cluster, latency, 30_000);
            let leader = cluster.leader().unwrap_or_else(|| panic!("{case}: no leader"));
            let term = cluster.node(leader).raft.term();
            for _ in 0..10 {
                cluster.handle(leader, Input::Propose(vec!["x".into()]));
                run(&mut cluster, latency, 4_000);
            }
            assert_eq!(cluster.node(leader).raft.term(), term, "{case}");
            assert_eq!(cluster.node(leader).applied, ["x"; 10], "{case}");
        }
    }
}

#[test]
fn an_isolated_leader_steps_down_and_a_stable_term_restores_the_normal_quorum_timeout() {
    let mut cluster = Cluster::new(3, 1);
    cluster.start_all();
    run(&mut cluster, 1_200, 30_000);
    run(&mut cluster, 0, 30_000);
    for timeout in [4_000, 500] {
        let leader = cluster.leader().expect("a leader");
        cluster.cut.extend((1..=3).flat_map(|other| [(leader, other), (other, leader)]));
        run(&mut cluster, 0, timeout + STEP);
        assert!(!cluster.node(leader).raft.is_leader(), "after {timeout} ms");
    }
}

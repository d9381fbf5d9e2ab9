//! The timeouts of tabs, which follow the delays that each tab observes.

use conflux::raft::{Input, NodeId, Time};

use crate::common::raft_cluster::Cluster;

const STEP: Time = 10;

/// Three tabs that have elected a leader. Returns the leader, and then the followers.
fn tabs(seed: u64) -> (Cluster, [NodeId; 3]) {
    start(Cluster::new(3, seed))
}

fn start(mut cluster: Cluster) -> (Cluster, [NodeId; 3]) {
    cluster.config.is_tab = true;
    cluster.start_all();
    run(&mut cluster, 2_000, &[]);
    let leader = cluster.leader().expect("a leader");
    (cluster, [leader, leader % 3 + 1, (leader + 1) % 3 + 1])
}

/// Time passes, and the `blocked` nodes handle nothing. Messages to them wait.
fn run(cluster: &mut Cluster, duration: Time, blocked: &[NodeId]) {
    let mut waiting = Vec::new();
    for _ in 0..duration / STEP {
        for id in 1..=3 {
            match blocked.contains(&id) {
                true => cluster.nodes.get_mut(&id).expect("a node").now += STEP,
                false => cluster.advance(id, STEP),
            }
        }
        while let Some((_, to, _)) = cluster.network.front() {
            match blocked.contains(to) {
                true => waiting.extend(cluster.network.pop_front()),
                false => cluster.deliver(0, false),
            }
        }
    }
    // The worst order: their timers fire before they read their messages.
    blocked.iter().for_each(|id| cluster.handle(*id, Input::Tick));
    cluster.network.extend(waiting);
    cluster.stabilize();
}

/// These nodes have two long tasks of 500 ms.
fn slow_down(cluster: &mut Cluster, slow: &[NodeId]) {
    (0..2).for_each(|_| run(cluster, 500, slow));
}

/// The term and the leader, as each node knows them.
fn views(cluster: &Cluster) -> [(u64, Option<NodeId>); 3] {
    [1, 2, 3].map(|id| (cluster.node(id).raft.term(), cluster.node(id).raft.leader()))
}

#[test]
fn time_in_which_a_tab_was_blocked_is_not_its_peers_silence() {
    for duration in [600, 8_000, 3_600_000] {
        let (mut cluster, all) = tabs(1);
        let before = views(&cluster);
        run(&mut cluster, duration, &all);
        run(&mut cluster, 20_000, &[]);
        assert_eq!(views(&cluster), before, "after {duration} ms");
    }
}

#[test]
fn idle_tabs_keep_their_leader_after_a_sleep() {
    let mut cluster = Cluster::new(3, 1);
    cluster.config.quiesce_interval = Some(10_000);
    let (mut cluster, all) = start(cluster);
    let before = views(&cluster);
    assert!(cluster.node(all[1]).raft.is_quiesced());
    run(&mut cluster, 60_000, &all);
    run(&mut cluster, 20_000, &[]);
    assert_eq!(views(&cluster), before);
}

#[test]
fn followers_that_have_long_tasks_tolerate_those_of_their_leader() {
    let (mut cluster, [leader, one, other]) = tabs(1);
    let before = views(&cluster);
    slow_down(&mut cluster, &[one, other]);
    run(&mut cluster, 1_200, &[leader]);
    assert_eq!(views(&cluster), before);
}

#[test]
fn one_slow_follower_is_enough_to_keep_a_leader_that_is_as_slow() {
    let (mut cluster, [leader, slow, _]) = tabs(1);
    let before = views(&cluster);
    slow_down(&mut cluster, &[slow]);
    run(&mut cluster, 1_200, &[leader]);
    assert_eq!(views(&cluster), before);
}

#[test]
fn a_responsive_leader_waits_for_slow_followers() {
    let (mut cluster, [_, one, other]) = tabs(1);
    let before = views(&cluster);
    run(&mut cluster, 4_000, &[one, other]);
    assert_eq!(views(&cluster), before);
}

#[test]
fn responsive_followers_replace_a_blocked_leader_after_the_normal_timeout() {
    for seed in 0..20 {
        let (mut cluster, [leader, ..]) = tabs(seed);
        run(&mut cluster, 500 + STEP, &[leader]);
        assert!(cluster.leader().is_some_and(|next| next != leader), "seed {seed}");
    }
}

#[test]
fn slow_followers_replace_a_leader_that_is_much_slower() {
    let (mut cluster, [leader, one, other]) = tabs(1);
    slow_down(&mut cluster, &[one, other]);
    run(&mut cluster, 4_000, &[leader]);
    assert!(cluster.leader().is_some_and(|next| next != leader));
}

#[test]
fn a_single_long_task_does_not_delay_the_next_failover() {
    let (mut cluster, [leader, one, other]) = tabs(1);
    run(&mut cluster, 3_000, &[one, other]);
    run(&mut cluster, 500 + STEP, &[leader]);
    assert!(cluster.leader().is_some_and(|next| next != leader));
}

#[test]
fn followers_that_were_slow_have_the_normal_timeout_again_after_ten_seconds() {
    let (mut cluster, [leader, one, other]) = tabs(1);
    slow_down(&mut cluster, &[one, other]);
    run(&mut cluster, 10_000, &[]);
    run(&mut cluster, 500 + STEP, &[leader]);
    assert!(cluster.leader().is_some_and(|next| next != leader));
}

#[test]
fn a_slow_follower_campaigns_at_once_when_its_leaders_lock_is_free() {
    let (mut cluster, [leader, one, other]) = tabs(1);
    slow_down(&mut cluster, &[one, other]);
    [one, other].iter().for_each(|id| cluster.handle(*id, Input::PeerDown(leader)));
    cluster.advance(one, 25);
    cluster.stabilize();
    assert_eq!(cluster.leader(), Some(one));
}
